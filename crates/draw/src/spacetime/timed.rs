//! What looks different before and after the playhead. A browser paints all of a shape again when
//! it or its clip changes, so these are cut into pieces, and only those at the playhead change.

use std::ops::Range;

use splitbrain_layout::Rect;
use splitbrain_layout::axes::Axes;
use splitbrain_layout::diagram::Arrow;
use splitbrain_sim::time::Time;
use yew::prelude::*;

use crate::memo::{memo, memo_in_list};
use crate::spacetime::laid_out::LaidOut;
use crate::spacetime::playhead::{clip, halves};
use crate::spacetime::static_layer::some_arrows;
use crate::svg::{area, has_many_nodes, layer};

/// The length of a piece of [`sheet`], in pixels.
const STRIP: f64 = 64.0;
const BATCH_MIN: usize = 4;
const BATCHES_MAX: usize = 48;
/// How far a head or a cross reaches beyond its arrow.
const OVERHANG: f64 = 6.0;

/// Arrows that were sent one after the other, and their extent along the time axis.
pub struct Batch {
    arrows: Range<usize>,
    along: (f64, f64),
}

pub fn batches(diagram: &LaidOut) -> Vec<Batch> {
    let (axes, arrows) = (&diagram.axes, &diagram.scene.shapes.arrows);
    // Among many nodes the playhead has a bitmap of its own, and no arrow is painted again.
    let count = if has_many_nodes(&diagram.cluster) { 1 } else { BATCHES_MAX };
    let size = arrows.len().div_ceil(count).max(BATCH_MIN);
    let batch = |(nth, arrows): (usize, &[Arrow])| {
        let points = arrows.iter().flat_map(Arrow::course);
        let along = points.map(|point| if axes.down { point.y } else { point.x });
        let along = along.fold((f64::MAX, f64::MIN), |(from, to), at| {
            (from.min(at - OVERHANG), to.max(at + OVERHANG))
        });
        Batch { arrows: nth * size..nth * size + arrows.len(), along }
    };
    arrows.chunks(size).enumerate().map(batch).collect()
}

#[derive(Clone, Copy, PartialEq)]
enum Tense {
    Past,
    Present,
    Future,
}

/// Arrows are solid up to `time`, and dashed after it.
pub fn arrows(diagram: &LaidOut, batches: &[Batch], time: Time) -> Html {
    let (id, axes) = (&diagram.id, &diagram.axes);
    let now = axes.along(time);
    let tense = |Batch { arrows, along: (from, to) }: &Batch| match now {
        _ if *to < now => (arrows.clone(), Tense::Past),
        _ if *from > now => (arrows.clone(), Tense::Future),
        _ => (arrows.clone(), Tense::Present),
    };
    let (present, others): (Vec<_>, _) =
        batches.iter().map(tense).partition(|(_, tense)| *tense == Tense::Present);
    let half = |name: &str, rect: &Rect, tense: Tense| {
        let batches = present.iter().map(|(arrows, _)| batch(diagram, arrows, tense));
        html! {
            <>
                { clip(format!("{id}-{name}"), rect) }
                <g clip-path={format!("url(#{id}-{name})")}>{ for batches }</g>
            </>
        }
    };
    let (past, future) = halves(axes, time);
    let present = html! {
        <g clip-path={format!("url(#{id}-plot)")}>
            { half("past", &past, Tense::Past) }{ half("future", &future, Tense::Future) }
        </g>
    };
    html! { <>{ memo(settled, (diagram.clone(), others)) }{ layer(axes.size, present) }</> }
}

/// All arrows are solid, because a sheet hides or pales the future.
pub fn solid_arrows(diagram: &LaidOut, batches: &[Batch]) -> Html {
    let all = batches.iter().map(|batch| (batch.arrows.clone(), Tense::Past));
    memo(settled, (diagram.clone(), all.collect()))
}

fn settled((diagram, batches): &(LaidOut, Vec<(Range<usize>, Tense)>)) -> Html {
    let (id, (plot, _)) = (&diagram.id, halves(&diagram.axes, Time(u64::MAX)));
    let batches = batches.iter().map(|(arrows, tense)| batch(diagram, arrows, *tense));
    let content = html! {
        <>
            { clip(format!("{id}-plot"), &plot) }
            <g clip-path={format!("url(#{id}-plot)")}>{ for batches }</g>
        </>
    };
    layer(diagram.axes.size, content)
}

fn batch(diagram: &LaidOut, arrows: &Range<usize>, tense: Tense) -> Html {
    let draw = |(diagram, arrows, tense): &(LaidOut, Range<usize>, Tense)| {
        let class = classes!("arrows", (*tense == Tense::Future).then_some("future"));
        html! { <g {class}>{ some_arrows(diagram, arrows.clone()) }</g> }
    };
    memo_in_list(arrows.start as u32, draw, (diagram.clone(), arrows.clone(), tense))
}

/// Covers the plot after `time`.
pub fn sheet(axes: &Axes, time: Time, class: &'static str) -> Html {
    let (_, Rect { left, top, right, bottom }) = halves(axes, time);
    let ((now, end), across) = match axes.down {
        true => ((top, bottom), (left, right)),
        false => ((left, right), (top, bottom)),
    };
    let strips = ((now / STRIP) as u32..=(end / STRIP) as u32).map(|nth| {
        let from = f64::from(nth) * STRIP;
        let rect = axes.rect((from.max(now.round()), from + STRIP), across);
        memo_in_list(nth, |rect| area(rect, Classes::new()), rect)
    });
    layer(axes.size, html! { <g {class}>{ for strips }</g> })
}
