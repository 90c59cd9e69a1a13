//! A diagram that is laid out, and can be compared by pointer.

use std::ops::Deref;
use std::rc::Rc;

use splitbrain_base::lang::Lang;
use splitbrain_layout::annotations::Annotations;
use splitbrain_layout::axes::Axes;
use splitbrain_layout::diagram::Highlight;
use splitbrain_layout::diagram::annotated::annotated_scene;
use splitbrain_layout::diagram::lanes::{LanePlan, NOWHERE};
use splitbrain_layout::diagram::scene::{Scene, SceneInput};
use splitbrain_layout::lane_overlay::Overlay;
use splitbrain_presentation::events::diagram::content::Content;
use splitbrain_presentation::events::diagram::overview::Overview;
use splitbrain_presentation::player::{ClusterInfo, Hue};
use yew::Callback;
use yew::prelude::*;

use crate::spacetime::held_layer::HeldLayer;
use crate::spacetime::lane_layer::LaneLayer;

/// All that the layout depends on. The playhead is not part of it.
#[derive(Clone)]
pub struct Source {
    /// A prefix for element ids.
    pub id: AttrValue,
    pub lang: Lang,
    pub cluster: Rc<ClusterInfo>,
    pub overview: Rc<Overview>,
    pub content: Rc<Content>,
    pub plan: LanePlan,
    pub axes: Axes,
    pub highlight: Highlight,
    pub lanes: Option<LaneLayer>,
    pub held: Option<HeldLayer>,
    /// Returns the colour that a message has in every picture.
    pub hue: Callback<u32, Hue>,
}

impl PartialEq for Source {
    fn eq(&self, other: &Source) -> bool {
        Rc::ptr_eq(&self.content, &other.content)
            && Rc::ptr_eq(&self.cluster, &other.cluster)
            && Rc::ptr_eq(&self.overview, &other.overview)
            && (&self.id, self.lang, &self.axes) == (&other.id, other.lang, &other.axes)
            && (&self.highlight, &self.lanes) == (&other.highlight, &other.lanes)
            && self.held == other.held
    }
}

#[derive(Clone)]
pub struct LaidOut {
    source: Rc<Source>,
    pub overlay: Rc<Overlay>,
    pub annotations: Rc<Annotations>,
    pub scene: Rc<Scene>,
}

impl LaidOut {
    pub fn new(source: Source) -> LaidOut {
        LaidOut::with_violation(source, None)
    }

    /// A diagram in which a cross marks `violation`, the event at which a property is violated.
    /// There is one cross, and a response that violates a consistency guarantee takes priority.
    pub(crate) fn with_violation(source: Source, violation: Option<u32>) -> LaidOut {
        let Source { lang, cluster, overview, content, plan, axes, highlight, lanes, .. } = &source;

        let overlay = |lanes: &LaneLayer| {
            // A lane that hidden nodes share shows only the ends of messages.
            let mut axes = axes.clone();
            content.hidden_nodes.iter().for_each(|node| axes.lanes[node.index()] = NOWHERE);
            (lanes.drawing.overlay)(lanes, &axes, &content.window, *lang)
        };
        let (mut overlay, annotations) = lanes.as_ref().map_or_default(overlay);
        if let Some(held) = &source.held {
            overlay.bars.extend((held.bars)(&held.holdings, &source));
        }
        if let Some(mark) = content.window.marks.iter().find(|mark| Some(mark.event) == violation) {
            overlay.violation.get_or_insert(axes.point(mark.time, mark.node.index()));
        }

        let (order, lang) = (&plan.order[..], *lang);
        let input = SceneInput {
            axes,
            order,
            cluster,
            overview,
            content,
            overlay: &overlay,
            highlight,
            lang,
        };
        let scene = annotated_scene(&input, &annotations);

        LaidOut {
            overlay: Rc::new(overlay),
            annotations: Rc::new(annotations),
            scene: Rc::new(scene),
            source: Rc::new(source),
        }
    }
}

impl Deref for LaidOut {
    type Target = Source;

    fn deref(&self) -> &Source {
        &self.source
    }
}

impl PartialEq for LaidOut {
    fn eq(&self, other: &LaidOut) -> bool {
        Rc::ptr_eq(&self.scene, &other.scene)
    }
}
