//! The Paxos scenarios: agreement, its enemies, and one for each rule that is most often told
//! wrong.

use splitbrain_scenario::gallery::{Entry, ExperimentStory, Gallery, Source, Topic, build};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::params::Params;
use splitbrain_sim::protocol::Configured;

use crate::facts;
use crate::paxos::Paxos;
use crate::story_file::include_stories;

include_stories!(Paxos, "paxos");

/// Stories in which the reader is to violate a property.
pub mod challenges {
    pub const ENTRIES: &[super::Entry] = super::files::CHALLENGES;
}

pub mod course {
    use super::{Entry, files};

    /// The gallery without the lessons of the course, which the page loads on demand.
    pub const OTHERS_OF_PAXOS: &[&[Entry]] = &[files::STORIES, files::CHALLENGES];
}

impl Gallery for Paxos {
    const ID: &'static str = "paxos";
    const ENTRIES: &'static [&'static [Entry]] =
        &[files::STORIES, files::CHALLENGES, files::COURSE];
    const SOURCES: &'static [Source] = files::SOURCES;
    const EXPERIMENTS: &'static [ExperimentStory] = files::EXPERIMENTS;
    const TOPIC: Topic = facts::paxos::TOPIC;

    fn plain() -> Scenario {
        plain()
    }
}

/// Proposers come first.
pub const P1: u16 = 0;
pub const P2: u16 = 1;

/// The acceptor's place after two proposers.
pub const fn a(number: u16) -> u16 {
    number + 1
}

pub fn params(list: &[(&str, &str)]) -> Params {
    build::params(Paxos::PARAMS, list)
}

/// Two proposers, three acceptors, one client at P1.
pub fn plain() -> Scenario {
    build::plain("paxos", 300, &[(5, P1, "blue")])
}
