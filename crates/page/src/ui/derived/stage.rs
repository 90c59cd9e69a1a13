//! The content of the stage, read again after each event.

use std::rc::Rc;

use splitbrain_draw::cluster::content::Content;
use splitbrain_presentation::cluster::hidden::Hidden;

use crate::state::model::{Model, Place, Run};
use crate::ui::derived::{DerivedState, RunKey};

#[derive(Clone, Copy, PartialEq)]
pub(super) struct ContentKey {
    run: Option<RunKey>,
    /// The number of events shown; `None` while a grid stands in for the stage.
    applied: Option<u32>,
    /// The address of the cells that a chunk has read.
    cells: Option<*const ()>,
    hidden: Hidden,
    has_analysis: bool,
    place: Place,
}

/// Reads the content. `has_analysis` says that the code for marks and finished counts has loaded.
pub fn refresh(derived: &mut DerivedState, model: &Model, run: &Run, has_analysis: bool) {
    let at = run.playhead;
    let is_needed = !run.shows_grid() || model.grid.shows_graph || run.script().is_some();
    let kinds = [&derived.logs.cells, &derived.ring.cells, &derived.stripe.cells];
    let cells = kinds.into_iter().flatten().next().cloned();
    let key = ContentKey {
        run: derived.run_key,
        applied: is_needed.then_some(at.applied),
        cells: cells.as_ref().map(|cells| Rc::as_ptr(cells).cast()),
        hidden: model.hidden(),
        has_analysis,
        place: model.place,
    };
    if derived.content_key.replace(key) == Some(key) {
        return;
    }
    derived.content = Rc::new(match (is_needed, model.place) {
        (false, _) => Content::of_grid(cells),
        (true, Place::Start) => Content::at(&**run.player.borrow(), at, cells).abridged(),
        (true, _) => Content::at(&**run.player.borrow(), at, cells).without(key.hidden),
    });
}
