//! The content of the diagram for a range of time, without what is hidden.

use std::ops::Range;
use std::rc::Rc;

use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::sort::sort_by_number;
use splitbrain_sim::time::Time;

use crate::cluster::roles::{MessageClass, RoleKind, RoleSpan};
use crate::events::diagram::hideable::{Hideable, HideableSet};
use crate::events::diagram::overview::Overview;
use crate::notes::schedule::Skip;
use crate::player::{BandKind, Cone, EventCategory, Mark, Player, Window};

/// The items to show even though the diagram would hide them by default.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Revealed {
    /// The hideable parts that the user has switched on.
    pub parts: HideableSet,
    pub messages: Vec<u32>,
    /// Events to show, together with the messages that they receive and send.
    pub events: Vec<u32>,
    pub nodes: Vec<NodeId>,
    /// The causal past and future of the selected event. The nearest event of each on every node is
    /// shown.
    pub cone: Option<Rc<Cone>>,
    /// If this is not empty, only these nodes have a lane. All other nodes share one lane, where
    /// messages to and from the pinned nodes end.
    pub pinned: Vec<NodeId>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Content {
    pub window: Window,
    /// The role spans of servers that overlap the time range.
    pub roles: Vec<RoleSpan>,
    /// The events in which a server's timeout has a consequence, in order.
    pub timeouts: Vec<Timeout>,
    /// The nodes that have no lane.
    pub hidden_nodes: Vec<NodeId>,
    /// Whether messages of the hidden nodes end at a lane that they share.
    pub has_shared_lane: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Timeout {
    pub event: u32,
    pub is_election: bool,
}

impl From<Window> for Content {
    fn from(window: Window) -> Content {
        Content {
            window,
            roles: Vec::new(),
            timeouts: Vec::new(),
            hidden_nodes: Vec::new(),
            has_shared_lane: false,
        }
    }
}

impl Content {
    /// Collects the visible content between `from` and `to`, with at most `marks_max` messages and
    /// as many events. Hidden ones do not count towards the limit.
    pub fn new(
        player: &dyn Player,
        overview: &Overview,
        revealed: &Revealed,
        (from, to): (Time, Time),
        marks_max: usize,
    ) -> Content {
        Content::outside(&[], player, overview, revealed, (from, to), marks_max)
    }

    /// Like [`Content::new`], but omits the events inside `folds` and the messages that they send.
    pub fn outside(
        folds: &[Skip],
        player: &dyn Player,
        overview: &Overview,
        revealed: &Revealed,
        (from, to): (Time, Time),
        marks_max: usize,
    ) -> Content {
        let hidden = overview.hideable.without(revealed.parts);
        let before = from.us().checked_sub(1).map_or(0, |us| player.events_until(Time(us)));
        let mut filter = Filter::new(player, hidden, revealed, before..player.events_until(to));
        folds.iter().for_each(|fold| filter.fold(fold));
        let mut window = player.filtered_window(
            (from, to),
            marks_max,
            &|message| filter.keeps_message(message),
            &|event| filter.keeps_event(event),
        );

        let is_idle = |client: &NodeId| {
            let is_kept = overview.kept_clients.contains(client) || revealed.nodes.contains(client);
            !(is_kept || window.crowded || is_busy(player, &window, *client, (from, to)))
        };
        let has_shared_lane = !revealed.pinned.is_empty();
        let hidden_nodes: Vec<NodeId> = if has_shared_lane {
            let nodes = player.cluster().nodes.iter().map(|node| node.id);
            nodes.filter(|node| !filter.has_lane(*node)).collect()
        } else if hidden.contains(Hideable::IdleClients) {
            overview.clients.iter().copied().filter(is_idle).collect()
        } else {
            Vec::new()
        };
        window.marks.retain(|mark| !hidden_nodes.contains(&mark.node));
        window.bands.retain(|band| !hidden_nodes.contains(&band.node));

        let of_servers = window.marks.iter().filter(|mark| !overview.clients.contains(&mark.node));
        let timeouts = of_servers.filter_map(|mark| timeout(player, mark)).collect();

        let spans = player.role_spans().iter().take_while(|span| span.from.time <= to);
        let spans = spans.filter(|span| span.to.is_none_or(|end| end.time >= from));
        let spans = spans.filter(|span| !span.role.style.is_client() && filter.has_lane(span.node));
        let roles = spans.copied().collect();

        Content { roles, window, timeouts, hidden_nodes, has_shared_lane }
    }
}

/// Decides which messages and events are shown.
struct Filter<'a> {
    player: &'a dyn Player,
    hidden: HideableSet,
    pinned: &'a [NodeId],
    /// The revealed messages and events, which are always shown. Both lists are sorted.
    messages: Vec<u32>,
    events: Vec<u32>,
    /// The events and the messages of each fold, in ascending order.
    folded_events: Vec<Range<u32>>,
    folded_messages: Vec<Range<u32>>,
}

fn is_in_any(ranges: &[Range<u32>], number: u32) -> bool {
    let index = ranges.partition_point(|range| range.end <= number);
    ranges.get(index).is_some_and(|range| range.contains(&number))
}

impl<'a> Filter<'a> {
    fn new(
        player: &'a dyn Player,
        hidden: HideableSet,
        revealed: &'a Revealed,
        in_range: Range<u32>,
    ) -> Filter<'a> {
        let mut messages = revealed.messages.clone();
        let mut events = revealed.events.clone();
        for event in &events {
            let (received, sent) = player.event_messages(*event);
            messages.extend(received.into_iter().chain(sent));
        }

        if let Some(cone) = &revealed.cone {
            let is_in_range = |event: &&u32| in_range.contains(event);
            events.extend(first_at_each_node(
                player,
                &mut cone.past.iter().rev().filter(is_in_range),
            ));
            events.extend(first_at_each_node(player, &mut cone.future.iter().filter(is_in_range)));
        }

        for numbers in [&mut messages, &mut events] {
            sort_by_number(numbers, |number| (*number).into());
        }

        Filter {
            player,
            hidden,
            pinned: &revealed.pinned,
            messages,
            events,
            folded_events: Vec::new(),
            folded_messages: Vec::new(),
        }
    }

    fn fold(&mut self, fold: &Skip) {
        let events = self.player.events_until(fold.from)..self.player.events_until(fold.to);
        if !events.is_empty() {
            let sent = |event: u32| self.player.event_messages(event).1;
            self.folded_messages.push(sent(events.start).start..sent(events.end - 1).end);
            self.folded_events.push(events);
        }
    }

    fn has_lane(&self, node: NodeId) -> bool {
        self.pinned.is_empty() || self.pinned.contains(&node)
    }

    fn keeps_message(&self, id: u32) -> bool {
        let touches_lane = |(from, to)| self.has_lane(from) || self.has_lane(to);
        if !self.pinned.is_empty() && !self.player.message_ends(id).is_some_and(touches_lane) {
            return false;
        }
        let part = Hideable::of(self.player.message_class(id));
        part.is_none_or(|part| !self.hidden.contains(part)) && !is_in_any(&self.folded_messages, id)
            || self.messages.binary_search(&id).is_ok()
    }

    fn keeps_event(&self, index: u32) -> bool {
        let player = self.player;
        let Some(event) = player.outline(index) else { return false };
        if !event.node.is_some_and(|node| self.has_lane(node)) {
            return false;
        }
        let (received, mut sent) = player.event_messages(index);
        let is_routine = match event.kind {
            _ if is_in_any(&self.folded_events, index) => true,
            EventCategory::Deliver => received.is_some_and(|id| !self.keeps_message(id)),
            // In a replicated log, a timer that matters sends something or changes a role.
            EventCategory::Timer => {
                self.hidden.contains(Hideable::Heartbeats)
                    && !sends_prevote(player, index)
                    && (player.cluster().has_terms() || player.note(index, false).is_none())
            }
            _ => false,
        };
        !is_routine
            || sent.any(|id| self.keeps_message(id))
            || role_begun(player, index).is_some()
            || self.events.binary_search(&index).is_ok()
    }
}

fn first_at_each_node(player: &dyn Player, events: &mut dyn Iterator<Item = &u32>) -> Vec<u32> {
    let mut is_found = vec![false; player.cluster().nodes.len()];
    let is_first = |event: &u32| {
        let node = player.outline(*event).and_then(|event| event.node);
        let is_found = node.and_then(|node| is_found.get_mut(node.index()));
        is_found.is_some_and(|is_found| !std::mem::replace(is_found, true))
    };
    events.copied().filter(is_first).collect()
}

fn sends_prevote(player: &dyn Player, event: u32) -> bool {
    let (received, mut sent) = player.event_messages(event);
    // The answer to a PreVote has the same class.
    received.is_none() && sent.any(|id| player.message_class(id) == MessageClass::PreVote)
}

fn role_begun(player: &dyn Player, event: u32) -> Option<&RoleSpan> {
    let spans = player.role_spans();
    spans.binary_search_by_key(&event, |span| span.from.event).ok().map(|index| &spans[index])
}

/// Returns the timeout in an event, if it starts an election, changes a role or has a note. Request
/// events count too, because stories trigger election timeouts with requests.
fn timeout(player: &dyn Player, mark: &Mark) -> Option<Timeout> {
    if !matches!(mark.kind, EventCategory::Timer | EventCategory::Request) {
        return None;
    }
    let begun = role_begun(player, mark.event);
    let is_election = sends_prevote(player, mark.event)
        || begun.is_some_and(|span| span.role.kind == RoleKind::Candidate);
    let matters = mark.kind == EventCategory::Timer && (begun.is_some() || mark.label.is_some());
    (is_election || matters).then_some(Timeout { event: mark.event, is_election })
}

/// Whether a client's lane shows anything in the time range besides the client's start.
fn is_busy(player: &dyn Player, window: &Window, client: NodeId, (from, to): (Time, Time)) -> bool {
    let overlaps =
        |begin: Time, end: Option<Time>| begin <= to && end.is_none_or(|end| end >= from);
    let is_start = |mark: &Mark| matches!(mark.kind, EventCategory::Start | EventCategory::Synced);
    let lanes = player.clients().lanes();
    let mut operations = lanes.operations.iter().filter(|operation| operation.client == client);
    let mut held = lanes.held.iter().filter(|span| span.node == client);
    window.marks.iter().any(|mark| mark.node == client && !is_start(mark))
        || window
            .messages
            .iter()
            .any(|message| message.name.from == client || message.name.to == client)
        || window.bands.iter().any(|band| band.node == client && band.kind == BandKind::Paused)
        || operations
            .any(|operation| overlaps(operation.asked.time, operation.answered().map(|at| at.time)))
        || held.any(|span| overlaps(span.from.time, span.end()))
}
