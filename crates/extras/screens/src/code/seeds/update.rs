//! Starts and stops seeds and shrinking, and keeps both in step with the shown test.

use std::rc::Rc;

use splitbrain_base::lang::LocalizedText;
use splitbrain_maelstrom::Plan;
use splitbrain_runner::Invocation;
use splitbrain_runner::worker::{Job, Progress};

use crate::code::seeds::batch::{Batch, without_seed};
use crate::code::seeds::{SEEDS_MAX, Seeds, SeedsMsg, ShrinkStage, Shrinking, strings as words};
use crate::code::work::{Channel, Command, Event, Module, Outcome, Task};

/// An effect that the seeds' state asks the rest of the page to carry out.
#[derive(Debug)]
pub enum Effect {
    Command(Command),
    /// Shows the run of this plan.
    Open(Plan),
    /// Announces a text to screen readers.
    Announce(LocalizedText),
}

impl Seeds {
    /// Applies a message. `job` is the shown run's, and `module` is the one that ran it.
    pub fn update(&mut self, msg: SeedsMsg, module: &Module, job: &Job) -> Vec<Effect> {
        match msg {
            SeedsMsg::CountChanged(count) => self.count = count.clamp(1, SEEDS_MAX),
            SeedsMsg::Started => return self.start(module, job, self.count),
            SeedsMsg::Canceled => {
                self.batch.iter_mut().for_each(|batch| Rc::make_mut(batch).is_running = false);
                return vec![Effect::Command(Command::CancelSeeds)];
            }
            SeedsMsg::Focused(seed) => self.focused = seed,
            SeedsMsg::Opened(seed) => {
                self.focused = seed;
                return Plan::new(&job.options, seed).into_iter().map(Effect::Open).collect();
            }
            SeedsMsg::ShrinkAsked => {
                let stage = ShrinkStage::Running(Progress::default());
                self.shrinking = Some(Shrinking { job: job.clone(), stage });
                let task = Task::Shrink(module.clone(), job.clone());
                return vec![Effect::Command(Command::Start(Channel::Shrink, task))];
            }
            SeedsMsg::ShrinkCanceled => {
                self.shrinking = None;
                return vec![Effect::Command(Command::Cancel(Channel::Shrink))];
            }
        }
        Vec::new()
    }

    /// Handles worker events for seeds and shrinking, and ignores all others.
    pub fn receive(&mut self, event: Event) -> Vec<Effect> {
        let stage = match (event, &mut self.batch, &mut self.shrinking) {
            (Event::Finished(Channel::Seed(seed), result), Some(batch), _) => {
                let batch = Rc::make_mut(batch);
                match result {
                    Ok(Outcome::Tried(row)) => batch.finish(seed, Ok(row)),
                    Ok(_) => {}
                    Err(failure) => batch.finish(seed, Err(failure)),
                }
                return if batch.is_running { Vec::new() } else { ended(batch) };
            }
            (
                Event::Finished(Channel::Shrink, Ok(Outcome::Shrunk(Some(job)))),
                _,
                Some(shrinking),
            ) => {
                let (Ok(from), Ok(to)) = (shrinking.job.to_plan(), job.to_plan()) else {
                    return Vec::new();
                };
                *shrinking = Shrinking { job, stage: ShrinkStage::Shrunk(Box::new(from)) };
                return vec![Effect::Open(to)];
            }
            (Event::Finished(Channel::Shrink, Ok(_)), ..) => ShrinkStage::NoSmallerPlan,
            (Event::Finished(Channel::Shrink, Err(failure)), ..) => ShrinkStage::Failed(failure),
            (Event::Progressed(Channel::Shrink, progress), ..) => ShrinkStage::Running(progress),
            _ => return Vec::new(),
        };

        if let Some(shrinking) = &mut self.shrinking {
            shrinking.stage = stage;
        }
        Vec::new()
    }

    /// Adapts to a newly shown run. A new build reruns the same seeds. If the options, arguments or
    /// environment changed, the old results no longer apply and are dropped.
    pub fn follow(&mut self, module: &Module, job: &Job) -> Vec<Effect> {
        let mut effects = Vec::new();
        if self.shrinking.take_if(|shrinking| shrinking.job != *job).is_some() {
            effects.push(Effect::Command(Command::Cancel(Channel::Shrink)));
        }
        let Some(old) = self.batch.take_if(|batch| batch.job != without_seed(job)) else {
            return effects;
        };
        let Invocation { args, env, .. } = &old.job.program;
        let tally = old.tally();
        if (&old.job.options, args, env) != (&job.options, &job.program.args, &job.program.env) {
            effects.push(Effect::Command(Command::CancelSeeds));
            return effects;
        }
        let before = Some(tally).filter(|tally| tally.finished() > 0);
        self.batch = Some(Rc::new(Batch::new(job, before)));
        effects.extend(self.start(module, job, tally.total));
        effects
    }

    fn start(&mut self, module: &Module, job: &Job, count: usize) -> Vec<Effect> {
        let batch = Rc::make_mut(self.batch.get_or_insert_with(|| Rc::new(Batch::new(job, None))));
        let seeds = batch.start(count);
        self.focused = self.focused.min(count as u64);
        let module = module.clone();
        let job = batch.job.clone();
        vec![Effect::Command(Command::TrySeeds { module, job, seeds })]
    }
}

fn ended(batch: &Batch) -> Vec<Effect> {
    let text = batch
        .failure
        .as_ref()
        .map_or_else(|| words::tally(batch.tally()), |failure| failure.text());
    vec![Effect::Command(Command::CancelSeeds), Effect::Announce(text)]
}
