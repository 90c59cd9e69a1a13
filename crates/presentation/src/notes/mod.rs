//! The notes beside a run, as far as drawings need them. `splitbrain-narration` writes them.

mod byzantine;
pub mod dead_end;
pub mod fault_titles;
pub mod fault_words;
pub mod idle_faults;
pub mod reading;
pub mod scene;
pub mod schedule;
pub mod told;
pub mod traffic;
pub mod unsent;

use splitbrain_base::lang::{Lang, LocalizedText};
use splitbrain_scenario::prediction::is_question;
use splitbrain_scenario::scenario::Author;

use crate::player::Moment;

/// Authors place their notes at whole milliseconds, a little after the event that they mean.
pub const NOTE_LAG_US: u64 = 2_000;

/// A note, and the position of the playhead at which it is read.
#[derive(Clone, Debug, PartialEq)]
pub struct Note {
    pub moment: Moment,
    pub text: LocalizedText,
    /// `None` if the note is generated from the run's events.
    pub author: Option<Author>,
}

impl Note {
    pub fn has_author(&self) -> bool {
        self.author.is_some()
    }

    /// Whether the note is a question, at which playback waits. The next note at the same time is
    /// its answer.
    pub fn is_question(&self) -> bool {
        is_question(self.text.get(Lang::En))
    }
}
