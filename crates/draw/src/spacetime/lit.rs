//! What lights up in the diagram because the present note names it.

use splitbrain_layout::axes::Axes;
use splitbrain_layout::diagram::{Arrow, Diagram};
use yew::prelude::*;

use crate::shapes::draw_shapes;
use crate::spacetime::SpacetimeProps;
use crate::spacetime::static_layer::arrow;
use crate::svg::px;

/// A tint of named lanes and of the messages that the note tells of.
pub fn lit(props: &SpacetimeProps, axes: &Axes, diagram: &Diagram) -> Html {
    html! { <g>{ named_lanes(props, axes) }{ told_arrows(props, diagram) }</g> }
}

/// Up to the playhead.
fn named_lanes(props: &SpacetimeProps, axes: &Axes) -> Html {
    let now = axes.along(props.time).clamp(axes.start, axes.end);
    let half = (axes.lane_gap() * 0.25).min(10.0);
    let lanes = props.named.iter().map(|node| {
        let lane = axes.across(node.index());
        let rect = axes.rect((axes.start, now), (lane - half, lane + half));
        html! {
            <rect
                class="lane-lit" x={px(rect.left)} y={px(rect.top)} width={px(rect.width())}
                height={px(rect.height())}
            />
        }
    });
    html! { <g>{ for lanes }</g> }
}

/// The styles make the other messages pale.
fn told_arrows(props: &SpacetimeProps, diagram: &Diagram) -> Html {
    let messages = props.told.as_deref().filter(|told| !told.is_empty());
    let Some(messages) = messages else { return Html::default() };
    let is_told = |arrow: &&Arrow| messages.iter().any(|message| message.id == arrow.message);
    let told = diagram.arrows.iter().filter(is_told).map(|told| arrow(&props.cluster, told));
    html! { <g class="arrows lit">{ draw_shapes(told.collect()) }</g> }
}
