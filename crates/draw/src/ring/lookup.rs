//! The keys that are named on the ring: those that are looked up, with their way clockwise to their
//! owner and their replicas, and all keys of a small ring.

use splitbrain_base::text;
use splitbrain_layout::internal::DISC_RADIUS;
use splitbrain_layout::label_placer::{Anchor, Label, LabelPlacer};
use splitbrain_layout::ring::{Arc, point_of, turns};
use splitbrain_layout::{Point, Rect};
use splitbrain_presentation::ring_data::{KeyPath, RingKeys};
use splitbrain_sim::protocol::NodeId;
use yew::prelude::*;

use crate::cluster::shapes::path;
use crate::ring::change::removed_points;
use crate::ring::scene::{NAMED_KEYS_MAX, Scene};
use crate::ring::static_layer::{curve_of, owner_class};
use crate::ring_labels::name;
use crate::svg::{circle, head, line, text};

/// The most lookups whose ways are drawn. More would cover each other.
const WAYS_MAX: usize = 3;
/// The most characters of a key's name in the picture.
const NAME_CHARS_MAX: usize = 18;
const KEY_RADIUS: f64 = 7.0;
/// The number of a label's places that touch its dot.
const PLACES_BESIDE: usize = 3;
/// The least radius of a ring in which a key's label has several lines.
const DETAILS_RADIUS_MIN: f64 = 80.0;
const FONT_PX: f64 = 14.0;
const LINE_PX: f64 = 15.0;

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
    let label = placer.place(places(scene, key, dot, 12.0, 1))?;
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

fn nearest_point(Rect { left, top, right, bottom }: Rect, to: Point) -> Point {
    Point::new(to.x.max(left).min(right), to.y.max(top).min(bottom))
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

/// The places for a label of so many lines beside a dot, first on the side that faces the centre.
/// Each has the box of all lines, and the baseline of the first.
fn places(scene: &Scene, widest: &str, dot: Point, font: f64, lines: u8) -> Vec<Label> {
    let below = LINE_PX * f64::from(lines - 1);
    let size = Label::new(widest, dot, Anchor::Middle, font).rect;
    let inward = match scene.buckets {
        Some(_) => Point::new(1.0, 0.0),
        None => dot.direction(scene.of.map.centre),
    };
    let sideways = inward.turned();
    let between = |sign: f64| {
        let sum = inward.along(sideways, sign);
        Point::default().direction(sum)
    };
    let mut places = Vec::new();
    for depth in [KEY_RADIUS + 1.0, 24.0, 42.0] {
        for way in [inward, between(1.0), between(-1.0)] {
            let reach = (way.x.abs() * size.width() + way.y.abs() * (size.height() + below)) / 2.0;
            let middle = dot.along(way, depth + reach);
            let at = Point::new(middle.x, middle.y + 0.36 * font - below / 2.0);
            let mut label = Label::new(widest, at, Anchor::Middle, font);
            label.rect.bottom += below;
            places.push(label);
        }
    }
    places
}

/// The positions outside the ring at which to try a key's name, the nearest to the ring first.
fn places_outside(scene: &Scene, words: &str, dot: Point) -> Vec<Label> {
    let map = &scene.of.map;
    let size = Label::new(words, dot, Anchor::Middle, FONT_PX).rect;
    let outward = map.centre.direction(dot);
    let mut places = Vec::new();
    for depth in [4.0, 22.0, 40.0] {
        for sideways in [0.0, 0.25, -0.25, 0.5, -0.5] {
            let way = Point::default().direction(outward.along(outward.turned(), sideways));
            let reach = (way.x.abs() * size.width() + way.y.abs() * size.height()) / 2.0;
            let middle = map.centre.along(way, map.radius + map.band + depth + reach);
            let at = Point::new(middle.x, middle.y + 0.36 * FONT_PX);
            places.push(Label::new(words, at, Anchor::Middle, FONT_PX));
        }
    }
    places
}

/// A key as a large dot with its name and its owner. Its details, which it has only if it is alone
/// and there is room, are its position and its other replicas. One of several may lack its name.
fn looked_up(
    scene: &Scene,
    key: &KeyPath,
    is_alone: bool,
    placer: &mut LabelPlacer,
) -> Option<Html> {
    let has_details = is_alone && scene.of.map.radius >= DETAILS_RADIUS_MIN;
    let (dot, (owner, others)) = (key_place(scene, key)?, key.replicas.split_first()?);
    let cluster = &scene.of.cluster;
    let mut shown: String = key.name.chars().take(NAME_CHARS_MAX).collect();
    if shown.len() < key.name.len() {
        shown.push('…');
    }
    let mut first = format!("{shown} → {}", name(cluster, *owner));
    let mut details = Vec::new();
    if has_details && scene.buckets.is_none() {
        details.push(text!(scene.of.lang, "at {:08x}", "位于 {:08x}", key.position));
    }
    if has_details && !others.is_empty() {
        let others: Vec<&str> = others.iter().map(|node| name(cluster, *node)).collect();
        details.push(text!(scene.of.lang, "also on {}", "副本在 {}", others.join(", ")));
    }
    let widest = details.iter().chain([&first]).max_by_key(|line| line.chars().count())?;
    let mut whole = places(scene, widest, dot, FONT_PX, 1 + details.len() as u8);
    // Among other names, one that stood apart from its dot would seem to be another key's.
    let is_among_names = scene.field.spots.len() <= NAMED_KEYS_MAX;
    if is_among_names {
        whole.truncate(PLACES_BESIDE);
    }
    let mut label = placer.place(whole);
    let mut is_outside = false;
    if label.is_none() {
        details.clear();
        if is_among_names {
            first = shown;
        }
        let places = places(scene, &first, dot, FONT_PX, 1);
        label = placer.place(places.clone());
        if label.is_none() && scene.buckets.is_none() {
            label = placer.place(places_outside(scene, &first, dot));
            is_outside = label.is_some();
        }
        // A single key has its name even over other text.
        if label.is_none() && is_alone {
            label = places.into_iter().next();
        }
    }
    let class = classes!("named-key", owner_class(*owner));
    let disc = path("load", circle(dot, KEY_RADIUS));
    let Some(label) = label else { return Some(html! { <g {class}>{ disc }</g> }) };
    let leader_end = match is_outside {
        true => nearest_point(label.rect, dot),
        false => dot.towards(label.rect.centre(), 0.5),
    };
    let lines = details.iter().zip(1_u8..).map(|(words, nth)| {
        let at = Point::new(label.at.x, label.at.y + LINE_PX * f64::from(nth));
        text(&Label::new(words, at, Anchor::Middle, 12.0), classes!("amount", "key-detail"))
    });
    Some(html! {
        <g {class}>
            { path("leader", line(dot, leader_end)) }
            { text(&Label::new(&first, label.at, Anchor::Middle, FONT_PX), classes!("amount")) }
            { for lines }
            { disc }
        </g>
    })
}

/// An arrow along the band from a key's position to its owner, and dashed ones on to its replicas.
fn way(scene: &Scene, key: &KeyPath) -> Html {
    let (map, points) = (&scene.of.map, &scene.of.view.picture.points);
    let Some(dot) = key_place(scene, key).filter(|_| scene.buckets.is_none()) else {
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
