//! Marks of notes, and records of the history. Both leave a reaction as an
//! [`Effect::Note`](crate::interpreter::Effect::Note), because that type is closed. Their value is
//! a list that begins with a line break, which no text of a script can hold.

use crate::value::Value;

pub const TAG: &str = "\n";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verb {
    Cut,
    Interval,
    Arrow,
    Done,
    Failed,
    Begin,
    Read,
    Scan,
    Write,
    Commit,
    Abort,
}

/// The names of the verbs in their order: first those after `note … as`, then those of `history`.
pub(crate) const NAMES: [&str; 11] = [
    "cut", "interval", "arrow", "done", "failed", "begin", "read", "scan", "write", "commit",
    "abort",
];
pub(crate) const MARKS: usize = Verb::Begin as usize;

/// Each verb with the number of values that it takes.
pub(crate) const VERBS: [(Verb, usize); NAMES.len()] = [
    (Verb::Cut, 1),
    (Verb::Interval, 3),
    (Verb::Arrow, 3),
    (Verb::Done, 1),
    (Verb::Failed, 1),
    (Verb::Begin, 1),
    (Verb::Read, 3),
    (Verb::Scan, 3),
    (Verb::Write, 3),
    (Verb::Commit, 1),
    (Verb::Abort, 1),
];

#[derive(Clone, Copy, Debug)]
pub struct Tagged<'a> {
    pub verb: Verb,
    /// Of a mark, the text of its note. Of a record, the byte at which its statement begins.
    pub subject: &'a Value,
    pub arguments: &'a [Value],
}

impl<'a> Tagged<'a> {
    /// `None` for a value that the script has made itself.
    pub fn of(value: &'a Value) -> Option<Tagged<'a>> {
        let Value::List(items) = value else { return None };
        match &items.list[..] {
            [Value::Text(tag), Value::Number(verb), subject, arguments @ ..] if **tag == *TAG => {
                let (verb, _) = *VERBS.get(*verb as usize)?;
                Some(Tagged { verb, subject, arguments })
            }
            _ => None,
        }
    }

    pub fn is_record(&self) -> bool {
        self.verb as usize >= MARKS
    }
}
