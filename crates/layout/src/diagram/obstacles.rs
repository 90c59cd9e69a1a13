//! Obstacles for label placement: arrows, marks and labels that are already placed.

use splitbrain_sim::sort::sort_by_number;

use crate::diagram::{Arrow, ArrowEnd};
use crate::label_placer::Label;
use crate::{Point, Rect};

/// The distance between a label's letters and an arrow, in px.
const CLEAR: f64 = 3.0;
/// The vertical clearance of a label's box. It is less than `CLEAR`, because the box already has
/// padding above and below the text.
const CLEAR_OF_BOX: f64 = 1.25;
const CROSS: f64 = 9.0;

#[derive(Clone)]
pub(super) struct Obstacles {
    bounds: Rect,
    lines: Vec<[Point; 2]>,
    boxes: Vec<Rect>,
}

impl Obstacles {
    pub fn new(bounds: Rect, arrows: &[Arrow]) -> Obstacles {
        let mut obstacles = Obstacles { bounds, lines: Vec::new(), boxes: Vec::new() };
        for arrow in arrows {
            obstacles.add_line(&arrow.course());
            if arrow.end == ArrowEnd::Lost {
                obstacles.add_mark(arrow.to, CROSS);
            }
        }
        obstacles
    }

    pub fn add_line(&mut self, points: &[Point]) {
        self.lines.extend(points.array_windows::<2>().copied());
    }

    pub fn add_box(&mut self, rect: Rect) {
        self.boxes.push(rect);
    }

    pub fn add_mark(&mut self, at: Point, size: f64) {
        self.add_box(Rect::around(at, size, size));
    }

    /// Returns the first candidate that is free, and reserves its box.
    pub fn place(&mut self, candidates: Vec<Label>) -> Option<Label> {
        let label = candidates.into_iter().find(|label| self.is_free(&label.rect))?;
        self.add_box(grown(&label.rect, CLEAR, 0.0));
        Some(label)
    }

    fn is_free(&self, rect: &Rect) -> bool {
        let with_margin = grown(rect, CLEAR, CLEAR_OF_BOX);
        rect.is_inside(&self.bounds)
            && !self.boxes.iter().any(|taken| taken.overlaps(rect))
            && !self.lines.iter().any(|line| clipped(*line, &with_margin).is_some())
    }

    /// The ranges of `strip` along the time axis that no obstacle touches, in ascending order.
    pub fn gaps(&self, strip: &Rect, down: bool) -> Vec<(f64, f64)> {
        let along = |point: Point| if down { point.y } else { point.x };
        let range =
            |rect: &Rect| if down { (rect.top, rect.bottom) } else { (rect.left, rect.right) };
        let (dx, dy) = if down { (CLEAR_OF_BOX, CLEAR) } else { (CLEAR, CLEAR_OF_BOX) };
        let with_margin = grown(strip, dx, dy);
        let lines = self.lines.iter().filter_map(|line| clipped(*line, &with_margin));
        let lines = lines.map(|[a, b]| (along(a).min(along(b)), along(a).max(along(b))));
        let boxes = self.boxes.iter().filter(|taken| taken.overlaps(strip)).map(range);
        let mut taken: Vec<(f64, f64)> = lines.chain(boxes).collect();
        sort_by_number(&mut taken, |(from, _)| u128::from((from * 100.0) as u32));
        let (mut free_from, end) = range(strip);
        let mut gaps = Vec::new();
        for (from, to) in taken {
            gaps.push((free_from, end.min(from - CLEAR)));
            free_from = free_from.max(to + CLEAR);
        }
        gaps.push((free_from, end));
        gaps.retain(|(from, to)| from < to);
        gaps
    }
}

pub(crate) fn grown(rect: &Rect, dx: f64, dy: f64) -> Rect {
    Rect::around(rect.centre(), rect.width() + 2.0 * dx, rect.height() + 2.0 * dy)
}

/// The part of a line inside a rectangle (Liang–Barsky).
pub(crate) fn clipped([a, b]: [Point; 2], rect: &Rect) -> Option<[Point; 2]> {
    let (mut enter, mut leave) = (0.0_f64, 1.0_f64);
    for (from, to, low, high) in
        [(a.x, b.x, rect.left, rect.right), (a.y, b.y, rect.top, rect.bottom)]
    {
        if from.max(to) <= low || from.min(to) >= high {
            return None;
        }
        if from != to {
            let (at_low, at_high) = ((low - from) / (to - from), (high - from) / (to - from));
            enter = enter.max(at_low.min(at_high));
            leave = leave.min(at_low.max(at_high));
        }
    }
    (enter <= leave).then(|| [a.towards(b, enter), a.towards(b, leave)])
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::label_placer::Anchor;

    fn with_line(from: (f64, f64), to: (f64, f64)) -> Obstacles {
        let mut obstacles = Obstacles::new(Rect::new(0.0, 0.0, 200.0, 100.0), &[]);
        obstacles.add_line(&[Point::new(from.0, from.1), Point::new(to.0, to.1)]);
        obstacles
    }

    #[test]
    fn a_line_through_a_bar_splits_it_and_one_that_ends_at_its_edge_does_not() {
        let strip = Rect::new(10.0, 42.5, 180.0, 15.0);
        let through = with_line((60.0, 0.0), (60.0, 100.0));
        assert_eq!(through.gaps(&strip, false), [(10.0, 57.0), (63.0, 190.0)]);
        assert_eq!(with_line((20.0, 0.0), (60.0, 41.0)).gaps(&strip, false), [(10.0, 190.0)]);
    }

    #[test]
    fn a_label_avoids_lines_and_earlier_labels() {
        let mut obstacles = with_line((0.0, 0.0), (200.0, 40.0));
        let at = |y: f64| Label::new("note", Point::new(100.0, y), Anchor::Middle, 12.0);
        let mut place = || obstacles.place(vec![at(24.0), at(60.0)]);
        assert_eq!(place().map(|label| label.at.y), Some(60.0));
        assert_eq!(place(), None);
    }
}
