//! The explorer's work in slices of time, between which messages arrive and the page stays
//! responsive: long slices in a worker, short ones in the page.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use splitbrain_check::search_job::{SearchReport, SearchRequest};
use splitbrain_page::shell::chunks::{self, fetch};
use wasm_bindgen::closure::Closure;
use wasm_bindgen::prelude::wasm_bindgen;

use crate::explorer::engine::Work;
use crate::explorer::service::{EXPLORE, LINKS};

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_name = setTimeout)]
    fn set_timeout(work: &js_sys::Function, ms: i32) -> i32;
    #[wasm_bindgen(js_namespace = performance)]
    pub fn now() -> f64;
}

/// Receives each report of a search, or `None` if a chunk could not be loaded.
pub type OnReport = Rc<dyn Fn(Option<SearchReport>)>;

pub struct TimeSlices {
    on_report: OnReport,
    slice_ms: f64,
    work: RefCell<Option<Work>>,
    paused: Cell<bool>,
    /// Whether the next slice is scheduled.
    scheduled: Cell<bool>,
    stopped: Cell<bool>,
}

impl TimeSlices {
    /// Starts a search as soon as its chunks have loaded.
    pub fn begin(request: SearchRequest, slice_ms: f64, on_report: OnReport) -> Rc<TimeSlices> {
        let slices = Rc::new(TimeSlices {
            on_report,
            slice_ms,
            work: RefCell::new(None),
            paused: Cell::new(false),
            scheduled: Cell::new(false),
            stopped: Cell::new(false),
        });
        load_and_start(slices.clone(), request);
        slices
    }

    pub fn set_paused(self: &Rc<TimeSlices>, paused: bool) {
        self.paused.set(paused);
        self.schedule();
    }

    pub fn stop(&self) {
        self.stopped.set(true);
        *self.work.borrow_mut() = None;
    }

    fn schedule(self: &Rc<TimeSlices>) {
        if self.paused.get() || self.scheduled.get() || self.work.borrow().is_none() {
            return;
        }
        self.scheduled.set(true);
        let slices = self.clone();
        let slice = Closure::once_into_js(move || slices.run_slice());
        set_timeout(&slice.into(), 0);
    }

    fn run_slice(self: &Rc<TimeSlices>) {
        self.scheduled.set(false);
        if self.paused.get() {
            return;
        }
        // Taken out, so that the receiver of the report can stop the search.
        let Some(mut work) = self.work.borrow_mut().take() else { return };
        let report = work(&now, self.slice_ms);
        if !report.outcome.is_over() && !self.stopped.get() {
            *self.work.borrow_mut() = Some(work);
        }
        (self.on_report)(Some(report));
        self.schedule();
    }
}

/// Loads one chunk after the other, then starts.
fn load_and_start(slices: Rc<TimeSlices>, request: SearchRequest) {
    let missing = match EXPLORE.get() {
        None => Some(EXPLORE.file),
        Some(_) => chunks::chunk_needed_by(&request.payload),
    };
    if let Some(file) = missing {
        fetch(file, move |loaded| match loaded {
            true => load_and_start(slices, request),
            false => (slices.on_report)(None),
        });
        return;
    }
    let (Some(engine), Some(links)) = (EXPLORE.get(), LINKS.get()) else { return };
    if !slices.stopped.get() {
        *slices.work.borrow_mut() = Some((engine.begin)(request, links));
        slices.schedule();
    }
}
