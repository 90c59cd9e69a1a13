//! The bits on the disks at the playhead, kept until they change.

use std::rc::Rc;

use splitbrain_base::lang::Lang;
use splitbrain_draw::cluster::cells::Cells;
use splitbrain_draw::stripe::{BitCells, Live};
use splitbrain_sim::protocol::NodeId;

use crate::state::model::{Model, Run};
use crate::state::options::Layer;
use crate::state::selection::Tool;
use crate::state::settings::Layout;

/// The generation of the run, the number of events shown, and how the bits are shown.
type Key = (u32, u32, Lang, [bool; 4], Option<NodeId>);

#[derive(Default)]
pub struct StripeState {
    key: Option<Key>,
    pub cells: Option<Rc<dyn Cells>>,
}

pub fn refresh(state: &mut StripeState, model: &Model, run: &Run) {
    let (at, lang) = (run.playhead, model.settings.lang);
    let (is_announced, is_editable) = (!model.playback.is_playing(), model.editable());
    let is_picking = is_editable && model.selection.tool == Tool::Corrupt;
    let is_for_touch =
        is_editable && model.layer() == Layer::Full && model.settings.layout == Layout::Narrow;
    let (flags, selected) =
        ([is_announced, is_editable, is_picking, is_for_touch], model.selection.current.node());
    let key = (model.generation, at.applied, lang, flags, selected);
    if state.key.replace(key) == Some(key) {
        return;
    }
    let side = model.runs.iter().position(|side| std::ptr::eq(side, run)).unwrap_or_default();
    let player = run.player.clone();
    let live = Live {
        id: format!("bit-{side}"),
        is_announced,
        is_editable,
        is_picking,
        selected,
        is_for_touch,
        possible_secrets: Box::new(move |disks| {
            player.borrow().disks().possible_secrets(disks, at)
        }),
    };
    let cells = BitCells::new(&**run.player.borrow(), at, lang, Some(live));
    state.cells = cells.map(|cells| Rc::new(cells) as Rc<dyn Cells>);
}
