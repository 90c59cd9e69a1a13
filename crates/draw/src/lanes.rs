//! The layer of the space-time diagram with operations of clients and what nodes hold.

use std::rc::Rc;

use splitbrain_layout::lane_bars::{self, BarEnd, HeldBar, OperationBar, ProofLine, Shown};
use splitbrain_layout::lane_order::order_points;
use splitbrain_layout::{Point, Rect};
use splitbrain_presentation::lanes::order::order;
use splitbrain_presentation::lanes::verdict::{JudgedLanes, Promise, Status};
use splitbrain_presentation::logs::term_class;
use splitbrain_presentation::player::{Moment, Player};
use yew::prelude::*;

use crate::spacetime::lane_layer::{LaneLayer, LaneLayerProps};
use crate::svg::{circle, cross, head, polyline, px, text};

/// The most bars that a browser lays out and paints within a frame.
const SCRIPT_BARS_MAX: usize = 30;

/// Returns what the lanes show at a moment, for a saved figure; `None` if they show nothing.
pub fn layer_at(player: &dyn Player, at: Moment) -> Option<LaneLayer> {
    if player.lanes().is_empty() {
        return None;
    }
    let judged = JudgedLanes::new(player.lanes(), player.clients());
    let is_broken =
        |promise: &Promise| matches!(judged.at(*promise, at.applied), Status::Broken(_));
    Some(LaneLayer {
        draw: layer,
        explained: judged.promises().into_iter().find(is_broken),
        judged: Rc::new(judged),
        shows_order: false,
        is_script: false,
        selected: None,
        on_event: Callback::noop(),
    })
}

pub fn layer(props: &LaneLayerProps) -> Html {
    let judged: &JudgedLanes = &props.layer.judged;
    let lanes = &judged.lanes;
    let broken = props.layer.explained.and_then(|promise| judged.broken_by(promise));
    let bars_max = props.layer.is_script.then_some(SCRIPT_BARS_MAX);
    let shown = Shown { lanes, lang: props.lang, until: props.until, broken, bars_max };
    let bars = lane_bars::draw(&props.axes, &shown);
    let order = if props.layer.shows_order { order(&props.layer.judged) } else { Vec::new() };
    let order = order_points(&bars.operations, &order, props.axes.down);
    // Transactions of the commit protocols are judged, but have no bars.
    if bars.held.is_empty() && bars.crowd.is_empty() && bars.operations.is_empty() {
        return Html::default();
    }
    html! {
        <g id={format!("{}-bars", props.id)} class="lane-bars">
            { textures(&props.id) }
            { for bars.held.iter().map(|bar| held(&props.id, bar)) }
            { for bars.crowd.iter().map(band) }
            { for bars.operations.iter().map(|bar| picked(props, bar)) }
            { for bars.proof.iter().map(proof_arrow) }
            { for order.iter().map(point) }
        </g>
    }
}

/// What bars are filled with. What has no answer fades out.
pub fn textures(id: &str) -> Html {
    let colours = (1..=lane_bars::COLOURS).map(|colour| texture(id, colour));
    html! {
        <defs>
            { for colours }
            <linearGradient id={format!("{id}-fade")}>
                <stop offset="0.3" stop-color="#fff" />
                <stop offset="1" stop-color="#000" />
            </linearGradient>
            <mask id={format!("{id}-unknown")} maskContentUnits="objectBoundingBox">
                <rect width="1" height="1" fill={format!("url(#{id}-fade)")} />
            </mask>
        </defs>
    }
}

/// Each value has a texture besides its colour.
fn texture(id: &str, colour: usize) -> Html {
    let mark = match colour {
        1 => html! { <path class="mark" d="M0 0V7" /> },
        3 => html! { <circle class="mark" cx="3.5" cy="3.5" r="1.3" /> },
        4 => html! { <path class="mark thin" d="M0 0V7M0 0H7" /> },
        5 => html! { <path class="mark thin" d="M2 0V7M5 0V7" /> },
        _ => Html::default(),
    };
    html! {
        <pattern
            id={format!("{id}-value-{colour}")} class={format!("value-{colour}")} width="7"
            height="7" patternUnits="userSpaceOnUse" patternTransform="rotate(45)"
        >
            <rect class="tint" width="7" height="7" />
            { mark }
        </pattern>
    }
}

fn fill(id: &str, colour: usize) -> Option<String> {
    (colour > 0).then(|| format!("url(#{id}-value-{colour})"))
}

pub fn operation(id: &str, bar: &OperationBar) -> Html {
    let rect = &bar.rect;
    let is_open = bar.end == BarEnd::Unknown;
    let class = classes!(
        "operation",
        format!("value-{}", bar.colour),
        (bar.end == BarEnd::Failed).then_some("failed"),
        bar.is_culprit.then_some("culprit"),
        bar.is_unjudged.then_some("unjudged")
    );
    let ends = bar.end_lines();
    html! {
        <g key={bar.operation} {class}>
            <rect
                class="body" x={px(rect.left)} y={px(rect.top)} width={px(rect.width())}
                height={px(rect.height())} fill={fill(id, bar.colour)}
                mask={is_open.then(|| format!("url(#{id}-unknown)"))}
            />
            <path class="end" d={polyline(&ends.0)} />
            if !is_open {
                <path class="end answered" d={polyline(&ends.1)} />
            }
            if let Some(label) = &bar.label {
                { text(label, classes!("value", (!bar.is_label_inside).then_some("outside"))) }
            }
            if bar.is_culprit {
                <path class="mark-ground" d={circle(ends.1[0], 7.5)} />
                <path class="mark-cross" d={cross(ends.1[0], 3.0)} />
            }
        </g>
    }
}

/// A bar that selects the operation's answer, or its question if there is none yet.
fn picked(props: &LaneLayerProps, bar: &OperationBar) -> Html {
    let one = &props.layer.judged.lanes.operations[bar.operation];
    let (asked, event) = (one.asked.event, one.answered().unwrap_or(one.asked).event);
    let is_picked = props.layer.selected.is_some_and(|one| one == event || one == asked);
    let on_event = props.layer.on_event.clone();
    html! {
        <g
            key={bar.operation} class={classes!("pick", is_picked.then_some("picked"))}
            onclick={move |_| on_event.emit(event)}
        >
            { operation(&props.id, bar) }
        </g>
    }
}

/// Many operations as one.
fn band(rect: &Rect) -> Html {
    html! {
        <rect
            class="crowd" x={px(rect.left)} y={px(rect.top)} width={px(rect.width())}
            height={px(rect.height())}
        />
    }
}

/// Where an operation of an order can have happened.
fn point((at, number): &(Point, usize)) -> Html {
    html! {
        <g class="order">
            <path d={circle(*at, 7.5)} />
            <text x={px(at.x)} y={px(at.y + 4.0)} text-anchor="middle">{ number }</text>
        </g>
    }
}

fn held(id: &str, bar: &HeldBar) -> Html {
    let rect = &bar.rect;
    let colour = match bar.term {
        Some(term) => format!("term {}", term_class(term)),
        None => format!("value-{}", bar.colour),
    };
    let class = classes!("held", colour, bar.is_belief.then_some("belief"));
    html! {
        <g {class}>
            <rect
                class="body" x={px(rect.left)} y={px(rect.top)} width={px(rect.width())}
                height={px(rect.height())} fill={fill(id, bar.colour)}
            />
            if let Some(label) = &bar.label {
                { text(label, classes!("value")) }
            }
        </g>
    }
}

pub fn proof_arrow(line: &ProofLine) -> Html {
    let [_, turn, across, end] = line.points;
    let middle = turn.towards(across, 0.5);
    html! {
        <g class="proof">
            <path d={polyline(&line.points)} />
            <path class="tip" d={head(across, end, 8.0)} />
            <path class="mark-ground" d={circle(middle, 8.0)} />
            <text x={px(middle.x)} y={px(middle.y + 4.0)} text-anchor="middle">
                { line.number }
            </text>
        </g>
    }
}
