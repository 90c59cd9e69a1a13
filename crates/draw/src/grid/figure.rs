//! The grid and its curve in a saved figure.

use std::rc::Rc;

use splitbrain_base::lang::Lang;
use splitbrain_layout::font::Font;
use splitbrain_layout::grid::Grid;
use splitbrain_layout::{Point, Rect, Size};
use splitbrain_presentation::cluster::grid::network::Network;
use splitbrain_presentation::cluster::grid::rumor::{Focus, Spread, default_focus};
use splitbrain_presentation::cluster::grid::{GridChoice, GridView};
use splitbrain_presentation::player::{Moment, Player, Status};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;
use yew::prelude::*;

use crate::grid::cells::{cells, draw_belief, hatching};
use crate::grid::curve::{self, Plot};
use crate::grid::labels;
use crate::grid::marks::{Mark, Shape, element};
use crate::grid::overlay::Overlay;
use crate::svg::px;

const GRID_HEIGHT: f64 = 400.0;
const CURVE_HEIGHT: f64 = 240.0;
const ROW: f64 = 22.0;
const LEFT: f64 = 12.0;

/// What a figure of a large cluster shows.
pub struct GridFigure<'a> {
    pub player: &'a dyn Player,
    /// Where the curve begins.
    pub from: Time,
    pub at: Moment,
    pub choice: &'a GridChoice,
    pub width: f64,
    pub lang: Lang,
    /// The custom properties of the theme, with their values.
    pub palette: &'a [(String, String)],
}

/// The drawings of a large cluster.
#[derive(Clone, Copy)]
pub struct GridDrawings {
    /// If a height is given, the legend is below it.
    pub grid: fn(&GridFigure, Option<f64>) -> (Html, Size),
    /// `None` for protocols whose nodes have no beliefs.
    pub curve: fn(&GridFigure) -> Option<(Html, Size)>,
}

pub const DRAWINGS: GridDrawings = GridDrawings { grid, curve };

fn spread(figure: &GridFigure) -> Option<Rc<Spread>> {
    let GridFigure { player, choice, .. } = *figure;
    let node = choice.node.unwrap_or_else(|| default_focus(player));
    Spread::new(player, Focus { node, direction: choice.direction }).map(Rc::new)
}

fn curve(figure: &GridFigure) -> Option<(Html, Size)> {
    let GridFigure { player, from, at, lang, .. } = *figure;
    let (cluster, spread) = (Rc::new(player.cluster().clone()), spread(figure)?);
    let until = at.time;
    let plot = Plot { lang, cluster, spread, from: from.min(until), until, simulated: until };
    let size = Size::new(figure.width, CURVE_HEIGHT);
    Some((html! { <div class="spread drawing">{ curve::draw(&plot, size) }</div> }, size))
}

fn grid(figure: &GridFigure, given_height: Option<f64>) -> (Html, Size) {
    let GridFigure { player, at, width, lang, palette, .. } = *figure;
    let (cluster, picture) = (player.cluster(), player.picture(at));
    let network = Rc::new(Network::new(player, &picture, at));
    let view = GridView::new(player, at, (Rc::new(picture), network), spread(figure), None);

    let height = given_height.unwrap_or(GRID_HEIGHT);
    let grid = Grid::new(view.faces.len(), Size::new(width, height));

    let mut marks = Vec::new();
    for (cell, node) in cells(&grid, cluster, &view, lang).iter().zip(0..) {
        cell.draw(grid.cell(NodeId(node)), &mut marks);
    }
    let overlay =
        Overlay { grid: &grid, cluster, view: &view, still: true, selected_message: None };
    marks.extend(overlay.marks());

    let mut caption = Caption { marks, at: Point::new(LEFT, height + ROW), width };
    if let Some(spread) = &view.spread {
        caption.add(&labels::question(cluster, spread.focus, lang), None);
        for health in labels::HEALTHS {
            let words = format!("{} {}", view.count(health), labels::health(health).get(lang));
            caption.add(&words, Some(&|key, marks| _ = draw_belief(health, key, marks)));
        }
    }

    let crashed = view.picture.nodes.iter().filter(|node| node.status == Status::Crashed).count();
    let hatched = |key, marks: &mut Vec<Mark>| {
        marks.extend(hatching(key).map(|line| line.colored("--red")));
    };
    caption.add(&format!("{crashed} {}", labels::CRASHED.get(lang)), Some(&hatched));
    caption.add(&labels::groups(&view, lang), None);
    if let Some(hearing) = &view.hearing {
        caption.add(&labels::heard(cluster, hearing, lang), None);
    }

    let elements = caption.marks.iter().map(|mark| element(mark, palette));
    let size = Size::new(width, given_height.unwrap_or(caption.at.y + ROW / 2.0));
    (html! { <svg width={px(size.width)}>{ for elements }</svg> }, size)
}

/// The lines below the grid, filled from left to right.
struct Caption {
    marks: Vec<Mark>,
    /// Where the next entry begins, on its baseline.
    at: Point,
    width: f64,
}

/// Draws the sample of a legend's entry into a square.
type Key<'a> = &'a dyn Fn(Rect, &mut Vec<Mark>);

impl Caption {
    fn add(&mut self, words: &str, key: Option<Key>) {
        if words.is_empty() {
            return;
        }
        let indent = if key.is_some() { 14.0 } else { 0.0 };
        let font = Font::regular(12.0);
        let text = font.shorten(words, self.width - 2.0 * LEFT - indent);
        let length = font.width(&text);
        if self.at.x + indent + length > self.width - LEFT {
            self.at = Point::new(LEFT, self.at.y + ROW);
        }
        if let Some(key) = key {
            key(Rect::new(self.at.x, self.at.y - 10.0, 12.0, 12.0), &mut self.marks);
        }
        let at = Point::new(self.at.x + indent + length / 2.0, self.at.y);
        self.marks
            .push(Shape::Text { text, at, font_px: font.px, is_bold: false }.colored("--ink"));
        self.at.x += indent + length + 12.0;
    }
}
