//! The breaks in the time axis, where a story skips a stretch without events.

use splitbrain_layout::axes::Axes;
use yew::prelude::*;

use crate::spacetime::SpacetimeProps;
use crate::svg::{polyline, px, text};

/// Torn edges where a stretch is left out, with its length.
pub fn breaks(props: &SpacetimeProps, axes: &Axes) -> Html {
    let now = axes.along(props.time);
    let shown = axes.breaks(props.lang).into_iter();
    let shown = shown.filter(|(from, ..)| !props.hides_future || *from < now);
    let plot = axes.plot();
    let (first, last) =
        if axes.down { (plot.left - 8.0, plot.right) } else { (plot.top, plot.bottom) };
    let mut told_to = 0.0;
    let breaks = shown.map(|(from, to, label)| {
        // A label that would cover the one before it is left out.
        let fits = axes.down || label.rect.left > told_to;
        told_to = if fits { label.rect.right } else { told_to };
        let rect = axes.rect((from, to), (first, last));
        html! {
            <g>
                <rect
                    class="torn-ground" x={px(rect.left)} y={px(rect.top)}
                    width={px(rect.width())} height={px(rect.height())}
                />
                <path class="torn" d={torn(axes, from, (first, last))} />
                <path class="torn" d={torn(axes, to, (first, last))} />
                if fits {
                    { text(&label, classes!("tick")) }
                }
            </g>
        }
    });
    html! { <g>{ for breaks }</g> }
}

/// A zigzag across all lanes.
fn torn(axes: &Axes, along: f64, (first, last): (f64, f64)) -> String {
    const TOOTH: f64 = 8.0;
    let teeth = ((last - first) / TOOTH) as usize;
    let points = (0..=teeth).map(|tooth| {
        let aside = if tooth % 2 == 0 { -2.0 } else { 2.0 };
        axes.place(along + aside, first + TOOTH * tooth as f64)
    });
    polyline(&points.collect::<Vec<_>>())
}
