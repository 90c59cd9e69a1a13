//! One worker that runs real programs. `splitbrain_runner::worker` describes its messages.

use std::rc::Rc;

use js_sys::{Object, Reflect, Uint8Array};
use splitbrain_runner::worker::{PROGRAM_LINK, Reply, Request, SCRIPT_LINK};
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Event, MessageEvent, Worker, WorkerOptions, WorkerType};

use crate::code::browser::web::{global, href, property};

/// A Web Worker that runs a program under test. Dropping it terminates the worker.
pub struct CodeWorker {
    worker: Worker,
    _listeners: [Closure<dyn Fn(Event)>; 2],
}

impl CodeWorker {
    /// Starts a worker. `receive` gets each reply with its bytes, or `None` if the worker's script
    /// has failed.
    pub fn start(receive: impl Fn(Option<(Reply, Vec<u8>)>) + 'static) -> Option<CodeWorker> {
        let options = WorkerOptions::new();
        options.set_type(WorkerType::Module);
        let worker = Worker::new_with_options(&href(SCRIPT_LINK)?, &options).ok()?;
        let receive = Rc::new(receive);
        let fail = receive.clone();
        let on_message = Closure::<dyn Fn(Event)>::new(move |event: Event| {
            receive(Some(read(&event.unchecked_into::<MessageEvent>().data())));
        });
        let on_error = Closure::<dyn Fn(Event)>::new(move |_| fail(None));
        worker.set_onmessage(Some(on_message.as_ref().unchecked_ref()));
        worker.set_onerror(Some(on_error.as_ref().unchecked_ref()));
        let started = CodeWorker { worker, _listeners: [on_message, on_error] };
        started.worker.post_message(&href(PROGRAM_LINK)?.into()).ok()?;
        Some(started)
    }

    pub fn post(&self, request: &Request, bytes: Option<&[u8]>) -> Option<()> {
        let message = Object::new();
        Reflect::set(&message, &"json".into(), &serde_json::to_string(request).ok()?.into())
            .ok()?;
        if let Some(bytes) = bytes {
            Reflect::set(&message, &"bytes".into(), &Uint8Array::from(bytes)).ok()?;
        }
        self.worker.post_message(&message).ok()
    }
}

impl Drop for CodeWorker {
    fn drop(&mut self) {
        self.worker.set_onmessage(None);
        self.worker.set_onerror(None);
        self.worker.terminate();
    }
}

/// Whether the browser has WebAssembly JavaScript Promise Integration.
pub fn has_jspi() -> bool {
    let webassembly = global("WebAssembly");
    ["Suspending", "promising"].iter().all(|name| property(&webassembly, name).is_function())
}

fn read(message: &JsValue) -> (Reply, Vec<u8>) {
    let json = property(message, "json").as_string().unwrap_or_default();
    let reply = serde_json::from_str(&json)
        .unwrap_or_else(|error| Reply::Crashed(format!("its reply is invalid ({error})")));
    let bytes = property(message, "bytes").dyn_into::<Uint8Array>();
    (reply, bytes.map(|bytes| bytes.to_vec()).unwrap_or_default())
}
