//! The scenario under search, and the conversion of the runs found in it back to scenarios.

use splitbrain_base::lang::{Lang, StaticText};
use splitbrain_presentation::playback::Playback;
use splitbrain_presentation::player::{ParamText, Player};
use splitbrain_presentation::protocol_view::ProtocolView;
use splitbrain_scenario::registry;
use splitbrain_scenario::scenario::{Scenario, Story, TimedRequest};
use splitbrain_scenario::validate::ScenarioError;
use splitbrain_sim::fixed_choices::FixedChoices;
use splitbrain_sim::params::Params;
use splitbrain_sim::scheduler::SimulationConfig;

use crate::violation_search::Make;
use crate::violation_search::counterexample_story::{self, BrokenRule};

/// The number of events to simulate at a time.
const EVENTS_AT_ONCE: u32 = 1 << 12;

pub struct Subject<P: ProtocolView> {
    pub scenario: Scenario,
    pub make: Make<P>,
}

impl<P: ProtocolView> Subject<P> {
    pub fn setup(&self) -> Result<SimulationConfig<P>, ScenarioError> {
        setup(&self.scenario, self.make)
    }

    /// The scenario of a run that violates the property at this index. Its story also tells whether
    /// the violation is due to the changed rules.
    pub fn counterexample(
        &self,
        run: SimulationConfig<P>,
        property: usize,
        how_found: StaticText,
    ) -> Scenario {
        let scenario = self.with(&run);
        let player = finished(run).with_requests(scenario.requests.clone());
        let params = &player.cluster().params;
        let rules: Vec<BrokenRule<'_>> = scenario
            .params
            .changed()
            .filter_map(|(key, value)| {
                let param = params.iter().find(|param| param.spec.key == key)?;
                param.spec.is_rule.then_some(BrokenRule { param, value })
            })
            .collect();
        let fixed =
            Scenario { params: with_all_rules(&scenario.params, params), ..scenario.clone() };
        let is_fixed = setup(&fixed, self.make)
            .is_ok_and(|setup| finished(setup).violations(Lang::En).is_empty());
        let story = counterexample_story::tell(&player, property, &rules, is_fixed, how_found);
        Scenario { story, ..scenario }
    }

    /// The scenario of a run of [`ProtocolView::examples`] that reaches the `sometimes` `name`.
    pub fn example(&self, run: SimulationConfig<P>, name: &str) -> Scenario {
        let scenario = self.with(&run);
        let player = finished(run).with_requests(scenario.requests.clone());
        Scenario { story: counterexample_story::example_story(&player, name), ..scenario }
    }

    /// Returns the scenario with the requests, faults and timing of `setup`, and without a story.
    pub fn with(&self, setup: &SimulationConfig<P>) -> Scenario {
        let words = |(at, node, request): &(_, _, P::Request)| {
            let mut asked = self.scenario.requests.iter().filter(|asked| asked.node == *node);
            let asked = asked.find(|asked| {
                let parsed = setup.protocol.parse_request(asked.node, asked.word);
                parsed.is_ok_and(|parsed| parsed == *request)
            })?;
            Some(TimedRequest { at: *at, ..asked.clone() })
        };
        let mut params = self.scenario.params.clone();
        let spec = FixedChoices::PARAM;
        if let Some(choices) = setup.protocol.hooks().map(|hooks| hooks.fixed_choices()) {
            // Any text is a valid value.
            let _ = params.set(&[spec], spec.key, &choices.to_string());
        }
        Scenario {
            params,
            seed: setup.seed,
            until: setup.until,
            network: setup.network.clone(),
            disk: setup.disk,
            requests: setup.requests.iter().filter_map(words).collect(),
            faults: setup.faults.clone(),
            story: Story::default(),
            compared_with: Vec::new(),
            ..self.scenario.clone()
        }
    }
}

/// The same parameters with the default of every rule.
pub fn with_all_rules(params: &Params, known: &[ParamText]) -> Params {
    let mut params = params.clone();
    for spec in known.iter().map(|param| param.spec).filter(|spec| spec.is_rule) {
        // The default is always a valid value.
        let _ = params.set(&[spec], spec.key, spec.default);
    }
    params
}

pub fn setup<P: ProtocolView>(
    scenario: &Scenario,
    make: Make<P>,
) -> Result<SimulationConfig<P>, ScenarioError> {
    registry::setup_of(make(&scenario.params).map_err(ScenarioError::Param)?, scenario)
}

fn finished<P: ProtocolView>(setup: SimulationConfig<P>) -> Playback<P> {
    let mut player = Playback::new(setup);
    while !player.advance(EVENTS_AT_ONCE).finished {}
    player
}
