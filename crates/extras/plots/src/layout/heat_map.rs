//! A statistic over two parameters: a grid of shaded cells, each with its number.

use splitbrain_base::text;
use splitbrain_experiment::numbers::{capitalized, compact, no_value, suffix};
use splitbrain_experiment::plot::Mark;
use splitbrain_experiment::statistics::{Estimate, cost};
use splitbrain_layout::label_placer::Anchor;
use splitbrain_layout::{Point, Rect};

use crate::layout::facets::Facets;
use crate::layout::frame::{self, LINE, MIDDLE};
use crate::layout::scene::{Cell, Cursor, DEPTHS, PlotSpec, Scene, Target, TextRole};

const GAP: f64 = 2.0;
const CELL_WIDTH_MAX: f64 = 120.0;
/// The height of the hatched strip in a cell that has some unfinished runs.
const STRIP: f64 = 6.0;
/// With values further apart than this factor, shades are logarithmic.
const LOG_RATIO: f64 = 4.0;

/// The widths of the row labels and of one cell, in px.
struct Widths {
    labels: f64,
    cell: f64,
}

impl Widths {
    fn new(spec: &PlotSpec, facets: &Facets, text: f64) -> Widths {
        let labels = frame::widest(&facets.rows.labels).min(spec.width * 0.4) + 8.0;
        let share = ((spec.width - labels - GAP) / facets.columns.labels.len() as f64).floor();
        let headers = if facets.columns.numbers.is_some() { 0.0 } else { 56.0 };
        let headers = (frame::widest(&facets.columns.labels) + 6.0).min(headers);
        Widths { labels, cell: share.min(CELL_WIDTH_MAX).max(text).max(headers).max(24.0) }
    }

    fn total(&self, facets: &Facets) -> f64 {
        self.labels + self.cell * facets.columns.labels.len() as f64 + GAP
    }
}

pub(super) fn layout(spec: &PlotSpec) -> Scene {
    let samples = &spec.data.samples;
    let estimates: Vec<_> = samples.iter().map(|sample| sample.estimate(spec.statistic)).collect();
    let texts: Vec<String> =
        estimates.iter().flatten().map(|estimate| compact(estimate.value, spec.unit())).collect();
    let mut facets = Facets::new(&spec.data.grid, spec.lang);
    let best = best_of_each_row(spec, &facets, &estimates);

    let bold = TextRole::Value { depth: 0, is_best: true }.font();
    let widest = texts.iter().map(|text| bold.width(text)).fold(0.0, f64::max);
    let widths = |facets: &Facets| Widths::new(spec, facets, widest.ceil() + GAP);
    let transposed = Facets::new(&spec.data.grid, spec.lang).transposed();
    let (upright, turned) =
        (widths(&facets).total(&facets), widths(&transposed).total(&transposed));
    let is_transposed = upright > spec.width && turned < upright;
    if is_transposed {
        facets = transposed;
    }
    let widths = widths(&facets);

    let mut scene = heading(spec, !best.is_empty(), is_transposed);
    scene.size.height -= 10.0;
    scene.write_lines(TextRole::Tick, &[capitalized(&facets.rows.title)], "");
    scene.size.width = spec.width.max(widths.total(&facets));

    let rows = facets.settings.len();
    let height = (240.0 / rows as f64).clamp(28.0, 44.0).floor();
    let across = widths.total(&facets) - widths.labels - GAP;
    let area = Rect::new(widths.labels, scene.size.height + MIDDLE, across, height * rows as f64);
    for (row, settings) in facets.settings.iter().enumerate() {
        // Numbers grow upward, as on any axis.
        let line = if facets.rows.numbers.is_some() { rows - 1 - row } else { row };
        let top = area.top + line as f64 * height;
        let label = TextRole::Tick.font().shorten(&facets.rows.labels[row], widths.labels - 8.0);
        let at = Point::new(area.left - 7.0, top + (height - GAP) / 2.0 + MIDDLE);
        scene.write(TextRole::Tick, &label, at, Anchor::End);
        for (column, setting) in settings.iter().enumerate() {
            let left = area.left + column as f64 * widths.cell;
            let rect = Rect::new(left, top, widths.cell - GAP, height - GAP);
            cell(&mut scene, spec, rect, *setting, &estimates, best.contains(setting));
        }
    }

    let tick = |(column, label): (usize, &String)| {
        let room =
            if facets.columns.numbers.is_some() { CELL_WIDTH_MAX } else { widths.cell - 5.0 };
        let x = area.left + (column as f64 + 0.5) * widths.cell - GAP / 2.0;
        (x, TextRole::Tick.font().shorten(label, room))
    };
    let ticks: Vec<_> = facets.columns.labels.iter().enumerate().map(tick).collect();
    scene.x_axis(area.bottom - LINE / 4.0, &ticks);
    scene.x_title(&area, &facets.columns.title);
    scene
}

/// The settings that have the best value of their row. A row of equal values has none. A setting
/// that violates a property can't be best while a safe one in its row is unranked.
fn best_of_each_row(spec: &PlotSpec, facets: &Facets, all: &[Option<Estimate>]) -> Vec<usize> {
    let cost =
        |setting: &usize| all[*setting].map(|estimate| cost(estimate.value, spec.data.measure));
    let best_of = |row: &Vec<usize>| -> Vec<usize> {
        let least = row.iter().filter_map(cost).fold(f64::INFINITY, f64::min);
        let differs = row.iter().filter_map(cost).any(|cost| cost > least);
        let violates = |setting: &usize| spec.data.samples[*setting].has_violation();
        let is_open = row
            .iter()
            .any(|setting| spec.data.samples[*setting].is_safe_but_unranked(spec.statistic));
        let ranked = row.iter().copied().filter(|setting| !(is_open && violates(setting)));
        ranked.filter(|setting| differs && cost(setting) == Some(least)).collect()
    };
    facets.settings.iter().flat_map(best_of).collect()
}

fn heading(spec: &PlotSpec, has_frames: bool, is_transposed: bool) -> Scene {
    let samples = &spec.data.samples;
    let mut notes = frame::run_notes(spec, 0..samples.len());
    if samples.iter().any(|sample| !sample.unfinished().is_empty()) {
        let word = no_value(spec.unit(), spec.lang);
        notes.push(text!(spec.lang, "hatched: has {word} runs", "斜线：含{word}的运行"));
    }
    notes.extend(has_frames.then(|| {
        if is_transposed {
            spec.say("frame: best in its column", "方框：该列最佳")
        } else {
            spec.say("frame: best in its row", "方框：该行最佳")
        }
    }));
    let title = spec.statistic.of(spec.data.measure);
    let mut title = frame::with_unit(spec, title.get(spec.lang));
    if suffix(spec.unit()) == "%" {
        title += &spec.say(" (%)", "（%）");
    }
    frame::with_heading(spec, &title, &notes)
}

fn cell(
    scene: &mut Scene,
    spec: &PlotSpec,
    rect: Rect,
    setting: usize,
    all: &[Option<Estimate>],
    is_best: bool,
) {
    let depth = all[setting]
        .filter(|estimate| estimate.value.is_finite())
        .map(|estimate| depth(estimate.value, all));
    scene.cells.push(Cell { rect, depth, is_best });
    let Some(Estimate { value, seed, .. }) = all[setting] else { return };
    if !spec.data.samples[setting].unfinished().is_empty() {
        let top = if depth.is_some() { rect.bottom - STRIP } else { rect.top };
        scene.hatched.push(Rect { top, ..rect });
    }
    let role = TextRole::Value { depth: depth.unwrap_or(0), is_best };
    let at = Point::new(rect.centre().x, rect.centre().y + MIDDLE);
    scene.write(role, &compact(value, spec.unit()), at, Anchor::Middle);
    let cursor = Cursor::Frame(rect);
    scene.targets.push(Target { mark: Mark { setting, seed }, area: rect, cursor });
    if spec.selected.is_some_and(|mark| mark.setting == setting) {
        scene.cursor = Some(cursor);
    }
}

/// The shade of a value, from 0 to `DEPTHS - 1`, scaled to the range of the finite estimates.
fn depth(value: f64, all: &[Option<Estimate>]) -> u8 {
    let finite =
        || all.iter().flatten().map(|estimate| estimate.value).filter(|value| value.is_finite());
    let (low, high) = (finite().fold(value, f64::min), finite().fold(value, f64::max));
    let share = if low > 0.0 && high > LOG_RATIO * low {
        libm::log(value / low) / libm::log(high / low)
    } else {
        (value - low) / (high - low).max(f64::MIN_POSITIVE)
    };
    (share * f64::from(DEPTHS - 1)).round() as u8
}
