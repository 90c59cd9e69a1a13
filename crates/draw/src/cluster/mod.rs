//! The cluster at the playhead: groups of nodes, and the messages in flight between them.

pub mod byzantine;
mod flying;
pub mod gesture;
pub mod gliding;
mod ground;
pub mod legend;
mod nodes;
pub mod shapes;

use std::cell::RefCell;
use std::rc::Rc;

use splitbrain_base::lang::Lang;
use splitbrain_layout::cluster::CaptionStyle;
use splitbrain_layout::internal::{Routes, Trail, interrupted, label_boxes, routed_flights};
use splitbrain_layout::stage::areas::Crack;
use splitbrain_layout::stage::flights::{Flight, Traffic};
use splitbrain_layout::stage::node_text::{NodeText, node_texts};
use splitbrain_layout::stage::scene::Scene;
use splitbrain_layout::stage::{Link, Stage, StagePlan, captions};
use splitbrain_layout::{Rect, Size};
use splitbrain_presentation::cluster_view::{ClientStatus, ClusterView};
use splitbrain_presentation::internal::notation::Labels;
use splitbrain_presentation::internal::script_view::ShownVariable;
use splitbrain_presentation::player::{ClusterInfo, Picture, Status};
use splitbrain_sim::fault::Fault;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;
use yew::functional::Hook;
use yew::prelude::*;

use crate::cluster::byzantine::DrawByzantine;
use crate::cluster::gesture::{CutGesture, Cutting, DrawCutting};
use crate::cluster::gliding::DrawMessages;
use crate::cluster::ground::{GroundProps, ground};
use crate::cluster::legend::DrawLegend;
use crate::cluster::nodes::{NodesProps, nodes};
use crate::glide::Gliding;
use crate::memo::{memo, memo_with_hooks};
use crate::surface::{SurfaceHandle, use_size};
use crate::svg::{moving_class, px};

/// A longer step of the playhead is a seek, even while the run plays.
const STEP_MAX_US: u64 = 40_000;
const TRAILS_MAX: usize = 12;
/// More links than this are drawn thinner.
const WIRES_MAX: usize = 30;
/// The default space that is kept free above and below the cluster, in px.
pub const INSETS: (f64, f64) = (12.0, 12.0);
/// The width and height in px at which the cluster is drawn until its element is measured.
pub const SIZE: (f64, f64) = (860.0, 470.0);

/// Where on the screen something was clicked; `None` if it was pressed by a key.
pub type Pressed = Option<(f64, f64)>;

#[derive(Properties, Clone)]
pub struct ClusterProps {
    pub surface: SurfaceHandle,
    pub lang: Lang,
    pub cluster: Rc<ClusterInfo>,
    pub picture: Rc<Picture>,
    pub view: Rc<ClusterView>,
    /// The fields of the picture's labels. They change only together with it.
    #[prop_or_default]
    pub labels: Rc<Labels>,
    #[prop_or_default]
    pub variables: Rc<Vec<ShownVariable>>,
    /// Draws the outlines of Byzantine nodes.
    #[prop_or_default]
    pub byzantine: Option<DrawByzantine>,
    /// The nodes that the note names.
    #[prop_or_default]
    pub named: Rc<Vec<NodeId>>,
    #[prop_or_default]
    pub selected_node: Option<NodeId>,
    #[prop_or_default]
    pub selected_message: Option<u32>,
    /// Set while the tool for partitions is picked: a drag across the picture draws one.
    #[prop_or_default]
    pub cutting: Option<DrawCutting>,
    #[prop_or_default]
    pub legend: Option<DrawLegend>,
    /// The run plays, so nodes slide to their new places at a cut or a heal.
    #[prop_or_default]
    pub playing: bool,
    /// Set while the compositor moves the messages.
    #[prop_or_default]
    pub glide: Option<Gliding<DrawMessages>>,
    /// Reduced motion: whole arrows instead of moving dots.
    #[prop_or_default]
    pub still: bool,
    /// Space in pixels that is kept free at the upper and lower edge.
    #[prop_or(INSETS)]
    pub insets: (f64, f64),
    /// The size until the element is measured.
    #[prop_or(SIZE)]
    pub size: (f64, f64),
    #[prop_or_default]
    pub on_node: Callback<(NodeId, Pressed)>,
    /// Called with the node that is pointed at or has the focus, and with `None` afterwards.
    #[prop_or_default]
    pub on_node_pointed: Option<Callback<Option<NodeId>>>,
    #[prop_or_default]
    pub on_message: Callback<(u32, Pressed)>,
    /// Called with the partitions and cuts that a drawn line stands for.
    #[prop_or_default]
    pub on_cut: Callback<Vec<Fault>>,
    /// Called when a link is clicked with the tool for partitions.
    #[prop_or_default]
    pub on_cut_link: Callback<(NodeId, NodeId)>,
    /// Called when the empty background is clicked.
    #[prop_or_default]
    pub on_ground: Callback<()>,
}

impl PartialEq for ClusterProps {
    fn eq(&self, other: &ClusterProps) -> bool {
        self.surface == other.surface
            && self.lang == other.lang
            && Rc::ptr_eq(&self.cluster, &other.cluster)
            && Rc::ptr_eq(&self.picture, &other.picture)
            && self.view == other.view
            && self.variables == other.variables
            && self.byzantine.is_some() == other.byzantine.is_some()
            && self.named == other.named
            && self.selected_node == other.selected_node
            && self.selected_message == other.selected_message
            && (self.cutting.is_some(), self.still) == (other.cutting.is_some(), other.still)
            && self.legend.is_some() == other.legend.is_some()
            && self.playing == other.playing
            && self.glide == other.glide
            && (self.insets, self.size) == (other.insets, other.size)
            && self.on_node == other.on_node
            && self.on_node_pointed == other.on_node_pointed
            && self.on_message == other.on_message
            && self.on_cut == other.on_cut
            && self.on_cut_link == other.on_cut_link
            && self.on_ground == other.on_ground
    }
}

/// Layers that stay while messages move, and one for the messages between them.
pub fn cluster(props: ClusterProps) -> Html {
    memo_with_hooks("cluster".into(), |props, ctx| use_cluster(props).run(ctx), props)
}

/// The drawing for a saved figure: in a box of the given size, without targets for a pointer.
pub fn figure(props: &ClusterProps) -> Html {
    let stage = Rc::new(Stage::new(&props.cluster, &plan(props, props.size)));
    let scene = Scene::new(&stage, &props.cluster, &texts(props), &props.view.groups, props.lang);
    let scene = (scene, RefCell::default());
    let frame = Frame::new(props, &stage, &scene);
    let row = captions::legend(&stage, &props.cluster, &props.picture, &props.view, props.lang);
    let (motion, legend) =
        (Motion::default(), legend::entries(&(props.cluster.clone(), row, props.lang)));
    html! {
        <div class={class(props, &motion)}>
            { ground(&ground_props(props, &stage, &scene, &frame.labels, &motion)) }
            { byzantine_layer(props, &stage, &frame.labels) }
            { moving(props, &stage, &frame, &motion, &NodeRef::default(), legend) }
            { nodes(&nodes_props(props, &stage, &scene.0)) }
        </div>
    }
}

#[hook]
fn use_cluster(props: &ClusterProps) -> Html {
    let element = use_node_ref();
    let size = use_size(&props.surface, &element, props.size);
    let stage = use_memo((props.cluster.clone(), plan(props, size)), |(cluster, plan)| {
        Stage::new(cluster, plan)
    });
    let contents = (stage.clone(), texts(props), props.view.groups.clone(), props.lang);
    let scene = use_memo(contents, |(stage, texts, groups, lang)| {
        (Scene::new(stage, &props.cluster, texts, groups, *lang), RefCell::default())
    });
    let frame = Frame::new(props, &stage, &scene);
    let motion = use_mut_ref(Motion::default);
    let mut motion = motion.borrow_mut();
    motion.follow(props, &stage);
    let stroke = use_state(Vec::new);
    let gesture = CutGesture { props, element: &element, stage: &stage, stroke: &stroke };
    let Cutting { listeners, links, preview } =
        props.cutting.map(|draw| draw(&gesture)).unwrap_or_default();
    let [onpointerdown, onpointermove, onpointerup, onpointercancel] = listeners;
    let gliding = props
        .glide
        .as_ref()
        .map(|Gliding { glide, draw }| draw(glide, props, &stage, &scene, &frame, motion.revision));
    html! {
        <div
            ref={element.clone()} class={class(props, &motion)}
            {onpointerdown} {onpointermove} {onpointerup} {onpointercancel}
        >
            { memo(ground, ground_props(props, &stage, &scene, &frame.labels, &motion)) }
            { links }
            { byzantine_layer(props, &stage, &frame.labels) }
            { props.legend.map(|draw| draw(props, &stage)).unwrap_or_default() }
            { moving(props, &stage, &frame, &motion, &element, Html::default()) }
            { memo(nodes, nodes_props(props, &stage, &scene.0)) }
            { gliding.unwrap_or_default() }
            { preview }
        </div>
    }
}

/// Ways depend on a scene's labels, and are kept as long as it is.
pub type RoutedScene = (Scene, RefCell<Routes>);

/// What is placed again whenever the playhead moves.
pub struct Frame {
    flights: Vec<(Flight, Trail)>,
    /// The labels of the scene and of the messages, at which all lines are interrupted.
    labels: Vec<Rect>,
}

impl Frame {
    fn new(props: &ClusterProps, stage: &Stage, scene: &RoutedScene) -> Frame {
        let flights = place_flights(props, &props.picture, stage, scene);
        let mut labels = label_boxes(&scene.0.space).to_vec();
        for (flight, _) in &flights {
            if let Some(label) = &flight.label
                && props.glide.is_none()
                && flying::is_alone(props, flight, flights.len())
            {
                labels.push(label.rect);
            }
        }
        Frame { flights, labels }
    }
}

fn place_flights(
    props: &ClusterProps,
    picture: &Picture,
    stage: &Stage,
    (scene, routes): &RoutedScene,
) -> Vec<(Flight, Trail)> {
    let (cluster, view) = (&*props.cluster, &*props.view);
    let (still, selected) = (props.still, props.selected_message);
    let traffic = Traffic { stage, cluster, picture, view, still, selected };
    routed_flights(traffic, &props.labels, scene.space.clone(), &mut routes.borrow_mut())
}

/// How the present stage replaced the one before. The style sheet does the animation.
#[derive(Default)]
struct Motion {
    stage: Option<Rc<Stage>>,
    time: Time,
    was_playing: bool,
    slides: bool,
    /// The number of slides so far.
    revision: u32,
    closing: Rc<Vec<Crack>>,
}

impl Motion {
    fn follow(&mut self, props: &ClusterProps, stage: &Rc<Stage>) {
        let now = props.view.time;
        let before = self.stage.replace(stage.clone());
        if let Some(before) = before.filter(|before| !Rc::ptr_eq(before, stage)) {
            // A story may stop in the very frame of a cut.
            let plays = props.playing || self.was_playing;
            let is_step = now >= self.time && now.since(self.time) <= STEP_MAX_US;
            let has_moved = before.size == stage.size && before.places != stage.places;
            self.slides = plays && is_step && has_moved && !props.still;
            self.revision += u32::from(self.slides);
            self.closing = Rc::new(if self.slides { before.cracks.clone() } else { Vec::new() });
        }
        (self.time, self.was_playing) = (now, props.playing);
    }
}

fn plan(props: &ClusterProps, size: (f64, f64)) -> StagePlan {
    StagePlan::new(&props.picture, &props.view, Size::new(size.0, size.1), props.insets)
}

fn texts(props: &ClusterProps) -> Vec<NodeText> {
    let mut texts = node_texts(&props.cluster, &props.picture, &props.view, props.lang);
    for variable in props.variables.iter() {
        texts[variable.node.index()].lines.push((variable.text.clone(), CaptionStyle::Chip));
    }
    texts
}

fn class(props: &ClusterProps, motion: &Motion) -> Classes {
    classes!(
        "cluster",
        "drawing",
        props.cutting.map(|_| "cutting"),
        props.still.then_some("still"),
        motion.slides.then_some("sliding")
    )
}

fn ground_props(
    props: &ClusterProps,
    stage: &Rc<Stage>,
    (scene, routes): &RoutedScene,
    labels: &[Rect],
    motion: &Motion,
) -> GroundProps {
    let is_wired = |node: NodeId| {
        !stage.is_client[node.index()]
            && props.picture.nodes[node.index()].status != Status::Crashed
    };
    // The trail of a message takes the place of its link, except among many.
    let flying = &props.picture.flying;
    let is_free = |&(a, b): &Link| {
        flying.len() > TRAILS_MAX
            || !flying.iter().any(|it| (it.from, it.to) == (a, b) || (it.from, it.to) == (b, a))
    };
    let (mut wires, mut cut_links, mut waits) = (Vec::new(), Vec::new(), Vec::new());
    for link @ &(a, b) in &stage.links {
        let is_whole = !stage.is_cut(a, b) && !stage.is_cut(b, a);
        if is_whole && (props.cutting.is_some() || is_wired(a) && is_wired(b) && is_free(link)) {
            wires.push(stage.wire(*link).into());
        }
    }
    stage.link_cracks.iter().for_each(|crack| cut_links.push(stage.wire(crack.link).into()));
    for (client, status) in props.cluster.nodes.iter().zip(&props.view.clients) {
        let Some(ClientStatus::Waiting { server: Some(server), .. }) = *status else { continue };
        let link = (client.id, server);
        if stage.are_together(link.0, server) && !stage.is_cut(link.0, server) && is_free(&link) {
            let route = routes.borrow_mut().get(stage, label_boxes(&scene.space), link, None);
            waits.extend_from_slice(&route.part(0.0, route.length()));
        }
    }
    GroundProps {
        lang: props.lang,
        cluster: props.cluster.clone(),
        stage: stage.clone(),
        revision: motion.revision,
        closing: motion.closing.clone(),
        groups: props.view.groups.iter().cloned().zip(scene.headings.iter().cloned()).collect(),
        one_way_labels: scene.one_way_labels.clone(),
        wires: interrupted(&wires, labels),
        has_many_wires: wires.len() > WIRES_MAX,
        cut_links: interrupted(&cut_links, labels),
        waits: interrupted(&waits, labels),
        cut_since: props.picture.partition.as_ref().map(|(since, _)| *since),
        on_ground: props.on_ground.clone(),
    }
}

fn byzantine_layer(props: &ClusterProps, stage: &Stage, labels: &[Rect]) -> Html {
    let draw = props.byzantine.filter(|_| !props.view.byzantine.nodes.is_empty());
    draw.map(|draw| draw(stage, &props.view.byzantine, labels)).unwrap_or_default()
}

fn nodes_props(props: &ClusterProps, stage: &Rc<Stage>, scene: &Scene) -> NodesProps {
    NodesProps {
        stage: stage.clone(),
        nodes: scene.nodes.clone(),
        variables: props.variables.clone(),
        tones: props.view.groups.iter().map(shapes::tone).collect(),
        named: props.named.clone(),
        selected: props.selected_node,
        on_node: props.on_node.clone(),
        on_node_pointed: props.on_node_pointed.clone(),
    }
}

/// The layer that changes whenever the playhead moves.
fn moving(
    props: &ClusterProps,
    stage: &Stage,
    frame: &Frame,
    motion: &Motion,
    element: &NodeRef,
    beneath: Html,
) -> Html {
    let messages = html! {
        <g key={motion.revision} class="late">
            { flying::messages(props, frame, element) }
        </g>
    };
    let Size { width, height } = stage.size;
    html! {
        <svg class={moving_class(&props.cluster)} width={px(width)} height={px(height)} role="none">
            { beneath }
            { flying::timers(props, stage) }
            <g>{ for [messages] }</g>
        </svg>
    }
}
