//! Requests and their replies, with wasmi in place of a browser's engine.

use std::assert_matches;
use std::cell::{Cell, RefCell};
use std::rc::Rc;

use splitbrain_code_worker::{Platform, Worker};
use splitbrain_maelstrom::{Options, Workload};
use splitbrain_runner::worker::{Job, PROGRESS_INTERVAL_MS, Progress, Reply, Request};
use splitbrain_runner::{Invocation, Status};
use splitbrain_wasi::engine::Wasmi;
use splitbrain_wasi::{Module, Program};

/// Its clock advances by a whole interval each time it is read.
#[derive(Default)]
struct Mock {
    now_ms: Cell<f64>,
    posted: RefCell<Vec<(Reply, Vec<u8>)>>,
}

impl Platform for Mock {
    fn compile(&self, module: Module) -> Result<Program, String> {
        let engine = Wasmi::new(&module).map_err(|error| error.to_string())?;
        Ok(Program::new(module, engine))
    }

    fn now_ms(&self) -> f64 {
        self.now_ms.replace(self.now_ms.get() + f64::from(PROGRESS_INTERVAL_MS))
    }

    fn post(&self, reply: &Reply, bytes: &[u8]) {
        let json = serde_json::to_string(reply).expect("JSON");
        self.posted
            .borrow_mut()
            .push((serde_json::from_str(&json).expect("a reply"), bytes.into()));
    }
}

struct Page {
    worker: Worker,
    mock: Rc<Mock>,
    /// What came with and before the last reply.
    file: Vec<u8>,
    progress: Vec<Progress>,
}

impl Page {
    fn new() -> Page {
        let mock = Rc::new(Mock::default());
        Page { worker: Worker::new(mock.clone()), mock, file: Vec::new(), progress: Vec::new() }
    }

    /// Returns a page that has loaded a module which exits at once.
    fn with_module() -> Page {
        let module = wat::parse_str(r#"(module (memory 1) (func (export "_start")))"#);
        let mut page = Page::new();
        assert_matches!(page.ask(Request::Load, &module.expect("valid")), Reply::Loaded { .. });
        page
    }

    fn ask(&mut self, request: Request, bytes: &[u8]) -> Reply {
        self.worker.answer(request, bytes);
        let mut posted = self.mock.posted.take();
        let (reply, file) = posted.pop().expect("a reply");
        let progress = posted.into_iter().map(|(reply, _)| match reply {
            Reply::Progress(progress) => progress,
            other => panic!("a second reply: {other:?}"),
        });
        (self.file, self.progress) = (file, progress.collect());
        reply
    }

    #[track_caller]
    fn assert_refused(&mut self, request: Request, bytes: &[u8], cause: &str) {
        let reply = self.ask(request, bytes);
        assert_matches!(&reply, Reply::Failed(text) if text.contains(cause), "{reply:?}");
    }
}

fn job() -> Job {
    let program = Invocation { env: vec![("KEY".into(), "secret".into())], ..Default::default() };
    Job { program, options: Options::new(Workload::Echo), seed: u64::MAX, plan: None }
}

#[test]
fn a_recording_replays_to_the_same_trace_without_the_module() {
    let mut page = Page::with_module();
    let Reply::Ran { job: mut ran, trace } = page.ask(Request::Run(job()), &[]) else { panic!() };
    assert_eq!(ran.to_plan(), job().to_plan());
    assert!(ran.plan.is_some() && ran.program.is_repeatable());
    assert_matches!(page.ask(Request::Record(job()), &[]), Reply::Recorded);

    let replayed = Page::new().ask(Request::Replay, &page.file);
    let Reply::Ran { job: recorded, trace: again } = replayed else { panic!("{replayed:?}") };
    ran.program.env.clear();
    assert_eq!((recorded, again), (ran, trace));
}

#[test]
fn a_shrunk_job_still_fails_and_each_run_reports_progress() {
    let mut page = Page::with_module();
    let Reply::Shrunk(Some(shrunk)) = page.ask(Request::Shrink(job()), &[]) else { panic!() };
    assert_eq!(shrunk.to_plan().expect("valid").requests, [0; 0]);
    let mut phases: Vec<_> = page.progress.iter().map(|it| (it.runs, it.is_checking)).collect();
    phases.dedup();
    assert_eq!(phases[..4], [(0, false), (0, true), (1, false), (1, true)]);
    let Reply::Tried(row) = page.ask(Request::Try(shrunk), &[]) else { panic!() };
    assert_eq!((row.seed, row.verdict), (u64::MAX, Status::Violated));
}

#[test]
fn a_refused_request_says_why_and_keeps_the_module() {
    Page::new().assert_refused(Request::Run(job()), &[], "no module");
    let mut page = Page::with_module();
    page.assert_refused(Request::Load, b"package main", "not a WebAssembly module");
    page.assert_refused(Request::Replay, b"\0asm", "not a recording");
    let plan = Some("kill:n9@0-1".into());
    page.assert_refused(Request::Try(Job { plan, ..job() }), &[], "kill:n9@0-1");
    let program = Invocation { module_hash: Some("0123".into()), ..Invocation::default() };
    page.assert_refused(Request::Try(Job { program, ..job() }), &[], "needs the module 0123");
    assert_matches!(page.ask(Request::Try(job()), &[]), Reply::Tried(_));
}
