//! Scenarios of primary–backup replication: how it works, and what went wrong in real systems.

use splitbrain_scenario::gallery::{Entry, ExperimentStory, Gallery, Source, Topic, build};
use splitbrain_scenario::scenario::Scenario;

use crate::backup::PrimaryBackup;
use crate::facts;
use crate::story_file::include_stories;

include_stories!(PrimaryBackup, "backup");

impl Gallery for PrimaryBackup {
    const ID: &'static str = "backup";
    const HAS_CLIENTS: bool = true;
    const ENTRIES: &'static [&'static [Entry]] = &[files::STORIES];
    const SOURCES: &'static [Source] = files::SOURCES;
    const EXPERIMENTS: &'static [ExperimentStory] = files::EXPERIMENTS;
    const TOPIC: Topic = facts::backup::TOPIC;

    /// One client writes, the other one reads.
    fn plain() -> Scenario {
        build::plain("backup", 110, &[(5, C1, "wx1"), (60, C2, "rx")])
    }
}

/// Two clients come first, then three servers.
const C1: u16 = 0;
const C2: u16 = 1;
