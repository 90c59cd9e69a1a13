//! The words in the values of state rows. A protocol writes each value once, as an English pattern
//! and the data for its gaps. `[labels]` in its `protocol.toml` has the Chinese for the pattern.

use std::fmt::{Display, Write};

use splitbrain_base::lang::StaticText;
use splitbrain_sim::protocol::{NodeId, Protocol, StateRows};

/// The translations of patterns into one language. A pattern without one stays English.
#[derive(Clone, Copy)]
pub struct Phrases(&'static [StaticText]);

impl Phrases {
    pub const ENGLISH: Phrases = Phrases(&[]);

    pub fn chinese(labels: &'static [StaticText]) -> Phrases {
        Phrases(labels)
    }

    /// The translation of a pattern without gaps.
    pub fn word(self, word: &'static str) -> String {
        self.fill(word, &[])
    }

    /// The translation of the pattern, with one of `values` in place of each `{}`.
    pub fn fill(self, pattern: &'static str, values: &[&dyn Display]) -> String {
        let known = self.0.iter().find(|known| known.en == pattern);
        let mut values = values.iter();
        let mut text = String::new();
        for letter in known.map_or(pattern, |known| known.zh).chars() {
            if letter == '}' {
                // Writing to a string cannot fail.
                let _ = values.next().map(|value| write!(text, "{value}"));
            } else if letter != '{' {
                text.push(letter);
            }
        }
        text
    }
}

/// [`Protocol::memory`] and [`Protocol::disk`] in any language.
pub trait PhrasedState: Protocol {
    fn memory_in(&self, me: NodeId, state: &Self::State, phrases: Phrases) -> StateRows;

    /// The default suits a disk whose values have no words.
    fn disk_in(&self, me: NodeId, disk: &Self::Durable, _: Phrases) -> StateRows {
        self.disk(me, disk)
    }
}
