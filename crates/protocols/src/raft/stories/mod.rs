//! Scenarios of Raft: how servers keep one log, and what goes wrong when a rule is missing.

use splitbrain_scenario::gallery::{Entry, ExperimentStory, Gallery, Source, Topic, build};
use splitbrain_scenario::scenario::Scenario;

use crate::facts;
use crate::raft::Raft;
use crate::story_file::include_stories;

include_stories!(Raft, "raft");

impl Gallery for Raft {
    const ID: &'static str = "raft";
    const HAS_CLIENTS: bool = true;
    const ENTRIES: &'static [&'static [Entry]] = &[files::STORIES, files::CHALLENGES];
    const SOURCES: &'static [Source] = files::SOURCES;
    const EXPERIMENTS: &'static [ExperimentStory] = files::EXPERIMENTS;
    const TOPIC: Topic = facts::raft::TOPIC;

    /// S1 becomes leader, one client writes, the other one reads.
    fn plain() -> Scenario {
        build::plain("raft", 240, &[(5, S1, "timeout"), (70, C1, "wx1"), (150, C2, "rx")])
    }
}

/// Two clients come first, then the servers.
const C1: u16 = 0;
const C2: u16 = 1;
const S1: u16 = 2;
