//! The general search, and the rule for locks, against trying every order.

use std::collections::BTreeMap;
use std::fmt::Debug;

use proptest::prelude::*;
use splitbrain_judge::locks::judge_locks;
use splitbrain_judge::object::{CasRegister, Lock, Object, Queue, Stack};
use splitbrain_judge::operation::{Operation, Outcome, history_until};
use splitbrain_judge::search;
use splitbrain_testkit::property::check;

use crate::calls::{Call, End, Event, calls, ends, events};
use crate::generated::broken;

/// The history of the first `length` events; later responses are missing from it.
pub fn history<A: Clone>(calls: &[Call<(A, End)>], length: usize) -> Vec<Operation<A>> {
    let mut operations: Vec<Operation<A>> = Vec::new();
    for (index, event) in events(calls).take(length) {
        match event {
            Event::Invocation(at) => operations.push(Operation {
                session: calls[at].session,
                key: 0,
                action: calls[at].what.0.clone(),
                asked: index,
                outcome: Outcome::Unknown,
            }),
            Event::Response(at) => operations[at].outcome = calls[at].what.1.at(index),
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
pub fn first_unexplained<O: Object>(operations: &[Operation<O>]) -> Option<usize> {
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
fn compare<O: Object + Clone + Debug>(action: impl Strategy<Value = O>) -> u64 {
    let mut holding = 0;
    let histories = calls(3, 9, (action, ends(10))).prop_map(|calls| history(&calls, 14));
    check(5_000, histories, |operations| {
        let linearizable = broken(&search::linearizable(&operations, &BTreeMap::new()));
        assert_eq!(linearizable, first_unexplained(&operations));
        // These histories know the future, so that some are explained only later.
        let sequential = broken(&search::sequential(&operations, &BTreeMap::new()));
        assert_eq!(sequential.is_none(), has_order(&operations, false));
        holding += u64::from(linearizable.is_none());
    });
    holding
}

mod thorough {
    use super::*;

    #[test]
    fn the_search_finds_an_order_of_any_object_if_there_is_one() {
        let found = || prop::option::weighted(0.67, 1..=2_i64);
        let swap = (found(), found(), any::<bool>())
            .prop_map(|(from, to, succeeded)| CasRegister::CompareAndSet { from, to, succeeded });
        let registers = compare(prop_oneof![
            found().prop_map(CasRegister::Read),
            found().prop_map(CasRegister::Write),
            swap,
        ]);
        let queues = compare(prop_oneof![
            (1..=2_i64).prop_map(Queue::Enqueue),
            found().prop_map(Queue::Dequeue)
        ]);
        let stacks = compare(prop_oneof![
            2 => (1..=2_i64).prop_map(Stack::Push),
            2 => found().prop_map(Stack::Pop),
            1 => (0..=2_usize).prop_map(Stack::Length),
        ]);
        assert!(registers.min(queues).min(stacks) > 100, "{registers}, {queues}, {stacks}");
    }

    /// Sessions acquire and release in turn, and go on only when they are answered.
    #[test]
    fn locks_break_where_the_general_search_says() {
        let mut holding = 0;
        let histories = calls(3, 10, Just((Lock::Acquire, End::Ok))).prop_map(|mut calls| {
            let mut has_lock = [false; 3];
            for call in &mut calls {
                let has_lock = &mut has_lock[call.session as usize];
                call.what.0 = if *has_lock { Lock::Release } else { Lock::Acquire };
                *has_lock = !*has_lock;
            }
            history(&calls, 16)
        });
        check(20_000, histories, |operations| {
            let found = broken(&judge_locks(&operations));
            let searched = broken(&search::linearizable(&operations, &BTreeMap::new()));
            assert_eq!(found, searched);
            holding += u32::from(found.is_none());
        });
        assert!(holding > 100, "{holding}");
    }
}
