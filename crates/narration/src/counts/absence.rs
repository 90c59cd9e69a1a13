//! Why a node is missing from a count, by the trace of the messages to and from it.

use splitbrain_presentation::events::lanes::At;
use splitbrain_presentation::notes::unsent::crash_of_drop;
use splitbrain_presentation::player::{
    EventCategory, LossReason, MessageEnd, MessageView, Moment, Picture, Player, Status,
};
use splitbrain_presentation::refusal::Weight;
use splitbrain_presentation::shown::Report;
use splitbrain_sim::fault::Fault;
use splitbrain_sim::protocol::NodeId;

use crate::counts::{Standing, Tally};

/// The most messages that are followed for one count, from its beginning.
const MESSAGES_MAX: usize = 1_000;
/// How many events after a tally may send a reply that comes too late.
const EVENTS_AFTER: u32 = 50;

/// The reason why a node is missing from a count.
#[derive(Clone, Debug, PartialEq)]
pub enum Absence {
    Down,
    /// It was down when a message arrived, and has restarted since.
    WasDown,
    Paused,
    CutOff,
    Refused,
    /// A message from it is lost if `is_inbound`, and otherwise one to it.
    Lost {
        kind: u8,
        is_inbound: bool,
        is_cut: bool,
    },
    Delayed {
        kind: u8,
        is_inbound: bool,
    },
    /// Its reply arrives after the count has ended.
    Late {
        kind: u8,
        report: Report,
    },
}

impl Absence {
    pub fn is_fault(&self) -> bool {
        !matches!(self, Absence::Refused | Absence::Late { .. })
    }
}

/// The missing nodes of a tally whose reasons are known, each with the event that shows its reason.
pub(super) fn absences(player: &dyn Player, tally: &Tally) -> Vec<(NodeId, Absence, At)> {
    let mut missing = tally.count.asked.clone();
    missing.retain(|node| *node != tally.node && !tally.count.has_counted(*node));
    if missing.is_empty() {
        return Vec::new();
    }
    let picture = player.picture(Moment { applied: tally.at.event + 1, time: tally.at.time });
    let mut found = Vec::new();
    for peer in missing {
        let messages = messages_with(player, tally, peer);
        let exchange = Exchange { player, tally, peer, messages, picture: &picture };
        let reason = (exchange.first_loss())
            .or_else(|| exchange.refusal())
            .or_else(|| exchange.delay())
            .or_else(|| exchange.unreachable())
            .or_else(|| exchange.late_reply());
        found.extend(reason.map(|(why, at)| (peer, why, at)));
    }
    found
}

/// The messages of a count between its node and a peer, in order of sending: those of the kind that
/// first asks the peer, and those from the peer that a count can take.
fn messages_with(player: &dyn Player, tally: &Tally, peer: NodeId) -> Vec<MessageView> {
    let last = (tally.at.event + EVENTS_AFTER).min(player.event_count() - 1);
    let ids = player.event_messages(tally.begun).1.start..player.event_messages(last).1.end;
    let links = [Some((tally.node, peer)), Some((peer, tally.node))];
    let kinds = &player.cluster().message_kinds;
    let (mut messages, mut asking_kind) = (Vec::new(), None);
    // The event in which the peer was first asked.
    let mut asked = u32::MAX;
    for id in ids.take(MESSAGES_MAX).filter(|id| links.contains(&player.message_ends(*id))) {
        let Some(message) = player.message(id).filter(|it| !it.duplicate) else { continue };
        let is_background = kinds.get(usize::from(message.kind)).is_none_or(|it| it.is_background);
        let belongs = if message.name.from == peer {
            // Heartbeats may have replies of the same kind.
            let can_count = player.shown_message(id, None).is_some_and(|it| it.report().is_some());
            can_count && (!is_background || message.sent_by >= asked)
        } else {
            !is_background && *asking_kind.get_or_insert(message.kind) == message.kind
        };
        if !belongs {
            continue;
        }
        if let MessageEnd::Delivered { event, .. } = message.end
            && message.name.to == peer
        {
            asked = asked.min(event);
        }
        messages.push(message);
    }
    messages
}

/// What has passed between the node of a tally and a missing node.
struct Exchange<'a> {
    player: &'a dyn Player,
    tally: &'a Tally,
    peer: NodeId,
    messages: Vec<MessageView>,
    /// The picture at the tally's event.
    picture: &'a Picture,
}

impl Exchange<'_> {
    fn first_loss(&self) -> Option<(Absence, At)> {
        for message in &self.messages {
            let MessageEnd::Lost { at: time, event, reason, .. } = message.end else { continue };
            let is_inbound = message.name.from == self.peer;
            let why = match reason {
                _ if event > self.tally.at.event => continue,
                // A message that a crash keeps from being sent is not lost.
                _ if crash_of_drop(self.player, event).is_some() => match self.status() {
                    _ if !is_inbound => continue,
                    Status::Crashed => Absence::Down,
                    _ => Absence::WasDown,
                },
                LossReason::ReceiverDown if self.status() == Status::Crashed => Absence::Down,
                LossReason::ReceiverDown => Absence::WasDown,
                LossReason::Cut if !is_inbound && self.is_cut_off() => Absence::CutOff,
                _ => {
                    let is_cut = reason == LossReason::Cut;
                    Absence::Lost { kind: message.kind, is_inbound, is_cut }
                }
            };
            return Some((why, At { event, time }));
        }
        None
    }

    fn refusal(&self) -> Option<(Absence, At)> {
        let refuses = |at: &At| {
            at.event <= self.tally.at.event
                && self
                    .player
                    .words()
                    .refusal(at.event)
                    .is_some_and(|it| it.weight > Weight::Routine)
        };
        Some((Absence::Refused, self.arrivals_at_peer().find(refuses)?))
    }

    fn delay(&self) -> Option<(Absence, At)> {
        let at = self.tally.at;
        let is_held_up = |message: &&MessageView| {
            let has_arrived =
                matches!(message.end, MessageEnd::Delivered { event, .. } if event <= at.event);
            message.delayed_us > 0
                && message.sent_by <= at.event
                && !has_arrived
                && !self.is_delayed_later(message)
        };
        let message = self.messages.iter().find(is_held_up)?;
        let is_inbound = message.name.from == self.peer;
        Some((Absence::Delayed { kind: message.kind, is_inbound }, at))
    }

    /// Whether the first fault that delays a message comes only after the tally.
    fn is_delayed_later(&self, view: &MessageView) -> bool {
        let delays =
            self.player.fault_outcomes().into_iter().filter(
                |it| matches!(it.fault, Fault::Delay { message, .. } if message == view.name),
            );
        delays.filter_map(|it| it.event).min().is_some_and(|event| event > self.tally.at.event)
    }

    fn unreachable(&self) -> Option<(Absence, At)> {
        let why = match self.status() {
            Status::Crashed => Absence::Down,
            Status::Paused => Absence::Paused,
            _ if self.is_cut_off() => Absence::CutOff,
            _ => return None,
        };
        Some((why, self.tally.at))
    }

    fn late_reply(&self) -> Option<(Absence, At)> {
        // A request that is sent as the count ends belongs to the next round.
        let request = self.messages.iter().find(|it| it.name.to == self.peer)?;
        if request.sent_by >= self.tally.at.event && self.tally.standing != Standing::Met {
            return None;
        }
        let reply = self.messages.iter().find(|it| self.is_reply(it))?;
        let is_late = match reply.end {
            MessageEnd::Delivered { event, .. } => {
                let has_ended = matches!(self.tally.standing, Standing::Met | Standing::GivenUp);
                event > self.tally.at.event && has_ended
            }
            _ => false,
        };
        if !is_late {
            return None;
        }
        let shown = self.player.shown_message(reply.id, None)?;
        let mut report = shown.report()?.clone();
        if report.text.is_empty() {
            report.text = shown.payload().cloned().unwrap_or_default();
        }
        Some((Absence::Late { kind: reply.kind, report }, self.tally.at))
    }

    /// Whether the peer sends a message in the step in which it is asked. What it sends later may
    /// answer another round's request.
    fn is_reply(&self, message: &MessageView) -> bool {
        let Some(asked) = self.arrivals_at_peer().filter(|at| at.event <= message.sent_by).last()
        else {
            return false;
        };
        let begins_step = |event: u32| {
            self.player.outline(event).is_some_and(|it| {
                it.node == Some(self.peer)
                    && !matches!(it.kind, EventCategory::Synced | EventCategory::Choice)
            })
        };
        message.name.from == self.peer && !(asked.event + 1..=message.sent_by).any(begins_step)
    }

    fn arrivals_at_peer(&self) -> impl Iterator<Item = At> {
        self.messages.iter().filter_map(|message| match message.end {
            MessageEnd::Delivered { at: time, event, .. } if message.name.to == self.peer => {
                Some(At { event, time })
            }
            _ => None,
        })
    }

    fn status(&self) -> Status {
        self.picture.nodes.get(self.peer.index()).map_or(Status::Up, |node| node.status)
    }

    fn is_cut_off(&self) -> bool {
        let (node, cuts) = (self.tally.node, &self.picture.cuts);
        cuts.contains(&(node, self.peer)) || cuts.contains(&(self.peer, node))
    }
}
