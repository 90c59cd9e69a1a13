//! How the stage and the diagram share the window's height, and when the diagram folds.
//!
//! The heights are estimates of what the style sheets produce. Measuring instead would fold and
//! unfold the diagram whenever a note needs one more line.

use splitbrain_presentation::grid::has_grid;

use crate::features::pictures::diagram_height;
use crate::state::settings::Layout;
use crate::ui::context::RenderContext;

const HEADER_AND_TRANSPORT: u32 = 108;
const TOOLBAR: u32 = 52;
const CHALLENGE: u32 = 60;
const NOTE: u32 = 88;
const NOTE_IN_WORKBENCH: u32 = 64;
/// What a violation, or the buttons under the last note, add to the note.
const NOTE_EXTRA: u32 = 84;
const STAGE_MIN: u32 = 300;
/// The stage with a hash ring or a grid, which needs height to be large.
const RING_STAGE: u32 = 480;
const STAGE_MARGINS: u32 = 24;
/// The card of logs without its rows.
const LOG_CARD: u32 = 176;
const LOG_ROW: u32 = 34;
/// The cluster above the bits of a stripe, where the two do not fit side by side.
const ABOVE_BITS: u32 = 200;
const DIAGRAM_MIN: u32 = 170;
/// The bar above the diagram.
const DIAGRAM_BAR: u32 = 40;
/// The verdicts on what clients saw, and as much again for the proof of a violation.
const VERDICTS: u32 = 40;

/// Heights in CSS pixels.
#[derive(Clone, Copy, Debug)]
pub struct Room {
    /// What the stage needs to show the cluster and every log row.
    pub stage: u32,
    /// What the diagram gets if there is room.
    pub diagram: u32,
    /// The least height at which the diagram is worth showing.
    diagram_min: u32,
    /// What is left for both; `None` if the diagram is never folded for lack of room.
    shared: Option<u32>,
    starts_folded: bool,
}

impl Room {
    pub fn of(context: &RenderContext) -> Room {
        let RenderContext { model, run, derived, .. } = *context;
        let (story, height) = (&model.story, model.settings.height as u32);
        let is_tablet = model.settings.layout == Layout::Medium;
        let logs = derived.logs.logs.as_ref().filter(|_| model.runs.len() == 1);
        let note = if story.is_story() { NOTE } else { NOTE_IN_WORKBENCH };
        let is_note_tall = story.is_at_violation() || model.is_at_last_note();
        let taken = HEADER_AND_TRANSPORT
            + note
            + NOTE_EXTRA * u32::from(is_note_tall)
            + TOOLBAR * u32::from(model.shows_tools())
            + CHALLENGE * u32::from(story.facts.is_challenge);
        let lanes = DIAGRAM_BAR
            + VERDICTS * u32::from(derived.lanes.has_verdicts)
            + VERDICTS * u32::from(derived.lanes.explained.is_some())
            + diagram_height(context);
        let is_trace = model.imported_trace.is_some();
        // A trace is read in its diagram, and a tablet's workbench scrolls.
        let never_folds = is_trace || is_tablet && !story.is_story();
        let wanted = if is_trace { height } else { lanes * model.runs.len() as u32 };
        // A comparison needs two diagrams in view.
        let diagram_min = DIAGRAM_MIN * model.runs.len().min(2) as u32;
        let is_first = run.script().base.is_some_and(|id| id.ends_with(".first"));
        let stage = stage_height(logs.map(|logs| logs.table.logs.servers.len() as u32), is_tablet);
        let bits = context.loaded.stripe.map_or(0, |views| (views.height)(context));
        let is_stacked = bits > 0 && (is_tablet || model.runs.len() > 1);
        let stage = stage.max(STAGE_MARGINS + bits + ABOVE_BITS * u32::from(is_stacked));
        let has_ring = derived.ring.picture.is_some();
        // In a low window the ring gives way to the table, which the workbench is about.
        let ring = RING_STAGE.min(height.saturating_sub(taken + DIAGRAM_MIN));
        let diagram = wanted.min(height * 2 / 5).max(diagram_min);
        let grid = RING_STAGE.min(height.saturating_sub(taken + diagram));
        Room {
            stage: match has_ring {
                true => stage.max(ring),
                false if has_grid(&run.cluster) => stage.max(grid),
                false => stage,
            },
            diagram,
            diagram_min,
            shared: (!never_folds).then_some(height.saturating_sub(taken)),
            starts_folded: story.is_story() && (is_first || has_ring)
                || has_ring && model.is_sandbox(),
        }
    }

    /// Whether the diagram is open until the user decides.
    pub fn opens_diagram(self) -> bool {
        !self.starts_folded
            && self.shared.is_none_or(|shared| shared >= self.stage + self.diagram_min)
    }
}

/// The height of the cluster with the card of logs beside it, or below it if `is_stacked`.
fn stage_height(log_rows: Option<u32>, is_stacked: bool) -> u32 {
    let card = log_rows.map_or(0, |rows| LOG_CARD + LOG_ROW * rows);
    STAGE_MARGINS + if is_stacked { STAGE_MIN + card } else { STAGE_MIN.max(card) }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn opens_at(height: u32, log_rows: Option<u32>) -> bool {
        let (stage, shared) = (stage_height(log_rows, false), height - HEADER_AND_TRANSPORT - NOTE);
        let (diagram, diagram_min) = (DIAGRAM_MIN, DIAGRAM_MIN);
        Room { stage, diagram, diagram_min, shared: Some(shared), starts_folded: false }
            .opens_diagram()
    }

    #[test]
    fn the_diagram_folds_before_the_stage_is_squeezed_or_a_log_row_is_cut() {
        assert!(opens_at(720, None) && opens_at(720, Some(3)));
        assert!(!opens_at(640, None));
        assert!(!opens_at(720, Some(7)) && opens_at(900, Some(7)));
    }
}
