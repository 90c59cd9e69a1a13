//! The scenarios of Paxos Commit: what it costs, and what that buys.

use splitbrain_scenario::gallery::{Entry, ExperimentStory, Gallery, Source, Topic};
use splitbrain_scenario::scenario::{Scenario, Story};

use crate::atomic_commit::paxos_commit::PaxosCommit;
use crate::atomic_commit::two_phase::stories as two_phase;
use crate::facts;
use crate::story_file::include_stories;

include_stories!(PaxosCommit, "paxoscommit");

impl Gallery for PaxosCommit {
    const ID: &'static str = "paxoscommit";
    const ENTRIES: &'static [&'static [Entry]] = &[files::STORIES];
    const SOURCES: &'static [Source] = files::SOURCES;
    const EXPERIMENTS: &'static [ExperimentStory] = files::EXPERIMENTS;
    const TOPIC: Topic = facts::paxoscommit::TOPIC;

    fn plain() -> Scenario {
        plain()
    }
}

/// A coordinator, three participants, two acceptors more, a client that moves 30 from R1 to R2.
pub fn plain() -> Scenario {
    Scenario { protocol: "paxoscommit", story: Story::default(), ..two_phase::plain() }
}
