//! The moving layer of the cluster: messages in flight and running timers.

use splitbrain_layout::Point;
use splitbrain_layout::cluster_map::ClusterMap;
use splitbrain_layout::label_placer::LabelPlacer;
use splitbrain_layout::messages::{
    PlacedMessage, glyph_px, place_messages, timer_arc, timer_radius,
};
use splitbrain_presentation::picture::CROWD;
use splitbrain_presentation::player::{Glyph, InFlightMessage, Status};
use yew::prelude::*;

use crate::cluster::ClusterProps;
use crate::labels;
use crate::shapes::{Shape, class_if, draw_shapes};
use crate::svg::{
    at, circle, cross, glyph, head, hue_class, is_press, kind_of, line, polyline, px, screen, text,
};

const HIT: f64 = 12.0;
const HEAD: f64 = 9.0;

/// `element` is the drawing, in which a click on a crowd of messages is located.
pub fn flying(
    props: &ClusterProps,
    map: &ClusterMap,
    placer: LabelPlacer,
    element: &NodeRef,
) -> Html {
    let placed = place_messages(map, placer, &props.picture, props.still, props.selected_message);
    let all = placed.iter().filter_map(|spot| Some((spot, props.picture.flying.get(spot.index)?)));
    let is_crowd = props.picture.flying.len() > CROWD;
    let is_alone = |flying: &InFlightMessage| {
        !is_crowd
            || flying.delivered
            || flying.corrupt
            || props.selected_message == Some(flying.message)
    };
    let shown = all.clone().filter(|(_, flying)| is_alone(flying));
    let together: Vec<_> = all.filter(|(_, flying)| !is_alone(flying)).collect();
    let timers =
        props.cluster.nodes.iter().zip(&props.picture.nodes).filter_map(|(member, look)| {
            let left = look.timer.filter(|_| look.status != Status::Crashed)?;
            let [from, to] = timer_arc(map, member.id, left)?;
            let (radius, large) = (px(timer_radius(map)), u8::from(left > 0.5));
            let d = format!("M{}A{radius} {radius} 0 {large} 1 {}", at(from), at(to));
            Some(html! { <path key={format!("t{}", member.id.0)} class="timer" {d} /> })
        });
    let trails = shown.clone().map(|(spot, flying)| trail(props, spot, flying));
    let glyphs = shown.map(|(spot, flying)| message(props, map, spot, flying));
    html! {
        <>
            <g>{ for timers }</g>
            if is_crowd {
                { crowd(props, map, &together, element) }
            }
            <g>{ for trails }</g>
            <g>{ for glyphs }</g>
        </>
    }
}

/// A crowd of messages: those that look alike are one path, and a click means the nearest.
fn crowd(
    props: &ClusterProps,
    map: &ClusterMap,
    messages: &[(&PlacedMessage, &InFlightMessage)],
    element: &NodeRef,
) -> Html {
    let half = glyph_px(map, &props.picture);
    let (mut trails, mut signs) = (Vec::new(), Vec::new());
    for (spot, flying) in messages {
        let (hue, shape) = kind_of(&props.cluster, flying.kind, flying.term);
        let (look, class, outline) = match shape {
            _ if flying.lost => ("", "cross", cross(spot.at, half)),
            _ if flying.waiting => ("waiting", "glyph", glyph(shape, spot.at, half)),
            _ => (class_if(shape == Glyph::Ring, "ring"), "glyph", glyph(shape, spot.at, half)),
        };
        let mut trail = Shape::new(&["trail", hue_class(hue)]);
        trail.add("", line(spot.trail.0, spot.trail.1));
        trails.push(trail);
        let mut sign = Shape::new(&[hue_class(hue), look]);
        sign.add(class, outline);
        signs.push(sign);
    }
    let places: Vec<_> = messages.iter().map(|(spot, flying)| (spot.at, flying.message)).collect();
    let (surface, element) = (props.surface.clone(), element.clone());
    let on_message = props.on_message.clone();
    let onclick = move |event: MouseEvent| {
        let local = surface.local(&element, &event);
        let distance = |at: Point| at.distance(Point::new(local.x, local.y)) as u32;
        if let Some((_, id)) = places.iter().min_by_key(|(at, _)| distance(*at)) {
            on_message.emit((*id, Some(screen(&event))));
        }
    };
    html! { <g class="together" {onclick}>{ draw_shapes(trails) }{ draw_shapes(signs) }</g> }
}

fn trail(props: &ClusterProps, spot: &PlacedMessage, flying: &InFlightMessage) -> Html {
    let (from, to) = spot.trail;
    let (hue, _) = kind_of(&props.cluster, flying.kind, flying.term);
    let class = classes!(
        "trail",
        hue_class(hue),
        flying.delayed.then_some("delayed"),
        flying.duplicate.then_some("twin"),
        flying.delivered.then_some("delivered")
    );
    let whole = (props.still || flying.delivered) && !flying.lost && from != to;
    html! {
        <g key={flying.message} {class}>
            <path d={line(from, to)} />
            if whole {
                <path class="head" d={head(from, to, HEAD)} />
            }
        </g>
    }
}

fn message(
    props: &ClusterProps,
    map: &ClusterMap,
    spot: &PlacedMessage,
    flying: &InFlightMessage,
) -> Html {
    let id = flying.message;
    let (hue, shape) = kind_of(&props.cluster, flying.kind, flying.term);
    let half = glyph_px(map, &props.picture);
    let selected = props.selected_message == Some(id);
    let class = classes!(
        "message",
        hue_class(hue),
        (shape == Glyph::Ring).then_some("ring"),
        flying.waiting.then_some("waiting"),
        flying.lost.then_some("lost")
    );
    let (on_click, on_key) = (props.on_message.clone(), props.on_message.clone());
    html! {
        <g
            key={id} {class} role="button" tabindex="0"
            aria-label={labels::message(&props.cluster, flying, props.lang)}
            aria-pressed={selected.to_string()}
            onclick={move |event: MouseEvent| on_click.emit((id, Some(screen(&event))))}
            onkeydown={move |event: KeyboardEvent| {
                if is_press(&event) {
                    on_key.emit((id, None));
                }
            }}
        >
            <circle class="hit" cx={px(spot.at.x)} cy={px(spot.at.y)} r={px(HIT)} />
            <circle class="focus" cx={px(spot.at.x)} cy={px(spot.at.y)} r={px(half + 6.0)} />
            if flying.lost {
                <path class="cross" d={cross(spot.at, half * 0.85)} />
            } else {
                <path class="glyph" d={glyph(shape, spot.at, half)} />
            }
            if flying.duplicate {
                <path class="twin-ring" d={circle(spot.at, half + 3.5)} />
            }
            if flying.corrupt && !flying.lost {
                <path class="corrupt" d={zigzag(spot.at, half)} />
            }
            if selected {
                <path class="chosen" d={circle(spot.at, half + 5.0)} />
            }
            if let Some(label) = &spot.label {
                { text(label, classes!("message-label")) }
            }
        </g>
    }
}

/// A zigzag line through the sign of a damaged message.
fn zigzag(centre: Point, half: f64) -> String {
    let p = |dx: f64, dy: f64| Point::new(centre.x + dx * half, centre.y + dy * half);
    polyline(&[p(0.3, -1.5), p(-0.4, -0.3), p(0.4, 0.3), p(-0.3, 1.5)])
}
