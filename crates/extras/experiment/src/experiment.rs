//! An experiment as plain data: a scenario, and the values of the keys of its link.

use splitbrain_base::lang::LocalizedText;
use splitbrain_presentation::measures::{DEADLINE_MS_DEFAULT, Measure};
use splitbrain_presentation::player::ClusterInfo;
use splitbrain_presentation::request_form::Entry;
use splitbrain_scenario::frozen::{corrected_in, traffic_corrected_in};
use splitbrain_scenario::link::Provenance;
use splitbrain_scenario::link::can_hold;
use splitbrain_scenario::registry::{self, ProtocolInfo};
use splitbrain_scenario::scenario::{Scenario, Story};
use splitbrain_scenario::validate::{ScenarioError, ValidScenario};
use splitbrain_scenario::writer_names::WriterNames;
use splitbrain_sim::fault::TimedFault;

use crate::chaos::{Chaos, Outage};
use crate::goal::Goal;
use crate::load::Load;
use crate::regions::Regions;

/// The number of runs of each setting, unless the link has `runs`.
pub(crate) const RUNS_DEFAULT: u32 = 1_000;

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
    /// The kinds of outages in `chaos` that hit only the leader.
    pub at_leader: Vec<Outage>,
    /// The faults that name a node by its role, such as `leader`.
    pub aimed: Vec<TimedFault>,
    pub deadline_ms: u32,
    pub regions: Option<Regions>,
    /// Each setting's `spread` equals its `election`.
    pub ties_spread: bool,
    /// A shared link may measure `majority` where there is no quorum. It must still open.
    pub keeps_majority: bool,
    /// What the tuner optimizes.
    pub goal: Option<Goal>,
    /// The writer's title, or nothing. It and the names stay in the links of all runs.
    pub title: String,
    pub names: WriterNames,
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
            at_leader: Vec::new(),
            aimed: Vec::new(),
            deadline_ms: DEADLINE_MS_DEFAULT,
            regions: None,
            ties_spread: false,
            keeps_majority: false,
            goal: None,
            title: String::new(),
            names: WriterNames::NONE,
        }
    }

    /// Takes over the title and the names that a writer has given to a scenario.
    pub fn written_like(self, scenario: &ValidScenario, infos: &[ProtocolInfo]) -> Experiment {
        let title = &scenario.story.title;
        let built_in = without_own_story(scenario.to_scenario(), infos).story.title;
        let is_own = can_hold(title) && *title != built_in;
        let title = if is_own { title.en.clone() } else { String::new() };
        Experiment { title, names: scenario.names.clone(), ..self }
    }

    /// Returns one of its scenarios with the writer's title and names. Any other story of its own
    /// is left out, because that was written for one run.
    pub fn named(
        &self,
        scenario: Scenario,
        infos: &[ProtocolInfo],
    ) -> Result<ValidScenario, ScenarioError> {
        let mut scenario = without_own_story(scenario, infos);
        if !self.title.is_empty() {
            scenario.story = Story { title: LocalizedText::same(&self.title), ..Story::default() };
        }
        Ok(ValidScenario::new(scenario, infos)?.with_names(&self.names, infos))
    }

    /// Returns a cluster with the writer's names in place of ids and accounts.
    pub fn named_cluster(&self, mut cluster: ClusterInfo) -> ClusterInfo {
        for node in &mut cluster.nodes {
            if let Some(name) = self.names.of_node(&node.name) {
                node.name = name;
            }
        }
        for field in cluster.requests.iter_mut().flat_map(|form| &mut form.fields) {
            let Entry::Choice(choices) = &mut field.entry else { continue };
            for (_, choice) in choices {
                if let Some(name) = self.names.get(&choice.en) {
                    *choice = LocalizedText::same(name);
                }
            }
        }
        cluster
    }

    /// Whether some fault names a role.
    pub(crate) fn has_aims(&self) -> bool {
        !self.aimed.is_empty() || !self.at_leader.is_empty()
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
            if self.load.is_some() {
                epoch = epoch.max(traffic_corrected_in(protocol).unwrap_or(0));
            }
        }
        epoch
    }
}

pub(crate) fn without_own_story(scenario: Scenario, infos: &[ProtocolInfo]) -> Scenario {
    let entry = scenario.base.and_then(|id| registry::entry(infos, id)).map(|entry| entry.make);
    let make = entry.or(registry::find(infos, scenario.protocol).map(|info| info.plain));
    Scenario { story: make.map_or_default(|make| make().story), ..scenario.unnamed() }
}
