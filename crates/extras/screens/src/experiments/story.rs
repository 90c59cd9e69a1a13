//! The story of an experiment, and which of its texts still apply after the user's changes.

use splitbrain_base::lang::StaticText;
use splitbrain_catalog as catalog;
use splitbrain_experiment::experiment::Experiment;
use splitbrain_experiment::valid::ValidExperiment;
use splitbrain_experiment_runs::read_experiment;
use splitbrain_scenario::gallery::{ExperimentStory, Variation};
use splitbrain_scenario::scenario::Scenario;

pub struct Story {
    pub texts: &'static ExperimentStory,
    original: ValidExperiment,
    varied: Option<ValidExperiment>,
}

impl Story {
    /// The story of the gallery entry that an experiment's scenario was made from.
    pub fn of(experiment: &Experiment) -> Option<Story> {
        let texts = catalog::experiment_story(experiment.scenario.base?)?;
        let read = |link: String| read_experiment(&link).ok();
        let varied = texts.variation_link().and_then(read);
        Some(Story { texts, original: read(texts.link())?, varied })
    }

    /// Whether the experiment runs the story's scenario, or that of its variation.
    pub(crate) fn is_about(&self, experiment: &Experiment) -> bool {
        let Experiment { scenario, .. } = experiment;
        let is_same = |authored: &ValidExperiment| {
            Scenario { until: scenario.until, ..authored.scenario.clone() } == *scenario
        };
        is_same(&self.original) || self.varied.as_ref().is_some_and(is_same)
    }

    /// Returns the story's variation if `experiment` repeats it, or runs a scenario that only the
    /// variation has.
    pub(crate) fn variation_in(&self, experiment: &ValidExperiment) -> Option<Variation> {
        let varied = self.varied.as_ref()?;
        let has_its_scenario =
            varied.scenario == experiment.scenario && varied.scenario != self.original.scenario;
        if has_its_scenario || repeats(experiment, varied) { self.texts.variation } else { None }
    }

    /// Returns the story's conclusion, unless the user has changed the experiment in any way but
    /// more runs.
    pub fn finding(&self, experiment: &ValidExperiment) -> Option<StaticText> {
        if repeats(experiment, &self.original) {
            return Some(self.texts.finding);
        }
        let variation = self.texts.variation?;
        repeats(experiment, self.varied.as_ref()?).then_some(variation.finding)
    }
}

/// Whether `experiment` equals `authored`, except that it may have more runs.
fn repeats(experiment: &ValidExperiment, authored: &ValidExperiment) -> bool {
    experiment.runs >= authored.runs
        && Experiment { runs: authored.runs, ..experiment.to_experiment() } == **authored
}
