//! Shares the limits of a check among the keys and levels of a history, and reports its progress.

use std::cell::{Cell, RefCell};

use splitbrain_judge::budget::{self, Budget, Progress};
use splitbrain_judge::evidence::Missing;

use crate::history::read::{Form, History, Operation, Source};
use crate::history::view::judgement::{KeyCheck, judge_across_keys, judge_key};
use crate::history::view::judging::{Keys, Watch};
use crate::history::view::levels::Level;
use crate::history::view::limits::{Cause, Limits};
use crate::history::view::model::Model;
use crate::history::view::proof::ProofWriter;
use crate::history::view::verdicts::{Checked, Stage, Verdicts};
use crate::history::view::{Setup, Status, final_reads, registers, transactions};

/// The time between two progress reports.
const REPORT_MS: u64 = 200;
/// The steps that each key gets in the first round, plus `STEPS_PER_OPERATION` for each of its
/// operations. A hard key must not use up the time while an easy one has a violation.
const STEPS: u64 = 2_000_000;
const STEPS_PER_OPERATION: u64 = 1_000;
/// The factor by which the steps grow from round to round.
const GROWTH: u64 = 16;
/// The estimated memory of an operation without its values, including the tables of a check.
const OPERATION_BYTES: usize = size_of::<Operation>() + 300;

pub(super) struct Check<'a> {
    pub history: &'a History,
    pub model: Model,
    pub setup: &'a Setup,
    pub keys: &'a Keys,
    pub limits: Limits,
}

/// The progress of a running check, shared with the budget's callback.
struct Running<'a> {
    watch: Watch<'a>,
    verdicts: RefCell<Verdicts>,
    reported_ms: Cell<u64>,
    /// The numbers of operations that are decided, that are being checked, and in all.
    operations: Cell<[usize; 3]>,
}

impl Running<'_> {
    fn report_progress(&self, progress: Progress, now_ms: u64) {
        if now_ms >= self.reported_ms.get() + REPORT_MS {
            self.reported_ms.set(now_ms);
            let [decided, current, all] = self.operations.get().map(|count| count as u64);
            let part = current * progress.done as u64 / progress.total.max(1) as u64;
            self.verdicts.borrow_mut().percent = ((decided + part) * 100 / all.max(1)) as usize;
            (self.watch.report)(&self.verdicts.borrow());
        }
    }
}

impl Check<'_> {
    pub fn run(&self, watch: Watch) -> Verdicts {
        let began_ms = (watch.now_ms)();
        let all = self.history.operations.len();
        let running = Running {
            watch,
            verdicts: RefCell::new(Verdicts::canceled(self.keys.len())),
            reported_ms: Cell::new(began_ms),
            operations: Cell::new([0, all, all]),
        };

        let poll = |progress| {
            let now_ms = (watch.now_ms)();
            running.report_progress(progress, now_ms);
            let is_up = |seconds| now_ms.saturating_sub(began_ms) >= u64::from(seconds) * 1000;
            self.limits.seconds.is_some_and(is_up).then_some(budget::Cause::Time)
        };
        let bytes = usize::try_from(u64::from(self.limits.megabytes) << 20).unwrap_or(usize::MAX);
        let budget = Budget::new(bytes.saturating_sub(history_bytes(self.history)), &poll);

        if self.model != Model::Transactions {
            self.decide_keys(&running, &budget);
            self.decide_across_keys(&running, &budget);
        }
        if self.model == Model::Register {
            running.operations.set([0, 0, all]);
            running.verdicts.borrow_mut().stage = Stage::Levels;
            (watch.report)(&running.verdicts.borrow());
        }

        let mut verdicts = running.verdicts.borrow().clone();
        verdicts.levels = self.updated_levels(&verdicts, &budget);
        if let (Model::Transactions, Some(strongest)) = (self.model, verdicts.levels.first()) {
            verdicts.keys.fill(strongest.clone());
        }
        Verdicts { percent: 100, stage: Stage::Done, ..verdicts }
    }

    /// The verdicts at all levels. Weaker ones that were checked before stay, unless the strongest
    /// now implies them.
    fn updated_levels(&self, verdicts: &Verdicts, budget: &Budget) -> Vec<Checked> {
        let parts = verdicts.parts();
        let levels = match &verdicts.levels[..] {
            [_, weaker @ ..] if parts.iter().any(|part| part.status != Status::Holds) => {
                [&[registers::of_all_keys(self.history, &parts).0], weaker].concat()
            }
            _ => self.levels(&parts, budget),
        };
        let levels = levels.into_iter().zip(&self.setup.offered);
        levels.map(|(checked, level)| self.with_evidence(checked, level.is_local())).collect()
    }

    /// Searches for one linearization of all keys, once none has failed alone. Under a coarse
    /// clock, a client's own order can contradict keys that are each linearizable. A history that
    /// is undecided for lack of reads or writes can still show that violation.
    fn decide_across_keys(&self, running: &Running, budget: &Budget) {
        let holds = running.verdicts.borrow().keys.iter().all(|key| match key.status {
            Status::Holds => true,
            Status::NotDecided => self.lack_of_evidence().is_some(),
            Status::Broken(_) => false,
        });
        if !holds || self.keys.len() < 2 || !self.setup.source.has_overlapping_sessions {
            return;
        }
        // A check that is canceled now has not passed.
        running.verdicts.borrow_mut().open_across_keys = Checked::canceled().open;
        let count = self.history.operations.len();
        running.operations.set([0, count, count]);
        let brief = steps(count, self.requires_weaker().into());
        let mut together = budget.within(brief, || judge_across_keys(self, budget));
        let needs_more = together.status == Status::NotDecided
            && together.open.is_some_and(|open| open.cause == Cause::Steps);
        if needs_more && !self.requires_weaker() {
            together = self.resume_across_keys(together, running, budget);
        }
        if together.status.proof().is_some() {
            together = self.with_evidence(together, false);
        }
        let mut verdicts = running.verdicts.borrow_mut();
        let culprit = together.status.proof().map(|proof| proof.operation);
        verdicts.open_across_keys = if culprit.is_none() { together.open } else { None };
        let key = culprit.and_then(|at| self.keys.iter().position(|key| key.1.contains(&at)));
        if let Some(key) = key {
            verdicts.keys[key] = together;
        }
    }

    /// Continues after a `brief` search across keys has run out of steps. The weaker levels come
    /// first, because the search may take all the time, and a violation of one decides it.
    fn resume_across_keys(&self, brief: Checked, running: &Running, budget: &Budget) -> Checked {
        let known = running.verdicts.borrow().clone();
        let levels = self.updated_levels(&known, budget);
        let violated = levels.iter().find(|level| level.status.proof().is_some()).cloned();
        running.verdicts.borrow_mut().levels = levels;
        match violated {
            Some(weaker) => Checked { open: brief.open, ..weaker },
            None => judge_across_keys(self, budget),
        }
    }

    /// Checks the keys in rounds with growing step limits, so that an easy violation is found
    /// before a hard key takes all the time. After two rounds it continues only if the strongest
    /// level is required and no key violates it.
    fn decide_keys(&self, running: &Running, budget: &Budget) {
        let mut waiting: Vec<usize> = (0..self.keys.len()).collect();
        let mut decided = 0;
        let all = self.history.operations.len();
        for round in 0.. {
            let is_broken =
                || running.verdicts.borrow().keys.iter().any(|key| key.status.proof().is_some());
            let is_needed = !self.requires_weaker() && !is_broken();
            if waiting.is_empty() || round >= 2 && !is_needed {
                return;
            }
            let is_last = waiting.len() == 1 && is_needed;
            waiting.retain(|key| {
                let count = self.keys[*key].1.len();
                running.operations.set([decided, count, all]);
                let steps = if is_last { u64::MAX } else { steps(count, round) };
                let checked =
                    budget.within(steps, || self.key(*key, self.setup.offered[0], budget));
                let needs_more = checked.open.is_some_and(|open| open.cause == Cause::Steps);
                decided += if needs_more { 0 } else { count };
                running.verdicts.borrow_mut().keys[*key] = self.with_evidence(checked, true);
                needs_more
            });
        }
    }

    /// Turns a verdict into undecided if it lacks evidence: a violation that a skipped operation
    /// could explain, or a pass. `is_local` is as in [`Level::is_local`].
    fn with_evidence(&self, checked: Checked, is_local: bool) -> Checked {
        if let Some(proof) = checked.status.proof() {
            let culprit = &self.history.operations[proof.operation];
            let mut skipped = self.setup.skipped.iter();
            let Some(skipped) = skipped.find(|it| !is_local || it.may_precede(culprit)) else {
                return checked;
            };
            return Checked::undecided(Cause::Skipped { line: skipped.asked.line });
        }
        self.lack_of_evidence().map_or(checked, Checked::undecided)
    }

    /// Why no level can pass: no read or no write succeeded, or a write was read only in part.
    fn lack_of_evidence(&self) -> Option<Cause> {
        match self.setup.evidence.missing {
            Some(Missing::Operation | Missing::Read) => Some(Cause::NeverRead),
            Some(Missing::Write) => Some(Cause::NeverWritten),
            None => self.setup.source.unread.line.map(|line| Cause::UnreadField { line }),
        }
    }

    fn requires_weaker(&self) -> bool {
        self.setup.required != self.setup.offered[0]
    }

    fn key(&self, key: usize, level: Level, budget: &Budget) -> Checked {
        let (name, operations) = &self.keys[key];
        let initial = self.setup.choices.initial_of(self.history, name.as_ref());
        // Checks without a search count no steps, and progress is reported by steps. A check that
        // must stop finds that out itself, after it has tried what is cheap.
        let _ = budget.spend(operations.len() * 8);
        let source @ Source { places, .. } = &self.setup.source;
        let proof_writer =
            ProofWriter { operations: &self.history.operations, chosen: operations, places };
        let check = KeyCheck { proof_writer, initial, source, budget };
        match level {
            Level::FinalReads => final_reads::judge(&check),
            _ => judge_key(&check, self.model, level),
        }
    }

    /// The verdicts at all levels, given those on the keys.
    fn levels(&self, keys: &[Checked], budget: &Budget) -> Vec<Checked> {
        match (self.model, &self.setup.offered[..]) {
            (Model::Transactions, _) => transactions::levels(self.history, self.setup, budget),
            (Model::Set | Model::Counter, offered @ [_, _, ..]) => {
                let check = |level: &Level| {
                    let keys: Vec<_> =
                        (0..keys.len()).map(|at| self.key(at, *level, budget)).collect();
                    registers::of_all_keys(self.history, &keys).0
                };
                offered.iter().map(check).collect()
            }
            (Model::Register, [_, _, ..]) => {
                let count = self.history.operations.len();
                let steps = if self.requires_weaker() {
                    u64::MAX
                } else {
                    4 * steps(count, 0) + 100_000_000
                };
                budget.within(steps, || registers::levels(self.history, self.setup, keys, budget))
            }
            _ => Vec::new(),
        }
    }
}

fn steps(operations: usize, round: u32) -> u64 {
    (STEPS + STEPS_PER_OPERATION * operations as u64).saturating_mul(GROWTH.saturating_pow(round))
}

/// An estimate of the memory that a history takes.
fn history_bytes(history: &History) -> usize {
    let values = history
        .operations
        .iter()
        .map(|operation| form_bytes(&operation.input) + form_bytes(&operation.output));
    values.fold(history.operations.len().saturating_mul(OPERATION_BYTES), usize::saturating_add)
}

fn form_bytes(form: &Form) -> usize {
    // An allocation takes 32 bytes at least.
    let text = form.word().map_or(0, |word| word.len().max(32));
    let items = form.list().unwrap_or_default();
    text + size_of_val(items) * 3 / 2 + items.iter().map(form_bytes).sum::<usize>()
}
