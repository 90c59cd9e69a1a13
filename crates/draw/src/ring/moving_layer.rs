//! The moving layer of the ring: keys in transfer, messages, the selected key with its replicas,
//! the keys that the note names, and the arc under the pointer.

use splitbrain_layout::label_placer::{Anchor, Label, LabelPlacer};
use splitbrain_layout::ring::{Arc, Hit, dress, point_of, range, turns};
use splitbrain_layout::ring_moves::{Curve, MoveLine, move_lines, replica_lines};
use splitbrain_layout::{Point, Rect};
use splitbrain_presentation::player::{InFlightMessage, Picture};
use splitbrain_presentation::ring_data::{KeyPath, RingKeys};
use splitbrain_sim::protocol::NodeId;
use yew::prelude::*;

use crate::ring::buckets::walls;
use crate::ring::scene::Scene;
use crate::ring::static_layer::curve_of;
use crate::ring::{RingProps, gliding};
use crate::ring_labels::{self, name};
use crate::svg::{at, circle, cross, head, hue_class, line, px, text};

/// The number of transfers up to which each has a label.
const LABELS_MAX: usize = 12;
/// The number of arcs of one message up to which each is drawn.
const DRAWN_MAX: usize = 200;
/// The number of other messages up to which each is drawn.
const MESSAGES_MAX: usize = 40;
/// How far a message on a cut link gets: at most this share of its way, and of the ring's radius.
const CUT_REACH: f64 = 0.35;

/// The shapes of the layer, and the dots that the compositor moves above it.
pub fn layers(props: &RingProps, scene: &Scene, hover: Hit) -> (Html, Html) {
    let mut placer = scene.nodes.placer.clone();
    for rect in scene.buckets.iter().flat_map(|buckets| &buckets.rects).take(64) {
        placer.reserve(Rect::new(rect.left, rect.top - 18.0, rect.width(), 18.0));
    }
    if props.path.is_some() || !props.named_keys.is_empty() {
        scene.owners.iter().for_each(|owner| placer.reserve(owner.label.rect));
    }
    let followed = props.path.as_deref().map(|path| replicas(props, scene, path, &mut placer));
    let is_other = |key: &&KeyPath| props.path.as_ref().is_none_or(|path| path.name != key.name);
    let keys = props.path.as_deref().into_iter().chain(props.named_keys.iter().filter(is_other));
    let keys: Vec<Html> = keys.filter_map(|key| named_key(scene, key, &mut placer)).collect();
    let moves = transfers(props, &props.cluster_picture, scene);
    let has_labels = moves.len() <= LABELS_MAX;
    let with_label = |moving: MoveLine| {
        let words =
            has_labels.then(|| ring_labels::replicas(u64::from(moving.transfer.keys), props.lang));
        let label =
            words.and_then(|words| placer.place(around(&words, moving.at, moving.half, 12.0)));
        (moving, label)
    };
    let moves: Vec<_> = moves.into_iter().take(DRAWN_MAX).map(with_label).collect();
    let dots = moves.iter().map(|(moving, label)| transfer(props, moving, label.as_ref()));
    let messages = props.cluster_picture.flying.iter().filter_map(|it| message(props, scene, it));
    let shapes = html! {
        <>
            { under_pointer(scene, hover) }
            <g>{ for messages.take(MESSAGES_MAX) }</g>
            <g>{ for dots }</g>
            <g class="followed">{ followed }{ for keys }</g>
        </>
    };
    let gliding = props.glide.as_ref().map(|glide| gliding::dots(glide, props, scene, &moves));
    (shapes, gliding.unwrap_or_default())
}

pub fn is_cut(props: &RingProps, flying: &InFlightMessage) -> bool {
    props.cluster_picture.cuts.binary_search(&(flying.from, flying.to)).is_ok()
}

/// The keys on their way. Those on a cut link are drawn like any message that will be lost.
pub fn transfers(props: &RingProps, picture: &Picture, scene: &Scene) -> Vec<MoveLine> {
    let fraction = |message: u32| {
        let flying = picture.flying.iter().find(|it| it.message == message)?;
        (!is_cut(props, flying)).then_some(flying.fraction)
    };
    let mut moves = move_lines(&scene.of.map, &scene.of.picture, &props.transfers, fraction);
    if scene.buckets.is_some() {
        // Without a ring the keys of one message have no arcs of their own.
        moves.dedup_by(|next, first| {
            let is_same = next.transfer.message == first.transfer.message;
            first.transfer.keys += if is_same { next.transfer.keys } else { 0 };
            is_same
        });
        for moving in &mut moves {
            let (transfer, share) = (moving.transfer, fraction(moving.transfer.message));
            moving.curve = way(scene, transfer.from, transfer.to).unwrap_or(moving.curve);
            moving.at = moving.curve.at(share.map_or(0.0, f64::from));
        }
    }
    moves
}

/// The way between two nodes: straight across the ring, or in a bow between two buckets.
fn way(scene: &Scene, from: NodeId, to: NodeId) -> Option<Curve> {
    let map = &scene.of.map;
    let at_point = |node: NodeId| {
        let position = point_of(&scene.of.picture.points, 0, node)?;
        Some(map.place(turns(position), map.radius - map.band / 2.0 - 3.0))
    };
    let [from, to] = [from, to].map(|node| scene.port(node).or_else(|| at_point(node)));
    let (from, to) = (from?, to?);
    let middle = from.towards(to, 0.5);
    let sag = if scene.buckets.is_some() { (from.distance(to) * 0.3).min(70.0) } else { 0.0 };
    Some(Curve { from, bend: Point::new(middle.x, middle.y + sag), to })
}

/// The way of a request or reply, or of any message on a cut link, and the share of it that the
/// message has travelled. On a cut link it stops short.
pub fn course(props: &RingProps, scene: &Scene, flying: &InFlightMessage) -> Option<(Curve, f64)> {
    let is_cut = is_cut(props, flying);
    let kind = props.cluster.message_kinds.get(usize::from(flying.kind))?;
    let is_transfer = || props.transfers.iter().any(|it| it.message == flying.message);
    if !is_cut && (kind.is_background || is_transfer()) || flying.from == flying.to {
        return None;
    }
    let curve = way(scene, flying.from, flying.to)?;
    let reach = CUT_REACH * (scene.of.map.radius / curve.from.distance(curve.to).max(1.0)).min(1.0);
    let share = match is_cut {
        true if flying.lost => reach,
        true if props.still => reach / 2.0,
        true => reach * f64::from(flying.fraction),
        false if props.still && !flying.lost => 1.0,
        false => f64::from(flying.fraction),
    };
    Some((curve, share))
}

fn message(props: &RingProps, scene: &Scene, flying: &InFlightMessage) -> Option<Html> {
    let (curve, share) = course(props, scene, flying)?;
    let is_cut = is_cut(props, flying);
    let done = Curve { bend: curve.from.towards(curve.bend, share), to: curve.at(share), ..curve };
    Some(html! {
        <g class={classes!("message", is_cut.then_some("doomed"))}>
            <path class="way" d={quadratic(&done)} />
            if flying.lost {
                <path class="cross" d={cross(done.to, 5.0)} />
            } else if props.still && !is_cut {
                <path class="load" d={head(curve.at(0.9), curve.to, 9.0)} />
            } else if props.glide.is_none() {
                { message_dot(done.to) }
            }
        </g>
    })
}

pub fn message_dot(at: Point) -> Html {
    html! { <path class="load" d={circle(at, 4.0)} /> }
}

fn quadratic(curve: &Curve) -> String {
    format!("M{}Q{} {}", at(curve.from), at(curve.bend), at(curve.to))
}

pub fn transfer_class(moving: &MoveLine) -> Classes {
    classes!("transfer", hue_class(dress(moving.transfer.to).hue))
}

fn transfer(props: &RingProps, moving: &MoveLine, label: Option<&Label>) -> Html {
    html! {
        <g class={transfer_class(moving)}>
            <path class="way" d={quadratic(&moving.curve)} />
            if props.glide.is_none() {
                { transfer_dot(props, moving, label) }
            }
        </g>
    }
}

pub fn transfer_dot(props: &RingProps, moving: &MoveLine, label: Option<&Label>) -> Html {
    let curve = &moving.curve;
    html! {
        <>
            if props.still {
                <path class="head" d={head(curve.at(0.9), curve.to, 9.0)} />
            } else {
                <path class="load" d={circle(moving.at, moving.half)} />
            }
            if let Some(label) = label {
                { text(label, classes!("amount")) }
            }
        </>
    }
}

/// The places for a label around a dot: right, left, below and above.
fn around(words: &str, dot: Point, half: f64, font: f64) -> [Label; 4] {
    let beside = |dx: f64, dy: f64, anchor: Anchor| {
        Label::new(words, Point::new(dot.x + dx, dot.y + dy + 4.0), anchor, font)
    };
    let aside = half + 4.0;
    [
        beside(aside, 0.0, Anchor::Start),
        beside(-aside, 0.0, Anchor::End),
        beside(0.0, aside + 7.0, Anchor::Middle),
        beside(0.0, -aside - 7.0, Anchor::Middle),
    ]
}

fn under_pointer(scene: &Scene, hover: Hit) -> Html {
    let (map, points) = (&scene.of.map, &scene.of.picture.points);
    let d = match (hover, &scene.buckets) {
        (Hit::Nothing, _) => None,
        (Hit::Arc(index), Some(buckets)) => {
            buckets.rects.get(points[index].owner.index()).map(walls)
        }
        (Hit::Arc(index), None) => {
            let (from, to) = range(points, index);
            let (from, mut to) = (turns(from), turns(to));
            if to <= from {
                to += 1.0;
            }
            let arc = Arc { from, to, owner: points[index].owner, fresh: false };
            Some(curve_of(map, &arc, map.radius - map.band / 2.0 - 2.5, 0.0))
        }
        (Hit::Key(index), _) => scene.field.spots.get(index).map(|spot| circle(spot.at, 6.0)),
    };
    d.map_or_else(Html::default, |d| html! { <path class="under-pointer" {d} /> })
}

/// Where a key is drawn, or would be if keys were drawn one by one.
fn key_place(scene: &Scene, key: &KeyPath) -> Option<Point> {
    let index = match &scene.of.picture.keys {
        RingKeys::Each(keys) => keys.iter().position(|known| known.name == key.name),
        RingKeys::Density(_) => None,
    };
    let map = &scene.of.map;
    match (index.and_then(|index| scene.field.spots.get(index)), &scene.buckets) {
        (Some(spot), _) => Some(spot.at),
        (None, Some(buckets)) => Some(buckets.rects.get(key.replicas.first()?.index())?.centre()),
        (None, None) => Some(map.place(turns(key.position), map.radius - map.band / 2.0 - 9.0)),
    }
}

/// A key as a large dot in its owner's colour, with its name on the side that faces the centre.
fn named_key(scene: &Scene, key: &KeyPath, placer: &mut LabelPlacer) -> Option<Html> {
    let (spot, centre) = (key_place(scene, key)?, scene.of.map.centre);
    let inward = spot.direction(centre);
    let at_depth = |depth: f64| {
        let size = Label::new(&key.name, spot, Anchor::Middle, 14.0).rect;
        let reach = (inward.x.abs() * size.width() + inward.y.abs() * size.height()) / 2.0;
        let middle = spot.along(inward, depth + reach);
        Label::new(&key.name, Point::new(middle.x, middle.y + 4.5), Anchor::Middle, 14.0)
    };
    let spots = [12.0, 30.0].map(at_depth).into_iter().chain(around(&key.name, spot, 8.0, 14.0));
    let label = placer.place(spots);
    let hue = key.replicas.first().map(|owner| hue_class(dress(*owner).hue));
    Some(html! {
        <g class={classes!("named-key", hue)}>
            if let Some(label) = &label {
                <path class="way" d={line(spot, spot.towards(label.rect.centre(), 0.5))} />
                { text(label, classes!("amount")) }
            }
            <path class="load" d={circle(spot, 7.0)} />
        </g>
    })
}

/// Lines from the selected key to its replicas, numbered in the order of its preference list.
fn replicas(props: &RingProps, scene: &Scene, path: &KeyPath, placer: &mut LabelPlacer) -> Html {
    let Some(from) = key_place(scene, path) else { return Html::default() };
    let lines = replica_lines(&scene.of.map, &scene.of.picture, path);
    let shown = lines.into_iter().enumerate().map(|(index, (node, curve))| {
        let curve = match scene.buckets.as_ref().and_then(|buckets| buckets.mouth(node)) {
            Some(Point { x, y }) => {
                let to = Point::new(x, y + 8.0);
                Curve { from, bend: from.towards(to, 0.5), to }
            }
            None => Curve { from, ..curve },
        };
        let tag = curve.at(0.88);
        let hue = hue_class(dress(node).hue);
        placer.reserve(Rect::around(tag, 20.0, 20.0));
        html! {
            <g class={classes!("replica", hue, (index == 0).then_some("first"))}>
                <path class="way" d={quadratic(&curve)} />
                <circle cx={px(tag.x)} cy={px(tag.y)} r="9" />
                <text x={px(tag.x)} y={px(tag.y + 4.0)} text-anchor="middle">{ index + 1 }</text>
                <title>{ name(&props.cluster, node) }</title>
            </g>
        }
    });
    html! { { for shown } }
}
