//! The nodes: circles with names, badges, captions and signs of trouble.

use std::rc::Rc;

use splitbrain_layout::Point;
use splitbrain_layout::cluster::{Badge, CaptionLine, CaptionStyle, NodeDrawing, NodeScene};
use splitbrain_layout::cluster_map::ClusterMap;
use splitbrain_presentation::player::{ClusterInfo, Outline, Status};
use splitbrain_sim::protocol::NodeId;
use yew::prelude::*;

use crate::cluster::Pressed;
use crate::svg::{at, head, is_press, line, px, screen, text, value_class};

/// The least size of a target for a finger, in pixels.
const HIT: f64 = 24.0;

#[derive(PartialEq)]
pub struct NodesProps {
    pub cluster: Rc<ClusterInfo>,
    pub map: Rc<ClusterMap>,
    pub scene: Rc<NodeScene>,
    pub named: Rc<Vec<NodeId>>,
    pub selected: Option<NodeId>,
    pub on_node: Callback<(NodeId, Pressed)>,
    pub on_node_pointed: Option<Callback<Option<NodeId>>>,
}

pub fn nodes(props: &NodesProps) -> Html {
    let map = &props.map;
    let nodes = props.scene.nodes.iter().zip(&props.cluster.nodes);
    html! {
        <svg class="layer" width={px(map.size.width)} height={px(map.size.height)}>
            <defs>
                <pattern
                    id="cluster-hatch" width="6" height="6" patternUnits="userSpaceOnUse"
                    patternTransform="rotate(45)"
                >
                    <rect class="hatch-ground" width="6" height="6" />
                    <path class="hatching" d="M0 0V6" />
                </pattern>
            </defs>
            { for nodes.map(|(drawing, member)| node(props, drawing, &member.name)) }
        </svg>
    }
}

fn node(props: &NodesProps, drawing: &NodeDrawing, name: &str) -> Html {
    let (map, id) = (&props.map, drawing.id);
    let selected = props.selected == Some(id);
    let (on_click, on_key) = (props.on_node.clone(), props.on_node.clone());
    let point =
        |node: Option<NodeId>| props.on_node_pointed.as_ref().map(|on| on.reform(move |()| node));
    let (enter, leave) = (point(Some(id)), point(None));
    let class = classes!(
        "node",
        match drawing.status {
            Status::Up => "up",
            Status::Writing => "writing",
            Status::Paused => "paused",
            Status::Crashed => "crashed",
        },
        match drawing.ring {
            Outline::Plain => None,
            Outline::Double => Some("leads"),
            Outline::Dashed => Some("stands"),
        },
        selected.then_some("selected"),
        props.named.contains(&id).then_some("named")
    );
    html! {
        <g
            key={id.0} {class}
            onclick={move |event: MouseEvent| on_click.emit((id, Some(screen(&event))))}
            onpointerenter={enter.as_ref().map(|enter| enter.reform(|_: PointerEvent| ()))}
            onpointerleave={leave.as_ref().map(|leave| leave.reform(|_: PointerEvent| ()))}
        >
            if props.named.contains(&id) {
                <circle
                    class="halo" cx={px(drawing.at.x)} cy={px(drawing.at.y)}
                    r={px(map.radius * 1.4)}
                />
            }
            // Screen readers want a button's label to begin with its visible text, which is the
            // name.
            <g
                role="button" tabindex="0" aria-label={drawing.description.clone()}
                aria-pressed={selected.to_string()}
                onfocus={enter.map(|enter| enter.reform(|_: FocusEvent| ()))}
                onblur={leave.map(|leave| leave.reform(|_: FocusEvent| ()))}
                onkeydown={move |event: KeyboardEvent| {
                    if is_press(&event) {
                        on_key.emit((id, None));
                    }
                }}
            >
                { face(map, drawing, name, selected) }
            </g>
            { trouble(map, drawing) }
            if let Some(shown) = &drawing.badge {
                { badge(map, drawing.at, shown) }
            }
            { for drawing.lines.iter().map(caption) }
        </g>
    }
}

/// The circle with the node's name.
fn face(map: &ClusterMap, drawing: &NodeDrawing, name: &str, selected: bool) -> Html {
    let (x, y) = (px(drawing.at.x), px(drawing.at.y));
    let (shown, font) = map.fitted(name);
    let doubled = drawing.ring == Outline::Double && drawing.status != Status::Crashed;
    let circle = |class: &'static str, radius: f64| {
        html! { <circle {class} cx={x.clone()} cy={y.clone()} r={px(radius)} /> }
    };
    html! {
        <>
            { circle("hit", map.radius.max(HIT / 2.0)) }
            { circle("focus", map.radius + 10.0) }
            if selected {
                { circle("chosen", map.radius + 7.0) }
            }
            { circle("body", map.radius) }
            if doubled {
                { circle("inner", map.radius * 0.86 - 0.6) }
            }
            if map.shows_names() {
                <text
                    class="name" x={x.clone()} y={px(drawing.at.y + font * 0.35)}
                    text-anchor="middle" font-size={px(font)}
                >
                    { shown }
                </text>
            }
        </>
    }
}

fn badge(map: &ClusterMap, node: Point, badge: &Badge) -> Html {
    let rect = &badge.rect;
    let font = map.badge_px();
    html! {
        <g class={classes!("badge", badge.fresh.then_some("fresh"), badge.colour)}>
            if !badge.meaning.is_empty() {
                <title>{ &badge.meaning }</title>
            }
            <rect
                x={px(rect.left)} y={px(rect.top)} width={px(rect.width())}
                height={px(rect.height())} rx={px(font / 2.0)}
            />
            <text
                x={px(rect.centre().x)} y={px(rect.centre().y + font * 0.36)}
                text-anchor="middle" font-size={px(font)}
            >
                { &badge.text }
            </text>
            if let Some(tip) = badge.vote {
                <path d={head(node, tip, map.radius * 0.45)} />
            }
        </g>
    }
}

fn caption(line: &CaptionLine) -> Html {
    let rect = &line.label.rect;
    match line.style {
        CaptionStyle::Chip => html! {
            <g class={classes!("chip", value_class(&line.label.text))}>
                <rect
                    x={px(rect.left)} y={px(rect.top)} width={px(rect.width())}
                    height={px(rect.height())} rx="6"
                />
                { text(&line.label, classes!("caption")) }
            </g>
        },
        CaptionStyle::Lock => html! {
            <g class="chip lock">
                <rect
                    x={px(rect.left)} y={px(rect.top + 1.0)} width={px(rect.width())}
                    height={px(rect.height() - 2.0)} rx="6"
                />
                <path d={padlock(Point::new(rect.left + 6.0, rect.centre().y))} />
                { text(&line.label, classes!("caption")) }
            </g>
        },
        CaptionStyle::Plain => text(&line.label, classes!("caption")),
        CaptionStyle::Trouble => text(&line.label, classes!("caption", "trouble")),
    }
}

/// The outline of a padlock, from the middle of its left edge.
fn padlock(left: Point) -> String {
    let body = Point::new(left.x, left.y - 1.0);
    let shackle = Point::new(left.x + 2.0, left.y - 1.0);
    format!("M{}h9v6h-9zM{}v-2a2.5 2.5 0 0 1 5 0v2", at(body), at(shackle))
}

/// Signs at the foot of the circle: bars for a pause, a disk for a write, a clock, dots for a slow
/// node. The caption says the same in words.
fn trouble(map: &ClusterMap, drawing: &NodeDrawing) -> Html {
    let paused = drawing.status == Status::Paused;
    let writing = drawing.status == Status::Writing;
    let signs = [
        (paused, Sign::Bars),
        (writing, Sign::Disk),
        (drawing.clock_off, Sign::Clock),
        (drawing.slow, Sign::Dots),
    ];
    let shown: Vec<Sign> = signs.into_iter().filter_map(|(on, sign)| on.then_some(sign)).collect();
    let first = 0.25 + 0.055 * shown.len().saturating_sub(1) as f64;
    let half = (map.radius * 0.26).clamp(3.0, 7.0);
    let shapes = shown.into_iter().enumerate().map(|(index, sign)| {
        let out = Point::at_turn(first - 0.11 * index as f64);
        let centre = drawing.at.along(out, map.radius);
        html! {
            <g class={classes!("sign", matches!(sign, Sign::Disk).then_some("disk"))}>
                <circle cx={px(centre.x)} cy={px(centre.y)} r={px(half * 1.35)} />
                <path d={sign.path(centre, half * 0.75)} />
            </g>
        }
    });
    html! { { for shapes } }
}

#[derive(Clone, Copy)]
enum Sign {
    Bars,
    Disk,
    Clock,
    Dots,
}

impl Sign {
    fn path(self, centre: Point, half: f64) -> String {
        let p = |dx: f64, dy: f64| Point::new(centre.x + dx * half, centre.y + dy * half);
        match self {
            Sign::Bars => line(p(-0.5, -0.8), p(-0.5, 0.8)) + &line(p(0.5, -0.8), p(0.5, 0.8)),
            Sign::Disk => format!(
                "M{}L{}L{}L{}z{}",
                at(p(-0.8, -0.8)),
                at(p(0.8, -0.8)),
                at(p(0.8, 0.8)),
                at(p(-0.8, 0.8)),
                line(p(-0.8, 0.0), p(0.8, 0.0))
            ),
            Sign::Clock => line(p(0.0, -0.8), p(0.0, 0.0)) + &line(p(0.0, 0.0), p(0.7, 0.4)),
            Sign::Dots => [-0.8, 0.0, 0.8].map(|dx| line(p(dx, 0.0), p(dx + 0.05, 0.0))).concat(),
        }
    }
}
