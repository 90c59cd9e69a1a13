//! The plotted rows of a script's table: numbers over time.

use splitbrain_draw::svg::px;
use splitbrain_layout::Size;
use splitbrain_sim::time::Time;
use yew::prelude::*;

use crate::layout::over_time::{LINE_STYLES, curves_over_time};
use crate::{STYLES, shapes};

/// A number over time, with the heading of its column.
pub type Curve<'a> = (&'a str, Vec<(Time, i64)>);

/// Draws the curves of each row under its heading, with their last numbers.
pub fn curves(rows: &[(&str, Vec<Curve>)], until: Time, size: Size) -> Html {
    let plots = rows.iter().enumerate().map(|(nth, (heading, curves))| {
        let points: Vec<&[_]> = curves.iter().map(|(_, points)| &points[..]).collect();
        let scene = curves_over_time(&points, until, nth, size);
        let readouts = curves.iter().zip(nth..).map(|((name, points), style)| {
            let last = html! { <b>{ points.last().map(|(_, number)| *number) }</b> };
            html! {
                if curves.len() == 1 {
                    { last }
                } else {
                    <span class={format!("key s{}", style % LINE_STYLES)}>
                        { *name }{ " " }{ last }
                    </span>
                }
            }
        });
        html! {
            <>
                <p class="readout">{ *heading }{ " " }{ for readouts }</p>
                <svg width={px(size.width)} height={px(size.height)} aria-hidden="true">
                    { shapes::scene(&scene) }
                </svg>
            </>
        }
    });
    html! { <div class="plot curves"><style>{ STYLES }</style>{ for plots }</div> }
}
