//! The state of the Experiments view.

use std::cell::RefCell;
use std::ops::Deref;
use std::rc::Rc;

use splitbrain_base::lang::LocalizedText;
use splitbrain_experiment::findings;
use splitbrain_experiment::numbers::capitalized;
use splitbrain_experiment::plot::{Mark, PlotData, PlotKind};
use splitbrain_experiment::statistics::Statistic;
use splitbrain_experiment::summary::Summary;
use splitbrain_experiment::valid::ValidExperiment;
use splitbrain_page::state::document::Document;
use splitbrain_page::state::edits::EditHistory;
use splitbrain_page::state::model::Model;
use splitbrain_presentation::measures::Period;
use splitbrain_scenario::validate::ValidScenario;

use crate::experiments::PLACE;
use crate::experiments::form::Form;
use crate::experiments::job::{Job, SharedJob, Status};
use crate::experiments::story::Story;

/// Limits on the results cached for the browser's Back button: the number of experiments, and their
/// total number of runs.
const JOBS_MAX: usize = 8;
const ROWS_KEPT_MAX: usize = 200_000;

/// An `Rc` that compares by pointer, so that memoised views need not compare its contents.
pub(crate) struct Same<T>(pub Rc<T>);

impl<T> Clone for Same<T> {
    fn clone(&self) -> Same<T> {
        Same(self.0.clone())
    }
}

impl<T> PartialEq for Same<T> {
    fn eq(&self, other: &Same<T>) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl<T> Deref for Same<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.0
    }
}

/// What the address bar, the Share dialog and scripts know of the experiment.
pub struct ShownExperiment {
    pub link: String,
    pub title: LocalizedText,
    /// The number of plotted runs that are finished, out of `total`.
    pub done: u64,
    pub total: u64,
    /// Whether runs are still to come, the tuner's included.
    pub is_running: bool,
}

/// The experiment as it was last published; an empty one before the first.
pub fn shown(model: &Model) -> &ShownExperiment {
    static NONE: ShownExperiment = ShownExperiment {
        link: String::new(),
        title: LocalizedText { en: String::new(), zh: String::new() },
        done: 0,
        total: 0,
        is_running: false,
    };
    model.tool_states.get().unwrap_or(&NONE)
}

/// The height in CSS pixels that the figure needs, once it is drawn.
pub struct FigureHeight(pub u32);

pub(super) struct State {
    pub job: SharedJob,
    /// Earlier experiments, the latest last.
    earlier: Vec<SharedJob>,
    pub form: Same<Form>,
    pub story: Option<Story>,
    pub statistic: Statistic,
    /// The kind of plot picked in an embedded figure, which shows only one.
    pub kind: Option<PlotKind>,
    /// The run that the reader has selected.
    pub selected: Option<Mark>,
    /// A snapshot of the results for plotting, taken by [`State::refresh`].
    pub plot: Rc<PlotData>,
    pub summary: Rc<Summary>,
    pub notes: Vec<LocalizedText>,
    /// Whether the view has scrolled into sight. An embedded figure computes nothing before that.
    pub is_seen: bool,
    /// Whether to save the table as soon as it is complete.
    pub saves_table: bool,
    /// The run from which the user entered the experiment, with its undo history, to restore on
    /// leaving.
    pub origin: Option<(Document, EditHistory)>,
    /// The link that the text of that run has given, before any edit in the form.
    pub written: Option<String>,
    /// The scenario that was opened on leaving the experiment. Edits to it carry over on return.
    pub left_for: Option<ValidScenario>,
    /// The run that was last opened from a plot.
    pub point: Option<ValidScenario>,
    /// The stretch of that run over which its time was measured.
    pub period: Option<Period>,
}

impl State {
    pub fn new(experiment: ValidExperiment, is_seen: bool) -> State {
        let measure = experiment.measure;
        let statistic = statistic_of(&experiment);
        let job = Job::new(experiment.clone(), &[]);
        State {
            plot: Rc::new(PlotData::new(job.sweep.table(), measure)),
            summary: Rc::new(Summary::by(job.sweep.table(), measure, statistic)),
            job: Rc::new(RefCell::new(job)),
            notes: experiment.notes().to_vec(),
            earlier: Vec::new(),
            form: Same(Rc::new(Form::new(&experiment))),
            story: Story::of(&experiment),
            statistic,
            kind: None,
            selected: None,
            is_seen,
            saves_table: false,
            origin: None,
            written: None,
            left_for: None,
            point: None,
            period: None,
        }
    }

    pub fn of(model: &Model) -> Option<&State> {
        model.tool_states.get()
    }

    pub fn of_mut(model: &mut Model) -> Option<&mut State> {
        model.tool_states.get_mut()
    }

    pub fn experiment(&self) -> ValidExperiment {
        self.job.borrow().experiment.clone()
    }

    /// Switches to another experiment, reusing its cached results if it was open before.
    pub fn switch_to(&mut self, experiment: ValidExperiment) {
        self.form = Same(Rc::new(Form::new(&experiment)));
        let before = self.experiment();
        if before == experiment {
            return;
        }

        self.earlier.push(self.job.clone());
        let known = self.earlier.iter().position(|job| job.borrow().experiment == experiment);
        self.job = match known {
            Some(index) => self.earlier.remove(index),
            None => Rc::new(RefCell::new(Job::new(experiment.clone(), &self.earlier))),
        };

        let rows = |jobs: &[SharedJob]| -> usize {
            jobs.iter().map(|job| job.borrow().sweep.table().len()).sum()
        };
        while self.earlier.len() > JOBS_MAX || rows(&self.earlier) > ROWS_KEPT_MAX {
            self.earlier.remove(0);
        }

        if (before.measure, &before.goal) != (experiment.measure, &experiment.goal) {
            self.statistic = statistic_of(&experiment);
        }
        if before.scenario.base != experiment.scenario.base {
            self.story = Story::of(&experiment);
        }
        self.selected = None;
        self.saves_table = false;
        self.point = None;
        self.left_for = None;
        self.refresh();
    }

    /// Rebuilds the plot, summary and notes from the job's results so far.
    pub fn refresh(&mut self) {
        let job = self.job.borrow();
        let table = job.sweep.table();
        let measure = job.experiment.measure;
        self.plot = Rc::new(PlotData::new(table, measure));
        self.summary = Rc::new(Summary::by(table, measure, self.statistic));
        self.notes = findings::notes(&job.experiment, table);
    }

    /// The selected run. Until the user picks one, it is a typical run of the best setting, once
    /// the sweep has stopped.
    pub fn mark(&self) -> Option<Mark> {
        let job = self.job.borrow();
        let is_settled = job.sweep.is_done() || job.status != Status::Running;
        let best = || self.plot.mark(self.summary.best.unwrap_or_default(), self.statistic);
        self.selected.or_else(|| is_settled.then(best)?)
    }

    /// The kinds of plot that suit the experiment, the most informative first.
    pub fn kinds(&self) -> Vec<PlotKind> {
        PlotKind::suited_to(&self.plot.grid, self.plot.measure)
    }

    /// The experiment's story, unless the user has changed its scenario.
    pub fn story(&self) -> Option<&Story> {
        self.story.as_ref().filter(|story| story.is_about(&self.job.borrow().experiment))
    }

    pub fn shown(&self) -> ShownExperiment {
        let job = self.job.borrow();
        let progress = job.sweep.progress();
        let measure = job.experiment.measure.title();
        let title = match self.story() {
            _ if !job.experiment.title.is_empty() => LocalizedText::same(&job.experiment.title),
            Some(story) => LocalizedText::new(story.texts.title.en, story.texts.title.zh),
            None => LocalizedText::new(capitalized(measure.en), measure.zh),
        };
        ShownExperiment {
            link: job.link.to_string(),
            title,
            done: progress.done,
            total: progress.total,
            is_running: job.status == Status::Running,
        }
    }
}

/// The statistic that the tuner optimizes, or else the usual one.
fn statistic_of(experiment: &ValidExperiment) -> Statistic {
    let goal = experiment.goal.as_ref().filter(|goal| goal.measure == experiment.measure);
    goal.map_or(Statistic::default_for(experiment.measure), |goal| goal.statistic)
}

/// Returns the job that workers should run. An experiment is paused while the page shows something
/// else.
pub fn active_job(model: &Model) -> Option<SharedJob> {
    let state = State::of(model).filter(|state| model.place == PLACE && state.is_seen)?;
    (state.job.borrow().status == Status::Running).then(|| state.job.clone())
}
