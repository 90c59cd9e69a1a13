//! Judges transactions: which levels of isolation explain what clients saw, and if one does not,
//! the shortest cycle of transactions that each must be before the next.
//!
//! If versions are numbered, all dependencies between transactions are known (Adya, "Weak
//! Consistency", 1999). If not, an order of versions has to be searched for. The levels are defined
//! by Cerone, Bernardi and Gotsman, "A Framework for Transactional Consistency Models with Atomic
//! Visibility", 2015, and by Cerone and Gotsman, "Analysing Snapshot Isolation", 2016.

mod accesses;
mod dependencies;
mod graph;
mod history;
pub mod level;
mod order_search;
pub mod transaction;
pub mod verdict;
mod versions;
mod visibility;

use std::collections::BTreeMap;

use crate::operation::Outcome;
use crate::transactions::dependencies::Dependencies;
use crate::transactions::history::History;
use crate::transactions::level::Level;
use crate::transactions::order_search::{OutOfBudget, has_order};
use crate::transactions::transaction::{Transaction, VersionOrder, history_until};
use crate::transactions::verdict::{Verdict, Violation};
use crate::transactions::versions::Read;

/// A budget with which the search for an order of versions takes about a second at most.
pub const BUDGET: usize = 100_000_000;

/// Judges transactions by one level. The budget bounds the search for an order of versions. Without
/// lists and with numbered versions there is no search.
pub fn judge(
    transactions: &[Transaction],
    order: VersionOrder,
    level: Level,
    budget: usize,
) -> Verdict {
    match History::new(transactions, order) {
        Ok(history) => judge_level(&history, level, budget),
        Err(verdict) => verdict,
    }
}

/// Judges transactions by all levels. What breaks a level is the violation of all stronger ones,
/// too, even if these have shorter cycles.
pub fn judge_all(
    transactions: &[Transaction],
    order: VersionOrder,
    budget: usize,
) -> BTreeMap<Level, Verdict> {
    let history = match History::new(transactions, order) {
        Ok(history) => history,
        Err(verdict) => return Level::ALL.map(|level| (level, verdict.clone())).into(),
    };
    let mut verdicts: BTreeMap<Level, Verdict> = BTreeMap::new();
    for level in Level::ALL.into_iter().rev() {
        let weaker = level.implies().iter().filter_map(|weaker| verdicts.get(weaker));
        let broken = weaker.filter(|verdict| matches!(verdict, Verdict::Broken(_)));
        // The one that says most.
        let broken = broken
            .min_by_key(|verdict| matches!(verdict, Verdict::Broken(Violation::NoVersionOrder)));
        let broken = broken.cloned();
        let verdict = broken.unwrap_or_else(|| judge_level(&history, level, budget));
        verdicts.insert(level, verdict);
    }
    for level in Level::ALL {
        if verdicts[&level] == Verdict::Holds {
            verdicts.extend(level.implies().iter().map(|weaker| (*weaker, Verdict::Holds)));
        }
    }
    verdicts
}

/// The first response with which the level is broken, by its index in the order of events. Nothing
/// may be found before its writer was invoked.
pub fn first_illegal_response(
    transactions: &[Transaction],
    order: VersionOrder,
    level: Level,
) -> Option<u32> {
    let responses = transactions.iter().filter_map(|transaction| match transaction.outcome {
        Outcome::Ok(end) => Some(end),
        Outcome::Failed(_) | Outcome::Unknown => None,
    });
    let mut responses: Vec<u32> = responses.collect();
    responses.sort();
    let is_explained = |response: &u32| {
        let known = history_until(transactions, *response);
        !matches!(judge(&known, order, level, BUDGET), Verdict::Broken(_))
    };
    responses.get(responses.partition_point(is_explained)).copied()
}

/// The former name of [`first_illegal_response`].
#[deprecated(note = "renamed to `first_illegal_response`")]
pub fn first_unexplained(
    transactions: &[Transaction],
    order: VersionOrder,
    level: Level,
) -> Option<u32> {
    first_illegal_response(transactions, order, level)
}

fn judge_level(history: &History, level: Level, budget: usize) -> Verdict {
    let dependencies = Dependencies::new(history, level);
    if let Some(cycle) = dependencies.graph.shortest_cycle() {
        return Verdict::Broken(dependencies.violation(&cycle));
    }
    match level {
        Level::ReadCommitted => Verdict::Holds,
        Level::Causal | Level::ReadAtomic => match visibility::violation(history, level) {
            Some(violation) => Verdict::Broken(violation),
            // What transactions found of a list must also be versions of one list.
            None => judge_level(history, Level::ReadCommitted, budget),
        },
        _ => match has_order(history, level, &dependencies, budget) {
            Ok(true) => Verdict::Holds,
            Ok(false) => {
                let lost = lost_update(history).filter(|_| level != Level::Prefix);
                Verdict::Broken(lost.unwrap_or(Violation::NoVersionOrder))
            }
            Err(OutOfBudget) => Verdict::Undecided,
        },
    }
}

/// Two transactions that found the same version of a key and replaced it. All levels with an order
/// of versions but `Prefix` forbid it.
fn lost_update(history: &History) -> Option<Violation> {
    history.keys.iter().find_map(|versions| {
        let writes = |read: &&Read| versions.index_of(read.reader).is_some();
        let mut by_index: BTreeMap<usize, usize> = BTreeMap::new();
        versions.reads.iter().filter(writes).find_map(|read| {
            let other = by_index.insert(read.index, read.reader)?;
            let transactions = [other, read.reader];
            Some(Violation::LostUpdate { transactions, key: versions.key })
        })
    })
}
