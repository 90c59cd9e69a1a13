//! The empirical CDF of up to five settings, with a confidence band around the chosen one.

use splitbrain_base::text;
use splitbrain_experiment::numbers::{count, decimal};
use splitbrain_experiment::plot::{LINES_MAX, Mark};
use splitbrain_experiment::statistics::{Sample, cdf_band, quantile_rank};
use splitbrain_layout::label_placer::Anchor;
use splitbrain_layout::{Point, Rect};
use splitbrain_presentation::measures::Unit;

use crate::layout::facets::{Facets, spread};
use crate::layout::frame::{self, LINE, MIDDLE, Y_TICK_ROOM};
use crate::layout::line_labels::name_lines;
use crate::layout::scale::Scale;
use crate::layout::scene::{BASELINE, Cursor, PlotSpec, Scene, Series, Target, TextRole, spanning};

/// Steps of the curve that are smaller than this, in px, are merged with the next.
const RESOLUTION: f64 = 0.6;
/// With medians further apart than this factor, the axis is logarithmic.
const LOG_RATIO: f64 = 25.0;

struct Axes {
    area: Rect,
    scale: Scale,
    /// The x of runs that are beyond the axis or unfinished.
    gutter: f64,
}

impl Axes {
    fn x(&self, value: f64) -> Option<f64> {
        let share = self.scale.share(value);
        (value.is_finite() && share <= 1.0 + 1e-9)
            .then(|| self.area.left + share * self.area.width())
    }

    /// The y coordinate of a sample's CDF after its first `runs` runs.
    fn y(&self, sample: &Sample, runs: usize) -> f64 {
        self.area.bottom - runs as f64 / sample.len() as f64 * self.area.height()
    }

    fn cursor(&self, sample: &Sample, index: usize) -> Cursor {
        let x = self.x(sample.runs()[index].value);
        let at = Point::new(x.unwrap_or(self.area.right + 7.0), self.y(sample, index + 1));
        Cursor::Ring { at, foot: if x.is_some() { Point::new(at.x, self.area.bottom) } else { at } }
    }
}

pub(super) fn layout(spec: &PlotSpec) -> Scene {
    let (shown, common) = shown(spec);
    let samples: Vec<&Sample> =
        shown.iter().map(|(setting, _)| &spec.data.samples[*setting]).collect();
    let chosen = spec.chosen();
    let baseline = spec.data.baselines[chosen];
    let scale = scale(spec, &samples, baseline);

    let name = spec.data.measure.title().get(spec.lang);
    let title = text!(spec.lang, "CDF of {name}", "{name}的累积分布（CDF）");
    let mut notes = vec![common];
    notes.extend(frame::subset_note(spec, shown.len()));
    notes.extend(frame::run_notes(spec, shown.iter().map(|(setting, _)| *setting)));
    notes.extend(band_note(spec, &spec.data.samples[chosen]));
    let mut scene = frame::with_heading(spec, &title, &notes);

    let axes = axes(spec, &mut scene, scale, &samples);
    for (style, (setting, _)) in shown.iter().enumerate() {
        curve(&mut scene, &axes, spec, *setting, style);
    }
    count_beyond(&mut scene, &axes, spec, &shown);

    let named = if shown.len() > 1 { &shown[..] } else { &[] };
    let mut names: Vec<(usize, String)> =
        named.iter().enumerate().map(|(style, (_, name))| (style, name.clone())).collect();
    if let Some(x) = baseline.and_then(|baseline| axes.x(baseline)) {
        let points = vec![Point::new(x, axes.area.bottom), Point::new(x, axes.area.top)];
        scene.curves.push(Series { style: BASELINE, points });
        names.push((BASELINE, spec.say("median without faults", "无故障时的中位数")));
    }
    name_lines(&mut scene, &axes.area, &names);

    let selected = spec.selected.and_then(|mark| spec.data.find(mark));
    scene.cursor = selected.map(|(index, _)| axes.cursor(&spec.data.samples[chosen], index));
    scene
}

/// The settings to draw, each with its name, and a label for the parameters that they share.
fn shown(spec: &PlotSpec) -> (Vec<(usize, String)>, String) {
    let settings = &spec.data.grid.settings;
    if settings.len() <= LINES_MAX {
        let named = settings.iter().map(|setting| setting.label.clone()).enumerate().collect();
        return (
            named,
            if settings.len() == 1 { settings[0].label.clone() } else { String::new() },
        );
    }
    let mut facets = Facets::new(&spec.data.grid, spec.lang);
    if facets.columns.labels.len() == 1 {
        facets = facets.transposed();
    }
    let (row, column) = facets.place(spec.chosen());
    let named =
        |column: usize| (facets.settings[row][column], facets.columns.names[column].clone());
    let picks = spread(facets.columns.labels.len(), column);
    (picks.into_iter().map(named).collect(), facets.rows.names[row].clone())
}

fn band_note(spec: &PlotSpec, sample: &Sample) -> Option<String> {
    let points = decimal((cdf_band(sample.len()) * 100.0).min(100.0), 1);
    (!sample.is_empty()).then(|| {
        text!(spec.lang, "95% confidence band: ±{points} points", "95% 置信带：±{points} 个百分点")
    })
}

/// Chooses the value axis. It covers all runs, unless a long tail would squeeze the curves into a
/// corner.
fn scale(spec: &PlotSpec, samples: &[&Sample], baseline: Option<f64>) -> Scale {
    let quantiles = |permille: u16| -> Vec<f64> {
        let of = |sample: &&Sample| {
            let finished = sample.finished();
            Some(finished.get(quantile_rank(finished.len(), permille) - 1)?.value)
        };
        let mut values: Vec<f64> = samples.iter().filter_map(of).collect();
        values.sort_unstable_by(f64::total_cmp);
        if values.is_empty() { vec![0.0] } else { values }
    };
    let highest = |permille| quantiles(permille).pop().unwrap_or(0.0);
    let low = quantiles(0)[0].min(baseline.unwrap_or(f64::INFINITY));
    let max = highest(1000);
    let steps = (spec.width / 110.0).clamp(5.0, 8.0);
    if spec.unit() == Unit::Ppm {
        return Scale::linear(low, max, spec.unit(), steps);
    }
    if low > 0.0 && highest(500) > LOG_RATIO * quantiles(500)[0] {
        return Scale::log(low, max, spec.unit(), steps);
    }
    let p90s = quantiles(900);
    let typical = 3.5 * p90s[(p90s.len() - 1) / 2];
    let high = highest(990).min(typical).max(highest(550));
    let high = if max <= 1.6 * high || high <= low { max } else { high };
    Scale::linear(low, high.max(baseline.unwrap_or(0.0)), spec.unit(), steps)
}

fn axes(spec: &PlotSpec, scene: &mut Scene, scale: Scale, samples: &[&Sample]) -> Axes {
    let shares =
        [0, 25, 50, 75, 100].map(|percent| (f64::from(percent) / 100.0, format!("{percent}%")));
    let left = frame::widest(shares.iter().map(|(_, text)| text)) + Y_TICK_ROOM;
    let area =
        Rect::new(left, scene.size.height, spec.width - left - 14.0, frame::area_height(spec));
    let mut axes = Axes { area, scale, gutter: area.right };

    let most = samples.iter().map(|sample| beyond(&axes, sample)).max().unwrap_or(0);
    let heading = spec.say("beyond", "轴外");
    if most > 0 {
        let width = frame::widest([&beyond_text(spec, most), &heading]);
        axes.area.right = spec.width - width - 24.0;
        axes.gutter = spec.width - width / 2.0 - 1.0;
        let at = Point::new(axes.gutter, area.bottom + LINE + 2.0);
        scene.write(TextRole::Tick, &heading, at, Anchor::Middle);
    }

    let area = axes.area;
    scene.y_axis(&area, &shares);
    let placed = |(share, text): (f64, String)| (area.left + share * area.width(), text);
    // Without a single value, numbers on the axis would be arbitrary.
    let has_values = samples.iter().any(|sample| !sample.finished().is_empty());
    let ticks = if has_values { axes.scale.ticks() } else { Vec::new() };
    scene.x_axis(area.bottom, &ticks.into_iter().map(placed).collect::<Vec<_>>());

    let mut title = frame::with_unit(spec, spec.data.measure.title().get(spec.lang));
    if axes.scale.is_log {
        title += &spec.say(", log scale", "，对数刻度");
    }
    scene.x_title(&area, &title);
    axes
}

fn curve(scene: &mut Scene, axes: &Axes, spec: &PlotSpec, setting: usize, style: usize) {
    let sample = &spec.data.samples[setting];
    let area = &axes.area;
    if sample.is_empty() {
        return;
    }

    let first = sample.runs().partition_point(|run| run.value == f64::NEG_INFINITY);
    let on_axis = sample.runs().iter().enumerate().skip(first);
    let on_axis: Vec<(usize, f64)> =
        on_axis.map_while(|(at, run)| Some((at, axes.x(run.value)?))).collect();

    let mut from = Point::new(area.left, axes.y(sample, first));
    let mut points = vec![from];
    let mut before: Option<Target> = None;
    for (position, (index, x)) in on_axis.iter().enumerate() {
        let corner = Point::new(*x, from.y);
        let to = Point::new(*x, axes.y(sample, index + 1));
        let next = on_axis.get(position + 1).map_or(f64::INFINITY, |(_, x)| *x);
        if position > 0 && (next - from.x) + (from.y - to.y) < RESOLUTION {
            continue;
        }
        // Clicking the horizontal step after a run selects that run.
        scene
            .targets
            .extend(before.map(|target| Target { area: spanning(from, corner), ..target }));
        let mark = Mark { setting, seed: sample.runs()[*index].seed };
        before =
            Some(Target { mark, area: spanning(corner, to), cursor: axes.cursor(sample, *index) });
        scene.targets.extend(before);
        points.extend((to.x - from.x > 2.0 * RESOLUTION).then_some(corner));
        points.push(to);
        from = to;
    }

    let end = Point::new(area.right, from.y);
    scene.targets.extend(before.map(|target| Target { area: spanning(from, end), ..target }));
    points.push(end);

    if setting == spec.chosen() {
        let half = cdf_band(sample.len()) * area.height();
        let shifted = |point: &Point, by: f64| {
            Point::new(point.x, (point.y + by).clamp(area.top, area.bottom))
        };
        let upper = points.iter().map(|point| shifted(point, -half));
        let lower = points.iter().rev().map(|point| shifted(point, half));
        scene.bands.push(Series { style, points: upper.chain(lower).collect() });
    }
    scene.curves.push(Series { style, points });
}

fn beyond(axes: &Axes, sample: &Sample) -> usize {
    sample.len() - sample.finished().partition_point(|run| axes.x(run.value).is_some())
}

fn beyond_text(spec: &PlotSpec, runs: usize) -> String {
    if spec.width < 480.0 {
        return format!("+{}", count(runs));
    }
    let plural = if runs == 1 { "" } else { "s" };
    text!(spec.lang, "+{} run{plural}", "+{} 次", count(runs))
}

/// Labels the end of each curve with the number of runs beyond the axis. Clicking the number
/// selects the worst run.
fn count_beyond(scene: &mut Scene, axes: &Axes, spec: &PlotSpec, shown: &[(usize, String)]) {
    let counts = shown.iter().enumerate().map(|(style, (setting, _))| {
        let sample = &spec.data.samples[*setting];
        let runs = beyond(axes, sample);
        (axes.y(sample, sample.len() - runs), style, *setting, runs)
    });
    let mut counts: Vec<_> = counts.filter(|(.., runs)| *runs > 0).collect();
    counts.sort_unstable_by(|a, b| a.0.total_cmp(&b.0).then(a.1.cmp(&b.1)));
    let mut above = f64::NEG_INFINITY;
    for (position, (y, style, setting, runs)) in counts.iter().enumerate() {
        let lowest = axes.area.bottom - (counts.len() - 1 - position) as f64 * (LINE - 2.0);
        above = y.max(above + LINE - 2.0).min(lowest - 2.0);
        let role = TextRole::Beyond(*style);
        let at = Point::new(axes.gutter, above + MIDDLE);
        let label = role.label(&beyond_text(spec, *runs), at, Anchor::Middle);
        let sample = &spec.data.samples[*setting];
        let worst = if spec.data.measure.is_higher_better() { 0 } else { sample.len() - 1 };
        let mark = Mark { setting: *setting, seed: sample.runs()[worst].seed };
        scene.targets.push(Target { mark, area: label.rect, cursor: Cursor::Frame(label.rect) });
        scene.texts.push((role, label));
    }
}
