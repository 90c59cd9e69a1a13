//! Judges the operations of each key by itself: linearizability is local.

use std::collections::BTreeMap;

use splitbrain_judge::locks::judge_locks;
use splitbrain_judge::object::{CasRegister, Object};
use splitbrain_judge::operation::{Action, Operation, Outcome};
use splitbrain_judge::search::Responses;
use splitbrain_judge::verdict::Verdict;
use splitbrain_judge::{judge_linearizable, search};

use crate::history::read::{Form, Operation as Recorded};
use crate::history::view::Status;
use crate::history::view::actions::{self, Values};
use crate::history::view::model::Model;
use crate::history::view::proof::Explainer;

/// So many answers are named that could have been given instead.
const ANSWERS_MAX: usize = 3;

/// Judges some operations of one key, given by their places in the history. `initial` is what a
/// register or a text holds at first.
pub fn judge_key(
    operations: &[Recorded],
    chosen: &[usize],
    model: Model,
    initial: &Form,
) -> Status {
    let explainer = Explainer { operations, chosen };
    let mut values = Values::default();
    let of_key = || chosen.iter().map(|at| &operations[*at]);
    match model {
        Model::Text if of_key().any(|operation| operation.function == "append") => {
            let text = |operation| actions::judged(operation, 0, actions::text(operation));
            let history: Vec<_> = of_key().map(text).collect();
            let initial = actions::plain(initial);
            searched(&explainer, &history, initial, |text| Form::Text(text.clone()).to_string())
        }
        Model::Register | Model::Text => {
            let initial = values.number(initial);
            let mut register = |operation: &Recorded| {
                actions::judged(operation, 0, actions::register(operation, &mut values))
            };
            let history: Vec<_> = of_key().map(&mut register).collect();
            if let Some(history) = plain_registers(&history) {
                let initial = BTreeMap::from([(0, initial)]);
                return told(&explainer, judge_linearizable(&history, &initial), || None);
            }
            searched(&explainer, &history, initial, |value| values.text(*value))
        }
        Model::Queue => {
            let mut queue = |operation: &Recorded| {
                actions::judged(operation, 0, actions::queue(operation, &mut values))
            };
            let history: Vec<_> = of_key().map(&mut queue).collect();
            let first = |items: &std::collections::VecDeque<i64>| items.front().copied();
            searched(&explainer, &history, Default::default(), |items| values.text(first(items)))
        }
        Model::Stack => {
            let mut stack = |operation: &Recorded| {
                actions::judged(operation, 0, actions::stack(operation, &mut values))
            };
            let history: Vec<_> = of_key().map(&mut stack).collect();
            searched(&explainer, &history, Vec::new(), |items| values.text(items.last().copied()))
        }
        Model::Lock => {
            let lock = |operation| actions::judged(operation, 0, actions::lock(operation));
            told(&explainer, judge_locks(&of_key().map(lock).collect::<Vec<_>>()), || None)
        }
        // All keys are judged together.
        Model::Transactions => Status::NotDecided,
    }
}

/// The operations if none that may have happened compares: then there is a proof in a few words.
pub fn plain_registers(history: &[Operation<CasRegister>]) -> Option<Vec<Operation>> {
    let plain = |operation: &Operation<CasRegister>| {
        let action = match operation.action {
            CasRegister::Read(found) => Action::Read(found),
            CasRegister::Write(value) => Action::Write(value),
            // What failed says nothing, whatever it was.
            CasRegister::CompareAndSet { .. }
                if matches!(operation.outcome, Outcome::Failed(_)) =>
            {
                Action::Write(None)
            }
            CasRegister::CompareAndSet { .. } => return None,
        };
        let Operation { session, key, asked, outcome, .. } = *operation;
        Some(Operation { session, key, action, asked, outcome })
    };
    history.iter().map(plain).collect()
}

fn searched<O: Object>(
    explainer: &Explainer,
    history: &[Operation<O>],
    initial: O::State,
    answer: impl Fn(&O::State) -> String,
) -> Status {
    let initial = BTreeMap::from([(0, initial)]);
    let verdict = search::linearizable(history, &initial);
    let broken = verdict.broken().map(|broken| broken.operation);
    told(explainer, verdict, || {
        let broken = broken?;
        Some(search::responses_at(history, &initial, broken, ANSWERS_MAX, answer))
    })
}

/// `answers` has what could have been answered instead, if nothing better explains the verdict.
fn told(
    explainer: &Explainer,
    verdict: Verdict,
    answers: impl FnOnce() -> Option<Responses<String>>,
) -> Status {
    match verdict {
        Verdict::Holds => Status::Holds,
        Verdict::NotDecided => Status::NotDecided,
        Verdict::Broken(broken) => Status::Broken(explainer.proof(&broken, answers())),
    }
}
