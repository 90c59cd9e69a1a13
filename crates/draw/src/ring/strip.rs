//! The ring around one key, straightened: the previous position, the key, its owner and its copies
//! in cells of equal width, each with its number.

use splitbrain_base::lang::{Lang, StaticText};
use splitbrain_base::words;
use splitbrain_layout::label_placer::Anchor;
use splitbrain_layout::ring::owner_index;
use splitbrain_layout::{Point, Rect};
use splitbrain_presentation::player::ClusterInfo;
use splitbrain_presentation::topics::ring_data::RingPicture;
use splitbrain_sim::protocol::NodeId;
use yew::prelude::*;

use crate::cluster::shapes::path;
use crate::ring::discs::{face, least_radius};
use crate::ring::lookup::{Lookup, Role};
use crate::ring::marks::{BOLD, Font, PLAIN, Text, texts};
use crate::ring::source::Source;
use crate::ring_labels::name;
use crate::svg::{circle, head, line, owner_class};

words! {
    KEY: "key", "键";
    OWNER: "owner", "归属";
    COPY: "copy", "副本";
    SKIP: "skip", "跳过";
    SAME_NODE: "same node", "同一节点";
    SAME_RACK: "same rack", "同一机架";
}

const CELL_MIN: f64 = 50.0;
const CELL_MAX: f64 = 84.0;
const RADIUS: f64 = 12.0;
/// The distance of the words above the line and of the numbers below it.
const OFFSET: f64 = 23.0;
/// The radius of the key's dot, and the length of its arrow's head.
const KEY_RADIUS: f64 = 6.0;
const HEAD: f64 = 9.0;

#[derive(Clone, Debug, PartialEq)]
pub struct Strip {
    /// Its middle line.
    line: Rect,
    key: Point,
    is_moved: bool,
    /// The positions from left to right. The first is the previous one, and has no role.
    stops: Vec<(Point, NodeId, Option<Role>)>,
    /// The owner of the ring beyond them.
    next_owner: NodeId,
    pub texts: Vec<Text>,
}

impl Strip {
    /// `None` if the room is too narrow for its cells or their numbers.
    pub fn new(
        lookup: &Lookup,
        view: &RingPicture,
        cluster: &ClusterInfo,
        room: &Rect,
        lang: Lang,
    ) -> Option<Strip> {
        // The previous position and the key take two cells. Without room for all, the skipped
        // positions are left out.
        let mut walk = lookup.stops.clone();
        let most = (room.width() / CELL_MIN) as usize;
        if walk.len() + 2 > most {
            walk.retain(|stop| matches!(stop.role, Role::Owner | Role::Copy));
        }

        let (count, y) = (walk.len() + 2, room.centre().y);
        let width = (room.width() / count as f64).min(CELL_MAX);
        let has_room = |node: NodeId| least_radius(name(cluster, node)) <= RADIUS;
        if count > most
            || PLAIN.width(&lookup.number(u32::MAX)) > width - 3.0
            || !walk.iter().all(|stop| has_room(stop.point.owner))
            || !has_room(lookup.previous.owner)
        {
            return None;
        }

        let first = room.centre().x - width * (count - 1) as f64 / 2.0;
        let middle = |cell: usize| Point::new(first + width * cell as f64, y);
        let (points, last) = (&view.points, walk.last()?.point.position);
        let mut strip = Strip {
            line: Rect { top: y, bottom: y, ..*room },
            key: middle(1),
            is_moved: view.former_owner(lookup.key.position).is_some(),
            stops: vec![(middle(0), lookup.previous.owner, None)],
            next_owner: points[owner_index(points, last.wrapping_add(1))].owner,
            texts: Vec::new(),
        };

        // The key and its owner stand out.
        let key_words = [lookup.key.name.clone(), KEY.get(lang).to_string()];
        strip.add_texts(middle(0), width, &[], lookup.number(lookup.previous.position), PLAIN);
        strip.add_texts(middle(1), width, &key_words, lookup.number(lookup.key.position), BOLD);
        for (cell, stop) in (2..).zip(walk) {
            let wordings: &[StaticText] = match stop.role {
                Role::Owner => &[OWNER],
                Role::Copy => &[COPY],
                Role::SameNode => &[SAME_NODE, SKIP],
                Role::SameRack => &[SAME_RACK, SKIP],
            };
            let wordings: Vec<String> = wordings.iter().map(|it| it.get(lang).into()).collect();
            let number = lookup.number(stop.point.position);
            let font = if stop.role == Role::Owner { BOLD } else { PLAIN };
            strip.add_texts(middle(cell), width, &wordings, number, font);
            strip.stops.push((middle(cell), stop.point.owner, Some(stop.role)));
        }
        Some(strip)
    }

    /// Adds the words above a cell in `font`, and its number below, which is as dark as they are.
    fn add_texts(&mut self, at: Point, width: f64, above: &[String], number: String, font: Font) {
        let cell = Rect::around(at, width - 2.0, 0.0);
        if !above.is_empty() {
            self.texts.push(Text::in_line(above, &cell, at.y - OFFSET, Anchor::Middle, font));
        }

        let number = Text::in_line(&[number], &cell, at.y + OFFSET, Anchor::Middle, PLAIN);
        let class = classes!("slot-number", (!font.is_bold).then_some("faint"));
        self.texts.push(Text { class, ..number });
    }

    pub fn draw(&self, source: &Source) -> Html {
        let mut from = Point::new(self.line.left, self.line.top);
        let (mut bands, mut discs) = (Vec::new(), Vec::new());
        for (at, node, role) in self.stops.iter().copied() {
            let look = if role == Some(Role::Owner) && self.is_moved { "raised" } else { "arc" };
            bands.push(
                html! { <path class={classes!(look, owner_class(node))} d={line(from, at)} /> },
            );

            let skipped =
                matches!(role, Some(Role::SameNode | Role::SameRack)).then_some("skipped");
            let state = source.state(node);
            let face = face(at, RADIUS, name(&source.cluster, node), state);
            let class = classes!("stop", skipped, state.class(), owner_class(node));
            discs.push(html! { <g {class}>{ face }</g> });
            from = at;
        }

        let beyond = line(from, Point::new(self.line.right, from.y));
        let owner = self.stops[1].0;
        let [back, tip] = [8.0, 1.0].map(|by| Point::new(owner.x - RADIUS - by, owner.y));
        html! {
            <g class="straightened">
                { for bands }
                <path class={classes!("arc", owner_class(self.next_owner))} d={beyond} />
                <g class="lookup broad">
                    if self.stops.len() > 2 {
                        { path("further", line(owner, from)) }
                    }
                    { path("casing", line(self.key, back)) }
                    { path("arrival", head(back, tip, HEAD)) }
                    { path("onto", line(self.key, back)) }
                    { path("key looked-up", circle(self.key, KEY_RADIUS)) }
                </g>
                { for discs }
                { texts(&self.texts) }
            </g>
        }
    }
}
