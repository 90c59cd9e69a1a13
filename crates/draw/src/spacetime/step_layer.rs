//! What the diagram needs to draw a run by its steps. The code for it is in the chunk `figure`.

use std::rc::Rc;

use splitbrain_layout::Size;
use splitbrain_layout::axes::Axes;
use splitbrain_layout::diagram::bars::Bar;
use splitbrain_layout::diagram::scene::Scene;
use splitbrain_layout::internal::StepText;
use splitbrain_layout::lane_overlay::Overlay;
use splitbrain_presentation::internal::steps::{ShortRun, Steps};
use splitbrain_sim::time::Time;
use yew::prelude::*;

use crate::spacetime::laid_out::{LaidOut, Source};

/// The functions of the chunk.
pub struct StepDrawing {
    /// The bars of what nodes hold.
    pub bars: fn(&Steps, &Source) -> Vec<Bar>,
    /// The axes of a short run that ends at this time, in a box of this size, and whether that is
    /// in a figure. They may be longer than the box.
    pub axes: fn(&Source, Time, Size, bool) -> Option<Axes>,
    pub label: fn(&mut Scene, &Overlay, &Axes, &ShortRun) -> Vec<StepText>,
    /// Draws so many of the labels.
    pub draw: fn(&(LaidOut, usize)) -> Html,
}

#[derive(Clone)]
pub struct StepLayer {
    pub drawing: &'static StepDrawing,
    pub steps: Rc<Steps>,
}

impl PartialEq for StepLayer {
    fn eq(&self, other: &StepLayer) -> bool {
        Rc::ptr_eq(&self.steps, &other.steps)
    }
}
