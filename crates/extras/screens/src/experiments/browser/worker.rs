//! A worker of experiments: it simulates the batches that the page sends, and replies with their
//! rows.

use std::cell::RefCell;
use std::rc::Rc;

use splitbrain_experiment::valid::ValidExperiment;
use splitbrain_experiment_runs::{ExperimentDecoding, decode_experiment, measure_batch};
use splitbrain_page::shell::chunks::fetch;
use splitbrain_presentation::export::worker_message::{decode, encode};
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{DedicatedWorkerGlobalScope, MessageEvent};

use crate::browser::messages::{READY, post};
use crate::experiments::job::{Reply, Request};

/// The name that the page gives to such a worker.
pub const NAME: &str = "experiment";

struct Server {
    scope: DedicatedWorkerGlobalScope,
    experiment: RefCell<Option<ValidExperiment>>,
}

pub fn serve(scope: DedicatedWorkerGlobalScope) {
    let server = Rc::new(Server { scope, experiment: RefCell::new(None) });
    let listener = server.clone();
    let on_message = Closure::<dyn Fn(MessageEvent)>::new(move |event: MessageEvent| {
        match event.data().as_string().as_deref().and_then(decode) {
            Some(request) => listener.clone().answer(request),
            None => listener.post(&Reply::Unable),
        }
    });
    server.scope.set_onmessage(Some(on_message.into_js_value().unchecked_ref()));
    post(&server.scope, READY);
}

impl Server {
    fn answer(self: Rc<Server>, request: Request) {
        match request {
            Request::Open { link } => self.open(link),
            Request::Run { batch, wanted } => {
                let experiment = self.experiment.borrow();
                let rows = experiment.as_ref().map(|it| measure_batch(it, &batch, &wanted));
                self.post(&rows.and_then(Result::ok).map_or(Reply::Unable, Reply::Rows));
            }
        }
    }

    fn open(self: Rc<Server>, link: String) {
        match decode_experiment(&link) {
            Ok(ExperimentDecoding::Done(experiment)) => {
                self.experiment.replace(Some(experiment));
                self.post(&Reply::Idle);
            }
            Ok(ExperimentDecoding::NeedsChunk(file)) => fetch(file, move |loaded| match loaded {
                true => self.open(link),
                false => self.post(&Reply::Unable),
            }),
            Err(_) => self.post(&Reply::Unable),
        }
    }

    fn post(&self, reply: &Reply) {
        post(&self.scope, &encode(reply));
    }
}
