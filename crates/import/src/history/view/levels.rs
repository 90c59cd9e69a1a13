//! The verdicts on a whole history, level by level.

use std::collections::BTreeMap;

use splitbrain_base::lang::StaticText;
use splitbrain_judge as judge;
use splitbrain_judge::verdict::Verdict;
use splitbrain_presentation::lanes::verdict::{SHOWN, level_text};

use crate::history::read::History;
use crate::history::view::actions::{self, Values};
use crate::history::view::judgement::plain_registers;
use crate::history::view::proof::Explainer;
use crate::history::view::{Choices, Status};

#[derive(Clone, Debug, PartialEq)]
pub struct LevelStatus {
    pub name: StaticText,
    pub standing: Status,
}

/// The former name of [`LevelStatus`].
#[deprecated(note = "renamed to `LevelStatus`")]
pub type LevelStanding = LevelStatus;

/// The levels of registers. Where operations compare, there is none.
pub fn registers(history: &History, choices: &Choices) -> Vec<LevelStatus> {
    let mut keys: BTreeMap<String, u32> = BTreeMap::new();
    let mut initial = BTreeMap::new();
    let mut values = Values::default();
    let mut operations = Vec::with_capacity(history.operations.len());
    for operation in &history.operations {
        let name = operation.key.as_ref().map(ToString::to_string).unwrap_or_default();
        let next = keys.len() as u32;
        let key = *keys.entry(name).or_insert_with(|| {
            let held = choices.initial_of(history, operation.key.as_ref());
            initial.insert(next, values.number(held));
            next
        });
        operations.push(actions::judged(operation, key, actions::register(operation, &mut values)));
    }
    let Some(operations) = plain_registers(&operations) else { return Vec::new() };
    let verdicts = judge::judge(&operations, &initial);
    let chosen: Vec<usize> = (0..operations.len()).collect();
    let explainer = Explainer { operations: &history.operations, chosen: &chosen };
    let standing = |level| match verdicts.of(level) {
        Verdict::Holds => Status::Holds,
        Verdict::NotDecided => Status::NotDecided,
        Verdict::Broken(broken) => Status::Broken(explainer.proof(broken, None)),
    };
    let standings =
        SHOWN.map(|level| LevelStatus { name: level_text(level).0, standing: standing(level) });
    standings.into()
}
