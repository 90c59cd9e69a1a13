//! The program in a worker: it has no document and carries out one search, checks one history, or
//! simulates the runs of experiments.

use std::cell::RefCell;
use std::rc::Rc;

use splitbrain_check::search_job::SearchReport;
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{DedicatedWorkerGlobalScope, MessageEvent};

use crate::shell::browser::experiment_worker;
use crate::shell::browser::time_slices::{TimeSlices, now};
use crate::shell::chunks::browser::{SERVE_EXPERIMENT, SERVE_SEARCH};
use crate::shell::chunks::{EXPLORE, LANES, fetch};

/// The time between two reports.
const SLICE_MS: f64 = 100.0;
/// Messages from the page besides its request.
pub const PAUSE: &str = "pause";
pub const RESUME: &str = "resume";
/// The prefix of a request to check an imported history.
pub const HISTORY: &str = "history ";
/// Messages to the page besides reports.
pub const READY: &str = "ready";
pub const FAILED: &str = "failed";

pub fn serve() {
    let Ok(scope) = js_sys::global().dyn_into::<DedicatedWorkerGlobalScope>() else { return };
    let is_experiment = scope.name() == experiment_worker::NAME;
    let serve = if is_experiment { &SERVE_EXPERIMENT } else { &SERVE_SEARCH };
    fetch(serve.file, move |_| match serve.get() {
        Some(serve) => serve(scope),
        None => post(&scope, FAILED),
    });
}

pub fn listen(scope: DedicatedWorkerGlobalScope) {
    // The chunk with the search also writes reports as text.
    let Some(engine) = EXPLORE.get() else { return post(&scope, FAILED) };
    let slices: RefCell<Option<Rc<TimeSlices>>> = RefCell::new(None);
    let replies = scope.clone();
    let on_message = Closure::<dyn Fn(MessageEvent)>::new(move |event: MessageEvent| {
        let text = event.data().as_string().unwrap_or_default();
        if let Some(request) = text.strip_prefix(HISTORY) {
            return check_history(replies.clone(), request.to_string());
        }
        let running = slices.borrow().clone();
        match (running, text.as_str()) {
            (Some(slices), PAUSE) => slices.set_paused(true),
            (Some(slices), RESUME) => slices.set_paused(false),
            _ => {
                let Some(request) = (engine.read_request)(&text) else { return };
                let scope = replies.clone();
                let on_report = Rc::new(move |report: Option<SearchReport>| match report {
                    Some(report) => post(&scope, &(engine.write_report)(&report)),
                    None => post(&scope, FAILED),
                });
                *slices.borrow_mut() = Some(TimeSlices::begin(request, SLICE_MS, on_report));
            }
        }
    });
    scope.set_onmessage(Some(on_message.into_js_value().unchecked_ref()));
    post(&scope, READY);
}

pub fn post(scope: &DedicatedWorkerGlobalScope, text: &str) {
    // Posting text does not fail.
    let _ = scope.post_message(&JsValue::from_str(text));
}

fn check_history(scope: DedicatedWorkerGlobalScope, request: String) {
    fetch(LANES.file, move |_| {
        let (now_ms, send) = (|| now() as u64, |reply: &str| post(&scope, reply));
        if LANES.get().and_then(|lanes| (lanes.check_history)(request, &now_ms, &send)).is_none() {
            send(FAILED);
        }
    });
}
