//! The hash ring at the playhead. Its nodes and their messages are on a stage beside it.

pub(crate) mod beside;
mod buckets;
pub mod cells;
mod change;
mod dial;
mod discs;
mod handover;
mod highlights;
mod key_labels;
mod lookup;
pub mod moved_arcs;
mod pointer;
mod scene;
pub mod sides;
mod static_layer;
pub mod view;

use std::rc::Rc;

use splitbrain_base::lang::Lang;
use splitbrain_layout::Size;
use splitbrain_layout::drag_preview::Plan;
use splitbrain_layout::internal::has_discs;
use splitbrain_layout::ring::{Hit, RingMap, turns};
use splitbrain_layout::ring_nodes::RingNodes;
use splitbrain_presentation::internal::unavailable_keys::UnavailableKeys;
use splitbrain_presentation::player::ClusterInfo;
use splitbrain_presentation::ring_data::{KeyPath, RingPicture};
use splitbrain_sim::protocol::NodeId;
use yew::functional::Hook;
use yew::prelude::*;

use crate::cluster::Pressed;
use crate::memo::{memo, memo_with_hooks};
use crate::ring::discs::discs;
use crate::ring::highlights::highlights;
use crate::ring::pointer::{DragState, PointerHandlers, valid};
use crate::ring::scene::{Line, Scene, Source};
use crate::ring::sides::SideRing;
use crate::ring::static_layer::{StaticLayerProps, middle, static_layer};
use crate::ring::view::RingView;
use crate::ring_labels;
use crate::surface::{SurfaceHandle, use_size};
use crate::svg::px;

#[derive(Properties, Clone)]
pub struct RingProps {
    pub surface: SurfaceHandle,
    pub lang: Lang,
    pub cluster: Rc<ClusterInfo>,
    pub view: Rc<RingView>,
    /// The rings of a partition's sides, which take its place if there are any.
    #[prop_or_default]
    pub sides: Rc<Vec<SideRing>>,
    /// Whether it matters who has which member list: after a fault, or if the reader picks a
    /// viewer.
    #[prop_or_default]
    pub tells_views: bool,
    pub nodes: Rc<RingNodes>,
    #[prop_or_default]
    pub unavailable: Option<Rc<UnavailableKeys>>,
    /// The keys that are looked up.
    #[prop_or_default]
    pub lookups: Rc<Vec<KeyPath>>,
    #[prop_or_default]
    pub selected: Option<NodeId>,
    /// Reduced motion: keys do not slide to their new owners.
    #[prop_or_default]
    pub still: bool,
    /// The size until the element is measured.
    #[prop_or((393.0, 390.0))]
    pub size: (f64, f64),
    #[prop_or_default]
    pub on_node: Callback<(NodeId, Pressed)>,
    #[prop_or_default]
    pub on_key: Callback<String>,
    #[prop_or_default]
    pub on_ground: Callback<()>,
    /// Called when a point was moved; `None` where the run can't be edited.
    #[prop_or_default]
    pub on_move: Option<Callback<Plan>>,
}

impl PartialEq for RingProps {
    fn eq(&self, other: &RingProps) -> bool {
        self.surface == other.surface
            && (self.lang, self.still, self.size) == (other.lang, other.still, other.size)
            && Rc::ptr_eq(&self.cluster, &other.cluster)
            && Rc::ptr_eq(&self.view, &other.view)
            && Rc::ptr_eq(&self.sides, &other.sides)
            && Rc::ptr_eq(&self.nodes, &other.nodes)
            && self.unavailable == other.unavailable
            && self.tells_views == other.tells_views
            && self.lookups == other.lookups
            && self.selected == other.selected
            && self.on_node == other.on_node
            && self.on_key == other.on_key
            && self.on_ground == other.on_ground
            && self.on_move == other.on_move
    }
}

impl RingProps {
    fn middle(&self) -> Vec<Line> {
        let RingProps { cluster, view, unavailable, tells_views, lang, .. } = self;
        ring_labels::middle(cluster, &view.picture, unavailable.as_deref(), *tells_views, *lang)
    }

    fn source(&self, view: Rc<RingView>, (width, height): (f64, f64), lines: Vec<Line>) -> Source {
        let map = dial::map(Size::new(width, height));
        let has_discs = has_discs(&map, &view.picture, &self.nodes);
        Source {
            lang: self.lang,
            cluster: self.cluster.clone(),
            view,
            nodes: self.nodes.clone(),
            unavailable: self.unavailable.clone(),
            map,
            has_discs,
            lines,
        }
    }
}

pub fn ring(props: RingProps) -> Html {
    memo_with_hooks("ring".into(), |props, ctx| use_ring(props).run(ctx), props)
}

/// A picture and its layout; equal when picture and box are the same.
#[derive(Clone)]
struct FramedPicture(Rc<RingPicture>, RingMap);

impl PartialEq for FramedPicture {
    fn eq(&self, other: &FramedPicture) -> bool {
        Rc::ptr_eq(&self.0, &other.0) && self.1 == other.1
    }
}

/// The handles, and whether the run may be edited.
#[derive(PartialEq)]
struct Handles(FramedPicture, bool);

#[hook]
fn use_ring(props: &RingProps) -> Html {
    let element = use_node_ref();
    let size = use_size(&props.surface, &element, props.size);
    let hover = use_state(|| Hit::Nothing);
    let drag = use_mut_ref(DragState::default);
    let redraw = use_force_update();
    // The preview draws the ring as it would be after the move.
    let plan = drag.borrow().live(&props.view.picture);
    let outcome = plan.map(|plan| (plan, plan.outcome(&props.view.picture)));
    let (view, planned) = match &outcome {
        Some((_, outcome)) => (Rc::new(RingView::plain(Rc::new(outcome.picture.clone()))), true),
        None => (props.view.clone(), false),
    };
    let picture = view.picture.clone();
    // What was hovered in an earlier picture may be gone from this one.
    let shown = if planned { Hit::Nothing } else { valid(*hover, &picture) };
    let status = match &outcome {
        Some((plan, outcome)) => ring_labels::plan(&props.cluster, plan, outcome, props.lang),
        None => ring_labels::hit(&props.cluster, &picture, shown, props.lang),
    };
    let middle_lines = match &outcome {
        Some((plan, outcome)) => ring_labels::planned(&props.cluster, plan, outcome, props.lang),
        None => props.middle(),
    };
    let scene = use_memo(props.source(view, size, middle_lines), |of| Scene::new(of.clone()));
    if !props.sides.is_empty() {
        return html! {
            <div ref={element} class="ring drawing" role="img" aria-label={sides::spoken(props)}>
                { memo(|(props, size)| sides::draw(props, *size), (props.clone(), size)) }
            </div>
        };
    }
    let (map, has_discs) = (scene.of.map, scene.of.has_discs);
    let (element, hover) = (&element, &hover);
    let pointer = PointerHandlers { props, element, map, scene: &scene, hover, drag, redraw };
    let framed = FramedPicture(props.view.picture.clone(), map);
    let (selected, on_node) = (props.selected, props.on_node.clone());
    let still = StaticLayerProps { scene: scene.clone(), selected, on_node };
    html! {
        <div
            ref={element.clone()} class="ring drawing"
            role="group" tabindex="0" aria-label={ring_labels::RING.get(props.lang)}
            onpointerdown={pointer.pressed_down()} onpointermove={pointer.moved()}
            onpointerup={pointer.released()} onpointercancel={pointer.cancelled()}
            onpointerleave={pointer.left()} onclick={pointer.clicked()}
            onkeydown={pointer.pressed()} onblur={pointer.blurred()}
        >
            { memo(static_layer, still.clone()) }
            if !planned && !props.still {
                { memo(handover::slides, still.clone()) }
            }
            { memo(middle, still.clone()) }
            if !planned {
                { highlights(props, &scene, shown) }
            }
            { memo(discs, still) }
            { memo(handles, Handles(framed, props.on_move.is_some() && !has_discs)) }
            <p class={classes!("told", status.is_empty().then_some("nothing"))} role="status">
                { status }
            </p>
        </div>
    }
}

/// The drawing for a saved figure: in a box of the given size, without handles.
pub fn figure(props: &RingProps) -> Html {
    if !props.sides.is_empty() {
        return html! { <div class="ring drawing">{ sides::draw(props, props.size) }</div> };
    }
    let scene = Rc::new(Scene::new(props.source(props.view.clone(), props.size, props.middle())));
    let still = StaticLayerProps { scene, selected: None, on_node: Callback::noop() };
    html! {
        <div class="ring drawing">
            { static_layer(&still) }
            { middle(&still) }
            { highlights(props, &still.scene, Hit::Nothing) }
            { discs(&still) }
        </div>
    }
}

/// Handles for dragging points. A finger that starts here drags and elsewhere scrolls the page:
/// browsers tell the two apart only by HTML elements.
fn handles(Handles(FramedPicture(picture, map), movable): &Handles) -> Html {
    let points = &picture.points;
    if !movable || !map.shows_points(points.len()) {
        return Html::default();
    }
    let movable = points.iter().filter(|point| point.number.is_some());
    let handles = movable.map(|point| {
        let at = map.place(turns(point.position), map.radius);
        html! { <i class="handle" style={format!("left:{}px;top:{}px", px(at.x), px(at.y))} /> }
    });
    html! { <>{ for handles }</> }
}
