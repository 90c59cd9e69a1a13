//! What a session must have seen when it finds something, by the rules of each level.

use crate::reads_from::{History, NONE};
use crate::verdict::Level;

/// Rows have so many entries at most: 64 MiB.
const ENTRIES_MAX: usize = 1 << 24;

/// Which operations tell that their versions have been seen.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Witnesses {
    Writes,
    Reads,
    All,
}

impl Witnesses {
    fn include(self, is_write: bool) -> bool {
        match self {
            Witnesses::Writes => is_write,
            Witnesses::Reads => !is_write,
            Witnesses::All => true,
        }
    }
}

/// How far each operation has seen into each session.
pub(super) struct Seen<'a> {
    history: &'a History,
    /// What a session knows of itself, and what it knows of a session of which it has seen a part.
    own: Option<Witnesses>,
    others: Option<Witnesses>,
    /// A row an operation, a column a session: so many of its operations have been seen.
    rows: Vec<u32>,
    /// By key: what each session did with it.
    runs: Vec<Vec<Run>>,
}

/// A session's operations on one key.
struct Run {
    session: u32,
    entries: Vec<Entry>,
}

/// The last completed operations of a run, up to a position in the session.
#[derive(Clone, Copy, Default)]
struct Entry {
    position: u32,
    write: Option<u32>,
    read: Option<u32>,
}

impl<'a> Seen<'a> {
    /// `None` if there are too many sessions.
    pub fn new(history: &'a History, level: Level) -> Option<Seen<'a>> {
        let (own, others) = match level {
            Level::ReadYourWrites => (Some(Witnesses::Writes), None),
            Level::MonotonicReads => (Some(Witnesses::Reads), None),
            // Single reads can refute these two only together with monotonic reads.
            Level::MonotonicWrites => (Some(Witnesses::Reads), Some(Witnesses::Writes)),
            Level::WritesFollowReads => (None, Some(Witnesses::Reads)),
            Level::Linearizable | Level::Sequential | Level::Causal => (None, Some(Witnesses::All)),
        };
        let entries = history.accesses.len().saturating_mul(history.sessions.len());
        let rows = match others {
            None => Vec::new(),
            Some(_) if entries > ENTRIES_MAX => return None,
            Some(witnesses) => rows(history, witnesses != Witnesses::Writes),
        };
        Some(Seen { history, own, others, rows, runs: runs(history) })
    }

    /// Other versions of the key that the reader must have seen, so that what it found is newer. Of
    /// each session only the newest is among them.
    pub fn versions(&self, read: u32) -> impl Iterator<Item = u32> {
        let found = self.history.accesses[read as usize].version;
        let version = |witness: u32| self.history.accesses[witness as usize].version;
        self.witnesses(read).map(version).filter(move |version| *version != found)
    }

    /// The number of sessions that access the key.
    pub fn sessions_on(&self, key: u32) -> usize {
        self.runs[key as usize].len()
    }

    /// The operations that tell of these versions.
    fn witnesses(&self, read: u32) -> impl Iterator<Item = u32> {
        let access = self.history.accesses[read as usize];
        self.runs[access.key as usize].iter().flat_map(move |run| {
            let is_own = run.session == access.session;
            let own = if is_own { self.own } else { None };
            let own = own.and_then(|witnesses| run.last(access.position, witnesses));
            let others = self.others.and_then(|witnesses| {
                let seen = self.seen(read, run.session);
                run.last(if is_own { seen.min(access.position) } else { seen }, witnesses)
            });
            own.into_iter().chain(others)
        })
    }

    /// The first of the session's operations from which on the reader must have seen the version.
    pub fn known_by(&self, read: u32, version: u32) -> Option<u32> {
        let reader = self.history.accesses[read as usize];
        let own = &self.history.sessions[reader.session as usize][..=reader.position as usize];
        let responded = self.history.responded.iter();
        let carriers = responded.map(|operation| self.history.accesses[*operation as usize]);
        let first = carriers.filter(|carrier| carrier.version == version).map(|carrier| {
            let tells = |witnesses: &Witnesses| witnesses.include(carrier.is_write);
            let is_own = carrier.session == reader.session && self.own.as_ref().is_some_and(tells);
            let may_be_seen = self.others.as_ref().is_some_and(tells);
            own.partition_point(|own| {
                let position = self.history.accesses[*own as usize].position;
                let is_known = (is_own && position >= carrier.position)
                    || (may_be_seen && self.seen(*own, carrier.session) > carrier.position);
                !is_known
            })
        });
        own.get(first.min()?).copied()
    }

    fn seen(&self, operation: u32, session: u32) -> u32 {
        self.rows[operation as usize * self.history.sessions.len() + session as usize]
    }
}

impl Run {
    /// The last operation among the session's first `seen` ones.
    fn last(&self, seen: u32, witnesses: Witnesses) -> Option<u32> {
        let end = self.entries.partition_point(|entry| entry.position < seen);
        let last = self.entries[..end].last()?;
        match witnesses {
            Witnesses::Writes => last.write,
            Witnesses::Reads => last.read,
            Witnesses::All => last.write.max(last.read),
        }
    }
}

fn runs(history: &History) -> Vec<Vec<Run>> {
    let mut by_key: Vec<Vec<Run>> = (0..history.keys).map(|_| Vec::new()).collect();
    for (operations, session) in history.sessions.iter().zip(0..) {
        for operation in operations {
            let access = history.accesses[*operation as usize];
            let runs = &mut by_key[access.key as usize];
            if runs.last().is_none_or(|run| run.session != session) {
                runs.push(Run { session, entries: Vec::new() });
            }
            let Some(Run { entries, .. }) = runs.last_mut() else { continue };
            let mut entry = entries.last().copied().unwrap_or_default();
            entry.position = access.position;
            if !access.is_write {
                entry.read = Some(*operation);
            } else if access.responded != NONE {
                entry.write = Some(*operation);
            }
            entries.push(entry);
        }
    }
    by_key
}

/// How many operations of each session have been seen at the end of each operation. Whoever sees a
/// write sees what its session had done before; if `is_transitive`, also all that it had seen.
fn rows(history: &History, is_transitive: bool) -> Vec<u32> {
    let width = history.sessions.len();
    let mut rows = vec![0; history.accesses.len() * width];
    for operation in causal_order(history) {
        let access = history.accesses[operation as usize];
        let row = operation as usize * width;
        if access.previous != NONE {
            let previous = access.previous as usize * width;
            rows.copy_within(previous..previous + width, row);
        }
        match history.write(access.version) {
            Some(write) if !access.is_write && !is_transitive => {
                let seen = &mut rows[row + write.session as usize];
                *seen = (write.position + 1).max(*seen);
            }
            Some(_) if !access.is_write => {
                let write = access.version as usize * width;
                for session in 0..width {
                    rows[row + session] = rows[row + session].max(rows[write + session]);
                }
            }
            _ => {}
        }
        if is_transitive {
            rows[row + access.session as usize] = access.position + 1;
        }
    }
    rows
}

/// The operations, each after its session's previous one and after the write that it found. That is
/// the order in which they were invoked, except for writes that were found while others were open.
fn causal_order(history: &History) -> Vec<u32> {
    let mut has_begun = vec![false; history.accesses.len()];
    let mut order = Vec::with_capacity(history.accesses.len());
    let mut stack = Vec::new();
    for operation in history.sessions.iter().flatten() {
        stack.push((*operation, false));
        while let Some((operation, is_ready)) = stack.pop() {
            if is_ready {
                order.push(operation);
            } else if !std::mem::replace(&mut has_begun[operation as usize], true) {
                let access = history.accesses[operation as usize];
                stack.push((operation, true));
                let needed = [access.previous, access.version];
                let needed = needed.into_iter().filter(|needed| history.write(*needed).is_some());
                stack.extend(needed.map(|needed| (needed, false)));
            }
        }
    }
    order
}
