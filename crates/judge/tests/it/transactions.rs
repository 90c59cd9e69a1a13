//! The judge of transactions against histories with published verdicts, against the definitions of
//! the levels, and against itself.

mod bounded;
mod cycles;
mod definition;
mod generate;
mod hermitage;

use std::assert_matches;
use std::collections::BTreeMap;

use proptest::prelude::*;
use serde_json::Value;
use splitbrain_judge::budget::Budget;
use splitbrain_judge::operation::Outcome;
use splitbrain_judge::transactions::level::Level;
use splitbrain_judge::transactions::transaction::{
    Access, Transaction, VersionOrder, history_until,
};
use splitbrain_judge::transactions::verdict::{Dependency, Reason, Verdict, Violation};
use splitbrain_judge::transactions::{
    BUDGET, Options, check_levels, first_illegal_response, judge, judge_all,
};
use splitbrain_testkit::corpus::Corpus;
use splitbrain_testkit::histories::read;
use splitbrain_testkit::property::{check, sample};

use crate::transactions::generate::{Plan, runs};

const NAMES: [(Level, &str); 10] = [
    (Level::StrictSerializable, "strict_serializable"),
    (Level::StrongSessionSerializable, "strong_session_serializable"),
    (Level::Serializable, "serializable"),
    (Level::StrongSnapshotIsolation, "strong_snapshot_isolation"),
    (Level::StrongSessionSnapshotIsolation, "strong_session_snapshot_isolation"),
    (Level::SnapshotIsolation, "snapshot_isolation"),
    (Level::Prefix, "prefix"),
    (Level::Causal, "causal"),
    (Level::ReadAtomic, "read_atomic"),
    (Level::ReadCommitted, "read_committed"),
];

/// Numbers for names, in the order in which they come up.
#[derive(Default)]
struct Numbers(BTreeMap<String, u32>);

impl Numbers {
    fn of(&mut self, name: &Value) -> u32 {
        let next = self.0.len() as u32;
        *self.0.entry(name.to_string()).or_insert(next)
    }
}

fn read_transactions(history: &Value) -> Vec<Transaction> {
    let (mut sessions, mut keys) = (Numbers::default(), Numbers::default());
    let initial = &history["initial"];
    let transactions = history["txns"].as_array().expect("transactions").iter();
    let read = transactions.map(|transaction| {
        let accesses = transaction["ops"].as_array().expect("accesses").iter();
        let accesses = accesses.map(|access| {
            let (key, value) = (keys.of(&access[1]), &access[2]);
            match (access[0].as_str().expect("a function"), value) {
                ("append", value) => Access::Append { key, element: value.as_i64().expect("one") },
                ("w", value) => Access::Write { key, version: value.as_i64().expect("one") },
                (_, Value::Array(list)) => {
                    let elements = list.iter().map(|element| element.as_i64().expect("one"));
                    Access::ReadList { key, elements: elements.collect() }
                }
                (_, value) => {
                    let first = access[1].as_str().map(|key| &initial[key]);
                    let version = if first == Some(value) { None } else { value.as_i64() };
                    Access::Read { key, version }
                }
            }
        });
        let accesses = accesses.collect();
        let place = |field: &str| transaction[field].as_u64().expect("a place") as u32;
        let outcome = match transaction["status"].as_str().expect("a status") {
            "ok" => Outcome::Ok(place("ret")),
            "fail" => Outcome::Failed(place("ret")),
            _ => Outcome::Unknown,
        };
        let session = sessions.of(&transaction["p"]);
        Transaction { session, accesses, asked: place("call"), outcome }
    });
    read.collect()
}

fn holds(verdict: &Verdict) -> Option<bool> {
    match verdict {
        Verdict::Holds => Some(true),
        Verdict::Broken(_) => Some(false),
        Verdict::Undecided => None,
    }
}

/// Checks the histories of a file at all levels, and returns the number of histories.
fn check_verdicts(file: &Value) -> usize {
    let mut wrong = Vec::new();
    let histories = file["histories"].as_array().expect("histories");
    for history in histories {
        let transactions = read_transactions(history);
        let all = judge_all(&transactions, VersionOrder::Unknown, BUDGET);
        let decisions = check_levels(&transactions, &Options::default(), &Budget::unlimited());
        for (level, name) in &NAMES {
            let of_all = &all[level];
            let expected = history["verdicts"][name].as_bool();
            let verdict = judge(&transactions, VersionOrder::Unknown, *level, BUDGET);
            let decided = Some(crate::bounded::culprit(&decisions[level]).is_none());
            if [holds(&verdict), holds(of_all), decided] != [expected; 3] {
                wrong.push(format!("{} {level:?}: {verdict:?}, {of_all:?}", history["name"]));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    histories.len()
}

#[test]
fn generated_histories_have_their_verdicts_at_all_levels() {
    assert_eq!(check_verdicts(&read("transactions_random.json")), 250);
}

#[test]
#[ignore = "needs SPLITBRAIN_CORPUS"]
fn published_histories_have_their_verdicts_at_all_levels() {
    let corpus = Corpus::open();
    assert_eq!(check_verdicts(&corpus.json("histories/transactions.json")), 46);
}

#[test]
fn each_anomaly_violates_the_levels_that_forbid_it() {
    let file = read("anomalies.json");
    assert_eq!(check_verdicts(&file), 22);
    for history in file["histories"].as_array().expect("histories") {
        let (name, transactions) = (&history["name"], read_transactions(history));
        for (level, key) in NAMES {
            let expected = definition::holds(&transactions, VersionOrder::Unknown, level);
            assert_eq!(history["verdicts"][key], expected, "{name}: {key}");
        }
        let verdict = judge(&transactions, VersionOrder::Unknown, Level::Serializable, BUDGET);
        let violation = verdict.broken().map(|violation| format!("{violation:?}"));
        let variant = violation.as_ref().and_then(|text| text.split([' ', '(']).next());
        assert_eq!(variant, history["violation"].as_str(), "{name}");
    }
}

/// Small runs of a database that breaks its promises now and then.
fn small_runs(has_lists: bool) -> impl Strategy<Value = Vec<Transaction>> {
    (2..=5_usize, 1..=3_u32, 1..=3_u32, 0..6_u32).prop_flat_map(
        move |(transactions, sessions, keys, lists)| {
            let lists = if has_lists { 1 + lists % keys } else { 0 };
            runs(Plan { transactions, sessions, keys, lists, is_correct: false })
        },
    )
}

/// A run of about so many transactions.
fn long_run(transactions: usize, lists: u32) -> Vec<Transaction> {
    sample(runs(Plan { transactions, sessions: 8, keys: 5, lists, is_correct: true }))
}

#[test]
fn write_skew_is_explained_by_what_both_missed() {
    let accesses = |found, written| {
        vec![Access::Read { key: found, version: None }, Access::Write { key: written, version: 1 }]
    };
    let first =
        Transaction { session: 1, accesses: accesses(8, 9), asked: 0, outcome: Outcome::Ok(2) };
    let second =
        Transaction { session: 2, accesses: accesses(9, 8), asked: 1, outcome: Outcome::Ok(3) };
    let verdicts = judge_all(&[first, second], VersionOrder::Numbered, BUDGET);
    assert_eq!(verdicts[&Level::StrongSnapshotIsolation], Verdict::Holds);
    let missed = |before, after, key| {
        let reason = Reason::ReadWrite { key, found: None, newer: 1 };
        Dependency { before, after, reason }
    };
    let cycle = Violation::Cycle(vec![missed(0, 1, 8), missed(1, 0, 9)]);
    assert_eq!(verdicts[&Level::Serializable], Verdict::Broken(cycle));
}

#[test]
fn a_small_budget_leaves_verdicts_open_but_never_wrong() {
    let mut undecided = 0;
    check(500, small_runs(false), |transactions| {
        for level in Level::ALL {
            let verdict = |budget| judge(&transactions, VersionOrder::Unknown, level, budget);
            match verdict(40) {
                Verdict::Undecided => undecided += 1,
                decided => assert_eq!(decided, verdict(BUDGET), "{level:?}"),
            }
        }
    });
    assert!(undecided > 100, "{undecided}");
}

#[test]
fn an_order_of_versions_is_found_for_long_runs() {
    for lists in [0, 3, 5] {
        let verdicts = judge_all(&long_run(300, lists), VersionOrder::Unknown, BUDGET);
        assert!(verdicts.values().all(|verdict| *verdict == Verdict::Holds), "{verdicts:?}");
    }
}

mod thorough {
    use super::*;

    #[test]
    fn verdicts_agree_with_the_definitions() {
        let (mut broken, mut holding) = ([0; Level::ALL.len()], [0; Level::ALL.len()]);
        for has_lists in [false, true] {
            check(600, small_runs(has_lists), |transactions| {
                for versions in [VersionOrder::Numbered, VersionOrder::Unknown] {
                    for (at, level) in Level::ALL.into_iter().enumerate() {
                        let expected = definition::holds(&transactions, versions, level);
                        let verdict = judge(&transactions, versions, level, BUDGET);
                        let case = || format!("{level:?} {versions:?} {verdict:?}");
                        assert_eq!(holds(&verdict), Some(expected), "{}", case());
                        *if expected { &mut holding[at] } else { &mut broken[at] } += 1;
                    }
                }
            });
        }
        let rarest = broken.iter().chain(&holding).min();
        assert!(rarest > Some(&50), "{broken:?} {holding:?}");
    }

    #[test]
    fn explanations_are_true_and_as_short_as_possible() {
        let mut lengths = BTreeMap::new();
        check(1_000, small_runs(false), |transactions| {
            for level in Level::ALL {
                let verdict = judge(&transactions, VersionOrder::Numbered, level, BUDGET);
                if let Verdict::Broken(Violation::Cycle(cycle)) = verdict {
                    let case = || format!("{level:?} {cycle:?}");
                    assert!(cycles::is_proof(&transactions, level, &cycle), "{}", case());
                    let shortest = cycles::shortest(&transactions, level);
                    assert_eq!(shortest, Some(cycle.len()), "{}", case());
                    *lengths.entry(cycle.len()).or_insert(0) += 1;
                }
            }
        });
        assert!(lengths.len() > 1, "all have the same length: {lengths:?}");
    }

    #[test]
    fn a_stronger_level_implies_the_weaker_ones() {
        for has_lists in [false, true] {
            check(1_000, small_runs(has_lists), |transactions| {
                let verdict = |level| judge(&transactions, VersionOrder::Unknown, level, BUDGET);
                for level in
                    Level::ALL.into_iter().filter(|level| verdict(*level) == Verdict::Holds)
                {
                    for weaker in level.implies() {
                        assert_eq!(verdict(*weaker), Verdict::Holds, "{level:?}");
                    }
                }
            });
        }
    }

    #[test]
    fn the_first_unexplained_answer_is_found() {
        check(500, small_runs(false), |transactions| {
            for level in Level::ALL {
                let answers =
                    transactions.iter().filter_map(|transaction| match transaction.outcome {
                        Outcome::Ok(end) => Some(end),
                        _ => None,
                    });
                let is_broken = |answer: &u32| {
                    let known = history_until(&transactions, *answer);
                    judge(&known, VersionOrder::Numbered, level, BUDGET) != Verdict::Holds
                };
                let first = answers.filter(is_broken).min();
                let found = first_illegal_response(&transactions, VersionOrder::Numbered, level);
                assert_eq!(found, first, "{level:?}");
            }
        });
    }

    #[test]
    fn one_stale_read_among_thousands_is_found() {
        let mut transactions = long_run(5_000, 0);
        let verdicts = judge_all(&transactions, VersionOrder::Numbered, BUDGET);
        assert!(verdicts.values().all(|verdict| *verdict == Verdict::Holds), "{verdicts:?}");
        transactions[4_000].accesses.insert(0, Access::Read { key: 0, version: None });
        let level = Level::StrictSerializable;
        let verdict = judge(&transactions, VersionOrder::Numbered, level, BUDGET);
        assert_matches!(verdict, Verdict::Broken(Violation::Cycle(cycle)) if cycle.len() == 2);
        let answer = first_illegal_response(&transactions, VersionOrder::Numbered, level);
        assert_eq!(answer.map(Outcome::Ok), Some(transactions[4_000].outcome));
    }
}
