//! A statistic over one parameter: a line with whiskers for its confidence interval, and a band
//! from p10 to p90. Values that are not numbers get a box each instead of a line.

use splitbrain_experiment::numbers::no_value;
use splitbrain_experiment::plot::Mark;
use splitbrain_experiment::statistics::{Estimate, Run, Statistic};
use splitbrain_layout::label_placer::Anchor;
use splitbrain_layout::{Point, Rect};
use splitbrain_presentation::measures::Unit;

use crate::layout::facets::{Dimension, Facets, spread};
use crate::layout::frame::{self, LINE, MIDDLE, Y_TICK_ROOM};
use crate::layout::line_labels::name_lines;
use crate::layout::scale::{Scale, spaced};
use crate::layout::scene::{BASELINE, Cursor, Dot, PlotSpec, Scene, Series, Target, TextRole};

/// With values further apart than this factor, the axis is logarithmic.
const LOG_RATIO: f64 = 12.0;
/// The distance of the row for unfinished runs from the end of the axis, in px.
const UNFINISHED: f64 = 24.0;
/// The room at both ends of the horizontal axis, in px.
const INSET: f64 = 14.0;
/// The length of a whisker whose confidence bound is unknown because there are too few runs, in px.
const OPEN: f64 = 16.0;

/// What is drawn for one setting.
struct Item {
    setting: usize,
    column: usize,
    estimate: Estimate,
    /// The runs at p10 and p90.
    band: Option<[Run; 2]>,
}

struct Axes {
    area: Rect,
    scale: Scale,
    columns: Vec<f64>,
    /// The width of each line's box in a column; `None` if the columns are numbers.
    slot: Option<f64>,
    lines: usize,
}

impl Axes {
    fn at(&self, style: usize, column: usize, value: f64) -> Point {
        let aside = (style as f64 - (self.lines - 1) as f64 / 2.0) * self.slot.unwrap_or(0.0);
        let y = match value {
            f64::INFINITY => self.area.top - UNFINISHED,
            f64::NEG_INFINITY => self.area.bottom + UNFINISHED,
            _ => self.area.bottom - self.scale.share(value).clamp(0.0, 1.0) * self.area.height(),
        };
        Point::new(self.columns[column] + aside, y)
    }

    fn cursor(&self, at: Point) -> Cursor {
        Cursor::Ring { at, foot: Point::new(self.area.left, at.y) }
    }
}

pub(super) fn layout(spec: &PlotSpec) -> Scene {
    let facets = Facets::new(&spec.data.grid, spec.lang);
    let (chosen_row, chosen_column) = facets.place(spec.chosen());
    let rows = spread(facets.settings.len(), chosen_row);
    let chosen = rows.iter().position(|row| *row == chosen_row).unwrap_or(0);

    let is_numeric = facets.columns.numbers.as_ref().is_some_and(|numbers| numbers.len() > 1);
    let items =
        |row: &usize| items(spec, &facets.settings[*row], *row == chosen_row || !is_numeric);
    let lines: Vec<Vec<Item>> = rows.iter().map(items).collect();
    let baseline =
        |(column, setting): (usize, &usize)| Some((column, spec.data.baselines[*setting]?));
    let baselines: Vec<(usize, f64)> =
        facets.settings[chosen_row].iter().enumerate().filter_map(baseline).collect();
    let selected = spec.selected.and_then(|mark| spec.data.find(mark)).map(|(_, run)| run.value);

    let mut values: Vec<f64> = lines.iter().flatten().flat_map(Item::values).collect();
    values.extend(baselines.iter().map(|(_, value)| *value).chain(selected));
    let scale = scale(spec, &values);

    let mut scene = heading(spec, rows.iter().map(|row| &facets.settings[*row]), &scale);
    let area = y_axis(spec, &mut scene, &scale, &values);
    let (columns, slot) = x_axis(&mut scene, &area, &facets.columns, is_numeric);
    let slot = slot.map(|slot| (slot * 0.7 / lines.len() as f64).min(44.0));
    let axes = Axes { area, scale, columns, slot, lines: lines.len() };

    for (style, items) in lines.iter().enumerate() {
        bands(&mut scene, &axes, style, items);
        line(&mut scene, &axes, style, items);
    }

    let named = rows.iter().map(|row| facets.rows.names[*row].clone()).enumerate();
    let mut names: Vec<(usize, String)> = named.filter(|(_, name)| !name.is_empty()).collect();
    if !baselines.is_empty() {
        baseline_marks(&mut scene, &axes, chosen, &baselines);
        names.push((BASELINE, spec.say("median without faults", "无故障时的中位数")));
    }
    name_lines(&mut scene, &area, &names);

    scene.cursor = selected.map(|value| axes.cursor(axes.at(chosen, chosen_column, value)));
    scene
}

fn items(spec: &PlotSpec, settings: &[usize], has_band: bool) -> Vec<Item> {
    let item = |(column, setting): (usize, &usize)| {
        let sample = &spec.data.samples[*setting];
        let band = [sample.quantile(100)?, sample.quantile(900)?];
        let band = (has_band && spec.unit() != Unit::Flag).then_some(band);
        Some(Item { setting: *setting, column, estimate: sample.estimate(spec.statistic)?, band })
    };
    settings.iter().enumerate().filter_map(item).collect()
}

impl Item {
    fn values(&self) -> impl Iterator<Item = f64> {
        let Estimate { value, low, high, .. } = self.estimate;
        let band = self.band.into_iter().flatten().map(|run| run.value);
        [Some(value), low, high].into_iter().flatten().chain(band)
    }
}

fn scale(spec: &PlotSpec, values: &[f64]) -> Scale {
    let finite = || values.iter().copied().filter(|value| value.is_finite());
    let high = finite().fold(0.0, f64::max);
    let low = finite().fold(high, f64::min);
    if low > 0.0 && high > LOG_RATIO * low && !matches!(spec.unit(), Unit::Ppm | Unit::Flag) {
        return Scale::log(low, high, spec.unit(), 5.0);
    }
    Scale::linear(low, high, spec.unit(), 5.0)
}

fn heading<'a>(
    spec: &PlotSpec,
    rows: impl Iterator<Item = &'a Vec<usize>>,
    scale: &Scale,
) -> Scene {
    let shown: Vec<usize> = rows.flatten().copied().collect();
    let mut notes: Vec<String> = frame::subset_note(spec, shown.len()).into_iter().collect();
    notes.extend(frame::run_notes(spec, shown.into_iter()));
    if spec.unit() != Unit::Flag {
        notes.push(spec.say("band: p10 to p90", "色带：p10 至 p90"));
    }
    if !matches!(spec.statistic, Statistic::Min | Statistic::Max) {
        notes.push(spec.say("whiskers: 95% confidence interval", "误差线：95% 置信区间"));
    }
    notes.extend(scale.is_log.then(|| spec.say("log scale", "对数刻度")));
    let title = spec.statistic.of(spec.data.measure);
    frame::with_heading(spec, &frame::with_unit(spec, title.get(spec.lang)), &notes)
}

/// Draws the value axis, with a row for unfinished runs if one of `values` needs it. Returns the
/// area of the finite values.
fn y_axis(spec: &PlotSpec, scene: &mut Scene, scale: &Scale, values: &[f64]) -> Rect {
    let mut ticks = scale.ticks();
    let left = frame::widest(ticks.iter().map(|(_, text)| text)) + Y_TICK_ROOM;
    let room = |value: f64| if values.contains(&value) { UNFINISHED } else { 0.0 };
    let (above, below) = (room(f64::INFINITY), room(f64::NEG_INFINITY));
    let word = no_value(spec.unit(), spec.lang).to_string();
    let left = if above + below > 0.0 { left.max(frame::widest([&word]) + 9.0) } else { left };
    let top = scene.size.height + above;
    let area =
        Rect::new(left, top, spec.width - left - 2.0, frame::area_height(spec) - above - below);
    if !values.iter().any(|value| value.is_finite()) {
        ticks.iter_mut().for_each(|(_, text)| text.clear());
    }
    scene.y_axis(&area, &ticks);
    scene.size.height = area.bottom + below;
    if above + below > 0.0 {
        let y = if above > 0.0 { area.top - above } else { area.bottom + below };
        scene.hatched.push(Rect::new(area.left, y - 7.0, area.width(), 14.0));
        scene.write(TextRole::Tick, &word, Point::new(left - 8.0, y + MIDDLE), Anchor::End);
        scene.size.height += if below > 0.0 { 7.0 } else { 0.0 };
    }
    area
}

/// Draws the parameter's axis. Returns the x of each column, and the width of a category.
fn x_axis(
    scene: &mut Scene,
    area: &Rect,
    columns: &Dimension,
    is_numeric: bool,
) -> (Vec<f64>, Option<f64>) {
    let bottom = scene.size.height;
    let slot = area.width() / columns.labels.len() as f64;
    let positions: Vec<f64> = match columns.numbers.as_deref() {
        Some(numbers) if is_numeric => {
            let x = |share: f64| area.left + INSET + share * (area.width() - 2.0 * INSET);
            spaced(numbers).into_iter().map(x).collect()
        }
        _ => (0..columns.labels.len())
            .map(|column| area.left + (column as f64 + 0.5) * slot)
            .collect(),
    };

    let labels = positions.iter().copied().zip(&columns.labels);
    if is_numeric || frame::widest(&columns.labels) + 6.0 <= slot {
        scene.x_axis(bottom, &labels.map(|(x, text)| (x, text.clone())).collect::<Vec<_>>());
    } else {
        // A reader can't guess a missing category, so long names alternate between two lines.
        for (index, (x, text)) in labels.enumerate() {
            let room = (2.0 * slot - 8.0).clamp(56.0, area.width());
            let text = TextRole::Tick.font().shorten(text, room);
            scene.x_tick(Point::new(x, bottom), &text, (index % 2) as f64 * LINE);
        }
        scene.size.height = bottom + 2.0 * LINE + 2.0 * MIDDLE;
    }

    scene.x_title(area, &columns.title);
    (positions, (!is_numeric).then_some(slot))
}

fn bands(scene: &mut Scene, axes: &Axes, style: usize, items: &[Item]) {
    let ends = items
        .iter()
        .filter_map(|item| Some(item.band?.map(|run| axes.at(style, item.column, run.value))));
    let ends: Vec<[Point; 2]> = ends.collect();
    if let Some(slot) = axes.slot {
        for [low, high] in ends {
            let corner = |end: Point, side: f64| Point::new(end.x + side * slot * 0.42, end.y);
            let points =
                vec![corner(low, -1.0), corner(low, 1.0), corner(high, 1.0), corner(high, -1.0)];
            scene.bands.push(Series { style, points });
        }
    } else if !ends.is_empty() {
        let lows = ends.iter().map(|[low, _]| *low);
        let points = lows.chain(ends.iter().rev().map(|[_, high]| *high)).collect();
        scene.bands.push(Series { style, points });
    }
}

fn line(scene: &mut Scene, axes: &Axes, style: usize, items: &[Item]) {
    let target = |item: &Item, Run { value, seed }| {
        let at = axes.at(style, item.column, value);
        let mark = Mark { setting: item.setting, seed };
        Target { mark, area: Rect::around(at, 0.0, 0.0), cursor: axes.cursor(at) }
    };

    for item in items {
        let Estimate { value, seed, low, high, .. } = item.estimate;
        let at = axes.at(style, item.column, value);
        scene.dots.push(Dot { style, at, is_unfinished: !value.is_finite() });
        scene
            .targets
            .push(Target { area: Rect::around(at, 8.0, 8.0), ..target(item, Run { value, seed }) });
        scene.targets.extend(item.band.into_iter().flatten().map(|run| target(item, run)));
        for (end, open) in [(low, OPEN), (high, -OPEN)] {
            match end.map(|end| axes.at(style, item.column, end)) {
                _ if !value.is_finite() => {}
                Some(end) => {
                    let cap = [-3.0, 3.0].map(|dx| Point::new(end.x + dx, end.y));
                    scene.whiskers.push([at, end]);
                    scene.whiskers.extend(((end.y - at.y).abs() > 4.0).then_some(cap));
                }
                None => scene.open_whiskers.push([at, Point::new(at.x, at.y + open)]),
            }
        }
    }

    if axes.slot.is_none() {
        // A line to an unfinished setting would suggest values in between.
        for part in
            items.split(|item| !item.estimate.value.is_finite()).filter(|part| part.len() > 1)
        {
            let points =
                part.iter().map(|item| axes.at(style, item.column, item.estimate.value)).collect();
            scene.curves.push(Series { style, points });
        }
    }
}

fn baseline_marks(scene: &mut Scene, axes: &Axes, style: usize, baselines: &[(usize, f64)]) {
    let points = baselines.iter().map(|(column, value)| axes.at(style, *column, *value));
    let Some(slot) = axes.slot else {
        return scene.curves.push(Series { style: BASELINE, points: points.collect() });
    };
    let dash = |at: Point| [-0.5, 0.5].map(|side| Point::new(at.x + side * slot, at.y)).to_vec();
    scene.curves.extend(points.map(|at| Series { style: BASELINE, points: dash(at) }));
}
