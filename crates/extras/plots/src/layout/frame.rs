//! What all plots have around their marks: a title, notes, and axes.

use splitbrain_base::text;
use splitbrain_experiment::numbers::{self, capitalized, count, counted};
use splitbrain_experiment::statistics::Sample;
use splitbrain_layout::label_placer::Anchor;
use splitbrain_layout::{Point, Rect, Size};
use splitbrain_presentation::measures::Unit;

use crate::layout::scene::{PlotSpec, Scene, TextRole};

/// The height of a line of ticks or notes.
pub(super) const LINE: f64 = 16.0;
/// From the middle of a tick's text to its baseline.
pub(super) const MIDDLE: f64 = 4.0;
/// Room for the gap after a tick, and for a fallback font that is wider.
pub(super) const Y_TICK_ROOM: f64 = 13.0;
const SEPARATOR: &str = " · ";

/// Starts a scene with its title and notes. The scene's height is then the top of the plot.
pub(super) fn with_heading(spec: &PlotSpec, title: &str, notes: &[String]) -> Scene {
    let title = capitalized(title);
    let mut scene = Scene { size: Size::new(spec.width, 0.0), ..Scene::default() };
    let words: Vec<String> = title.split(' ').map(String::from).collect();
    scene.write_lines(TextRole::Title, &words, " ");
    scene.write_lines(TextRole::Note, notes, SEPARATOR);
    scene.size.height += 18.0;
    Scene { title, ..scene }
}

/// A title with the measure's unit, if ticks don't have it.
pub(super) fn with_unit(spec: &PlotSpec, title: &str) -> String {
    match spec.unit() {
        Unit::Micros => text!(spec.lang, "{title} (ms)", "{title}（ms）"),
        _ => title.to_string(),
    }
}

/// Notes on how many runs the plot shows, and how many of them did not finish.
pub(super) fn run_notes(spec: &PlotSpec, settings: impl Iterator<Item = usize>) -> Vec<String> {
    let samples: Vec<&Sample> = settings.map(|setting| &spec.data.samples[setting]).collect();
    let fewest = samples.iter().map(|sample| sample.len()).min().unwrap_or(0);
    let most = samples.iter().map(|sample| sample.len()).max().unwrap_or(0);
    let from = if fewest < most { format!("{}–", count(fewest)) } else { String::new() };
    let runs = counted(most, "run");
    let most = count(most);
    let mut notes = vec![match samples.len() {
        1 => text!(spec.lang, "{runs}", "{most} 次运行"),
        _ => text!(spec.lang, "{from}{runs} per setting", "每组配置 {from}{most} 次运行"),
    }];
    let unfinished: usize = samples.iter().map(|sample| sample.unfinished().len()).sum();
    if unfinished > 0 {
        let word = numbers::no_value(spec.unit(), spec.lang);
        notes.push(text!(spec.lang, "{} {word}", "{} 次{word}", count(unfinished)));
    }
    notes
}

/// The note for a plot that leaves settings out.
pub(super) fn subset_note(spec: &PlotSpec, shown: usize) -> Option<String> {
    let all = spec.data.samples.len();
    (shown < all)
        .then(|| text!(spec.lang, "{shown} of {all} settings", "{all} 组配置中的 {shown} 组"))
}

/// The height of the area inside the axes.
pub(super) fn area_height(spec: &PlotSpec) -> f64 {
    (spec.width * 0.4).clamp(190.0, 270.0).round()
}

/// The width of the widest of some ticks.
pub(super) fn widest<'a>(ticks: impl IntoIterator<Item = &'a String>) -> f64 {
    let widths = ticks.into_iter().map(|text| TextRole::Tick.font().width(text));
    widths.fold(0.0, f64::max).ceil()
}

impl Scene {
    /// Appends `pieces`, joined by `separator` and wrapped to the scene's width only between
    /// pieces.
    pub(super) fn write_lines(&mut self, role: TextRole, pieces: &[String], separator: &str) {
        let width = |text: &str| role.font().width(text);
        let mut lines: Vec<String> = Vec::new();
        for piece in pieces.iter().filter(|piece| !piece.is_empty()) {
            let longer = lines.last().map(|line| format!("{line}{separator}{piece}"));
            match longer.filter(|longer| width(longer) <= self.size.width).zip(lines.last_mut()) {
                Some((longer, line)) => *line = longer,
                None => lines.push(role.font().shorten(piece, self.size.width)),
            }
        }
        for line in lines {
            self.size.height += (role.font_px() * 1.4).round();
            self.write(role, &line, Point::new(0.0, self.size.height - MIDDLE), Anchor::Start);
        }
    }

    /// Draws a horizontal grid line with a text at its left for each tick, given by its share of
    /// the area's height.
    pub(super) fn y_axis(&mut self, area: &Rect, ticks: &[(f64, String)]) {
        for (share, text) in ticks {
            let y = area.bottom - share * area.height();
            self.grid.push([Point::new(area.left, y), Point::new(area.right, y)]);
            let at = Point::new(area.left - 8.0, y + MIDDLE);
            self.write_if_free(TextRole::Tick, TextRole::Tick.label(text, at, Anchor::End));
        }
    }

    /// Writes ticks, given by their x, under `bottom`. Those that would collide are left out.
    pub(super) fn x_axis(&mut self, bottom: f64, ticks: &[(f64, String)]) {
        let ends = ticks.first().into_iter().chain(ticks.last());
        for (x, text) in ends.chain(ticks) {
            self.x_tick(Point::new(*x, bottom), text, 0.0);
        }
        self.size.height = self.size.height.max(bottom + LINE + 2.0 * MIDDLE);
    }

    /// Writes a tick `drop` px lower than usual, if there is room.
    pub(super) fn x_tick(&mut self, at: Point, text: &str, drop: f64) {
        let half = TextRole::Tick.font().width(text) / 2.0 + 0.01;
        let x = at.x.max(half).min(self.size.width - half);
        let label =
            TextRole::Tick.label(text, Point::new(x, at.y + LINE + 2.0 + drop), Anchor::Middle);
        if self.write_if_free(TextRole::Tick, label).is_some() && self.cells.is_empty() {
            self.grid.push([at, Point::new(at.x, at.y + MIDDLE + drop)]);
        }
    }

    /// Appends the title of the horizontal axis.
    pub(super) fn x_title(&mut self, area: &Rect, title: &str) {
        if title.is_empty() {
            return;
        }
        let title = TextRole::Tick.font().shorten(&capitalized(title), self.size.width - 2.0);
        let half = TextRole::Tick.font().width(&title) / 2.0 + 0.01;
        self.size.height += LINE;
        let x = area.centre().x.max(half).min(self.size.width - half);
        self.write(
            TextRole::Tick,
            &title,
            Point::new(x, self.size.height - MIDDLE),
            Anchor::Middle,
        );
    }
}
