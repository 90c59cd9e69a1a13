//! Locks are checked without a search: a lock is held at least from the response to its acquisition
//! until the invocation of its release, and no two such spans may overlap.

use std::collections::BTreeMap;

use crate::object::Lock;
use crate::operation::{Operation, Outcome};
use crate::verdict::{Break, Reason, Verdict};

/// Whether a history of locks is linearizable. Each key is a lock of its own, and is free at first.
pub fn judge_locks(operations: &[Operation<Lock>]) -> Verdict {
    let mut events = Vec::new();
    for (at, operation) in operations.iter().enumerate() {
        match (operation.action, operation.outcome) {
            (Lock::Acquire, Outcome::Ok(responded)) => events.push((responded, at)),
            (Lock::Release, Outcome::Ok(_) | Outcome::Unknown) => {
                events.push((operation.asked, at))
            }
            (_, Outcome::Failed(_)) | (Lock::Acquire, Outcome::Unknown) => {}
        }
    }
    events.sort_unstable();
    let mut holders: BTreeMap<u32, usize> = BTreeMap::new();
    for (_, at) in events {
        let Operation { key, session, action, .. } = operations[at];
        match (action, holders.get(&key).copied()) {
            (Lock::Acquire, Some(holder)) => {
                return Verdict::Broken(Break { operation: at, reason: Reason::HeldBy(holder) });
            }
            (Lock::Acquire, None) => {
                holders.insert(key, at);
            }
            (Lock::Release, Some(holder)) if operations[holder].session == session => {
                holders.remove(&key);
            }
            (Lock::Release, _) => {}
        }
    }
    Verdict::Holds
}
