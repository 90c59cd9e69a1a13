//! Scenarios of the disk array.

use splitbrain_scenario::gallery::{Entry, ExperimentStory, Gallery, Source, Topic, build};
use splitbrain_scenario::scenario::Scenario;

use crate::disks::Disks;
use crate::facts;
use crate::story_file::include_stories;

include_stories!(Disks, "disks");

impl Gallery for Disks {
    const ID: &'static str = "disks";
    const ENTRIES: &'static [&'static [Entry]] = &[files::STORIES];
    const SOURCES: &'static [Source] = files::SOURCES;
    const EXPERIMENTS: &'static [ExperimentStory] = files::EXPERIMENTS;
    const TOPIC: Topic = facts::disks::TOPIC;

    fn plain() -> Scenario {
        build::plain("disks", 300, &[(5, 0, "wa5"), (100, 0, "ra")])
    }
}
