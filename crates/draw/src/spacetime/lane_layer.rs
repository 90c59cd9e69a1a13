//! What the diagram needs to show requests and holdings. The code for it is a chunk, `page::lanes`.

use std::rc::Rc;

use splitbrain_base::lang::Lang;
use splitbrain_layout::annotations::Annotations;
use splitbrain_layout::axes::Axes;
use splitbrain_layout::lane_overlay::Overlay;
use splitbrain_presentation::events::lanes::verdict::{JudgedLanes, Promise};
use splitbrain_presentation::player::Window;
use splitbrain_presentation::script::marks::Marks;
use splitbrain_presentation::text::notation::ShortHolding;
use splitbrain_timeline::Timeline;
use splitbrain_timeline::shape::Item;
use yew::prelude::*;

use crate::spacetime::laid_out::LaidOut;

/// The functions of the chunk.
#[derive(Clone, Copy)]
pub struct LaneDrawing {
    pub overlay: fn(&LaneLayer, &Axes, &Window, Lang) -> (Overlay, Annotations),
    /// Draws all of the overlay but its bars, and so many of the annotations' strokes.
    pub draw: fn(&(LaidOut, usize)) -> Html,
    /// The overlay of a timeline that has rows.
    pub over_rows: fn(&Timeline, &LaneLayer) -> Vec<Item>,
}

#[derive(Clone)]
pub struct LaneLayer {
    pub drawing: LaneDrawing,
    pub judged: Rc<JudgedLanes>,
    pub marks: Rc<Marks>,
    pub short_holding: ShortHolding,
    /// The violated guarantee that is explained.
    pub explained: Option<Promise>,
    /// Whether an order is shown that explains the answers.
    pub shows_order: bool,
    /// A lower limit than usual on the bars, beyond which they become bands.
    pub bars_max: Option<usize>,
}

impl LaneLayer {
    /// The events whose note a bar stands for.
    pub fn on_bars(&self) -> Vec<u32> {
        if self.marks.keeps_notes { Vec::new() } else { self.judged.lanes.named() }
    }
}

impl PartialEq for LaneLayer {
    fn eq(&self, other: &LaneLayer) -> bool {
        Rc::ptr_eq(&self.judged, &other.judged)
            && (self.explained, self.shows_order) == (other.explained, other.shows_order)
    }
}
