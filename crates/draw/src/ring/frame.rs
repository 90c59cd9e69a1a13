//! The rooms of the ring's picture: the ring, the lookup, the nodes' rows and the controls. They
//! depend on no key and no change, so nothing moves when a text arrives.

use splitbrain_layout::{Rect, Size};
use splitbrain_stage::list;
use splitbrain_stage::plan::Arrangement;

/// The width below which the texts stand above and below the ring, and not beside it.
const WIDE_MIN: f64 = 560.0;
/// The share of a wide picture that the ring may take, and the most width of the column beside it.
const RING_SHARE: f64 = 0.56;
const COLUMN_MAX: f64 = 440.0;
/// The least, the usual and the most side of a ring's square, where it can be chosen.
const RING_MIN: f64 = 218.0;
const NARROW_RING: f64 = 250.0;
const FIGURE_RING_MAX: f64 = 448.0;
const MARGIN: f64 = 8.0;
/// The height of a line of text.
pub const LINE: f64 = 17.0;
const HEADLINE: f64 = 24.0;
/// The heights of a lookup as a straightened piece of the ring, and as two sentences.
pub(crate) const STRIP: f64 = 90.0;
const SENTENCES: f64 = 2.0 * LINE + 2.0;
/// What the ring of a partition's side has above and below it: a title and two sentences.
const AROUND_SIDE: f64 = LINE + 4.0 + SENTENCES;
/// The height of a control for a finger.
const FIELD: f64 = 44.0;
const SLIDER: f64 = 28.0;
/// The least height of a grid of nodes, with its legend.
const GRID: f64 = 240.0;
/// In the page, more rows than this scroll by themselves.
const ROWS_IN_VIEW: usize = 6;
/// The same beside a narrow ring, which is nearly as tall as these.
const NARROW_ROWS_IN_VIEW: usize = 10;
/// The width of the rows beside a wide picture's sides, and that of a grid in their place.
const SIDES_ROWS_WIDTH: f64 = 176.0;
const SIDES_GRID_WIDTH: f64 = 260.0;
/// Above wide buckets, the headline takes this share of the width, and at least so many px.
const BUCKETS_HEADLINE_SHARE: f64 = 0.3;
const BUCKETS_HEADLINE_MIN: f64 = 190.0;
const BUCKETS_FIELD_MAX: f64 = 320.0;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Form {
    Ring,
    /// A ring for each side of a partition.
    Sides,
    /// An algorithm without a ring, whose rows hold the keys.
    Buckets,
}

impl Form {
    pub fn of(has_points: bool, has_sides: bool) -> Form {
        match (has_points, has_sides) {
            (false, _) => Form::Buckets,
            (true, true) => Form::Sides,
            (true, false) => Form::Ring,
        }
    }

    /// The arrangement of the nodes' stage.
    pub fn arrangement(self) -> Arrangement {
        Arrangement::List { has_labels: self != Form::Buckets }
    }
}

/// What needs room.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Contents {
    pub form: Form,
    /// The number of rows; `None` if a grid stands in for them.
    pub rows: Option<usize>,
    pub has_field: bool,
    pub has_slider: bool,
}

/// A room that a picture does not have is empty.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Frame {
    pub size: Size,
    pub is_narrow: bool,
    /// The room for the picture's one fact, unless the centre of the ring has it.
    pub headline: Rect,
    /// The room for the ring, or for those of all sides.
    pub rings: Rect,
    pub lookup: Rect,
    pub rows: Rect,
    /// One or two quiet lines.
    pub remarks: Rect,
    pub field: Rect,
    pub slider: Rect,
}

impl Contents {
    /// The contents of a figure, which has no controls.
    pub fn of_figure(form: Form, rows: Option<usize>) -> Contents {
        Contents { form, rows, has_field: false, has_slider: false }
    }

    fn rows_height(&self) -> f64 {
        self.rows.map_or(GRID, list::least_height)
    }

    fn field_height(&self) -> f64 {
        if self.has_field { FIELD } else { 0.0 }
    }

    fn slider_height(&self) -> f64 {
        if self.has_slider { SLIDER } else { 0.0 }
    }

    /// The height at which no row is out of view.
    pub fn least_height(&self, width: f64) -> f64 {
        let (rows, controls) = (self.rows_height(), self.field_height() + self.slider_height());
        let texts = HEADLINE + LINE + SENTENCES;
        let height = match self.form {
            Form::Buckets => texts + MARGIN + rows + controls,
            Form::Ring if width >= WIDE_MIN => {
                RING_MIN.max(SENTENCES + rows + 2.0 * LINE + controls + MARGIN) + 2.0 * MARGIN
            }
            Form::Ring if self.rows.is_none() => texts + narrow_ring(width) + rows + controls,
            Form::Ring => texts + narrow_ring(width).max(rows) + controls,
            Form::Sides if width >= WIDE_MIN => {
                HEADLINE + MARGIN + rows.max(RING_MIN) + self.field_height()
            }
            Form::Sides => HEADLINE + narrow_sides(width) + rows + controls,
        };
        height.ceil()
    }

    /// The least height in the page, where many rows may scroll.
    pub(crate) fn least_height_in_page(&self, width: f64) -> f64 {
        let is_narrow_ring = self.form == Form::Ring && width < WIDE_MIN;
        let in_view = if is_narrow_ring { NARROW_ROWS_IN_VIEW } else { ROWS_IN_VIEW };
        let rows = self.rows.map(|rows| rows.min(in_view));
        Contents { rows, ..*self }.least_height(width)
    }

    /// The height of a figure, in which the ring is as tall as its part is wide.
    pub fn usual_height(&self, width: f64) -> f64 {
        let ring = (width * RING_SHARE).min(FIGURE_RING_MAX) + 2.0 * MARGIN;
        let least = self.least_height(width);
        if width >= WIDE_MIN { least.max(ring.ceil()) } else { least }
    }
}

/// The width of the rows beside a narrow picture's ring.
fn narrow_rows(width: f64) -> f64 {
    (width * 0.29).clamp(104.0, 170.0).round()
}

fn narrow_ring(width: f64) -> f64 {
    (width - narrow_rows(width)).min(NARROW_RING)
}

fn narrow_sides(width: f64) -> f64 {
    (width / 2.0).min(NARROW_RING).round() + AROUND_SIDE
}

/// Takes a strip from the top of a room.
fn take_top(room: &mut Rect, height: f64) -> Rect {
    room.top += height;
    Rect { top: room.top - height, bottom: room.top, ..*room }
}

fn take_bottom(room: &mut Rect, height: f64) -> Rect {
    room.bottom -= height;
    Rect { top: room.bottom, bottom: room.bottom + height, ..*room }
}

impl Frame {
    /// Divides a box that is at least as high as `Contents::least_height_in_page`.
    pub fn new(contents: &Contents, size: Size) -> Frame {
        let mut frame = Frame { size, is_narrow: size.width < WIDE_MIN, ..Frame::default() };
        let room = Rect::new(MARGIN, 0.0, size.width - 2.0 * MARGIN, size.height);
        match contents.form {
            Form::Ring if frame.is_narrow => frame.divide_narrow(contents, room),
            Form::Ring => frame.divide_wide(contents),
            Form::Sides => frame.divide_for_sides(contents, room),
            Form::Buckets => frame.divide_for_buckets(contents, room),
        }
        frame
    }

    fn divide_wide(&mut self, contents: &Contents) {
        // The width that the ring and the column leave is spread before, between and after them.
        let Size { width, height } = self.size;
        let side = (height - 1.5 * MARGIN).min(width * RING_SHARE).floor();
        let column_width = (width - side - 5.0 * MARGIN).min(COLUMN_MAX);
        let spare = (width - side - column_width - 5.0 * MARGIN) / 3.0;
        self.rings = Rect::new((MARGIN + spare).round(), 0.0, side, height);

        // The rows get what is left of the column. The strip appears only if it hides none of them.
        let left = (self.rings.right + 2.0 * MARGIN + spare).round();
        let mut column = Rect::new(left, MARGIN, column_width, height - 2.0 * MARGIN);
        self.field = take_top(&mut column, contents.field_height());
        self.slider = take_bottom(&mut column, contents.slider_height());
        self.remarks = take_bottom(&mut column, 2.0 * LINE);
        let has_strip = column.height() - STRIP >= contents.rows_height();
        self.lookup = take_top(&mut column, if has_strip { STRIP } else { SENTENCES + MARGIN });
        self.rows = column;
    }

    fn divide_narrow(&mut self, contents: &Contents, mut room: Rect) {
        let width = self.size.width;
        self.headline = take_top(&mut room, HEADLINE);
        self.remarks = take_top(&mut room, LINE);
        self.slider = take_bottom(&mut room, contents.slider_height());
        self.field = take_bottom(&mut room, contents.field_height());

        // A grid is too wide to stand beside the ring, and goes below it.
        if contents.rows.is_none() {
            self.rows = take_bottom(&mut room, GRID);
        }

        self.lookup = take_bottom(&mut room, SENTENCES);
        self.rings = Rect { left: 0.0, right: width, ..room };
        if contents.rows.is_some() {
            self.rings.right -= narrow_rows(width);
            self.rows = Rect { left: self.rings.right, right: width - 6.0, ..room };
        }
    }

    fn divide_for_sides(&mut self, contents: &Contents, mut room: Rect) {
        if self.is_narrow {
            self.headline = take_top(&mut room, HEADLINE);
            let rings = take_top(&mut room, narrow_sides(self.size.width));
            self.rings = Rect { left: 0.0, right: self.size.width, ..rings };
            self.slider = take_bottom(&mut room, contents.slider_height());
            self.field = take_bottom(&mut room, contents.field_height());
            self.rows = room;
            return;
        }

        room.top += MARGIN;
        let rows_width = if contents.rows.is_some() { SIDES_ROWS_WIDTH } else { SIDES_GRID_WIDTH };
        self.rows = Rect { left: room.right - rows_width, ..room };
        room.right = self.rows.left - MARGIN;

        self.headline = take_top(&mut room, HEADLINE);
        let controls = take_bottom(&mut room, contents.field_height());
        self.field = Rect { right: controls.centre().x - 4.0 * MARGIN, ..controls };
        if contents.has_slider {
            self.slider = Rect { left: self.field.right + 2.0 * MARGIN, ..controls };
        }
        self.rings = room;
    }

    fn divide_for_buckets(&mut self, contents: &Contents, mut room: Rect) {
        if self.is_narrow {
            self.headline = take_top(&mut room, HEADLINE);
            self.lookup = take_top(&mut room, SENTENCES + MARGIN);
        } else {
            room.left += MARGIN;
            room.right -= MARGIN;
            let head = take_top(&mut room, HEADLINE + SENTENCES + MARGIN);
            let headline_width = (head.width() * BUCKETS_HEADLINE_SHARE).max(BUCKETS_HEADLINE_MIN);
            let divide = head.right - headline_width;
            self.lookup = Rect { right: divide, ..head };
            self.headline = Rect { left: divide, ..head };
        }

        self.field = take_bottom(&mut room, contents.field_height());
        self.field.right = self.field.right.min(self.field.left + BUCKETS_FIELD_MAX);
        self.remarks = take_bottom(&mut room, LINE);
        self.rows = Rect { left: 0.0, ..room };
    }
}
