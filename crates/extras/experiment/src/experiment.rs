//! An experiment as plain data: a scenario, and the values of the six keys of its link.

use splitbrain_presentation::measures::Measure;
use splitbrain_scenario::frozen::corrected_in;
use splitbrain_scenario::link::Provenance;
use splitbrain_scenario::scenario::Scenario;

use crate::chaos::Chaos;
use crate::goal::Goal;
use crate::load::Load;

/// The number of runs of each setting, unless the link has `runs`.
pub const RUNS_DEFAULT: u32 = 1_000;

/// A scenario to run with many seeds and settings. Check it with
/// [`ValidExperiment::new`](crate::valid::ValidExperiment::new) before running it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Experiment {
    /// Its seed is that of the first run. Each of its sides is a line of the plot.
    pub scenario: Scenario,
    /// The number of runs of each setting. All settings use the same seeds.
    pub runs: u32,
    /// Up to two parameters. Every combination of their values is a setting.
    pub vary: Vec<Vary>,
    /// The measure to plot.
    pub measure: Measure,
    pub load: Option<Load>,
    pub chaos: Vec<Chaos>,
    /// What the tuner optimizes.
    pub goal: Option<Goal>,
}

/// A parameter and the values to try, both as a link spells them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Vary {
    /// A parameter of the protocol, a constant of the script, `latency` (the mean, in ms) or `loss`
    /// (per million). If a constant has one of these two names, a prefix says which is meant:
    /// `const~loss` or `net~loss`.
    pub key: String,
    pub values: Vec<String>,
}

impl Experiment {
    /// Returns an experiment that varies only the seed.
    pub fn new(scenario: Scenario, measure: Measure) -> Experiment {
        Experiment {
            scenario,
            runs: RUNS_DEFAULT,
            vary: Vec::new(),
            measure,
            load: None,
            chaos: Vec::new(),
            goal: None,
        }
    }

    /// The oldest engine epoch that gives the same results in all settings.
    pub(crate) fn epoch(&self) -> u32 {
        let mut epoch = Provenance::of(&self.scenario, None).epoch;
        let sides = self.scenario.compared_with.iter().map(|side| side.protocol);
        for protocol in sides.chain([self.scenario.protocol]) {
            for Vary { key, values } in &self.vary {
                let epochs = values.iter().filter_map(|value| corrected_in(protocol, key, value));
                epoch = epochs.fold(epoch, u32::max);
            }
        }
        epoch
    }
}
