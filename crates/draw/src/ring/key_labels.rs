//! The words and positions of the labels of keys on the ring.

use splitbrain_base::text;
use splitbrain_layout::label_placer::{Anchor, Label, LabelPlacer};
use splitbrain_layout::{Point, Rect};
use splitbrain_presentation::ring_data::KeyPath;

use crate::ring::scene::{NAMED_KEYS_MAX, Scene};
use crate::ring_labels::name;

/// The radius of the dot of a key that is looked up.
pub const KEY_RADIUS: f64 = 7.0;
/// The most characters of a key's name in the picture.
const NAME_CHARS_MAX: usize = 18;
/// The number of a label's places that touch its dot.
const PLACES_BESIDE: usize = 3;
/// The least radius of a ring in which a key's label has several lines.
const DETAILS_RADIUS_MIN: f64 = 80.0;
const FONT_PX: f64 = 14.0;
const SMALL_FONT_PX: f64 = 12.0;
const LINE_PX: f64 = 15.0;

/// The label of a key that is looked up.
pub struct LookupLabel {
    /// The first line: the key's name, usually with its owner.
    pub title: Label,
    /// The further lines: the key's position and its other replicas.
    pub details: Vec<Label>,
    /// The end of the line from the key's dot to its label.
    pub leader_end: Point,
}

/// Places the name of a key that is not looked up.
pub fn place_name(scene: &Scene, key: &str, dot: Point, placer: &mut LabelPlacer) -> Option<Label> {
    placer.place(places_inside(scene, key, dot, SMALL_FONT_PX, 1))
}

/// Places the label of a key that is looked up. With less room it loses its details, and then moves
/// outside the ring. With none, a key that `is_alone` is named over other text, and others are not.
pub fn place_lookup(
    scene: &Scene,
    key: &KeyPath,
    dot: Point,
    is_alone: bool,
    placer: &mut LabelPlacer,
) -> Option<LookupLabel> {
    let short_name = shortened(&key.name);
    let title = format!("{short_name} → {}", name(&scene.of.cluster, *key.replicas.first()?));
    let has_details = is_alone && scene.of.map.radius >= DETAILS_RADIUS_MIN;
    let details = if has_details { details(scene, key) } else { Vec::new() };
    let widest = details.iter().chain([&title]).max_by_key(|line| line.chars().count())?;
    let mut places = places_inside(scene, widest, dot, FONT_PX, 1 + details.len() as u8);
    // Among other names, one that stood apart from its dot would seem to be another key's.
    let is_among_names = scene.field.spots.len() <= NAMED_KEYS_MAX;
    if is_among_names {
        places.truncate(PLACES_BESIDE);
    }
    if let Some(place) = placer.place(places) {
        return Some(label_inside(&place, dot, &title, &details));
    }

    let title = if is_among_names { short_name } else { title };
    let places = places_inside(scene, &title, dot, FONT_PX, 1);
    if let Some(place) = placer.place(places.clone()) {
        return Some(label_inside(&place, dot, &title, &[]));
    }
    if scene.buckets.is_none()
        && let Some(title) = placer.place(places_outside(scene, &title, dot))
    {
        let leader_end = nearest_point(title.rect, dot);
        return Some(LookupLabel { title, details: Vec::new(), leader_end });
    }
    if is_alone { Some(label_inside(places.first()?, dot, &title, &[])) } else { None }
}

/// The point of a rectangle that is nearest to another point.
pub fn nearest_point(Rect { left, top, right, bottom }: Rect, to: Point) -> Point {
    Point::new(to.x.max(left).min(right), to.y.max(top).min(bottom))
}

fn shortened(name: &str) -> String {
    let mut short: String = name.chars().take(NAME_CHARS_MAX).collect();
    if short.len() < name.len() {
        short.push('…');
    }
    short
}

fn details(scene: &Scene, key: &KeyPath) -> Vec<String> {
    let mut lines = Vec::new();
    if scene.buckets.is_none() {
        lines.push(text!(scene.of.lang, "at {:08x}", "位于 {:08x}", key.position));
    }
    let cluster = &scene.of.cluster;
    let others: Vec<&str> = key.replicas.iter().skip(1).map(|node| name(cluster, *node)).collect();
    if !others.is_empty() {
        lines.push(text!(scene.of.lang, "also on {}", "副本在 {}", others.join(", ")));
    }
    lines
}

fn label_inside(place: &Label, dot: Point, title: &str, details: &[String]) -> LookupLabel {
    let mut lines = Vec::new();
    for (words, nth) in details.iter().zip(1_u8..) {
        let at = Point::new(place.at.x, place.at.y + LINE_PX * f64::from(nth));
        lines.push(Label::new(words, at, Anchor::Middle, SMALL_FONT_PX));
    }
    LookupLabel {
        title: Label::new(title, place.at, Anchor::Middle, FONT_PX),
        details: lines,
        leader_end: dot.towards(place.rect.centre(), 0.5),
    }
}

/// The places for a label of so many lines beside a dot, first on the side that faces the centre.
fn places_inside(scene: &Scene, widest: &str, dot: Point, font: f64, lines: u8) -> Vec<Label> {
    let inward = match scene.buckets {
        Some(_) => Point::new(1.0, 0.0),
        None => dot.direction(scene.of.map.centre),
    };
    let mut places = Vec::new();
    for gap in [KEY_RADIUS + 1.0, 24.0, 42.0] {
        for slope in [0.0, 1.0, -1.0] {
            places.push(place_along(widest, font, lines, dot, veered(inward, slope), gap));
        }
    }
    places
}

/// The places for a key's name outside the ring, the nearest to the ring first.
fn places_outside(scene: &Scene, words: &str, dot: Point) -> Vec<Label> {
    let map = &scene.of.map;
    let outward = map.centre.direction(dot);
    let mut places = Vec::new();
    for depth in [4.0, 22.0, 40.0] {
        for slope in [0.0, 0.25, -0.25, 0.5, -0.5] {
            let gap = map.radius + map.band + depth;
            places.push(place_along(words, FONT_PX, 1, map.centre, veered(outward, slope), gap));
        }
    }
    places
}

/// A unit vector that deviates from `way` by an angle whose tangent is `slope`.
fn veered(way: Point, slope: f64) -> Point {
    Point::default().direction(way.along(way.turned(), slope))
}

/// A label whose box begins `gap` pixels from a point, in the direction `way`. It has the box of
/// all its lines, and the baseline of the first.
fn place_along(widest: &str, font: f64, lines: u8, from: Point, way: Point, gap: f64) -> Label {
    let below = LINE_PX * f64::from(lines - 1);
    let size = Label::new(widest, from, Anchor::Middle, font).rect;
    let reach = (way.x.abs() * size.width() + way.y.abs() * (size.height() + below)) / 2.0;
    let middle = from.along(way, gap + reach);
    let at = Point::new(middle.x, middle.y + 0.36 * font - below / 2.0);
    let mut label = Label::new(widest, at, Anchor::Middle, font);
    label.rect.bottom += below;
    label
}
