//! Causal consistency, and the four guarantees of sessions of which it consists (Terry et al.,
//! 1994): monotonic writes and writes-follow-reads together with monotonic reads, without which
//! single reads cannot refute them.
//!
//! Who sees what follows from the rules of the level. A read finds the newest version that it sees,
//! so all others that it sees are older. A history is explained if these precedences, and those
//! within sessions, form no cycle (Bouajjani et al., 2017: causal convergence).

use std::cmp::Reverse;

use crate::budget::Budget;
use crate::graph::{Edge, Graph};
use crate::reads_from::{History, NONE};
use crate::seen::Seen;
use crate::verdict::{Break, Level, Reason};

/// What must come before what at a level.
pub(super) struct Precedences<'a> {
    history: &'a History,
    seen: Seen<'a>,
    graph: Graph,
}

impl<'a> Precedences<'a> {
    /// `None` if there are too many sessions, or the budget is used up.
    pub fn new(history: &'a History, level: Level, budget: &Budget) -> Option<Precedences<'a>> {
        budget.spend(history.accesses.len()).ok()?;
        let seen = Seen::new(history, level)?;
        let mut edges = edges_within_sessions(history, level);
        for read in history.responded.iter().copied() {
            let access = history.accesses[read as usize];
            if access.is_write {
                continue;
            }
            budget.spend(seen.sessions_on(access.key) / 4 + 1).ok()?;
            // The graph is copied while its first cycle is searched for.
            budget.fits(edges.len() * 5 * size_of::<Edge>()).ok()?;
            for older in seen.versions(read).filter(|version| history.write(*version).is_some()) {
                edges.push(Edge { from: older, to: access.version, since: access.responded });
            }
        }
        let graph = Graph::new(history.versions() + history.accesses.len(), &edges);
        Some(Precedences { history, seen, graph })
    }

    /// The first response that has no legal order.
    pub fn first_break(&self) -> Option<Break> {
        let index = self.graph.first_cycle()?;
        let operation = self.history.operation_at(index)?;
        let reason = self.reason(operation, index).unwrap_or(Reason::NoOrder);
        Some(Break { operation: operation as usize, reason })
    }

    /// Why the response at this index closes a cycle: what the session found was older than
    /// something that it must have seen.
    fn reason(&self, read: u32, index: u32) -> Option<Reason> {
        let found = Some(self.history.accesses[read as usize].version);
        let found = found.filter(|version| *version != NONE)?;
        let mut newest: Vec<u32> = self.seen.versions(read).collect();
        newest.sort_unstable_by_key(|version| Reverse(*version));
        let path = self.graph.path(found, &newest, index);
        let newer = path.last()?.to;
        // After a read from a later write, the path can end at the initial value.
        self.history.write(newer)?;
        let mut shown_by: Vec<usize> = path
            .iter()
            .filter_map(|edge| self.history.operation_at(edge.since))
            .map(|operation| operation as usize)
            .collect();
        shown_by.dedup();
        let known_by = self.seen.known_by(read, newer)? as usize;
        Some(Reason::Outdated { newer: newer as usize, known_by, shown_by })
    }
}

/// What must come before what, whatever reads find. Reads are in the graph, too: they lead from
/// what a session found to what it wrote then.
fn edges_within_sessions(history: &History, level: Level) -> Vec<Edge> {
    let mut edges = Vec::with_capacity(4 * history.accesses.len());
    let mut add = |from, to, since| {
        if from != NONE {
            edges.push(Edge { from, to, since });
        }
    };

    // By key: the last session with a response, and its last completed operation.
    let mut last_on_key = vec![(NONE, NONE); history.keys as usize];
    for (operations, session) in history.sessions.iter().zip(0..) {
        let (mut last_write, mut last_read) = (NONE, NONE);
        for operation in operations.iter().copied() {
            let access = history.accesses[operation as usize];
            let last_on_key = &mut last_on_key[access.key as usize];
            if access.is_write {
                add(history.initial_version(access.key), operation, access.invoked);
            } else {
                add(access.version, operation, access.responded);
            }
            if level == Level::Causal {
                add(access.previous, operation, access.invoked);
            } else if last_on_key.0 == session {
                add(last_on_key.1, operation, access.invoked);
            }
            if level == Level::MonotonicWrites && access.is_write {
                add(last_write, operation, access.invoked);
            }
            if level == Level::WritesFollowReads {
                // A second node for each read leads to the writes of all keys.
                let second = history.versions() as u32 + operation;
                let to = if access.is_write { operation } else { second };
                add(last_read, to, access.invoked);
                if !access.is_write {
                    add(access.version, second, access.responded);
                    last_read = second;
                }
            }
            if access.responded != NONE {
                *last_on_key = (session, operation);
                last_write = if access.is_write { operation } else { last_write };
            }
        }
    }
    edges
}
