//! The keys as dots. Each lies at its true angle, as near to the ring as the others let it.

use splitbrain_layout::Point;
use splitbrain_layout::ring::turns;
use splitbrain_presentation::topics::ring_data::KeyMark;
use splitbrain_sim::sort::sort_by_number;

use crate::ring::dial::Dial;

/// The most keys that have names.
pub const NAMED_MAX: usize = 12;
/// The radii of a large ring's dots. They shrink until all keys have room.
const RADII: [f64; 6] = [5.5, 4.5, 3.5, 2.9, 2.5, 2.1];
/// The most keys that begin with the second of those radii. More begin with the fourth.
const FEW_MAX: usize = 60;
/// The radius of a large ring's dot that is looked up, and its least radius on any ring.
const LOOKED_UP_RADIUS: f64 = 6.0;
const LOOKED_UP_RADIUS_MIN: f64 = 3.5;
/// The sizes of dots on a medium and on a small ring, relative to those on a large one.
const MEDIUM_SCALE: f64 = 0.68;
const SMALL_SCALE: f64 = 0.48;

#[derive(Clone, Debug, PartialEq)]
pub struct Dot {
    pub key: KeyMark,
    pub is_looked_up: bool,
    pub at: Point,
    pub radius: f64,
    /// Its distance from the centre.
    pub distance: f64,
}

/// Places the key that is looked up, and then as many of the others as have room.
pub fn place(dial: &Dial, keys: &[KeyMark], looked_up: Option<&KeyMark>) -> Vec<Dot> {
    let scale: f64 = if dial.is_large {
        1.0
    } else if dial.is_small {
        SMALL_SCALE
    } else {
        MEDIUM_SCALE
    };
    let looked_up_radius = (LOOKED_UP_RADIUS * scale).max(LOOKED_UP_RADIUS_MIN);
    let largest = match keys.len() {
        0..=NAMED_MAX => 0,
        count if count <= FEW_MAX => 1,
        _ => 3,
    };

    let mut dots = Vec::new();
    for radius in &RADII[largest..] {
        dots.clear();
        if let Some(key) = looked_up
            && let Some(dot) = stack(dial, &[], key, looked_up_radius)
        {
            dots.push(Dot { is_looked_up: true, ..dot });
        }

        let mut is_whole = true;
        for key in keys.iter().filter(|key| looked_up.is_none_or(|it| it.name != key.name)) {
            match stack(dial, &dots, key, radius * scale) {
                Some(dot) => dots.push(dot),
                None => is_whole = false,
            }
        }
        if is_whole {
            break;
        }
    }
    dots
}

/// The outermost free place on a key's ray; `None` if that is beyond the keys' band.
fn stack(dial: &Dial, others: &[Dot], key: &KeyMark, radius: f64) -> Option<Dot> {
    let centre = dial.map.centre;
    let ray = centre.direction(dial.place(turns(key.position), dial.keys_from));
    let gap = if dial.is_large { 0.8 } else { 0.4 };

    // The stretches of the ray on which the dot would touch another.
    let mut taken: Vec<(f64, f64)> = Vec::new();
    for other in others {
        let (x, y) = (other.at.x - centre.x, other.at.y - centre.y);
        let (along, aside) = (x * ray.x + y * ray.y, x * ray.y - y * ray.x);
        let apart = other.radius + radius + gap;
        if along > 0.0 && aside.abs() < apart {
            let reach = (apart * apart - aside * aside).sqrt();
            taken.push((along - reach, along + reach));
        }
    }

    // From outside in, the dot moves past each stretch that it lies on.
    sort_by_number(&mut taken, |(_, outer)| u128::MAX - (outer * 1e6) as u128);
    let mut distance = dial.keys_from - radius;
    for (inner, outer) in taken {
        if inner < distance && distance < outer {
            distance = inner;
        }
    }

    let at = centre.along(ray, distance);
    let dot = Dot { key: key.clone(), is_looked_up: false, at, radius, distance };
    (distance - radius >= dial.keys_to).then_some(dot)
}
