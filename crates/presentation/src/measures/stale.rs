//! Counts stale reads. A read is stale if some write began after the write that it returned had
//! completed, and completed before the read began.

use std::collections::{BTreeMap, BTreeSet};

use splitbrain_judge::operation::Action;

use crate::events::lanes::{ClientOperation, OperationEnd};

/// The number of stale reads among the operations, which are in the order of their invocations.
pub(super) fn stale_reads(operations: &[ClientOperation]) -> u64 {
    let keys: BTreeSet<u8> = operations.iter().map(|operation| operation.access.key).collect();
    let of_key = |key: u8| {
        let accesses = operations.iter().filter(|operation| operation.access.key == key);
        count_for_one_key(&accesses.collect::<Vec<_>>())
    };
    keys.into_iter().map(of_key).sum()
}

/// Counts the stale reads of one key. Times are event indices; within one event, a response
/// precedes the client's next invocation.
///
/// Of the writes that completed before a read began, only the one invoked last matters: if any of
/// them overwrote the read's value, that one did. A prefix maximum over the writes in order of
/// completion finds it by binary search.
fn count_for_one_key(operations: &[&ClientOperation]) -> u64 {
    // For each value, when its writes began and when they completed.
    let mut writes_of = BTreeMap::<_, Vec<(u32, u32)>>::new();
    // Completed writes, as response and invocation.
    let mut completed = Vec::new();
    // An update without a response may have written any value since this event.
    let mut unknown_from = u32::MAX;
    for operation in
        operations.iter().filter(|operation| !matches!(operation.end, OperationEnd::Failed(_)))
    {
        let action = operation.access.action;
        let begun = operation.asked.event;
        let ended = operation.answered().map(|at| at.event);
        if matches!(action, Action::Update(..)) && ended.is_none() {
            unknown_from = unknown_from.min(begun);
        } else if action.changes() {
            writes_of.entry(action.result()).or_default().push((begun, ended.unwrap_or(u32::MAX)));
            completed.extend(ended.map(|ended| (ended, begun)));
        }
    }

    completed.sort_unstable();
    // From here on, each entry has the latest invocation of any write completed by then.
    let mut latest = 0;
    for (_, begun) in &mut completed {
        latest = latest.max(*begun);
        *begun = latest;
    }

    let is_stale = |read: &ClientOperation| {
        let (Action::Read(value), Some(answered)) = (read.access.action, read.answered()) else {
            return false;
        };
        let before = completed.partition_point(|(ended, _)| *ended <= read.asked.event);
        let Some((_, overwritten)) = completed[..before].last() else { return false };
        let sources = writes_of.get(&value).into_iter().flatten();
        let mut sources = sources.filter(|(begun, _)| *begun < answered.event);
        // A value that nobody wrote is wrong, but not old.
        let was_current = value.is_none() || sources.clone().next().is_some();
        // A write that completes in the event of its invocation does not overwrite itself.
        was_current
            && answered.event < unknown_from
            && sources.all(|(begun, ended)| ended <= overwritten && begun < overwritten)
    };
    operations.iter().filter(|read| is_stale(read)).count() as u64
}
