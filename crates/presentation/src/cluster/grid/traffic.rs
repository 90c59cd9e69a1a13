//! The recent messages of the node in focus, which are the only ones that a grid of beliefs draws.

use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;

use crate::cluster::picture::InFlightMessage;
use crate::player::{MessageEnd, MessageView, Moment, Player};

/// How long a message stays visible after its end, in µs. In real time its flight would be over
/// within a frame.
const KEPT_US: u64 = 700_000;
/// How far back messages are looked for, in µs.
const LOOKBACK_US: u64 = 10_000_000;
const MESSAGES_MAX: usize = 24;

/// The messages to and from a node that are in flight or have just ended, newest first.
pub(super) fn recent(player: &dyn Player, node: NodeId, at: Moment) -> Vec<InFlightMessage> {
    let sent_by = |events: u32| events.checked_sub(1).map_or(0, |e| player.event_messages(e).1.end);
    let since = at.time.us().checked_sub(LOOKBACK_US).map(Time);
    let ids = sent_by(since.map_or(0, |time| player.events_until(time)))..sent_by(at.applied);
    let is_own = |id: &u32| player.message_ends(*id).is_some_and(|(a, b)| a == node || b == node);
    let own = ids.rev().filter(is_own).filter_map(|id| shown(player.message(id)?, at));
    own.take(MESSAGES_MAX).collect()
}

fn shown(message: MessageView, at: Moment) -> Option<InFlightMessage> {
    let (arrives, reach, end) = match message.end {
        MessageEnd::InFlight { due } => (due, 1.0, None),
        MessageEnd::Delivered { at, arrived, event } => (arrived, 1.0, Some((event, at, false))),
        MessageEnd::Lost { at, event, reach_permille, .. } => {
            (at, f32::from(reach_permille) / 1_000.0, Some((event, at, true)))
        }
    };
    let end = end.filter(|(event, ..)| *event < at.applied);
    if end.is_some_and(|(_, time, _)| at.time.since(time) > KEPT_US) {
        return None;
    }

    let flight_us = arrives.since(message.sent_at).max(1);
    let done = (at.time.since(message.sent_at) as f32 / flight_us as f32).min(1.0);
    Some(InFlightMessage {
        message: message.id,
        from: message.name.from,
        to: message.name.to,
        kind: message.kind,
        term: message.term,
        label: message.label,
        fraction: reach * done,
        lost: end.is_some_and(|(.., is_lost)| is_lost),
        duplicate: message.duplicate,
        delayed: message.delayed_us > 0,
        corrupt: message.corrupt,
        waiting: end.is_none() && arrives < at.time,
        delivered: end.is_some_and(|(.., is_lost)| !is_lost),
    })
}
