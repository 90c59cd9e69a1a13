//! What a script adds to the space-time diagram: the marks of its notes, and the words of its
//! messages.

use splitbrain_base::lang::LocalizedText;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;

use crate::events::lanes::{At, HeldSpan};

/// How many of the latest bars are searched for the one that a mark names.
const BARS_SEARCHED: usize = 200;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Marks {
    /// Whether a note is drawn even where a bar stands for it. A script's notes say more than its
    /// bars.
    pub keeps_notes: bool,
    /// In order of events.
    pub notes: Vec<MarkedNote>,
    /// The words of messages, sorted by id.
    pub words: Vec<(u32, LocalizedText)>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct MarkedNote {
    pub at: At,
    pub node: NodeId,
    pub mark: NoteMark,
}

#[derive(Clone, Debug, PartialEq)]
pub enum NoteMark {
    /// The cut of this name passes the node's lane just before the event.
    Cut(LocalizedText),
    /// A range of the time axis.
    Interval { from: Time, to: Time, label: LocalizedText },
    /// An arrow between the bars with these names.
    Arrow { from: String, to: String, label: LocalizedText },
    /// How the work of the bar with this name has ended.
    Outcome { bar: String, is_done: bool },
}

impl Marks {
    pub fn is_empty(&self) -> bool {
        self.notes.is_empty() && self.words.is_empty()
    }
}

impl MarkedNote {
    /// The latest bar up to the note whose English text is `name`, or begins with it as a word.
    pub fn bar<'a>(&self, held: &'a [HeldSpan], name: &str) -> Option<&'a HeldSpan> {
        let begun = &held[..held.partition_point(|span| span.from.event <= self.at.event)];
        begun.iter().rev().take(BARS_SEARCHED).find(|span| {
            let rest = span.holding.text.en.strip_prefix(name);
            rest.is_some_and(|rest| rest.is_empty() || rest.starts_with([' ', ':']))
        })
    }
}
