//! Placement of labels without overlaps: each takes the first free position, or is left out.

use crate::font::Font;
use crate::{Point, Rect};

/// The horizontal alignment of a text to its position, as in SVG's `text-anchor`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Anchor {
    Start,
    Middle,
    End,
}

/// A text with its position; `at` is on the baseline.
#[derive(Clone, Debug, PartialEq)]
pub struct Label {
    pub text: String,
    pub at: Point,
    pub anchor: Anchor,
    pub rect: Rect,
}

impl Label {
    /// A label in any font, whose width is estimated.
    pub fn new(text: &str, at: Point, anchor: Anchor, font_px: f64) -> Label {
        Label::in_font(text, at, anchor, Font::system(font_px))
    }

    pub fn in_font(text: &str, at: Point, anchor: Anchor, font: Font) -> Label {
        let width = font.width(text);
        let left = match anchor {
            Anchor::Start => at.x,
            Anchor::Middle => at.x - width / 2.0,
            Anchor::End => at.x - width,
        };
        let rect = Rect::new(left, at.y - font.px * 0.9, width, font.px * 1.25);
        Label { text: text.to_string(), at, anchor, rect }
    }
}

/// A greedy label placer: the bounds, and the rectangles already reserved.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct LabelPlacer {
    pub bounds: Rect,
    pub(crate) taken: Vec<Rect>,
}

impl LabelPlacer {
    pub fn new(bounds: Rect) -> LabelPlacer {
        LabelPlacer { bounds, taken: Vec::new() }
    }

    pub fn reserve(&mut self, rect: Rect) {
        self.taken.push(rect);
    }

    pub fn is_free(&self, rect: &Rect) -> bool {
        rect.is_inside(&self.bounds) && !self.taken.iter().any(|taken| taken.overlaps(rect))
    }

    /// Places the label at the first free position.
    pub fn place(&mut self, candidates: impl IntoIterator<Item = Label>) -> Option<Label> {
        let label = candidates.into_iter().find(|label| self.is_free(&label.rect))?;
        self.reserve(label.rect);
        Some(label)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_label_goes_to_the_first_free_place_or_nowhere() {
        let mut placer = LabelPlacer::new(Rect::new(0.0, 0.0, 100.0, 40.0));
        let place = |y: f64| Label::new("abc", Point::new(50.0, y), Anchor::Middle, 10.0);
        assert_eq!(placer.place([place(12.0), place(30.0)]).map(|label| label.at.y), Some(12.0));
        assert_eq!(placer.place([place(12.0), place(30.0)]).map(|label| label.at.y), Some(30.0));
        assert_eq!(placer.place([place(12.0), place(30.0)]), None);
        assert_eq!(placer.place([place(60.0)]), None);
    }
}
