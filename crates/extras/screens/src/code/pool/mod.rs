//! Assigns tasks to workers, and ends workers that are stuck or no longer needed. It only decides:
//! the browser carries out its [`Action`]s, and reports replies and the passing of time.

#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

use splitbrain_runner::worker::{Job, NODES_MAX, Reply, Request};

use crate::code::work::{Channel, Event, Failure, Module, Outcome, SILENCE_MAX_MS, Task};

/// The time between two calls of [`Pool::tick`]. Counting ticks instead of reading a clock keeps
/// the watchdog from firing after the computer has slept.
pub const TICK_MS: u32 = 250;
/// A worker gets this long to finish a canceled task, which saves compiling its module again.
const GRACE_MS: u32 = 500;
/// The last idle worker is terminated after this time.
const IDLE_MS: u32 = 120_000;

pub type WorkerId = u32;

#[derive(Debug, PartialEq)]
pub enum Action {
    Spawn(WorkerId),
    Post(WorkerId, Box<Request>, Option<Rc<[u8]>>),
    Terminate(WorkerId),
    Remember(Module),
}

#[derive(Default)]
pub struct Pool {
    has_jspi: bool,
    /// Whether `make serve` may still be building the worker, which explains a failure to start
    /// one.
    pub is_building: bool,
    cores: usize,
    /// A seed starts only while fewer than this many workers are busy.
    busy_max: usize,
    workers: Vec<Worker>,
    last_id: WorkerId,
    /// The tasks that wait, the most urgent first.
    queue: BTreeMap<Channel, Task>,
    pub actions: VecDeque<Action>,
    /// Events not yet delivered to the page. Canceling a task removes its events.
    pub events: VecDeque<Event>,
}

struct Worker {
    id: WorkerId,
    /// The hash of the module that it has loaded.
    module: Option<String>,
    work: Option<Work>,
    /// The time since it last replied or got a task, or since its task was canceled.
    silence_ms: u32,
}

struct Work {
    /// `None` once the task is canceled.
    channel: Option<Channel>,
    task: Task,
    phase: Phase,
}

#[derive(Clone, Copy, PartialEq)]
enum Phase {
    /// The worker is loading the module that the task needs.
    Preparing,
    Working,
    /// The worker is checking a history. The judge has its own budget, so the watchdog is off.
    Checking,
}

impl Pool {
    pub fn new(cores: usize, has_jspi: bool) -> Pool {
        Pool { has_jspi, cores, busy_max: cores, ..Pool::default() }
    }

    pub fn has_workers(&self) -> bool {
        !self.workers.is_empty()
    }

    pub fn start(&mut self, channel: Channel, task: Task) {
        self.abandon(|other| other == channel);
        self.enqueue(channel, task);
        self.schedule();
    }

    pub fn try_seeds(&mut self, module: &Module, job: &Job, seeds: &[u64]) {
        self.abandon(Channel::is_seed);
        self.busy_max = self.cores;
        for &seed in seeds {
            let job = Job { seed, plan: None, ..job.clone() };
            self.enqueue(Channel::Seed(seed), Task::Try(module.clone(), job));
        }
        self.schedule();
    }

    pub fn cancel(&mut self, matches: impl Fn(Channel) -> bool) {
        self.abandon(matches);
        self.schedule();
    }

    /// Handles a worker's reply and its binary payload.
    pub fn receive(&mut self, id: WorkerId, reply: Reply, bytes: Vec<u8>) {
        let Some(index) = self.position(id) else { return };
        let worker = &mut self.workers[index];
        let Some(work) = &mut worker.work else { return };
        if work.channel.is_some() {
            worker.silence_ms = 0;
        }

        match reply {
            Reply::Progress(progress) => {
                work.phase = if progress.is_checking { Phase::Checking } else { Phase::Working };
                if let Some(channel) = work.channel.filter(|channel| !channel.is_seed()) {
                    self.events
                        .retain(|event| !matches!(event, Event::Progressed(c, _) if *c == channel));
                    self.events.push_back(Event::Progressed(channel, progress));
                }
                return;
            }
            Reply::Loaded { hash } => self.loaded(index, hash),
            Reply::Ran { job, trace } => {
                self.finish(index, Ok(Outcome::Ran { job, trace: trace.into() }));
            }
            Reply::Tried(row) => self.finish(index, Ok(Outcome::Tried(row))),
            Reply::Recorded => self.finish(index, Ok(Outcome::Recorded(bytes.into()))),
            Reply::Shrunk(job) => self.finish(index, Ok(Outcome::Shrunk(job))),
            Reply::Failed(reason) => self.finish(index, Err(Failure::Refused(reason))),
            // Another worker has accepted the module, so it is not to blame.
            Reply::Crashed(_) if work.phase == Phase::Preparing => return self.lose(id),
            Reply::Crashed(reason) => {
                self.finish(index, Err(Failure::Crashed(reason)));
                self.terminate(index);
            }
        }

        self.schedule();
    }

    /// Handles a worker that could not start. If it had a seed and other workers exist, the seed is
    /// requeued and the pool stops growing. Otherwise its task fails.
    pub fn lose(&mut self, id: WorkerId) {
        let Some(index) = self.position(id) else { return };
        if self.workers[index].channel().is_some_and(Channel::is_seed) && self.workers.len() > 1 {
            self.preempt(index);
            self.busy_max = self.workers.len();
        } else {
            if self.workers[index].channel().is_some_and(Channel::is_seed) {
                self.queue.retain(|channel, _| !channel.is_seed());
            }
            let failure = if self.is_building { Failure::NotBuilt } else { Failure::NoWorker };
            self.finish(index, Err(failure));
            self.terminate(index);
        }
        self.schedule();
    }

    /// Advances the watchdog by [`TICK_MS`], and terminates workers that have been silent for too
    /// long.
    pub fn tick(&mut self) {
        for index in (0..self.workers.len()).rev() {
            let worker = &mut self.workers[index];
            worker.silence_ms = worker.silence_ms.saturating_add(TICK_MS);
            if worker.timeout_ms().is_some_and(|ms| worker.silence_ms >= ms) {
                self.finish(index, Err(Failure::Unresponsive));
                self.terminate(index);
            }
        }
        self.schedule();
    }

    fn position(&self, id: WorkerId) -> Option<usize> {
        self.workers.iter().position(|worker| worker.id == id)
    }

    fn enqueue(&mut self, channel: Channel, task: Task) {
        if self.has_jspi || matches!(task, Task::Replay(_)) {
            self.queue.insert(channel, task);
        } else {
            self.events.push_back(Event::Finished(channel, Err(Failure::NoJspi)));
        }
    }

    fn abandon(&mut self, matches: impl Fn(Channel) -> bool) {
        self.queue.retain(|channel, _| !matches(*channel));
        self.events.retain(|event| !event.channel().is_some_and(&matches));
        for worker in &mut self.workers {
            let work = worker.work.as_mut();
            if work.and_then(|work| work.channel.take_if(|channel| matches(*channel))).is_some() {
                worker.silence_ms = 0;
            }
        }
    }

    fn loaded(&mut self, index: usize, hash: String) {
        let worker = &mut self.workers[index];
        worker.module = Some(hash.clone());
        match &mut worker.work {
            Some(Work { channel: Some(_), task: Task::Load { name, bytes }, .. }) => {
                let module = Module { name: name.clone(), hash, bytes: bytes.clone() };
                self.actions.push_back(Action::Remember(module.clone()));
                self.finish(index, Ok(Outcome::Loaded(module)));
            }
            Some(Work { channel: Some(_), task, phase }) => {
                *phase = Phase::Working;
                self.actions.push_back(post(worker.id, task));
            }
            _ => worker.work = None,
        }
    }

    fn finish(&mut self, index: usize, result: Result<Outcome, Failure>) {
        let worker = &mut self.workers[index];
        self.events.extend(worker.channel().map(|channel| Event::Finished(channel, result)));
        worker.work = None;
        worker.silence_ms = 0;
    }

    fn terminate(&mut self, index: usize) {
        self.actions.push_back(Action::Terminate(self.workers.remove(index).id));
    }

    /// Terminates a worker and requeues its task, unless that was canceled.
    fn preempt(&mut self, index: usize) {
        if let Some(Work { channel: Some(channel), task, .. }) = self.workers[index].work.take() {
            self.queue.insert(channel, task);
        }
        self.terminate(index);
    }

    /// Assigns queued tasks to workers in order of urgency, and then keeps at most one idle worker.
    /// It stops at the first task that must wait, so a seed never overtakes a more urgent task.
    fn schedule(&mut self) {
        while let Some((channel, task)) = self.queue.pop_first() {
            if self.must_wait(channel, &task) {
                self.queue.insert(channel, task);
                break;
            }
            self.make_room(nodes(&task));
            self.assign(channel, task);
        }
        // An idle worker keeps the address space of its nodes until it collects its garbage.
        while self.idle().count() > 1 {
            let oldest = self.idle().max_by_key(|index| self.workers[*index].silence_ms);
            oldest.into_iter().for_each(|index| self.terminate(index));
        }
    }

    fn idle(&self) -> impl Iterator<Item = usize> {
        (0..self.workers.len()).filter(|index| self.workers[*index].work.is_none())
    }

    fn running_nodes(&self) -> usize {
        self.workers
            .iter()
            .filter_map(|worker| worker.work.as_ref())
            .map(|work| nodes(&work.task))
            .sum()
    }

    fn must_wait(&self, channel: Channel, task: &Task) -> bool {
        let busy = self.workers.len() - self.idle().count();
        if channel.is_seed() {
            let is_full = busy >= self.busy_max || self.running_nodes() + nodes(task) > NODES_MAX;
            return busy > 0 && is_full;
        }
        // Wait for a worker that has the module and is finishing a canceled task, to avoid
        // compiling the module again.
        let mut prepared = self.workers.iter().filter(|worker| worker.is_prepared_for(task));
        prepared.clone().all(|worker| worker.work.is_some())
            && prepared.any(|worker| worker.channel().is_none())
    }

    /// Preempts seeds and canceled tasks until `nodes` more nodes fit within `NODES_MAX`, or none
    /// are left to preempt.
    fn make_room(&mut self, nodes: usize) {
        let is_preemptible = |worker: &Worker| {
            worker.work.is_some() && worker.channel().is_none_or(Channel::is_seed)
        };
        while self.running_nodes() + nodes > NODES_MAX {
            let Some(index) = self.workers.iter().rposition(is_preemptible) else { return };
            self.preempt(index);
        }
    }

    fn assign(&mut self, channel: Channel, task: Task) {
        let best = self.idle().max_by_key(|index| self.workers[*index].is_prepared_for(&task));
        let index = best.unwrap_or_else(|| self.spawn());
        let worker = &mut self.workers[index];
        let (action, phase) = match task.job() {
            Some((module, _)) if !worker.is_prepared_for(&task) => {
                (load(worker.id, &module.bytes), Phase::Preparing)
            }
            _ => (post(worker.id, &task), Phase::Working),
        };
        if phase == Phase::Preparing || matches!(task, Task::Load { .. }) {
            worker.module = None;
        }
        worker.work = Some(Work { channel: Some(channel), task, phase });
        worker.silence_ms = 0;
        self.actions.push_back(action);
    }

    fn spawn(&mut self) -> usize {
        self.last_id += 1;
        self.actions.push_back(Action::Spawn(self.last_id));
        self.workers.push(Worker { id: self.last_id, module: None, work: None, silence_ms: 0 });
        self.workers.len() - 1
    }
}

impl Worker {
    fn channel(&self) -> Option<Channel> {
        self.work.as_ref()?.channel
    }

    fn is_prepared_for(&self, task: &Task) -> bool {
        task.job().is_some_and(|(module, _)| self.module.as_ref() == Some(&module.hash))
    }

    /// The watchdog's timeout for this worker. Downloading, compiling, replaying and checking have
    /// none, because the user can cancel them.
    fn timeout_ms(&self) -> Option<u32> {
        match &self.work {
            None => Some(IDLE_MS),
            Some(Work { channel: None, .. }) => Some(GRACE_MS),
            Some(Work { task, phase: Phase::Working, .. }) => task.job().map(|_| SILENCE_MAX_MS),
            Some(_) => None,
        }
    }
}

fn nodes(task: &Task) -> usize {
    task.job().map_or(0, |(_, job)| job.options.node_count.into())
}

fn load(id: WorkerId, bytes: &Rc<[u8]>) -> Action {
    Action::Post(id, Box::new(Request::Load), Some(bytes.clone()))
}

fn post(id: WorkerId, task: &Task) -> Action {
    let (request, bytes) = match task {
        Task::Load { bytes, .. } => return load(id, bytes),
        Task::Run(_, job) => (Request::Run(job.clone()), None),
        Task::Try(_, job) => (Request::Try(job.clone()), None),
        Task::Record(_, job) => (Request::Record(job.clone()), None),
        Task::Shrink(_, job) => (Request::Shrink(job.clone()), None),
        Task::Replay(bytes) => (Request::Replay, Some(bytes.clone())),
    };
    Action::Post(id, Box::new(request), bytes)
}
