//! Scenarios of chain replication: how it works, what a failure needs, and reads at every server.

use splitbrain_scenario::gallery::{Entry, ExperimentStory, Gallery, Source, Topic, build};
use splitbrain_scenario::scenario::Scenario;

use crate::chain::ChainReplication;
use crate::facts;
use crate::story_file::include_stories;

include_stories!(ChainReplication, "chain");

impl Gallery for ChainReplication {
    const ID: &'static str = "chain";
    const HAS_CLIENTS: bool = true;
    const ENTRIES: &'static [&'static [Entry]] = &[files::STORIES];
    const SOURCES: &'static [Source] = files::SOURCES;
    const EXPERIMENTS: &'static [ExperimentStory] = files::EXPERIMENTS;
    const TOPIC: Topic = facts::chain::TOPIC;

    /// One client writes, the other one reads.
    fn plain() -> Scenario {
        build::plain("chain", 110, &[(5, 0, "wx1"), (70, 1, "rx")])
    }
}
