//! `txn-list-append` and `txn-rw-register`: the transactions satisfy each consistency model.

use splitbrain_judge::transactions::read_uncommitted::judge_read_uncommitted;
use splitbrain_judge::transactions::transaction::history_until;
use splitbrain_judge::transactions::verdict::{Dependency, Reason};
use splitbrain_judge::transactions::{
    self as judge, Access, BUDGET, Level, Transaction, VersionOrder, Violation as Anomaly,
};

use crate::call::{Call, MicroOp};
use crate::check::worst;
use crate::history::{Operation, violation};
use crate::options::{Consistency, Options, Workload};
use crate::report::{Verdict, ViolationKind};
use crate::response::Reply;

/// The transactions before an illegal response that are shown if no single cycle explains it.
const CONTEXT: usize = 6;
/// As many as a key has by default.
const WRITERS_MAX: usize = 16;

pub fn check(operations: &[Operation], options: &Options, remarks: &mut Vec<String>) -> Verdict {
    let history: Vec<Transaction> = operations.iter().map(transaction).collect();
    let models = &options.consistency_models;
    if options.workload == Workload::TxnRwRegister && models.iter().all(|it| level(*it).is_none()) {
        remarks.push(
            "Registers reveal the order of two writes only if a transaction reads the first and makes the second. Other dirty writes (G0) go unnoticed."
                .into(),
        );
    }
    worst(models.iter().map(|&model| {
        let (verdict, length) = match level(model) {
            Some(level) => judge_prefixes(&history, level),
            None => (judge_read_uncommitted(&history), history.len()),
        };
        let anomaly = match verdict {
            judge::Verdict::Holds if model == Consistency::MonotonicAtomicView => {
                return atomic_view(&history);
            }
            judge::Verdict::Holds => return Verdict::Holds,
            judge::Verdict::Broken(anomaly) => anomaly,
            judge::Verdict::Undecided => {
                return Verdict::Undecided(format!(
                    "The check of {model} reached its limit. Lower --rate or --time-limit."
                ));
            }
        };
        let (text, involved) = match (&anomaly, level(model)) {
            (Anomaly::NoVersionOrder, Some(level)) => {
                no_order(operations, &history[..length], level)
            }
            _ => with_writers(explain(&anomaly, operations), &anomaly, operations),
        };
        let summary = format!("The transactions are not {model}. {text}");
        let evidence = involved.into_iter().map(|at| &operations[at]);
        Verdict::Violated(violation(ViolationKind::IsolationAnomaly, summary, evidence))
    }))
}

/// Monotonic atomic view lies between read committed, which holds, and read atomic.
fn atomic_view(history: &[Transaction]) -> Verdict {
    match judge_prefixes(history, Level::ReadAtomic).0 {
        judge::Verdict::Holds => Verdict::Holds,
        _ => Verdict::Undecided(
            "The transactions are read-committed, but monotonic-atomic-view is confirmed \
             only if they are read-atomic too."
                .into(),
        ),
    }
}

/// Returns the judge's level; read uncommitted has a check of its own.
fn level(model: Consistency) -> Option<Level> {
    match model {
        Consistency::MonotonicAtomicView => Some(Level::ReadCommitted),
        _ => Level::ALL.into_iter().find(|level| level.names().contains(&model.name())),
    }
}

fn transaction(operation: &Operation) -> Transaction {
    let steps = if let Call::Txn(steps) = &operation.call { &steps[..] } else { &[] };
    let found = if let Some(Reply::Txn(found)) = operation.reply() { &found[..] } else { &[] };
    let accesses = steps.iter().enumerate().filter_map(|(at, step)| {
        Some(match *step {
            MicroOp::Read { key } => Access::Read { key, version: found.get(at)?.first().copied() },
            MicroOp::ReadList { key } => Access::ReadList { key, elements: found.get(at)?.clone() },
            MicroOp::Write { key, value } => Access::Write { key, version: value },
            MicroOp::Append { key, value } => Access::Append { key, element: value },
        })
    });
    Transaction {
        session: operation.session,
        accesses: accesses.collect(),
        asked: operation.invoked.index,
        outcome: operation.judged_outcome(),
    }
}

/// Judges growing prefixes, because finding the shortest of many cycles takes quadratic time.
/// Returns the verdict and the length of the prefix that has it.
fn judge_prefixes(history: &[Transaction], level: Level) -> (judge::Verdict, usize) {
    let mut length = 64;
    while let Some(next) = history.get(length) {
        let prefix = history_until(history, next.invocation() - 1);
        let verdict = judge::judge(&prefix, VersionOrder::Unknown, level, BUDGET);
        if matches!(verdict, judge::Verdict::Broken(_)) {
            return (verdict, length);
        }
        length *= 4;
    }
    (judge::judge(history, VersionOrder::Unknown, level, BUDGET), history.len())
}

fn no_order(all: &[Operation], history: &[Transaction], level: Level) -> (String, Vec<usize>) {
    let response = judge::first_illegal_response(history, VersionOrder::Unknown, level);
    let Some(illegal) = all.iter().position(|it| Some(it.end().index) == response) else {
        return explain(&Anomaly::NoVersionOrder, all);
    };
    let keys = |at: usize| all[at].call.keys();
    let own_keys = keys(illegal);
    let is_relevant = |at: &usize| {
        let is_before = *at != illegal && all[*at].invoked < all[illegal].end();
        is_before && !all[*at].has_failed() && keys(*at).iter().any(|key| own_keys.contains(key))
    };
    let context = (0..history.len()).rev().filter(is_relevant).take(CONTEXT);
    let text = format!(
        "No order of the writes explains what {} read. The latest transactions on its keys:",
        all[illegal].label()
    );
    (text, context.chain([illegal]).collect())
}

/// Adds the writers of the values that were read, where an anomaly names only the readers.
fn with_writers(
    (mut text, mut involved): (String, Vec<usize>),
    anomaly: &Anomaly,
    all: &[Operation],
) -> (String, Vec<usize>) {
    let (key, values) = match *anomaly {
        Anomaly::RepeatedElement { key, element, .. } => (key, vec![element]),
        Anomaly::OwnWrites { key, .. }
        | Anomaly::DifferentLists { key, .. }
        | Anomaly::LostUpdate { key, .. } => {
            (key, involved.iter().flat_map(|at| values_read(&all[*at], key)).collect())
        }
        _ => return (text, involved),
    };
    let writers = all.iter().enumerate().rev().filter_map(|(at, operation)| {
        let Call::Txn(steps) = &operation.call else { return None };
        let own = steps.iter().map(|step| step.parts()).filter(|step| step.1 == key);
        Some((at, own.filter_map(|step| step.2).find(|value| values.contains(value))?))
    });
    let writers: Vec<_> =
        writers.filter(|(at, _)| !involved.contains(at)).take(WRITERS_MAX).collect();
    for (at, value) in writers.into_iter().rev() {
        text += &format!(" {} wrote the {value}.", all[at].label());
        involved.push(at);
    }
    (text, involved)
}

fn values_read(operation: &Operation, key: u32) -> Vec<i64> {
    let Some(Reply::Txn(found)) = operation.reply() else { return Vec::new() };
    let steps = operation.call.keys().into_iter().zip(found);
    steps.filter(|(of, _)| *of == key).flat_map(|(_, values)| values).copied().collect()
}

/// Returns the anomaly in words, and the transactions that it involves.
fn explain(anomaly: &Anomaly, all: &[Operation]) -> (String, Vec<usize>) {
    let name = |at: usize| all[at].label();
    match *anomaly {
        Anomaly::NeverWritten { reader, key, version } => {
            let text =
                format!("{} read {version} in key {key}, which nobody had written.", name(reader));
            (text, vec![reader])
        }
        Anomaly::AbortedRead { reader, writer, key, version } => {
            let read = format!("{} read {version} in key {key}", name(reader));
            (
                format!("Aborted read (G1a): {read}, but {} failed.", name(writer)),
                vec![reader, writer],
            )
        }
        Anomaly::IntermediateRead { reader, writer, key, .. } => {
            let (one, other) = (name(reader), name(writer));
            let text = format!(
                "Intermediate read (G1b): {one} saw the writes of {other} to key {key} only in part, or out of order."
            );
            (text, vec![reader, writer])
        }
        Anomaly::OwnWrites { reader, key } => {
            let text =
                format!("What {} read in key {key} contradicts its own writes.", name(reader));
            (text, vec![reader])
        }
        Anomaly::RepeatedElement { reader, key, element } => {
            (format!("{} read {element} twice in key {key}.", name(reader)), vec![reader])
        }
        Anomaly::DifferentLists { readers, key } => {
            let [one, other] = readers.map(name);
            let text = format!(
                "{one} and {other} read key {key}, and neither list is a prefix of the other."
            );
            (text, readers.to_vec())
        }
        Anomaly::LostUpdate { transactions, key } => {
            let [one, other] = transactions.map(name);
            let text = format!(
                "Lost update: {one} and {other} read the same value of key {key}, and both wrote it."
            );
            (text, transactions.to_vec())
        }
        Anomaly::Cycle(ref cycle) => {
            let steps: Vec<String> = cycle.iter().map(|step| dependency(step, all)).collect();
            let involved = cycle.iter().flat_map(|step| match step.reason {
                Reason::Overwritten { reader, .. } => [step.before, reader],
                _ => [step.before, step.after],
            });
            (format!("They form a cycle: {}.", steps.join("; ")), involved.collect())
        }
        Anomaly::NoVersionOrder => {
            ("No order of the writes explains all reads.".into(), Vec::new())
        }
    }
}

fn dependency(step: &Dependency, all: &[Operation]) -> String {
    let (before, after) = (all[step.before].label(), all[step.after].label());
    match step.reason {
        Reason::WriteWrite { key, older, newer } => {
            format!("{before} wrote {older} to key {key} before {after} wrote {newer}")
        }
        Reason::WriteRead { key, version } => {
            format!("{before} wrote {version} to key {key}, which {after} read")
        }
        Reason::ReadWrite { key, newer, .. } => {
            format!("{before} read key {key} without the {newer} that {after} wrote")
        }
        Reason::Session | Reason::RealTime => format!("{before} completed before {after} began"),
        Reason::Overwritten { reader, key, older, newer } => {
            let reader = all[reader].label();
            format!(
                "{reader} had seen the {older} of {before} in key {key}, yet read the {newer} of {after}"
            )
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn models_and_the_judge_s_levels_have_the_same_names() {
        let without = Consistency::ALL.iter().filter(|model| level(**model).is_none());
        assert!(without.eq([&Consistency::ReadUncommitted]));
        for one in Level::ALL {
            assert_eq!(one.name().parse().map(level), Ok(Some(one)));
        }
    }
}
