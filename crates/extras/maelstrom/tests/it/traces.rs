//! A trace tells the same story as the log and the report, within its limits.

use std::assert_matches;
use std::rc::Rc;

use serde_json::{Value, json};
use splitbrain_maelstrom::{
    LogEvent, Nemesis, OperationOutcome, Options, Output, Plan, Session, TRACE_BYTES_MAX,
    TRACE_EVENTS_MAX, Trace, TraceStep, Verdict, Workload, run, trace,
};

use crate::harness::{kind, options, program};
use crate::nodes::{self, Bug};

/// Returns the deliveries and losses as time, receiver and body.
fn landings(trace: &Trace) -> Vec<(u64, String, String)> {
    let landings = trace.events.iter().filter_map(|event| {
        let (TraceStep::Delivered(id) | TraceStep::Lost(id, _)) = event.step else { return None };
        let message = &trace.messages[id as usize];
        let to = trace.nodes[usize::from(message.to)].name.clone();
        Some((event.time_us, to, message.body.clone()))
    });
    landings.collect()
}

#[test]
fn a_trace_has_the_messages_of_the_log_and_does_not_change_the_run() {
    let nodes = [
        (Workload::Broadcast, nodes::gossip(Bug::None)),
        (Workload::LinKv, nodes::proxy("seq-kv")),
        (Workload::UniqueIds, nodes::ids(Bug::None)),
    ];
    for ((workload, launcher), seed) in nodes.iter().cycle().zip(0..9) {
        let plan = Plan::new(&options(*workload, Nemesis::ALL), seed).unwrap();
        let mut session = Session::new(&plan, Rc::clone(launcher));
        session.keep_log();
        let report = session.finish();
        let logged = session.take_log().into_iter().filter_map(|entry| match entry.event {
            LogEvent::Delivered { from, .. } if from == "c0" => None,
            LogEvent::Delivered { to, body, .. } | LogEvent::Lost { to, body, .. } => {
                Some((entry.time_us, to, body))
            }
            _ => None,
        });
        let trace = trace(&plan, Rc::clone(launcher));
        assert_eq!((landings(&trace), &trace.report), (logged.collect(), &report));
        let is_ok = |end: &(u32, OperationOutcome)| end.1 == OperationOutcome::Ok;
        let succeeded = trace.operations.iter().filter_map(|it| it.end).filter(is_ok);
        assert_eq!(succeeded.count() as u64, report.statistics.operations.ok);
        for reply in trace.messages.iter().filter(|it| it.to != plan.options.node_count) {
            let field =
                |body: &str, name| serde_json::from_str::<Value>(body).unwrap()[name].take();
            let msg_id = reply.request.map(|id| field(&trace.messages[id as usize].body, "msg_id"));
            assert_eq!(msg_id.unwrap_or_default(), field(&reply.body, "in_reply_to"));
        }
        let json = serde_json::to_string(&trace).unwrap();
        assert_eq!(serde_json::from_str::<Trace>(&json).unwrap(), trace);
    }
}

#[test]
fn evidence_points_to_its_events() {
    let options = options(Workload::Broadcast, &[]);
    let plan = Plan::parse(&options, 1, "partition:n0@500-4000").unwrap();
    let trace = trace(&plan, nodes::gossip(Bug::NoRetry));
    let Verdict::Violated(violation) = &trace.report.verdict else { panic!("{}", trace.report) };
    let time_us = |event: Option<u32>| event.map(|event| trace.events[event as usize].time_us);
    assert!(violation.evidence.len() >= 2);
    for (index, evidence) in violation.evidence.iter().enumerate() {
        let (request, response) = trace.evidence_events(index);
        assert_eq!(time_us(request), Some(evidence.sent_us));
        assert_eq!(time_us(response), evidence.completed_us);
    }
    let last_us = violation.evidence.iter().filter_map(|it| it.completed_us).max();
    assert_eq!(time_us(trace.violation_event), last_us);
    let began = trace.events.iter().find(|event| event.step == TraceStep::FaultBegan(0)).unwrap();
    assert_eq!((trace.time_us(500), trace.plan_ms(began.time_us)), (Some(began.time_us), 500));
}

#[test]
fn a_node_that_exits_is_blamed_in_the_event_with_its_last_words() {
    let launcher = program(|(): &mut (), node, _| {
        node.outputs.extend([Output::Stderr(b"oh no".into()), Output::Exit("panicked".into())]);
    });
    let trace = trace(&Plan::new(&options(Workload::Echo, &[]), 1).unwrap(), launcher);
    let [(event, _, "oh no")] = trace.stderr().collect::<Vec<_>>()[..] else { panic!() };
    assert_eq!(trace.violation_event, Some(event));
}

mod thorough {
    use super::*;

    #[test]
    fn a_long_run_is_checked_whole_and_traced_in_part() {
        let launcher = program(|(): &mut (), node, message| {
            node.tick_us = Some(30);
            node.outputs.push(Output::Stderr(b"\n".into()));
            if kind(message) != "tick" {
                node.reply(message, json!({"messages": []}));
            }
        });
        let options = options(Workload::Broadcast, &[]);
        let options = Options { node_count: 1, max_events: Some(1_000_000), ..options };
        let plan = Plan::parse(&options, 1, "end=500").unwrap();
        let trace = trace(&plan, launcher);
        assert_matches!(trace.report.verdict, Verdict::Violated(_), "{}", trace.report);
        assert_eq!((trace.is_partial, trace.events.len()), (true, TRACE_EVENTS_MAX));
        assert_eq!(trace.violation_event, Some(TRACE_EVENTS_MAX as u32 - 1));
        assert_eq!(trace.evidence.last(), Some(&None));
    }

    #[test]
    fn large_lines_are_shortened_so_that_the_end_of_the_run_fits() {
        let launcher = program(|(): &mut (), node, message| {
            let line = "x".repeat(20_000) + "\n";
            node.outputs.extend((0..60).map(|_| Output::Stderr(line.clone().into())));
            node.reply(message, json!({"echo": message["body"]["echo"]}));
        });
        let options = Options { time_limit_ms: 2_000, ..options(Workload::Echo, &[]) };
        let plan = Plan::new(&options, 1).unwrap();
        let trace = trace(&plan, launcher);
        let lengths: Vec<usize> = trace.stderr().map(|(.., line)| line.len()).collect();
        assert!(trace.stderr().all(|(.., line)| line.ends_with("… (20000 bytes)")));
        assert!(lengths[0] > 16_000 && lengths[lengths.len() - 1] < 300);
        assert!(!trace.is_partial && lengths.iter().sum::<usize>() < TRACE_BYTES_MAX);
        assert_eq!(trace.report.verdict, run(&plan, nodes::echo()).verdict);
    }
}
