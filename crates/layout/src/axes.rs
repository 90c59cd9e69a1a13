//! The axes of the space-time diagram: time in one direction, one lane per node in the other. They
//! can be swapped.

use splitbrain_base::lang::Lang;
use splitbrain_presentation::notes::schedule::TimeScale;
use splitbrain_presentation::player::Unit;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::sort::sort_by_number;
use splitbrain_sim::time::Time;

use crate::font::Font;
use crate::label_placer::{Anchor, Label};
use crate::{Point, Rect, Size};

const LANE_MIN_ACROSS: f64 = 20.0;
/// The tighter lane spacing, in px, used only if it makes all lanes fit.
const LANE_MIN_TIGHT: f64 = 16.5;
const LANE_MIN_DOWN: f64 = 38.0;
const NAME_FONT: Font = Font::bold(13.0);
const TICK_FONT: Font = Font::regular(12.0);

/// The visible part of the run, in µs.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct View {
    pub from: f64,
    pub span: f64,
}

const SPAN_MIN_US: f64 = 50.0;
/// The most axis breaks marked in one view. The longest win, because more would hide the diagram.
const BREAKS_MAX: usize = 40;

impl View {
    /// The initial view: the whole run if that is readable, otherwise its beginning.
    pub fn first(until: Time, length_px: f64, down: bool, unit: Unit) -> View {
        let readable_px_per_ms = if down { 1.9 } else { 1.6 } * unit.worth();
        let span = (length_px / readable_px_per_ms * 1_000.0).min(full_span_us(until));
        View { from: 0.0, span: span.max(SPAN_MIN_US) }
    }

    pub fn all(until: Time) -> View {
        View { from: 0.0, span: full_span_us(until) }
    }

    pub fn between(from: Time, to: Time) -> View {
        View { from: from.us() as f64, span: (to.since(from) as f64).max(SPAN_MIN_US) }
    }

    /// Moves the view inside the run.
    fn clamped(self, until: Time) -> View {
        let span = self.span.clamp(SPAN_MIN_US, full_span_us(until));
        View { from: self.from.clamp(0.0, full_span_us(until) - span), span }
    }

    /// Zooms by `factor`; the time `at` keeps its place.
    pub fn zoomed(self, at: Time, factor: f64, until: Time) -> View {
        let span = (self.span / factor).clamp(SPAN_MIN_US, full_span_us(until));
        let share = ((at.us() as f64 - self.from) / self.span).clamp(0.0, 1.0);
        View { from: at.us() as f64 - share * span, span }.clamped(until)
    }

    pub fn panned(self, by_us: f64, until: Time) -> View {
        View { from: self.from + by_us, ..self }.clamped(until)
    }

    /// Pages the view when the playhead has left it or is about to.
    pub fn following(self, playhead: Time, until: Time) -> View {
        let share = (playhead.us() as f64 - self.from) / self.span;
        let at_end = self.from + self.span >= full_span_us(until) - 1.0;
        if (0.0..=0.88).contains(&share) || (share > 0.88 && share <= 1.0 && at_end) {
            return self;
        }
        let keep = if share < 0.0 { 0.7 } else { 0.2 };
        View { from: playhead.us() as f64 - keep * self.span, ..self }.clamped(until)
    }

    /// Like [`View::following`], for a diagram that hides the future: pages only once the playhead
    /// has left the view, and keeps most of the view behind it.
    pub fn trailing(self, playhead: Time, until: Time) -> View {
        let at = playhead.us() as f64;
        if (self.from..=self.from + self.span).contains(&at) {
            return self;
        }
        View { from: at - 0.7 * self.span, ..self }.clamped(until)
    }

    /// Scrolls with the playhead, keeping it a third of the way into the view.
    pub fn keeping(self, playhead: Time, until: Time) -> View {
        View { from: playhead.us() as f64 - self.span / 3.0, ..self }.clamped(until)
    }

    pub fn from_time(&self) -> Time {
        Time(self.from.max(0.0) as u64)
    }

    pub fn to_time(&self) -> Time {
        Time((self.from + self.span).max(0.0).ceil() as u64)
    }
}

/// The span of a view that shows all of a run that ends at `until`.
fn full_span_us(until: Time) -> f64 {
    (until.us() as f64).max(SPAN_MIN_US)
}

/// Positions of times and lanes in the diagram.
#[derive(Clone, Debug, PartialEq)]
pub struct Axes {
    /// The size of the drawing: the available box, enlarged if the lanes need more.
    pub size: Size,
    /// Whether time runs downwards instead of to the right.
    pub down: bool,
    pub view: View,
    /// The ends of the time axis, in px.
    pub start: f64,
    pub end: f64,
    /// The middle of each lane, in px.
    pub lanes: Vec<f64>,
    /// The unit of times.
    pub unit: Unit,
    /// The mapping from run time to displayed time, which compresses skipped intervals.
    pub scale: TimeScale,
}

impl Axes {
    pub fn new(names: &[&str], box_size: Size, down: bool, view: View) -> Axes {
        let count = names.len().max(1) as f64;
        let room = if down { box_size.width } else { box_size.height };

        let needed = |(first, after, least)| first + after + least * (count - 1.0);
        let usual = (48.0, 36.0, LANE_MIN_ACROSS);
        let tight = (44.0, 35.0, LANE_MIN_TIGHT);
        let space = if down {
            (64.0, 26.0, LANE_MIN_DOWN)
        } else if needed(usual) > room && needed(tight) <= room {
            tight
        } else {
            usual
        };

        let (first, after, _) = space;
        let needed = needed(space);
        let across = room.max(needed);

        let gap =
            if count > 1.0 { ((across - first - after) / (count - 1.0)).min(84.0) } else { 0.0 };
        let lanes = (0..names.len()).map(|lane| first + gap * lane as f64).collect();

        let size = if down {
            Size::new(across, box_size.height)
        } else {
            Size::new(box_size.width, across)
        };
        let (start, end) = if down {
            (34.0, size.height - 8.0)
        } else {
            let widest = names.iter().map(|name| NAME_FONT.width(name)).fold(0.0, f64::max);
            ((widest + 30.0).max(48.0), size.width - 12.0)
        };
        let end = end.max(start + 1.0);
        Axes { size, down, view, start, end, lanes, unit: Unit::Ms, scale: TimeScale::default() }
    }

    pub fn counting(self, unit: Unit) -> Axes {
        Axes { unit, ..self }
    }

    /// Sets the scale that compresses skipped intervals. `view` is then in displayed time, as
    /// returned by [`TimeScale::shown`].
    pub fn scaled(self, scale: TimeScale) -> Axes {
        Axes { scale, ..self }
    }

    /// The position of a time on its axis, in px; may lie outside the visible part.
    pub fn along(&self, time: Time) -> f64 {
        let shown = self.scale.shown(time).us() as f64;
        self.start + (shown - self.view.from) / self.view.span * (self.end - self.start)
    }

    /// The times at both ends of the visible part.
    pub fn times(&self) -> (Time, Time) {
        (self.scale.time(self.view.from_time()), self.scale.time(self.view.to_time()))
    }

    /// The visible axis breaks (skipped intervals): start and end in px, and the label.
    pub fn breaks(&self, _lang: Lang) -> Vec<(f64, f64, Label)> {
        let (first, last) = self.times();
        let skips = self.scale.skips.iter().filter(|skip| skip.to >= first && skip.from <= last);
        let mut skips: Vec<_> = skips.collect();
        if skips.len() > BREAKS_MAX {
            sort_by_number(&mut skips, |skip| u128::from(u64::MAX - skip.to.since(skip.from)));
            skips.truncate(BREAKS_MAX);
        }
        let breaks = skips.into_iter().map(|skip| {
            let (from, to) = (self.along(skip.from), self.along(skip.to));
            let middle = (from + to) / 2.0;
            let (at, anchor) = if self.down {
                (Point::new(4.0, middle + 4.0), Anchor::Start)
            } else {
                (Point::new(middle, 15.0), Anchor::Middle)
            };
            (from, to, Label::in_font("//", at, anchor, TICK_FONT))
        });
        breaks.filter(|(from, to, _)| *from >= self.start - 0.5 && *to <= self.end + 0.5).collect()
    }

    pub fn across(&self, lane: usize) -> f64 {
        self.lanes.get(lane).copied().unwrap_or_default()
    }

    pub fn place(&self, along: f64, across: f64) -> Point {
        if self.down { Point::new(across, along) } else { Point::new(along, across) }
    }

    pub fn point(&self, time: Time, lane: usize) -> Point {
        self.place(self.along(time), self.across(lane))
    }

    /// The position of a point on the time axis.
    pub fn position(&self, point: Point) -> f64 {
        if self.down { point.y } else { point.x }
    }

    /// The range of a rectangle on the time axis.
    pub fn range(&self, rect: &Rect) -> (f64, f64) {
        if self.down { (rect.top, rect.bottom) } else { (rect.left, rect.right) }
    }

    /// The rectangle that covers the range `along` of a node's lane; `half` is half its thickness.
    pub fn on_lane(&self, node: NodeId, along: (f64, f64), half: f64) -> Rect {
        let lane = self.across(node.index());
        self.rect(along, (lane - half, lane + half))
    }

    pub fn time_at(&self, point: Point) -> Time {
        let along = self.position(point);
        let shown = self.view.from + self.us_per_px() * (along - self.start);
        self.scale.time(Time(shown.max(0.0).round() as u64))
    }

    pub fn us_per_px(&self) -> f64 {
        self.view.span / (self.end - self.start)
    }

    /// The rectangle of a range along the time axis and a range across it.
    pub fn rect(&self, along: (f64, f64), across: (f64, f64)) -> Rect {
        let (a, b) = (self.place(along.0, across.0), self.place(along.1, across.1));
        Rect { left: a.x, top: a.y, right: b.x, bottom: b.y }
    }

    /// The area of lanes and arrows.
    pub fn plot(&self) -> Rect {
        let across = if self.down { self.size.width } else { self.size.height };
        let first = if self.down { 40.0 } else { 24.0 };
        self.rect((self.start, self.end), (first, across))
    }

    /// The area of the time labels, where the playhead is dragged.
    pub fn header(&self) -> Rect {
        if self.down {
            Rect::new(0.0, self.start, 32.0, self.size.height - self.start)
        } else {
            Rect::new(self.start, 0.0, self.size.width - self.start, 26.0)
        }
    }

    /// The smallest distance between neighbouring lanes, in px.
    pub fn lane_gap(&self) -> f64 {
        let mut lanes: Vec<f64> = self.lanes.iter().copied().filter(|lane| *lane >= 0.0).collect();
        // A thousand hidden nodes may share a lane.
        lanes.dedup();
        sort_by_number(&mut lanes, |lane| u128::from(*lane as u32));
        lanes.dedup();
        lanes.array_windows().map(|[a, b]| b - a).reduce(f64::min).unwrap_or(60.0)
    }

    /// Positions and labels of round times, far enough apart to be readable.
    pub fn ticks(&self) -> Vec<(f64, Label)> {
        let apart = if self.down { 46.0 } else { 84.0 };
        // Steps have no fractions.
        let least = if self.unit == Unit::Steps { 1_000.0 } else { 0.0 };
        let step = round_step((self.us_per_px() * apart).max(least));

        let (first, last) = self.times();
        let first = first.us().div_ceil(step) * step;
        let mut times = vec![];
        let mut next = Time(first);
        while next <= last {
            let skip = self.scale.skips.iter().find(|skip| skip.from <= next && next < skip.to);
            match skip {
                Some(skip) => next = Time(skip.to.us().div_ceil(step) * step),
                None => {
                    times.push(next);
                    next = next + step;
                }
            }
        }

        let breaks = self.breaks(Lang::En);
        let is_free = |along: f64| {
            breaks
                .iter()
                .all(|(from, to, _)| along + apart / 4.0 < *from || along > *to + apart / 4.0)
        };
        let times = times.into_iter().filter(|time| is_free(self.along(*time)));

        let labelled = times.map(|time| {
            let along = self.along(time);
            let label = if self.down {
                Label::in_font(
                    &time.to_string(),
                    Point::new(4.0, along + 4.0),
                    Anchor::Start,
                    TICK_FONT,
                )
            } else {
                let text = format!("{time}{}", self.unit.suffix());
                Label::in_font(&text, Point::new(along, 15.0), Anchor::Middle, TICK_FONT)
            };
            (along, label)
        });
        labelled.filter(|(_, label)| label.rect.right <= self.size.width).collect()
    }

    pub fn names(&self, names: &[&str]) -> Vec<Label> {
        let room = (self.lane_gap() - 4.0).max(20.0);
        let place = |lane: usize, name: &str| {
            if self.down {
                // Names stand side by side in this orientation.
                let name = NAME_FONT.shorten(name, room);
                Label::in_font(
                    &name,
                    Point::new(self.across(lane), 20.0),
                    Anchor::Middle,
                    NAME_FONT,
                )
            } else {
                let at = Point::new(self.start - 14.0, self.across(lane) + 4.5);
                Label::in_font(name, at, Anchor::End, NAME_FONT)
            }
        };
        names.iter().enumerate().map(|(lane, name)| place(lane, name)).collect()
    }
}

/// The smallest of 1, 2, 5, 10, 20, 50 … µs that is at least `least_us`.
fn round_step(least_us: f64) -> u64 {
    let mut power = 1_u64;
    loop {
        for digit in [1, 2, 5] {
            if (digit * power) as f64 >= least_us || power >= 1_000_000_000_000 {
                return digit * power;
            }
        }
        power *= 10;
    }
}

#[cfg(test)]
mod tests {
    use splitbrain_presentation::notes::schedule::Skip;

    use super::*;

    fn axes(down: bool) -> Axes {
        let size = if down { Size::new(360.0, 400.0) } else { Size::new(860.0, 300.0) };
        let view = View { from: 0.0, span: 300_000.0 };
        Axes::new(&["P1", "P2", "A1", "A2", "A3"], size, down, view)
    }

    #[test]
    fn of_many_skips_in_view_the_longest_are_marked() {
        let skip = |nth: u64| Skip { from: Time(nth * 2_000), to: Time(nth * 2_010 + 100) };
        let scale = TimeScale { skips: (1..=100).map(skip).collect(), gap_us: 50 };
        let axes = axes(false).scaled(scale);
        let mut starts: Vec<f64> = axes.breaks(Lang::En).iter().map(|mark| mark.0).collect();
        starts.sort_by(f64::total_cmp);
        assert_eq!(starts, (61..=100).map(|nth| axes.along(skip(nth).from)).collect::<Vec<_>>());
    }

    #[test]
    fn ticks_are_round_and_named() {
        let texts = |axes: Axes| -> Vec<String> {
            axes.ticks().into_iter().map(|(_, label)| label.text).collect()
        };
        assert_eq!(texts(axes(false)), ["0 ms", "50 ms", "100 ms", "150 ms", "200 ms", "250 ms"]);
        assert_eq!(texts(axes(true)), ["0", "50", "100", "150", "200", "250", "300"]);
    }

    #[test]
    fn times_and_places_are_each_others_inverse() {
        for axes in [axes(false), axes(true)] {
            for ms in [0, 38, 150, 300] {
                let time = Time::from_ms(ms);
                let back = axes.time_at(axes.point(time, 2));
                assert!(back.us().abs_diff(time.us()) <= 1, "{back} {time}");
            }
        }
    }

    #[test]
    fn many_lanes_make_the_picture_larger_than_its_box() {
        let names: Vec<String> = (0..60).map(|n| format!("A{n}")).collect();
        let names: Vec<&str> = names.iter().map(String::as_str).collect();
        let view = View::all(Time::from_ms(300));
        let axes = Axes::new(&names, Size::new(860.0, 300.0), false, view);
        assert!(axes.size.height > 1_000.0 && axes.lane_gap() >= 20.0);
        let low = Axes::new(&names[..7], Size::new(860.0, 181.0), false, view);
        assert!(low.size.height <= 181.0, "five servers and two clients fit on a low screen");
    }

    #[test]
    fn the_view_turns_pages_and_stays_in_the_run() {
        let until = Time::from_ms(2_000);
        let view = View::first(until, 800.0, false, Unit::Ms);
        assert_eq!(view.span, 500_000.0);
        assert_eq!(view.following(Time::from_ms(300), until), view);
        let next = view.following(Time::from_ms(450), until);
        assert_eq!(next.from, 350_000.0);
        let last = view.following(Time::from_ms(1_990), until);
        assert_eq!(last.from + last.span, 2_000_000.0);
        assert_eq!(last.following(until, until), last);
        let near = view.zoomed(Time::from_ms(100), 2.0, until);
        assert_eq!((near.from, near.span), (50_000.0, 250_000.0));
        assert_eq!(view.panned(-1e9, until).from, 0.0);
    }
}
