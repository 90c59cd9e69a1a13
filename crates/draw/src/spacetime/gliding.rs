//! The diagram's playhead, and what moves with it, while the compositor moves them.

use splitbrain_layout::Point;
use splitbrain_sim::time::Time;
use yew::prelude::*;

use crate::glide::{self, Glide, translate};
use crate::spacetime::SpacetimeProps;
use crate::spacetime::laid_out::LaidOut;
use crate::spacetime::playhead::{
    arrows_in_flight, grip, halves, now_line, on_arrow, pill, traveller,
};
use crate::svg::translation;

pub type DrawMarks = fn(&Glide, &SpacetimeProps, &LaidOut) -> (Html, Html);

/// The sheet that hides the future, and the playhead with the messages in flight.
pub fn marks(glide: &Glide, props: &SpacetimeProps, diagram: &LaidOut) -> (Html, Html) {
    // All marks wait at the end of the view until it has scrolled.
    let end = props.until.min(props.scale.time(diagram.axes.view.to_time()).max(props.time));
    let times: Vec<Time> = glide.times(props.time).into_iter().map(|time| time.min(end)).collect();
    (unseen(glide, diagram, &times), playhead(glide, props, diagram, &times))
}

fn unseen(glide: &Glide, diagram: &LaidOut, times: &[Time]) -> Html {
    let corner = |time: &Time| {
        let (_, future) = halves(&diagram.axes, *time);
        translate(Point::new(future.left, future.top))
    };
    let transforms = times.iter().map(corner).collect();
    glide.moved("unseen".into(), classes!("cover", "opaque", "unseen"), transforms, Html::default())
}

fn playhead(glide: &Glide, props: &SpacetimeProps, diagram: &LaidOut, times: &[Time]) -> Html {
    let axes = &diagram.axes;
    let mut marks = Vec::new();
    if let Some(pill) = pill(axes, props.time, props.clock.unwrap_or(props.time)) {
        let place = |time: &Time| axes.place(axes.along(*time).min(axes.end), 0.0);
        let places: Vec<Point> = times.iter().map(place).collect();
        let to_origin = translation(Point::default().along(places[0], -1.0));
        // As one mark, they would be a large and mostly empty bitmap to blend in every frame.
        for (key, shape) in [("line", now_line(axes, props.time)), ("grip", grip(&pill))] {
            let shape = html! { <g class="playhead" transform={to_origin.clone()}>{ shape }</g> };
            marks.push(glide.mark(key.into(), &places, shape));
        }
    }
    for (arrow, _) in arrows_in_flight(diagram, props.time) {
        let place = |time: &Time| on_arrow(axes, arrow, axes.along(*time));
        let places: Vec<Point> = times.iter().map(place).collect();
        let dot = traveller(diagram, arrow, Point::default());
        marks.push(glide.mark(format!("message {}", arrow.message), &places, dot));
    }
    glide::layer(marks)
}
