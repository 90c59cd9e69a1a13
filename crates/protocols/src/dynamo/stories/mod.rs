//! Scenarios of Dynamo: how copies catch up, and what it costs to take every write.

use splitbrain_scenario::gallery::{Entry, ExperimentStory, Gallery, Source, Topic, build};
use splitbrain_scenario::scenario::Scenario;

use crate::dynamo::Dynamo;
use crate::facts;
use crate::story_file::include_stories;

include_stories!(Dynamo, "dynamo");

impl Gallery for Dynamo {
    const ID: &'static str = "dynamo";
    const HAS_CLIENTS: bool = true;
    const ENTRIES: &'static [&'static [Entry]] = &[files::STORIES];
    const SOURCES: &'static [Source] = files::SOURCES;
    const EXPERIMENTS: &'static [ExperimentStory] = files::EXPERIMENTS;
    const TOPIC: Topic = facts::dynamo::TOPIC;

    fn plain() -> Scenario {
        build::plain("dynamo", 180, &[(5, C1, "wx1"), (110, C2, "rx")])
    }
}

const C1: u16 = 0;
const C2: u16 = 1;
