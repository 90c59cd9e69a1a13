//! The layers of the diagram. Most stay as they are while the playhead moves.

use std::rc::Rc;

use splitbrain_layout::Point;
use splitbrain_layout::axes::Axes;
use splitbrain_presentation::notes::dead_end::DeadEnd;
use splitbrain_sim::time::Time;
use yew::prelude::*;

use crate::memo::memo;
use crate::spacetime::bars::{self, BarsProps, bars};
use crate::spacetime::breaks::breaks;
use crate::spacetime::editing::EditingProps;
use crate::spacetime::hits::{HitsProps, hits};
use crate::spacetime::laid_out::LaidOut;
use crate::spacetime::lit::{named_lanes, told_arrows};
use crate::spacetime::playhead::{
    clip, halves, messages_in_flight, pill, playhead, shown_ticks, time_axis,
};
use crate::spacetime::static_layer::{arrows, front, ground};
use crate::spacetime::timed::{self, Batch};
use crate::spacetime::violation::{culprit_arrows, dead_end};
use crate::spacetime::{FaultMark, SpacetimeProps};
use crate::svg::{cover, has_many_nodes, layer, line, moving_class, px};

pub fn draw(props: &SpacetimeProps, diagram: &LaidOut, batches: &[Batch]) -> Html {
    let (axes, time) = (&diagram.axes, props.time);
    let (_, future) = halves(axes, time);
    // Many nodes have too many arrows in flight to dash them in every frame.
    let is_covered = has_many_nodes(&props.cluster);
    let is_dashed = !is_covered && !props.hides_future;

    let seen = if props.hides_future { axes.along(time) } else { f64::MAX };
    let seen = diagram.scene.latest_change(axes, seen);
    let so_far = BarsProps { diagram: diagram.clone(), seen, on_event: props.on_event.clone() };

    let targets = HitsProps {
        draw_queue: props.draw_queue.clone(),
        seen: props.hides_future.then(|| last_revealed(props, diagram)),
        diagram: diagram.clone(),
        selected_message: props.selected_message,
        on_event: props.on_event.clone(),
        on_message: props.on_message.clone(),
    };
    let pill = pill(axes, time, props.clock.unwrap_or(time));
    let marks = AxisProps {
        diagram: diagram.clone(),
        ticks: shown_ticks(diagram, pill.as_ref(), seen),
        faults: props.faults.clone(),
        seen: targets.seen,
        dead_end: props.dead_end.filter(|end| !props.hides_future || end.from <= time),
    };

    let (class, width, height) =
        (moving_class(&props.cluster), px(axes.size.width), px(axes.size.height));
    let (unseen, gliding) =
        props.glide.as_ref().map(|it| (it.draw)(&it.glide, props, diagram)).unzip();

    html! {
        <>
            { memo(ground, diagram.clone()) }
            if !props.hides_future {
                { timed::sheet(axes, if is_dashed { time } else { Time(u64::MAX) }, "veil") }
            }
            <svg class="layer" width={&width} height={&height} role="none">
                { named_lanes(props, diagram) }
                { memo(bars, so_far.clone()) }
                { memo(breaks, diagram.clone()) }
            </svg>
            if is_dashed {
                { timed::arrows(diagram, batches, time) }
            } else {
                { timed::solid_arrows(diagram, batches) }
            }
            { highlights(props, diagram, is_dashed) }
            { memo(front, diagram.clone()) }
            { memo(hits, targets) }
            if is_covered {
                { cover(Point::new(future.left, future.top), props.hides_future) }
            } else if props.hides_future {
                { unseen.unwrap_or_else(|| timed::sheet(axes, time, "unseen")) }
            }
            <svg {class} {width} {height} aria-hidden="true">
                { memo(axis, marks) }
                if gliding.is_none() {
                    { for pill.map(|pill| playhead(axes, time, &pill)) }
                    { messages_in_flight(diagram, time) }
                }
            </svg>
            { layer(axes.size, memo(bars::labels, so_far)) }
            { gliding.unwrap_or_default() }
            // An element of its own: fingers seek on the time axis, and scroll the page elsewhere.
            <div class="axis" />
            { editing(props, diagram) }
        </>
    }
}

fn editing(props: &SpacetimeProps, diagram: &LaidOut) -> Option<Html> {
    let (editing, draw) = props.editing.clone()?;
    Some(draw(EditingProps {
        editing,
        surface: props.surface.clone(),
        diagram: diagram.clone(),
        faults: props.faults.clone(),
        seen: if props.hides_future { last_revealed(props, diagram) } else { Time(u64::MAX) },
    }))
}

/// The time of the last event, message or fault up to the playhead.
fn last_revealed(props: &SpacetimeProps, diagram: &LaidOut) -> Time {
    let events = diagram.content.window.marks.iter().map(|mark| mark.time);
    let sent = diagram.scene.shapes.arrows.iter().map(|arrow| arrow.sent);
    let all = events.chain(sent).chain(props.faults.iter().map(|fault| fault.at));
    all.filter(|time| *time <= props.time).max().unwrap_or_default()
}

/// The messages of a violation or a note, and the verdict on the lanes of clients.
fn highlights(props: &SpacetimeProps, diagram: &LaidOut, is_dashed: bool) -> Html {
    let (id, axes) = (&props.id, &diagram.axes);
    let in_view = axes.rect((axes.start, axes.end), (0.0, axes.size.width.max(axes.size.height)));
    let now = if props.hides_future { axes.along(props.time) } else { f64::MAX };
    let strokes = diagram.annotations.strokes.partition_point(|stroke| stroke.since <= now);
    let content = html! {
        <>
            { clip(format!("{id}-view"), &in_view) }
            if !props.culprits.is_empty() {
                <g clip-path={format!("url(#{id}-{})", if is_dashed { "past" } else { "plot" })}>
                    { memo(culprit_arrows, diagram.clone()) }
                </g>
            }
            <g clip-path={format!("url(#{id}-view)")}>{ told_arrows(props, diagram) }</g>
            { for props.lanes.iter().map(|it| memo(it.drawing.draw, (diagram.clone(), strokes))) }
        </>
    };
    layer(axes.size, content)
}

#[derive(PartialEq)]
struct AxisProps {
    diagram: LaidOut,
    ticks: Vec<usize>,
    faults: Rc<Vec<FaultMark>>,
    seen: Option<Time>,
    dead_end: Option<DeadEnd>,
}

fn axis(props: &AxisProps) -> Html {
    let diagram = &props.diagram;
    html! {
        <>
            { for props.dead_end.map(|reached| dead_end(diagram, reached)) }
            { faults(&props.faults, props.seen, &diagram.axes) }
            { time_axis(diagram, &props.ticks) }
        </>
    }
}

/// The diagram for a saved figure: without playhead and without targets for a pointer.
pub fn figure(diagram: LaidOut) -> Html {
    let axes = &diagram.axes;
    let in_view =
        axes.rect((axes.start, axes.end + 4.0), (0.0, axes.size.width.max(axes.size.height)));
    let seen = axes.end;
    let all = BarsProps { diagram: diagram.clone(), seen, on_event: Callback::noop() };
    let annotated = (diagram.clone(), diagram.annotations.strokes.len());
    html! {
        <div class="spacetime drawing">
            { ground(&diagram) }
            <svg class="layer">
                { bars(&all) }
                { breaks(&diagram) }
                { clip("in-view".into(), &in_view) }
                <g clip-path="url(#in-view)">{ arrows(&diagram) }</g>
                if annotated.1 > 0 {
                    { clip(format!("{}-view", diagram.id), &in_view) }
                }
                { for diagram.lanes.iter().map(|lanes| (lanes.drawing.draw)(&annotated)) }
            </svg>
            { front(&diagram) }
            <svg class="layer">
                { time_axis(&diagram, &shown_ticks(&diagram, None, all.seen)) }
                { bars::labels(&all) }
            </svg>
        </div>
    }
}

/// Marks of the injected faults on the time axis.
fn faults(all: &[FaultMark], seen: Option<Time>, axes: &Axes) -> Html {
    let faults = all.iter().filter(|fault| seen.is_none_or(|seen| fault.at <= seen));
    let shown = faults.filter_map(|fault| {
        let [near, far] = tick_ends(axes, fault.at)?;
        Some(html! {
            <path class="fault-tick" d={line(near, far)}>
                <title>{ format!("{} · {} ms", fault.word, fault.at) }</title>
            </path>
        })
    });
    html! { <g>{ for shown }</g> }
}

/// The ends of a fault's mark on the time axis; `None` if it is out of view.
pub(super) fn tick_ends(axes: &Axes, at: Time) -> Option<[Point; 2]> {
    let along = axes.along(at);
    let across = if axes.down { [37.0, 42.0] } else { [20.0, 25.0] };
    (axes.start..=axes.end).contains(&along).then(|| across.map(|it| axes.place(along, it)))
}
