//! The servers' logs at the playhead, kept until it moves to another event.

use std::rc::Rc;

use splitbrain_presentation::logs::Logs;
use splitbrain_presentation::player::Moment;

use crate::model::{Model, Run};

/// More columns than these are only added when they are needed.
const COLUMNS_MAX: u32 = 6;

#[derive(Default)]
pub struct LogState {
    /// The generation of the run, and the number of events before the playhead.
    key: Option<(u32, u32)>,
    pub logs: Option<Rc<Logs>>,
    /// The generation whose end `columns` is for.
    measured: Option<u32>,
    /// The length of the longest log at the end of the run, as far as that is practical.
    pub columns: u32,
}

pub fn refresh(state: &mut LogState, model: &Model, run: &Run) {
    let key = (model.generation, run.playhead.applied);
    if state.key != Some(key) {
        state.key = Some(key);
        let logs = run.player.borrow().logs(run.playhead);
        if state.logs.as_deref() != logs.as_ref() {
            state.logs = logs.map(Rc::new);
        }
    }
    if state.logs.is_some() && run.finished && state.measured != Some(model.generation) {
        state.measured = Some(model.generation);
        let end = Moment { applied: run.events, time: run.simulated };
        let longest = run.player.borrow().logs(end).map_or(0, |logs| logs.longest());
        state.columns = longest.clamp(1, COLUMNS_MAX);
    }
}
