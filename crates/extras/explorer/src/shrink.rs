//! Shrinking of counterexamples: removes every fault and request that is not needed to violate the
//! same property.

use splitbrain_sim::fault::Fault;
use splitbrain_sim::protocol::Protocol;
use splitbrain_sim::recording::run::Run;
use splitbrain_sim::scheduler::SimulationConfig;
use splitbrain_sim::time::Time;
use splitbrain_sim::world::action::Action;

use crate::protocol_model::ProtocolModel;
use crate::replay;

/// The number of faults above which whole ranges are removed before single faults, because each
/// attempt simulates a run.
const MANY_FAULTS: usize = 200;
/// The time that a schedule goes on after the violation.
const AFTERMATH_US: u64 = 20_000;

/// Finds a small schedule that violates the property in the same way as these steps, which
/// begin with the model's prefix. See [`replay::violation`].
pub fn shortest_schedule<P: Protocol>(
    model: &ProtocolModel<P>,
    steps: &[Action<P>],
    property: &str,
) -> Option<SimulationConfig<P>> {
    replay::violation_from_start(model, steps, property)
}

/// A test that returns the time at which a schedule shows the behaviour of interest, if it does.
pub type Shows<'a, P> = &'a dyn Fn(&SimulationConfig<P>) -> Option<Time>;

/// Removes every fault and request that the schedule does not need to pass the test `shows`, and
/// rounds its times where possible.
pub fn smallest<P: Protocol>(setup: SimulationConfig<P>, shows: Shows<P>) -> SimulationConfig<P> {
    round_times(shrink(setup, shows), shows)
}

/// Simulates the schedule and returns the time at which it first violates the property.
pub fn first_violation<P: Protocol>(setup: &SimulationConfig<P>, property: &str) -> Option<Time> {
    let run = Run::new(setup.clone()).finish();
    let mut observations = run.trace().observations.iter();
    let (event, _) = observations
        .find(|(_, found)| found.violates.is_some_and(|broken| broken.name == property))?;
    Some(run.trace().events[*event as usize].time)
}

/// Removes faults and requests one at a time until a pass removes none, so that no single one can
/// go from the result.
fn shrink<P: Protocol>(mut setup: SimulationConfig<P>, shows: Shows<P>) -> SimulationConfig<P> {
    remove_ranges(&mut setup, shows);
    loop {
        let before = setup.faults.len() + setup.requests.len();
        for index in (0..setup.faults.len()).rev() {
            let mut smaller = setup.clone();
            smaller.faults.remove(index);
            keep_if_violated(&mut setup, smaller, shows);
        }
        for index in (0..setup.requests.len()).rev() {
            let mut smaller = setup.clone();
            smaller.requests.remove(index);
            keep_if_violated(&mut setup, smaller, shows);
        }
        if setup.faults.len() + setup.requests.len() == before {
            break;
        }
    }
    // A side may still name a twin that is no longer created.
    let count = usize::from(setup.protocol.nodes()) + setup.twinned_nodes().len();
    for timed in &mut setup.faults {
        if let Fault::Twin { side, .. } = &mut timed.fault {
            side.retain(|node| node.index() < count);
        }
    }
    setup
}

/// While more than `MANY_FAULTS` remain, tries to remove all faults, then each half, each quarter,
/// and so on, as in delta debugging.
fn remove_ranges<P: Protocol>(setup: &mut SimulationConfig<P>, shows: Shows<P>) {
    let mut length = setup.faults.len();
    while length > 1 && setup.faults.len() > MANY_FAULTS {
        for start in (0..setup.faults.len()).step_by(length).rev() {
            let mut smaller = setup.clone();
            smaller.faults.drain(start..setup.faults.len().min(start + length));
            keep_if_violated(setup, smaller, shows);
        }
        length /= 2;
    }
}

fn keep_if_violated<P: Protocol>(
    setup: &mut SimulationConfig<P>,
    smaller: SimulationConfig<P>,
    shows: Shows<P>,
) {
    if shows(&smaller).is_some() {
        *setup = smaller;
    }
}

/// Rounds times and delays up to whole milliseconds wherever the schedule still passes `shows`, and
/// ends the run soon after.
fn round_times<P: Protocol>(
    mut setup: SimulationConfig<P>,
    shows: Shows<P>,
) -> SimulationConfig<P> {
    let up = |us: u64| us.div_ceil(1_000) * 1_000;
    for index in 0..setup.requests.len() {
        let mut round = setup.clone();
        round.requests[index].0 = Time(up(round.requests[index].0.us()));
        round.requests.sort_by_key(|(at, ..)| *at);
        keep_if_violated(&mut setup, round, shows);
    }
    for index in 0..setup.faults.len() {
        let mut round = setup.clone();
        if let Fault::Delay { by_us, .. } = &mut round.faults[index].fault {
            *by_us = up(*by_us);
        }
        keep_if_violated(&mut setup, round, shows);
        let mut round = setup.clone();
        round.faults[index].at = Time(up(round.faults[index].at.us()));
        round.faults.sort_by_key(|timed| timed.at);
        keep_if_violated(&mut setup, round, shows);
    }
    if let Some(at) = shows(&setup) {
        setup.until = Time(up(at.us() + AFTERMATH_US));
    }
    setup
}
