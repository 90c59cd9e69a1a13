//! Sets, counters and banks, with the verdicts that Jepsen's checkers define.

use splitbrain_judge::bounded::{
    Anomaly, Bank, BankRules, Counter, Decision, Set, SetLevel, bank, counter, set,
};
use splitbrain_judge::budget::Cause;
use splitbrain_judge::operation::{Operation, Outcome};

use crate::bounded::{Random, in_turn, simulate};

fn anomaly(decision: Decision) -> Option<(usize, Anomaly)> {
    assert_eq!(decision.open(), None);
    decision.violated().map(|violated| (violated.operation, violated.reason.clone()))
}

fn alone<A>(actions: impl IntoIterator<Item = A>) -> Vec<Operation<A>> {
    in_turn(actions.into_iter().map(|action| (0, action)))
}

#[test]
fn a_stale_read_of_a_set_is_no_loss() {
    let read = |elements: &[i64]| Set::Read(elements.to_vec());
    let both = |it: &[_]| {
        [SetLevel::NoLostElements, SetLevel::NoStaleReads].map(|level| anomaly(set(it, level)))
    };
    let missing = |at, is_lost| Some((at, Anomaly::Missing { element: 1, known_by: 0, is_lost }));
    assert_eq!(both(&alone([Set::Add(1), read(&[]), read(&[1])])), [None, missing(1, false)]);
    let lost = alone([Set::Add(1), read(&[]), read(&[1]), read(&[]), read(&[])]);
    assert_eq!(both(&lost), [missing(3, true), missing(1, false)]);

    let twice = Some((1, Anomaly::Duplicate { element: 1 }));
    assert_eq!(both(&alone([Set::Add(1), read(&[1, 1])])), [twice.clone(), twice]);
    let unexpected = Some((0, Anomaly::NeverAdded { element: 2, failed: None }));
    assert_eq!(both(&alone([read(&[2])])), [unexpected.clone(), unexpected]);
    let mut recovered = alone([Set::Add(1), read(&[1])]);
    recovered[0].outcome = Outcome::Failed(1);
    let failed = Some((1, Anomaly::NeverAdded { element: 1, failed: Some(0) }));
    assert_eq!(both(&recovered), [None, failed]);
}

#[test]
fn a_counter_is_read_within_its_bounds() {
    for (found, is_legal) in [(10, false), (11, true), (14, true), (17, true), (18, false)] {
        let mut operations =
            alone([3, 4, -2, 100].map(Counter::Add).into_iter().chain([Counter::Read(found)]));
        operations[1].outcome = Outcome::Unknown;
        operations[2].outcome = Outcome::Unknown;
        operations[3].outcome = Outcome::Failed(7);
        let expected = (!is_legal).then_some((4, Anomaly::OutOfBounds { lower: 11, upper: 17 }));
        assert_eq!(anomaly(counter(&operations, 10)), expected, "{found}");
    }
}

#[test]
fn linearizable_sets_and_counters_hold() {
    for seed in 0..50 {
        let sets = simulate(&mut Random(seed), [60, 5, 8], |random, state: &mut Vec<i64>| {
            let element = random.below(1_000) as i64;
            if element % 2 == 0 || state.contains(&element) {
                return Set::Read(state.clone());
            }
            state.push(element);
            Set::Add(element)
        });
        assert_eq!(set(&sets, SetLevel::NoStaleReads), Decision::Holds, "{seed}");
        assert_eq!(set(&sets, SetLevel::NoLostElements), Decision::Holds, "{seed}");
        let counters = simulate(&mut Random(seed), [60, 5, 8], |random, state: &mut i64| {
            let number = random.below(3) as i64 - 1;
            *state += number;
            if number == 0 { Counter::Read(*state) } else { Counter::Add(number) }
        });
        assert_eq!(counter(&counters, 0), Decision::Holds, "{seed}");
    }
}

#[test]
fn every_read_of_a_bank_has_the_total() {
    let rules = BankRules { total: 10, accounts: Some([0, 1].into()), allows_negative: false };
    let decide = |balances: [(u32, Option<i64>); 2], rules: &BankRules| {
        anomaly(bank(&alone([Bank::Transfer, Bank::Read(balances.into())]), rules)).map(|it| it.1)
    };
    let overdrawn = [(0, Some(11)), (1, Some(-1))];
    for (balances, expected) in [
        ([(0, Some(4)), (1, Some(6))], None),
        ([(0, Some(4)), (2, Some(6))], Some(Anomaly::UnknownAccount { account: 2 })),
        ([(0, Some(10)), (1, None)], Some(Anomaly::NoBalance { account: 1 })),
        ([(0, Some(4)), (1, Some(7))], Some(Anomaly::WrongTotal { found: 11, expected: 10 })),
        (overdrawn, Some(Anomaly::NegativeBalance { account: 1, balance: -1 })),
    ] {
        assert_eq!(decide(balances, &rules), expected);
    }
    assert_eq!(decide(overdrawn, &BankRules { allows_negative: true, ..rules }), None);
}

#[test]
fn a_history_without_a_read_is_not_a_pass() {
    let rules = BankRules { total: 0, accounts: None, allows_negative: false };
    for decision in [
        set(&alone([Set::Add(1)]), SetLevel::NoLostElements),
        counter(&alone([Counter::Add(1)]), 0),
        bank(&alone([Bank::Transfer]), &rules),
    ] {
        assert_eq!(decision.open().map(|open| open.cause), Some(Cause::NeverRead));
    }
}
