//! Finds a distributed deadlock: a cycle in the wait-for graph of the participants' locks. No node
//! sees it, and it lasts until a lock wait times out.

use crate::atomic_commit::shared::bank::{Part, Phase};
use crate::atomic_commit::shared::transaction::Id;

/// An edge of the wait-for graph: `id` needs a lock that `holder` has at the participant `at`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Wait {
    pub id: Id,
    pub holder: Id,
    pub at: u16,
}

/// Returns the waits among the `open` transactions of the participant `at`.
pub(super) fn waits(at: u16, open: &[Part]) -> Vec<Wait> {
    let mut waits = Vec::new();
    for waiter in open.iter().filter(|part| part.phase == Phase::Waiting) {
        for holder in open.iter().filter(|part| part.phase.is_in_doubt()) {
            if holder.transaction.conflicts(&waiter.transaction, at) {
                waits.push(Wait { id: waiter.transaction.id, holder: holder.transaction.id, at });
            }
        }
    }
    waits
}

/// Returns a cycle of waits that begins with its oldest transaction, if there is one.
pub(super) fn cycle(mut waits: Vec<Wait>) -> Option<Vec<Wait>> {
    // A wait for a transaction that waits for nothing is on no cycle.
    while let Some(free) = waits.iter().position(|it| waits.iter().all(|next| next.id != it.holder))
    {
        waits.swap_remove(free);
    }

    // Every wait that is left leads on, so any path returns to one of its transactions.
    let mut path = vec![*waits.iter().min()?];
    loop {
        let holder = path.last()?.holder;
        if let Some(start) = path.iter().position(|wait| wait.id == holder) {
            let mut cycle = path.split_off(start);
            let oldest = (0..cycle.len()).min_by_key(|index| cycle[*index].id)?;
            cycle.rotate_left(oldest);
            return Some(cycle);
        }
        path.push(*waits.iter().find(|wait| wait.id == holder)?);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn graph(edges: &[(u32, u32)]) -> Vec<Wait> {
        let id = |number| Id { start: 1, number, coordinator: 0 };
        edges.iter().map(|&(from, to)| Wait { id: id(from), holder: id(to), at: 0 }).collect()
    }

    #[test]
    fn only_the_waits_on_a_cycle_are_a_deadlock() {
        assert_eq!(cycle(graph(&[(1, 2), (2, 3), (1, 3)])), None);
        let found = cycle(graph(&[(1, 4), (4, 2), (2, 5), (2, 3), (3, 4)]));
        assert_eq!(found, Some(graph(&[(2, 3), (3, 4), (4, 2)])));
    }
}
