//! Runs the open experiment in a pool of workers, one per core but one. Until the first is ready,
//! or if none can start (as in a sandboxed frame), it runs in time slices on the main thread.

use std::cell::RefCell;
use std::rc::{Rc, Weak};

use splitbrain_experiment::table::Batch;
use splitbrain_page::shell::browser::window::later;
use splitbrain_page::shell::store::Store;
use splitbrain_presentation::export::worker_message::{decode, encode};
use web_sys::Worker;

use crate::browser::spawn::{WorkerEvent, post, spawn};
use crate::experiments::browser::worker as experiment_worker;
use crate::experiments::job::{Reply, Request, SharedJob, SlicedRun};
use crate::experiments::msg::ExperimentMsg;
use crate::experiments::state::active_job;
use crate::explorer::browser::time_slices::now;

const SLICE_MS: f64 = 12.0;
/// The least time between two updates of the plots.
const REPORT_MS: f64 = 80.0;
/// The largest share of the main thread's time that updating the plots may take.
const REPORT_SHARE: f64 = 0.15;
/// How long a worker may spend on a batch that is no longer wanted before it is terminated.
const GRACE_MS: i32 = 300;
/// How long idle workers are kept, so that a changed experiment needn't wait for new ones.
const IDLE_MS: i32 = 20_000;

thread_local! {
    static POOL: RefCell<Pool> = RefCell::default();
}

#[derive(Default)]
struct Pool {
    store: Weak<Store>,
    slots: Vec<Slot>,
    slots_made: u32,
    /// Set when a worker could not start. Another one would fail in the same way.
    has_no_workers: bool,
    /// The run being simulated on the main thread.
    sliced: Option<SlicedRun>,
    is_slice_due: bool,
    is_report_due: bool,
    /// The time of the next check for workers to terminate.
    check_ms: Option<f64>,
    next_report_ms: f64,
    last_work_ms: f64,
}

struct Slot {
    id: u32,
    worker: Worker,
    /// The link of the experiment that the worker has opened, or is opening.
    link: Option<Rc<str>>,
    state: SlotState,
}

enum SlotState {
    /// The worker is loading the program or an experiment.
    Loading,
    Idle,
    Busy {
        job: SharedJob,
        batch: Batch,
        since_ms: f64,
    },
}

impl Drop for Slot {
    fn drop(&mut self) {
        self.worker.set_onmessage(None);
        self.worker.set_onerror(None);
        self.worker.terminate();
        if let SlotState::Busy { job, batch, .. } = &self.state {
            job.borrow_mut().give_back(batch.clone());
        }
    }
}

impl Slot {
    fn post(&self, request: &Request) {
        post(&self.worker, &encode(request));
    }

    /// Sends an idle worker the job's experiment or, if it has that open, the next batch.
    fn feed(&mut self, job: &SharedJob) {
        let link = job.borrow().link.clone();
        if self.link.as_ref() != Some(&link) {
            self.post(&Request::Open { link: link.to_string() });
            (self.link, self.state) = (Some(link), SlotState::Loading);
            return;
        }
        let next = job.borrow_mut().next_batch();
        if let Some(batch) = next {
            self.post(&Request::Run { batch: batch.clone(), wanted: job.borrow().wanted() });
            self.state = SlotState::Busy { job: job.clone(), batch, since_ms: now() };
        }
    }
}

/// Starts or updates the pool for the open experiment, once the current message has been handled.
pub fn run_experiment(store: Weak<Store>) {
    POOL.with_borrow_mut(|pool| pool.store = store);
    later(0, || with_pool(|_| {}));
}

/// Applies `change` to the pool, then reschedules its workers for the open experiment.
fn with_pool(change: impl FnOnce(&mut Pool)) {
    POOL.with_borrow_mut(|pool| {
        change(pool);
        pool.schedule();
    });
}

impl Pool {
    fn job(&self) -> Option<SharedJob> {
        active_job(&self.store.upgrade()?.model())
    }

    fn schedule(&mut self) {
        let job = self.job();
        let is_wanted = |other: &SharedJob| job.as_ref().is_some_and(|job| Rc::ptr_eq(job, other));

        self.slots.retain(|slot| match &slot.state {
            SlotState::Busy { job, since_ms, .. } => {
                is_wanted(job) || now() - since_ms < f64::from(GRACE_MS)
            }
            _ => true,
        });
        self.sliced.take_if(|run| !is_wanted(&run.job));

        let Some(job) = job.clone() else { return self.wind_down() };
        self.last_work_ms = now();
        self.start_workers();
        for slot in self.slots.iter_mut().filter(|slot| matches!(slot.state, SlotState::Idle)) {
            slot.feed(&job);
        }

        let busy = |slot: &Slot| match &slot.state {
            SlotState::Busy { job, .. } => Some(is_wanted(job)),
            _ => None,
        };
        if self.slots.iter().any(|slot| busy(slot) == Some(false)) {
            self.check_in(GRACE_MS);
        }

        // A script may take long to load and to check, so it gets no head start in the page.
        let has_worker = self.slots.iter().any(|slot| busy(slot) == Some(true));
        if has_worker || !self.has_no_workers && job.borrow().script().is_some() {
            self.sliced = None;
        } else if !std::mem::replace(&mut self.is_slice_due, true) {
            later(0, || with_pool(Pool::run_slice));
        }
    }

    /// Ends the workers some time after their last batch.
    fn wind_down(&mut self) {
        if now() - self.last_work_ms >= f64::from(IDLE_MS) {
            self.slots.clear();
        } else if !self.slots.is_empty() {
            let is_busy = |slot: &Slot| matches!(slot.state, SlotState::Busy { .. });
            self.check_in(if self.slots.iter().any(is_busy) { GRACE_MS } else { IDLE_MS });
        }
    }

    fn check_in(&mut self, ms: i32) {
        let at_ms = now() + f64::from(ms);
        if self.check_ms.is_none_or(|due_ms| at_ms < due_ms) {
            self.check_ms = Some(at_ms);
            later(ms, || with_pool(|pool| pool.check_ms = None));
        }
    }

    fn start_workers(&mut self) {
        let cores = web_sys::window().map_or(1.0, |it| it.navigator().hardware_concurrency());
        while !self.has_no_workers && self.slots.len() < (cores as usize).saturating_sub(1).max(1) {
            self.slots_made += 1;
            match start_worker(self.slots_made) {
                Some(slot) => self.slots.push(slot),
                None => self.has_no_workers = true,
            }
        }
    }

    fn run_slice(&mut self) {
        self.is_slice_due = false;
        let Some(job) = self.job() else { return };
        let end_ms = now() + SLICE_MS;
        while now() < end_ms {
            let Some(run) = self.sliced.take().or_else(|| SlicedRun::next(&job)) else { break };
            self.sliced = run.advance();
        }
        self.report();
    }

    /// Handles a worker's reply; `reply` is `None` if the worker has crashed.
    fn receive(&mut self, id: u32, reply: Option<Reply>) {
        let Some(index) = self.slots.iter().position(|slot| slot.id == id) else { return };
        let state = std::mem::replace(&mut self.slots[index].state, SlotState::Idle);
        match (reply, state) {
            (Some(Reply::Idle), _) => return,
            (Some(Reply::Rows(rows)), SlotState::Busy { job, batch, since_ms }) => {
                job.borrow_mut().accept_timed(batch, rows, now() - since_ms);
            }
            // Whatever crashed the worker would crash the page.
            (None, SlotState::Busy { job, batch, .. }) => {
                job.borrow_mut().crash(batch);
                self.slots.remove(index);
            }
            (_, state) => {
                self.slots[index].state = state;
                self.slots.remove(index);
                self.has_no_workers = true;
            }
        }
        self.report();
    }

    /// Tells the page about new rows: at once if they are the last, and otherwise throttled to
    /// `REPORT_SHARE` of its time.
    fn report(&mut self) {
        let is_last = self.job().is_none();
        if std::mem::replace(&mut self.is_report_due, true) && !is_last {
            return;
        }
        let wait_ms = if is_last { 0.0 } else { (self.next_report_ms - now()).max(0.0) };
        let store = self.store.clone();
        later(wait_ms as i32, move || {
            let began_ms = now();
            if let Some(store) = store.upgrade() {
                store.dispatch(ExperimentMsg::Progressed.into());
            }
            // The page is drawn before this next task.
            later(0, move || {
                let pause_ms = ((now() - began_ms) / REPORT_SHARE).clamp(REPORT_MS, 1_000.0);
                POOL.with_borrow_mut(|pool| pool.next_report_ms = began_ms + pause_ms);
            });
            POOL.with_borrow_mut(|pool| {
                (pool.is_report_due, pool.next_report_ms) = (false, now() + REPORT_MS);
            });
        });
    }
}

fn start_worker(id: u32) -> Option<Slot> {
    let listener = move |event: WorkerEvent| {
        let reply = match event {
            WorkerEvent::Ready(_) => Some(Reply::Idle),
            WorkerEvent::Reply(text) => Some(decode(&text).unwrap_or(Reply::Unable)),
            WorkerEvent::Unavailable => Some(Reply::Unable),
            WorkerEvent::Crashed => None,
        };
        with_pool(|pool| pool.receive(id, reply));
    };
    let worker = spawn(experiment_worker::NAME, Rc::new(listener))?;
    Some(Slot { id, worker, link: None, state: SlotState::Loading })
}
