//! Prepares a history for its check, runs the check, and joins the history with its verdicts.

use std::cell::Cell;
use std::collections::BTreeMap;

use splitbrain_base::lang::LocalizedText;
use splitbrain_presentation::localized;

use crate::history::read::{Form, History, HistoryError, Recording, Source};
use crate::history::view::checking::Check;
use crate::history::view::levels::{Level, LevelStatus};
use crate::history::view::limits::{Cause, Limits, Open};
use crate::history::view::model::Model;
use crate::history::view::prepare::prepare;
use crate::history::view::proof::answer;
use crate::history::view::verdicts::{Checked, Verdicts};
use crate::history::view::{
    Axis, Choices, ImportedHistory, Key, Setup, Status, levels, skipped, transactions,
};

/// The name of each key, and its operations.
pub(crate) type Keys = Vec<(Option<Form>, Vec<usize>)>;

/// A history that is ready to be checked.
#[derive(Debug)]
pub struct Judging {
    history: History,
    model: Model,
    setup: Setup,
    keys: Keys,
}

/// The caller's side of a running check.
#[derive(Clone, Copy)]
pub struct Watch<'a> {
    /// Returns the current time in milliseconds.
    pub now_ms: &'a dyn Fn() -> u64,
    /// Gets the verdicts so far, a few times a second.
    pub report: &'a dyn Fn(&Verdicts),
}

impl Judging {
    /// Prepares a history for its check. Fails with the line of an operation that does not fit the
    /// model.
    pub fn new(history: History, choices: &Choices) -> Result<Judging, HistoryError> {
        Judging::of(Recording { history, source: Source::default() }, choices)
    }

    /// Like [`Judging::new`], with the options and the account of how the history was read.
    pub fn of(recording: Recording, choices: &Choices) -> Result<Judging, HistoryError> {
        let (history, model, setup) = prepare(recording, choices)?;
        if model == Model::Transactions {
            transactions::validate(&history, &setup)?;
        }
        let keys = by_key(&history, model);
        Ok(Judging { history, model, setup, keys })
    }

    /// Checks all keys and levels.
    pub fn check(&self, limits: Limits, watch: Watch) -> Verdicts {
        let Judging { history, model, setup, keys, .. } = self;
        Check { history, model: *model, setup, keys, limits }.run(watch)
    }

    /// Like [`Judging::check`], with time that is counted in steps and the same on every machine.
    pub fn check_without_clock(&self, limits: Limits) -> Verdicts {
        let Judging { history, model, setup, keys, .. } = self;
        without_clock(&Check { history, model: *model, setup, keys, limits })
    }

    pub fn operations(&self) -> usize {
        self.history.operations.len()
    }

    /// The history without a verdict on any key.
    pub(crate) fn unjudged(self) -> ImportedHistory {
        let verdicts = Verdicts::canceled(self.keys.len());
        self.finish_with(&verdicts)
    }

    /// The history with the verdicts of a check. What the check has not decided counts as canceled.
    pub fn finish_with(self, verdicts: &Verdicts) -> ImportedHistory {
        let Judging { history, model, setup, keys, .. } = self;
        let has_times = history.operations.iter().all(|one| {
            let answered = answer(one).unwrap_or(one.asked);
            one.asked.time_ns.is_some() && answered.time_ns.is_some()
        });

        let checked = verdicts.keys.iter().cloned().chain(std::iter::repeat(Checked::canceled()));
        let mut open_keys = BTreeMap::new();
        let keys = keys.into_iter().zip(checked).map(|((name, operations), checked)| {
            open_keys.extend(checked.open.map(|open| (operations[0], open)));
            Key { name, operations, standing: checked.status }
        });
        let keys = keys.collect();

        let mut judged = ImportedHistory {
            levels: levels::named(&setup.offered, verdicts),
            open_levels: verdicts.levels.iter().map(|level| level.open).collect(),
            history,
            model,
            keys,
            setup,
            open_keys,
            open_across_keys: verdicts.open_across_keys,
            has_times,
            axis: Axis::default(),
        };

        let until = |key: &Key| judged.holds_until(key).map_or(u32::MAX, |place| place.event);
        let mut order: Vec<(u32, usize)> = judged.keys.iter().map(until).zip(0..).collect();
        order.sort_unstable();
        let mut keys: Vec<Option<Key>> = judged.keys.into_iter().map(Some).collect();
        judged.keys = order.into_iter().filter_map(|(_, at)| keys[at].take()).collect();
        judged
    }
}

/// Runs a check on a deterministic clock that counts the judge's callbacks, which come about once a
/// millisecond.
fn without_clock(check: &Check) -> Verdicts {
    let calls = Cell::new(0);
    check.run(Watch { now_ms: &|| calls.replace(calls.get() + 1), report: &|_| () })
}

impl ImportedHistory {
    /// Judges a history. An error names a line that the model does not fit.
    pub fn new(history: History, choices: &Choices) -> Result<ImportedHistory, HistoryError> {
        let judging = Judging::new(history, choices)?;
        let verdicts = judging.check_without_clock(Limits::default());
        Ok(judging.finish_with(&verdicts))
    }

    /// Returns the verdicts at all levels, and checks them if that has not been done.
    pub(crate) fn judge_levels(&self, choices: &Choices) -> Vec<LevelStatus> {
        if !self.levels.is_empty() || self.offered().len() == 1 {
            return self.levels.clone();
        }
        let history = &self.history;
        let model = self.model;
        let limits = Limits::default();
        let setup = &Setup { choices: choices.clone(), ..self.setup.clone() };
        let check = Check { history, model, setup, keys: &by_key(history, model), limits };
        levels::named(self.offered(), &without_clock(&check))
    }

    /// Explains why a check is undecided, and up to where the history is known to be legal.
    pub fn why(&self, open: Open) -> LocalizedText {
        let places = &self.source().places;
        match open.cause {
            Cause::Skipped { line } => {
                let operation = self.setup.skipped.iter().find(|it| it.asked.line == line);
                skipped::in_words(operation.map(|it| &*it.function), line, places)
            }
            Cause::UnreadField { line } => self.source().unread_in_words(line),
            _ => open.describe(&self.history.operations, places),
        }
    }

    /// The verdict on a level, and what its check left open. `None` if the level does not apply or
    /// has not been checked.
    pub fn verdict(&self, level: Level) -> Option<(&Status, Option<Open>)> {
        let status = self.status();
        match self.offered().iter().position(|offered| *offered == level)? {
            0 => {
                let key = self.keys.iter().find(|key| key.standing == *status);
                Some((status, key.map_or(self.open_across_keys, |key| self.open_key(key))))
            }
            at => Some((&self.levels.get(at)?.standing, self.open_level(at))),
        }
    }

    /// Returns why a key is undecided, or why its violation may not be the first.
    pub fn open_key(&self, key: &Key) -> Option<Open> {
        self.open_keys.get(key.operations.first()?).copied()
    }

    /// Like [`ImportedHistory::open_key`], for the level at this index of
    /// [`ImportedHistory::levels`].
    pub(crate) fn open_level(&self, level: usize) -> Option<Open> {
        self.open_levels.get(level).copied().flatten()
    }

    /// The headline of a history that is undecided, with the reason for its first such key.
    pub(super) fn undecided(&self) -> LocalizedText {
        let undecided: Vec<&Key> =
            self.keys.iter().filter(|key| key.standing == Status::NotDecided).collect();
        if let Some(open) = self.open_across_keys
            && undecided.is_empty()
        {
            return localized!(
                "Undecided: every key is linearizable, but the clients' own order across keys is open: {}",
                "无法判定：每个键都是线性一致的，但各客户端跨键的操作顺序尚未判定：{}",
                self.why(open)
            );
        }
        let open = undecided.first().and_then(|key| self.open_key(key));
        let why = open.map_or_default(|open| self.why(open));
        let count = undecided.len();
        let keys = self.keys.len();
        match undecided.first().and_then(|key| key.name.as_ref()) {
            Some(name) if keys > 1 => localized!(
                "Undecided on {count} of {keys} keys. Key {name}: {}",
                "{keys} 个键中有 {count} 个无法判定。键 {name}：{}",
                why
            ),
            _ => localized!("Undecided: {}", "无法判定：{}", why),
        }
    }
}

/// Groups the operations by key. Numeric keys come first, in ascending order, then others by name.
fn by_key(history: &History, model: Model) -> Keys {
    let mut keys = BTreeMap::new();
    for (at, operation) in history.operations.iter().enumerate() {
        let key = if model == Model::Transactions { None } else { operation.key.as_ref() };
        let whole = key.and_then(Form::whole);
        let name = if whole.is_none() { key.map(Form::to_string) } else { None };
        let number = whole.or_else(|| name.as_ref()?.trim_matches('"').parse().ok());
        let entry = keys
            .entry((number.unwrap_or(i64::MAX), name))
            .or_insert_with(|| (key.cloned(), Vec::new()));
        entry.1.push(at);
    }
    keys.into_values().collect()
}
