//! Checks histories of transactions against isolation levels. A violation is usually a shortest
//! cycle of dependencies between transactions.
//!
//! If versions are numbered, all dependencies between transactions are known (Adya, "Weak
//! Consistency", 1999). If not, the checker searches for a version order. The levels are defined by
//! Cerone, Bernardi and Gotsman, "A Framework for Transactional Consistency Models with Atomic
//! Visibility", 2015, and by Cerone and Gotsman, "Analysing Snapshot Isolation", 2016.
//!
//! [`check_levels`] is for the histories of real systems: it takes a budget of time and memory,
//! allows repeated values, and finds the first illegal response.
//!
//! Write skew is allowed by snapshot isolation, but is not serializable:
//!
//! ```
//! use splitbrain_judge::Outcome;
//! use splitbrain_judge::transactions::{
//!     Access, BUDGET, Level, Transaction, Verdict, VersionOrder, Violation, judge_all,
//! };
//!
//! // Two concurrent transactions each read the key that the other one writes.
//! let history = [0, 1].map(|own| Transaction {
//!     session: own,
//!     accesses: vec![
//!         Access::Read { key: 1 - own, version: None },
//!         Access::Write { key: own, version: 1 },
//!     ],
//!     asked: own,
//!     outcome: Outcome::Ok(2 + own),
//! });
//! let verdicts = judge_all(&history, VersionOrder::Numbered, BUDGET);
//! assert_eq!(verdicts[&Level::SnapshotIsolation], Verdict::Holds);
//! assert!(matches!(verdicts[&Level::Serializable], Verdict::Broken(Violation::Cycle(_))));
//! ```

mod accesses;
mod bounded;
mod dependencies;
mod graph;
mod history;
pub mod level;
mod limits;
mod order_search;
mod prefixes;
pub mod read_uncommitted;
mod repeated;
mod store;
pub mod transaction;
pub mod verdict;
mod versions;
mod visibility;

pub use crate::transactions::bounded::{Options, check_levels};
pub use crate::transactions::level::Level;
pub use crate::transactions::transaction::{Access, Transaction, VersionOrder};
pub use crate::transactions::verdict::{Verdict, Violation};

use std::collections::BTreeMap;

use crate::budget::{Budget, Cause};
use crate::operation::Outcome;
use crate::transactions::dependencies::Dependencies;
use crate::transactions::history::History;
use crate::transactions::limits::Limits;
use crate::transactions::order_search::has_order;
use crate::transactions::transaction::history_until;
use crate::transactions::versions::Read;

/// The default budget of the search for a version order, in steps; see [`Budget::within`].
pub const BUDGET: usize = 100_000_000;

/// Checks transactions against one level. `budget` bounds the search for a version order; see
/// [`BUDGET`]. Registers with numbered versions need no search.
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

/// Checks transactions against every level. A violation of one level is also reported for all
/// stronger ones, even if they have shorter cycles.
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

/// Returns the event index of the first response with which the history is known to violate the
/// level. No version may be read before its writer is invoked.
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

fn judge_level(history: &History, level: Level, steps: usize) -> Verdict {
    let budget = Budget::unlimited();
    let limits = Limits { search: steps as u64, cycle: usize::MAX, budget: &budget };
    match violation(history, level, limits) {
        Ok(violation) => violation.map_or(Verdict::Holds, Verdict::Broken),
        Err(_) => Verdict::Undecided,
    }
}

fn violation(history: &History, level: Level, limits: Limits) -> Result<Option<Violation>, Cause> {
    let budget = limits.budget;
    budget.fits(Dependencies::bytes_max(history))?;
    let dependencies = Dependencies::new(history, level);
    if let Some(cycle) = dependencies.graph.shortest_cycle(limits.cycle) {
        return Ok(Some(dependencies.violation(&cycle)));
    }
    match level {
        Level::ReadCommitted => Ok(None),
        Level::Causal | Level::ReadAtomic => {
            match visibility::violation(history, level, dependencies, limits)? {
                // What transactions found of a list must also be versions of one list.
                None => violation(history, Level::ReadCommitted, limits),
                violation => Ok(violation),
            }
        }
        _ => {
            if level != Level::Prefix
                && let Some(lost) = lost_update(history)
            {
                return Ok(Some(lost));
            }
            let found =
                budget.within(limits.search, || has_order(history, &dependencies, budget))?;
            Ok((!found).then_some(Violation::NoVersionOrder))
        }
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
