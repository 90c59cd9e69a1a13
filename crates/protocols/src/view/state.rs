//! A node's state in either language.

use splitbrain_base::lang::{Lang, StaticText};
use splitbrain_presentation::text::notation::StatePart;
use splitbrain_sim::protocol::StateRows;

use crate::view::phrases::{PhrasedState, Phrases};

/// Implements `ProtocolView::rows`. `labels` and `timer_name` have the Chinese.
pub fn rows<P: PhrasedState>(
    protocol: &P,
    part: StatePart<P>,
    lang: Lang,
    labels: &'static [StaticText],
    timer_name: fn(&P::Timer) -> String,
) -> StateRows {
    let phrases = Phrases::chinese(labels);
    match part {
        _ if lang == Lang::En => part.own_rows(protocol),
        StatePart::Memory(me, state) => protocol.memory_in(me, state, phrases),
        StatePart::Disk(me, disk) | StatePart::Write { me, after: disk, .. } => {
            protocol.disk_in(me, disk, phrases)
        }
        StatePart::Timer(timer) => vec![("timer", timer_name(timer))],
    }
}
