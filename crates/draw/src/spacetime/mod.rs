//! The timeline in proportion to time: a lane for each node, and a slanted arrow for each message.

pub mod aim;
mod bars;
mod breaks;
pub mod editing;
mod fit;
pub mod gliding;
pub mod held_layer;
mod hits;
pub mod laid_out;
pub mod lane_layer;
mod layers;
mod lit;
mod playhead;
mod pointer;
mod static_layer;
mod timed;
mod viewport;
mod violation;

use std::ops::Range;
use std::rc::Rc;

use splitbrain_base::lang::Lang;
use splitbrain_layout::axes::{Axes, View};
use splitbrain_layout::diagram::lanes::{GAP_MIN, LanePlan};
use splitbrain_layout::diagram::{Detail, Highlight};
use splitbrain_layout::{Point, Size};
use splitbrain_presentation::events::diagram::content::{Content, Revealed};
use splitbrain_presentation::events::diagram::overview::Overview;
use splitbrain_presentation::notes::dead_end::DeadEnd;
use splitbrain_presentation::notes::schedule::{Skip, TimeScale};
use splitbrain_presentation::player::{ClusterInfo, Cone, Hue, MessageView, Player};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;
use yew::functional::Hook;
use yew::prelude::*;

use crate::glide::Gliding;
use crate::labels;
use crate::memo::{DrawQueueHandle, memo_with_hooks};
use crate::spacetime::editing::{DrawEditing, Editing};
use crate::spacetime::gliding::DrawMarks;
use crate::spacetime::held_layer::HeldLayer;
use crate::spacetime::laid_out::{LaidOut, Source};
use crate::spacetime::lane_layer::LaneLayer;
pub use crate::spacetime::layers::figure;
use crate::spacetime::pointer::{DragState, PointerCallbacks};
use crate::spacetime::viewport::Viewport;
use crate::surface::{SurfaceHandle, use_size};
use crate::svg::px;

/// The number of marks above which a diagram shows density instead of events.
pub const MARKS_MAX: usize = 2_000;
/// The room for the zoom buttons after the end of the time axis.
const ZOOM_ROOM: f64 = 64.0;

/// A request for what is shown between two times.
#[derive(Clone, Debug, PartialEq)]
pub struct WindowRequest {
    /// Identifies the run that the diagram is drawn for. A resize may redraw it after another run
    /// has opened, whose nodes and messages it could not place.
    pub cluster: *const ClusterInfo,
    pub from: Time,
    pub to: Time,
    pub marks_max: usize,
    pub overview: Rc<Overview>,
    pub revealed: Revealed,
    /// The folds between the two times. What happens inside them is left out.
    pub folds: Vec<Skip>,
    pub lang: Lang,
}

impl WindowRequest {
    fn new(props: &SpacetimeProps, view: View, revealed: Revealed) -> WindowRequest {
        let from = props.scale.time(view.from_time());
        let to = props.scale.time(view.to_time());
        let folds = props.scale.skips.iter().filter(|skip| skip.to > from && skip.from < to);
        let folds = folds.copied().collect();
        let overview = props.overview.clone();
        let cluster = Rc::as_ptr(&props.cluster);
        WindowRequest {
            cluster,
            from,
            to,
            marks_max: MARKS_MAX,
            overview,
            revealed,
            folds,
            lang: props.lang,
        }
    }
    pub fn answer(&self, player: &dyn Player) -> Content {
        let WindowRequest { from, to, marks_max, overview, revealed, folds, .. } = self;
        let mut content =
            Content::outside(folds, player, overview, revealed, (*from, *to), *marks_max);
        if self.lang == Lang::Zh {
            player.translate_records(&mut content.window);
        }
        content
    }
}

#[derive(Properties, Clone)]
pub struct SpacetimeProps {
    pub surface: SurfaceHandle,
    #[prop_or_default]
    pub draw_queue: DrawQueueHandle,
    pub lang: Lang,
    pub cluster: Rc<ClusterInfo>,
    #[prop_or_default]
    pub overview: Rc<Overview>,
    /// What is shown although it is routine, besides the selection and what else is highlighted.
    #[prop_or_default]
    pub revealed: Revealed,
    pub until: Time,
    /// Stretches without events are drawn short.
    #[prop_or_default]
    pub scale: TimeScale,
    /// Whether what comes after the playhead is hidden.
    #[prop_or_default]
    pub hides_future: bool,
    /// Nodes whose names are tinted, because the note names them.
    #[prop_or_default]
    pub named: Rc<Vec<NodeId>>,
    /// Messages that light up, because the note tells of them.
    #[prop_or_default]
    pub told: Option<Rc<Vec<MessageView>>>,
    /// The playhead.
    pub time: Time,
    /// While the run plays, the time to show as text.
    #[prop_or_default]
    pub clock: Option<Time>,
    /// Set while the compositor moves the playhead.
    #[prop_or_default]
    pub glide: Option<Gliding<DrawMarks>>,
    /// Returns the events and messages between two times. Called again when the times or `revision`
    /// change.
    pub window: Callback<WindowRequest, Rc<Content>>,
    /// Returns the colour that a message has in every picture.
    pub hue: Callback<u32, Hue>,
    /// A number that changes whenever the run has changed or was simulated further.
    pub revision: u64,
    #[prop_or_default]
    pub selected: Option<u32>,
    #[prop_or_default]
    pub selected_message: Option<u32>,
    /// Causes and effects of the selected event.
    #[prop_or_default]
    pub cone: Option<Rc<Cone>>,
    /// Events to outline, because a violation rests on them.
    #[prop_or_default]
    pub culprits: Rc<Vec<u32>>,
    /// The event of the latest violation up to the playhead, to mark and scroll into view.
    #[prop_or_default]
    pub violation: Option<u32>,
    /// Where a counterexample to liveness gets stuck or begins to loop.
    #[prop_or_default]
    pub dead_end: Option<DeadEnd>,
    /// How the diagram takes faults, and the function that draws that layer.
    #[prop_or_default]
    pub editing: Option<(Editing, DrawEditing)>,
    /// If set, these are the only events whose notes are written beside them.
    #[prop_or_default]
    pub noted: Option<Range<u32>>,
    /// Events that a search has found.
    #[prop_or_default]
    pub found: Rc<Vec<u32>>,
    /// Injected faults with their labels.
    #[prop_or_default]
    pub faults: Rc<Vec<FaultMark>>,
    /// Operations of clients, and what nodes hold.
    #[prop_or_default]
    pub lanes: Option<LaneLayer>,
    #[prop_or_default]
    pub held: Option<HeldLayer>,
    /// Time runs downward.
    #[prop_or_default]
    pub down: bool,
    /// The first view is the whole run, as in a curve above the diagram.
    #[prop_or_default]
    pub starts_whole: bool,
    /// The flight of a typical message, by which a view that hides the future is measured.
    #[prop_or(10_000)]
    pub flight_us: u64,
    /// The longest first view on the scale, if it is not the usual one.
    #[prop_or_default]
    pub first_span_us: Option<u64>,
    /// Until the element is measured.
    #[prop_or((860.0, 300.0))]
    pub size: (f64, f64),
    /// A prefix for element ids, different for each diagram in a document.
    #[prop_or(AttrValue::Static("spacetime"))]
    pub id: AttrValue,
    #[prop_or_default]
    pub on_event: Callback<u32>,
    /// Called with the message and where on the screen it was clicked.
    #[prop_or_default]
    pub on_message: Callback<(u32, Option<(f64, f64)>)>,
    #[prop_or_default]
    pub on_seek: Callback<Time>,
}

/// An injected fault with its label.
#[derive(Clone, Debug, PartialEq)]
pub struct FaultMark {
    pub at: Time,
    /// The node on whose lane it has a sign.
    pub node: Option<NodeId>,
    pub word: String,
}

impl PartialEq for SpacetimeProps {
    fn eq(&self, other: &SpacetimeProps) -> bool {
        // `window` and `hue` only lead to the run, which `revision` stands for.
        is_same(&self.cone, &other.cone)
            && is_same(&self.told, &other.told)
            && (&self.surface, &self.draw_queue) == (&other.surface, &other.draw_queue)
            && self.lang == other.lang
            && Rc::ptr_eq(&self.cluster, &other.cluster)
            && (&self.overview, &self.revealed) == (&other.overview, &other.revealed)
            && (self.until, self.time, self.clock) == (other.until, other.time, other.clock)
            && (&self.scale, self.hides_future) == (&other.scale, other.hides_future)
            && self.glide == other.glide
            && self.held == other.held
            && self.named == other.named
            && self.revision == other.revision
            && (self.selected, self.violation) == (other.selected, other.violation)
            && self.selected_message == other.selected_message
            && (&self.culprits, &self.found) == (&other.culprits, &other.found)
            && (&self.faults, self.dead_end) == (&other.faults, other.dead_end)
            && (&self.lanes, &self.noted) == (&other.lanes, &other.noted)
            && self.editing.as_ref().map(|it| &it.0) == other.editing.as_ref().map(|it| &it.0)
            && (self.down, self.size) == (other.down, other.size)
            && (self.starts_whole, self.first_span_us) == (other.starts_whole, other.first_span_us)
            && (&self.id, self.flight_us) == (&other.id, other.flight_us)
            && self.on_event == other.on_event
            && self.on_message == other.on_message
            && self.on_seek == other.on_seek
    }
}

fn is_same<T>(mine: &Option<Rc<T>>, theirs: &Option<Rc<T>>) -> bool {
    match (mine, theirs) {
        (Some(mine), Some(theirs)) => Rc::ptr_eq(mine, theirs),
        (None, None) => true,
        _ => false,
    }
}

/// Static layers change with the run, the selection and the view. The layers between and above them
/// move with the playhead.
pub fn spacetime(props: SpacetimeProps) -> Html {
    memo_with_hooks("spacetime".into(), |props, ctx| use_spacetime(props).run(ctx), props)
}

#[hook]
fn use_spacetime(props: &SpacetimeProps) -> Html {
    let (element, layers) = (use_node_ref(), use_node_ref());
    let size = use_size(&props.surface, &element, props.size);

    let drag = use_mut_ref(DragState::default);
    let viewport = use_mut_ref(|| Viewport::new(props, size));
    let update = use_force_update();
    viewport.borrow_mut().follow(props, size, &drag.borrow());
    let view = viewport.borrow().view;
    let props = &SpacetimeProps { scale: viewport.borrow().scale.clone(), ..props.clone() };

    let wanted = WindowRequest::new(props, view, revealed(props));
    let content =
        use_memo((wanted, props.revision), |(wanted, _)| props.window.emit(wanted.clone()));
    let source = source(props, &content, size, view);
    let diagram = use_memo((source, props.violation), |(source, violation)| {
        LaidOut::with_violation(source.clone(), *violation)
    });

    let (surface, scroller) = (props.surface.clone(), element.clone());
    use_effect_with(culprits_in_view(props, &diagram, size), move |corner| {
        corner.inspect(|corner| surface.scroll_to(&scroller, corner.x, corner.y));
    });

    let batches = use_memo((*diagram).clone(), timed::batches);
    let Size { width, height } = diagram.axes.size;
    let style = format!("width:{}px;height:{}px", px(width), px(height));

    let callbacks = PointerCallbacks {
        props,
        layers: &layers,
        diagram: &diagram,
        drag: &drag,
        viewport: &viewport,
        update,
    };
    let tells = props.told.as_ref().filter(|told| !told.is_empty()).map(|_| "tells");
    let class = classes!("spacetime", "drawing", props.down.then_some("down"), tells);

    html! {
        <div {class}>
            <div
                ref={element} class="scroller" role="group" tabindex="0"
                aria-label={labels::DIAGRAM.get(props.lang)}
                onkeydown={callbacks.keys()} onwheel={callbacks.wheel()}
                onpointerdown={callbacks.down()} onpointermove={callbacks.moved()}
                onpointerup={callbacks.up()} onpointercancel={callbacks.up()}
            >
                <div ref={layers.clone()} class="layers" {style}>
                    { layers::draw(props, &diagram, &batches) }
                </div>
            </div>
            if diagram.scene.shapes.detail == Detail::Density {
                <p class="crowded">{ labels::CROWDED.get(props.lang) }</p>
            }
            { callbacks.zoom_buttons() }
        </div>
    }
}

fn source(props: &SpacetimeProps, content: &Rc<Content>, size: (f64, f64), view: View) -> Source {
    let plan = LanePlan::of(&props.cluster, &props.overview, content);
    let axes = plan.axes(&props.cluster, Size::new(size.0, size.1), props.down, ZOOM_ROOM);
    Source {
        hue: props.hue.clone(),
        id: props.id.clone(),
        lang: props.lang,
        cluster: props.cluster.clone(),
        overview: props.overview.clone(),
        content: content.clone(),
        plan,
        axes: Axes { view, ..axes.scaled(props.scale.clone()) },
        highlight: highlight(props, content),
        lanes: props.lanes.clone(),
        held: props.held.clone(),
    }
}

/// Whatever is selected, found, named or part of a violation is never hidden.
fn revealed(props: &SpacetimeProps) -> Revealed {
    let mut revealed = Revealed { cone: props.cone.clone(), ..props.revealed.clone() };
    revealed.messages.extend(props.selected_message);
    revealed.events.extend(props.selected.iter().chain(&*props.culprits).chain(&*props.found));
    revealed.nodes.extend(props.named.iter());
    revealed
}

fn highlight(props: &SpacetimeProps, content: &Content) -> Highlight {
    let mut unlabelled = props.lanes.as_ref().map_or_default(LaneLayer::on_bars);
    if let Some(noted) = &props.noted {
        let events = content.window.marks.iter().map(|mark| mark.event);
        let is_told = |event: &u32| noted.contains(event) || props.selected == Some(*event);
        unlabelled = events.filter(|it| !is_told(it) || unlabelled.contains(it)).collect();
    }
    Highlight {
        selected: props.selected,
        cone: props.cone.as_deref().cloned().unwrap_or_default(),
        culprits: props.culprits.to_vec(),
        found: props.found.to_vec(),
        covered: None,
        on_bars: unlabelled,
    }
}

/// Where to scroll so that the lanes of a violation are in view, or at least that of its last
/// event.
fn culprits_in_view(props: &SpacetimeProps, diagram: &LaidOut, size: (f64, f64)) -> Option<Point> {
    let (axes, marks) = (&diagram.axes, diagram.content.window.marks.iter());
    let events =
        if props.culprits.is_empty() { props.violation.as_slice() } else { &props.culprits };
    let culprits = marks.filter(|mark| events.contains(&mark.event));
    let mut lanes = culprits.map(|mark| axes.across(mark.node.index()));
    let last = lanes.next_back()?;
    let breadth = if axes.down { size.0 } else { size.1 };
    Some(axes.place(0.0, (lanes.fold(last, f64::max) + GAP_MIN - breadth).min(last - GAP_MIN)))
}
