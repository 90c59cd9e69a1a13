//! The messages that have led to a step of a node.

use splitbrain_presentation::player::{EventCategory, MessageView, Player};

/// The most events that are searched backwards for the step that began a forced write.
const SEARCHED_MAX: usize = 500;
/// The most messages that are followed back from a step.
const CHAIN_MAX: usize = 20;

/// The event in which a node began the step that `event` belongs to. A forced write splits a step
/// in two.
pub(super) fn start_of_step(player: &dyn Player, event: u32) -> Option<u32> {
    let outline = player.outline(event)?;
    if outline.kind != EventCategory::Synced {
        return Some(event);
    }
    let is_own = |earlier: &u32| {
        let earlier = player.outline(*earlier);
        earlier.is_some_and(|it| it.node == outline.node && it.kind != EventCategory::Lost)
    };
    (0..event).rev().take(SEARCHED_MAX).find(is_own)
}

/// The message whose arrival has led to the step of `event`.
pub(super) fn trigger(player: &dyn Player, event: u32) -> Option<MessageView> {
    let start = start_of_step(player, event)?;
    if player.outline(start)?.kind != EventCategory::Deliver {
        return None;
    }
    player.message(player.event_messages(start).0?)
}

/// The events of the step of `last`, and of the steps whose messages have led to it. The chain goes
/// back to a timer, a request or a restart.
pub(super) fn chain_to(player: &dyn Player, last: u32) -> Vec<u32> {
    let mut chain = Vec::new();
    let mut event = last;
    for _ in 0..CHAIN_MAX {
        chain.push(event);
        chain.extend(start_of_step(player, event));
        let Some(message) = trigger(player, event) else { break };
        event = message.sent_by;
    }
    chain
}
