//! The ring's messages and transfers while the compositor moves them.

use splitbrain_layout::Point;
use splitbrain_layout::label_placer::Label;
use splitbrain_layout::ring_moves::MoveLine;
use splitbrain_presentation::player::Picture;
use yew::prelude::*;

use crate::glide::{self, Glide};
use crate::ring::RingProps;
use crate::ring::moving_layer::{
    course, is_cut, message_dot, transfer_class, transfer_dot, transfers,
};
use crate::ring::scene::Scene;

/// The width of a message's way, as in `ring.css`.
const WAY_PX: f64 = 1.4;

pub fn dots(
    glide: &Glide,
    props: &RingProps,
    scene: &Scene,
    moves: &[(MoveLine, Option<Label>)],
) -> Html {
    let pictures = glide.pictures(&props.cluster_picture);
    let mut marks = messages(glide, props, scene, &pictures);
    let lines: Vec<_> = pictures.iter().map(|picture| transfers(props, picture, scene)).collect();
    for (index, (moving, label)) in moves.iter().enumerate() {
        let places = lines.iter().filter_map(|lines| Some(lines.get(index)?.at));
        let places: Vec<Point> = places.collect();
        let label = label.clone().map(|it| Label { at: it.at.along(moving.at, -1.0), ..it });
        let dot =
            transfer_dot(props, &MoveLine { at: Point::default(), ..*moving }, label.as_ref());
        let shapes = html! { <g class={transfer_class(moving)} aria-hidden="true">{ dot }</g> };
        marks.push(glide.mark(format!("transfer {index}"), &places, shapes));
    }
    glide::layer(marks)
}

fn messages(glide: &Glide, props: &RingProps, scene: &Scene, pictures: &[Picture]) -> Vec<Html> {
    let mut marks = Vec::new();
    for (index, flying) in props.cluster_picture.flying.iter().enumerate() {
        let place = |picture: &Picture| {
            let (curve, share) = course(props, scene, &picture.flying[index])?;
            (!flying.lost).then(|| curve.at(share))
        };
        let Some(places) = pictures.iter().map(place).collect::<Option<Vec<_>>>() else { continue };
        let (id, class) = (flying.message, classes!(is_cut(props, flying).then_some("doomed")));
        marks.push(glide.tail(format!("way {id}"), &places, class, WAY_PX));
        let dot = html! { <g class="message">{ message_dot(Point::default()) }</g> };
        marks.push(glide.mark(format!("message {id}"), &places, dot));
    }
    marks
}
