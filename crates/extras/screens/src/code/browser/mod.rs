//! Carries out the commands of a test of real code: runs the workers as the pool decides, and
//! passes their results on to the page.

mod modules;
mod web;
mod worker;

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::{Rc, Weak};

use splitbrain_page::shell::browser::files;
use splitbrain_page::shell::browser::window::{document, later};
use splitbrain_page::shell::store::Store;
use splitbrain_runner::worker::Reply;
use yew::platform::spawn_local;

use crate::code::browser::worker::CodeWorker;
use crate::code::msg::CodeMsg;
use crate::code::pool::{Action, Pool, TICK_MS, WorkerId};
use crate::code::work::{Build, Channel, Command, Event, Failure};

/// Progress reports and the results of seeds are batched for this long, so that the page is not
/// redrawn for each.
const BATCH_MS: i32 = 100;

thread_local! {
    static HOST: RefCell<Host> = RefCell::new(Host::new());
}

struct Host {
    store: Weak<Store>,
    pool: Pool,
    workers: BTreeMap<WorkerId, CodeWorker>,
    is_tick_due: bool,
    is_batch_due: bool,
}

pub fn run(store: &Rc<Store>, command: &Command) {
    with_host(|host| {
        host.store = Rc::downgrade(store);
        host.obey(command.clone());
    });
}

/// Applies `change` to the host, then carries out the actions that its pool has queued.
fn with_host(change: impl FnOnce(&mut Host)) {
    HOST.with_borrow_mut(|host| {
        change(host);
        while let Some(action) = host.pool.actions.pop_front() {
            host.act(action);
        }
        host.set_timers();
    });
}

/// Runs `work` in the background, and queues the event that it returns for the page.
fn report(work: impl Future<Output = Event> + 'static) {
    spawn_local(async move {
        let event = work.await;
        with_host(|host| host.pool.events.push_back(event));
    });
}

/// Dispatches the queued events to the store, one at a time, because the reaction to one may cancel
/// the others.
fn deliver() {
    let next = |host: &mut Host| host.store.upgrade().zip(host.pool.events.pop_front());
    while let Some((store, event)) = HOST.with_borrow_mut(next) {
        store.dispatch(CodeMsg::Work(event).into());
    }
}

fn receive(id: WorkerId, message: Option<(Reply, Vec<u8>)>) {
    with_host(|host| match message {
        Some((reply, bytes)) => host.pool.receive(id, reply, bytes),
        None => host.pool.lose(id),
    });
}

/// Selects the `<link>` that `tools/trunk/real-code.mjs` adds to the page.
fn example_link(build: Build) -> &'static str {
    match build {
        Build::Buggy => r#"link[data-example="broadcast"]"#,
        Build::Fixed => r#"link[data-example="broadcast-fixed"]"#,
    }
}

/// Whether this page was served before the worker and the example were built.
fn is_building() -> bool {
    web::href("link[data-building]").is_some()
}

impl Host {
    fn new() -> Host {
        let cores = web_sys::window().map_or(1.0, |it| it.navigator().hardware_concurrency());
        let mut pool = Pool::new(cores as usize, worker::has_jspi());
        pool.is_building = is_building();
        Host {
            store: Weak::new(),
            pool,
            workers: BTreeMap::new(),
            is_tick_due: false,
            is_batch_due: false,
        }
    }

    fn obey(&mut self, command: Command) {
        match command {
            Command::Start(channel, task) => self.pool.start(channel, task),
            Command::Cancel(channel) => self.pool.cancel(|other| other == channel),
            Command::TrySeeds { module, job, seeds } => self.pool.try_seeds(&module, &job, &seeds),
            Command::CancelSeeds => self.pool.cancel(Channel::is_seed),
            Command::CancelAll => self.pool.cancel(|_| true),
            Command::Probe => {
                self.pool.events.push_back(Event::Probed { has_jspi: worker::has_jspi() });
                report(async { Event::Listed(modules::list().await) });
            }
            Command::Recall { hash } => report(async {
                let file = modules::recall(&hash).await;
                Event::Recalled { hash, file }
            }),
            Command::Forget => report(async {
                modules::forget().await;
                Event::Listed(modules::list().await)
            }),
            Command::Save { name, bytes } => {
                document().and_then(|document| files::save(&document, &name, &bytes));
            }
            Command::FetchExample(build) => report(async move {
                let bytes = web::download(example_link(build)).await;
                let failure = if is_building() { Failure::NotBuilt } else { Failure::NoDownload };
                Event::ExampleFetched(build, bytes.ok_or(failure))
            }),
        }
    }

    fn act(&mut self, action: Action) {
        match action {
            Action::Spawn(id) => match CodeWorker::start(move |message| receive(id, message)) {
                Some(worker) => drop(self.workers.insert(id, worker)),
                None => self.pool.lose(id),
            },
            Action::Post(id, request, bytes) => {
                let worker = self.workers.get(&id);
                if worker.and_then(|worker| worker.post(&request, bytes.as_deref())).is_none() {
                    self.pool.lose(id);
                }
            }
            Action::Terminate(id) => drop(self.workers.remove(&id)),
            Action::Remember(module) => report(async move {
                // If storage is full or forbidden, the module is not remembered.
                let _ = modules::remember(&module).await;
                Event::Listed(modules::list().await)
            }),
        }
    }

    fn set_timers(&mut self) {
        if self.pool.has_workers() && !std::mem::replace(&mut self.is_tick_due, true) {
            later(TICK_MS as i32, || {
                with_host(|host| {
                    host.is_tick_due = false;
                    host.pool.tick();
                });
            });
        }
        let can_wait =
            |it: &Event| matches!(it, Event::Progressed(..) | Event::Finished(Channel::Seed(_), _));
        if !self.pool.events.iter().all(can_wait) {
            later(0, deliver);
        } else if !self.pool.events.is_empty() && !std::mem::replace(&mut self.is_batch_due, true) {
            later(BATCH_MS, || {
                HOST.with_borrow_mut(|host| host.is_batch_due = false);
                deliver();
            });
        }
    }
}
