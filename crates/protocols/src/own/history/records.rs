//! The way of `history` records from a node to the observer. They wait among the node's answers
//! until its next reaction.
//!
//! The observer sees a state any number of times, and two reactions in a row may record the same.
//! To tell them apart, the answers of every second reaction with records begin with a marker.

use splitbrain_script::tagged::{TAG, Tagged, Verb};
use splitbrain_script::value::Value;

fn is_marker(answer: &Value) -> bool {
    matches!(answer, Value::Text(text) if **text == *TAG)
}

fn has_marker(answers: &[Value]) -> bool {
    answers.first().is_some_and(is_marker)
}

/// Whether this is no answer to a client, but a record or the marker.
pub fn is_internal(answer: &Value) -> bool {
    is_marker(answer) || Tagged::of(answer).is_some()
}

/// Forgets the answers and records of the last reaction.
pub fn forget(answers: &mut Vec<Value>) {
    let has_records = answers.iter().any(|answer| Tagged::of(answer).is_some());
    let needs_marker = has_marker(answers) != has_records;
    answers.clear();
    answers.extend(needs_marker.then(|| Value::text(TAG)));
}

/// How much the observer has read of a node's last reaction.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Cursor {
    has_marker: bool,
    taken: usize,
}

impl Cursor {
    /// Returns the records that are new. Like an answer, a commit waits for the node's disk, and so
    /// does what follows it.
    pub fn take<'a>(&mut self, answers: &'a [Value], is_writing: bool) -> Vec<Tagged<'a>> {
        if has_marker(answers) != self.has_marker {
            *self = Cursor { has_marker: !self.has_marker, taken: 0 };
        }
        let records = answers.iter().filter_map(Tagged::of).skip(self.taken);
        let new: Vec<Tagged> =
            records.take_while(|record| !is_writing || record.verb != Verb::Commit).collect();
        self.taken += new.len();
        new
    }
}
