//! Starts the program in a worker, for the explorer, the judge and experiments.
//!
//! The page sends `www/worker.js` the addresses of the program's parts. The worker loads them, and
//! answers `READY` or `FAILED`. All further messages are texts.

use std::cell::Cell;
use std::rc::Rc;

use splitbrain_page::shell::browser::window::document;
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Element, MessageEvent, Worker, WorkerOptions, WorkerType};

use crate::browser::messages::{FAILED, READY};

const SCRIPT: &str = "worker.js";

/// What the page hears from a worker.
pub enum WorkerEvent {
    /// The worker has loaded the program, and takes requests.
    Ready(Worker),
    Reply(String),
    /// The worker could not load the program or one of its chunks.
    Unavailable,
    /// The worker threw an error after it was ready, usually because it ran out of memory.
    Crashed,
}

/// Starts a worker, which learns its job from `name`. Returns `None` if the browser refuses at
/// once, as in a frame without an origin.
pub fn spawn(name: &str, listener: Rc<dyn Fn(WorkerEvent)>) -> Option<Worker> {
    let addresses = addresses()?;
    let options = WorkerOptions::new();
    options.set_type(WorkerType::Module);
    options.set_name(name);
    let worker = Worker::new_with_options(SCRIPT, &options).ok()?;
    let is_ready = Rc::new(Cell::new(false));
    let on_error = {
        let listener = listener.clone();
        let is_ready = is_ready.clone();
        Closure::<dyn Fn()>::new(move || {
            listener(if is_ready.get() { WorkerEvent::Crashed } else { WorkerEvent::Unavailable });
        })
    };
    let on_message = Closure::<dyn Fn(MessageEvent)>::new(move |event: MessageEvent| {
        let text = event.data().as_string().unwrap_or_default();
        // A listener that held its worker would keep it from being collected.
        listener(match event.target() {
            Some(worker) if text == READY => {
                is_ready.set(true);
                WorkerEvent::Ready(worker.unchecked_into())
            }
            _ if text == FAILED => WorkerEvent::Unavailable,
            _ => WorkerEvent::Reply(text),
        });
    });
    worker.set_onmessage(Some(on_message.into_js_value().unchecked_ref()));
    worker.set_onerror(Some(on_error.into_js_value().unchecked_ref()));
    post(&worker, &addresses);
    Some(worker)
}

pub fn post(worker: &Worker, text: &str) {
    // Posting text does not fail.
    let _ = worker.post_message(&JsValue::from_str(text));
}

/// The URLs that a worker loads the program from, one per line: the JavaScript, the WebAssembly,
/// and each chunk, between its name and those of the files that it needs.
fn addresses() -> Option<String> {
    let document = document()?;
    let address = |link: Element| {
        let link = link.dyn_into::<web_sys::HtmlLinkElement>().ok()?;
        Some(link.href())
    };
    let start = |name: &str| {
        let link = document.query_selector(&format!("link[data-start=\"{name}\"]")).ok()??;
        address(link)
    };
    let mut lines = vec![start("js")?, start("wasm")?];
    let chunks = document.query_selector_all("link[data-chunk]").ok()?;
    for index in 0..chunks.length() {
        let link = chunks.get(index)?.dyn_into::<Element>().ok()?;
        let name = link.get_attribute("data-chunk")?;
        let needs = link.get_attribute("data-needs").unwrap_or_default();
        lines.push(format!("{name} {} {needs}", address(link)?));
    }
    Some(lines.join("\n"))
}
