//! Keeps faults pointed at the same twins. Twins are numbered after the nodes, so their numbers
//! differ between the sides of a comparison and change with the cluster and with other twins.

use std::rc::Rc;

use splitbrain_catalog as catalog;
use splitbrain_presentation::player::ClusterInfo;
use splitbrain_scenario::comparison;
use splitbrain_scenario::numbering::Numbering;
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::fault::{Fault, TimedFault};

use crate::state::model::{Model, Run};

/// The numbering of a scenario's faults; `None` if it has no twins or is invalid.
fn of(scenario: &Scenario) -> Option<Numbering> {
    scenario.faults.iter().find(|timed| matches!(timed.fault, Fault::Twin { .. }))?;
    comparison::numbering(scenario, &catalog::protocols()).ok()
}

/// Converts a fault from the numbers of this side to those of the script that all sides share.
pub fn in_script(run: &Run, timed: TimedFault) -> TimedFault {
    let side = Numbering::new(run.cluster.originals().len(), &run.scenario.faults);
    of(run.script()).and_then(|script| side.fault_in(&script, &timed)).unwrap_or(timed)
}

/// The cluster whose nodes have the numbers that the script's faults use.
pub fn script_cluster<'a>(model: &'a Model, run: &'a Run) -> &'a Rc<ClusterInfo> {
    let has_twins = run.cluster.originals().len() < run.cluster.nodes.len();
    let larger = model.runs.iter().filter(|it| it.cluster.nodes.len() > run.cluster.nodes.len());
    let largest = larger.max_by_key(|it| it.cluster.nodes.len()).filter(|_| has_twins);
    &largest.unwrap_or(run).cluster
}

/// Applies a change whose faults use the numbers from before it. Faults that act on a twin that it
/// removes are removed too.
pub fn keeping_twins(scenario: &mut Scenario, change: impl FnOnce(&mut Scenario)) {
    let before = of(scenario);
    change(scenario);
    let Some(before) = before else { return };
    let Ok(after) = comparison::numbering(scenario, &catalog::protocols()) else { return };
    if before != after {
        let faults = scenario.faults.iter().filter_map(|timed| before.fault_in(&after, timed));
        scenario.faults = faults.collect();
    }
}
