//! The cluster at the playhead: nodes at fixed places, messages in flight between them.

mod flying;
mod links;
mod nodes;

use std::rc::Rc;

use splitbrain_base::lang::Lang;
use splitbrain_layout::cluster::node_scene;
use splitbrain_layout::cluster_map::ClusterMap;
use splitbrain_layout::cut_gesture::{Cut, cut_by};
use splitbrain_layout::label_placer::LabelPlacer;
use splitbrain_layout::messages;
use splitbrain_layout::partition_line::{partition_label, partition_line};
use splitbrain_layout::{Point, Size};
use splitbrain_presentation::player::{ClusterInfo, Picture};
use splitbrain_sim::protocol::NodeId;
use yew::functional::Hook;
use yew::prelude::*;

use crate::cluster::flying::flying;
use crate::cluster::links::{LinksProps, links};
use crate::cluster::nodes::{NodesProps, nodes};
use crate::labels;
use crate::memo::{memo, memo_with_hooks};
use crate::surface::{SurfaceHandle, use_size};
use crate::svg::{polyline, px};

/// The distance in pixels from which a pressed pointer drags instead of clicking.
const DRAG_PX: f64 = 5.0;

/// Where on the screen something was clicked; `None` if it was pressed by a key.
pub type Pressed = Option<(f64, f64)>;

#[derive(Properties, Clone)]
pub struct ClusterProps {
    pub surface: SurfaceHandle,
    pub lang: Lang,
    pub cluster: Rc<ClusterInfo>,
    pub picture: Rc<Picture>,
    /// The nodes that the note names.
    #[prop_or_default]
    pub named: Rc<Vec<NodeId>>,
    #[prop_or_default]
    pub selected_node: Option<NodeId>,
    #[prop_or_default]
    pub selected_message: Option<u32>,
    /// Set while the tool for partitions is picked: a drag across the picture draws one.
    #[prop_or_default]
    pub cutting: bool,
    /// Whether nodes without a caption say what their role is.
    #[prop_or_default]
    pub tells_roles: bool,
    /// Reduced motion: whole arrows instead of moving dots.
    #[prop_or_default]
    pub still: bool,
    /// Space in pixels that palette and legend take at the upper and lower edge.
    #[prop_or((56.0, 40.0))]
    pub insets: (f64, f64),
    /// The size until the element is measured.
    #[prop_or((860.0, 470.0))]
    pub size: (f64, f64),
    #[prop_or_default]
    pub on_node: Callback<(NodeId, Pressed)>,
    /// Called with the node that is pointed at or has the focus, and with `None` afterwards.
    #[prop_or_default]
    pub on_node_pointed: Option<Callback<Option<NodeId>>>,
    #[prop_or_default]
    pub on_message: Callback<(u32, Pressed)>,
    /// Called with the nodes on the smaller side of the line that was drawn.
    #[prop_or_default]
    pub on_cut: Callback<Vec<NodeId>>,
    /// Called when the line crosses only this link, or when the link is clicked with the tool for
    /// partitions.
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
            && self.named == other.named
            && self.selected_node == other.selected_node
            && self.selected_message == other.selected_message
            && (self.cutting, self.still) == (other.cutting, other.still)
            && self.tells_roles == other.tells_roles
            && (self.insets, self.size) == (other.insets, other.size)
            && self.on_node == other.on_node
            && self.on_node_pointed == other.on_node_pointed
            && self.on_message == other.on_message
            && self.on_cut == other.on_cut
            && self.on_cut_link == other.on_cut_link
            && self.on_ground == other.on_ground
    }
}

/// Two layers that stay while messages move, and one for the messages between them.
pub fn cluster(props: ClusterProps) -> Html {
    memo_with_hooks("cluster".into(), |props, ctx| use_cluster(props).run(ctx), props)
}

/// The layout of the nodes, and the space it leaves for messages.
struct StaticLayers {
    links: LinksProps,
    nodes: NodesProps,
    placer: LabelPlacer,
}

impl StaticLayers {
    fn new(
        props: &ClusterProps,
        map: &Rc<ClusterMap>,
        chains: Rc<Vec<Vec<Point>>>,
    ) -> StaticLayers {
        let scene =
            Rc::new(node_scene(map, &props.cluster, &props.picture, props.lang, props.tells_roles));
        let label = props.picture.partition.as_ref().and_then(|(since, _)| {
            let text = labels::cut_at(*since, props.lang);
            partition_label(map, &scene, &chains, &text)
        });
        let mut placer = scene.placer.clone();
        label.iter().for_each(|label| placer.reserve(label.rect));
        let links = LinksProps {
            map: map.clone(),
            chains,
            label,
            cluster: props.cluster.clone(),
            marks: messages::cut_marks(map, &props.picture),
            lang: props.lang,
            cutting: props.cutting,
            on_cut_link: props.on_cut_link.clone(),
            on_ground: props.on_ground.clone(),
        };
        let nodes = NodesProps {
            map: map.clone(),
            scene,
            cluster: props.cluster.clone(),
            named: props.named.clone(),
            selected: props.selected_node,
            on_node: props.on_node.clone(),
            on_node_pointed: props.on_node_pointed.clone(),
        };
        StaticLayers { links, nodes, placer }
    }
}

/// The nodes on the smaller side of the partition.
fn cut_off(picture: &Picture) -> Vec<NodeId> {
    picture.partition.as_ref().map(|(_, side)| side.clone()).unwrap_or_default()
}

fn class(props: &ClusterProps, map: &ClusterMap) -> Classes {
    classes!(
        "cluster",
        "drawing",
        props.cutting.then_some("cutting"),
        props.still.then_some("still"),
        (!props.named.is_empty()).then_some("names"),
        map.narrow.then_some("narrow")
    )
}

/// The drawing for a saved figure: in a box of the given size, without targets for a pointer.
pub fn figure(props: &ClusterProps) -> Html {
    let size = Size::new(props.size.0, props.size.1);
    let map = Rc::new(ClusterMap::new(&props.cluster, size, props.insets));
    let chains = Rc::new(partition_line(&map, &cut_off(&props.picture)));
    let static_layers = StaticLayers::new(props, &map, chains);
    html! {
        <div class={class(props, &map)}>
            { links(&static_layers.links) }
            <svg class="layer">
                { flying(props, &map, static_layers.placer, &NodeRef::default()) }
            </svg>
            { nodes(&static_layers.nodes) }
        </div>
    }
}

#[hook]
fn use_cluster(props: &ClusterProps) -> Html {
    let element = use_node_ref();
    let size = use_size(&props.surface, &element, props.size);
    let map = use_memo((props.cluster.clone(), size, props.insets), |(cluster, size, insets)| {
        ClusterMap::new(cluster, Size::new(size.0, size.1), *insets)
    });
    let side = cut_off(&props.picture);
    let chains = use_memo((map.clone(), side), |(map, side)| partition_line(map, side));
    let static_layers = StaticLayers::new(props, &map, chains);
    let stroke = use_state(Vec::new);
    let pointer = CutGesture { props, element: &element, map: &map, stroke: &stroke };
    let (width, height) = (px(size.0), px(size.1));
    html! {
        <div
            ref={element.clone()} class={class(props, &map)} onpointerdown={pointer.down()}
            onpointermove={pointer.moved()} onpointerup={pointer.up()}
            onpointercancel={pointer.cancelled()}
        >
            { memo(links, static_layers.links) }
            <svg class="layer" width={width.clone()} height={height.clone()}>
                { flying(props, &map, static_layers.placer, &element) }
            </svg>
            { memo(nodes, static_layers.nodes) }
            if stroke.len() > 1 {
                <svg class="layer" {width} {height}>
                    <path class="stroke" d={polyline(&stroke)} />
                </svg>
            }
        </div>
    }
}

/// A line that is being drawn with the pointer to partition the cluster.
struct CutGesture<'a> {
    props: &'a ClusterProps,
    element: &'a NodeRef,
    map: &'a Rc<ClusterMap>,
    stroke: &'a UseStateHandle<Vec<Point>>,
}

impl CutGesture<'_> {
    fn down(&self) -> Option<Callback<PointerEvent>> {
        let (surface, element) = (self.props.surface.clone(), self.element.clone());
        let stroke = self.stroke.clone();
        self.props.cutting.then(|| {
            Callback::from(move |event: PointerEvent| {
                if event.button() == 0 {
                    let local = surface.local(&element, &event);
                    stroke.set(vec![Point::new(local.x, local.y)]);
                }
            })
        })
    }

    fn moved(&self) -> Option<Callback<PointerEvent>> {
        let (surface, element) = (self.props.surface.clone(), self.element.clone());
        let stroke = self.stroke.clone();
        (!stroke.is_empty()).then(|| {
            Callback::from(move |event: PointerEvent| {
                let local = surface.local(&element, &event);
                let here = Point::new(local.x, local.y);
                let far = stroke.last().is_some_and(|last| last.distance(here) >= DRAG_PX);
                if far {
                    if stroke.len() == 1 {
                        surface.capture(&element, &event);
                    }
                    let mut longer = (*stroke).clone();
                    longer.push(here);
                    stroke.set(longer);
                }
            })
        })
    }

    fn up(&self) -> Option<Callback<PointerEvent>> {
        let (map, stroke) = (self.map.clone(), self.stroke.clone());
        let (on_cut, on_cut_link) = (self.props.on_cut.clone(), self.props.on_cut_link.clone());
        (!stroke.is_empty()).then(|| {
            Callback::from(move |_| {
                match cut_by(&map, &stroke) {
                    Cut::Nothing => {}
                    Cut::Link(from, to) => on_cut_link.emit((from, to)),
                    Cut::Side(side) => on_cut.emit(side),
                }
                stroke.set(Vec::new());
            })
        })
    }

    fn cancelled(&self) -> Option<Callback<PointerEvent>> {
        let stroke = self.stroke.clone();
        (!stroke.is_empty()).then(|| Callback::from(move |_| stroke.set(Vec::new())))
    }
}
