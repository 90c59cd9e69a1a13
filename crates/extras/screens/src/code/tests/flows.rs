//! Opening, editing and playing a test.

use splitbrain_maelstrom::{FaultKind, Verdict};
use splitbrain_page::features::playback::pace;
use splitbrain_page::shell::chunks::{VIEWING, current_link};
use splitbrain_page::shell::host_events::HostSnapshot;
use splitbrain_page::state::edits::EditMsg;
use splitbrain_page::state::faults::FaultMsg;
use splitbrain_page::state::msg::Msg;
use splitbrain_page::state::playback::PlaybackMsg;
use splitbrain_page::state::selection::{Selection, SelectionMsg, Tool};
use splitbrain_presentation::player::Status;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;

use super::{CORRECT, LOOPS_FOREVER, Page, WRONG_ECHO};
use crate::code::msg::CodeMsg;
use crate::code::plan_edit::{self, Act};
use crate::code::state::Note;
use crate::code::strings::{self as words, both};
use crate::code::{PLACE, has_test};

impl Page {
    fn seek(&mut self, plan_ms: u64) {
        let time = Time(self.shown().trace.time_us(plan_ms).expect("initialized"));
        self.send(PlaybackMsg::SoughtTo { time });
    }

    fn use_tool(&mut self, tool: Tool, node: u16) {
        self.model.selection.tool = Tool::Select;
        self.send(SelectionMsg::ToolPicked { tool });
        self.send(SelectionMsg::NodeClicked { node: NodeId(node), at: None });
    }

    fn status(&self, node: u16) -> Status {
        let run = self.model.run().expect("a run");
        run.player.borrow().node(NodeId(node), run.playhead).status
    }
}

#[test]
fn a_module_does_not_run_until_its_workload_is_chosen() {
    let mut page = Page::new();
    page.send(Msg::LinkArrived { payload: "paxos.crash".into() });
    page.open_module(CORRECT);
    page.send(CodeMsg::OptionsSubmitted);
    assert_eq!((page.model.place, page.model.runs.len()), (PLACE, 0));
    assert_eq!(
        page.state().form.mistake.as_ref().and_then(|mistake| mistake.flag),
        Some("--workload")
    );
}

#[test]
fn a_native_build_is_told_to_target_wasi() {
    let mut page = Page::running(CORRECT);
    for bytes in [&b"\x7fELF\x02\x01"[..], b"#!/usr/bin/env python3\nimport sys\n"] {
        page.send(Msg::FileRead { name: "node".into(), bytes: bytes.to_vec() });
        let problem = page.model.notices.problem.take().expect("a problem");
        assert!(problem.text.en.contains("Compile it to WASI") && has_test(&page.model));
    }
}

#[test]
fn a_restart_ends_the_crash_before_it_and_both_can_be_undone() {
    let mut page = Page::running(CORRECT);
    let whole = page.model.trace_hash();
    page.seek(500);
    page.use_tool(Tool::Crash, 1);
    assert_eq!((page.faults(), page.status(1)), (vec!["kill:n1@500-2000".into()], Status::Crashed));
    assert_eq!(page.model.selection.current, Selection::Node(NodeId(1)));
    page.seek(900);
    page.use_tool(Tool::Restart, 1);
    assert_eq!(page.faults(), ["kill:n1@500-900"]);
    assert_ne!(page.status(1), Status::Crashed);

    page.apply(EditMsg::Undone);
    page.send(EditMsg::Undone);
    assert_eq!((page.faults().len(), page.model.trace_hash()), (0, whole));
    page.send(EditMsg::Redone);
    assert_eq!(page.faults(), ["kill:n1@500-2000"]);
}

#[test]
fn clicks_at_one_moment_move_nodes_to_and_from_one_side_of_a_partition() {
    let mut page = Page::running(CORRECT);
    page.seek(500);
    page.use_tool(Tool::Cut, 2);
    let mut click = |node| {
        page.send(SelectionMsg::NodeClicked { node: NodeId(node), at: None });
        page.shown().plan.faults.iter().map(|fault| fault.kind.clone()).collect::<Vec<_>>()
    };
    assert_eq!(click(0), [FaultKind::Partition(vec![0, 2])]);
    assert_eq!(click(2), [FaultKind::Partition(vec![0])]);
    assert_eq!(click(0), []);
}

#[test]
fn edits_build_on_one_that_is_still_running_and_cancel_takes_them_back() {
    let mut page = Page::running(CORRECT);
    page.seek(100);
    page.apply(CodeMsg::Acted(Act::Begin(FaultKind::Pause(0))));
    page.send(CodeMsg::Canceled);
    assert_eq!((page.faults().len(), page.state().history.undo.len()), (0, 0));
    page.apply(CodeMsg::Acted(Act::Begin(FaultKind::Kill(0))));
    page.send(CodeMsg::Acted(Act::Restart(0)));
    assert_eq!(page.faults(), ["kill:n0@100-101"]);
}

#[test]
fn a_fault_that_would_do_nothing_is_refused_with_the_reason() {
    let mut page = Page::running(CORRECT);
    page.seek(100);
    let mut refusal = |msg: Msg| {
        page.send(msg);
        assert_eq!(page.faults().len(), 0);
        page.model.notices.banner.take()
    };
    let begin = |kind| CodeMsg::Acted(Act::Begin(kind)).into();
    assert_eq!(refusal(begin(FaultKind::Kill(3))), Some(both(words::SPARED)));
    assert_eq!(refusal(begin(FaultKind::Partition(vec![0, 1, 2]))), Some(both(words::BAD_SIDE)));
    assert_eq!(refusal(FaultMsg::AllHealed.into()), Some(both(words::NOTHING_TO_HEAL)));
    let drop_tool = SelectionMsg::ToolPicked { tool: Tool::Drop };
    assert_eq!(refusal(drop_tool.into()), Some(both(words::NO_SUCH_TOOL)));
    let mut plan = page.shown().plan.clone();
    let late = plan_edit::apply(&mut plan, &Act::Begin(FaultKind::Kill(0)), 2_000);
    assert_eq!(late, Err(words::TOO_LATE));

    page.send(begin(FaultKind::Partition(vec![2, 4])));
    assert_eq!(page.faults(), ["partition:n2@100-2000"]);
}

#[test]
fn another_build_runs_the_same_plan_and_one_that_hangs_changes_nothing() {
    let mut page = Page::running(WRONG_ECHO);
    page.send(CodeMsg::Acted(Act::Begin(FaultKind::Loss(10))));
    let plan = page.shown().plan.clone();
    let verdict = page.shown().trace.report.verdict.clone();
    assert!(matches!(verdict, Verdict::Violated(_)) && plan.faults.len() == 1);
    let before = page.shown().job.program.clone();

    page.open_module(CORRECT);
    assert_eq!((&page.shown().plan, &page.shown().trace.report.verdict), (&plan, &Verdict::Holds));
    assert_eq!(page.shown().note, Some(Note::OtherBuild { before, verdict: Some(verdict) }));
    page.open_module(CORRECT);
    assert_eq!(page.shown().note, Some(Note::SameBuild));

    page.open_module(LOOPS_FOREVER);
    assert!(
        page.model
            .notices
            .problem
            .as_ref()
            .is_some_and(|problem| problem.text.en.contains("Undecided"))
    );
    page.send(EditMsg::Undone);
    assert_eq!((page.shown().job.program.path.as_str(), page.faults().len()), ("node1.wasm", 0));
}

#[test]
fn a_link_waits_for_its_module_and_then_shows_the_same_run() {
    let mut sender = Page::running(CORRECT);
    sender.seek(300);
    sender.use_tool(Tool::Pause, 2);
    let payload = current_link(&sender.model).expect("a link");

    let mut page = Page::new();
    let mut snapshot = HostSnapshot::default();
    page.apply(Msg::LinkArrived { payload: payload.clone() });
    assert_eq!((VIEWING.get().unwrap().host_events)(&mut snapshot, &page.model), []);
    page.send(Msg::LinkArrived { payload: payload.clone() });
    assert_eq!((page.model.place, current_link(&page.model)), (PLACE, Ok(payload.clone())));
    assert_eq!((VIEWING.get().unwrap().host_events)(&mut snapshot, &page.model)[0].0, "load");

    page.open_module(CORRECT);
    assert_eq!((page.model.trace_hash(), &page.shown().note), (sender.model.trace_hash(), &None));
    assert_eq!(current_link(&page.model), Ok(payload));
}

#[test]
fn a_run_that_arrives_late_does_not_replace_what_was_opened_meanwhile() {
    let mut page = Page::running(CORRECT);
    page.apply(CodeMsg::Acted(Act::Begin(FaultKind::Kill(0))));
    page.send(Msg::LinkArrived { payload: "paxos.crash".into() });
    assert_eq!(page.model.run().map(|run| run.scenario.protocol), Some("paxos"));
}

#[test]
fn playing_shows_every_message_in_flight_and_crosses_idle_time_quickly() {
    let mut page = Page::running(CORRECT);
    page.send(PlaybackMsg::WentHome);
    page.send(PlaybackMsg::Played);
    let trace = page.shown().trace.clone();
    let mut seen = vec![0];
    while page.model.playback.is_playing() {
        let frame = Msg::from(PlaybackMsg::FrameArrived { now_ms: 16.0 * seen.len() as f64 });
        page.apply(frame);
        pace::follow(&mut page.model);
        seen.extend(page.model.run().map(|run| run.playhead.time.us()));
        assert!(seen.len() < 60 * trace.events.len(), "more than a second for each event");
    }
    for message in &trace.messages {
        let sent_us = trace.events[message.sent_by as usize].time_us;
        let flight = sent_us..sent_us + message.latency_us;
        assert!(seen.iter().filter(|us| flight.contains(us)).count() > 10, "{message:?}");
    }
}

#[test]
fn the_diagram_shortens_idle_time_and_hides_no_event() {
    let mut page = Page::running(CORRECT);
    pace::follow(&mut page.model);
    let trace = &page.shown().trace;
    let scale = &page.model.playback.pace.scale;
    for event in &trace.events {
        assert_eq!(scale.time(scale.shown(Time(event.time_us))), Time(event.time_us));
    }
    let end = Time(trace.events.last().expect("events").time_us);
    assert!(scale.shown(end).us() < end.us() / 50, "{} of {end}", scale.shown(end));
}

#[test]
fn an_aimed_fault_is_listed_and_edited_as_the_fault_that_it_became() {
    let mut page = Page::running(CORRECT);
    let text = "-w echo --node-count 1 --time-limit 2 --plan kill:send@0+5".into();
    page.send(CodeMsg::CommandTyped { text });
    page.send(CodeMsg::OptionsSubmitted);
    assert_eq!(page.faults(), ["kill:n0@1-6"]);
    page.send(CodeMsg::Acted(Act::Begin(FaultKind::Loss(10))));
    assert!(page.shown().job.plan.as_ref().is_some_and(|line| line.contains("kill:n0@1-6")));
}
