//! The consistency models of registers below linearizability, within a budget.

use std::collections::BTreeMap;

use crate::bounded::anomaly::Anomaly;
use crate::bounded::bisect::Responses;
use crate::bounded::decision::{Decision, Violated};
use crate::bounded::session_order::has_overlaps;
use crate::budget::{Budget, Cause};
use crate::operation::{Action, Operation, Outcome, Value, history_until};
use crate::reads_from::{History, NONE};
use crate::verdict::{Break, Level, Verdict, Verdicts};
use crate::{first_unwritten_read, judge_distinct_values, judge_weaker_levels};

/// What the tables that do not depend on the number of sessions take for each operation.
const OPERATION_BYTES: usize = 400;

/// The search for a sequential order rarely succeeds once it has taken this much.
const SEARCH_BYTES: usize = 256 << 20;

/// Checks a history of registers against every [`Level`]. `linearizable` is the decision on
/// linearizability: that of [`register`](crate::bounded::register) for the key that fails first,
/// with the indices of this history.
pub fn register_levels(
    operations: &[Operation],
    initial: &BTreeMap<u32, Value>,
    linearizable: &Decision,
    budget: &Budget,
) -> BTreeMap<Level, Decision> {
    let mut decisions: BTreeMap<Level, Decision> =
        Level::ALL.map(|level| (level, linearizable.clone())).into();
    if *linearizable == Decision::Holds {
        return decisions;
    }

    let responses = Responses::of(operations);
    let explained = responses.explained(linearizable);
    let bytes = operations.len() * OPERATION_BYTES;
    if let Err(cause) = budget.fits(bytes).and_then(|()| budget.spend(operations.len())) {
        let undecided = Decision::Undecided(responses.undecided(cause, explained));
        decisions.extend(Level::ALL[1..].iter().map(|level| (*level, undecided.clone())));
        return decisions;
    }

    let verdicts =
        |operations: &[Operation]| budget.holding(bytes, || verdicts(operations, initial, budget));
    let history = History::new(operations, initial);
    let unwritten = first_unwritten_read(operations, &history);
    let partial = history.is_ambiguous.then(|| verdicts(&unambiguous(operations, &history)));
    let (all, repeated) = (verdicts(operations), repeated_value(operations, initial));

    for level in Level::ALL[1..].iter().copied().rev() {
        let cause = budget.spend(0).err().unwrap_or(match repeated {
            Some(cause) if history.is_ambiguous => cause,
            _ if level == Level::Sequential => Cause::Steps,
            _ => Cause::Sessions,
        });
        let open = responses.undecided(cause, explained);
        let violated = |Break { operation, reason }: Break, is_first: bool| {
            let is_next = responses.0.get(explained).is_some_and(|(_, at)| *at == operation);
            let earlier = (!is_first && !is_next).then_some(open);
            Violated { operation, reason: Anomaly::Order(reason), earlier }
        };
        let decision = match all.of(level).clone() {
            Verdict::Holds => Decision::Holds,
            Verdict::Broken(broken) if level == Level::Sequential => {
                // The bisection for this level takes a search that gave up for a success.
                let response = operations[broken.operation].response().unwrap_or(0);
                let is_first = responses.until(response) <= explained + 1
                    || *verdicts(&history_until(operations, response - 1)).of(level)
                        == Verdict::Holds;
                Decision::Violated(violated(broken, is_first))
            }
            Verdict::Broken(broken) => Decision::Violated(violated(broken, true)),
            Verdict::NotDecided => {
                let weaker = [&all].into_iter().chain(&partial).flat_map(|it| implied(it, level));
                let weaker = weaker.chain(&unwritten);
                match weaker.min_by_key(|broken| operations[broken.operation].response()) {
                    Some(broken) => Decision::Violated(violated(broken.clone(), false)),
                    None => Decision::Undecided(open),
                }
            }
        };
        decisions.insert(level, decision);
    }
    decisions
}

fn verdicts(operations: &[Operation], initial: &BTreeMap<u32, Value>, budget: &Budget) -> Verdicts {
    let history = History::new(operations, initial);
    match history.is_ambiguous {
        true => budget.capped(SEARCH_BYTES, || judge_weaker_levels(operations, initial, budget)),
        false => {
            judge_distinct_values(operations, initial, &history, has_overlaps(operations), budget)
        }
    }
}

/// The violations of a level and of those that it implies. Each violates it, but may not be first.
fn implied(verdicts: &Verdicts, level: Level) -> impl Iterator<Item = &Break> {
    let levels = Level::ALL.into_iter();
    let levels = levels.filter(move |it| *it == level || *it > level && level <= Level::Causal);
    levels.filter_map(|level| verdicts.of(level).broken())
}

/// The history in which all reads failed that do not identify their writes. Its violations are
/// those of the whole history too.
fn unambiguous(operations: &[Operation], history: &History) -> Vec<Operation> {
    let operations = operations.iter().zip(&history.accesses).map(|(operation, access)| {
        match (operation.action, operation.outcome) {
            (Action::Read(_), Outcome::Ok(index)) if access.version == NONE => {
                Operation { outcome: Outcome::Failed(index), ..*operation }
            }
            _ => *operation,
        }
    });
    operations.collect()
}

/// The first write of a value that its key has held before.
fn repeated_value(operations: &[Operation], initial: &BTreeMap<u32, Value>) -> Option<Cause> {
    let mut writers = BTreeMap::new();
    operations.iter().enumerate().find_map(|(second, operation)| {
        let (Action::Write(value), Outcome::Ok(_) | Outcome::Unknown) =
            (operation.action, operation.outcome)
        else {
            return None;
        };
        let is_initial = initial.get(&operation.key).copied().flatten() == value;
        let first =
            writers.insert((operation.key, value), second).or(is_initial.then_some(second))?;
        Some(Cause::RepeatedValue { first, second })
    })
}
