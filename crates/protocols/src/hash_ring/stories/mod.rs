//! The ring's scenarios: where keys are, and what moves when members come and go.

use splitbrain_scenario::gallery::{Entry, ExperimentStory, Gallery, Source, Topic, build};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::params::Params;
use splitbrain_sim::protocol::Configured;

use crate::facts;
use crate::hash_ring::HashRing;
use crate::story_file::include_stories;

include_stories!(HashRing, "ring");

pub mod course {
    use super::{Entry, files};

    /// The gallery without the lessons of the course, which the page loads on demand.
    pub const OTHERS_OF_RING: &[&[Entry]] = &[files::STORIES];
}

impl Gallery for HashRing {
    const ID: &'static str = "ring";
    const ENTRIES: &'static [&'static [Entry]] = &[files::STORIES, files::COURSE];
    const SOURCES: &'static [Source] = files::SOURCES;
    const EXPERIMENTS: &'static [ExperimentStory] = files::EXPERIMENTS;
    const TOPIC: Topic = facts::ring::TOPIC;

    fn plain() -> Scenario {
        plain()
    }
}

pub const A: u16 = 0;
pub const B: u16 = 1;
pub const C: u16 = 2;
pub const D: u16 = 3;
pub const E: u16 = 4;

pub fn params(list: &[(&str, &str)]) -> Params {
    build::params(HashRing::PARAMS, list)
}

/// Four members, one spare that joins.
pub fn plain() -> Scenario {
    build::plain("ring", 3_000, &[(1_000, E, "join")])
}
