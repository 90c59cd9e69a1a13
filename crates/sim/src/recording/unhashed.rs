//! Runs that are only measured.

use crate::protocol::Protocol;
use crate::recording::run::Run;
use crate::scheduler::{Simulation, SimulationConfig};

/// Like [`Run::with_few_snapshots`], but [`Simulation::hash`](crate::Simulation::hash) returns 0.
/// The hash covers the whole record of each write, so it takes quadratic time if that is a log.
pub fn unhashed_run<P: Protocol>(setup: SimulationConfig<P>) -> Run<P> {
    let mut run = Run::with_few_snapshots(setup);
    run.latest.hash = None;
    run
}

/// A simulation without that hash, to go through the events of a run again.
pub fn unhashed_simulation<P: Protocol>(setup: &SimulationConfig<P>) -> Simulation<P> {
    let mut simulation = Simulation::new(setup);
    simulation.hash = None;
    simulation
}
