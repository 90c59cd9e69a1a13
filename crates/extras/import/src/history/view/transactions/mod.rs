//! Checks imported transactions against the isolation levels, and words the violations.

mod translate;

use splitbrain_base::lang::LocalizedText;
use splitbrain_judge::bounded::{Decision, Violated};
use splitbrain_judge::budget::Budget;
use splitbrain_judge::operation::Outcome;
use splitbrain_judge::transactions::read_uncommitted::decide_read_uncommitted;
use splitbrain_judge::transactions::transaction::{Access, Transaction};
use splitbrain_judge::transactions::verdict::{Dependency, Reason, Violation};
use splitbrain_judge::transactions::{Level as Isolation, Options, check_levels};
use splitbrain_presentation::events::lanes::transaction_text::Explainer;
use splitbrain_presentation::localized;

use crate::history::read::{History, HistoryError};
use crate::history::view::Setup;
use crate::history::view::levels::Level;
use crate::history::view::proof::{Proof, ProofWriter, Step};
use crate::history::view::transactions::translate::{Translated, translate};
use crate::history::view::verdicts::Checked;

/// Fails with the place of the first transaction that can't be translated for the judge.
pub(super) fn validate(history: &History, setup: &Setup) -> Result<(), HistoryError> {
    translate(history, setup).map(drop)
}

/// The verdict on each level that is offered. The shapes must have been checked.
pub(super) fn levels(history: &History, setup: &Setup, budget: &Budget) -> Vec<Checked> {
    let Ok(translated) = translate(history, setup) else { return Vec::new() };

    let isolation = |level: &Level| match level {
        Level::Isolation(level) => Some(*level),
        _ => None,
    };
    let options = Options {
        initial: translated.initial.clone(),
        has_real_time: !setup.source.lacks_invocations,
        required: isolation(&setup.required).unwrap_or(Isolation::ReadCommitted),
    };
    let decisions = check_levels(&translated.transactions, &options, budget);

    let operations = &history.operations;
    let places = &setup.source.places;
    let chosen: Vec<usize> = (0..operations.len()).collect();
    let proof_writer = ProofWriter { operations, chosen: &chosen, places };
    let version = |version| translated.values.text(Some(version));
    let names = operations.iter().map(|operation| places.name(operation.asked)).collect();
    let explainer = Explainer::new(names, translated.names.clone(), &version);

    let prove = |violated: &Violated<Violation>| {
        let mut proof = proof(&translated.transactions, violated, &explainer);
        if let Some(sentence) = own_later_write(&translated, &violated.reason, &proof_writer) {
            proof.sentences = vec![sentence];
        }
        proof
    };

    let weakest = match decisions[&Isolation::ReadCommitted] {
        Decision::Holds => Decision::Holds,
        _ => decide_read_uncommitted(&translated.transactions, &options.initial, budget),
    };
    let decision = |level| isolation(level).map_or(&weakest, |level| &decisions[&level]);
    setup.offered.iter().map(|level| Checked::new(decision(level), &proof_writer, prove)).collect()
}

/// Returns a sentence for a transaction that read its own later write. The judge does not tell that
/// apart from a read that misses an earlier one.
fn own_later_write(
    translated: &Translated,
    violation: &Violation,
    proof_writer: &ProofWriter,
) -> Option<LocalizedText> {
    let Violation::OwnWrites { reader, key } = *violation else { return None };
    let accesses = &translated.transactions[reader].accesses;
    let value = accesses.iter().enumerate().find_map(|(at, access)| {
        let found = match access {
            Access::Read { key: own, version } if *own == key => version.as_slice(),
            Access::ReadList { key: own, elements } if *own == key => elements,
            _ => return None,
        };
        found.iter().copied().find(|&value| {
            let writes =
                [Access::Write { key, version: value }, Access::Append { key, element: value }];
            accesses[at..].iter().any(|later| writes.contains(later))
        })
    })?;
    let key = &translated.names[key as usize];
    let value = translated.values.text(Some(value));
    Some(localized!(
        "The transaction on {} read {value} from {key} before it wrote that value itself.",
        "{}的事务在 {key} 中读到了 {value}，而这个值是它自己后来才写入的。",
        proof_writer.places.name(proof_writer.operation(reader).asked)
    ))
}

/// Returns the first transaction to complete that read both elements of a list, and so revealed
/// their order.
fn found_both(transactions: &[Transaction], list: u32, elements: [i64; 2]) -> Option<usize> {
    let has_both = |access: &Access| match access {
        Access::ReadList { key, elements: found } => {
            *key == list && elements.iter().all(|element| found.contains(element))
        }
        _ => false,
    };
    let answers = transactions.iter().enumerate().filter_map(|(at, one)| match one.outcome {
        Outcome::Ok(place) if one.accesses.iter().any(has_both) => Some((place, at)),
        _ => None,
    });
    answers.min().map(|(_, at)| at)
}

fn proof(
    transactions: &[Transaction],
    violated: &Violated<Violation>,
    explainer: &Explainer,
) -> Proof {
    let operation = violated.operation;
    let violation = &violated.reason;
    let mut steps = Vec::new();

    let mut operations = match violation {
        Violation::NeverWritten { reader, .. }
        | Violation::OwnWrites { reader, .. }
        | Violation::RepeatedElement { reader, .. } => vec![*reader],
        Violation::AbortedRead { reader, writer, .. }
        | Violation::IntermediateRead { reader, writer, .. } => vec![*reader, *writer],
        Violation::DifferentLists { readers, .. } => readers.to_vec(),
        Violation::LostUpdate { transactions, .. } => transactions.to_vec(),
        Violation::Cycle(cycle) => {
            let step = |step: &Dependency| Step { answered: step.before, asked: step.after };
            steps.extend(cycle.iter().map(step));
            let seen_by = |step: &Dependency| match step.reason {
                Reason::Overwritten { reader, .. } => Some(reader),
                Reason::WriteWrite { key, older, newer } => {
                    found_both(transactions, key, [older, newer])
                }
                _ => None,
            };
            cycle.iter().map(|step| step.before).chain(cycle.iter().filter_map(seen_by)).collect()
        }
        Violation::NoVersionOrder => Vec::new(),
    };

    operations.push(operation);
    operations.sort_unstable();
    operations.dedup();
    Proof { operation, steps, operations, sentences: explainer.sentences(violation) }
}
