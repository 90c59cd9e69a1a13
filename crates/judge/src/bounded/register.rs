//! Linearizability of a register with reads, writes and compare-and-set.

use std::collections::BTreeMap;

use crate::bounded::anomaly::Anomaly;
use crate::bounded::bisect::{Finding, Illegal, Responses};
use crate::bounded::decision::{Decision, Violated};
use crate::bounded::search::{Machine, number_actions, search};
use crate::bounded::session_order::{has_overlaps, without_overlaps};
use crate::budget::Budget;
use crate::hashing::Table;
use crate::object::CasRegister;
use crate::operation::{Action, Operation, Outcome, Value, history_until};
use crate::reads_from::History;
use crate::sequential::has_real_time_order;
use crate::verdict::{Break, Reason};
use crate::{first_unwritten_read, linearizable};

/// Stands for all values that no operation looks for.
const UNOBSERVED: u64 = 0;
const ANY: u64 = u64::MAX;

/// Checks whether the history of a register is linearizable. A delete is a write of `None`.
///
/// Reads and writes of distinct values take O(n log n) time. In other histories, a single pass
/// looks for values that were never written or had been replaced, and only then a search begins.
pub fn register(
    operations: &[Operation<CasRegister>],
    initial: Value,
    budget: &Budget,
) -> Decision {
    if !has_overlaps(operations) {
        return by_zones(operations, initial)
            .unwrap_or_else(|| by_search(operations, initial, budget));
    }
    // Zones know only real time, so they can convict this history, and acquit a stricter one.
    let responses = Responses::of(operations);
    responses.decide(|until| {
        let operations = history_until(operations, until);
        match by_zones(&operations, initial) {
            Some(Decision::Violated(Violated { operation, reason, .. })) => {
                let suspect = operations[operation].response().map(|index| responses.until(index));
                Finding::Illegal(Illegal { reason, explained: 0, suspect, is_proven: true })
            }
            Some(_)
                if by_zones(&without_overlaps(&operations), initial) == Some(Decision::Holds) =>
            {
                Finding::Legal
            }
            zones => zones
                .and_then(|_| by_precedence(&operations, |_| 0, &[(0, initial)].into(), budget))
                .unwrap_or_else(|| search_prefix(&operations, initial, &responses, budget)),
        }
    })
}

/// The history as reads and writes of `key`; `None` if a compare-and-set may have succeeded.
fn reads_and_writes(
    operations: &[Operation<CasRegister>],
    key: fn(&Operation<CasRegister>) -> u32,
) -> Option<Vec<Operation>> {
    let plain = operations.iter().map(|operation| {
        let action = match (operation.action, operation.outcome) {
            (CasRegister::Read(found), _) => Action::Read(found),
            (CasRegister::Write(value), _) => Action::Write(value),
            (CasRegister::CompareAndSet { to, .. }, Outcome::Failed(_)) => Action::Write(to),
            (CasRegister::CompareAndSet { .. }, _) => return None,
        };
        let Operation { session, asked, outcome, .. } = *operation;
        Some(Operation::new(session, key(operation), action, asked, outcome))
    });
    plain.collect()
}

/// Derives which operations must precede which, from sessions, real time and reads. That decides
/// nearly every history in which each read identifies its write.
pub(super) fn by_precedence(
    operations: &[Operation<CasRegister>],
    key: fn(&Operation<CasRegister>) -> u32,
    initial: &BTreeMap<u32, Value>,
    budget: &Budget,
) -> Option<Finding<Anomaly>> {
    let history = History::new(&reads_and_writes(operations, key)?, initial);
    if has_real_time_order(&history, budget)? {
        return Some(Finding::Legal);
    }
    let reason = Anomaly::Order(Reason::NoOrder);
    Some(Finding::Illegal(Illegal { reason, explained: 0, suspect: None, is_proven: true }))
}

/// Decides without a search if each read identifies its write.
fn by_zones(operations: &[Operation<CasRegister>], initial: Value) -> Option<Decision> {
    let plain = reads_and_writes(operations, |_| 0)?;
    let history = History::new(&plain, &BTreeMap::from([(0, initial)]));
    if history.is_ambiguous {
        return None;
    }
    let broken = linearizable::first_break(&history);
    Some(match broken.or_else(|| first_unwritten_read(&plain, &history)) {
        Some(Break { operation, reason }) => Decision::first(operation, Anomaly::Order(reason)),
        None => Decision::Holds,
    })
}

pub(super) fn by_search(
    operations: &[Operation<CasRegister>],
    initial: Value,
    budget: &Budget,
) -> Decision {
    let responses = Responses::of(operations);
    responses.decide(|until| {
        search_prefix(&history_until(operations, until), initial, &responses, budget)
    })
}

fn search_prefix(
    operations: &[Operation<CasRegister>],
    initial: Value,
    responses: &Responses,
    budget: &Budget,
) -> Finding<Anomaly> {
    // While it is pending, a comparison that fails in the end may have succeeded.
    let is_proven = !operations.iter().any(|it| RegisterAccess::of(it).differs_from.is_some());
    if let Some((index, reason)) = impossible_value(operations, initial) {
        let suspect = Some(responses.until(index));
        return Finding::Illegal(Illegal { reason, explained: 0, suspect, is_proven });
    }

    let mut observed = Table::default();
    for step in operations.iter().map(RegisterAccess::of) {
        for value in [step.expects, step.differs_from].into_iter().flatten() {
            let next = observed.len() as u64 + 1;
            observed.entry(value).or_insert(next);
        }
    }
    let number = |value: Value| observed.get(&value).copied().unwrap_or(UNOBSERVED);
    let (steps, calls) = number_actions(operations, |it| Some(RegisterAccess::of(it).map(number)));

    let mut needed_until = vec![if is_proven { 0 } else { u32::MAX }; observed.len() + 1];
    for call in &calls {
        if let Some(value) = steps[call.action as usize].expects {
            let until = &mut needed_until[value as usize];
            *until = call.response.unwrap_or(u32::MAX).max(*until);
        }
    }

    let finding = search(&mut Register { steps, needed_until }, &calls, number(initial), budget);
    finding.because(Anomaly::Order(Reason::NoOrder), is_proven)
}

/// What an operation requires of the register, and what it writes.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
struct RegisterAccess<V> {
    expects: Option<V>,
    differs_from: Option<V>,
    writes: Option<V>,
}

impl RegisterAccess<Value> {
    fn of(operation: &Operation<CasRegister>) -> RegisterAccess<Value> {
        let is_ok = matches!(operation.outcome, Outcome::Ok(_));
        let nothing = RegisterAccess::default();
        match operation.action {
            CasRegister::Read(found) => {
                RegisterAccess { expects: is_ok.then_some(found), ..nothing }
            }
            CasRegister::Write(value) => RegisterAccess { writes: Some(value), ..nothing },
            CasRegister::CompareAndSet { from, succeeded: false, .. } if is_ok => {
                RegisterAccess { differs_from: Some(from), ..nothing }
            }
            CasRegister::CompareAndSet { from, to, .. } => {
                RegisterAccess { expects: Some(from), writes: Some(to), ..nothing }
            }
        }
    }

    fn map(self, number: impl Fn(Value) -> u64 + Copy) -> RegisterAccess<u64> {
        RegisterAccess {
            expects: self.expects.map(number),
            differs_from: self.differs_from.map(number),
            writes: self.writes.map(number),
        }
    }
}

struct Register {
    steps: Vec<RegisterAccess<u64>>,
    /// By value: the index of the last response that may depend on it.
    needed_until: Vec<u32>,
}

impl Machine for Register {
    fn step(&mut self, action: u32, state: u64) -> Option<u64> {
        let RegisterAccess { expects, differs_from, writes } = self.steps[action as usize];
        let is_legal = expects.is_none_or(|value| value == state) && differs_from != Some(state);
        (is_legal || state == ANY).then(|| writes.unwrap_or(state))
    }

    fn only_reads(&self, action: u32) -> bool {
        let RegisterAccess { expects, writes, .. } = self.steps[action as usize];
        writes.is_none() || writes == expects
    }

    fn useful_until(&self, action: u32) -> u32 {
        self.steps[action as usize].writes.map_or(0, |value| self.needed_until[value as usize])
    }

    fn any_state(&self) -> Option<u64> {
        Some(ANY)
    }
}

/// A completed operation, and the value that the register held right after it.
#[derive(Clone, Copy)]
struct Witness {
    operation: usize,
    value: Value,
}

/// The first response with a value that the register cannot have held: no write of it had begun,
/// or all had completed before an operation on another value, which in turn completed before this
/// operation began.
fn impossible_value(
    operations: &[Operation<CasRegister>],
    initial: Value,
) -> Option<(u32, Anomaly)> {
    let end = |at: usize| operations[at].response().unwrap_or(u32::MAX);

    // By value: of the writes that have begun, the one that completes last.
    let mut writes: Table<Value, Option<usize>> = Table::from_iter([(initial, None)]);
    // The witness that was invoked last, and the last one with another value.
    let mut witnesses: [Option<Witness>; 2] = [None; 2];
    let mut replaced_by: Vec<Option<usize>> = Vec::with_capacity(operations.len());

    for (index, at) in Responses::of(operations).0 {
        while let Some(next) = operations.get(replaced_by.len()).filter(|it| it.asked < index) {
            let invoked = replaced_by.len();
            let RegisterAccess { expects, writes: written, .. } = RegisterAccess::of(next);
            let other = witnesses.iter().flatten().find(|other| Some(other.value) != expects);
            replaced_by.push(other.map(|other| other.operation));
            let has_effect = written != expects && !matches!(next.outcome, Outcome::Failed(_));
            if has_effect && let Some(value) = written {
                let last = writes.entry(value).or_default();
                *last = last.filter(|last| end(*last) > end(invoked)).or(Some(invoked));
            }
        }
        let step = RegisterAccess::of(&operations[at]);
        if let Some(value) = step.expects {
            let Some(write) = writes.get(&value).copied() else {
                let tried = |it: &Operation<CasRegister>| {
                    matches!(it.outcome, Outcome::Failed(_))
                        && it.action == CasRegister::Write(value)
                };
                let failed = operations[..replaced_by.len()].iter().rposition(tried);
                return Some((index, Anomaly::NoWriter { failed }));
            };
            let is_later = |by: &usize| write.is_none_or(|it| end(it) < operations[*by].asked);
            if let Some(by) = replaced_by.get(at).copied().flatten().filter(is_later) {
                return Some((index, Anomaly::Overwritten { write, by }));
            }
        }
        if let Some(value) = step.writes.or(step.expects) {
            let mut all = [witnesses[0], witnesses[1], Some(Witness { operation: at, value })];
            all.sort_by_key(|it| std::cmp::Reverse(it.map(|witness| witness.operation)));
            let newest = all[0].map(|witness| witness.value);
            witnesses = [all[0], all.into_iter().flatten().find(|it| Some(it.value) != newest)];
        }
    }
    None
}
