//! The arcs of a ring. One that has changed its owner, or belongs to the selected node, is raised:
//! thick and strong.

use splitbrain_layout::Point;
use splitbrain_layout::label_placer::Anchor;
use splitbrain_layout::ring::{Arc, RingMap, arcs, turns};
use splitbrain_presentation::topics::ring_data::{MovedArc, RingPicture};
use splitbrain_sim::protocol::NodeId;
use yew::prelude::*;

use crate::ring::dial::Dial;
use crate::ring::marks::{BOLD, Motion, Paths, Text};
use crate::svg::{owner_class, px};

/// Below this average length in px, the colours of arcs would hide the raised ones.
const COLOURED_MIN: f64 = 5.0;
/// The most arcs that have gaps between them, and the px that each end then gives up.
const PARTED_MAX: usize = 100;
const GAP: f64 = 1.2;
/// The least length in px of an arc with a letter.
const LETTERED_MIN: f64 = 17.0;
/// Arcs are drawn larger and scaled down, because rounding their ends would tilt the short ones.
const ZOOM: f64 = 10.0;

#[derive(Clone, Debug, PartialEq)]
pub struct Arcs {
    /// The whole circle, by owner.
    pub all: Vec<Arc>,
    /// Those that lie over them, each with its former owner if it has moved.
    pub raised: Vec<(Arc, Option<NodeId>)>,
    /// Whether those that are not raised are grey.
    pub is_grey: bool,
}

impl Arcs {
    pub fn new(dial: &Dial, all: Vec<Arc>, raised: Vec<(Arc, Option<NodeId>)>) -> Arcs {
        let is_fine = all.len() as f64 * COLOURED_MIN > dial.map.circumference();
        Arcs { is_grey: is_fine && !raised.is_empty(), all, raised }
    }

    pub fn of_view(dial: &Dial, view: &RingPicture, selected: Option<NodeId>) -> Arcs {
        let has_points = !view.points.is_empty();
        let all = if has_points { arcs(&dial.map, view) } else { Vec::new() };
        let raised = match selected {
            Some(node) => all.iter().filter(|it| it.owner == node).map(|it| (*it, None)).collect(),
            None => moved(dial, &view.moved),
        };
        Arcs::new(dial, all, raised)
    }

    /// The raised arc at a turn.
    pub fn raised_at(&self, turn: f64) -> Option<&Arc> {
        let mut raised = self.raised.iter().map(|(arc, _)| arc);
        raised.find(|arc| (turn - arc.from).rem_euclid(1.0) <= arc.to - arc.from)
    }

    /// The length of the longest raised arc, in turns.
    pub fn longest_raised(&self) -> f64 {
        self.raised.iter().map(|(arc, _)| arc.to - arc.from).fold(0.0, f64::max)
    }

    /// The owners' names on the arcs that are long enough and for which `is_wanted` holds.
    pub fn letters(
        &self,
        dial: &Dial,
        name: &dyn Fn(NodeId) -> String,
        is_wanted: &dyn Fn(&Arc) -> bool,
    ) -> Vec<Text> {
        let mut letters = Vec::new();
        for arc in &self.all {
            let (name, middle) = (name(arc.owner), (arc.from + arc.to) / 2.0);
            // A longer name would leave its band where the ring is upright.
            let fits = arc.to - arc.from >= dial.turns_of(LETTERED_MIN)
                && BOLD.width(&name) <= dial.thin + 2.0;
            if fits && is_wanted(arc) {
                let text =
                    Text::new(name, dial.place(middle, dial.map.radius), Anchor::Middle, BOLD);
                let ground = if self.raised_at(middle).is_some() { "on-raised" } else { "on-arc" };
                letters.push(text.with_class([ground, owner_class(arc.owner)]));
            }
        }
        letters
    }

    /// Draws one path for each colour. In an animation, the former owners' colours lie under the
    /// raised arcs until those have grown.
    pub fn draw(&self, dial: &Dial, motion: Motion) -> Html {
        let RingMap { centre, radius, .. } = dial.map;
        let centre = Point::new(centre.x * ZOOM, centre.y * ZOOM);
        let zoomed = Dial { map: RingMap { centre, radius: radius * ZOOM, ..dial.map }, ..*dial };
        let gap = if self.all.len() <= PARTED_MAX { dial.turns_of(GAP) } else { 0.0 };
        // From the end backward, which is how a raised arc grows.
        let curve = |arc: &Arc| {
            let gap = gap.min((arc.to - arc.from) / 4.0);
            zoomed.curve(arc.to - gap, arc.from + gap)
        };

        let (mut thin, mut thick) = (Paths::default(), Paths::default());
        let strength = if self.raised.is_empty() { "calm" } else { "" };
        if self.is_grey {
            thin.add(["arc", "grey", ""], &zoomed.curve(0.0, 1.0));
        } else {
            for arc in &self.all {
                thin.add(["arc", strength, owner_class(arc.owner)], &curve(arc));
            }
        }

        for (arc, former) in &self.raised {
            let class = if former.is_some() { "moved" } else { "selected" };
            thick.add(["raised", class, owner_class(arc.owner)], &curve(arc));
            if motion == Motion::Animated
                && !self.is_grey
                && let Some(former) = former
            {
                thin.add(["arc", "former", owner_class(*former)], &curve(arc));
            }
        }

        let longest = px(self.longest_raised() * zoomed.map.circumference() + 1.0);
        html! {
            <g class="arcs" transform={format!("scale({})", px(1.0 / ZOOM))}>
                <g stroke-width={px(dial.thin * ZOOM)}>{ thin.draw() }</g>
                <g stroke-width={px(dial.map.band * ZOOM)} style={format!("--longest:{longest}")}>
                    { thick.draw() }
                </g>
            </g>
        }
    }
}

/// The arcs that have moved. Each is at least a pixel long, and covers the others in that pixel.
fn moved(dial: &Dial, parts: &[MovedArc]) -> Vec<(Arc, Option<NodeId>)> {
    let pixel = dial.turns_of(1.0);
    let mut raised: Vec<(Arc, Option<NodeId>)> = Vec::new();
    for part in parts {
        let (from, to) = (turns(part.first), turns(part.last));
        if raised.last().is_none_or(|(last, _)| to > last.to) {
            let arc = Arc { from, to: to.max(from + pixel), owner: part.to, fresh: true };
            raised.push((arc, Some(part.from)));
        }
    }

    // The top of the circle ends no arc.
    if let [first, .., last] = parts
        && (first.first, last.last, first.to) == (0, u32::MAX, last.to)
        && raised.len() > 1
    {
        let (across, _) = raised.remove(0);
        let index = raised.len() - 1;
        raised[index].0.to = 1.0 + across.to;
    }
    raised
}
