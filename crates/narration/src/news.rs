//! Tells news from its aftermath: losses and refusals that only repeat earlier ones.

use splitbrain_presentation::notes::unsent::dropped_message;
use splitbrain_presentation::player::{EventCategory, MessageEnd, Player};
use splitbrain_presentation::refusal::{Refusal, Rule, Weight};
use splitbrain_presentation::verdict::settling::{EndState, Settling};
use splitbrain_sim::protocol::NodeId;

/// The most messages that are searched for the previous one of a kind on a link.
const SEARCHED_MAX: u32 = 500;

/// If a fault drops a message in `event`, returns the previous event in which one dropped a message
/// of that kind on that link, unless another has got through since.
pub(crate) fn previous_loss(player: &dyn Player, event: u32) -> Option<u32> {
    let is_drop = |event| dropped_message(player, event).is_some();
    let lost = dropped_message(player, event)?;
    let earlier = (lost.id.saturating_sub(SEARCHED_MAX)..lost.id).rev();
    let on_link = earlier.filter(|id| player.message_ends(*id) == player.message_ends(lost.id));
    for message in on_link.filter_map(|id| player.message(id)).filter(|it| it.kind == lost.kind) {
        match message.end {
            MessageEnd::Lost { event: it, .. } if it < event && is_drop(it) => return Some(it),
            MessageEnd::Delivered { event: it, .. } if it < event => return None,
            _ => {}
        }
    }
    None
}

/// How a run ends if the repeated losses at its end do not count as input or progress.
pub(crate) fn before_aftermath(player: &dyn Player, end: &Settling, is_waiting: bool) -> Settling {
    let mut end = end.clone();
    let activity = &mut end.activity;
    let now = player.progress().simulated;
    let last_fault = player.fault_outcomes().last().and_then(|it| it.event);
    if last_fault.and_then(|event| previous_loss(player, event)).is_none()
        || activity.last_progress > activity.last_input
        || activity.last_input > now + activity.timeout_us
    {
        return end;
    }
    let news = (0..player.event_count()).rev().find_map(|event| {
        let it = player.outline(event)?;
        let is_new_fault = it.is_fault && previous_loss(player, event).is_none();
        (is_new_fault || it.answers || it.kind == EventCategory::Request).then_some(it.time)
    });
    activity.last_input = news.unwrap_or_default();
    activity.last_progress = activity.last_input;
    if end.state == EndState::Unfinished
        && now.since(activity.last_input) >= activity.patience_us() / 2
    {
        end.state = if is_waiting { EndState::Stuck } else { EndState::Settled };
    }
    end
}

/// The filter that lets through the first refusal of each kind since the latest fault, and that of
/// each delayed message.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct RefusalFilter {
    /// Each rule, with the node whose message it refused if that was a major refusal.
    seen: Vec<(Rule, Option<NodeId>)>,
    has_fault: bool,
}

impl RefusalFilter {
    /// Whether the `refusal` of an event is news. It has to be shown every event, in order.
    pub fn is_news(&mut self, player: &dyn Player, event: u32, refusal: Option<&Refusal>) -> bool {
        let is_fault =
            player.outline(event).is_some_and(|it| it.is_fault && it.kind != EventCategory::Missed);
        if is_fault && previous_loss(player, event).is_none() {
            self.seen.clear();
            self.has_fault = true;
        }
        let Some(refusal) = refusal else { return false };
        let sender = match (refusal.weight, player.event_messages(event).0) {
            (Weight::Routine, _) if !self.has_fault => return false,
            (Weight::Major, Some(id)) => player.message_ends(id).map(|(from, _)| from),
            _ => None,
        };
        let is_first = !self.seen.contains(&(refusal.rule, sender));
        if is_first {
            self.seen.push((refusal.rule, sender));
        }
        is_first || refusal.weight > Weight::Routine && is_late(player, event)
    }
}

/// Whether an event delivers a message that a fault has delayed.
pub fn is_late(player: &dyn Player, event: u32) -> bool {
    let received = player.event_messages(event).0.and_then(|id| player.message(id));
    received.is_some_and(|message| message.delayed_us > 0)
}
