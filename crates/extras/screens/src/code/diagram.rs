//! What a test adds to the space-time diagram and the scrubber: its faults.

use splitbrain_code::words as test_words;
use splitbrain_draw::spacetime::FaultMark;
use splitbrain_page::state::model::Model;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;

use crate::code::state::State;

/// Returns a mark at the start of each fault that begins within the shown trace.
pub fn fault_marks(model: &Model) -> Vec<FaultMark> {
    let Some(shown) = State::of(model).and_then(|state| state.shown.as_ref()) else {
        return Vec::new();
    };
    let end_us = shown.trace.events.last().map_or(0, |event| event.time_us);
    let faults = shown.plan.faults.iter().filter(|fault| fault.from_ms < shown.plan.end_ms);
    let marks = faults.filter_map(|fault| {
        let at = Time(shown.trace.time_us(fault.from_ms).filter(|us| *us <= end_us)?);
        let word = test_words::fault(&fault.kind).get(model.settings.lang).to_string();
        Some(FaultMark { at, node: fault.kind.nodes().first().copied().map(NodeId), word })
    });
    marks.collect()
}
