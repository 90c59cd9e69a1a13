//! The diagram with what a protocol adds to it: annotations, and a notation of its own.

use splitbrain_presentation::player::Mark;
use splitbrain_presentation::text::notation::ShortHolding;

use crate::annotations::Annotations;
use crate::axes::Axes;
use crate::diagram::scene::{Scene, SceneInput};
use crate::lane_bars::Shown;
use crate::lane_overlay::Overlay;

/// Like [`Scene::new`], with room and labels for a script's annotations.
pub fn annotated_scene(input: &SceneInput, annotations: &Annotations) -> Scene {
    Scene::annotated(input, annotations)
}

/// Like [`Overlay::new`], for a protocol that says how its holdings are shortened.
pub fn overlay_with(
    axes: &Axes,
    shown: &Shown,
    marks: &[Mark],
    order: &[usize],
    short: ShortHolding,
) -> Overlay {
    Overlay::shortening(axes, shown, marks, order, short)
}
