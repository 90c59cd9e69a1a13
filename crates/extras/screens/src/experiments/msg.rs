//! The messages of experiments, and their command.

use splitbrain_experiment::plot::{Mark, PlotKind};
use splitbrain_experiment::statistics::Statistic;
use splitbrain_page::shell::store::effect::{self, Effect};
use splitbrain_page::state::msg::{Cmd, Msg, Opaque};

use crate::experiments::INFO;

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

impl From<ExperimentMsg> for Msg {
    fn from(msg: ExperimentMsg) -> Msg {
        Msg::Tool { id: INFO.id, msg: Opaque::new(msg) }
    }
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

/// Gives the workers the runs of the open experiment, or lets them rest if there is none.
pub struct RunExperiment;

impl Effect for RunExperiment {
    #[cfg(all(browser, not(test)))]
    fn run(&self, store: &std::rc::Rc<splitbrain_page::shell::store::Store>) {
        crate::experiments::browser::pool::run_experiment(std::rc::Rc::downgrade(store));
    }
}

impl From<RunExperiment> for Cmd {
    fn from(run: RunExperiment) -> Cmd {
        effect::command(run)
    }
}
