//! Scenarios of SWIM: how the news of a crash spreads, and why a probe takes a detour.

use splitbrain_scenario::gallery::build::{self, crash, faults};
use splitbrain_scenario::gallery::{Entry, ExperimentStory, Gallery, Source, Topic};
use splitbrain_scenario::scenario::Scenario;

use crate::facts;
use crate::story_file::include_stories;
use crate::swim::Swim;

include_stories!(Swim, "swim");

impl Gallery for Swim {
    const ID: &'static str = "swim";
    const ENTRIES: &'static [&'static [Entry]] = &[files::STORIES];
    const SOURCES: &'static [Source] = files::SOURCES;
    const EXPERIMENTS: &'static [ExperimentStory] = files::EXPERIMENTS;
    const TOPIC: Topic = facts::swim::TOPIC;

    /// N1 crashes. The run is long enough for a cluster of any size to learn of it.
    fn plain() -> Scenario {
        let asked = build::plain("swim", 30_000, &[(25_000, 1, "members")]);
        Scenario { faults: faults(&[(2_000, crash(0))]), ..asked }
    }
}
