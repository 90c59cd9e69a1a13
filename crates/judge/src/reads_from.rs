//! Reads-from: which write each response comes from. All levels are judged on this relation, so it
//! is made once.

use std::collections::BTreeMap;

use crate::operation::{Action, Operation, Outcome, Value};

/// Stands for "no operation" and for "at no time".
pub(super) const NONE: u32 = u32::MAX;

/// A history with the reads-from relation. Operations are named by their index in the list. Those
/// that have not happened, and reads without a response, are in none of the lists.
pub(super) struct History {
    pub accesses: Vec<Access>,
    /// The operations of each session, in its order.
    pub sessions: Vec<Vec<u32>>,
    /// How many keys there are; `Access` numbers them from 0.
    pub keys: u32,
    /// Completed operations in the order of their responses, up to the first with a value that
    /// nobody writes at any time.
    pub responded: Vec<u32>,
    /// The operation with that response.
    pub unwritten: Option<u32>,
    /// Something was found before its write was invoked, as cannot happen in a real run.
    pub has_foresight: bool,
    /// Some value was written twice and then read: nobody can tell which write the response is
    /// from. Or a value depends on the one before it.
    pub is_ambiguous: bool,
}

/// What the judges need to know of an operation.
#[derive(Clone, Copy, Debug)]
pub(super) struct Access {
    pub session: u32,
    /// The index among the operations of the session.
    pub position: u32,
    pub key: u32,
    /// The write whose value the operation wrote or found. What a key held at first is a version,
    /// too: `History::initial_version`.
    pub version: u32,
    pub is_write: bool,
    /// The last operation before this one that the session got a response to. It says nothing of
    /// one without a response: that may happen later.
    pub previous: u32,
    pub invoked: u32,
    pub responded: u32,
}

impl History {
    pub fn new(operations: &[Operation], initial: &BTreeMap<u32, Value>) -> History {
        let session_names = distinct(operations.iter().map(|operation| operation.session));
        let key_names = distinct(operations.iter().map(|operation| operation.key));
        let accesses = operations.iter().map(|operation| Access {
            session: number(&session_names, operation.session),
            position: 0,
            key: number(&key_names, operation.key),
            version: NONE,
            is_write: matches!(operation.action, Action::Write(_)),
            previous: NONE,
            invoked: operation.asked,
            responded: match operation.outcome {
                Outcome::Ok(index) => index,
                Outcome::Failed(_) | Outcome::Unknown => NONE,
            },
        });
        let mut history = History {
            accesses: accesses.collect(),
            sessions: vec![Vec::new(); session_names.len()],
            keys: key_names.len() as u32,
            responded: Vec::new(),
            unwritten: None,
            has_foresight: false,
            is_ambiguous: false,
        };
        history.find_versions(operations, initial);
        history.list_sessions();
        history
    }

    /// What the key held at first, as a version.
    pub fn initial_version(&self, key: u32) -> u32 {
        self.accesses.len() as u32 + key
    }

    /// Versions and operations are smaller than this.
    pub fn versions(&self) -> usize {
        self.accesses.len() + self.keys as usize
    }

    /// The write that made the version; `None` if the key held it at first.
    pub fn write(&self, version: u32) -> Option<&Access> {
        self.accesses.get(version as usize)
    }

    /// The operation that was invoked or completed at this index.
    pub fn operation_at(&self, index: u32) -> Option<u32> {
        let responded = |operation: &u32| self.accesses[*operation as usize].responded;
        if let Ok(at) = self.responded.binary_search_by_key(&index, responded) {
            return Some(self.responded[at]);
        }
        self.accesses.binary_search_by_key(&index, |access| access.invoked).ok().map(|at| at as u32)
    }

    fn find_versions(&mut self, operations: &[Operation], initial: &BTreeMap<u32, Value>) {
        let mut carried = Vec::new();
        for (operation, number) in operations.iter().zip(0..) {
            let (is_read, value) = match (operation.action, operation.outcome) {
                (_, Outcome::Failed(_)) | (Action::Read(_), Outcome::Unknown) => continue,
                (Action::Read(value), Outcome::Ok(_)) => (true, value),
                (Action::Write(value), _) => (false, value),
                (Action::Update(..), _) => {
                    self.is_ambiguous = true;
                    continue;
                }
            };
            carried.push((operation.key, value, is_read, number));
        }
        carried.sort_unstable();

        for same in carried.chunk_by(|a, b| (a.0, a.1) == (b.0, b.1)) {
            let (key, value, ..) = same[0];
            let (writes, reads) =
                same.split_at(same.partition_point(|(_, _, is_read, _)| !is_read));
            for (.., write) in writes {
                self.accesses[*write as usize].version = *write;
            }
            let is_initial = initial.get(&key).copied().flatten() == value;
            let version = match writes {
                _ if reads.is_empty() => continue,
                [] if is_initial => self.initial_version(self.accesses[reads[0].3 as usize].key),
                [(.., write)] if !is_initial => *write,
                [] => {
                    self.note_unwritten(reads.iter().map(|(.., read)| *read));
                    continue;
                }
                _ => {
                    self.is_ambiguous = true;
                    continue;
                }
            };
            let invoked = self.write(version).map(|write| write.invoked);
            for (.., read) in reads {
                let access = &mut self.accesses[*read as usize];
                access.version = version;
                self.has_foresight |= invoked > Some(access.responded);
            }
        }
    }

    fn note_unwritten(&mut self, reads: impl Iterator<Item = u32>) {
        let index = |read: &u32| self.accesses[*read as usize].responded;
        self.unwritten = self.unwritten.into_iter().chain(reads).min_by_key(index);
    }

    fn list_sessions(&mut self) {
        let mut previous = vec![NONE; self.sessions.len()];
        for (access, number) in self.accesses.iter_mut().zip(0..) {
            if access.version == NONE {
                continue;
            }
            let session = access.session as usize;
            access.position = self.sessions[session].len() as u32;
            access.previous = previous[session];
            self.sessions[session].push(number);
            if access.responded != NONE {
                previous[session] = number;
                self.responded.push(number);
            }
        }
        let index = |number: &u32| self.accesses[*number as usize].responded;
        self.responded.sort_unstable_by_key(index);
        if let Some(unwritten) = &self.unwritten {
            let explained =
                self.responded.partition_point(|number| index(number) < index(unwritten));
            self.responded.truncate(explained);
        }
    }
}

/// The different names, sorted.
fn distinct(names: impl Iterator<Item = u32>) -> Vec<u32> {
    let mut names: Vec<u32> = names.collect();
    names.sort_unstable();
    names.dedup();
    names
}

fn number(names: &[u32], name: u32) -> u32 {
    names.partition_point(|other| *other < name) as u32
}
