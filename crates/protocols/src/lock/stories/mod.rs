//! Scenarios of distributed locks: two clients in peace, and what has gone wrong in practice.

use splitbrain_scenario::gallery::{Entry, ExperimentStory, Gallery, Source, Topic, build};
use splitbrain_scenario::scenario::Scenario;

use crate::facts;
use crate::lock::DistributedLock;
use crate::story_file::include_stories;

include_stories!(DistributedLock, "lock");

impl Gallery for DistributedLock {
    const ID: &'static str = "lock";
    const ENTRIES: &'static [&'static [Entry]] = &[files::STORIES];
    const SOURCES: &'static [Source] = files::SOURCES;
    const EXPERIMENTS: &'static [ExperimentStory] = files::EXPERIMENTS;
    const TOPIC: Topic = facts::lock::TOPIC;

    fn plain() -> Scenario {
        build::plain("lock", 250, &[(5, C1, "a"), (20, C2, "b")])
    }
}

/// Clients come first.
const C1: u16 = 0;
const C2: u16 = 1;
