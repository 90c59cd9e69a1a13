//! The check of all levels within a budget: repeated and initial values, the first illegal
//! response, and long histories with timeouts.

use std::assert_matches;
use std::collections::BTreeMap;

use splitbrain_judge::bounded::Decision;
use splitbrain_judge::budget::{Budget, Cause};
use splitbrain_judge::operation::Outcome;
use splitbrain_judge::transactions::transaction::history_until;
use splitbrain_judge::transactions::{
    Access, Level, Options, Transaction, VersionOrder, Violation, check_levels,
};
use splitbrain_testkit::property::check;

use crate::bounded::{Random, culprit, in_turn, simulate};
use crate::transactions::{definition, small_runs};

fn levels(transactions: &[Transaction]) -> BTreeMap<Level, Decision<Violation>> {
    check_levels(transactions, &Options::default(), &Budget::unlimited())
}

fn transactions(operations: Vec<splitbrain_judge::Operation<Vec<Access>>>) -> Vec<Transaction> {
    let transactions = operations.into_iter().map(|it| Transaction {
        session: it.session,
        accesses: it.action,
        asked: it.asked,
        outcome: it.outcome,
    });
    transactions.collect()
}

fn read(version: Option<i64>) -> Access {
    Access::Read { key: 0, version }
}

fn write(version: i64) -> Access {
    Access::Write { key: 0, version }
}

/// Elle's workloads on four keys at a time, from a strictly serializable database. `value` makes
/// the value of a key's nth write.
fn long_run(count: usize, is_list: bool, value: impl Fn(usize) -> i64) -> Vec<Transaction> {
    let mut writes = [0; 4];
    let apply = |random: &mut Random, state: &mut BTreeMap<u32, Vec<i64>>| {
        let accesses = (0..=random.below(4)).map(|_| {
            let slot = random.below(4);
            let key = (4 * (writes[slot] / 24) + slot) as u32;
            let versions = state.entry(key).or_default();
            if random.below(2) == 0 {
                return match is_list {
                    true => Access::ReadList { key, elements: versions.clone() },
                    false => Access::Read { key, version: versions.last().copied() },
                };
            }
            writes[slot] += 1;
            let version = value(writes[slot]);
            versions.push(version);
            if is_list {
                Access::Append { key, element: version }
            } else {
                Access::Write { key, version }
            }
        });
        accesses.collect()
    };
    transactions(simulate(&mut Random(1), [count, 8, 20], apply))
}

#[test]
fn the_first_illegal_response_is_the_one_that_the_definitions_give() {
    for has_lists in [false, true] {
        check(150, small_runs(has_lists), |transactions| {
            let mut responses: Vec<(u32, usize)> = Vec::new();
            for (at, transaction) in transactions.iter().enumerate() {
                responses.extend(transaction.response().map(|index| (index, at)));
            }
            responses.sort_unstable();
            for (level, decision) in levels(&transactions) {
                let first = responses.iter().find(|(index, _)| {
                    let prefix = history_until(&transactions, *index);
                    !definition::holds(&prefix, VersionOrder::Unknown, level)
                });
                assert_eq!(culprit(&decision), first.map(|(_, at)| *at), "{level:?}");
            }
        });
    }
}

#[test]
fn repeated_values_have_the_verdicts_of_the_definitions() {
    let mut counts = [0; 2];
    check(300, small_runs(false), |mut transactions| {
        for access in transactions.iter_mut().flat_map(|it| &mut it.accesses) {
            if let Access::Write { version, .. } | Access::Read { version: Some(version), .. } =
                access
            {
                *version %= 2;
            }
        }
        // The definitions of these two take every writer of a value for the one that was read.
        let is_defined = |level: &Level| !matches!(level, Level::Causal | Level::ReadAtomic);
        for (level, decision) in levels(&transactions).iter().filter(|it| is_defined(it.0)) {
            let expected = definition::holds(&transactions, VersionOrder::Unknown, *level);
            assert_eq!(culprit(decision).is_none(), expected, "{level:?}");
            counts[usize::from(expected)] += 1;
        }
    });
    assert!(counts.iter().all(|count| *count > 100), "{counts:?}");
}

#[test]
fn many_repeated_values_leave_only_the_weaker_levels_open() {
    for is_list in [false, true] {
        let mut run = long_run(150, is_list, |count| count as i64 % 3);
        assert!(levels(&run).values().all(|decision| *decision == Decision::Holds));
        let stale =
            if is_list { Access::ReadList { key: 0, elements: Vec::new() } } else { read(None) };
        let (accesses, outcome) = (vec![stale], Outcome::Ok(90_001));
        run.push(Transaction { session: 90_000, accesses, asked: 90_000, outcome });
        let levels = levels(&run);
        assert_eq!(culprit(&levels[&Level::StrictSerializable]), Some(run.len() - 1));
        let open = levels[&Level::Serializable].open().expect("undecided");
        assert!(matches!(open.cause, Cause::RepeatedValue { .. }) && open.explained.is_some());
    }
}

#[test]
fn an_initial_value_can_be_read_and_written_again() {
    let mut options = Options::default();
    options.initial.insert(0, 0);
    let decide = |accesses: &[Access]| {
        let run = transactions(in_turn(accesses.iter().map(|access| (0, vec![access.clone()]))));
        culprit(&check_levels(&run, &options, &Budget::unlimited())[&Level::StrictSerializable])
    };
    assert_eq!(decide(&[read(Some(0)), write(1), write(0), read(Some(0))]), None);
    assert_eq!(decide(&[read(Some(0)), write(1), read(Some(0)), write(0)]), Some(2));
}

#[test]
fn a_read_of_a_later_write_violates_only_real_time() {
    let run = transactions(in_turn([(0, vec![read(Some(1))]), (1, vec![write(1)])]));
    let timed = levels(&run);
    let violated = timed[&Level::StrictSerializable].violated().expect("a violation");
    assert_matches!((violated.operation, &violated.reason), (0, Violation::Cycle(_)));
    assert_eq!(timed[&Level::StrongSessionSerializable], Decision::Holds);

    let options = Options { has_real_time: false, ..Options::default() };
    for (level, decision) in check_levels(&run, &options, &Budget::unlimited()) {
        let expected = level.keeps_real_time().then_some(Cause::NoRealTime);
        assert_eq!((decision.violated(), decision.open().map(|it| it.cause)), (None, expected));
    }
}

#[test]
fn a_history_that_does_not_fit_is_undecided() {
    let run = long_run(200, true, |count| count as i64);
    let levels = check_levels(&run, &Options::default(), &Budget::new(10_000, &|_| None));
    assert!(levels.values().all(|it| it.open().is_some_and(|open| open.cause == Cause::Memory)));
}

mod thorough {
    use super::*;

    #[test]
    fn the_first_of_two_faults_is_found_in_a_long_history_with_timeouts() {
        for is_list in [false, true] {
            let mut run = long_run(2_500, is_list, |count| count as i64);
            let budget = Budget::new(32 << 20, &|_| None);
            let decide = |run: &[Transaction]| check_levels(run, &Options::default(), &budget);
            assert!(decide(&run).values().all(|decision| *decision == Decision::Holds));
            // A session that has just begun need not have seen anything.
            let is_late_in_session = |at: &usize| {
                let earlier = run[..*at].iter().filter(|it| it.session == run[*at].session);
                earlier.count() > 10 && run[*at].response().is_some()
            };
            let faults = [1_500, 2_400].map(|from| (from..).find(is_late_in_session));
            for at in faults.into_iter().flatten() {
                run[at].accesses.push(if is_list {
                    Access::ReadList { key: 0, elements: Vec::new() }
                } else {
                    read(None)
                });
            }
            let levels = decide(&run);
            assert_eq!(culprit(&levels[&Level::StrictSerializable]), faults[0]);
            assert_eq!(culprit(&levels[&Level::Causal]), faults[0]);
            assert_eq!(levels[&Level::ReadCommitted], Decision::Holds);
        }
    }
}
