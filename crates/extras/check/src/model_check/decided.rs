//! A search's verdict on one property, and the verdicts that its counterexample implies for others.

use splitbrain_explorer::model::Model;
use splitbrain_explorer::protocol_model::ProtocolModel;
use splitbrain_explorer::{Budget, Growth};
use splitbrain_presentation::protocol_view::ProtocolView;
use splitbrain_sim::protocol::Property;
use splitbrain_sim::recording::run::Run;
use splitbrain_sim::scheduler::{SimulationConfig, actions_of};
use splitbrain_sim::world::action::{FaultBudget, UNBOUNDED};

use crate::model_check::properties::expectation_of;
use crate::model_check::report::{Expectation, FoundRun, Method, Verdict};

/// The verdict on one property.
pub struct Decided<P: ProtocolView> {
    pub name: &'static str,
    pub verdict: Verdict,
    pub method: Method,
    pub states: u64,
    pub found: Option<FoundRun>,
    /// A run of the simulator that shows what was found.
    pub run: Option<SimulationConfig<P>>,
    /// There is no verdict, because the observer skipped the property in some state.
    pub is_skipped: bool,
    pub growth: Option<Growth>,
}

/// The verdicts on the other invariants that the run of `decided` violates. As in a search, their
/// steps are the model's actions after the first `prefix_length`.
pub(super) fn refuted_by<P: ProtocolView>(
    decided: &Decided<P>,
    prefix_length: usize,
) -> Vec<Decided<P>> {
    let Some(run) = &decided.run else { return Vec::new() };
    let violations = first_violations(run);
    let own_event = violations.iter().find(|(it, _)| it.name == decided.name).map(|it| it.1);

    let mut refuted = Vec::new();
    for (property, event) in violations.into_iter().filter(|(it, _)| it.name != decided.name) {
        let found = if own_event == Some(event) || decided.method == Method::RandomRuns {
            decided.found.clone()
        } else {
            let steps = steps_until(run, event).into_iter().skip(prefix_length).collect();
            Some(FoundRun { steps, ..FoundRun::default() })
        };
        refuted.push(Decided {
            name: property.name,
            verdict: Verdict::Violated,
            method: match decided.method {
                Method::Fairness => Method::Untimed,
                method => method,
            },
            states: decided.states,
            found,
            run: Some(run.clone()),
            is_skipped: false,
            growth: None,
        });
    }
    refuted
}

/// A run's actions up to and including an event, in the words of the model checker.
fn steps_until<P: ProtocolView>(run: &SimulationConfig<P>, event: u32) -> Vec<String> {
    let requests = run.requests.iter().map(|(_, node, request)| (*node, request.clone())).collect();
    // A replay may exceed the budget of its search.
    let budget = Budget::new(FaultBudget::UNLIMITED, UNBOUNDED);
    ProtocolModel::new(run.protocol.clone(), requests, budget, Vec::new(), Vec::new())
        .ordered(&run.network)
        .describe_run(&actions_of(run, event + 1))
}

/// The invariants that a run violates, each with the first event that does so.
fn first_violations<P: ProtocolView>(setup: &SimulationConfig<P>) -> Vec<(Property, u32)> {
    let run = Run::with_few_snapshots(setup.clone()).finish();
    let mut violations = Vec::new();
    for (event, found) in &run.trace().observations {
        if let Some(property) = found.violates
            && expectation_of(property) == Expectation::Always
            && violations.iter().all(|(known, _)| *known != property)
        {
            violations.push((property, *event));
        }
    }
    violations
}
