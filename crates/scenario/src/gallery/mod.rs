//! The gallery: scenarios with a story, each with an id that links may name forever. Every
//! protocol brings its own entries; `splitbrain_catalog` lists them all.

pub mod build;
mod experiment_story;
mod source;

use splitbrain_base::lang::StaticText;
use splitbrain_sim::protocol::{Configured, Property};

pub use self::experiment_story::{ExperimentStory, Variation};
pub use self::source::Source;
use super::challenge::Challenge;
use super::scenario::Scenario;
use crate::frozen;
use crate::script::OWN;

/// A protocol's id and its scenarios: all that the catalog has to know to list it.
pub trait Gallery: Configured {
    /// The id in links and files: `paxos`. Lower-case letters and digits.
    const ID: &'static str;
    /// The scenarios with a story, in the order of the page.
    const ENTRIES: &'static [&'static [Entry]];
    /// Whether its clients are nodes that read and write, so that many sides can be compared.
    const HAS_CLIENTS: bool = false;
    /// How people find the protocol. Without a question it has no path of its own.
    const TOPIC: Topic = Topic::NONE;
    /// The sources of its stories about real systems.
    const SOURCES: &'static [Source] = &[];
    /// The experiments that its stories lead to.
    const EXPERIMENTS: &'static [ExperimentStory] = &[];

    /// The scenario that the bare id stands for.
    fn plain() -> Scenario;
}

/// One scenario of the gallery.
#[derive(Clone, Copy, Debug)]
pub struct Entry {
    /// `paxos.duel`: the protocol's id, a dot, and a word.
    pub id: &'static str,
    pub protocol: &'static str,
    /// Its `base` is `id`.
    pub make: fn() -> Scenario,
    /// What the reader is asked to break, if the entry is a challenge.
    pub challenge: Option<Challenge>,
    /// Whether the reader is to fix a script, so that it is done when nothing breaks it.
    pub is_exercise: bool,
    pub lesson: Lesson,
    /// What the run of the experiment has shown. It is told at the end of that run; without it the
    /// state of the run is told.
    pub answer: StaticText,
}

/// How people find a protocol: the question that it answers, its other names, and the stories to
/// begin with.
#[derive(Clone, Copy, Debug)]
pub struct Topic {
    /// For instance "All or nothing".
    pub question: StaticText,
    /// The answer in one sentence.
    pub answer: StaticText,
    /// Names in either language that people search for, such as `2PC`.
    pub names: &'static [&'static str],
    /// Ids of gallery entries, the easiest first.
    pub path: &'static [&'static str],
}

impl Topic {
    pub const NONE: Topic = Topic {
        question: StaticText::same(""),
        answer: StaticText::same(""),
        names: &[],
        path: &[],
    };
}

/// What a story is about. The page shows it beside the notes.
#[derive(Clone, Copy, Debug)]
pub struct Lesson {
    /// The key of the rule that the story explains: a parameter whose `is_rule` is set.
    pub rule: Option<&'static str>,
    /// The property that the rule protects.
    pub property: Option<Property>,
    /// The experiment that [`Story::try_this`](crate::scenario::Story) asks about.
    pub experiment: Option<Experiment>,
    /// The chapter of the documentation, for instance `paxos#the-second-phase`.
    pub chapter: &'static str,
}

impl Lesson {
    pub const NONE: Lesson = Lesson { rule: None, property: None, experiment: None, chapter: "" };
}

/// A change of the scenario that a button makes, and what the changed run shows.
#[derive(Clone, Copy, Debug)]
pub struct Experiment {
    /// The label of the button: the story's closing question.
    pub button: StaticText,
    pub change: fn(&mut Scenario),
    pub shows: Outcome,
}

/// What a run shows at its end.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// The run violates this property.
    Breaks(Property),
    /// Nothing is violated, and the protocol reaches its goal.
    Succeeds,
    /// Nothing is violated, but the protocol does not reach its goal.
    Stalls,
}

impl Entry {
    pub const fn story(id: &'static str, protocol: &'static str, make: fn() -> Scenario) -> Entry {
        Entry {
            id,
            protocol,
            make,
            challenge: None,
            is_exercise: false,
            lesson: Lesson::NONE,
            answer: StaticText::same(""),
        }
    }

    /// Whether the gallery lists it. The protocol of scripts also has entries that are only there
    /// for links to start from: sandboxes such as `kafka`, and frozen stories.
    pub fn is_listed(&self) -> bool {
        let is_story = |word: &str| !word.contains('.');
        self.protocol != OWN || self.id.strip_prefix("own.").is_some_and(is_story)
    }

    /// A script with a mistake that the reader is to fix.
    pub const fn exercise(
        id: &'static str,
        protocol: &'static str,
        make: fn() -> Scenario,
    ) -> Entry {
        Entry { is_exercise: true, ..Entry::story(id, protocol, make) }
    }

    /// The same entry with what it is about.
    pub const fn about(self, lesson: Lesson) -> Entry {
        Entry { lesson, ..self }
    }

    /// The same entry with the answer to its question, in English and Chinese.
    pub const fn answered(self, en: &'static str, zh: &'static str) -> Entry {
        Entry { answer: StaticText::new(en, zh), ..self }
    }

    pub const fn challenge(
        id: &'static str,
        protocol: &'static str,
        make: fn() -> Scenario,
        challenge: Challenge,
    ) -> Entry {
        Entry { challenge: Some(challenge), ..Entry::story(id, protocol, make) }
    }
}

/// Ids that were given up, and the entry that tells the same today. An id in an old link must open
/// what it always opened, so none is ever removed or used for something else.
pub(crate) const ALIASES: &[(&str, &str)] = &[];

/// The id that tells today what this one told when its link was made.
pub(crate) fn today(id: &str) -> &str {
    resolve(id, ALIASES)
}

/// Entries that got another scenario: the id, the engine epoch from which it has the new one, and
/// the entry that keeps the old one. Links store only their differences from an entry, so older
/// links must start from the old scenario.
const REPLACED: &[(&str, u32, &str)] = &[("raft.figure8", 3, "raft.logcabin")];

/// The entry that a link or a file means by `id`. One that names no epoch means the current entry.
pub(crate) fn meant(id: &str, epoch: Option<u32>) -> String {
    let is_before = |since| epoch.is_some_and(|epoch| epoch < since);
    if let Some(copy) = epoch.and_then(|epoch| frozen::copy(id, epoch)) {
        return copy;
    }
    let found = REPLACED.iter().find(|(replaced, since, _)| *replaced == id && is_before(*since));
    found.map_or(id, |(_, _, kept)| kept).to_string()
}

fn resolve<'a>(id: &'a str, aliases: &[(&'a str, &'a str)]) -> &'a str {
    aliases.iter().find(|(old, _)| *old == id).map_or(id, |(_, new)| new)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_alias_leads_to_its_entry() {
        let aliases = [("paxos.old", "paxos.new")];
        assert_eq!(resolve("paxos.old", &aliases), "paxos.new");
        assert_eq!(resolve("paxos.new", &aliases), "paxos.new");
    }
}
