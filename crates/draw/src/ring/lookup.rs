//! The keys that are named on the ring: those that are looked up, with their way clockwise to their
//! owner and their replicas, and all keys of a small ring.

use splitbrain_layout::internal::DISC_RADIUS;
use splitbrain_layout::label_placer::LabelPlacer;
use splitbrain_layout::ring::{Arc, point_of, turns};
use splitbrain_layout::{Point, Rect};
use splitbrain_presentation::ring_data::{KeyPath, RingKeys};
use splitbrain_sim::protocol::NodeId;
use yew::prelude::*;

use crate::cluster::shapes::path;
use crate::ring::change::removed_points;
use crate::ring::key_labels::{KEY_RADIUS, nearest_point, place_lookup, place_name};
use crate::ring::scene::{NAMED_KEYS_MAX, Scene};
use crate::ring::static_layer::{curve_of, owner_class};
use crate::svg::{circle, head, line, text};

/// The most lookups whose ways are drawn. More would cover each other.
const WAYS_MAX: usize = 3;

/// Draws the keys that are looked up, and names the others if they are few. The points of removed
/// nodes lie above the ways that pass them.
pub fn keys(scene: &Scene, paths: &[&KeyPath]) -> Html {
    let mut placer = scene.placer.clone();
    let spots = &scene.field.spots;
    if spots.len() <= NAMED_KEYS_MAX {
        spots.iter().for_each(|spot| placer.reserve(Rect::around(spot.at, 10.0, 10.0)));
    }
    let mut shapes: Vec<Html> = paths.iter().take(WAYS_MAX).map(|key| way(scene, key)).collect();
    shapes.extend(scene.buckets.is_none().then(|| removed_points(scene)));
    let is_alone = paths.len() == 1;
    shapes.extend(paths.iter().filter_map(|key| looked_up(scene, key, is_alone, &mut placer)));
    if let RingKeys::Each(keys) = &scene.of.view.picture.keys
        && keys.len() <= NAMED_KEYS_MAX
    {
        for (key, spot) in keys.iter().zip(spots) {
            if paths.iter().all(|path| path.name != key.name) {
                shapes.extend(small_name(scene, &key.name, spot.at, &mut placer));
            }
        }
    }
    html! { <g aria-hidden="true">{ for shapes }</g> }
}

/// The name of a key that is not looked up, with a leader if it can't stand next to its dot.
fn small_name(scene: &Scene, key: &str, dot: Point, placer: &mut LabelPlacer) -> Option<Html> {
    let label = place_name(scene, key, dot, placer)?;
    let nearest = nearest_point(label.rect, dot);
    Some(html! {
        <>
            if dot.distance(nearest) > KEY_RADIUS + 2.0 {
                { path("key-leader", line(dot, nearest)) }
            }
            { text(&label, classes!("amount", "key-name")) }
        </>
    })
}

/// Where a key is drawn, or would be if keys were drawn one by one.
fn key_place(scene: &Scene, key: &KeyPath) -> Option<Point> {
    let index = match &scene.of.view.picture.keys {
        RingKeys::Each(keys) => keys.iter().position(|known| known.name == key.name),
        RingKeys::Density(_) => None,
    };
    let map = &scene.of.map;
    match (index.and_then(|index| scene.field.spots.get(index)), &scene.buckets) {
        (Some(spot), _) => Some(spot.at),
        (None, Some(buckets)) => {
            let mouth = buckets.mouth(*key.replicas.first()?)?;
            Some(Point::new(mouth.x, mouth.y + 12.0))
        }
        (None, None) => Some(map.place(turns(key.position), map.radius - DISC_RADIUS - 10.0)),
    }
}

/// A key as a large dot, with its label if there is room for one.
fn looked_up(
    scene: &Scene,
    key: &KeyPath,
    is_alone: bool,
    placer: &mut LabelPlacer,
) -> Option<Html> {
    let dot = key_place(scene, key)?;
    let class = classes!("named-key", owner_class(*key.replicas.first()?));
    let mut shapes = Vec::new();
    if let Some(label) = place_lookup(scene, key, dot, is_alone, placer) {
        shapes.push(path("leader", line(dot, label.leader_end)));
        shapes.push(text(&label.title, classes!("amount")));
        for detail in &label.details {
            shapes.push(text(detail, classes!("amount", "key-detail")));
        }
    }
    shapes.push(path("load", circle(dot, KEY_RADIUS)));
    Some(html! { <g {class}>{ for shapes }</g> })
}

/// An arrow along the band from a key's position to its owner, and dashed ones on to its replicas.
fn way(scene: &Scene, key: &KeyPath) -> Html {
    let (map, points) = (&scene.of.map, &scene.of.view.picture.points);
    let (Some(dot), None) = (key_place(scene, key), &scene.buckets) else {
        return Html::default();
    };
    let start = turns(key.position);
    let clearance = if scene.of.has_discs { DISC_RADIUS + 2.0 } else { 0.0 };
    let (clearance, pixel) = (clearance / map.circumference(), 1.0 / map.circumference());
    let mut shapes = vec![path("onto", line(dot, map.place(start, map.radius)))];
    let mut from = start;
    for (nth, node) in key.replicas.iter().enumerate() {
        let Some(position) = point_of(points, key.position, *node) else { continue };
        let reached = start + turns(position.wrapping_sub(key.position));
        let to = reached - clearance;
        if to > from + 2.0 * pixel {
            let arc = Arc { from, to, owner: NodeId(0), fresh: false };
            let curve = curve_of(map, &arc, map.radius, 0.0);
            let [before, tip] = [to - 6.0 * pixel, to].map(|turn| map.place(turn, map.radius));
            shapes.push(path("halo", curve.clone()));
            shapes.push(path(if nth == 0 { "clockwise" } else { "clockwise further" }, curve));
            shapes.push(path("arrival", head(before, tip, 10.0)));
        }
        from = from.max(reached + clearance);
    }
    html! { <g class="lookup">{ for shapes }</g> }
}
