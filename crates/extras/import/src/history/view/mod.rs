//! An imported history with its verdicts, as plain data: which levels hold, which response is
//! illegal, and why.

pub mod accesses;
mod actions;
mod anomalies;
pub mod assumptions;
mod checking;
pub mod evidence;
pub mod faults;
mod final_reads;
mod judgement;
pub mod judging;
pub mod levels;
pub mod limits;
pub mod lines;
pub mod model;
pub mod overview;
mod prepare;
pub mod proof;
mod registers;
pub mod request;
pub mod search;
mod shapes;
mod skipped;
pub use splitbrain_presentation::events::lanes::transaction_text;
mod transactions;
pub mod unused;
pub mod verdicts;
pub mod worker;

use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::OnceLock;

use serde::{Deserialize, Serialize};
use splitbrain_base::lang::LocalizedText;
use splitbrain_presentation::localized;

use crate::history::read::{Form, History, Keys, Place, Source};
use crate::history::view::evidence::Evidence;
use crate::history::view::levels::{Level, LevelStatus};
use crate::history::view::limits::Open;
use crate::history::view::model::Model;
use crate::history::view::proof::{Proof, answer, describe, when_in};
use crate::history::view::skipped::Skipped;

/// The user's choices for a check, about what the file does not state.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Choices {
    /// The data type to check against; inferred from the functions if `None`. Operations that a
    /// given model does not have are left out, and a violation that they could explain is
    /// undecided.
    pub model: Option<Model>,
    /// The initial value of each object for which the file states none.
    pub initial: Form,
    /// Whether a failed compare-and-set proves that the register held another value.
    pub failed_cas_found_another: bool,
}

impl Choices {
    fn initial_of<'a>(&'a self, history: &'a History, key: Option<&Form>) -> &'a Form {
        let key = key.map_or_default(ToString::to_string);
        // JSON quotes the keys of a map, and the empty key stands for all.
        let names = [format!("\"{key}\""), String::new()];
        let mut names = [&key].into_iter().chain(&names);
        names.find_map(|name| history.initial.get(name)).unwrap_or(&self.initial)
    }
}

impl Default for Choices {
    fn default() -> Choices {
        Choices { model: None, initial: Form::Nil, failed_cas_found_another: false }
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct ImportedHistory {
    pub history: History,
    pub model: Model,
    /// The keys: those with a violation first, by its time, and the rest by name.
    pub keys: Vec<Key>,
    /// The verdict on each of [`ImportedHistory::offered`]; empty if there is only one level.
    pub levels: Vec<LevelStatus>,
    setup: Setup,
    /// Why checks are incomplete: for each key by its first operation, and in `open_levels` for
    /// each level.
    open_keys: BTreeMap<usize, Open>,
    open_levels: Vec<Option<Open>>,
    /// Why it is open whether keys that each hold have a common linearization.
    open_across_keys: Option<Open>,
    /// Whether every invocation and response has a time.
    has_times: bool,
    axis: Axis,
}

/// The positions of operations on a picture's time axis. They are computed on demand, because a
/// verdict needs none of them.
#[derive(Clone, Debug, Default)]
struct Axis {
    /// Whether every invocation and response has a line of its own, in order.
    has_lines: OnceLock<bool>,
    /// Each operation's interval from invocation to response, in the unit of
    /// [`ImportedHistory::time`]. Without a response it ends at `u64::MAX`.
    spans: OnceLock<Vec<Range<u64>>>,
    /// The interval from the first invocation to the last event of any operation.
    span: OnceLock<Range<u64>>,
}

impl PartialEq for Axis {
    /// Always true: an axis is only a cache of what follows from the history.
    fn eq(&self, _: &Axis) -> bool {
        true
    }
}

/// The assumptions and levels that are fixed before a history is checked.
#[derive(Clone, Debug, PartialEq)]
struct Setup {
    source: Source,
    choices: Choices,
    keys: Keys,
    /// The levels that apply, the strongest first.
    offered: Vec<Level>,
    required: Level,
    evidence: Evidence,
    /// In order of invocation.
    skipped: Vec<Skipped>,
}

/// The operations on one key, with their verdict. A history of transactions counts as one key.
#[derive(Clone, Debug, PartialEq)]
pub struct Key {
    /// The key; `None` if operations have no keys.
    pub name: Option<Form>,
    /// The indices of the key's operations in the history.
    pub operations: Vec<usize>,
    pub standing: Status,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Status {
    Holds,
    /// The check ended without a result; [`ImportedHistory::open_key`] says why.
    NotDecided,
    Broken(Proof),
}

impl Status {
    pub fn proof(&self) -> Option<&Proof> {
        match self {
            Status::Broken(proof) => Some(proof),
            Status::Holds | Status::NotDecided => None,
        }
    }
}

impl ImportedHistory {
    /// How the history was read, with what was assumed and what was left out.
    pub fn source(&self) -> &Source {
        &self.setup.source
    }

    /// How many operations succeeded, failed, or have no known outcome.
    pub fn evidence(&self) -> &Evidence {
        &self.setup.evidence
    }

    /// The levels that apply to the history, the strongest first.
    pub fn offered(&self) -> &[Level] {
        &self.setup.offered
    }

    /// The level that must hold: the one that the options name, or else the strongest.
    pub fn required(&self) -> Level {
        self.setup.required
    }

    /// Formats a place for a message: its time, if the file has times, and its line or number.
    pub fn when(&self, place: Place) -> String {
        when_in(&self.source().places, place)
    }

    /// The verdict on the whole history at the strongest level.
    pub fn status(&self) -> &Status {
        let undecided = self.keys.iter().find(|key| key.standing == Status::NotDecided);
        match self.keys.first() {
            Some(key) if key.standing.proof().is_some() => &key.standing,
            _ if self.open_across_keys.is_some() => &Status::NotDecided,
            _ => undecided.map_or(&Status::Holds, |key| &key.standing),
        }
    }

    /// Returns the response at which a key's violation shows; `None` if it has no violation.
    pub fn holds_until(&self, key: &Key) -> Option<Place> {
        self.answered(key.standing.proof()?)
    }

    /// Whether every invocation and response has a time.
    pub fn has_times(&self) -> bool {
        self.has_times
    }

    /// Returns the place of the illegal response that a proof is about.
    pub fn answered(&self, proof: &Proof) -> Option<Place> {
        answer(&self.history.operations[proof.operation])
    }

    /// The verdict in one sentence.
    pub fn headline(&self) -> LocalizedText {
        let level = self.offered()[0];
        let keys = self.keys.len();
        let count = self.history.operations.len();

        match self.status() {
            Status::Holds => localized!(
                "{}. Operations checked: {count}.",
                "{}，共检查 {count} 个操作。",
                level.holds()
            ),
            Status::NotDecided => self.undecided(),
            Status::Broken(proof) => {
                let broken = self.keys.iter().filter(|key| key.standing.proof().is_some()).count();
                let of = match keys {
                    1 => LocalizedText::default(),
                    _ => {
                        localized!(" on {broken} of {keys} keys", "（{keys} 个键中的 {broken} 个）")
                    }
                };
                let violated = level.violated();
                let answer = describe(self, proof.operation);
                match level {
                    Level::Consistency(_) | Level::Isolation(_) => localized!(
                        "{}{}: no valid order of operations produces {}.",
                        "{}{}：任何合法的操作顺序都无法产生{}。",
                        violated,
                        of,
                        answer
                    ),
                    _ => localized!("{}{}: see {}.", "{}{}：见{}。", violated, of, answer),
                }
            }
        }
    }
}
