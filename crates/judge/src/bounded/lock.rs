//! Linearizability of a lock, which is a compare-and-set register that holds its owner.

use crate::bounded::anomaly::Anomaly;
use crate::bounded::decision::Decision;
use crate::bounded::register::by_search;
use crate::budget::Budget;
use crate::object::{CasRegister, Lock};
use crate::operation::{Operation, Outcome};
use crate::verdict::Reason;

/// Who may release a lock.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Releaser {
    /// Any session, as in Knossos's `mutex` model. The lock has no owner.
    Anyone,
    /// Only the session that acquired it, as in [`Lock`]'s own specification.
    Owner,
}

/// Checks whether the history of a lock is linearizable. The lock is free at first and not
/// reentrant: an acquire succeeds only while it is free, and a release only while it is held.
pub fn lock(operations: &[Operation<Lock>], releaser: Releaser, budget: &Budget) -> Decision {
    let owner = |at: usize| if releaser == Releaser::Owner { operations[at].session } else { 0 };
    lock_with_owners(operations, &owner, budget)
}

/// An operation of `owner` on a lock, as one on the register that holds the owner.
pub fn lock_as_register(action: Lock, owner: u32) -> CasRegister {
    let held = Some(owner.into());
    let (from, to) = if action == Lock::Acquire { (None, held) } else { (held, None) };
    CasRegister::CompareAndSet { from, to, succeeded: true }
}

/// Like [`lock`], with the owner of each operation by its index.
pub fn lock_with_owners(
    operations: &[Operation<Lock>],
    owner: &dyn Fn(usize) -> u32,
    budget: &Budget,
) -> Decision {
    let swaps = operations.iter().enumerate().map(|(at, it)| {
        Operation::new(
            it.session,
            it.key,
            lock_as_register(it.action, owner(at)),
            it.asked,
            it.outcome,
        )
    });
    let mut decision = by_search(&swaps.collect::<Vec<_>>(), None, budget);
    if let Decision::Violated(violated) = &mut decision {
        violated.reason = match operations[violated.operation].action {
            Lock::Release => Anomaly::NotHeld,
            Lock::Acquire => {
                let holder = holder(operations, violated.operation);
                Anomaly::Order(holder.map_or(Reason::NoOrder, Reason::HeldBy))
            }
        };
    }
    decision
}

/// The last acquire to complete before `acquire` whose session had not invoked a release by then.
fn holder(operations: &[Operation<Lock>], acquire: usize) -> Option<usize> {
    let now = operations[acquire].response()?;
    let mut released = std::collections::BTreeSet::new();
    let mut holders = Vec::new();
    for (at, operation) in operations.iter().enumerate().rev().filter(|(_, it)| it.asked < now) {
        match (operation.action, operation.outcome) {
            (Lock::Release, Outcome::Ok(_) | Outcome::Unknown) => {
                released.insert(operation.session);
            }
            (Lock::Acquire, Outcome::Ok(end)) if end < now => {
                holders.extend((!released.remove(&operation.session)).then_some((end, at)));
            }
            _ => {}
        }
    }
    // Without owners, another session may have released it since.
    let (end, holder) = holders.into_iter().max()?;
    let acquired_since = |it: &Operation<Lock>| {
        it.action == Lock::Acquire
            && matches!(it.outcome, Outcome::Ok(done) if done < now && it.asked > end)
    };
    (!operations.iter().any(acquired_since)).then_some(holder)
}
