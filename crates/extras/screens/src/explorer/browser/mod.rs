//! Runs the explorer in a worker, or in time slices on the main thread if no worker can start, as
//! in a frame without an origin or a page opened from a file.

pub mod time_slices;

use std::cell::{Cell, OnceCell, RefCell};
use std::rc::{Rc, Weak};

use splitbrain_check::search_job::{SearchReport, SearchRequest};
use splitbrain_page::shell::browser::boot;
use splitbrain_page::shell::browser::window::later;
use splitbrain_page::shell::store::Store;
use splitbrain_page::state::editor::EditorMsg;
use splitbrain_page::state::model::Run;
use splitbrain_page::state::msg::Msg;
use splitbrain_page::state::tools::CheckMsg;
use wasm_bindgen::closure::Closure;
use web_sys::Worker;

use crate::browser::messages::{PAUSE, RESUME};
use crate::browser::spawn::{WorkerEvent, post, spawn};
use crate::explorer::browser::time_slices::TimeSlices;
use crate::explorer::engine::Engine;
use crate::explorer::service::{Command, EXPLORE};
use crate::explorer::state::ExplorerMsg;
use crate::explorer::strings::SCRIPT_NEEDS_WORKER;

/// The length of a slice on the main thread, so that the page can be drawn in between.
const SLICE_MS: f64 = 8.0;
const OUT_OF_MEMORY: &str = "the model checker ran out of memory";
const CHUNK_MISSING: &str = "the model checker could not be loaded";

thread_local! {
    static EXPLORER: OnceCell<Rc<Explorer>> = const { OnceCell::new() };
}

pub fn run(store: &Rc<Store>, command: &Command) {
    let new = || Explorer::new(Rc::downgrade(store));
    let explorer = EXPLORER.with(|explorer| explorer.get_or_init(new).clone());
    match command {
        Command::Start { request, next } => explorer.start(request.clone(), next.clone()),
        Command::Pause(paused) => explorer.set_paused(*paused),
        Command::Stop => explorer.stop(),
    }
}

struct Explorer {
    store: Weak<Store>,
    host: RefCell<Option<ExplorerHost>>,
    /// The search that follows if the present one finds nothing.
    ahead: RefCell<Option<Ahead>>,
    paused: Cell<bool>,
    /// The id of the current search, or 0. Reports from searches other than this one and `ahead`
    /// are ignored.
    present: Cell<u32>,
    latest: Cell<u32>,
}

enum ExplorerHost {
    Worker(Worker),
    MainThread(Rc<TimeSlices>),
}

/// A search started speculatively in a worker of its own, before the page asks for it.
struct Ahead {
    number: u32,
    request: Rc<SearchRequest>,
    worker: Worker,
    report: Option<SearchReport>,
}

impl Explorer {
    fn new(store: Weak<Store>) -> Rc<Explorer> {
        Rc::new(Explorer {
            store,
            host: RefCell::new(None),
            ahead: RefCell::new(None),
            paused: Cell::new(false),
            present: Cell::new(0),
            latest: Cell::new(0),
        })
    }

    fn start(self: &Rc<Explorer>, request: Rc<SearchRequest>, next: Option<Rc<SearchRequest>>) {
        let begun = self.ahead.borrow_mut().take_if(|ahead| ahead.request == request);
        self.stop();
        self.paused.set(false);
        if let Some(Ahead { number, worker, report, .. }) = begun {
            self.present.set(number);
            *self.host.borrow_mut() = Some(ExplorerHost::Worker(worker));
            self.look_ahead(next);
            // The search may already be over. Report that later, because the page is still handling
            // the previous search's report.
            let me = self.clone();
            return later(0, move || report.into_iter().for_each(|it| me.take_report(number, it)));
        }
        let number = self.number();
        self.present.set(number);
        match EXPLORE.get().and_then(|engine| self.start_worker(engine, &request, number)) {
            Some(worker) => {
                *self.host.borrow_mut() = Some(ExplorerHost::Worker(worker));
                self.look_ahead(next);
            }
            None => self.run_on_main_thread(&request),
        }
    }

    /// Starts the next search speculatively, if a core is left beside those of the current search
    /// and the page.
    fn look_ahead(self: &Rc<Explorer>, next: Option<Rc<SearchRequest>>) {
        let processors = web_sys::window().map(|window| window.navigator().hardware_concurrency());
        let has_spare_core = processors.is_some_and(|count| count > 2.0);
        if !has_spare_core {
            return;
        }
        let Some(request) = next else { return };
        let number = self.number();
        let worker = EXPLORE.get().and_then(|engine| self.start_worker(engine, &request, number));
        *self.ahead.borrow_mut() =
            worker.map(|worker| Ahead { number, request, worker, report: None });
    }

    fn number(&self) -> u32 {
        self.latest.set(self.latest.get() + 1);
        self.latest.get()
    }

    fn stop(&self) {
        self.present.set(0);
        self.forget_ahead();
        match self.host.borrow_mut().take() {
            Some(ExplorerHost::Worker(worker)) => worker.terminate(),
            Some(ExplorerHost::MainThread(slices)) => slices.stop(),
            None => {}
        }
    }

    fn forget_ahead(&self) {
        if let Some(ahead) = self.ahead.borrow_mut().take() {
            ahead.worker.terminate();
        }
    }

    fn set_paused(&self, paused: bool) {
        self.paused.set(paused);
        let word = if paused { PAUSE } else { RESUME };
        match &*self.host.borrow() {
            Some(ExplorerHost::Worker(worker)) => post(worker, word),
            Some(ExplorerHost::MainThread(slices)) => slices.set_paused(paused),
            None => {}
        }
        if let Some(ahead) = &*self.ahead.borrow() {
            post(&ahead.worker, word);
        }
    }

    fn dispatch(&self, msg: Msg) {
        if let Some(store) = self.store.upgrade() {
            store.dispatch(msg);
        }
    }

    fn report(&self, report: SearchReport) {
        let report = Rc::new(report);
        self.dispatch(Msg::from(ExplorerMsg::Reported { report }));
    }

    /// Starts a worker, which gets the request once it is ready.
    fn start_worker(
        self: &Rc<Explorer>,
        engine: &'static Engine,
        request: &Rc<SearchRequest>,
        number: u32,
    ) -> Option<Worker> {
        let me = Rc::downgrade(self);
        let request = request.clone();
        let listener = move |event: WorkerEvent| {
            let Some(me) = me.upgrade().filter(|me| me.is_wanted(number)) else { return };
            match event {
                WorkerEvent::Ready(worker) => {
                    post(&worker, &(engine.write_request)(&request));
                    me.set_paused(me.paused.get());
                }
                WorkerEvent::Reply(text) => {
                    if let Some(report) = (engine.read_report)(&text) {
                        me.take_report(number, report);
                    }
                }
                WorkerEvent::Unavailable => me.fail(number, &request, false),
                WorkerEvent::Crashed => me.fail(number, &request, true),
            }
        };
        spawn("", Rc::new(listener))
    }

    fn is_wanted(&self, number: u32) -> bool {
        let ahead = self.ahead.borrow();
        self.present.get() == number || ahead.as_ref().is_some_and(|ahead| ahead.number == number)
    }

    /// Forwards a report from the current search to the store, or keeps the latest one from the
    /// speculative search.
    fn take_report(&self, number: u32, report: SearchReport) {
        if self.present.get() == number {
            let is_over = report.outcome.is_over();
            self.report(report);
            // The speculative search is no longer needed, unless the report has just made it the
            // current one.
            if is_over && self.present.get() == number {
                self.forget_ahead();
            }
        } else if let Some(ahead) = &mut *self.ahead.borrow_mut()
            && ahead.number == number
        {
            ahead.report = Some(report);
        }
    }

    /// Handles the failure of a worker. A speculative search is dropped, and starts again when it
    /// is asked for. For the current search, a failure after the worker `was_ready` is reported as
    /// out of memory, and an earlier one falls back to the main thread.
    fn fail(self: &Rc<Explorer>, number: u32, request: &SearchRequest, was_ready: bool) {
        if self.present.get() != number {
            self.forget_ahead();
        } else if was_ready {
            self.stop();
            self.report(SearchReport::failed(OUT_OF_MEMORY.to_string()));
        } else {
            self.fall_back(request);
        }
    }

    /// Continues on the main thread after a worker has failed to start.
    fn fall_back(self: &Rc<Explorer>, request: &SearchRequest) {
        self.stop();
        self.run_on_main_thread(request);
    }

    /// Searches in time slices on the main thread. Refuses a script, because one of its states may
    /// take seconds.
    fn run_on_main_thread(self: &Rc<Explorer>, request: &SearchRequest) {
        let Some(store) = self.store.upgrade() else { return };
        if store.model().run().and_then(Run::script).is_some() {
            let why = SCRIPT_NEEDS_WORKER.get(store.model().settings.lang);
            let (me, number) = (self.clone(), self.present.get());
            let blocked = move || me.take_report(number, SearchReport::failed(why.to_string()));
            let not_fetched = move || {
                store.dispatch(CheckMsg::Stopped.into());
                store.fetch_failed(EXPLORE.file, Some(Box::new(EditorMsg::SearchAsked.into())));
            };
            return boot::check_host(
                Closure::once_into_js(blocked),
                Closure::once_into_js(not_fetched),
            );
        }
        let me = Rc::downgrade(self);
        let report = Rc::new(move |report: Option<SearchReport>| {
            let Some(me) = me.upgrade() else { return };
            me.report(report.unwrap_or_else(|| SearchReport::failed(CHUNK_MISSING.to_string())));
        });
        let slices = TimeSlices::begin(request.clone(), SLICE_MS, report);
        slices.set_paused(self.paused.get());
        *self.host.borrow_mut() = Some(ExplorerHost::MainThread(slices));
    }
}
