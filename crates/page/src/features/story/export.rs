//! The text of an export, which has a story's title and written notes where its format allows.

use std::ops::Range;

use splitbrain_presentation::export::Format;
use splitbrain_render::mermaid;

use crate::state::model::{Model, Run};

/// The largest export in megabytes. A page that runs out of memory ends.
pub const MEGABYTES_MAX: usize = 250;

/// Exports the events in `part` of the run that is told; `None` if that exceeds [`MEGABYTES_MAX`].
pub fn exported_text(model: &Model, run: &Run, format: Format, part: Range<u32>) -> Option<String> {
    let player = &**run.player.borrow();
    match &run.whole {
        Some(whole) if format == Format::Mermaid => Some(mermaid::with_notes(
            whole,
            &model.telling.told.narration,
            model.side,
            player,
            part,
        )),
        _ => format.pieces(player, part).try_fold(String::new(), |text, piece| {
            (text.len() + piece.len() <= MEGABYTES_MAX * 1_000_000).then(|| text + &piece)
        }),
    }
}
