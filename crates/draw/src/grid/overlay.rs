//! What lies over the cells: cut links, messages, the path of a rumor, and the outlines of nodes.

use splitbrain_layout::font::Font;
use splitbrain_layout::grid::Grid;
use splitbrain_layout::message_hue::hue_of;
use splitbrain_layout::{Point, Rect};
use splitbrain_presentation::cluster::grid::GridView;
use splitbrain_presentation::player::{ClusterInfo, InFlightMessage};
use splitbrain_sim::protocol::NodeId;

use crate::grid::marks::{Mark, Shape, color_of, inset, outline};

/// The number of messages up to which each has its whole way drawn. Long lines are slow to paint.
const WAYS_MAX: usize = 24;
/// The number of messages up to which each has its kind written beside it.
const LABELS_MAX: usize = 8;
const CUT_LINKS_MAX: usize = 200;
const TAIL_PX: f64 = 12.0;
const DOT_PX: f64 = 3.5;
const FONT_PX: f64 = 12.0;

pub(super) struct Overlay<'a> {
    pub grid: &'a Grid,
    pub cluster: &'a ClusterInfo,
    pub view: &'a GridView,
    /// Whole arrows instead of moving dots.
    pub still: bool,
    pub selected_message: Option<u32>,
}

impl Overlay<'_> {
    pub fn marks(&self) -> Vec<Mark> {
        let mut marks = Vec::new();
        for (a, b) in self.view.network.cut_links.iter().take(CUT_LINKS_MAX) {
            marks.push(Shape::dashed(self.way(*a, *b), 1.5).colored("--red"));
        }
        let mut labels = Vec::new();
        for message in &self.view.messages {
            self.message(message, &mut marks);
            if self.view.messages.len() <= LABELS_MAX {
                self.label(message, &mut labels, &mut marks);
            }
        }
        for &[from, to] in self.view.hearing.iter().flat_map(|hearing| hearing.path.array_windows())
        {
            let way = self.way(from, to);
            marks.push(Shape::line(way, 5.0).tinted("--paper", 0.85));
            marks.push(Shape::line(way, 2.2).colored("--green"));
            marks.push(head(way, 10.0).colored("--green"));
        }
        if let Some(spread) = &self.view.spread {
            marks.push(ring(self.grid, spread.focus.node).colored("--blue"));
        }
        marks
    }

    /// From the edge of one cell to that of the other.
    fn way(&self, from: NodeId, to: NodeId) -> [Point; 2] {
        let [from, to] = [from, to].map(|node| self.grid.cell(node).centre());
        let (forward, rim) = (from.direction(to), self.grid.pitch * 0.3);
        [from.along(forward, rim), to.along(forward, -rim)]
    }

    /// Where a message is drawn. A request and its reply pass each other on the right.
    fn course(&self, message: &InFlightMessage) -> ([Point; 2], Point) {
        let [from, to] = self.way(message.from, message.to);
        let way = [from, to].map(|end| end.along(from.direction(to).turned(), 2.5));
        (way, way[0].towards(way[1], f64::from(message.fraction)))
    }

    fn message(&self, message: &InFlightMessage, marks: &mut Vec<Mark>) {
        let color = color_of(hue_of(self.cluster, message.kind, message.term));
        let (way @ [from, _], at) = self.course(message);
        let is_among_few = self.view.messages.len() <= WAYS_MAX;
        if message.lost {
            if is_among_few {
                marks.push(Shape::dashed([from, at], 1.4).colored(color));
            }
            for aside in [-4.0, 4.0] {
                let ends = [-1.0, 1.0].map(|by| Point::new(at.x + by * 4.0, at.y + by * aside));
                marks.push(Shape::line(ends, 2.2).colored("--red"));
            }
        } else if message.delivered || self.still && is_among_few {
            marks.extend([Shape::line(way, 1.4), head(way, 8.0)].map(|it| it.colored(color)));
        } else {
            let behind = if is_among_few { f64::MAX } else { TAIL_PX };
            let tail = at.along(at.direction(from), behind.min(at.distance(from)));
            marks.push(Shape::line([tail, at], 1.0).colored(color));
            let dot = match is_among_few {
                true => Shape::Disc(at, DOT_PX + 1.0),
                false => Shape::Square(Rect::around(at, 1.6 * DOT_PX, 1.6 * DOT_PX)),
            };
            marks.push(dot.tinted(color, if message.waiting { 0.5 } else { 1.0 }));
        }
        if self.selected_message == Some(message.message) {
            marks.push(Shape::line(outline(Rect::around(at, 16.0, 16.0)), 2.0).colored("--sel"));
        }
    }

    /// The kind of a message, on its way and clear of the labels in `taken`.
    fn label(&self, message: &InFlightMessage, taken: &mut Vec<Rect>, marks: &mut Vec<Mark>) {
        let Some(kind) = self.cluster.message_kinds.get(usize::from(message.kind)) else { return };
        let ([from, to], _) = self.course(message);
        let width = Font::regular(FONT_PX).width(kind.name) + 4.0;
        let plate = Rect::around(from.towards(to, 0.3), width, FONT_PX + 4.0);
        let whole = Rect::new(0.0, 0.0, self.grid.size.width, self.grid.size.height);
        let is_free = plate.is_inside(&whole) && !taken.iter().any(|other| other.overlaps(&plate));
        if is_free && from.distance(to) > 2.0 * width {
            taken.push(plate);
            let (text, at) = (kind.name.into(), Point::new(plate.centre().x, plate.bottom - 4.0));
            marks.push(Shape::Square(plate).tinted("--panel", 0.9));
            marks.push(Shape::Text { text, at, font_px: FONT_PX, is_bold: false }.colored("--ink"));
        }
    }

    /// The message in flight that is nearest to a point, if one is within `reach` px.
    pub fn message_near(&self, point: Point, reach: f64) -> Option<u32> {
        let flying = self.view.messages.iter().filter(|it| !it.lost && !it.delivered);
        let distances = flying.map(|it| (self.course(it).1.distance(point), it.message));
        let near = distances.filter(|(distance, _)| *distance <= reach);
        near.min_by(|one, other| one.0.total_cmp(&other.0)).map(|(_, id)| id)
    }
}

/// A line around a node's cell.
pub(super) fn ring(grid: &Grid, node: NodeId) -> Shape {
    Shape::line(outline(inset(grid.cell(node), -1.5)), 2.0)
}

fn head([from, tip]: [Point; 2], length: f64) -> Shape {
    let forward = from.direction(tip);
    let back = tip.along(forward, -length);
    let [left, right] = [0.45, -0.45].map(|share| back.along(forward.turned(), length * share));
    Shape::Triangle([tip, left, right])
}
