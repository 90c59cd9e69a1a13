//! Scenarios of the quorum register: two of three are enough, and what goes wrong without each
//! rule.

use splitbrain_scenario::gallery::{Entry, ExperimentStory, Gallery, Source, Topic, build};
use splitbrain_scenario::scenario::Scenario;

use crate::facts;
use crate::register::QuorumRegister;
use crate::story_file::include_stories;

include_stories!(QuorumRegister, "register");

impl Gallery for QuorumRegister {
    const ID: &'static str = "register";
    const HAS_CLIENTS: bool = true;
    const ENTRIES: &'static [&'static [Entry]] = &[files::STORIES, files::CHALLENGES];
    const SOURCES: &'static [Source] = files::SOURCES;
    const EXPERIMENTS: &'static [ExperimentStory] = files::EXPERIMENTS;
    const TOPIC: Topic = facts::register::TOPIC;

    fn plain() -> Scenario {
        build::plain("register", 150, &[(5, 0, "wx1"), (60, 1, "rx")])
    }
}
