//! Checks an imported history in a worker, so that the page stays responsive and can cancel it.

use std::cell::RefCell;
use std::rc::Rc;

use splitbrain_page::shell::store::Store;
use splitbrain_page::state::msg::Msg;
use web_sys::Worker;

use crate::browser::messages::HISTORY;
use crate::browser::spawn::{WorkerEvent, post, spawn};
use crate::imported_history::msg::HistoryMsg;

thread_local! {
    /// The worker of the current check. A new request replaces it.
    static WORKER: RefCell<Option<Worker>> = const { RefCell::new(None) };
}

/// Cancels the current check and starts the requested one. Its replies go to the store. An empty
/// reply means that no worker is available, so the page must run the check itself.
pub fn judge(store: &Rc<Store>, request: Option<String>) {
    stop();
    let Some(request) = request else { return };
    let worker = start(store, request);
    if worker.is_none() {
        reply(store, "");
    }
    WORKER.set(worker);
}

fn stop() {
    if let Some(worker) = WORKER.take() {
        worker.terminate();
    }
}

fn reply(store: &Rc<Store>, text: &str) {
    let reply = text.to_string();
    store.dispatch(Msg::from(HistoryMsg::CheckReplied { reply }));
}

fn start(store: &Rc<Store>, request: String) -> Option<Worker> {
    let store = store.clone();
    let listener = move |event: WorkerEvent| match event {
        WorkerEvent::Ready(worker) => post(&worker, &format!("{HISTORY}{request}")),
        WorkerEvent::Reply(text) => reply(&store, &text),
        WorkerEvent::Unavailable | WorkerEvent::Crashed => {
            stop();
            reply(&store, "");
        }
    };
    spawn("", Rc::new(listener))
}
