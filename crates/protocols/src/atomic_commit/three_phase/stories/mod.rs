//! The scenarios of three-phase commit: what it is for, and what it relies on.

use splitbrain_scenario::gallery::{Entry, ExperimentStory, Gallery, Source, Topic};
use splitbrain_scenario::scenario::{Scenario, Story};

use crate::atomic_commit::three_phase::ThreePhase;
use crate::atomic_commit::two_phase::stories as two_phase;
use crate::facts;
use crate::story_file::include_stories;

include_stories!(ThreePhase, "threephase");

/// Stories in which the reader is to violate a property.
pub mod challenges {
    pub const ENTRIES: &[super::Entry] = super::files::CHALLENGES;
}

impl Gallery for ThreePhase {
    const ID: &'static str = "threephase";
    const ENTRIES: &'static [&'static [Entry]] = &[files::STORIES, files::CHALLENGES];
    const SOURCES: &'static [Source] = files::SOURCES;
    const EXPERIMENTS: &'static [ExperimentStory] = files::EXPERIMENTS;
    const TOPIC: Topic = facts::threephase::TOPIC;

    fn plain() -> Scenario {
        plain()
    }
}

/// A coordinator, three participants, a client that moves 30 from R1 to R2.
pub fn plain() -> Scenario {
    Scenario { protocol: "threephase", story: Story::default(), ..two_phase::plain() }
}
