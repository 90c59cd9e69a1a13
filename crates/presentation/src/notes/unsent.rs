//! A crash between a node's step and its sends. The simulator has no such fault, so a scenario has
//! drops of all that the node has just sent and then its crash, and they are told as one.

use std::ops::Range;

use splitbrain_sim::fault::{Fault, TimedFault};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;

use crate::player::{EventCategory, MessageEnd, MessageView, Player};

/// Faults that have the form of a crash before sending. Only their run shows whether they are one.
pub struct DropsAndCrash {
    pub node: NodeId,
    pub at: Time,
    /// Their positions among the faults. The crash is the last.
    pub positions: Range<usize>,
}

/// Each crash that directly follows drops of its node's messages, in the same instant.
pub fn drops_and_crashes(faults: &[TimedFault]) -> Vec<DropsAndCrash> {
    let mut found = Vec::new();
    for (index, crash) in faults.iter().enumerate() {
        let &TimedFault { at, fault: Fault::Crash { node } } = crash else { continue };
        let is_own_drop = |it: &&TimedFault| {
            it.at == at && matches!(it.fault, Fault::Drop { message } if message.from == node)
        };
        let drops = faults[..index].iter().rev().take_while(is_own_drop).count();
        if drops > 0 {
            found.push(DropsAndCrash { node, at, positions: index - drops..index + 1 });
        }
    }
    found
}

/// The messages that a node sends to other nodes at exactly `time`, in the order of sending.
pub fn sent_at(player: &dyn Player, node: NodeId, time: Time) -> Vec<MessageView> {
    let mut sent = Vec::new();
    for event in (0..player.events_until(time)).rev() {
        if player.outline(event).is_none_or(|it| it.time < time) {
            break;
        }
        for message in player.event_messages(event).1.rev().filter_map(|id| player.message(id)) {
            if message.name.from == node && message.name.to != node && !message.duplicate {
                sent.insert(0, message);
            }
        }
    }
    sent
}

/// The messages that the crash in `event` keeps its node from sending; empty for any other event.
pub fn unsent_by(player: &dyn Player, event: u32) -> Vec<MessageView> {
    let crash = player.outline(event).filter(|it| it.kind == EventCategory::Crash);
    let Some((node, time)) = crash.and_then(|it| Some((it.node?, it.time))) else {
        return Vec::new();
    };
    let sent = sent_at(player, node, Time(time.us().saturating_sub(1)));
    let drops = event.saturating_sub(sent.len() as u32)..event;
    for message in &sent {
        let MessageEnd::Lost { event: lost, at, .. } = message.end else { return Vec::new() };
        if at != time || !drops.contains(&lost) || dropped_message(player, lost).is_none() {
            return Vec::new();
        }
    }
    sent
}

/// The event of the crash to which the drop in `event` belongs, if it is part of one.
pub fn crash_of_drop(player: &dyn Player, event: u32) -> Option<u32> {
    let dropped = dropped_message(player, event)?;
    if player.outline(event)?.time != dropped.sent_at + 1 {
        return None;
    }
    let next = (event..).find(|later| dropped_message(player, *later).is_none())?;
    unsent_by(player, next).iter().any(|message| message.id == dropped.id).then_some(next)
}

/// The name of the kind of a message.
pub fn kind_name(player: &dyn Player, message: &MessageView) -> &'static str {
    player.cluster().message_kinds.get(usize::from(message.kind)).map_or("", |kind| kind.name)
}

/// The message that a fault drops in `event`, if one does.
pub fn dropped_message(player: &dyn Player, event: u32) -> Option<MessageView> {
    let outline = player.outline(event)?;
    if !outline.is_fault || outline.kind != EventCategory::Lost {
        return None;
    }
    player.message(player.event_messages(event).0?)
}
