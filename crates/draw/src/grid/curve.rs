//! How many nodes know, over time: the curve that takes the place of a thousand lanes.

use std::rc::Rc;

use splitbrain_base::lang::{Lang, StaticText};
use splitbrain_layout::axes::{Axes, View};
use splitbrain_layout::font::Font;
use splitbrain_layout::{Point, Size};
use splitbrain_presentation::cluster::grid::rumor::{Spread, Step};
use splitbrain_presentation::cluster::membership::Health;
use splitbrain_presentation::player::{ClusterInfo, Moment};
use splitbrain_sim::time::Time;
use yew::functional::Hook;
use yew::prelude::*;

use crate::grid::labels;
use crate::memo::{memo, memo_with_hooks};
use crate::surface::{SurfaceHandle, use_size};
use crate::svg::{cover, line, polyline, px, text};

/// The room above the plot, for the times and the title.
const HEAD: f64 = 44.0;
const FOOT: f64 = 10.0;
/// The room after the time axis, as in the diagram below, so that their times line up.
const MARGIN: f64 = 52.0;

/// All that the lines depend on. The playhead is not part of it.
#[derive(Clone)]
pub struct Plot {
    pub lang: Lang,
    pub cluster: Rc<ClusterInfo>,
    pub spread: Rc<Spread>,
    pub from: Time,
    pub until: Time,
    /// The lines end here while the run is still being simulated.
    pub simulated: Time,
}

impl PartialEq for Plot {
    fn eq(&self, other: &Plot) -> bool {
        Rc::ptr_eq(&self.spread, &other.spread)
            && Rc::ptr_eq(&self.cluster, &other.cluster)
            && (self.lang, self.from, self.until) == (other.lang, other.from, other.until)
            && self.simulated == other.simulated
    }
}

#[derive(PartialEq)]
pub struct CurveProps {
    pub surface: SurfaceHandle,
    pub plot: Plot,
    pub playhead: Moment,
    pub hides_future: bool,
    pub on_seek: Callback<Time>,
}

pub fn curve(props: CurveProps) -> Html {
    memo_with_hooks("curve".into(), |props, ctx| use_curve(props).run(ctx), props)
}

#[hook]
fn use_curve(props: &CurveProps) -> Html {
    let element = use_node_ref();
    let size = use_size(&props.surface, &element, (860.0, 160.0));
    let size = Size::new(size.0, size.1);

    let Plot { lang, cluster, spread, until, .. } = &props.plot;
    let axes = props.plot.axes(size);
    let now = Point::new(axes.along(props.playhead.time).min(axes.end), HEAD - 3.0);

    let seek = {
        let (surface, element) = (props.surface.clone(), element.clone());
        let (on_seek, until) = (props.on_seek.clone(), *until);
        Callback::from(move |event: PointerEvent| {
            if event.buttons() == 1 {
                let local = surface.local(&element, &event);
                on_seek.emit(axes.time_at(Point::new(local.x, local.y)).min(until));
            }
        })
    };

    let seen = spread.until(if props.hides_future { props.playhead.applied } else { u32::MAX });
    let title = labels::counted(cluster, spread.focus, *lang);

    html! {
        <div
            ref={element} class="spread drawing" role="img"
            aria-label={format!("{title}. {}", labels::milestones(seen, *lang))}
            onpointerdown={seek.clone()} onpointermove={seek}
        >
            { memo(|(plot, size)| draw(plot, *size), (props.plot.clone(), size)) }
            { cover(now, props.hides_future) }
        </div>
    }
}

impl Plot {
    fn axes(&self, size: Size) -> Axes {
        let widest = self.cluster.nodes.last().map_or("", |node| &node.name);
        let axes = Axes::new(&[widest], size, false, View::between(self.from, self.until));
        Axes { end: (size.width - MARGIN).max(axes.start + 1.0), ..axes }
    }
}

pub(super) fn draw(plot: &Plot, size: Size) -> Html {
    let (Plot { lang, cluster, spread, until, simulated, .. }, axes) = (plot, plot.axes(size));
    let end = axes.along(*simulated).clamp(axes.start, axes.end);
    let steps = &spread.steps[..spread.steps.partition_point(|step| step.time <= *until)];

    let peak = steps.iter().map(|step| step.suspect + step.dead).max().unwrap_or(0);
    let others = spread.nodes as u32 - 1;
    // A few among a thousand would not leave the axis.
    let top = if peak * 4 > others { others } else { peak.max(1) };
    let height = (size.height - HEAD - FOOT).max(1.0);
    let y = |count: u32| HEAD + height * (1.0 - f64::from(count) / f64::from(top));

    let mut levels = vec![0, top.div_ceil(2), top];
    levels.dedup();
    let ticks = axes.ticks();

    let across = |y: f64| line(Point::new(axes.start, y), Point::new(axes.end, y));
    let down = |x: f64| line(Point::new(x, HEAD), Point::new(x, y(0)));
    let rules = levels.iter().map(|count| across(y(*count)));
    let rules: String = rules.chain(ticks.iter().map(|(x, _)| down(*x))).collect();

    let level = |count: &u32| {
        let (x, y) = (px(axes.start - 8.0), px(y(*count) + 4.0));
        html! { <text class="tick" {x} {y} text-anchor="end">{ count }</text> }
    };
    let series = |class: &'static str, name: StaticText, share: f64, count: fn(&Step) -> u32| {
        let most = steps.iter().map(count).max().unwrap_or(0);
        let rise = steps.iter().find(|step| count(step) >= most.div_ceil(2).max(1));
        let last = size.width - Font::bold(12.0).width(name.get(*lang)) - 4.0;
        let x = rise.map(|step| px((axes.along(step.time).max(axes.start) + 14.0).min(last)));
        html! {
            <g {class}>
                <path d={polyline(&staircase(&axes, steps, &|step| y(count(step)), y(0), end))} />
                if let Some(x) = x {
                    <text {x} y={px(HEAD + height * share)}>{ name.get(*lang) }</text>
                }
            </g>
        }
    };

    html! {
        <svg class="layer" width={px(size.width)} height={px(size.height)} aria-hidden="true">
            <path class="rules" d={rules} />
            { for ticks.iter().map(|(_, label)| text(label, classes!("tick"))) }
            { for levels.iter().map(level) }
            <text class="title" x="12" y={px(HEAD - 11.0)}>
                { labels::counted(cluster, spread.focus, *lang) }
            </text>
            { series("suspect", labels::SUSPECT_OR_DEAD, 0.35, |step| step.suspect + step.dead) }
            { series("dead", labels::health(Health::Dead), 0.8, |step| step.dead) }
        </svg>
    }
}

/// The corners of a line that begins at `zero`, with at most one step in each column of pixels.
fn staircase(
    axes: &Axes,
    steps: &[Step],
    y: &dyn Fn(&Step) -> f64,
    zero: f64,
    end: f64,
) -> Vec<Point> {
    let column = |step: &Step| axes.along(step.time).max(axes.start).round();
    let mut corners = vec![Point::new(axes.start, zero)];
    let mut level = zero;
    for last in steps.chunk_by(|one, next| column(one) == column(next)).flat_map(<[_]>::last) {
        let before = std::mem::replace(&mut level, y(last));
        if before != level {
            corners.extend([before, level].map(|y| Point::new(column(last), y)));
        }
    }
    corners.push(Point::new(end, level));
    corners
}
