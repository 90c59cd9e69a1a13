//! Judges a history key by key, so that a page can say how far it is, and go on in between.

use std::collections::BTreeMap;

use crate::history::read::{End, Form, History, HistoryError};
use crate::history::view::judgement::judge_key;
use crate::history::view::levels::LevelStatus;
use crate::history::view::model::Model;
use crate::history::view::proof::answer;
use crate::history::view::{Choices, ImportedHistory, Key, levels, transactions};

/// A history of which some keys have been judged.
#[derive(Debug)]
pub struct Judging {
    history: History,
    model: Model,
    choices: Choices,
    keys: Vec<Key>,
    /// Keys that have not been judged, the next one last, with their operations.
    waiting: Vec<(Option<Form>, Vec<usize>)>,
    /// Those of transactions, which are judged all together.
    levels: Vec<LevelStatus>,
}

impl Judging {
    /// An error names a line that the model does not fit.
    pub fn new(mut history: History, choices: &Choices) -> Result<Judging, HistoryError> {
        if let Some(model) = choices.model {
            history.operations.retain(|one| model.functions().contains(&one.function.as_str()));
        }
        let model = choices.model.map_or_else(|| Model::of(&history), Ok)?;
        history.split_keys();
        if choices.failed_cas_found_another {
            history.operations.iter_mut().filter(|one| one.function == "cas").for_each(|one| {
                if let End::Failed(at) = one.end {
                    (one.end, one.output) = (End::Ok(at), Form::Bool(false));
                }
            });
        }
        let levels = match model {
            Model::Transactions => transactions::level_statuses(&history)?,
            _ => Vec::new(),
        };
        let mut waiting = by_key(&history, model);
        waiting.reverse();
        let choices = choices.clone();
        Ok(Judging { history, model, choices, keys: Vec::new(), waiting, levels })
    }

    /// Returns whether there was one.
    pub fn judge_next_key(&mut self) -> bool {
        let Some((name, operations)) = self.waiting.pop() else { return false };
        let standing = match self.levels.first() {
            Some(strongest) => strongest.standing.clone(),
            None => {
                let initial = self.choices.initial_of(&self.history, name.as_ref());
                judge_key(&self.history.operations, &operations, self.model, initial)
            }
        };
        self.keys.push(Key { name, operations, standing });
        true
    }

    /// How many operations have been judged.
    pub fn operations_judged(&self) -> usize {
        self.keys.iter().map(|key| key.operations.len()).sum()
    }

    pub fn operations(&self) -> usize {
        self.history.operations.len()
    }

    /// The history with its verdicts, once all keys are judged.
    pub fn finish(self) -> ImportedHistory {
        let Judging { history, model, keys, levels, .. } = self;
        let has_times = history.operations.iter().all(|one| {
            let answered = answer(one).unwrap_or(one.asked);
            one.asked.time_ns.is_some() && answered.time_ns.is_some()
        });
        let has_lines = has_lines(&history);
        let (spans, span) = (Vec::new(), 0..0);
        let mut judged =
            ImportedHistory { history, model, keys, levels, has_times, has_lines, spans, span };
        judged.measure();
        let until = |key: &Key| judged.holds_until(key).map_or(u32::MAX, |place| place.event);
        let mut order: Vec<(u32, usize)> = judged.keys.iter().map(until).zip(0..).collect();
        order.sort_unstable();
        let mut keys: Vec<Option<Key>> = judged.keys.into_iter().map(Some).collect();
        judged.keys = order.into_iter().filter_map(|(_, at)| keys[at].take()).collect();
        judged
    }
}

impl ImportedHistory {
    /// Judges all levels. The weaker ones take longer than the strongest.
    pub fn judge_levels(&self, choices: &Choices) -> Vec<LevelStatus> {
        match self.model {
            Model::Register => levels::registers(&self.history, choices),
            _ => self.levels.clone(),
        }
    }
}

/// The operations of each key, numbers in their order and then names.
fn by_key(history: &History, model: Model) -> Vec<(Option<Form>, Vec<usize>)> {
    let mut keys: BTreeMap<(i64, String), (Option<Form>, Vec<usize>)> = BTreeMap::new();
    for (at, operation) in history.operations.iter().enumerate() {
        let key = operation.key.as_ref().filter(|_| model != Model::Transactions);
        let name = key.map_or_else(String::new, Form::to_string);
        let number = name.trim_matches('"').parse().unwrap_or(i64::MAX);
        let entry = keys.entry((number, name)).or_insert_with(|| (key.cloned(), Vec::new()));
        entry.1.push(at);
    }
    keys.into_values().collect()
}

/// Whether each question and each answer has a line of its own.
fn has_lines(history: &History) -> bool {
    let asked = history.operations.iter().map(|one| one.asked);
    let places = asked.chain(history.operations.iter().filter_map(answer));
    let mut places: Vec<(u32, u32)> = places.map(|place| (place.event, place.line)).collect();
    places.sort_unstable();
    places.windows(2).all(|pair| pair[0].1 < pair[1].1)
}
