//! What the plots show, as plain data, and how the keyboard moves through it. Their geometry is in
//! `splitbrain-plots`, with their components.

use splitbrain_base::lang::Lang;
use splitbrain_base::text;
use splitbrain_presentation::measures::{Measure, Unit};

use crate::numbers::{self, count};
use crate::setting::Grid;
use crate::statistics::{Run, Sample, Statistic};
use crate::summary::baseline;
use crate::table::Table;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PlotKind {
    /// The distribution of up to five settings.
    Cdf,
    /// A statistic over the first parameter, with a band from p10 to p90.
    Line,
    /// A statistic over two parameters, or over one parameter and the sides.
    HeatMap,
}

impl PlotKind {
    pub const ALL: [PlotKind; 3] = [PlotKind::Cdf, PlotKind::Line, PlotKind::HeatMap];

    /// The name on the command line and in file names.
    pub const fn key(self) -> &'static str {
        match self {
            PlotKind::Cdf => "cdf",
            PlotKind::Line => "line",
            PlotKind::HeatMap => "heatmap",
        }
    }

    /// The plots that suit an experiment. There is at least one, and the first is the default.
    pub fn suited_to(grid: &Grid, measure: Measure) -> Vec<PlotKind> {
        let (settings, is_flag) = (grid.settings.len(), measure.unit() == Unit::Flag);
        let dimensions = grid.axes.len() + usize::from(grid.sides.len() > 1);
        let mut kinds = Vec::new();
        kinds.extend((grid.axes.len() == 2).then_some(PlotKind::HeatMap));
        kinds.extend((settings > 1 || is_flag).then_some(PlotKind::Line));
        kinds.extend((grid.axes.len() == 1 && dimensions == 2).then_some(PlotKind::HeatMap));
        if !is_flag {
            let shows_all = settings <= LINES_MAX && !measure.prefers_mean();
            kinds.insert(if shows_all { 0 } else { kinds.len() }, PlotKind::Cdf);
        }
        kinds
    }
}

/// The most lines in one plot.
pub const LINES_MAX: usize = 5;

/// A run that a plot shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Mark {
    pub setting: usize,
    pub seed: u64,
}

/// A move of the selection.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Step {
    /// By this many ranks.
    Ranks(i32),
    /// By this percentage of the runs.
    Percent(i32),
    /// By this many settings, to the run of the same rank.
    Settings(i32),
}

impl Step {
    /// The step for a `KeyboardEvent.key`.
    pub fn of_key(key: &str, shift: bool) -> Option<Step> {
        Some(match key {
            "ArrowRight" if shift => Step::Percent(1),
            "ArrowLeft" if shift => Step::Percent(-1),
            "ArrowRight" => Step::Ranks(1),
            "ArrowLeft" => Step::Ranks(-1),
            "PageUp" => Step::Percent(10),
            "PageDown" => Step::Percent(-10),
            "End" => Step::Percent(100),
            "Home" => Step::Percent(-100),
            "ArrowDown" => Step::Settings(1),
            "ArrowUp" => Step::Settings(-1),
            _ => return None,
        })
    }
}

/// The sorted runs of every setting, for one measure.
#[derive(Clone, Debug, PartialEq)]
pub struct PlotData {
    pub grid: Grid,
    pub measure: Measure,
    /// One for each setting.
    pub samples: Vec<Sample>,
    /// For each setting, the median recovery time without faults, if the measure is `recovery`.
    pub baselines: Vec<Option<f64>>,
}

impl PlotData {
    /// Takes the runs that the table has so far.
    pub fn new(table: &Table, measure: Measure) -> PlotData {
        let settings = 0..table.settings().len();
        let sample = |setting| Sample::new(measure, table.first_seed(), table.rows(setting));
        let median = |setting| Some(baseline(table, setting, measure).quantile(500)?.value);
        PlotData {
            grid: table.grid().clone(),
            measure,
            samples: settings.clone().map(sample).collect(),
            baselines: settings.map(|it| median(it).filter(|value| value.is_finite())).collect(),
        }
    }

    /// Returns a run and its index among the sorted runs of its setting.
    pub fn find(&self, mark: Mark) -> Option<(usize, Run)> {
        let sample = self.samples.get(mark.setting)?;
        sample.index_of(mark.seed).map(|index| (index, sample.runs()[index]))
    }

    /// Returns the run that stands for a statistic of a setting.
    pub fn mark(&self, setting: usize, statistic: Statistic) -> Option<Mark> {
        Some(Mark { setting, seed: self.samples.get(setting)?.estimate(statistic)?.seed })
    }

    /// Moves a selection. It stops at the first and the last rank and setting.
    pub fn step(&self, from: Mark, step: Step) -> Option<Mark> {
        let (index, runs) = (self.find(from)?.0, self.samples[from.setting].len());
        let moved = |from: usize, by: i32| from.saturating_add_signed(by as isize);
        let (setting, index) = match step {
            Step::Ranks(by) => (from.setting, moved(index, by)),
            Step::Percent(by) => {
                let ranks = (runs * by.unsigned_abs() as usize).div_ceil(100) as i32;
                (from.setting, moved(index, ranks * by.signum()))
            }
            Step::Settings(by) => (moved(from.setting, by).min(self.samples.len() - 1), index),
        };
        let runs = self.samples[setting].runs();
        Some(Mark { setting, seed: runs.get(index).or(runs.last())?.seed })
    }

    /// Describes a run: "spread=20, seed 64: 977.7 ms, rank 900 of 1,000".
    pub fn describe(&self, mark: Mark, lang: Lang) -> Option<String> {
        let (index, Run { value, seed }) = self.find(mark)?;
        let label = &self.grid.settings[mark.setting].label;
        let value = numbers::run_value(value, self.measure.unit(), lang);
        let (rank, runs) = (count(index + 1), count(self.samples[mark.setting].len()));
        Some(text!(
            lang,
            "{label}, seed {seed}: {value}, rank {rank} of {runs}",
            "{label}，种子 {seed}：{value}，在 {runs} 次运行中排第 {rank}"
        ))
    }
}
