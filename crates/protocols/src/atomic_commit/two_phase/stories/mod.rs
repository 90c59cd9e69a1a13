//! The scenarios of two-phase commit: a transfer that commits, one that can't, and what happens to
//! both when somebody dies in the middle.

use splitbrain_scenario::gallery::{Entry, ExperimentStory, Gallery, Source, Topic, build};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::params::Params;
use splitbrain_sim::protocol::Configured;

use crate::atomic_commit::two_phase::TwoPhase;
use crate::facts;
use crate::story_file::include_stories;

include_stories!(TwoPhase, "commit");

/// Stories in which the reader is to violate a property.
pub mod challenges {
    pub const ENTRIES: &[super::Entry] = super::files::CHALLENGES;
}

/// Stories that run several protocols or rules side by side.
pub mod comparisons {
    pub const ENTRIES: &[super::Entry] = super::files::COMPARISONS;
}

pub mod course {
    use super::{Entry, files};

    /// The gallery without the lessons of the course, which the page loads on demand.
    pub const OTHERS_OF_COMMIT: &[&[Entry]] =
        &[files::STORIES, files::COMPARISONS, files::CHALLENGES];
}

impl Gallery for TwoPhase {
    const ID: &'static str = "commit";
    const ENTRIES: &'static [&'static [Entry]] =
        &[files::STORIES, files::COMPARISONS, files::CHALLENGES, files::COURSE];
    const SOURCES: &'static [Source] = files::SOURCES;
    const EXPERIMENTS: &'static [ExperimentStory] = files::EXPERIMENTS;
    const TOPIC: Topic = facts::commit::TOPIC;

    fn plain() -> Scenario {
        plain()
    }
}

/// The coordinator comes first.
pub const C1: u16 = 0;

pub fn params(list: &[(&str, &str)]) -> Params {
    build::params(TwoPhase::PARAMS, list)
}

/// A coordinator, three participants, a client that moves 30 from R1 to R2.
pub fn plain() -> Scenario {
    build::plain("commit", 400, &[(5, C1, "t1a2b30")])
}
