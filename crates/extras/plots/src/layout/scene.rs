//! A plot as shapes and texts with positions, and the runs that a pointer can pick from it.

use splitbrain_base::lang::{Lang, StaticText};
use splitbrain_experiment::plot::{LINES_MAX, Mark, PlotData, PlotKind};
use splitbrain_experiment::statistics::Statistic;
use splitbrain_layout::font::Font;
use splitbrain_layout::label_placer::{Anchor, Label};
use splitbrain_layout::{Point, Rect, Size};
use splitbrain_presentation::measures::Unit;

/// The number of shades of a heat map.
pub const DEPTHS: u8 = 10;
/// The style of the line that shows recovery without faults.
pub const BASELINE: usize = LINES_MAX;
/// How far from a mark a click still picks it, in px.
const REACH: f64 = 32.0;

/// What to plot.
#[derive(Clone, Copy)]
pub struct PlotSpec<'a> {
    pub data: &'a PlotData,
    pub kind: PlotKind,
    /// What the line plot and the heat map show.
    pub statistic: Statistic,
    pub selected: Option<Mark>,
    pub width: f64,
    pub lang: Lang,
}

impl PlotSpec<'_> {
    /// The index of the selected setting, or 0. It gets the band, and is shown even when others are
    /// left out.
    pub(super) fn chosen(&self) -> usize {
        self.selected
            .map(|mark| mark.setting)
            .filter(|setting| *setting < self.data.samples.len())
            .unwrap_or(0)
    }

    pub(super) fn unit(&self) -> Unit {
        self.data.measure.unit()
    }

    pub(super) fn say(&self, en: &'static str, zh: &'static str) -> String {
        StaticText::new(en, zh).get(self.lang).to_string()
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TextRole {
    Title,
    /// Explains the marks, under the title.
    Note,
    /// On an axis.
    Tick,
    /// The name of a line, with the line's style.
    Name(usize),
    /// The number of runs beyond the axis, with their line's style.
    Beyond(usize),
    /// The number in a cell.
    Value {
        depth: u8,
        is_best: bool,
    },
}

impl TextRole {
    pub const fn font_px(self) -> f64 {
        match self {
            TextRole::Title => 14.0,
            TextRole::Name(_) => 12.0,
            TextRole::Note => 11.5,
            TextRole::Tick | TextRole::Beyond(_) | TextRole::Value { .. } => 11.0,
        }
    }

    pub(super) fn font(self) -> Font {
        match self {
            TextRole::Title | TextRole::Name(_) | TextRole::Value { is_best: true, .. } => {
                Font::bold(self.font_px())
            }
            _ => Font::regular(self.font_px()),
        }
    }

    pub(super) fn label(self, text: &str, at: Point, anchor: Anchor) -> Label {
        Label::in_font(text, at, anchor, self.font())
    }
}

/// A line or a polygon.
#[derive(Clone, Debug, PartialEq)]
pub struct Series {
    /// Selects the color, the dashes and the shape of dots: 0 to 4, or [`BASELINE`].
    pub style: usize,
    pub points: Vec<Point>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Dot {
    pub style: usize,
    pub at: Point,
    /// The statistic has no value because runs did not finish.
    pub is_unfinished: bool,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Cell {
    pub rect: Rect,
    /// The shade, less than [`DEPTHS`]; `None` if the cell has no value.
    pub depth: Option<u8>,
    pub is_best: bool,
}

/// A clickable area that selects a run.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Target {
    pub mark: Mark,
    pub area: Rect,
    pub cursor: Cursor,
}

/// How a run is highlighted.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Cursor {
    /// A ring, with a guide to the point on the value axis.
    Ring {
        at: Point,
        foot: Point,
    },
    Frame(Rect),
}

impl Cursor {
    pub const RADIUS: f64 = 5.5;

    pub fn contains(self, point: Point) -> bool {
        let reach = if matches!(self, Cursor::Ring { .. }) { Cursor::RADIUS + 1.5 } else { 0.0 };
        gap(&self.area(), &spanning(point, point)) <= reach
    }

    fn area(self) -> Rect {
        match self {
            Cursor::Ring { at, .. } => spanning(at, at),
            Cursor::Frame(rect) => rect,
        }
    }
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Scene {
    pub size: Size,
    pub title: String,
    pub grid: Vec<[Point; 2]>,
    pub bands: Vec<Series>,
    pub curves: Vec<Series>,
    /// The short lines of a legend.
    pub swatches: Vec<Series>,
    pub whiskers: Vec<[Point; 2]>,
    /// The whiskers of confidence bounds that are unknown because there are too few runs.
    pub open_whiskers: Vec<[Point; 2]>,
    pub dots: Vec<Dot>,
    pub cells: Vec<Cell>,
    /// Areas that stand for unfinished runs.
    pub hatched: Vec<Rect>,
    pub texts: Vec<(TextRole, Label)>,
    pub targets: Vec<Target>,
    /// The selected run.
    pub cursor: Option<Cursor>,
}

impl Scene {
    /// Returns the target nearest to a point, if one is within reach.
    pub fn target_at(&self, point: Point) -> Option<&Target> {
        let spot = Rect::around(point, 0.0, 0.0);
        // Where curves overlap, the nearer run wins.
        let distances =
            |target: &Target| [target.area, target.cursor.area()].map(|area| gap(&area, &spot));
        let all = self.targets.iter().map(|target| (distances(target), target));
        let ([distance, _], nearest) =
            all.min_by(|a, b| a.0[0].total_cmp(&b.0[0]).then(a.0[1].total_cmp(&b.0[1])))?;
        let reach = if self.cells.is_empty() { REACH } else { 2.0 };
        (distance <= reach).then_some(nearest)
    }

    pub(super) fn write(&mut self, role: TextRole, text: &str, at: Point, anchor: Anchor) {
        self.texts.push((role, role.label(text, at, anchor)));
    }

    /// Writes a text unless it would touch another one or leave the plot. Returns its box.
    pub(super) fn write_if_free(&mut self, role: TextRole, label: Label) -> Option<Rect> {
        let rect = label.rect;
        let padded = Rect { left: rect.left - 4.0, right: rect.right + 4.0, ..rect };
        let is_free = self.texts.iter().all(|(_, other)| !other.rect.overlaps(&padded));
        (is_free && rect.left >= 0.0 && rect.right <= self.size.width).then(|| {
            self.texts.push((role, label));
            rect
        })
    }
}

/// The smallest rectangle with both points.
pub(super) fn spanning(a: Point, b: Point) -> Rect {
    Rect { left: a.x.min(b.x), top: a.y.min(b.y), right: a.x.max(b.x), bottom: a.y.max(b.y) }
}

/// The distance between two rectangles; zero if they touch.
pub(super) fn gap(a: &Rect, b: &Rect) -> f64 {
    let dx = (a.left - b.right).max(b.left - a.right).max(0.0);
    let dy = (a.top - b.bottom).max(b.top - a.bottom).max(0.0);
    (dx * dx + dy * dy).sqrt()
}

/// Diagonal lines that fill a rectangle. An SVG pattern would need a unique id.
pub fn hatching(rect: &Rect) -> impl Iterator<Item = [Point; 2]> {
    const SPACING: f64 = 5.0;
    let (width, height) = (rect.width(), rect.height());
    let offsets = (1..).map(|index| f64::from(index) * SPACING);
    offsets.take_while(move |offset| *offset < width + height).map(move |offset| {
        [
            Point::new(rect.left + (offset - height).max(0.0), rect.top + offset.min(height)),
            Point::new(rect.left + offset.min(width), rect.top + (offset - width).max(0.0)),
        ]
    })
}
