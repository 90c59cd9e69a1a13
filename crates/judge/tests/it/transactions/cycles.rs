//! The shortest cycle that breaks a level, by trying all: what the judge's explanations are held
//! against. Registers with numbered versions only.

use std::collections::BTreeSet;

use splitbrain_judge::operation::Outcome;
use splitbrain_judge::transactions::level::Level;
use splitbrain_judge::transactions::transaction::{Access, Transaction};
use splitbrain_judge::transactions::verdict::{Dependency, Reason};

/// Whether the dependencies are true, form a cycle, and break the level.
pub fn is_proof(transactions: &[Transaction], level: Level, cycle: &[Dependency]) -> bool {
    let next = cycle.iter().cycle().skip(1);
    let is_closed = cycle.iter().zip(next).all(|(one, next)| one.after == next.before);
    let all = dependencies(transactions);
    let are_true = cycle.iter().all(|dependency| all.contains(dependency));
    is_closed && are_true && breaks(level, &cycle.iter().map(|one| one.reason).collect::<Vec<_>>())
}

/// The length of the shortest cycle that breaks the level.
pub fn shortest(transactions: &[Transaction], level: Level) -> Option<usize> {
    let all = dependencies(transactions);
    (2..=transactions.len()).find(|length| {
        (0..transactions.len()).any(|first| extend(&all, level, *length, first, &mut Vec::new()))
    })
}

/// Whether the way can be closed to a cycle of this length that breaks the level.
fn extend(
    all: &[Dependency],
    level: Level,
    length: usize,
    first: usize,
    way: &mut Vec<Dependency>,
) -> bool {
    let last = way.last().map_or(first, |last| last.after);
    if way.len() == length {
        let reasons: Vec<Reason> = way.iter().map(|one| one.reason).collect();
        return last == first && breaks(level, &reasons);
    }
    all.iter().filter(|next| next.before == last).any(|next| {
        let is_new = way.iter().all(|one| one.after != next.after);
        way.push(*next);
        let found = is_new && extend(all, level, length, first, way);
        way.pop();
        found
    })
}

/// Whether a cycle of dependencies for these reasons contradicts the level.
fn breaks(level: Level, reasons: &[Reason]) -> bool {
    let is_rw = |reason: &Reason| matches!(reason, Reason::ReadWrite { .. });
    let is_seen = |reason: &Reason| matches!(reason, Reason::Session | Reason::WriteRead { .. });
    let demands = reasons.iter().all(|reason| match reason {
        Reason::Session => level.keeps_sessions(),
        Reason::RealTime => level.keeps_real_time(),
        _ => true,
    });
    let before = reasons.iter().cycle().skip(reasons.len() - 1);
    let mut pairs = before.zip(reasons);
    let stale = reasons.iter().filter(|reason| is_rw(reason)).count();
    let is_stale_read = stale == 1 && reasons.iter().all(|reason| is_rw(reason) || is_seen(reason));
    demands
        && match level {
            Level::StrictSerializable | Level::StrongSessionSerializable | Level::Serializable => {
                true
            }
            Level::StrongSnapshotIsolation
            | Level::StrongSessionSnapshotIsolation
            | Level::SnapshotIsolation => !pairs.any(|(one, next)| is_rw(one) && is_rw(next)),
            Level::Prefix => pairs.all(|(one, next)| !is_rw(next) || is_seen(one)),
            Level::Causal => stale == 0 || is_stale_read,
            Level::ReadAtomic => stale == 0 || is_stale_read && reasons.len() == 2,
            Level::ReadCommitted => stale == 0,
        }
}

/// All dependencies between all pairs of transactions that happened.
fn dependencies(transactions: &[Transaction]) -> Vec<Dependency> {
    let found: BTreeSet<i64> =
        transactions.iter().flat_map(reads).filter_map(|read| read.1).collect();
    let happened = |transaction: &Transaction| match transaction.outcome {
        Outcome::Ok(_) => true,
        Outcome::Failed(_) => false,
        Outcome::Unknown => writes(transaction).iter().any(|(_, version)| found.contains(version)),
    };
    let mut all = Vec::new();
    for (before, one) in transactions.iter().enumerate().filter(|(_, one)| happened(one)) {
        for (after, other) in transactions.iter().enumerate().filter(|(_, one)| happened(one)) {
            if before == after {
                continue;
            }
            let mut reasons = Vec::new();
            // A transaction that has timed out may commit after the client's next one.
            let has_ended = one.outcome != Outcome::Unknown;
            if has_ended && one.session == other.session && one.asked < other.asked {
                reasons.push(Reason::Session);
            }
            if matches!(one.outcome, Outcome::Ok(end) if end < other.asked) {
                reasons.push(Reason::RealTime);
            }
            for (key, newer) in writes(other) {
                let older =
                    writes(one).into_iter().filter(|(of, version)| *of == key && *version < newer);
                reasons.extend(older.map(|(_, older)| Reason::WriteWrite { key, older, newer }));
                let found =
                    reads(one).into_iter().filter(|(of, found)| *of == key && *found < Some(newer));
                reasons.extend(found.map(|(_, found)| Reason::ReadWrite { key, found, newer }));
            }
            for (key, version) in writes(one) {
                if reads(other).contains(&(key, Some(version))) {
                    reasons.push(Reason::WriteRead { key, version });
                }
            }
            all.extend(reasons.into_iter().map(|reason| Dependency { before, after, reason }));
        }
    }
    all
}

fn writes(transaction: &Transaction) -> Vec<(u32, i64)> {
    let writes = transaction.accesses.iter().filter_map(|access| match access {
        Access::Write { key, version } => Some((*key, *version)),
        _ => None,
    });
    writes.collect()
}

/// What an answered transaction found of others.
fn reads(transaction: &Transaction) -> Vec<(u32, Option<i64>)> {
    if !matches!(transaction.outcome, Outcome::Ok(_)) {
        return Vec::new();
    }
    let own: Vec<(u32, i64)> = writes(transaction);
    let reads = transaction.accesses.iter().filter_map(|access| match access {
        Access::Read { key, version } => Some((*key, *version)),
        _ => None,
    });
    reads
        .filter(|(key, version)| version.is_none_or(|found| !own.contains(&(*key, found))))
        .collect()
}
