//! Simulates a scenario to its end, and compares the run with the one that its link recorded.

use splitbrain::catalog;
use splitbrain::presentation::comparison::{self, Played};
use splitbrain::scenario::link::Decoded;
use splitbrain::scenario::scenario::Scenario;
use splitbrain::scenario::validate::ValidScenario;
use splitbrain::sim::time::Time;
use splitbrain_render::run::mismatch;

use crate::error::{CliError, invalid};
use crate::progress::Progress;
use crate::warnings;

/// The number of events simulated between two updates of the progress line.
const EVENTS_AT_ONCE: u32 = 1 << 16;

/// How many earlier states a run keeps.
#[derive(Clone, Copy)]
pub enum Snapshots {
    /// Enough to seek anywhere quickly.
    Many,
    /// Enough to read the run once, in order.
    Few,
}

/// A scenario with its finished runs.
pub struct Simulation {
    pub scenario: ValidScenario,
    /// One run, or several that are compared side by side.
    pub sides: Vec<Played>,
    pub trace_hash: u64,
    /// Set if the runs may differ from those that the link was made from.
    pub warning: Option<String>,
}

impl Simulation {
    /// Simulates up to `until` or to the scenario's own end. It shows the progress, and names the
    /// faults and requests that come too late.
    pub fn run(
        decoded: Decoded,
        until: Option<Time>,
        snapshots: Snapshots,
    ) -> Result<Simulation, CliError> {
        let Decoded { mut scenario, mut provenance } = decoded;
        if let Some(until) = until {
            let changed = Scenario { until, ..scenario.to_scenario() };
            (scenario, provenance) = (catalog::validate(changed).map_err(invalid)?, None);
        }
        let sides = simulate(&scenario, snapshots, &Progress::start("Simulating"))?;
        warnings::print(&warnings::late_inputs(&sides));
        let trace_hash = comparison::trace_hash(&sides);
        let warning = provenance.and_then(|made| mismatch(made, &scenario, &sides));
        Ok(Simulation { scenario, sides, trace_hash, warning })
    }
}

/// Returns the finished runs of a scenario.
pub fn simulate(
    scenario: &ValidScenario,
    snapshots: Snapshots,
    progress: &Progress,
) -> Result<Vec<Played>, CliError> {
    let sides = match snapshots {
        Snapshots::Many => catalog::open_sides(scenario),
        Snapshots::Few => catalog::snapshots::open_sides_with_few_snapshots(scenario),
    };
    let mut sides = sides.map_err(invalid)?;
    for side in &mut sides {
        while !side.player.progress().finished {
            let now = side.player.advance(EVENTS_AT_ONCE).simulated;
            progress.set(|| format!("{now} of {} ms", scenario.until));
        }
    }
    Ok(sides)
}
