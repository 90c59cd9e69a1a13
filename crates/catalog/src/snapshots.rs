//! Players that are read once, from the first event to the last.

use splitbrain_presentation::comparison::Played;
use splitbrain_presentation::playback::snapshots::playback_with_few_snapshots;
use splitbrain_scenario::comparison::{self, Part};
use splitbrain_scenario::validate::{ScenarioError, ValidScenario};

/// Like [`crate::open_sides`]. The players take less memory, and seek backward slowly.
pub fn open_sides_with_few_snapshots(
    scenario: &ValidScenario,
) -> Result<Vec<Played>, ScenarioError> {
    let parts = match scenario.compared_with.is_empty() {
        true => vec![comparison::only_part(scenario)],
        false => comparison::parts(scenario, &crate::protocols())?,
    };
    let open = |part: Part| {
        let player = playback_with_few_snapshots(crate::setup_of(&part.scenario)?);
        let player = Box::new(
            player.with_requests(part.scenario.requests.clone()).with_names(&scenario.names),
        );
        Ok(Played { part, player })
    };
    parts.into_iter().map(open).collect()
}
