//! The moving parts of the diagram: the playhead, messages in flight, and the veil over the future.

use splitbrain_layout::Rect;
use splitbrain_layout::axes::Axes;
use splitbrain_layout::diagram::{Detail, Diagram, arrow_at};
use splitbrain_presentation::player::ClusterInfo;
use splitbrain_sim::time::Time;
use yew::prelude::*;

use crate::svg::{circle, hue_class, kind_of, line, px};

/// The plot before and after the playhead.
pub fn halves(axes: &Axes, time: Time) -> (Rect, Rect) {
    let plot = axes.plot();
    let now = axes.along(time).clamp(axes.start, axes.end);
    if axes.down {
        let past = Rect { bottom: now, top: plot.top - 4.0, ..plot };
        (past, Rect { top: now, ..plot })
    } else {
        let past = Rect { right: now, left: plot.left - 4.0, ..plot };
        (past, Rect { left: now, right: plot.right + 4.0, ..plot })
    }
}

pub fn clip(id: String, rect: &Rect) -> Html {
    html! {
        <clipPath {id}>
            <rect
                x={px(rect.left)} y={px(rect.top)} width={px(rect.width().max(0.0))}
                height={px(rect.height().max(0.0))}
            />
        </clipPath>
    }
}

/// Cuts off what lies before the beginning of a diagram that shows a later part of the run, because
/// it would cross the names of the lanes.
pub fn without_earlier(axes: &Axes, drawing: Html) -> Html {
    if axes.view.from == 0.0 {
        return drawing;
    }
    let shown = axes.rect((axes.start, axes.size.width), (0.0, axes.size.height));
    html! { <>{ clip("shown".into(), &shown) }<g clip-path="url(#shown)">{ drawing }</g></> }
}

/// The veil over what comes after the playhead, or the ground that hides it.
pub fn veil(rect: &Rect, is_hidden: bool) -> Html {
    let class = if is_hidden { "unseen" } else { "veil" };
    html! {
        <rect
            {class} x={px(rect.left)} y={px(rect.top)} width={px(rect.width().max(0.0))}
            height={px(rect.height().max(0.0))}
        />
    }
}

pub fn messages_in_flight(
    axes: &Axes,
    diagram: &Diagram,
    cluster: &ClusterInfo,
    time: Time,
) -> Html {
    if diagram.detail != Detail::Full || axes.along(time) > axes.end + 0.5 {
        return Html::default();
    }
    let dots = diagram.arrows.iter().filter_map(|arrow| {
        let at = arrow_at(arrow, time)?;
        let (hue, _) = kind_of(cluster, arrow.kind, arrow.term);
        let class = classes!("traveller", hue_class(hue));
        Some(html! { <path key={arrow.message} {class} d={circle(at, 4.0)} /> })
    });
    html! { <g>{ for dots }</g> }
}

/// The playhead: a line with a handle.
pub fn playhead(axes: &Axes, time: Time) -> Html {
    let now = axes.along(time);
    if now < axes.start - 0.5 || now > axes.end + 0.5 {
        return Html::default();
    }
    let foot = if axes.down { axes.size.width } else { axes.size.height - 6.0 };
    let (x, d) = if axes.down {
        (20.0, format!("M8 {}v12h7l6 -6l-6 -6z", px(now - 6.0)))
    } else {
        (22.0, format!("M{} 10h12v8l-6 6l-6 -6z", px(now - 6.0)))
    };
    html! {
        <g class="playhead">
            <path class="now" d={line(axes.place(now, x), axes.place(now, foot))} />
            <path class="grip" {d} />
        </g>
    }
}
