//! Linearizability of registers in O(n log n), after Gibbons and Korach's zones, "Testing Shared
//! Memories", 1997. It is judged key by key, as Herlihy and Wing's first theorem allows.
//!
//! A value was there before another if an operation with the one completed before an operation with
//! the other was invoked. A history is linearizable if no two values of a key are before each other
//! and no response has a value that nobody had begun to write.

use crate::reads_from::{History, NONE};
use crate::verdict::{Break, Precedence, Reason};

/// The first response that no order explains.
pub(super) fn first_break(history: &History) -> Option<Break> {
    let mut registers = Registers::new(history);
    history.responded.iter().find_map(|operation| {
        let reason = registers.respond(*operation)?;
        Some(Break { operation: *operation as usize, reason })
    })
}

struct Registers<'a> {
    history: &'a History,
    /// By key: its versions in the order of their first responses, beginning with what was there at
    /// first.
    ranked: Vec<Vec<u32>>,
    /// By key and rank: the latest invocation of an operation with the version.
    last_invocation: Vec<Maxima>,
    versions: Vec<Version>,
}

/// What has been seen of a version.
#[derive(Clone, Copy)]
struct Version {
    rank: usize,
    /// The operation that completed first with this version. `NONE` for an initial value.
    first: u32,
    /// Of the completed operations with this version and its write, the one that was invoked last.
    last: u32,
}

impl<'a> Registers<'a> {
    fn new(history: &'a History) -> Registers<'a> {
        let mut sizes = vec![1; history.keys as usize];
        for access in history.accesses.iter().filter(|access| access.is_write) {
            sizes[access.key as usize] += 1;
        }
        Registers {
            history,
            ranked: (0..history.keys).map(|key| vec![history.initial_version(key)]).collect(),
            last_invocation: sizes.into_iter().map(Maxima::new).collect(),
            versions: vec![Version { rank: 0, first: NONE, last: NONE }; history.versions()],
        }
    }

    /// Takes the next response; returns why nothing explains it.
    fn respond(&mut self, operation: u32) -> Option<Reason> {
        let access = self.history.accesses[operation as usize];
        let (key, version) = (access.key as usize, access.version);
        let write = self.history.write(version);
        if write.is_some_and(|write| write.invoked > access.responded) {
            return Some(Reason::NeverWritten);
        }

        let ranked = &mut self.ranked[key];
        let seen = &mut self.versions[version as usize];
        if write.is_some() && seen.first == NONE {
            *seen = Version { rank: ranked.len(), first: operation, last: version };
            ranked.push(version);
        }
        if seen.last == NONE || self.history.accesses[seen.last as usize].invoked < access.invoked {
            seen.last = operation;
        }
        let seen = *seen;

        let last_invocation = self.history.accesses[seen.last as usize].invoked;
        self.last_invocation[key].set(seen.rank, last_invocation);

        let before = |other: &u32| self.first_response(*other) < Some(last_invocation);
        let before = self.ranked[key].partition_point(before);
        let (invoked, rank) = self.last_invocation[key].largest_but(seen.rank, before)?;
        let other = self.versions[self.ranked[key][rank] as usize];
        (Some(invoked) > self.first_response(version)).then(|| {
            let mut steps =
                [Precedence::new(other.first, seen.last), Precedence::new(seen.first, other.last)];
            steps.sort_by_key(|step| step.asked);
            Reason::BothBefore(steps)
        })
    }

    /// `None`, which is before any time, for what was there at first.
    fn first_response(&self, version: u32) -> Option<u32> {
        let first = self.versions[version as usize].first;
        self.history.accesses.get(first as usize).map(|access| access.responded)
    }
}

/// An order that explains all responses before the index `until`, if there is one: the operations
/// of each key in turn. A value that was there before another has the smaller sum of its first
/// response and its latest invocation.
pub(super) fn order(history: &History, until: u32) -> Vec<usize> {
    let mut registers = Registers::new(history);
    let time = |operation: &u32| history.accesses[*operation as usize].responded;
    let responded =
        history.responded.iter().copied().take_while(|operation| time(operation) < until);
    let mut order: Vec<u32> = responded.collect();
    for operation in &order {
        registers.respond(*operation);
    }
    // Writes that were found before they completed have happened, too.
    let found = registers.ranked.iter().flat_map(|versions| &versions[1..]).copied();
    order.retain(|operation| !history.accesses[*operation as usize].is_write);
    order.extend(found);
    order.sort_by_cached_key(|operation| {
        let access = history.accesses[*operation as usize];
        let seen = registers.versions[access.version as usize];
        let last_invocation =
            history.accesses.get(seen.last as usize).map_or(0, |last| last.invoked);
        let first_response = registers.first_response(access.version).map_or(-1, i64::from);
        let sum = first_response + i64::from(last_invocation);
        (access.key, sum, access.version, !access.is_write, access.invoked)
    });
    order.into_iter().map(|operation| operation as usize).collect()
}

/// A list of times that finds the largest of a range in O(log n): a segment tree.
struct Maxima {
    /// Each node has the larger of its two children, `2 i` and `2 i + 1`, and where in the list it
    /// is. The second half is the list.
    nodes: Vec<Option<(u32, usize)>>,
}

impl Maxima {
    fn new(len: usize) -> Maxima {
        Maxima { nodes: vec![None; 2 * len] }
    }

    fn set(&mut self, at: usize, time: u32) {
        let mut node = at + self.nodes.len() / 2;
        self.nodes[node] = Some((time, at));
        while node > 1 {
            self.nodes[node / 2] = self.nodes[node].max(self.nodes[node ^ 1]);
            node /= 2;
        }
    }

    /// The largest time among the first `len`, leaving one out, and where it is.
    fn largest_but(&self, left_out: usize, len: usize) -> Option<(u32, usize)> {
        self.largest(0, left_out.min(len)).max(self.largest(left_out + 1, len))
    }

    fn largest(&self, start: usize, end: usize) -> Option<(u32, usize)> {
        let half = self.nodes.len() / 2;
        let (mut start, mut end) = (start + half, end + half);
        let mut largest = None;
        while start < end {
            if start % 2 == 1 {
                largest = largest.max(self.nodes[start]);
                start += 1;
            }
            if end % 2 == 1 {
                end -= 1;
                largest = largest.max(self.nodes[end]);
            }
            start /= 2;
            end /= 2;
        }
        largest
    }
}
