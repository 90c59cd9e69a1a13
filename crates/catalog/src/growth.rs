//! Lengthens a run whose faults or requests come after its end.

use splitbrain_presentation::comparison::Played;
use splitbrain_presentation::verdict::settling::{MEMORY_EVENTS_MAX, settling};
use splitbrain_scenario::typed::has_late_inputs;
use splitbrain_scenario::validate::{ScenarioError, TIME_MAX, ValidScenario};
use splitbrain_sim::time::Time;

/// The scenario with the length at which every side has settled, is stuck or is at a limit, as the
/// page finds it for an edited run. One without a late fault or request stays as it is.
pub fn grown_to_inputs(scenario: ValidScenario) -> Result<ValidScenario, ScenarioError> {
    if !has_late_inputs(&scenario) {
        return Ok(scenario);
    }
    let mut sides = crate::open_sides(&scenario)?;
    Ok(grown(scenario, &mut sides, TIME_MAX))
}

/// Simulates the sides of a scenario until they have ended or reach `latest`, and returns it with
/// that length.
pub fn grown(mut scenario: ValidScenario, sides: &mut [Played], latest: Time) -> ValidScenario {
    loop {
        let mut until = scenario.until;
        for player in sides.iter_mut().map(|side| &mut side.player) {
            while !player.advance(MEMORY_EVENTS_MAX).finished {}
            if player.progress().is_full || player.event_count() >= MEMORY_EVENTS_MAX {
                return scenario;
            }
            until = settling(&**player).map_or(until, |it| it.next_length.min(latest).max(until));
        }
        if until == scenario.until {
            return scenario;
        }
        scenario = scenario.lengthened(until);
        sides.iter_mut().for_each(|side| side.player.lengthen(until));
    }
}
