//! The servers' logs at the playhead, kept until they change.

use std::rc::Rc;

use splitbrain_base::lang::Lang;
use splitbrain_draw::cluster::cells::Cells;
use splitbrain_draw::logs::{LogCells, LogChoice};
use splitbrain_presentation::topics::logs::table::{CommitsAtCrashes, LogTable};

use crate::state::model::{Model, Run};

#[derive(Default)]
pub struct LogState {
    /// The generation of the run, the number of events before the playhead, and the reader's view.
    key: Option<(u32, u32, LogChoice, Lang)>,
    crashes: CommitsAtCrashes,
    pub logs: Option<Rc<LogCells>>,
    /// The same logs for the stage, which would have to download their drawing if it knew the type.
    pub cells: Option<Rc<dyn Cells>>,
}

pub(crate) fn refresh(state: &mut LogState, model: &Model, run: &Run) {
    let (at, lang) = (run.playhead, model.settings.lang);
    let has_focus = model.run().is_some_and(|focused| std::ptr::eq(focused, run));
    let choice = if has_focus { model.selection.logs } else { LogChoice::default() };
    let key = (model.generation, at.applied, choice, lang);
    match state.key.replace(key) {
        Some(known) if known == key => return,
        Some((generation, ..)) if generation == model.generation => {}
        _ => state.crashes = CommitsAtCrashes::default(),
    }
    let table = LogTable::at(&**run.player.borrow(), at, &mut state.crashes);
    let logs = table.map(|table| LogCells::new(table, &run.cluster, choice.picked, lang));
    if state.logs.as_deref() != logs.as_ref() {
        state.logs = logs.map(Rc::new);
        state.cells = state.logs.clone().map(|logs| logs as Rc<dyn Cells>);
    }
}
