//! The ring in the page: its picture, with the nodes' stage and the controls in their rooms.

use splitbrain_layout::{Rect, Size};
use yew::functional::Hook;
use yew::prelude::*;

use crate::memo::memo_with_hooks;
use crate::ring::frame::{Contents, Frame};
use crate::ring::marks::Motion;
use crate::ring::{RingProps, ring};
use crate::surface::use_size;
use crate::svg::px;

/// The width and height in px until the element is measured.
const SIZE: (f64, f64) = (786.0, 420.0);

#[derive(PartialEq)]
pub struct BoardProps {
    pub ring: RingProps,
    pub contents: Contents,
    pub nodes: Html,
    pub field: Html,
    pub slider: Html,
    /// Reduced motion: a change is shown at its end.
    pub still: bool,
}

pub fn board(props: BoardProps) -> Html {
    memo_with_hooks("ring-board".into(), |props, ctx| use_board(props).run(ctx), props)
}

#[hook]
fn use_board(props: &BoardProps) -> Html {
    let element = use_node_ref();
    let (width, height) = use_size(&props.ring.surface, &element, SIZE);
    let least = props.contents.least_height_in_page(width);
    let frame = Frame::new(&props.contents, Size::new(width, height.max(least)));

    // The change with which a link opens is not news.
    let change = props.ring.source.view.change_id;
    let first = use_memo((), |()| change);
    let is_animated = !props.still && change.is_some() && change != *first;
    let motion = if is_animated { Motion::Animated } else { Motion::Still };

    html! {
        <div
            ref={element} class={classes!("ring-board", is_animated.then_some("changing"))}
            style={format!("min-height:{}px", px(least))}
        >
            { ring(props.ring.clone(), frame, motion) }
            { part("ring-control", &frame.field, &props.field) }
            { part("ring-nodes", &frame.rows, &props.nodes) }
            { part("ring-control", &frame.slider, &props.slider) }
        </div>
    }
}

fn part(class: &'static str, room: &Rect, content: &Html) -> Html {
    if room.height() == 0.0 {
        return Html::default();
    }
    let [left, top, width, height] = [room.left, room.top, room.width(), room.height()].map(px);
    let style = format!("left:{left}px;top:{top}px;width:{width}px;height:{height}px");
    html! { <div {class} {style}>{ content.clone() }</div> }
}
