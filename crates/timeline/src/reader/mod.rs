//! The reader that turns the events of a run into steps, once and in their order.

mod clients;
mod counts;
mod faults;
mod holdings;
mod messages;
pub(crate) mod names;
mod notes;
mod one_chip;
mod remarks;
mod settings;
mod variables;

use splitbrain_base::lang::Lang;
use splitbrain_base::text;
use splitbrain_presentation::cluster::roles::NodeRole;
use splitbrain_presentation::events::diagram::hideable::HideableSet;
use splitbrain_presentation::events::timeline::EventDetails;
use splitbrain_presentation::player::{
    EventCategory, EventOutline, Hue, MessageEnd, Moment, Player,
};
use splitbrain_presentation::refusal::{Refusal, Weight};
use splitbrain_presentation::script::marks::NoteMark;
use splitbrain_presentation::shown::Count;
use splitbrain_presentation::topics::logs::ServerLog;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::sort::sort_by_number;
use splitbrain_sim::time::Time;
use splitbrain_sim::world::network::Link;

pub use crate::reader::settings::Settings;
use crate::step::{Bar, Chip, Kind, Style, TimelineStep, Traffic};
use crate::words::verdict;

/// The state of a node as the timeline has last shown it.
#[derive(Clone, Default)]
struct ShownNodeState {
    chips: Vec<Chip>,
    /// The colour of the chip that tints its lane.
    hue: Option<Hue>,
    /// Whether that colour is its own as the member of a ring.
    has_owner_hue: bool,
    /// Whether its chips are keys that it owns. A crash takes none, until others notice it.
    is_owner: bool,
    bars: Vec<(Bar, Hue)>,
    role: Option<NodeRole>,
    log: Option<ServerLog>,
    variables: Option<variables::Variables>,
    /// The time at which its lease runs out, until that has been shown.
    expires: Option<Time>,
    has_expired: bool,
    /// The index of its open operation, if it is a client.
    operation: Option<usize>,
    /// Whether its present step, which a forced write spreads over several events, has a chip.
    step_has_chip: bool,
    /// Whether that chip is its author's note, which stands for the whole step.
    step_has_note: bool,
    /// The words of the decisions that it has learned in that step.
    decisions: Vec<String>,
    /// The words of its latest acts since the last request or fault.
    acts: Vec<String>,
    /// Whether a fault has dropped a message from or to it, and no timer has made it send since.
    has_lost_message: bool,
    /// The reason for a loss in its present step, until a chip has taken it.
    reason: Option<String>,
    counts: Vec<Count>,
}

pub struct Reader {
    pub settings: Settings,
    /// The number of events that have been read.
    pub events_read: u32,
    /// Whether the lanes are those of a ring, whose nodes have a colour each.
    pub has_owners: bool,
    /// The classes of messages of which some have been sent without an arrow.
    pub hidden: HideableSet,
    comments_read: usize,
    nodes: Vec<ShownNodeState>,
    clients: Vec<NodeId>,
    cuts: Vec<Link>,
    /// The ids of the routine messages that have arrows all the same, in ascending order.
    revealed: Vec<u32>,
    /// The time before which no further PreVote round is revealed.
    prevote_ends: Time,
    /// The cuts of a script's snapshots that have been named.
    snapshots: Vec<NoteMark>,
    /// The nodes that show all their variables, because their script chooses nothing else.
    undecorated: Vec<NodeId>,
    /// The variables that a violated property reads.
    culprits: Vec<(NodeId, &'static str)>,
}

/// The event that is being read.
struct Event<'a> {
    player: &'a dyn Player,
    lang: Lang,
    index: u32,
    at: Moment,
    outline: EventOutline,
    details: EventDetails,
    /// The refusal in it, if that is news.
    refusal: Option<Refusal>,
}

impl Event<'_> {
    fn name(&self, node: NodeId) -> &str {
        &self.player.cluster().nodes[node.index()].name
    }
}

impl Reader {
    pub fn new(player: &dyn Player, settings: Settings) -> Reader {
        let roles = (0..).map(NodeId).zip(player.roles(Moment::default()));
        let clients = roles.filter(|(_, role)| role.style.is_client()).map(|it| it.0).collect();

        let shows_variables =
            |node: &NodeId| player.script().is_some_and(|it| it.shows_variables(*node));
        let nodes = player.cluster().nodes.iter().map(|node| node.id);
        let undecorated = nodes.filter(shows_variables).collect();

        Reader {
            events_read: 0,
            has_owners: false,
            hidden: HideableSet::default(),
            comments_read: 0,
            nodes: vec![ShownNodeState::default(); player.cluster().nodes.len()],
            clients,
            cuts: Vec::new(),
            revealed: Vec::new(),
            prevote_ends: Time::ZERO,
            snapshots: Vec::new(),
            undecorated,
            culprits: settings
                .violations
                .iter()
                .flat_map(|it| player.script().map_or_default(|script| script.variables_read(it)))
                .collect(),
            settings,
        }
    }

    /// Reads the next event. Returns its steps, after those that fall between it and the last one.
    pub fn next_event(&mut self, player: &dyn Player) -> Vec<TimelineStep> {
        let index = self.events_read;
        let Some(outline) = player.outline(index) else { return Vec::new() };
        let mut steps = self.wait_until(player, outline.time);
        self.events_read += 1;

        let at = Moment { applied: index + 1, time: outline.time };
        let details = player.event_details(index);
        // A refusal that is part of every request is news only after a fault.
        let has_fault = self.settings.faults.first().is_some_and(|it| it.event < Some(index));
        let refusal =
            player.words().refusal(index).filter(|it| has_fault || it.weight != Weight::Routine);
        let event =
            Event { player, lang: self.settings.lang, index, at, outline, details, refusal };

        let mut own = self.step(&event);
        let others = self.statuses(&event, own.as_mut());
        if let Some(own) = &mut own {
            own.chips = one_chip::one_chip(&own.chips);
        }
        steps.extend(own);
        steps.extend(others);

        for found in self.settings.violations.iter().filter(|found| found.event == index) {
            let caption = Some(settings::violation(verdict(player, found, event.lang)));
            steps.push(TimelineStep { caption, ..TimelineStep::new(at, Kind::Violation, None) });
        }
        steps
    }

    /// Returns the steps up to a time that need no further event: comments and expiring leases.
    pub fn wait_until(&mut self, player: &dyn Player, time: Time) -> Vec<TimelineStep> {
        let now = Moment { applied: self.events_read, time };
        let mut steps = self.expiries(player, now);
        for comment in &self.settings.comments[self.comments_read..] {
            if comment.at > now {
                break;
            }
            steps.push(comment.clone());
            self.comments_read += 1;
        }
        sort_by_number(&mut steps, |step| step.at.time.us().into());
        steps
    }

    fn step(&mut self, event: &Event) -> Option<TimelineStep> {
        let (subject, sent) = event.player.event_messages(event.index);
        let kind = self.kind(event, subject)?;
        let is_at_node = !matches!(kind, Kind::Lose(..) | Kind::Duplicate(_) | Kind::Network(_));
        let node = if is_at_node { event.outline.node } else { None };
        let mut step = TimelineStep::new(event.at, kind, node);
        step.sends = self.news(event, sent);
        step.is_named = self.settings.names(event.index);

        // After a request or a fault, an act that was shown before is news again.
        if step.kind.is_input() {
            for shown in &mut self.nodes {
                shown.acts.clear();
            }
        }

        if let Kind::Lose(message, _) = &step.kind
            && message.is_named
        {
            self.nodes[message.name.from.index()].has_lost_message = true;
            self.nodes[message.name.to.index()].has_lost_message = true;
        }

        match (&step.kind, step.node) {
            (_, Some(node)) => self.describe(event, node, &mut step),
            (Kind::Network(cuts), _) => {
                self.cuts.clone_from(cuts);
                step.caption = self.of_network(event);
                step.groups = Some(Vec::new());
            }
            _ if is_at_node => return None,
            _ => {}
        }

        // A group's quorum depends on the faults of its nodes, and on the members in their logs.
        let may_change_members = event.player.cluster().has_terms() && !step.is_silent();
        if !self.cuts.is_empty() && (step.kind.is_fault() || may_change_members) {
            step.groups = Some(event.player.groups(&event.player.picture(event.at), event.at));
        }
        Some(step)
    }

    /// The kind of an event's step; `None` if it has none. `subject` is the event's message.
    fn kind(&mut self, event: &Event, subject: Option<u32>) -> Option<Kind> {
        Some(match (event.outline.kind, subject) {
            (EventCategory::Deliver, Some(id))
                if self.traffic(event.player, id) == Traffic::Unseen =>
            {
                Kind::Timer
            }
            (EventCategory::Deliver, Some(id)) => Kind::Receive(self.message(event, id)?),
            (EventCategory::Lost, Some(id)) => match event.player.message(id)?.end {
                MessageEnd::Lost { reason, .. } => Kind::Lose(self.message(event, id)?, reason),
                _ => return None,
            },
            // Other faults of a message show at its arrow.
            (EventCategory::Tamper, Some(id)) => Kind::Duplicate(id),
            (EventCategory::Missed, _) | (EventCategory::Timer, Some(_)) => return None,
            (EventCategory::Start, _) => Kind::Status,
            (EventCategory::Request, _) => Kind::Request,
            (EventCategory::Timer, _) => Kind::Timer,
            (EventCategory::Synced | EventCategory::Choice | EventCategory::Logged, _) => {
                Kind::Continue
            }
            (category, _) if event.outline.node.is_some() => Kind::Fault(faults::sign(category)),
            _ => Kind::Network(event.player.picture(event.at).cuts),
        })
    }

    /// Adds to a node's step what it does and what it changes.
    fn describe(&mut self, event: &Event, node: NodeId, step: &mut TimelineStep) {
        // A forced write or a choice spreads one step of a node over several events.
        if step.kind != Kind::Continue {
            let shown = &mut self.nodes[node.index()];
            shown.step_has_chip = false;
            shown.step_has_note = false;
            shown.decisions.clear();
            shown.reason = None;
        }
        step.writes = event.details.forces_write;
        step.shows_write = step.writes && self.settings.shows_writes && step.kind != Kind::Status;

        self.read_holdings(event, node, step);
        self.read_variables(event, node, step);
        holdings::read_beliefs(event, node, step);
        self.nodes[node.index()].step_has_chip |= !step.chips.is_empty();

        // Acts are read after the state, because some get a chip only if the state has none.
        if let Kind::Fault(_) = step.kind {
            self.read_fault(event, node, step);
        }
        let is_told = self.read_operations(event, node, step);
        if !is_told {
            self.read_cause(event, node, step);
            self.read_request(event, node, step);
        }
        self.read_remarks(event, node, step, is_told);

        // The reason for a loss waits for a chip that has none yet.
        if let Some(chip) = step.chips.iter_mut().find(|chip| chip.why.is_empty())
            && let Some(reason) = self.nodes[node.index()].reason.take()
        {
            chip.why = reason;
        }

        remarks::read_marks(event, node, step, &mut self.snapshots);
    }

    /// Shows which nodes an event leaves blocked or Byzantine. Returns steps for those that are not
    /// the node of its `own` step.
    fn statuses(&mut self, event: &Event, mut own: Option<&mut TimelineStep>) -> Vec<TimelineStep> {
        let is_tamper = event.outline.kind == EventCategory::Tamper;
        let byzantine =
            if is_tamper { event.player.byzantine(event.at) } else { Default::default() };

        let mut others = Vec::new();
        for (node, shown) in (0..).map(NodeId).zip(&mut self.nodes) {
            let mut status = TimelineStep::new(event.at, Kind::Status, Some(node));
            let step = own.as_deref_mut().filter(|it| it.node == Some(node)).unwrap_or(&mut status);

            let is_blocked = event.details.blocked.contains(&node);
            let is_changed = shown.set_bar(step, Bar::Blocked, is_blocked.then_some(Hue::Red));
            if is_changed && is_blocked {
                let words = text!(event.lang, "blocked", "阻塞");
                step.chips.push(Chip::new(words, Style::State, Hue::Red));
            }

            if byzantine.contains(node) {
                shown.set_bar(step, Bar::Byzantine, Some(Hue::Red));
            }
            if !status.is_silent() {
                others.push(status);
            }
        }
        others
    }
}

impl ShownNodeState {
    /// Begins, recolours or ends a bar in a step. Returns whether that changes anything.
    fn set_bar(&mut self, step: &mut TimelineStep, bar: Bar, hue: Option<Hue>) -> bool {
        if self.bars.iter().find(|(kind, _)| *kind == bar).map(|(_, hue)| *hue) == hue {
            return false;
        }

        self.bars.retain(|(kind, _)| *kind != bar);
        self.bars.extend(hue.map(|hue| (bar, hue)));
        step.bars.push((bar, hue));
        step.is_landmark |= matches!(bar, Bar::Leader | Bar::Operation);
        true
    }
}
