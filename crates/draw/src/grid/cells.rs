//! The cells of the grid. Each stays within its square, so that it can be painted again alone.

use splitbrain_base::lang::Lang;
use splitbrain_layout::font::Font;
use splitbrain_layout::grid::Grid;
use splitbrain_layout::{Point, Rect};
use splitbrain_presentation::cluster::grid::{Face, GridView};
use splitbrain_presentation::cluster::membership::Health;
use splitbrain_presentation::cluster::roles::{NodeRole, RoleStyle};
use splitbrain_presentation::player::{ClusterInfo, ClusterNode, Hue, Status};
use splitbrain_presentation::topics::logs::term_hue;

use crate::grid::marks::{Mark, Shape, color_of, inset, outline};

const FONT_PX: f64 = 12.0;
const LINE_PX: f64 = 13.0;
/// The directions of a cell's neighbors, in the order of the edges of [`outline`].
const SIDES: [(isize, isize); 4] = [(1, 0), (0, 1), (-1, 0), (0, -1)];

/// All that the look of a cell depends on, besides its square.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Cell {
    face: Face,
    status: Status,
    /// The node is slow or blocked, or its clock is off.
    is_impaired: bool,
    /// For each of [`SIDES`], whether a partition runs along it.
    cracks: [bool; 4],
    /// Name, term and values, as far as they fit.
    lines: Vec<String>,
}

pub(super) fn cells(grid: &Grid, cluster: &ClusterInfo, view: &GridView, lang: Lang) -> Vec<Cell> {
    let room = grid.pitch - 4.0;
    // The first line is bold, and the others are narrower.
    let font = Font::bold(FONT_PX);
    let has_names = cluster.nodes.last().is_some_and(|it| font.width(&it.name) <= room);
    let count = if has_names { (room / LINE_PX) as usize } else { 0 };

    let group_of = &view.network.group_of;
    let cell = |(node, face): (&ClusterNode, &Face)| {
        let look = &view.picture.nodes[node.id.index()];
        let is_apart = |side| {
            let neighbor = grid.neighbor(node.id, side);
            neighbor.is_some_and(|other| group_of[other.index()] != group_of[node.id.index()])
        };
        let mut lines = vec![node.name.clone()];
        // A belief is about another node, or held by another: the cell's own values would mislead.
        if let Face::Role(role) = face
            && count > 1
        {
            if look.status != Status::Crashed {
                lines.extend(role.term.map(|term| term.number.to_string()));
            }
            lines.extend(look.shown.summary(lang));
        }
        Cell {
            face: *face,
            status: if look.status == Status::Writing { Status::Up } else { look.status },
            is_impaired: look.slow || look.clock_off || look.blocked.is_some(),
            cracks: if view.network.groups.len() > 1 { SIDES.map(is_apart) } else { [false; 4] },
            lines: lines.iter().take(count).map(|line| font.shorten(line, room)).collect(),
        }
    };

    cluster.nodes.iter().zip(&view.faces).map(cell).collect()
}

impl Cell {
    pub(super) fn draw(&self, square: Rect, marks: &mut Vec<Mark>) {
        let pitch = square.width();
        let body = inset(square, if pitch < 8.0 { 0.5 } else { (pitch / 20.0).ceil().min(2.0) });
        let stroke = (pitch / 9.0).clamp(1.0, 2.0);
        let rim = outline(inset(body, stroke / 2.0));

        let text_color = match self.face {
            Face::Role(_) if self.status == Status::Crashed => "--red-text",
            Face::Role(role) => draw_role(role, body, stroke, marks),
            Face::Belief(belief) => draw_belief(belief.health, body, marks),
            Face::Focus if self.status == Status::Crashed => "--red-text",
            Face::Focus => {
                marks.push(Shape::Square(body).colored("--blue"));
                "--on-blue"
            }
            Face::Unknown => "--ink-2",
        };
        if self.status == Status::Crashed {
            let opacity = if self.lines.is_empty() { 1.0 } else { 0.35 };
            marks.extend(hatching(inset(body, 0.5)).map(|line| line.tinted("--red", opacity)));
        }
        match self.status {
            Status::Crashed => marks.push(Shape::line(rim, 1.0).colored("--red")),
            Status::Paused => marks.push(Shape::line(rim, stroke).colored("--red")),
            _ if self.face == Face::Unknown => marks.push(Shape::line(rim, 1.0).colored("--line")),
            _ => {}
        }

        if self.is_impaired {
            let (corner, leg) = (Point::new(body.right, body.top), (pitch * 0.5).min(12.0));
            let ends = [(-leg, 0.0), (0.0, 0.0), (0.0, leg)];
            let ends = ends.map(|(right, down)| Point::new(corner.x + right, corner.y + down));
            marks.push(Shape::Triangle(ends).colored("--red"));
        }

        let corners = outline(square);
        for side in (0..SIDES.len()).filter(|side| self.cracks[*side]) {
            let inward = Point::new(-SIDES[side].0 as f64, -SIDES[side].1 as f64);
            let ends = [side, (side + 1) % 4].map(|end| corners[end + 1].along(inward, 0.5));
            marks.push(Shape::line(ends, 1.0).colored("--red"));
        }

        let first = body.centre().y + 4.0 - LINE_PX * (self.lines.len() as f64 - 1.0) / 2.0;
        marks.extend(self.lines.iter().enumerate().map(|(index, text)| {
            let at = Point::new(body.centre().x, first + LINE_PX * index as f64);
            Shape::Text { text: text.clone(), at, font_px: FONT_PX, is_bold: index == 0 }
                .colored(text_color)
        }));
    }
}

/// Beliefs differ in shape as well as in color. Returns the color of text on the cell.
pub(super) fn draw_belief(health: Health, body: Rect, marks: &mut Vec<Mark>) -> &'static str {
    let (mark, text) = match health {
        Health::Alive => (Shape::Square(body).tinted("--edge", 0.25), "--ink"),
        Health::Suspect => {
            (Shape::Disc(body.centre(), body.width() / 2.0).colored("--orange"), "--on-light")
        }
        Health::Dead => (Shape::Square(body).colored("--ink"), "--paper"),
    };
    marks.push(mark);
    text
}

/// As in the picture of a small cluster, a leader is filled and a candidate is dashed, in the color
/// of their term. Returns the color of text on the cell.
fn draw_role(role: NodeRole, body: Rect, stroke: f64, marks: &mut Vec<Mark>) -> &'static str {
    let is_active = role.style.has_crown() || role.style == RoleStyle::Candidate;
    let plain = if is_active { Hue::Blue } else { Hue::Ink };
    let hue = role.term.map_or(plain, |term| term_hue(term.number));
    let rim = outline(inset(body, stroke / 2.0));
    if role.style.has_crown() {
        marks.push(Shape::Square(body).colored(color_of(hue)));
        return if matches!(hue, Hue::Blue | Hue::Ink) { "--on-blue" } else { "--on-light" };
    }
    marks.push(match role.style {
        RoleStyle::Client => Shape::line(rim, 1.0).colored("--ink"),
        _ => Shape::Square(body).tinted(color_of(hue), 0.2),
    });
    if role.style == RoleStyle::Candidate {
        marks.push(Shape::dashed(rim, stroke).colored(color_of(hue)));
    }
    "--ink"
}

/// Diagonal lines that end at the edges of a square.
pub(super) fn hatching(square: Rect) -> impl Iterator<Item = Shape> {
    let side = square.width();
    let count = (side / 4.0).clamp(2.0, 8.0) as u32;
    (1..=count).map(move |index| {
        let reach = 2.0 * side * f64::from(index) / f64::from(count + 1);
        let (near, far) = ((reach - side).max(0.0), reach.min(side));
        let ends = [(near, far), (far, near)];
        Shape::line(ends.map(|(x, y)| Point::new(square.left + x, square.top + y)), 1.2)
    })
}
