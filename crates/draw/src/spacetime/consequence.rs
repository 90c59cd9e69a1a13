//! A delay that the reader's fault has caused: a line beside the lane, from where an outcome would
//! have been to where it is.

use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;
use yew::prelude::*;

use crate::spacetime::laid_out::LaidOut;
use crate::svg::{circle, layer, line};

const RADIUS: f64 = 3.5;
/// The distance of the marks from their lane, which keeps them off its labels.
const ASIDE: f64 = 10.5;

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Marks {
    pub without: (NodeId, Time),
    /// `None` if the outcome does not happen with the fault.
    pub with: Option<(NodeId, Time)>,
}

pub type DrawConsequence = fn(&(LaidOut, Marks)) -> Html;

pub fn draw((diagram, Marks { without, with }): &(LaidOut, Marks)) -> Html {
    let axes = &diagram.axes;
    let Some((node, time)) = with.filter(|(node, _)| diagram.plan.order.contains(node)) else {
        return Html::default();
    };
    let (from, to) = (axes.along(without.1), axes.along(time));
    if from.max(to) < axes.start || from.min(to) > axes.end {
        return Html::default();
    }
    let place = |along: f64| {
        axes.place(along.clamp(axes.start, axes.end), axes.across(node.index()) + ASIDE)
    };
    let mark = |along: f64, class: &'static str| {
        let d = circle(place(along), RADIUS);
        (axes.start..=axes.end).contains(&along).then(|| html! { <path {class} {d} /> })
    };
    let content = html! {
        <g class="consequence">
            <path d={line(place(from), place(to))} />
            { for mark(from, "without") }
            { for mark(to, "with") }
        </g>
    };
    layer(axes.size, content)
}
