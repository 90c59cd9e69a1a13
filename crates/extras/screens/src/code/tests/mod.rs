//! A test in the page without a browser. Echo nodes in this process stand in for the worker.

mod flows;
mod forms;

use std::rc::Rc;

use splitbrain_maelstrom::{Clocks, Input, Launch, Output, Reaction, Reactor, trace};
use splitbrain_page::shell::router;
use splitbrain_page::shell::store::effect;
use splitbrain_page::state::model::Model;
use splitbrain_page::state::msg::Msg;
use splitbrain_page::state::options::Options;
use splitbrain_runner::worker::Job;

use crate::code::msg::CodeMsg;
use crate::code::state::{State, TestRun};
use crate::code::work::{Channel, Command, Event, Failure, Module, Outcome, Task};
use crate::tests::fresh;

/// The last byte of a module says what its nodes do.
const CORRECT: u8 = 1;
const WRONG_ECHO: u8 = 2;
const LOOPS_FOREVER: u8 = 3;

struct Echo(u8);

impl Reactor for Echo {
    fn react(&mut self, _: Clocks, input: Input<'_>) -> Reaction {
        let Input::Line(line) = input else { return Reaction::default() };
        let field = |name: &str| {
            let rest = line.split_once(&format!("\"{name}\":")).map_or("0", |(_, rest)| rest);
            rest.split([',', '}']).next().unwrap_or_default()
        };
        let kind = field("type").trim_matches('"');
        let echo = if self.0 == WRONG_ECHO { "\"wrong\"" } else { field("echo") };
        let src = field("dest");
        let dest = field("src");
        let id = field("msg_id");
        let body = format!(r#"{{"type":"{kind}_ok","in_reply_to":{id},"echo":{echo}}}"#);
        let reply = format!("{{\"src\":{src},\"dest\":{dest},\"body\":{body}}}\n");
        Reaction { outputs: vec![Output::Stdout(reply.into_bytes())], wake_us: None }
    }
}

fn carry_out(task: Task) -> Result<Outcome, Failure> {
    match task {
        Task::Load { name, bytes } => {
            Ok(Outcome::Loaded(Module { name, hash: format!("{:016x}", bytes[8]), bytes }))
        }
        Task::Run(module, _) if module.bytes[8] == LOOPS_FOREVER => Err(Failure::Unresponsive),
        Task::Run(module, job) => {
            let plan = job.to_plan().map_err(Failure::Refused)?;
            let behavior = module.bytes[8];
            let launcher = move |_: &Launch| Box::new(Echo(behavior)) as Box<dyn Reactor>;
            let trace = Rc::new(trace(&plan, Rc::new(launcher)));
            Ok(Outcome::Ran { job: Job::new(job.program, &plan), trace })
        }
        other => panic!("unexpected {other:?}"),
    }
}

struct Page {
    model: Model,
    /// What the worker was last told to do.
    task: Option<Task>,
    /// The hash last looked up in the fake storage, which is always empty.
    recalled: Option<String>,
}

impl Page {
    fn new() -> Page {
        let model = fresh(Options::default());
        Page { model, task: None, recalled: None }
    }

    /// Two seconds of `echo` on three nodes.
    fn running(behavior: u8) -> Page {
        let mut page = Page::new();
        page.open_module(behavior);
        page.send(CodeMsg::CommandTyped { text: "-w echo --node-count 3 --time-limit 2".into() });
        page.send(CodeMsg::OptionsSubmitted);
        page
    }

    /// Applies a message, and leaves the worker waiting.
    fn apply(&mut self, msg: impl Into<Msg>) {
        let model = &mut self.model;
        let cmds = router::update(model, msg.into());
        for cmd in cmds {
            let Some(command) = effect::downcast::<Command>(&cmd) else { continue };
            match command.clone() {
                Command::Start(Channel::Main, task) => self.task = Some(task),
                Command::Cancel(Channel::Main) | Command::CancelAll => self.task = None,
                Command::Recall { hash } => self.recalled = Some(hash),
                _ => {}
            }
        }
    }

    /// Applies a message, and lets the worker finish.
    fn send(&mut self, msg: impl Into<Msg>) {
        self.apply(msg);
        if let Some(hash) = self.recalled.take() {
            self.apply(CodeMsg::Work(Event::Recalled { hash, file: None }));
        }
        while let Some(task) = self.task.take() {
            self.apply(CodeMsg::Work(Event::Finished(Channel::Main, carry_out(task))));
        }
    }

    fn open_module(&mut self, behavior: u8) {
        let bytes = [&b"\0asm\x01\0\0\0"[..], &[behavior]].concat();
        self.send(Msg::FileRead { name: format!("node{behavior}.wasm"), bytes });
    }

    fn state(&self) -> &State {
        State::of(&self.model).expect("a test")
    }

    fn shown(&self) -> &TestRun {
        self.state().shown.as_deref().expect("a run")
    }

    fn faults(&self) -> Vec<String> {
        self.shown().plan.faults.iter().map(ToString::to_string).collect()
    }
}

#[test]
fn a_module_does_not_supersede_the_link_of_its_test() {
    let mut page = Page::new();
    page.open_module(CORRECT);
    assert_eq!(page.model.notices.navigations, 0);
    page.send(Msg::LinkPasted { text: "raft".into() });
    assert_eq!(page.model.notices.navigations, 1);
}
