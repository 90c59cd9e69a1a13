//! What a test adds to the space-time diagram and the scrubber: its scale, its pace and its faults.

use splitbrain_code::words as test_words;
use splitbrain_draw::spacetime::FaultMark;
use splitbrain_presentation::narration::schedule::TimeScale;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;
use yew::Html;

use crate::features::code::msg::CodeMsg;
use crate::features::code::state::State;
use crate::features::code::{strings as words, timing};
use crate::features::lanes::chips::chip;
use crate::state::model::Model;
use crate::ui::context::RenderContext;

/// The diagram's scale and the length of its first view, unless it shows plain time.
pub fn scale(model: &Model) -> Option<(TimeScale, u64)> {
    let state = State::of(model).filter(|state| model.has_test() && !state.shows_idle_time)?;
    Some((state.scale.clone(), timing::view_us(&state.shown.as_ref()?.trace)))
}

pub fn idle_time_chip(context: &RenderContext) -> Html {
    let is_shown = State::of(context.model).is_some_and(|state| state.shows_idle_time);
    chip(context.ui, words::IDLE_TIME, is_shown, CodeMsg::IdleTimeSwitched.into())
}

pub fn set_pace(model: &mut Model, now_ms: f64) {
    let shown = State::of(model).and_then(|state| state.shown.clone());
    if let Some((shown, playhead)) = shown.zip(model.run().map(|run| run.playhead.time)) {
        timing::set_pace(&mut model.playback, &shown.trace, playhead, now_ms);
    }
}

/// The beginnings of the faults.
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
