//! The drawing of a compared run as a row: lanes of clients with their operations, and of servers
//! with who was in charge.

use splitbrain_layout::axes::Axes;
use splitbrain_layout::side_row::{RowBar, RowDrawing, RowLane, Shown, draw};
use splitbrain_layout::{Point, Rect};
use splitbrain_presentation::comparison::side_row::SideRow;
use splitbrain_presentation::comparison::side_row::summary::culprits;
use splitbrain_presentation::events::lanes::verdict::JudgedLanes;
use splitbrain_presentation::player::{BandKind, ClusterInfo, Moment};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;
use yew::prelude::*;

use crate::cluster::Pressed;
use crate::svg::{is_press, line, px, screen, text};

/// The height of the axis.
pub const HEAD: f64 = 26.0;

pub struct RowLanes<'a> {
    pub cluster: &'a ClusterInfo,
    pub judged: &'a JudgedLanes,
    pub row: &'a SideRow,
    /// The playhead of this side, and the time of all.
    pub at: Moment,
    pub now: Time,
    pub until: Time,
    pub hides_future: bool,
    pub selected: Option<NodeId>,
    pub selected_event: Option<u32>,
    /// Whether a click on a lane does something to its node.
    pub has_tool: bool,
    pub on_node: &'a Callback<(NodeId, Pressed)>,
    pub on_event: &'a Callback<u32>,
}

/// The times above all rows, and the faults.
pub fn ticks(axes: &Axes, faults: &[Time]) -> Html {
    let faults = faults.iter().map(|time| axes.along(*time));
    html! {
        <svg width={px(axes.size.width)} height={px(HEAD)}>
            { for axes.ticks().iter().map(|(_, label)| text(label, classes!("tick"))) }
            { for faults.map(|x| html! {
                <path class="fault-tick" d={line(Point::new(x, HEAD - 8.0), Point::new(x, HEAD))} />
            }) }
        </svg>
    }
}

pub fn lanes(side: &RowLanes, axes: &Axes) -> Html {
    let until = if side.hides_future { side.now } else { side.until };
    let RowDrawing { lanes, bands, in_charge, bars } =
        draw(axes, &Shown { row: side.row, lanes: &side.judged.lanes, until });
    let (width, height) = (axes.size.width, axes.size.height);
    let now = axes.along(side.now);
    let upright = |x: f64| line(Point::new(x, 5.0), Point::new(x, height - 5.0));
    let broken = culprits(side.judged, side.at);

    html! {
        <svg width={px(width)} height={px(height)}>
            { for bands.iter().map(|(kind, rect)| area(rect, match kind {
                BandKind::CutOff => "band cut-off",
                _ => "band down",
            })) }
            { for axes.ticks().iter().map(|(x, _)| html! {
                <path class="grid" d={upright(*x)} />
            }) }
            { for lanes.iter().map(|lane| self::lane(side, axes, lane)) }
            { for in_charge.iter().map(|(rect, is_anybody)| {
                area(rect, if *is_anybody { "serves any" } else { "serves" })
            }) }
            { for bars.iter().map(|one| bar(side, one, broken.contains(&one.operation))) }
            if !side.hides_future {
                { area(&Rect { left: now, right: axes.end, top: 0.0, bottom: height }, "veil") }
            }
            if side.now > Time::ZERO {
                <g class="playhead"><path class="now" d={upright(now)} /></g>
            }
        </svg>
    }
}

fn area(rect: &Rect, class: &'static str) -> Html {
    html! {
        <rect
            {class} x={px(rect.left)} y={px(rect.top)} width={px(rect.width().max(0.0))}
            height={px(rect.height())} rx={class.starts_with("serves").then_some("2")}
        />
    }
}

/// A lane with its node, which can be clicked like one in a picture. While a tool is picked, all of
/// the lane can.
fn lane(side: &RowLanes, axes: &Axes, lane: &RowLane) -> Html {
    let RowLane { node, y, is_client, ground } = lane;
    let name = side.cluster.nodes.get(node.index()).map_or("", |node| &node.name).to_string();
    let node = *node;

    let right = if side.has_tool { ground.right } else { axes.start };
    let hit = Rect { left: 0.0, right, ..*ground };

    let (on_click, on_key) = (side.on_node.clone(), side.on_node.clone());
    let is_selected = side.selected == Some(node);
    let class = classes!("lane-name", (!is_client).then_some("small"));

    html! {
        <>
            <path
                class={classes!("lane", (!is_client).then_some("thin"))}
                d={line(Point::new(axes.start, *y), Point::new(axes.end, *y))}
            />
            <g
                class={classes!("row-node", is_selected.then_some("selected"))} role="button"
                tabindex="0" aria-label={name.clone()} aria-pressed={is_selected.to_string()}
                onclick={move |event: MouseEvent| on_click.emit((node, Some(screen(&event))))}
                onkeydown={move |event: KeyboardEvent| {
                    if is_press(&event) {
                        on_key.emit((node, None));
                    }
                }}
            >
                { area(&hit, "hit") }
                { area(&Rect { left: 2.0, right: axes.start - 4.0, ..*ground }, "focus") }
                <text {class} x={px(axes.start - 9.0)} y={px(y + 4.0)} text-anchor="end">
                    { name }
                </text>
            </g>
        </>
    }
}

/// An operation of a client. A click leads to its answer.
fn bar(side: &RowLanes, bar: &RowBar, is_broken: bool) -> Html {
    let operation = &side.judged.lanes.operations[bar.operation];
    let (asked, event) =
        (operation.asked.event, operation.answered().unwrap_or(operation.asked).event);
    let is_picked = side.selected_event.is_some_and(|one| one == event || one == asked);
    let on_event = side.on_event.clone();
    let Rect { right, top, bottom, .. } = bar.rect;

    let class = classes!(
        "brief",
        bar.is_late.then_some("waited"),
        is_broken.then_some("bad"),
        (!bar.is_answered).then_some("open"),
        is_picked.then_some("picked")
    );
    html! {
        <g {class} onclick={move |_| on_event.emit(event)}>
            <title>{ &bar.text }</title>
            { area(&bar.rect, "body") }
            if bar.is_answered {
                <path
                    class="end"
                    d={line(Point::new(right, top - 2.0), Point::new(right, bottom + 2.0))}
                />
            }
            { for bar.label.iter().map(|label| text(label, classes!("op-text"))) }
            { for bar.waited.iter().map(|(label, is_beside)| {
                text(label, classes!("waited-for", is_beside.then_some("outside")))
            }) }
        </g>
    }
}
