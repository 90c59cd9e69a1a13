//! Why a node holds a value: the input that made the node change it.

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_presentation::player::{EventCategory, Player};
use splitbrain_presentation::text::words::name;

use crate::answer::triggers::{start_of_step, trigger};

/// Returns the sentence that says what led to `event`, in which a value has changed. If the event
/// ends a forced write, that is the input which began the write.
pub fn origin_of_change(player: &dyn Player, event: u32) -> Option<LocalizedText> {
    let change = player.outline(event)?;
    let who = name(player.cluster(), change.node?);
    let input = player.outline(start_of_step(player, event)?)?.kind;

    let cause = if let Some(message) = trigger(player, event) {
        let (label, sender) = (&message.label, name(player.cluster(), message.name.from));
        localized!("{who} received “{label}” from {sender}", "{who} 收到 {sender} 的“{label}”")
    } else if input == EventCategory::Timer {
        localized!("a timer of {who} fired", "{who} 的定时器触发")
    } else if input == EventCategory::Request {
        localized!("{who} got a request", "{who} 收到请求")
    } else {
        return Some(localized!("This value last changed here.", "该值最后一次改变就在此刻。"));
    };

    Some(localized!(
        "This value last changed here, after {}.",
        "该值最后一次改变就在此刻，起因是 {}。",
        cause
    ))
}
