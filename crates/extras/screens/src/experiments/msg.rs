//! The state and messages of experiments, as far as the first download needs them.

use std::any::Any;

use splitbrain_base::lang::LocalizedText;
use splitbrain_experiment::plot::{Mark, PlotKind};
use splitbrain_experiment::statistics::Statistic;
use splitbrain_experiment_runs::Repetition;
use splitbrain_scenario::text::Diagnostic;

use crate::state::model::Model;

/// Returns the experiment that repeats the open run's text, or the step that it can't repeat.
pub type RepeatText = fn(&Model) -> Option<Result<Repetition, Diagnostic>>;

#[derive(Default)]
pub struct Experiments {
    /// The state of the chunk `experiment`, type-erased; `None` until an experiment is opened.
    pub state: Option<Box<dyn Any>>,
    pub shown: ShownExperiment,
    /// The height in CSS pixels that the figure needs; `None` until it is drawn.
    pub height: Option<u32>,
}

/// What the address bar, the Share dialog and scripts know of the experiment.
#[derive(Default)]
pub struct ShownExperiment {
    pub link: String,
    pub title: LocalizedText,
    /// The number of plotted runs that are finished, out of `total`.
    pub done: u64,
    pub total: u64,
    /// Whether runs are still to come, the tuner's included.
    pub is_running: bool,
}

/// The view of the run that the page goes to when the user leaves Experiments.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Exit {
    /// The run that it was entered from, or else that of its story, or else its scenario.
    Run,
    Scenario,
    /// The text of its scenario.
    Write,
}

#[derive(Clone, Debug, PartialEq)]
pub enum ExperimentMsg {
    /// The user went from the open run to its experiment.
    Entered,
    /// The user went from the experiment to its scenario.
    Left {
        to: Exit,
    },
    /// The user went from one of the experiment's runs back to the plots.
    Returned,
    /// A figure has scrolled into view.
    Seen,
    /// A figure needs this height, in CSS pixels.
    Measured {
        height: u32,
    },
    Edited {
        field: Field,
        text: String,
    },
    /// More rows have arrived.
    Progressed,
    Canceled,
    Continued,
    /// Runs that have stopped early are to be simulated to their end.
    CheckAsked,
    StatisticPicked {
        statistic: Statistic,
    },
    PlotPicked {
        kind: PlotKind,
    },
    RunSelected {
        mark: Mark,
    },
    RunOpened {
        mark: Mark,
    },
    /// The scenario gets the values of this setting.
    SettingUsed {
        setting: usize,
    },
    /// Saves a plot as SVG, or else the table as CSV.
    SaveAsked {
        plot: Option<PlotKind>,
    },
}

/// A field of the experiment's form. An index is that of the field's row in its list.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Field {
    Measure,
    Runs,
    Duration,
    Variable(usize),
    Values(usize),
    /// One of the numbers that are not varied.
    Fixed(usize),
    Fault(usize),
    /// The mean time between outages, or the only time of another fault.
    FaultTime(usize),
    Downtime(usize),
    /// Whether an outage hits any server or the leader.
    Target(usize),
    /// Removes one of the scenario's own faults, or with `None` all of them.
    OwnFault(Option<usize>),
    OwnRequest(Option<usize>),
    Regions,
    LatencyBetween,
    LatencyWithin,
    Deadline,
    Load,
    Interval,
    Writes,
    Goal,
    Constraint(usize),
    ConstraintStatistic(usize),
    Relation(usize),
    Bound(usize),
}
