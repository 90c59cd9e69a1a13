//! The checks with a budget against trying every order, against the general search, and on long
//! histories with timeouts.

use std::cell::Cell;
use std::collections::BTreeMap;
use std::fmt::Debug;

use proptest::prelude::*;
use splitbrain_judge::bounded::{self, Anomaly, Decision, Releaser, Undecided};
use splitbrain_judge::budget::{Budget, Cause, Progress};
use splitbrain_judge::object::{CasRegister, Lock, Object, Queue, Stack, Text};
use splitbrain_judge::operation::{Action, Operation, Outcome, history_until};
use splitbrain_judge::{Level, Reason, Verdict, judge, judge_locks, search};
use splitbrain_testkit::property::check;

use crate::calls::{calls, ends};
use crate::objects::{first_unexplained, history};

/// The operation with the first illegal response. Nothing may be left open.
pub fn culprit<R: Debug>(decision: &Decision<R>) -> Option<usize> {
    assert_eq!(decision.open(), None, "{decision:?}");
    decision.violated().map(|violated| violated.operation)
}

/// Compares a check with trying every order, on histories of arbitrary results.
fn compare<O: Object + Debug>(
    action: impl Strategy<Value = O>,
    decide: impl Fn(&[Operation<O>], &Budget) -> Decision,
) {
    let (mut holding, mut failing) = (0, 0);
    let histories = calls(4, 9, (action, ends(6))).prop_map(|calls| history(&calls, 16));
    check(2_000, histories, |operations| {
        let found = culprit(&decide(&operations, &Budget::unlimited()));
        assert_eq!(found, first_unexplained(&operations));
        holding += u32::from(found.is_none());
        failing += u32::from(found.is_some());
    });
    assert!(holding >= 50 && failing > 50, "{holding} hold, {failing} fail");
}

/// A linear congruential generator, for histories that are too long to shrink.
pub struct Random(pub u64);

impl Random {
    pub fn below(&mut self, limit: usize) -> usize {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_041);
        (self.0 >> 33) as usize % limit
    }
}

/// A history in which each operation takes effect between its invocation and its response, by a
/// call of `apply`. One in `timeouts` gets no response, and half of those have no effect.
pub fn simulate<A, S: Clone + Default>(
    random: &mut Random,
    [count, clients, timeouts]: [usize; 3],
    mut apply: impl FnMut(&mut Random, &mut S) -> A,
) -> Vec<Operation<A>> {
    let (mut operations, mut state) = (Vec::new(), S::default());
    let mut sessions: Vec<u32> = (0..clients as u32).collect();
    // Each client's open operation: its invocation, then its action and whether it times out.
    let mut open: Vec<Option<(u32, Option<_>)>> = sessions.iter().map(|_| None).collect();
    let mut index = 0;
    while operations.len() < count {
        let client = random.below(clients);
        index += 1;
        open[client] = match open[client].take() {
            None => Some((index, None)),
            Some((invoked, None)) => {
                let times_out = random.below(timeouts) == 0;
                let action = match times_out && random.below(2) == 0 {
                    true => apply(random, &mut state.clone()),
                    false => apply(random, &mut state),
                };
                Some((invoked, Some((action, times_out))))
            }
            Some((invoked, Some((action, times_out)))) => {
                let outcome = if times_out { Outcome::Unknown } else { Outcome::Ok(index) };
                operations.push(Operation::new(sessions[client], 0, action, invoked, outcome));
                sessions[client] += clients as u32 * u32::from(times_out);
                None
            }
        };
    }
    for (pending, session) in open.into_iter().zip(sessions) {
        if let Some((invoked, Some((action, _)))) = pending {
            operations.push(Operation::new(session, 0, action, invoked, Outcome::Unknown));
        }
    }
    operations.sort_by_key(|operation| operation.asked);
    operations
}

/// Jepsen's register test. One in `lies` reads returns any value.
fn cas_history(seed: u64, shape: [usize; 3], lies: usize) -> Vec<Operation<CasRegister>> {
    simulate(&mut Random(seed), shape, |random, state: &mut Option<i64>| {
        let value = Some(random.below(5) as i64);
        match random.below(5) {
            0 | 1 if random.below(lies) == 0 => CasRegister::Read(value),
            0 | 1 => CasRegister::Read(*state),
            2 => {
                let from = std::mem::replace(state, value);
                CasRegister::CompareAndSet { from, to: value, succeeded: true }
            }
            _ => {
                *state = value;
                CasRegister::Write(value)
            }
        }
    })
}

/// Distinct elements. One in `lies` dequeues takes the second element, or none.
fn queue_history(seed: u64, shape: [usize; 3], lies: usize) -> Vec<Operation<Queue>> {
    let mut element = 0;
    simulate(&mut Random(seed), shape, |random, state: &mut Vec<i64>| {
        if random.below(2) == 0 {
            element += 1;
            state.push(element);
            return Queue::Enqueue(element);
        }
        let index = if random.below(lies) == 0 { 1 + 8 * random.below(2) } else { 0 };
        Queue::Dequeue((index < state.len()).then(|| state.remove(index)))
    })
}

#[test]
fn a_queue_of_distinct_elements_fails_where_the_general_search_says() {
    let mut holding = 0;
    for seed in 0..1_000 {
        let operations = queue_history(seed, [9, 2 + seed as usize % 3, 6], 2);
        let found = culprit(&bounded::queue(&operations, &Budget::unlimited()));
        let expected =
            crate::generated::broken(&search::linearizable(&operations, &BTreeMap::new()));
        assert_eq!(found, expected, "{seed}");
        holding += u32::from(found.is_none());
    }
    assert!((200..900).contains(&holding), "{holding}");
}

#[test]
fn longer_register_histories_fail_where_the_general_search_says() {
    let mut late = 0;
    for seed in 0..30 {
        let operations = cas_history(seed, [300, 3, 80], 30);
        let found = culprit(&bounded::register(&operations, None, &Budget::unlimited()));
        let expected =
            crate::generated::broken(&search::linearizable(&operations, &BTreeMap::new()));
        assert_eq!(found, expected, "{seed}");
        late += u32::from(found > Some(100));
    }
    assert!(late > 5, "{late}");
}

#[test]
fn long_histories_with_timeouts_take_linear_work_and_little_memory() {
    let budget = Budget::new(16 << 20, &|_| None);
    let mut operations = cas_history(1, [10_000, 10, 20], usize::MAX);
    let decide = |it: &[_]| budget.within(20_000_000, || bounded::register(it, None, &budget));
    assert_eq!(decide(&operations), Decision::Holds);
    let is_read = |it: &Operation<CasRegister>| it.action.only_reads() && it.response().is_some();
    let read = operations[..2_000].iter().rposition(is_read).expect("a read");
    for (value, expected) in [(None, "Overwritten"), (Some(99), "NoWriter")] {
        operations[read].action = CasRegister::Read(value);
        let decision = decide(&operations);
        assert_eq!(culprit(&decision), Some(read));
        assert!(format!("{decision:?}").contains(expected), "{decision:?}");
    }
    let operations = queue_history(1, [10_000, 10, 20], usize::MAX);
    assert_eq!(bounded::queue(&operations, &budget), Decision::Holds);
}

/// Each value has a writer, but one write that timed out would have to take effect twice.
#[test]
fn a_timed_out_write_takes_effect_only_once() {
    let (write, read) = (|it| CasRegister::Write(Some(it)), |it| CasRegister::Read(Some(it)));
    let mut operations = vec![Operation::new(1, 0, write(7), 0, Outcome::Unknown)];
    let filler = (0..200).map(|value| write(value % 3));
    let actions = [read(7)].into_iter().chain(filler).chain([read(7)]);
    for (action, index) in actions.zip((1..).step_by(2)) {
        operations.push(Operation::new(0, 0, action, index, Outcome::Ok(index + 1)));
    }
    let decision = bounded::register(&operations, None, &Budget::unlimited());
    assert_eq!(culprit(&decision), Some(202));
}

#[test]
fn more_than_64_operations_can_be_pending() {
    let mut operations = Vec::new();
    for session in 0..100 {
        let outcome = Outcome::Ok(1_000 + session);
        operations.push(Operation::new(session, 0, Lock::Acquire, session, outcome));
    }
    for (session, index) in (100..200).zip((200..).step_by(2)) {
        operations.push(Operation::new(session, 0, Lock::Release, index, Outcome::Ok(index + 1)));
    }
    let decide = |it: &[_]| culprit(&bounded::lock(it, Releaser::Anyone, &Budget::unlimited()));
    assert_eq!(decide(&operations), None);
    assert_eq!(decide(&operations[1..]), Some(198));
}

#[test]
fn a_check_that_is_stopped_says_why_and_how_far_it_came() {
    let operations = cas_history(2, [5_000, 10, 20], usize::MAX);
    let reported = Cell::new(Progress::default());
    let cancel = |progress: Progress| {
        reported.set(progress);
        (progress.done > 500).then_some(Cause::Canceled)
    };
    let decision = bounded::register(&operations, None, &Budget::new(usize::MAX, &cancel));
    let Decision::Undecided(Undecided { cause, explained: Some(last) }) = decision else {
        panic!("{decision:?}");
    };
    assert_eq!(cause, Cause::Canceled);
    let prefix = history_until(&operations, operations[last].response().expect("a response"));
    let responses = prefix.iter().filter(|it| it.response().is_some()).count();
    assert_eq!(responses, reported.get().done);

    let cause = |decision: Decision| decision.open().map(|open| open.cause);
    let small = Budget::new(1_000, &|_| None);
    assert_eq!(cause(bounded::register(&operations, None, &small)), Some(Cause::Memory));
    let budget = Budget::unlimited();
    let short = budget.within(1_000, || bounded::register(&operations, None, &budget));
    assert_eq!(cause(short), Some(Cause::Steps));
}

#[test]
fn a_value_from_nowhere_is_found_without_any_budget() {
    let mut operations = cas_history(3, [400, 5, 20], usize::MAX);
    operations.push(Operation::new(0, 0, CasRegister::Read(Some(99)), 9_000, Outcome::Ok(9_001)));
    let decision = bounded::register(&operations, None, &Budget::new(0, &|_| None));
    let violated = decision.violated().expect("a violation");
    assert_eq!(violated.operation, operations.len() - 1);
    assert_eq!(violated.earlier.map(|open| open.cause), Some(Cause::Memory));
}

pub fn in_turn<A>(actions: impl IntoIterator<Item = (u32, A)>) -> Vec<Operation<A>> {
    let operation =
        |((session, action), at)| Operation::new(session, 0, action, at, Outcome::Ok(at + 1));
    actions.into_iter().zip((0..).step_by(2)).map(operation).collect()
}

#[test]
fn a_release_needs_a_held_lock_and_with_owners_its_own() {
    use Lock::{Acquire, Release};
    let decide = |it: &[_], releaser| {
        let decision = bounded::lock(it, releaser, &Budget::unlimited());
        decision.violated().map(|violated| (violated.operation, violated.reason.clone()))
    };
    let free = in_turn([(0, Acquire), (0, Release), (1, Release)]);
    assert_eq!(decide(&free, Releaser::Anyone), Some((2, Anomaly::NotHeld)));
    assert_eq!(judge_locks(&free).broken().map(|broken| broken.operation), Some(2));
    let by_another = in_turn([(0, Acquire), (1, Release), (2, Acquire), (1, Acquire)]);
    let held = Anomaly::Order(Reason::HeldBy(2));
    assert_eq!(decide(&by_another, Releaser::Anyone), Some((3, held)));
    assert_eq!(decide(&by_another, Releaser::Owner), Some((1, Anomaly::NotHeld)));
}

/// Reads and writes of distinct values, or of `values` different ones. Some reads are stale.
fn levels_of(seed: u64, values: i64) -> (Vec<Operation>, BTreeMap<Level, Decision>) {
    let mut count = 0;
    let plain = simulate(&mut Random(seed), [12, 3, 10], |random, state: &mut Vec<i64>| {
        if random.below(2) == 0 {
            count += 1;
            state.push(count % values);
            return Action::Write(state.last().copied());
        }
        Action::Read(state.iter().rev().nth(random.below(3)).copied())
    });
    let swaps = plain.iter().map(|it| {
        let action = match it.action {
            Action::Write(value) => CasRegister::Write(value),
            action => CasRegister::Read(action.value()),
        };
        Operation::new(it.session, 0, action, it.asked, it.outcome)
    });
    let budget = Budget::unlimited();
    let linearizable = bounded::register(&swaps.collect::<Vec<_>>(), None, &budget);
    let levels = bounded::register_levels(&plain, &BTreeMap::new(), &linearizable, &budget);
    (plain, levels)
}

#[test]
fn the_levels_of_registers_are_those_without_a_budget() {
    let mut violated = 0;
    for seed in 0..200 {
        let (operations, levels) = levels_of(seed, if seed % 2 == 0 { 3 } else { 100 });
        let verdicts = judge(&operations, &BTreeMap::new());
        for (level, decision) in
            levels.iter().filter(|it| *verdicts.of(*it.0) != Verdict::NotDecided)
        {
            let expected = verdicts.of(*level).broken().map(|broken| broken.operation);
            assert_eq!(culprit(decision), expected, "{seed} {level:?}");
            violated += u32::from(expected.is_some());
        }
    }
    assert!(violated > 200, "{violated}");
}

#[test]
fn a_read_that_identifies_its_write_refutes_weak_levels_despite_repeated_values() {
    let pair = |count: i64| [Action::Write(Some(count % 2)), Action::Read(Some(count % 2))];
    let actions = (0..30).flat_map(pair).chain([Action::Read(None)]);
    let operations = in_turn(actions.map(|action| (0, action)));
    let open = Undecided { cause: Cause::Steps, explained: Some(59) };
    let (initial, budget) = (BTreeMap::new(), Budget::unlimited());
    let levels =
        bounded::register_levels(&operations, &initial, &Decision::Undecided(open), &budget);
    for level in [Level::Sequential, Level::Causal, Level::ReadYourWrites] {
        assert_eq!(culprit(&levels[&level]), Some(60), "{level:?}");
    }
    let open = levels[&Level::MonotonicReads].open().map(|open| open.cause);
    assert_eq!(open, Some(Cause::RepeatedValue { first: 0, second: 4 }));
}

mod thorough {
    use super::*;

    #[test]
    fn small_histories_fail_where_the_definition_says() {
        let found = || prop::option::weighted(0.67, 1..=2_i64);
        let swap = (found(), found(), prop::bool::weighted(0.8))
            .prop_map(|(from, to, succeeded)| CasRegister::CompareAndSet { from, to, succeeded });
        let (read, write) =
            (found().prop_map(CasRegister::Read), found().prop_map(CasRegister::Write));
        compare(prop_oneof![read, write, swap], |it, budget| bounded::register(it, None, budget));
        let enqueue = (1..=2_i64).prop_map(Queue::Enqueue);
        compare(prop_oneof![enqueue, found().prop_map(Queue::Dequeue)], bounded::queue);
        let (push, length) =
            ((1..=2_i64).prop_map(Stack::Push), (0..=2_usize).prop_map(Stack::Length));
        compare(prop_oneof![push, found().prop_map(Stack::Pop), length], bounded::stack);
        let text = || prop::sample::select(&["", "a", "b", "ab"][..]).prop_map(String::from);
        let (get, put) = (text().prop_map(Text::Get), text().prop_map(Text::Put));
        let texts = prop_oneof![get, put, text().prop_map(Text::Append)];
        compare(texts, |it, budget| bounded::text(it, "", budget));
        let locks = prop_oneof![Just(Lock::Acquire), Just(Lock::Release)];
        compare(locks, |it, budget| bounded::lock(it, Releaser::Owner, budget));
    }
}
