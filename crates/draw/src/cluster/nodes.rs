//! The nodes: shapes by role, with names, badges, labels and the signs of faults.

use std::rc::Rc;

use splitbrain_layout::cluster::CaptionStyle;
use splitbrain_layout::stage::Stage;
use splitbrain_layout::stage::node_text::NodeText;
use splitbrain_layout::stage::nodes::{Line, PlacedNode};
use splitbrain_layout::{Point, Rect};
use splitbrain_presentation::internal::script_view::{Emphasis, ShownVariable};
use splitbrain_presentation::player::Status;
use splitbrain_presentation::roles::RoleStyle;
use splitbrain_sim::protocol::NodeId;
use yew::prelude::*;

use crate::cluster::Pressed;
use crate::cluster::shapes::{
    DISK, disc, hexagon, path, rounded, sign, sized_text, sliding, symbol,
};
use crate::svg::{at, head, is_press, px, screen, translation, value_class};
use crate::symbols::{BOLT, CROWN, PAUSE};

/// The radius of a target for a finger, in pixels. In a crowd it is less, so that targets keep
/// apart.
const HIT: f64 = 22.0;
const ORIGIN: Point = Point::new(0.0, 0.0);
/// The hands of a clock, and three dots for a slow node. To be stroked.
const CLOCK: &str = "M0-6v6l5 3";
const DOTS: &str = "M-5.5 0h.5M0 0h.5M5.5 0h.5";

#[derive(PartialEq)]
pub struct NodesProps {
    pub stage: Rc<Stage>,
    pub nodes: Rc<Vec<PlacedNode>>,
    pub variables: Rc<Vec<ShownVariable>>,
    /// The class of each group's area.
    pub tones: Vec<&'static str>,
    pub named: Rc<Vec<NodeId>>,
    pub selected: Option<NodeId>,
    pub on_node: Callback<(NodeId, Pressed)>,
    pub on_node_pointed: Option<Callback<Option<NodeId>>>,
}

pub fn nodes(props: &NodesProps) -> Html {
    let size = props.stage.size;
    html! {
        <svg class="layer" width={px(size.width)} height={px(size.height)} role="none">
            <defs>
                <pattern
                    id="cluster-hatch" width="7" height="7" patternUnits="userSpaceOnUse"
                    patternTransform="rotate(45)"
                >
                    <rect class="hatch-ground" width="7" height="7" />
                    <path class="hatching" d="M3.5 0V7" />
                </pattern>
            </defs>
            <g>{ for props.nodes.iter().map(|placed| node(props, placed)) }</g>
        </svg>
    }
}

fn class(props: &NodesProps, text: &NodeText) -> Classes {
    let status = match text.status {
        Status::Up => "up",
        Status::Writing => "writing",
        Status::Paused => "paused",
        Status::Crashed => "crashed",
    };
    let role = match text.role.style {
        RoleStyle::Client => "laptop",
        RoleStyle::LockHolder if text.status == Status::Crashed => "laptop",
        RoleStyle::Service => "service",
        _ if text.status == Status::Crashed => "",
        RoleStyle::Leader => "leads",
        RoleStyle::Candidate => "stands",
        RoleStyle::LockHolder => "laptop holds-lock",
        RoleStyle::Member => "",
    };
    classes!(
        "node",
        status,
        role,
        text.role.colour_class(),
        props.tones.get(props.stage.area_index(text.id)).copied(),
        (props.selected == Some(text.id)).then_some("selected"),
        props.named.contains(&text.id).then_some("named")
    )
}

fn node(props: &NodesProps, node: &PlacedNode) -> Html {
    let (stage, text, id) = (&props.stage, &node.text, node.text.id);
    let selected = props.selected == Some(id);
    let (on_click, on_key) = (props.on_node.clone(), props.on_node.clone());
    let point =
        |node: Option<NodeId>| props.on_node_pointed.as_ref().map(|on| on.reform(move |()| node));
    let (enter, leave) = (point(Some(id)), point(None));
    let content = html! {
        <g
            onclick={move |event: MouseEvent| on_click.emit((id, Some(screen(&event))))}
            onpointerenter={enter.as_ref().map(|enter| enter.reform(|_: PointerEvent| ()))}
            onpointerleave={leave.as_ref().map(|leave| leave.reform(|_: PointerEvent| ()))}
        >
            if !text.meaning.is_empty() {
                <title>{ &text.meaning }</title>
            }
            if props.named.contains(&id) {
                { around(stage, node, "halo", 1.0) }
            }
            // Screen readers want a button's label to begin with its visible text, which is the
            // name.
            <g
                role="button" tabindex="0" aria-label={text.description.clone()}
                aria-pressed={selected.to_string()}
                onfocus={enter.map(|enter| enter.reform(|_: FocusEvent| ()))}
                onblur={leave.map(|leave| leave.reform(|_: FocusEvent| ()))}
                onkeydown={move |event: KeyboardEvent| {
                    if is_press(&event) {
                        on_key.emit((id, None));
                    }
                }}
            >
                { disc("hit", ORIGIN, stage.radius.max(HIT.min(stage.radius * 1.5))) }
                { around(stage, node, "focus", 4.0) }
                if selected {
                    { around(stage, node, "chosen", 1.0) }
                }
                { face(stage, node) }
            </g>
            { signs(stage, node) }
            <g transform={translation(Point::new(-node.at.x, -node.at.y))}>
                { badge(node) }
                { for node.lines.iter().map(|line| label_line(line, chip_class(props, id, line))) }
            </g>
        </g>
    };
    sliding(id.0, class(props, text), node.at, content)
}

/// A line around a node, at a distance from its rim.
fn around(stage: &Stage, node: &PlacedNode, class: &'static str, distance: f64) -> Html {
    if !node.text.role.style.is_client() {
        return disc(class, ORIGIN, stage.rim() + distance);
    }
    let room = Rect { top: stage.screen().top - 4.0, ..stage.laptop(ORIGIN) };
    path(class, rounded(room, distance - 2.0, 8.0))
}

/// The shape of the role, with the node's name.
fn face(stage: &Stage, node: &PlacedNode) -> Html {
    let (radius, style) = (stage.radius, node.text.role.style);
    let has_crown = style.has_crown() && node.text.status != Status::Crashed;
    let is_crown_inside = has_crown && !style.is_client() && radius >= 18.0;
    let body = match style {
        RoleStyle::Client | RoleStyle::LockHolder => laptop(stage.screen()),
        RoleStyle::Service => path("body", hexagon(ORIGIN, radius)),
        _ if has_crown => html! {
            <>{ disc("glow", ORIGIN, stage.rim()) }{ disc("body", ORIGIN, radius) }</>
        },
        _ => disc("body", ORIGIN, radius * if radius < 16.0 { 1.0 } else { 0.94 }),
    };
    let crown = match style {
        _ if !has_crown => Html::default(),
        _ if is_crown_inside => {
            symbol("crown", CROWN, Point::new(0.0, -radius * 0.4), (radius / 31.0).max(0.7))
        }
        RoleStyle::LockHolder => {
            let top = stage.screen().top;
            symbol("crown above", CROWN, Point::new(0.0, top * 1.45), -top / 15.0)
        }
        _ => symbol("crown above", CROWN, Point::new(0.0, -radius), (radius / 16.0).max(0.4)),
    };
    let lower = if is_crown_inside { radius * 0.26 } else { 0.0 };
    html! {
        <>
            { body }
            { crown }
            if let Some((name, font)) = &node.name {
                <text
                    class="name" y={px(lower + font * 0.35)} text-anchor="middle"
                    font-size={px(*font)}
                >
                    { name }
                </text>
            }
        </>
    }
}

fn laptop(screen: Rect) -> Html {
    let width = screen.width();
    let base = Rect::new(-width * 0.64, screen.bottom, width * 1.28, width * 0.11);
    html! {
        <>
            { path("body", rounded(screen, 0.0, width * 0.1)) }
            { path("base", rounded(base, 0., 2.)) }
        </>
    }
}

fn badge(node: &PlacedNode) -> Html {
    let (Some(rect), Some(badge)) = (node.badge, &node.text.badge) else { return Html::default() };
    let colour = badge.colour.or(node.text.role.term.map(|_| node.text.role.colour_class()));
    let colour = colour.unwrap_or(if badge.is_fresh { "term-1" } else { "term-0" });
    html! {
        <g class={classes!("badge", colour)}>
            { path("", rounded(rect, 0.0, 6.0)) }
            <text x={px(rect.centre().x)} y={px(rect.centre().y + 4.3)} text-anchor="middle">
                { &badge.text }
            </text>
        </g>
    }
}

/// The class that emphasizes a variable, or else colours a value.
fn chip_class(props: &NodesProps, node: NodeId, line: &Line) -> Option<&'static str> {
    let shown = &line.label.text;
    let is_meant =
        |text: &str| shown.strip_suffix('…').map_or(text == shown, |it| text.starts_with(it));
    match props
        .variables
        .iter()
        .find(|it| it.node == node && is_meant(&it.text))
        .map(|it| it.emphasis)
    {
        Some(Emphasis::Changed) => Some("v-blue"),
        Some(Emphasis::Lost) => Some("v-lost"),
        Some(Emphasis::Violating) => Some("v-red v-wrong"),
        Some(Emphasis::Plain) | None => value_class(shown),
    }
}

fn label_line(line: &Line, chip_class: Option<&'static str>) -> Html {
    let rect = line.label.rect;
    let text = |class: &'static str| sized_text(&line.label, class, line.font_px, &line.detail);
    let plate = || path("plate", rounded(rect, -1.5, 6.0));
    match line.style {
        None => text("role"),
        Some(CaptionStyle::Plain) => text("caption"),
        Some(CaptionStyle::Trouble) => text("caption trouble"),
        Some(CaptionStyle::Chip) => html! {
            <g class={classes!("value", chip_class)}>{ plate() }{ text("") }</g>
        },
        Some(CaptionStyle::Lock) => html! {
            <g class="lock">
                { plate() }
                { path("padlock", padlock(Point::new(rect.left + 7.0, rect.centre().y))) }
                { text("") }
            </g>
        },
    }
}

/// The outline of a padlock, from the middle of its left edge.
fn padlock(left: Point) -> String {
    let body = Point::new(left.x, left.y - 1.0);
    let shackle = Point::new(left.x + 2.0, left.y - 1.0);
    format!("M{}h9v6h-9zM{}v-2a2.5 2.5 0 0 1 5 0v2", at(body), at(shackle))
}

/// Signs on the rim, each at a place of its own, and the arrowhead of a vote.
fn signs(stage: &Stage, node: &PlacedNode) -> Html {
    let (text, radius) = (&node.text, stage.radius);
    let (is_client, screen) = (text.role.style.is_client(), stage.screen());
    let signs = [
        (text.status == Status::Crashed, "sign solid", BOLT, -0.125),
        (text.status == Status::Paused, "sign solid", PAUSE, -0.125),
        (text.status == Status::Writing, "sign disk", DISK, 0.11),
        (text.clock_off, "sign", CLOCK, 0.39),
        (text.slow, "sign", DOTS, if is_client { -0.375 } else { 0.25 }),
    ];
    let size = (radius * 0.36).clamp(3.0, 11.0);
    let signs = signs.into_iter().filter(|(is_shown, ..)| *is_shown).map(|(_, class, d, turn)| {
        let out = Point::at_turn(turn);
        let corner = Point::new(screen.right.copysign(out.x), screen.bottom.copysign(out.y));
        let (at, scale) = if is_client { (corner, 0.8) } else { (ORIGIN.along(out, radius), 1.0) };
        sign(class, d, at, size * scale)
    });
    let vote = text.vote.map(|candidate| {
        let tip = ORIGIN.along(node.at.direction(stage.place(candidate)), stage.rim() + 3.0);
        path("vote", head(ORIGIN, tip, (radius * 0.45).min(12.0)))
    });
    html! { <>{ for signs }{ for vote }</> }
}
