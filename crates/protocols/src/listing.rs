//! The tables that list all protocols, for the page and the command line. None refers to a
//! protocol's code, so each is part of the chunk that reads it.
//!
//! | table | has |
//! | --- | --- |
//! | [`ORDER`] | the ids of protocols in the order of the gallery; any others follow |
//! | [`TITLES`] | the ids of protocols, each with its English name |
//! | [`GROUPS`] | the headings of the gallery, each with the ids of its sections |
//! | [`SEQUELS`] | protocols whose paths lead on to another protocol's story, with that story |
//! | [`RIVALS`] | protocols, each with the one that its endings offer to compare it with |
//! | [`CARDS`] | the cards of the front page |
//! | [`COURSE`] | the parts of the course, in order |
//! | [`FAILURES`] | the characteristic failures of all protocols |
//! | [`TOOLS`] | protocols with their own choice of tools in the toolbar |
//! | [`INCIDENTS`] | the stories that retell an outage, a bug or an analysis of a real system |
//! | [`EXPERIMENT_PATH`] | the stories that lead from single runs to experiments |
//! | [`RULE_RUNS`] | a line for each rule: protocol, key, link and the optional effect |
//! | [`RULE_SEARCHES`] | a line for each search of a `searches.txt`: link, budget, start, states |
//! | [`SETTING_VALUES`] | a line for each value that only one setting has: `lock kind=redlock` |
//! | [`EXPLORATIONS`] | what `explore` checks for a bare protocol |
//! | [`STORY_INDEX`] | a line for each section of the gallery and for each of its stories |
//! | [`FRONT_DOOR`] | the number of stories, and the part of that index that the front page needs |
//! | [`SUMMARIES`] | a line for each section and story, with its summary |
//! | [`CHALLENGE_BUDGETS`] | the faults that each challenge allows |

use splitbrain_base::lang::StaticText;
use splitbrain_sim::world::action::FaultBudget;

include!(concat!(env!("OUT_DIR"), "/all-listing.rs"));

/// The id of the story that has taken this one's place. A replaced story stays only for old links.
pub fn successor(story: &str) -> Option<&'static str> {
    REPLACED.iter().find(|(replaced, _)| *replaced == story).map(|(_, successor)| *successor)
}

pub struct Card {
    /// The protocols whose paths the card leads through, in order.
    pub protocols: &'static [&'static str],
    pub picture: &'static [Shape],
    pub title: StaticText,
    pub text: StaticText,
}

/// A part of a card's picture, which is 60 by 56 pixels. The first text is a CSS class.
#[derive(Clone, Copy)]
pub enum Shape {
    Path(&'static str, &'static str),
    /// A circle: its class, the x and y of its centre, and its radius.
    Disc(&'static str, u8, u8, u8),
    /// A log entry, by its upper left corner.
    Cell(&'static str, u8, u8),
    /// A crown, by the x and y of its centre.
    Crown(u8, u8),
}

/// The lessons of the course that teach one protocol.
pub struct CoursePart {
    pub name: StaticText,
    /// What the protocol is for, in a few words.
    pub purpose: StaticText,
    /// The ids of its stories.
    pub lessons: &'static [&'static str],
    /// The section of the manual that has the whole algorithm.
    pub chapter: &'static str,
    /// What the reader does alone after its last lesson.
    pub task: CourseLink,
    /// What follows the course, if this is its last part. The main way on comes last.
    pub then: &'static [CourseLink],
}

pub struct CourseLink {
    /// The part of an address after the `#`.
    pub address: &'static str,
    pub label: StaticText,
}

/// A characteristic failure of a protocol, and the story that shows it.
pub struct Failure {
    pub name: StaticText,
    pub story: &'static str,
}

/// A tool of the toolbar that injects a fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FaultTool {
    Crash,
    Pause,
    Partition,
    Drop,
    Delay,
    JumpClock,
    Duplicate,
    Corrupt,
    SlowNode,
    LoseDisk,
    Twin,
}

pub struct Exploration {
    pub protocol: &'static str,
    pub small: Option<SmallSearch>,
    pub stand_in: Option<StandIn>,
    /// Arguments of `explore` that turn off a rule and make it find a violation. A test runs them.
    pub broken_by: Option<&'static str>,
}

/// What `explore --code PROTOCOL` searches: a scenario and a budget that are exhausted within
/// seconds, and in which turning some rule off breaks a property.
#[derive(Clone, Copy)]
pub struct SmallSearch {
    pub link: &'static str,
    pub budget: &'static str,
    /// The search starts after so much of the scenario's own run.
    pub from_ms: Option<u32>,
    /// What makes a pass mean less than it seems to.
    pub caveat: Option<&'static str>,
}

/// A reference model that is checked in place of a protocol whose own code can't be shown to hold.
#[derive(Clone, Copy)]
pub struct StandIn {
    pub model: &'static str,
    pub settings: &'static [&'static str],
    pub why: &'static str,
}

pub fn exploration(protocol: &str) -> Option<&'static Exploration> {
    EXPLORATIONS.iter().find(|exploration| exploration.protocol == protocol)
}

/// What the story files say about how they are shown. The table stands apart from the stories, so
/// that the page fetches it with the narration and not before its first picture.
pub static STORY_CUES: &[StoryCues] = include!(concat!(env!("OUT_DIR"), "/story-cues.rs"));

pub struct StoryCues {
    /// The story's id.
    pub story: &'static str,
    /// Whether its figure is the timeline.
    pub is_told_by_timeline: bool,
    /// The rules that it does without, as the protocol's paper does.
    pub unmentioned: &'static [&'static str],
    /// The index of the note at its key moment.
    pub key_note: Option<u8>,
    /// The notes that have a cue, by their indices.
    pub notes: &'static [(u8, Cue)],
}

/// The keys of a built-in note besides its text.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Cue {
    /// The names of the kinds of messages that stay drawn, and of the nodes that narrow them down.
    /// An empty list says that the note is about no message, and `None` says nothing.
    pub messages: Option<&'static [&'static str]>,
    /// Whether messages from before the previous note are left out, even if there are no others.
    pub only_recent: bool,
    /// Whether the note is true only while the story's rule is broken.
    pub needs_broken_rule: bool,
    /// The side of a comparison that the note is about, from 0; `None` if it is about all.
    pub side: Option<u8>,
}
