//! What the diagram needs to draw bars on lanes. The drawing itself is a chunk, `page::lanes`.

use std::rc::Rc;

use splitbrain_base::lang::Lang;
use splitbrain_layout::axes::Axes;
use splitbrain_presentation::lanes::verdict::{JudgedLanes, Promise};
use splitbrain_sim::time::Time;
use yew::prelude::*;

#[derive(Clone)]
pub struct LaneLayer {
    pub draw: fn(&LaneLayerProps) -> Html,
    pub judged: Rc<JudgedLanes>,
    /// The broken promise that is explained.
    pub explained: Option<Promise>,
    /// Whether an order is shown that explains the answers.
    pub shows_order: bool,
    /// Whether the run is that of a script, which has fewer bars before they become bands.
    pub is_script: bool,
    /// The selected event.
    pub selected: Option<u32>,
    /// Called with the answer of an operation that was clicked.
    pub on_event: Callback<u32>,
}

impl PartialEq for LaneLayer {
    fn eq(&self, other: &LaneLayer) -> bool {
        Rc::ptr_eq(&self.judged, &other.judged)
            && (self.explained, self.shows_order) == (other.explained, other.shows_order)
            && (self.selected, &self.on_event) == (other.selected, &other.on_event)
    }
}

#[derive(PartialEq)]
pub struct LaneLayerProps {
    pub id: AttrValue,
    pub axes: Rc<Axes>,
    pub lang: Lang,
    pub layer: LaneLayer,
    /// The latest question or answer that may be shown, where the future is hidden.
    pub until: Option<Time>,
}
