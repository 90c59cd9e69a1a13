//! Labels the lines of a plot: directly where that is unambiguous, and otherwise in a legend.

use splitbrain_layout::label_placer::{Anchor, Label};
use splitbrain_layout::{Point, Rect};

use crate::layout::frame::{LINE, MIDDLE};
use crate::layout::scene::{Dot, Scene, Series, TextRole, gap, spanning};

/// Lines are tested for collisions in pieces of about this length, in px.
const PIECE: f64 = 5.0;
/// The most places along a line that are tried.
const TRIES: usize = 40;
/// How much further than its own line every other line must be from a name, in px.
const MARGIN: f64 = 5.0;
/// Clearance from other lines beyond this, in px, does not improve a position's score.
const ENOUGH: f64 = 26.0;
const SWATCH: f64 = 28.0;

/// Labels each line with its name, given by style. If one name finds no place inside `area`, all go
/// to a legend.
pub(super) fn name_lines(scene: &mut Scene, area: &Rect, names: &[(usize, String)]) {
    let pieces = pieces(scene);
    let mut placed: Vec<(TextRole, Label)> = Vec::new();
    for (style, name) in names {
        let taken: Vec<Rect> =
            scene.texts.iter().chain(&placed).map(|(_, label)| label.rect).collect();
        let Some(label) = place(*style, name, area, &pieces, &taken) else {
            return legend(scene, names);
        };
        placed.push((TextRole::Name(*style), label));
    }
    scene.texts.extend(placed);
}

/// Small boxes that cover the lines, each with its style. Whiskers, boxes and dots have none.
fn pieces(scene: &Scene) -> Vec<(Option<usize>, Rect)> {
    let mut pieces = Vec::new();
    for Series { style, points } in &scene.curves {
        let Some(mut from) = points.first().copied() else { continue };
        for (index, to) in points.iter().enumerate() {
            let parts = ((to.x - from.x).abs() + (to.y - from.y).abs()) / PIECE;
            if parts >= 1.0 || index + 1 == points.len() {
                let parts = parts.ceil().max(1.0);
                let at = |part: u32| from.towards(*to, f64::from(part) / parts);
                let piece = |part| (Some(*style), spanning(at(part), at(part + 1)));
                pieces.extend((0..parts as u32).map(piece));
                from = *to;
            }
        }
    }
    let whiskers = scene.whiskers.iter().chain(&scene.open_whiskers);
    pieces.extend(whiskers.map(|[from, to]| (None, spanning(*from, *to))));
    let boxes = scene.bands.iter().filter(|band| band.points.len() == 4);
    pieces.extend(boxes.map(|band| (None, spanning(band.points[0], band.points[2]))));
    pieces.extend(scene.dots.iter().map(|dot| (None, Rect::around(dot.at, 7.0, 7.0))));
    pieces
}

fn place(
    style: usize,
    name: &str,
    area: &Rect,
    pieces: &[(Option<usize>, Rect)],
    taken: &[Rect],
) -> Option<Label> {
    let own: Vec<Point> = pieces
        .iter()
        .filter(|(of, _)| *of == Some(style))
        .map(|(_, piece)| piece.centre())
        .collect();

    let distance = |rect: &Rect, counts: &dyn Fn(Option<usize>) -> bool| {
        let distances =
            pieces.iter().filter(|(of, _)| counts(*of)).map(|(_, piece)| gap(piece, rect));
        distances.fold(f64::INFINITY, f64::min)
    };

    let candidates = own.iter().step_by(own.len().div_ceil(TRIES).max(1)).flat_map(|on| {
        [
            (9.0, 17.0, Anchor::Start),
            (-9.0, -9.0, Anchor::End),
            (9.0, -9.0, Anchor::Start),
            (-9.0, 17.0, Anchor::End),
        ]
        .map(|(dx, dy, anchor)| {
            TextRole::Name(style).label(name, Point::new(on.x + dx, on.y + dy), anchor)
        })
    });

    let scored = candidates.filter_map(|label| {
        let rect = &label.rect;
        if !rect.is_inside(area) || taken.iter().any(|other| gap(other, rect) < 4.0) {
            return None;
        }
        let to_own = distance(rect, &|of| of == Some(style));
        let to_others = distance(rect, &|of| of.is_some_and(|of| of != style));
        let is_clear = to_own.min(distance(rect, &|of| of.is_none())) >= 2.0;
        // Among clear places, the one nearest to the middle of the plot wins.
        let off_center = gap(rect, &Rect::around(area.centre(), 0.0, 0.0)) / area.width();
        (is_clear && to_others >= to_own + MARGIN)
            .then_some((to_others.min(ENOUGH) - off_center, label))
    });
    scored.max_by(|a, b| a.0.total_cmp(&b.0)).map(|(_, label)| label)
}

/// Appends a legend. It goes below the plot so that the plot stays in place while runs arrive.
fn legend(scene: &mut Scene, names: &[(usize, String)]) {
    let width = scene.size.width;
    let has_dots = !scene.dots.is_empty();
    let mut left = width;
    scene.size.height += MIDDLE;
    for (style, name) in names.iter().map(|(style, name)| (*style, name)) {
        let role = TextRole::Name(style);
        let name = role.font().shorten(name, width - SWATCH - 8.0);
        let needed = SWATCH + 6.0 + role.font().width(&name);
        if left + needed > width {
            (left, scene.size.height) = (1.0, scene.size.height + LINE + 3.0);
        }
        let middle = Point::new(left + SWATCH / 2.0, scene.size.height - 2.0 * MIDDLE - 1.0);
        let points = vec![Point::new(left, middle.y), Point::new(left + SWATCH, middle.y)];
        scene.swatches.push(Series { style, points });
        if has_dots && scene.dots.iter().any(|dot| dot.style == style) {
            scene.dots.push(Dot { style, at: middle, is_unfinished: false });
        }
        scene.write(role, &name, Point::new(left + SWATCH + 6.0, middle.y + MIDDLE), Anchor::Start);
        left += needed + 14.0;
    }
}
