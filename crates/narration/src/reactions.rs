//! The steps that a protocol takes without a note, most of them to deal with a fault:
//! a message is sent again, a duplicate is only acknowledged, a server catches up.

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_presentation::events::lanes::{At, Clients};
use splitbrain_presentation::notes::unsent::{crash_of_drop, dropped_message};
use splitbrain_presentation::player::{EventCategory, EventOutline, MessageView, Moment, Player};
use splitbrain_presentation::remark::{Remark, RemarkKind};
use splitbrain_presentation::text::words::name;
use splitbrain_presentation::topics::logs::commit_word::commit_word;
use splitbrain_presentation::topics::logs::{Logs, ServerLog};
use splitbrain_sim::fault::Fault;
use splitbrain_sim::protocol::NodeId;

use crate::news::previous_loss;

/// The most requests that are searched backwards for the one that a client sends again.
const REQUESTS_MAX: usize = 200;

/// A step without a note.
pub(super) struct Reaction {
    pub at: At,
    pub node: NodeId,
    pub remark: Remark,
    /// Whether the node has caught up, rather than taken a step towards that.
    pub has_caught_up: bool,
}

/// What it takes to find the reactions in the next event.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct ReactionScan {
    /// What each node has done since the latest request or fault. Doing it again is no news.
    recent: Vec<(NodeId, LocalizedText)>,
    /// The messages that faults have dropped, and that have not been sent again.
    dropped: Vec<MessageView>,
    /// The running servers that lacked a committed entry at the latest repair.
    lagging: Vec<NodeId>,
}

impl ReactionScan {
    /// Returns the reactions in an event. It has to be shown every event, in order.
    pub fn scan(&mut self, player: &dyn Player, event: u32) -> Vec<Reaction> {
        let Some(outline) = player.outline(event) else { return Vec::new() };
        let at = At { event, time: outline.time };
        let is_new_fault = outline.is_fault && previous_loss(player, event).is_none();
        if is_new_fault || outline.kind == EventCategory::Request {
            self.recent.clear();
        }

        // A message that a crash keeps from being sent is not sent again, but for the first time.
        if is_new_fault && crash_of_drop(player, event).is_none() {
            self.dropped.extend(dropped_message(player, event));
        }
        if is_new_fault && brings_node_back(player, event) {
            self.lagging = lagging(player, at);
        }

        let Some(node) = outline.node else { return Vec::new() };
        let resent = self.take_resent(player, event);
        let mut remarks = player.words().explanations(event);
        if remarks.is_empty() {
            remarks.extend(retry(player, event, &outline).or_else(|| resend(player, &resent?)));
        }

        let mut reactions = Vec::new();
        for remark in remarks {
            if !self.recent.contains(&(node, remark.text.clone())) {
                self.recent.push((node, remark.text.clone()));
                reactions.push(Reaction { at, node, remark, has_caught_up: false });
            }
        }
        if let Some(remark) = self.catching_up(player, node, at, outline.kind) {
            reactions.push(Reaction { at, node, remark, has_caught_up: true });
        }
        reactions
    }

    /// Removes and returns the dropped message that an event sends again.
    fn take_resent(&mut self, player: &dyn Player, event: u32) -> Option<MessageView> {
        let is_sent_again = |lost: &MessageView| {
            let sent = player.event_messages(event).1;
            let ends = Some((lost.name.from, lost.name.to));
            let on_link = sent.filter(|id| *id > lost.id && player.message_ends(*id) == ends);
            on_link.filter_map(|id| player.message(id)).any(|it| it.label == lost.label)
        };
        let index = self.dropped.iter().position(is_sent_again)?;
        Some(self.dropped.remove(index))
    }

    /// The remark that a lagging server has every committed entry after its event `at`.
    fn catching_up(
        &mut self,
        player: &dyn Player,
        node: NodeId,
        at: At,
        kind: EventCategory,
    ) -> Option<Remark> {
        let index = self.lagging.iter().position(|it| *it == node)?;
        if kind != EventCategory::Deliver || lagging(player, at).contains(&node) {
            return None;
        }
        self.lagging.remove(index);
        let word = commit_word(player);
        let text = localized!("catches up on the {} entries", "补齐了已{}的条目", word);
        Some(RemarkKind::Outcome.says(text))
    }
}

fn brings_node_back(player: &dyn Player, event: u32) -> bool {
    let outcome = player.fault_outcomes().into_iter().find(|it| it.event == Some(event));
    matches!(
        outcome.map(|it| it.fault),
        Some(
            Fault::Restart { .. }
                | Fault::RestartDiskLost { .. }
                | Fault::Resume { .. }
                | Fault::Heal { .. }
                | Fault::HealCuts
                | Fault::HealEverything
        )
    )
}

/// The remark that a client sends the first message of an open request again. In a replicated log,
/// doing so at a message only follows a redirection to the leader.
fn retry(player: &dyn Player, event: u32, outline: &EventOutline) -> Option<Remark> {
    let ids = player.event_messages(event).1;
    if ids.is_empty() || player.clients().kind() != Clients::Nodes {
        return None;
    }
    let is_timeout = outline.kind == EventCategory::Timer;
    if !is_timeout && player.log().message(ids.start).is_some() {
        return None;
    }

    let requests = &player.clients().ledger()?.requests;
    let taken = &requests[..requests.partition_point(|request| request.asked.event < event)];
    let first_kind = taken.iter().rev().take(REQUESTS_MAX).find_map(|request| {
        let is_open = request.end.is_none_or(|(end, _)| end.event > event);
        let (kind, first) = request.first_sent?;
        (Some(request.node) == outline.node && is_open && first < event).then_some(kind)
    })?;
    // It may also ask where the primary is.
    let sent = ids.filter_map(|id| player.message(id)).find(|sent| sent.kind == first_kind)?;

    let kind = foreground_kind(player, &sent)?;
    Some(RemarkKind::Timeout.says(if is_timeout {
        localized!("times out and sends {kind} again", "超时，重发 {kind}")
    } else {
        localized!("sends {kind} again", "重发 {kind}")
    }))
}

fn resend(player: &dyn Player, lost: &MessageView) -> Option<Remark> {
    let (kind, to) = (foreground_kind(player, lost)?, name(player.cluster(), lost.name.to));
    let text = localized!("sends {kind} to {to} again", "向 {to} 重发 {kind}");
    Some(RemarkKind::Outcome.says(text))
}

/// The name of a message's kind, unless it is sent periodically in any case.
fn foreground_kind(player: &dyn Player, message: &MessageView) -> Option<&'static str> {
    let kind = player.cluster().message_kinds.get(usize::from(message.kind))?;
    if kind.is_background { None } else { Some(kind.name) }
}

/// The running servers that lack a committed entry after an event.
fn lagging(player: &dyn Player, at: At) -> Vec<NodeId> {
    let Some(logs) = player.log().logs(Moment { applied: at.event + 1, time: at.time }) else {
        return Vec::new();
    };
    let servers = logs.servers.iter().filter(|log| log.is_up && !has_all_committed(&logs, log));
    servers.map(|log| log.node).collect()
}

fn has_all_committed(logs: &Logs, log: &ServerLog) -> bool {
    let mut shown = log.folded.max(log.compacted) + 1..=logs.committed;
    shown.all(|index| log.entry(index).is_some_and(|entry| entry.is_committed))
}
