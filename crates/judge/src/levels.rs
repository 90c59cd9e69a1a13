//! The levels below linearizability. They break no sooner, but most of them soon after, so ever
//! longer parts of the history are looked at.

use std::collections::BTreeMap;

use crate::budget::Budget;
use crate::causal::Precedences;
use crate::operation::{Operation, Value, history_until};
use crate::reads_from::History;
use crate::sequential;
use crate::verdict::{Level, Verdict, Verdicts};

/// How many responses are looked at first.
const RESPONSES_MIN: usize = 200;

/// A response: its index, and its operation.
pub(super) type Response = (u32, usize);

/// Judges all levels but the strongest, which broke at the response to the operation `first`.
pub(super) fn judge(
    operations: &[Operation],
    initial: &BTreeMap<u32, Value>,
    history: &History,
    first: usize,
    verdicts: &mut Verdicts,
    budget: &Budget,
) {
    let index = |operation: usize| history.accesses[operation].responded;
    let completed = history.responded.iter().map(|operation| *operation as usize);
    let responses: Vec<Response> =
        completed.map(|operation| (index(operation), operation)).collect();

    let mut start = responses.partition_point(|response| *response < (index(first), first));
    // Whether the whole history tells no more than it did at the last of these responses.
    let ends_there = history.unwritten.is_none() && !history.has_foresight;
    while start < responses.len() {
        let end = if history.has_foresight { usize::MAX } else { RESPONSES_MIN.max(4 * start) };
        let end = end.min(responses.len());
        let part = (!ends_there || end < responses.len())
            .then(|| History::new(&history_until(operations, responses[end - 1].0), initial));
        let part = part.as_ref().unwrap_or(history);
        judge_part(operations, initial, part, &responses[start..end], verdicts, budget);
        start = end;
    }

    // What the weaker level refuses, the stronger one does, too.
    let causal = verdicts.of(Level::Causal).clone();
    let sequential = verdicts.of(Level::Sequential);
    if causal.broken().is_some() && *sequential == Verdict::NotDecided {
        verdicts.set(Level::Sequential, causal);
    }
}

/// Judges the levels that have held so far on the next responses, with which `history` ends.
fn judge_part(
    operations: &[Operation],
    initial: &BTreeMap<u32, Value>,
    history: &History,
    responses: &[Response],
    verdicts: &mut Verdicts,
    budget: &Budget,
) {
    let holds = |level: &Level| *verdicts.of(*level) == Verdict::Holds;
    // An order of all operations explains every level, and is often found at once.
    if !Level::ALL[1..].iter().any(holds)
        || holds(&Level::Sequential) && sequential::is_explained_at_once(history, budget)
    {
        return;
    }

    let judge = |level| match Precedences::new(history, level, budget) {
        Some(precedences) => precedences.first_break().into(),
        None => Verdict::NotDecided,
    };
    verdicts.update(Level::Causal, || judge(Level::Causal));
    let causal = verdicts.of(Level::Causal).clone();

    verdicts.update(Level::Sequential, || {
        // An order of the versions of a single key is an order of all operations.
        if history.keys <= 1 {
            return causal.clone();
        }
        let broken = causal.broken().map(|broken| broken.operation);
        let explained = responses.iter().position(|(_, operation)| Some(*operation) == broken);
        let responses = &responses[..explained.unwrap_or(responses.len())];
        match sequential::judge(operations, initial, responses, budget) {
            Verdict::Holds => causal.clone(),
            verdict => verdict,
        }
    });

    if causal != Verdict::Holds {
        for level in &Level::ALL[3..] {
            verdicts.update(*level, || judge(*level));
        }
    }
}
