//! The diagram's playhead, and what moves with it, while the compositor moves them.

use splitbrain_layout::Point;
use splitbrain_layout::diagram::arrow_at;
use splitbrain_sim::time::Time;
use yew::prelude::*;

use crate::glide::{self, Glide, translate};
use crate::spacetime::SpacetimeProps;
use crate::spacetime::laid_out::LaidOut;
use crate::spacetime::playhead::{self as still, arrows_in_flight, halves, pill, traveller};

pub type DrawMarks = fn(&Glide, &SpacetimeProps, &LaidOut) -> Html;

/// The playhead's time at every keyframe.
fn times(glide: &Glide, props: &SpacetimeProps) -> Vec<Time> {
    glide.times(props.time).into_iter().map(|time| time.min(props.until)).collect()
}

/// The sheet that hides the future.
pub fn unseen(glide: &Glide, props: &SpacetimeProps, diagram: &LaidOut) -> Html {
    let corner = |time: Time| {
        let (_, future) = halves(&diagram.axes, time);
        translate(Point::new(future.left, future.top))
    };
    let transforms = times(glide, props).into_iter().map(corner).collect();
    glide.moved("unseen".into(), classes!("cover", "opaque", "unseen"), transforms, Html::default())
}

/// The playhead and the messages in flight.
pub fn playhead(glide: &Glide, props: &SpacetimeProps, diagram: &LaidOut) -> Html {
    let (axes, times) = (&diagram.axes, times(glide, props));
    let mut marks = Vec::new();
    if let Some(pill) = pill(axes, props.time, props.clock.unwrap_or(props.time)) {
        let now = axes.along(props.time);
        let offset = |time: &Time| axes.place(axes.along(*time).min(axes.end) - now, 0.0);
        let offsets: Vec<Point> = times.iter().map(offset).collect();
        let shapes = still::playhead(axes, props.time, &pill);
        marks.push(glide.mark("playhead".into(), &offsets, shapes));
    }
    for (arrow, _) in arrows_in_flight(diagram, props.time) {
        let place = |time: &Time| arrow_at(arrow, *time).unwrap_or(arrow.to);
        let places: Vec<Point> = times.iter().map(place).collect();
        let dot = traveller(diagram, arrow, Point::default());
        marks.push(glide.mark(format!("message {}", arrow.message), &places, dot));
    }
    glide::layer(marks)
}
