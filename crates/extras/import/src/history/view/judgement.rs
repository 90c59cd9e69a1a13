//! Judges the operations of each key by itself, and of all keys together.

use std::collections::{BTreeMap, VecDeque};

use splitbrain_judge::bounded::across_keys::{across_keys, across_registers};
use splitbrain_judge::bounded::lock::{lock_as_register, lock_with_owners};
use splitbrain_judge::bounded::{self, Anomaly, BankRules, Decision, SetLevel};
use splitbrain_judge::budget::{Budget, Cause};
use splitbrain_judge::object::{Object, Stack};
use splitbrain_judge::operation::Operation;
use splitbrain_judge::search::{Responses, responses_within};
use splitbrain_judge::verdict::Reason;

use crate::history::read::{End, Form, Operation as Recorded, Source};
use crate::history::view::actions::{self, Values};
use crate::history::view::anomalies;
use crate::history::view::checking::Check;
use crate::history::view::levels::Level;
use crate::history::view::model::Model;
use crate::history::view::proof::ProofWriter;
use crate::history::view::verdicts::Checked;

/// The most legal responses that a proof lists as alternatives.
const ANSWERS_MAX: usize = 3;
/// Legal responses are sought only for this many of a key's first operations, and within
/// `ANSWERS_STEPS` steps, because they only add detail to a proof.
const ANSWERS_OPERATIONS_MAX: usize = 5_000;
const ANSWERS_STEPS: u64 = 3_000_000;

/// The check of one key's operations.
pub(super) struct KeyCheck<'a> {
    pub proof_writer: ProofWriter<'a>,
    /// The key's initial value.
    pub initial: &'a Form,
    pub source: &'a Source,
    pub budget: &'a Budget<'a>,
}

/// Checks one key's operations against a model. `level` matters only for sets.
pub(super) fn judge_key(key: &KeyCheck, model: Model, level: Level) -> Checked {
    let KeyCheck { initial, source, budget, .. } = *key;
    let mut values = Values::default();
    match model {
        Model::Text | Model::List => key.text(model),
        Model::Register => {
            let initial = values.number(initial);
            let history = key.history(|operation| actions::register(operation, &mut values));
            let decision = bounded::register(&history, initial, budget);
            key.checked(&decision, &values, |at| {
                key.answers(&history, initial, at, |value| values.text(*value))
            })
        }
        Model::Queue => {
            let history = key.history(|operation| actions::queue(operation, &mut values));
            let first = |items: &VecDeque<i64>| values.text(items.front().copied());
            let answers = |at| key.answers(&history, VecDeque::new(), at, first);
            key.checked(&bounded::queue(&history, budget), &values, answers)
        }
        Model::Stack => {
            let history = key.history(|operation| actions::stack(operation, &mut values));
            let answers = |at: usize| {
                let top = |items: &Vec<i64>| match history[at].action {
                    Stack::Length(_) => items.len().to_string(),
                    _ => values.text(items.last().copied()),
                };
                key.answers(&history, Vec::new(), at, top)
            };
            key.checked(&bounded::stack(&history, budget), &values, answers)
        }
        Model::Lock => {
            let owners: Vec<u32> = key.operations().map(|it| lock_owner(it, source)).collect();
            let decision = lock_with_owners(&key.history(actions::lock), &|at| owners[at], budget);
            key.checked(&decision, &values, |_| None)
        }
        Model::Set => {
            let is_strict = level == Level::NoStaleReads;
            let level = if is_strict { SetLevel::NoStaleReads } else { SetLevel::NoLostElements };
            let history = key.history(|operation| actions::set(operation, &mut values));
            key.checked(&bounded::set(&history, level), &values, |_| None)
        }
        Model::Counter => {
            let history = key.history(actions::counter);
            let decision = bounded::counter(&history, initial.whole().unwrap_or(0));
            key.checked(&without_reads(decision), &values, |_| None)
        }
        Model::Bank => {
            let decision = key.bank(&mut values);
            key.checked(&without_reads(decision), &values, |_| None)
        }
        Model::Transactions => unreachable!("transactions are judged together"),
    }
}

/// Checks whether the keys, each of which is linearizable, have a common linearization.
pub(super) fn judge_across_keys(check: &Check, budget: &Budget) -> Checked {
    let Check { history, model, setup, keys, .. } = *check;
    let initial = keys.iter().map(|(name, _)| setup.choices.initial_of(history, name.as_ref()));
    let mut values = Values::default();

    let decision = match model {
        Model::Register | Model::Lock => {
            let initial: Vec<_> = initial.map(|value| values.number(value)).collect();
            let all = with_keys(check, |it| match model {
                Model::Lock => lock_as_register(actions::lock(it), lock_owner(it, &setup.source)),
                _ => actions::register(it, &mut values),
            });
            across_registers(&all, &initial, budget)
        }
        Model::Text | Model::List => {
            let [spell, append] = spellings(model);
            let initial: Vec<_> = initial.map(spell).collect();
            let all = with_keys(check, |it| actions::text(it, spell, append));
            across_keys(&all, &initial, |key, text| bounded::text(key, text, budget), budget)
        }
        Model::Queue => {
            let all = with_keys(check, |it| actions::queue(it, &mut values));
            let empty = vec![VecDeque::new(); keys.len()];
            across_keys(&all, &empty, |key, _| bounded::queue(key, budget), budget)
        }
        Model::Stack => {
            let all = with_keys(check, |it| actions::stack(it, &mut values));
            let empty = vec![Vec::new(); keys.len()];
            across_keys(&all, &empty, |key, _| bounded::stack(key, budget), budget)
        }
        // Their levels ask for no order of the operations on different keys.
        Model::Set | Model::Counter | Model::Bank | Model::Transactions => Decision::Holds,
    };

    let chosen: Vec<usize> = (0..history.operations.len()).collect();
    let writer = ProofWriter {
        operations: &history.operations,
        chosen: &chosen,
        places: &setup.source.places,
    };
    Checked::new(&decision, &writer, |violated| {
        anomalies::proof(&writer, violated, &|number| values.text(Some(number)), None)
    })
}

/// All operations in the judge's form, each with the index of its key.
fn with_keys<A>(check: &Check, mut action: impl FnMut(&Recorded) -> A) -> Vec<Operation<A>> {
    let all = check.history.operations.iter().map(|it| actions::judged(it, 0, action(it)));
    let mut all: Vec<_> = all.collect();
    for ((_, operations), key) in check.keys.iter().zip(0..) {
        operations.iter().for_each(|at| all[*at].key = key);
    }
    all
}

/// Who holds a lock that the operation acquires, or must hold one that it releases.
fn lock_owner(operation: &Recorded, source: &Source) -> u32 {
    if source.options.lock_has_owner { operation.session } else { 0 }
}

/// The functions that turn a whole value and an appended one into text.
fn spellings(model: Model) -> [fn(&Form) -> String; 2] {
    match model {
        Model::List => [actions::list_lines, actions::element_line],
        _ => [actions::plain, actions::plain],
    }
}

impl KeyCheck<'_> {
    pub fn operations(&self) -> impl Iterator<Item = &Recorded> {
        self.proof_writer.chosen.iter().map(|at| &self.proof_writer.operations[*at])
    }

    fn history<A>(&self, mut action: impl FnMut(&Recorded) -> A) -> Vec<Operation<A>> {
        self.operations().map(|one| actions::judged(one, 0, action(one))).collect()
    }

    /// Checks a string, or a list as a string with a line for each element.
    fn text(&self, model: Model) -> Checked {
        let [spell, append] = spellings(model);
        let history = self.history(|operation| actions::text(operation, spell, append));
        let initial = spell(self.initial);
        let decision = bounded::text(&history, &initial, self.budget);
        let answer = |text: &String| match model {
            Model::List => format!("[{}]", text.trim_end().replace('\n', " ")),
            _ => Form::Text(text.clone()).to_string(),
        };
        self.checked(&decision, &Values::default(), |at| {
            self.answers(&history, initial, at, answer)
        })
    }

    fn bank(&self, accounts: &mut Values) -> Decision {
        let history = self.history(|one| actions::bank(one, accounts));
        let names = actions::balances(self.initial).map(|balances| {
            balances.into_iter().map(|(name, _)| actions::account(name, accounts)).collect()
        });
        let total = bank_total(self.initial, self.operations()).unwrap_or(0);
        let allows_negative = self.source.options.allows_negative;
        bounded::bank(&history, &BankRules { total, accounts: names, allows_negative })
    }

    /// Returns responses that would have been legal for an operation; `None` if it is too late in
    /// the history to search for them.
    fn answers<O: Object>(
        &self,
        history: &[Operation<O>],
        initial: O::State,
        operation: usize,
        answer: impl Fn(&O::State) -> String,
    ) -> Option<Responses<String>> {
        let initial = BTreeMap::from([(0, initial)]);
        let budget = self.budget;
        let search = || responses_within(history, &initial, operation, ANSWERS_MAX, answer, budget);
        (operation < ANSWERS_OPERATIONS_MAX).then(|| budget.within(ANSWERS_STEPS, search))
    }

    /// Turns a decision into a verdict with its proof. `answers` returns the legal alternatives to
    /// an illegal response.
    fn checked(
        &self,
        decision: &Decision,
        values: &Values,
        answers: impl FnOnce(usize) -> Option<Responses<String>>,
    ) -> Checked {
        Checked::new(decision, &self.proof_writer, |violated| {
            let is_explained =
                matches!(&violated.reason, Anomaly::Order(reason) if *reason != Reason::NoOrder);
            let answers = if is_explained { None } else { answers(violated.operation) };
            anomalies::proof(
                &self.proof_writer,
                violated,
                &|number| values.text(Some(number)),
                answers,
            )
        })
    }
}

/// Lets a key that is never read pass, so that it does not make a whole counter or bank undecided.
/// The history's evidence covers the case that no key is read.
fn without_reads(decision: Decision) -> Decision {
    match decision {
        Decision::Undecided(open) if open.cause == Cause::NeverRead => Decision::Holds,
        decision => decision,
    }
}

/// The sum of a bank's initial balances or, if they are not given, that of the first read.
pub fn bank_total<'a>(
    initial: &Form,
    operations: impl Iterator<Item = &'a Recorded>,
) -> Option<i64> {
    let sum = |form: &Form| {
        let balances = actions::balances(form)?.into_iter().filter_map(|(_, balance)| balance);
        Some(balances.fold(0, i64::saturating_add))
    };
    initial.whole().or_else(|| sum(initial)).or_else(|| {
        let reads = operations.filter_map(|one| match one.end {
            End::Ok(at) if one.function == "read" => Some((at.event, &one.output)),
            _ => None,
        });
        sum(reads.min_by_key(|(event, _)| *event)?.1)
    })
}
