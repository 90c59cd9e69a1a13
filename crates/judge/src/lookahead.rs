//! What later responses tell a search of the way there: a text that grew must begin as the one that
//! somebody finds later, or be replaced before that.

use crate::object::Object;
use crate::operation::{Operation, Outcome};

/// Stands for "no operation".
const NONE: usize = usize::MAX;

/// Empty for objects that do not grow.
pub(super) struct Lookahead {
    /// By lane and index: the next operation from there on that reads and completes.
    next_reads: Vec<Vec<usize>>,
    /// By operation: lane and index of those with which what it found may begin.
    beginnings: Vec<Vec<(usize, usize)>>,
}

impl Lookahead {
    /// Operations keep their order within a lane.
    pub fn new<O: Object>(operations: &[Operation<O>], lanes: &[&[usize]]) -> Lookahead {
        let mut lookahead = Lookahead { next_reads: Vec::new(), beginnings: Vec::new() };
        if !O::GROWS {
            return lookahead;
        }

        for lane in lanes {
            let mut next = NONE;
            let mut reads = vec![NONE; lane.len()];
            for (read, at) in reads.iter_mut().zip(*lane).rev() {
                let operation = &operations[*at];
                if operation.action.only_reads() && matches!(operation.outcome, Outcome::Ok(_)) {
                    next = *at;
                }
                *read = next;
            }
            lookahead.next_reads.push(reads);
        }

        lookahead.beginnings = vec![Vec::new(); operations.len()];
        let indices = lanes.iter().enumerate().flat_map(|(lane, operations)| {
            operations.iter().enumerate().map(move |(index, at)| (*at, (lane, index)))
        });
        let indices: Vec<(usize, (usize, usize))> = indices.collect();

        for (read, _) in &indices {
            let action = &operations[*read].action;
            let begins =
                indices.iter().filter(|(at, _)| action.begins_with(&operations[*at].action));
            lookahead.beginnings[*read] = begins.map(|(_, index)| *index).collect();
        }
        lookahead
    }

    /// The next read of each lane, of which so many operations have been done.
    pub fn next_reads(&self, done: &[usize]) -> impl Iterator<Item = usize> {
        let reads = self.next_reads.iter().zip(done);
        let reads = reads.filter_map(|(reads, done)| reads.get(*done).copied());
        reads.filter(|read| *read != NONE)
    }

    /// Whether something can still be put with which begins what a read found.
    pub fn may_be_reset(&self, read: usize, done: &[usize]) -> bool {
        self.beginnings[read].iter().any(|(lane, index)| done[*lane] <= *index)
    }
}
