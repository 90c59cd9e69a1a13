//! The space-time diagram: a lane for each node, an arrow for each message, time along the lanes.

mod breaks;
mod hits;
pub mod lane_layer;
mod lit;
mod playhead;
mod pointer;
mod static_layer;

use std::rc::Rc;

use splitbrain_base::lang::Lang;
use splitbrain_layout::axes::Axes;
use splitbrain_layout::diagram::{Detail, Diagram, Highlight, draw};
use splitbrain_layout::label_placer::Label;
use splitbrain_layout::{Rect, Size};
use splitbrain_presentation::narration::schedule::TimeScale;
use splitbrain_presentation::player::{ClusterInfo, Cone, MessageView, Window};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;
use yew::functional::Hook;
use yew::prelude::*;

use crate::labels;
use crate::memo::{DrawQueueHandle, memo, memo_with_hooks};
use crate::spacetime::breaks::breaks;
use crate::spacetime::hits::{HitsProps, hits};
use crate::spacetime::lane_layer::{LaneLayer, LaneLayerProps};
use crate::spacetime::lit::lit;
use crate::spacetime::playhead::{
    clip, halves, messages_in_flight, playhead, veil, without_earlier,
};
use crate::spacetime::pointer::{DragState, PointerCallbacks, Viewport};
use crate::spacetime::static_layer::{FrontProps, StaticLayerProps, arrows, front, ground};
use crate::surface::{SurfaceHandle, use_size};
use crate::svg::{line, px};

/// The number of marks above which a diagram shows density instead of events.
const MARKS_MAX: usize = 2_000;

/// A request for the events and messages between two times.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct WindowRequest {
    pub from: Time,
    pub to: Time,
    pub marks_max: usize,
}

#[derive(Properties, Clone)]
pub struct SpacetimeProps {
    pub surface: SurfaceHandle,
    #[prop_or_default]
    pub draw_queue: DrawQueueHandle,
    pub lang: Lang,
    pub cluster: Rc<ClusterInfo>,
    pub until: Time,
    /// Stretches without events are drawn short.
    #[prop_or_default]
    pub scale: TimeScale,
    /// Whether what comes after the playhead is hidden.
    #[prop_or_default]
    pub hides_future: bool,
    /// Nodes whose lanes are tinted, because the note names them.
    #[prop_or_default]
    pub named: Rc<Vec<NodeId>>,
    /// Messages that light up, because the note tells of them.
    #[prop_or_default]
    pub told: Option<Rc<Vec<MessageView>>>,
    /// The playhead.
    pub time: Time,
    /// Returns the events and messages between two times. Called again when the times or `revision`
    /// change.
    pub window: Callback<WindowRequest, Rc<Window>>,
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
    /// Events that a search has found.
    #[prop_or_default]
    pub found: Rc<Vec<u32>>,
    /// Injected faults with their labels.
    #[prop_or_default]
    pub faults: Rc<Vec<FaultMark>>,
    /// Operations of clients, and what nodes hold.
    #[prop_or_default]
    pub lanes: Option<LaneLayer>,
    /// Time runs downward.
    #[prop_or_default]
    pub down: bool,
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
    pub node: Option<NodeId>,
    pub word: String,
}

impl PartialEq for SpacetimeProps {
    fn eq(&self, other: &SpacetimeProps) -> bool {
        // `window` only leads to the run, which `revision` stands for.
        is_same(&self.cone, &other.cone)
            && is_same(&self.told, &other.told)
            && (&self.surface, &self.draw_queue) == (&other.surface, &other.draw_queue)
            && self.lang == other.lang
            && Rc::ptr_eq(&self.cluster, &other.cluster)
            && (self.until, self.time) == (other.until, other.time)
            && (&self.scale, self.hides_future) == (&other.scale, other.hides_future)
            && self.named == other.named
            && self.revision == other.revision
            && self.selected == other.selected
            && self.selected_message == other.selected_message
            && (&self.culprits, &self.found) == (&other.culprits, &other.found)
            && self.faults == other.faults
            && self.lanes == other.lanes
            && (self.down, self.size) == (other.down, other.size)
            && self.id == other.id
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
    let view = viewport.borrow_mut().look(props, size, &drag.borrow());
    let names: Vec<&str> = props.cluster.nodes.iter().map(|node| node.name.as_str()).collect();
    let axes = Axes::new(&names, Size::new(size.0, size.1), props.down, view);
    let axes = axes.counting(props.cluster.unit).scaled(props.scale.clone());
    let labels = axes.names(&names);
    let axes = use_memo(axes, Axes::clone);
    let (from, to) = axes.times();
    let wanted = WindowRequest { from, to, marks_max: MARKS_MAX };
    let window = use_memo((wanted, props.revision), |(wanted, _)| props.window.emit(*wanted));
    let highlight = Highlight {
        selected: props.selected,
        cone: props.cone.as_deref().cloned().unwrap_or_default(),
        culprits: props.culprits.to_vec(),
        found: props.found.to_vec(),
        covered: Some(Rect::new(size.0 - 110.0, size.1 - 32.0, 110.0, 32.0)),
        on_bars: props.lanes.as_ref().map(|lanes| lanes.judged.lanes.named()).unwrap_or_default(),
    };
    let drawn = (axes.clone(), wanted, props.revision, highlight, props.lang);
    let diagram = use_memo(drawn, |(axes, _, _, highlight, lang)| {
        draw(axes, &window, &props.cluster, highlight, *lang)
    });
    let shown = Shown { axes: axes.clone(), window: (*window).clone(), diagram, labels };
    let callbacks = PointerCallbacks {
        props,
        layers: &layers,
        axes: &axes,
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
                onkeydown={callbacks.keys(&shown.window)} onwheel={callbacks.wheel()}
                onpointerdown={callbacks.down()} onpointermove={callbacks.moved()}
                onpointerup={callbacks.up()} onpointercancel={callbacks.up()}
            >
                <div ref={layers.clone()} class="layers">{ shown.layers(props) }</div>
            </div>
            if shown.diagram.detail == Detail::Density {
                <p class="crowded">{ labels::CROWDED.get(props.lang) }</p>
            }
            { callbacks.zoom_buttons() }
        </div>
    }
}

/// The part of the run that is drawn.
struct Shown {
    axes: Rc<Axes>,
    window: Rc<Window>,
    diagram: Rc<Diagram>,
    labels: Vec<Label>,
}

impl Shown {
    fn layers(&self, props: &SpacetimeProps) -> Html {
        let (id, axes, diagram) = (&props.id, &self.axes, &self.diagram);
        let (width, height) = (px(axes.size.width), px(axes.size.height));
        let (past, future) = halves(axes, props.time);
        html! {
            <>
                {
                    memo(ground, StaticLayerProps {
                        id: id.clone(),
                        cluster: props.cluster.clone(),
                        axes: axes.clone(),
                        diagram: diagram.clone(),
                    })
                }
                <svg class="layer" width={width.clone()} height={height.clone()}>
                    <defs>
                        { clip(format!("{id}-past"), &past) }
                        { clip(format!("{id}-future"), &future) }
                    </defs>
                    <g clip-path={format!("url(#{id}-past)")}>
                        { self.lane_bars(props) }
                        {
                            memo(arrows, StaticLayerProps {
                                id: id.clone(),
                                cluster: props.cluster.clone(),
                                axes: axes.clone(),
                                diagram: diagram.clone(),
                            })
                        }
                    </g>
                    <g class="future" clip-path={format!("url(#{id}-future)")}>
                        { for props.lanes.iter().map(|_| again(id, "bars")) }
                        { again(id, "arrows") }
                    </g>
                </svg>
                {
                    memo(front, FrontProps {
                        cluster: props.cluster.clone(),
                        axes: axes.clone(),
                        diagram: diagram.clone(),
                        names: self.labels.clone(),
                    })
                }
                { self.hits(props) }
                <svg class="layer" {width} {height}>
                    { lit(props, axes, diagram) }
                    { veil(&future, props.hides_future) }
                    { breaks(props, axes) }
                    { messages_in_flight(axes, diagram, &props.cluster, props.time) }
                    { faults(props, axes) }
                    { playhead(axes, props.time) }
                </svg>
                // An element of its own, because fingers seek on the time axis and scroll the page
                // elsewhere.
                <div class="axis" />
            </>
        }
    }

    fn hits(&self, props: &SpacetimeProps) -> Html {
        let props = HitsProps {
            draw_queue: props.draw_queue.clone(),
            lang: props.lang,
            cluster: props.cluster.clone(),
            axes: self.axes.clone(),
            window: self.window.clone(),
            seen: props.hides_future.then_some(props.time),
            diagram: self.diagram.clone(),
            selected_message: props.selected_message,
            on_event: props.on_event.clone(),
            on_message: props.on_message.clone(),
        };
        memo(hits, props)
    }

    fn lane_bars(&self, props: &SpacetimeProps) -> Html {
        let Some(layer) = props.lanes.clone() else { return Html::default() };
        let until = props.hides_future.then(|| layer.judged.lanes.latest_change(props.time));
        let (draw, id, axes, lang) = (layer.draw, props.id.clone(), self.axes.clone(), props.lang);
        memo(draw, LaneLayerProps { id, axes, lang, layer, until })
    }
}

/// The same group once more.
fn again(id: &str, group: &str) -> Html {
    html! { <use href={format!("#{id}-{group}")} /> }
}

/// The diagram for a saved figure: without playhead and without targets for a pointer.
pub fn figure(
    cluster: &Rc<ClusterInfo>,
    axes: Axes,
    window: &Window,
    lanes: Option<(LaneLayer, Time)>,
    lang: Lang,
) -> Html {
    let names: Vec<&str> = cluster.nodes.iter().map(|node| node.name.as_str()).collect();
    let names = axes.names(&names);
    let diagram = Rc::new(draw(&axes, window, cluster, &Highlight::default(), lang));
    let (id, axes) = (AttrValue::Static("figure"), Rc::new(axes));
    let lanes = lanes.map(|(layer, until)| {
        let (draw, id, axes, until) = (layer.draw, id.clone(), axes.clone(), Some(until));
        draw(&LaneLayerProps { id, axes, lang, layer, until })
    });
    let still = StaticLayerProps {
        id,
        cluster: cluster.clone(),
        axes: axes.clone(),
        diagram: diagram.clone(),
    };
    html! {
        <div class="spacetime drawing">
            { ground(&still) }
            <svg class="layer">{ lanes }{ without_earlier(&axes, arrows(&still)) }</svg>
            { front(&FrontProps { cluster: cluster.clone(), axes, diagram, names }) }
        </div>
    }
}

/// Marks of the injected faults on the time axis.
fn faults(props: &SpacetimeProps, axes: &Axes) -> Html {
    let is_seen = |at: Time| !props.hides_future || at <= props.time;
    let faults = props.faults.iter().filter(|fault| is_seen(fault.at));
    let shown = faults.filter_map(|fault| {
        let along = axes.along(fault.at);
        let (near, far) = if axes.down { (34.0, 42.0) } else { (20.0, 28.0) };
        (axes.start..=axes.end).contains(&along).then(|| {
            let d = line(axes.place(along, near), axes.place(along, far));
            html! {
                <path class="fault-tick" {d}>
                    <title>{ format!("{} · {} ms", fault.word, fault.at) }</title>
                </path>
            }
        })
    });
    html! { <g>{ for shown }</g> }
}
