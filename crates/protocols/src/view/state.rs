//! A node's state in Chinese.

use splitbrain_base::lang::StaticText;
use splitbrain_presentation::notation::StatePart;
use splitbrain_sim::protocol::StateRows;

use crate::view::phrases::{PhrasedState, Phrases};

/// Implements `ProtocolView::state_in_chinese` for a protocol that names no records.
pub fn in_chinese<P: PhrasedState>(
    protocol: &P,
    part: StatePart<P>,
    labels: &'static [StaticText],
    timer_name: fn(&P::Timer) -> String,
) -> Option<StateRows> {
    let phrases = Phrases::chinese(labels);
    match part {
        StatePart::Memory(me, state) => Some(protocol.memory_in(me, state, phrases)),
        StatePart::Disk(me, disk) => Some(protocol.disk_in(me, disk, phrases)),
        StatePart::Timer(timer) => Some(vec![("timer", timer_name(timer))]),
        StatePart::Write { .. } => None,
    }
}
