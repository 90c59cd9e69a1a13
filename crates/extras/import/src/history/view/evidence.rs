//! Counts what succeeded in a history. A system that never answers violates nothing, and must not
//! pass for that.

use std::collections::BTreeMap;

use serde::Serialize;
use splitbrain_base::lang::LocalizedText;
use splitbrain_judge::evidence::{Missing, Tally};
use splitbrain_presentation::localized;

use crate::history::read::functions::{access_named, has_result};
use crate::history::read::{End, Form, History, Omitted, Operation, Source};
use crate::history::view::Choices;
use crate::history::view::accesses::{access, transaction};
use crate::history::view::model::Model;

/// How the operations of a history ended.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Evidence {
    pub ok: usize,
    pub failed: usize,
    pub unknown: usize,
    /// The functions that were invoked but never succeeded.
    pub never_succeeded: Vec<String>,
    /// The kind of operation that would have to succeed for the history to pass, if none did.
    #[serde(skip)]
    pub(super) missing: Option<Missing>,
}

impl Evidence {
    pub(super) fn of(
        history: &History,
        model: Model,
        choices: &Choices,
        source: &Source,
    ) -> Evidence {
        let mut evidence = Evidence::default();
        let mut functions = BTreeMap::new();
        let has_lost_reads =
            source.left_out.iter().any(|omitted| omitted.what == Omitted::KeylessReads);
        let mut tally = Tally {
            expects_reads: has_lost_reads || matches!(model, Model::Counter | Model::Bank),
            ..Tally::default()
        };
        let mut may_have_written = false;
        let mut has_refusals = false;

        for operation in &history.operations {
            match operation.end {
                End::Ok(_) => evidence.ok += 1,
                End::Failed(_) => evidence.failed += 1,
                End::Unknown => evidence.unknown += 1,
            }
            let is_ok = matches!(operation.end, End::Ok(_));
            *functions.entry(&operation.function).or_insert(false) |= is_ok;
            if found(operation).next().is_some() {
                tally.expects_reads = true;
                tally.has_read |= is_ok;
            }
            if operation.function == "cas" && is_refused(operation) {
                has_refusals = true;
            } else if writes(operation) {
                tally.expects_writes = true;
                tally.has_written |= is_ok;
                may_have_written |= operation.end == End::Unknown;
            }
        }

        tally.has_success = evidence.ok > 0;
        // A store that holds values may refuse a comparison for a good reason.
        tally.expects_writes |=
            has_refusals && results(history).all(|(_, result)| *result == Form::Nil);
        if may_have_written && !tally.has_written {
            tally.has_written = shows_a_write(history, model, choices);
        }

        functions.retain(|_, has_succeeded| !*has_succeeded);
        evidence.never_succeeded = functions.into_keys().cloned().collect();
        evidence.missing = tally.missing();
        evidence
    }

    /// The counts in a sentence or two.
    pub fn describe(&self) -> LocalizedText {
        let Evidence { ok, failed, unknown, .. } = self;
        let never = match self.never_succeeded.join(", ") {
            names if names.is_empty() => LocalizedText::default(),
            names => localized!(" Never succeeded: {names}.", "从未成功：{names}。"),
        };
        localized!(
            "Outcomes: {ok} ok, {failed} failed, {unknown} unknown.{}",
            "{ok} 个操作成功，{failed} 个失败，{unknown} 个结果未知。{}",
            never
        )
    }
}

/// The key and the result of each read that an operation makes.
fn found(operation: &Operation) -> impl Iterator<Item = (Option<&Form>, &Form)> {
    let own =
        has_result(&operation.function).then_some((operation.key.as_ref(), &operation.output));
    let accesses = transaction(operation).iter().filter_map(access);
    let reads = accesses.filter(|(function, ..)| access_named(function) == Some("r"));
    own.into_iter().chain(reads.map(|(_, key, value)| (Some(key), value)))
}

/// The key and the result of each successful read.
fn results(history: &History) -> impl Iterator<Item = (Option<&Form>, &Form)> {
    history
        .operations
        .iter()
        .filter(|operation| matches!(operation.end, End::Ok(_)))
        .flat_map(found)
}

fn is_refused(cas: &Operation) -> bool {
    matches!(cas.end, End::Failed(_)) || cas.output == Form::Bool(false)
}

fn writes(operation: &Operation) -> bool {
    if operation.function != "txn" {
        return !has_result(&operation.function);
    }
    let mut accesses = transaction(operation).iter().filter_map(access);
    accesses.any(|(function, ..)| access_named(function) != Some("r"))
}

/// Whether some read returned something other than the initial state, which proves that a write
/// took effect.
fn shows_a_write(history: &History, model: Model, choices: &Choices) -> bool {
    let mut results = results(history);
    if model == Model::Bank {
        // The initial balances are rarely known.
        let mut first = BTreeMap::new();
        return results
            .any(|(key, now)| *first.entry(key.map(Form::to_string)).or_insert(now) != now);
    }
    let is_empty = |value: &Form| match value {
        Form::Nil => true,
        _ if model == Model::Register => false,
        Form::Whole(count) => *count == 0 && matches!(model, Model::Counter | Model::Stack),
        Form::Text(text) => text.is_empty(),
        _ => value.elements().is_some_and(|elements| elements.is_empty()),
    };
    results.any(|(key, value)| {
        let initial = choices.initial_of(history, key);
        value != initial && !(is_empty(value) && is_empty(initial))
    })
}
