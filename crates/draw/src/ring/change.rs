//! What the latest change has left on the ring: the arcs that have another owner, with the name of
//! the former one, and the marks of nodes that are gone.

use splitbrain_base::lang::Lang;
use splitbrain_base::text;
use splitbrain_layout::Point;
use splitbrain_layout::internal::DISCS_MAX;
use splitbrain_layout::label_placer::{Anchor, Label, LabelPlacer};
use splitbrain_layout::ring::{Arc, RingMap, turns};
use splitbrain_presentation::internal::ring_details::RingDetails;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::sort::sort_by_number;
use yew::prelude::*;

use crate::cluster::shapes::{path, words};
use crate::ring::scene::Scene;
use crate::ring::static_layer::{Paths, WIDE, curve_of, owner_class};
use crate::ring_labels::name;
use crate::svg::{circle, line, text};

/// The most former owners that are named, and the most arcs of each at which a name is tried.
const NAMED_MAX: usize = 6;
const TRIED_MAX: usize = 6;
/// The radius of the disc that a removed point leaves.
const REMOVED_RADIUS: f64 = 9.0;

/// An arc in the colour of its new owner, with its former owner.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Handed {
    pub arc: Arc,
    pub former: NodeId,
}

/// The arcs that have moved. Each is at least a pixel long, and covers the others in that pixel.
pub fn handed(map: &RingMap, details: &RingDetails) -> Vec<Handed> {
    let pixel = 1.0 / map.circumference();
    let mut all: Vec<Handed> = Vec::new();
    for moved in &details.moved {
        let (from, to) = (turns(moved.first), turns(moved.last));
        match all.last_mut() {
            Some(last) if to <= last.arc.to => {}
            Some(last)
                if (last.former, last.arc.owner) == (moved.from, moved.to)
                    && from < last.arc.to + pixel / 2.0 =>
            {
                last.arc.to = to;
            }
            _ => {
                let arc = Arc { from, to: to.max(from + pixel), owner: moved.to, fresh: true };
                all.push(Handed { arc, former: moved.from });
            }
        }
    }
    all
}

/// The radius of the thin line in the former owner's colour.
fn outer_radius(map: &RingMap) -> f64 {
    map.radius + WIDE * map.band / 2.0 + 3.5
}

/// Names each former owner at one of its longest arcs: outside the ring, or else inside.
pub fn labels(
    map: &RingMap,
    handed: &[Handed],
    name: &dyn Fn(NodeId) -> String,
    lang: Lang,
    placer: &mut LabelPlacer,
) -> Vec<(Label, NodeId)> {
    let mut longest = handed.to_vec();
    sort_by_number(&mut longest, |it| ((1.0 - it.arc.to + it.arc.from) * 1e9) as u128);
    let mut formers: Vec<NodeId> = Vec::new();
    for it in &longest {
        if formers.len() < NAMED_MAX && !formers.contains(&it.former) {
            formers.push(it.former);
        }
    }
    let mut labels = Vec::new();
    for former in formers {
        let words = text!(lang, "was {}’s", "原属 {}", name(former));
        let mut places = Vec::new();
        for (radius, side) in [(outer_radius(map) + 4.0, 1.0), (map.radius - 34.0, -1.0)] {
            for Handed { arc, .. } in
                longest.iter().filter(|it| it.former == former).take(TRIED_MAX)
            {
                for share in [0.5, 0.25, 0.75] {
                    let turn = arc.from + share * (arc.to - arc.from);
                    places.push(clear_of_circle(map, &words, turn, radius, side, 12.0));
                }
            }
        }
        labels.extend(placer.place(places).map(|label| (label, former)));
    }
    labels
}

/// A label at a turn whose box just clears a circle: outside it if `side` is 1, inside if it is -1.
pub fn clear_of_circle(
    map: &RingMap,
    words: &str,
    turn: f64,
    radius: f64,
    side: f64,
    font: f64,
) -> Label {
    let size = Label::new(words, map.centre, Anchor::Middle, font).rect;
    let outward = map.centre.direction(map.place(turn, map.radius));
    let reach = (outward.x.abs() * size.width() + outward.y.abs() * size.height()) / 2.0;
    let middle = map.place(turn, radius + side * reach);
    Label::new(words, Point::new(middle.x, middle.y + 0.36 * font), Anchor::Middle, font)
}

/// A thin line outside each moved arc and the labels, in the colours of the former owners.
pub fn former_owners(map: &RingMap, handed: &[Handed], labels: &[(Label, NodeId)]) -> Html {
    let mut paths = Paths(Vec::new());
    for Handed { arc, former } in handed {
        paths.add(*former, &curve_of(map, arc, outer_radius(map), 0.7));
    }
    let lines = paths.0.into_iter().map(|(former, d)| {
        html! { <path class={classes!("former", owner_class(former))} {d} /> }
    });
    let names = labels.iter().map(|(label, _)| text(label, classes!("amount", "was")));
    html! { <>{ for lines }{ for names }</> }
}

/// The points of the nodes that the change has removed: named discs, or dashes if they are many
/// or would cover each other.
pub fn removed_points(scene: &Scene) -> Html {
    let (map, removed) = (&scene.of.map, &scene.of.view.details.removed);
    if scene.of.has_discs || !map.shows_points(removed.len()) {
        return Html::default();
    }
    let (mut shapes, mut dashes, mut discs) = (Vec::new(), String::new(), Vec::<Point>::new());
    for point in removed {
        let turn = turns(point.position);
        let at = map.place(turn, map.radius);
        let is_crowded = discs.iter().any(|other| other.distance(at) < 2.0 * REMOVED_RADIUS);
        if removed.len() > DISCS_MAX || is_crowded {
            let [inner, outer] = [-map.band, map.band].map(|by| map.place(turn, map.radius + by));
            dashes += &line(inner, outer);
        } else {
            discs.push(at);
            shapes.push(path("shape", circle(at, REMOVED_RADIUS)));
            shapes.push(words("", at, "middle", name(&scene.of.cluster, point.owner)));
        }
    }
    if !dashes.is_empty() {
        shapes.insert(0, path("dash", dashes));
    }
    html! { <g class="removed">{ for shapes }</g> }
}
