//! A saved figure of the hash ring, with its nodes beside it.

use std::rc::Rc;

use splitbrain_layout::{Point, Rect, Size};
use splitbrain_presentation::cluster::grid_threshold::shows_grid;
use yew::prelude::*;

use crate::cluster::content::Content;
use crate::figure::{Drawings, Figure, FigureKind};
use crate::ring;
use crate::ring::cells::ShareCells;
use crate::ring::frame::{Contents, Frame};
use crate::ring::source::Source;
use crate::svg::{area, translation};

/// The room for the legend under a grid of nodes.
const LEGEND_HEIGHT: f64 = 80.0;

/// The drawing and its size; `None` if the run has no ring.
pub fn draw(
    figure: &Figure,
    drawings: Drawings,
    palette: &[(String, String)],
    height: Option<f64>,
) -> Option<(Html, Size)> {
    let Figure { player, at, width, lang, .. } = *figure;
    let note = figure.notes.iter().rfind(|note| note.moment <= at);
    let mut source = Source::at(player, at, note.map_or("", |note| &note.text.en), lang)?;
    if let Some(key) = figure.lookup {
        source.look_up(player, at, key);
    }

    let is_grid = shows_grid(player) && !figure.grid.shows_graph;
    let rows = if is_grid { None } else { Some(source.states.len()) };

    let contents = Contents::of_figure(source.form(), rows);
    let height = height.unwrap_or_else(|| contents.usual_height(width));
    let size = Size::new(width, height.max(contents.least_height(width)));
    let frame = Frame::new(&contents, size);

    let (of, grid, room) = (FigureKind::Cluster, figure.grid.clone(), frame.rows);
    let nodes = Figure { of, grid, width: room.width(), ..*figure };
    let (column, _) = if is_grid {
        nodes.drawing(drawings, palette, Some(room.height() - LEGEND_HEIGHT))?
    } else {
        let content = Content::at(player, at, Some(Rc::new(ShareCells::new(&source))));
        let content = content.without(nodes.hidden);
        nodes.stage(&content, source.form().arrangement(), Some(room.height()))
    };

    let drawing = html! {
        <g class="with-ring">
            { area(&Rect::new(0.0, 0.0, size.width, size.height), classes!("ring-ground")) }
            { ring::figure(source, &frame) }
            <g transform={translation(Point::new(room.left, room.top))}>{ column }</g>
        </g>
    };
    Some((drawing, size))
}
