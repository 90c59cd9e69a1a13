//! The general search, and the rule for locks, against trying every order.

use std::collections::BTreeMap;

use splitbrain_judge::locks::judge_locks;
use splitbrain_judge::object::{CasRegister, Lock, Object, Queue, Stack};
use splitbrain_judge::operation::{Operation, Outcome, history_until};
use splitbrain_judge::search;
use splitbrain_testkit::chance::Chance;

use crate::generated::{broken, histories};

/// Sessions that ask for anything and are answered anything. Some operations fail, some are never
/// answered.
fn generate<A>(chance: &mut Chance, mut action: impl FnMut(&mut Chance) -> A) -> Vec<Operation<A>> {
    let mut operations: Vec<Operation<A>> = Vec::new();
    let mut open = [None; 3];
    for place in 0..14 {
        let session = chance.between(0, 2) as usize;
        match open[session].take() {
            None => {
                open[session] = Some(operations.len());
                operations.push(Operation {
                    session: session as u32,
                    key: 0,
                    action: action(chance),
                    asked: place,
                    outcome: Outcome::Unknown,
                });
            }
            Some(at) => {
                operations[at].outcome = match chance.between(0, 9) {
                    0 => Outcome::Unknown,
                    1 => Outcome::Failed(place),
                    _ => Outcome::Ok(place),
                }
            }
        }
    }
    operations
}

/// Whether what is left of the history can happen in some order. `is_timed`: what ended before
/// something else began stands before it.
fn any_order<O: Object>(left: &[&Operation<O>], state: &O::State, is_timed: bool) -> bool {
    let has_answer = |operation: &Operation<O>| matches!(operation.outcome, Outcome::Ok(_));
    if !left.iter().any(|operation| has_answer(operation)) {
        return true;
    }
    (0..left.len()).any(|at| {
        let next = left[at];
        let must_wait = left.iter().any(|other| match other.outcome {
            Outcome::Ok(end) => end < next.asked && (is_timed || other.session == next.session),
            Outcome::Failed(_) | Outcome::Unknown => false,
        });
        let rest: Vec<_> =
            left.iter().copied().filter(|other| !std::ptr::eq(*other, next)).collect();
        !must_wait && O::apply(next, state).is_some_and(|state| any_order(&rest, &state, is_timed))
    })
}

fn has_order<O: Object>(operations: &[Operation<O>], is_timed: bool) -> bool {
    let can_happen = |operation: &&Operation<O>| !matches!(operation.outcome, Outcome::Failed(_));
    let left: Vec<_> = operations.iter().filter(can_happen).collect();
    any_order(&left, &O::State::default(), is_timed)
}

/// The operation with the first answer after which no order is left.
fn first_unexplained<O: Object>(operations: &[Operation<O>]) -> Option<usize> {
    let mut answers: Vec<(u32, usize)> = Vec::new();
    for (at, operation) in operations.iter().enumerate() {
        if let Outcome::Ok(place) = operation.outcome {
            answers.push((place, at));
        }
    }
    answers.sort_unstable();
    let is_broken =
        |(place, _): &(u32, usize)| !has_order(&history_until(operations, *place), true);
    answers.into_iter().find(is_broken).map(|(_, at)| at)
}

/// Compares the search with all orders; returns how many histories are linearizable.
fn compare<O: Object + std::fmt::Debug>(action: impl Fn(&mut Chance) -> O) -> u64 {
    let mut holding = 0;
    for seed in histories(5_000) {
        let operations = generate(&mut Chance::new(seed), &action);
        let linearizable = broken(&search::linearizable(&operations, &BTreeMap::new()));
        assert_eq!(linearizable, first_unexplained(&operations), "{seed}: {operations:#?}");
        // These histories know the future, so that some are explained only later.
        let sequential = broken(&search::sequential(&operations, &BTreeMap::new()));
        assert_eq!(sequential.is_none(), has_order(&operations, false), "{seed}: {operations:#?}");
        holding += u64::from(linearizable.is_none());
    }
    holding
}

#[test]
fn the_search_finds_an_order_of_any_object_if_there_is_one() {
    let item = |chance: &mut Chance| chance.between(1, 2) as i64;
    let found = |chance: &mut Chance| Some(chance.between(0, 2) as i64).filter(|item| *item > 0);
    let registers = compare(|chance| match chance.between(0, 2) {
        0 => CasRegister::Read(found(chance)),
        1 => CasRegister::Write(found(chance)),
        _ => CasRegister::CompareAndSet {
            from: found(chance),
            to: found(chance),
            succeeded: chance.one_in(2),
        },
    });
    let queues = compare(|chance| match chance.between(0, 1) {
        0 => Queue::Enqueue(item(chance)),
        _ => Queue::Dequeue(found(chance)),
    });
    let stacks = compare(|chance| match chance.between(0, 4) {
        0 | 1 => Stack::Push(item(chance)),
        2 | 3 => Stack::Pop(found(chance)),
        _ => Stack::Length(chance.between(0, 2) as usize),
    });
    assert!(registers.min(queues).min(stacks) > 100, "{registers}, {queues}, {stacks}");
}

/// Sessions acquire and release in turn, and go on only when they are answered.
#[test]
fn locks_break_where_the_general_search_says() {
    let mut holding = 0;
    for seed in histories(20_000) {
        let chance = &mut Chance::new(seed);
        let mut operations: Vec<Operation<Lock>> = Vec::new();
        let mut last: [Option<usize>; 3] = [None; 3];
        for place in 0..16 {
            let session = chance.between(0, 2) as usize;
            let last = &mut last[session];
            match last.map(|at| &mut operations[at]) {
                Some(Operation { outcome: outcome @ Outcome::Unknown, .. }) => {
                    if !chance.one_in(12) {
                        *outcome = Outcome::Ok(place);
                    }
                }
                previous => {
                    let has_lock = previous.is_some_and(|last| last.action == Lock::Acquire);
                    *last = Some(operations.len());
                    operations.push(Operation {
                        session: session as u32,
                        key: 0,
                        action: if has_lock { Lock::Release } else { Lock::Acquire },
                        asked: place,
                        outcome: Outcome::Unknown,
                    });
                }
            }
        }
        let found = broken(&judge_locks(&operations));
        let searched = broken(&search::linearizable(&operations, &BTreeMap::new()));
        assert_eq!(found, searched, "seed {seed}: {operations:#?}");
        holding += u32::from(found.is_none());
    }
    assert!(holding > 100, "{holding}");
}
