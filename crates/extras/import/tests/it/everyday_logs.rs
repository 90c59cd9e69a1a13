//! Logs and spans as everyday programs write them, without a thought of this reader.

use std::assert_matches;

use serde_json::{Value as Json, json};
use splitbrain_import::trace::read::{Problem, Rule, Source, TRACE_BYTES_MAX, Trace};

use crate::trace_formats::{messages, read, text};

fn lines(objects: &[Json]) -> Trace {
    read(&text(&objects.iter().map(Json::to_string).collect::<Vec<_>>().join("\n")))
}

fn texts(trace: &Trace) -> Vec<&str> {
    trace.events.iter().map(|event| event.text.as_str()).collect()
}

fn remarks(trace: &Trace) -> String {
    trace.left_out.sentences(&[]).into_iter().map(|told| told.en).collect()
}

#[test]
fn logs_that_begin_like_json_have_an_event_per_line() {
    for line in ["[2026-01-02 03:04:05] web: asks", "[INFO] x", "[17] x", "{\"who\": \"a\"}"] {
        let source = text(&format!("{line}\n{line}\n"));
        assert_eq!(read(&source).events.len(), 2, "{line}");
        assert_eq!(read(&Source { rule: Some(Rule::lines()), ..source }).events.len(), 2);
    }
    assert_matches!(text("[\n{\"a\":").read().expect_err("cut off").problem, Problem::Json(_));
}

#[test]
fn json_lines_have_a_lane_for_each_program() {
    let lanes = |line: fn(&str) -> Json| lines(&["a", "b"].map(line)).hosts;
    assert_eq!(lanes(|name| json!({"level": "info", "msg": name})), ["log"]);
    assert_eq!(
        lanes(|name| json!({"host": {"name": name}, "service": {"name": name}})),
        ["a", "b"]
    );
    assert_eq!(lanes(|name| json!({"host": {"os": "x"}, "service": {"name": name}})), ["a", "b"]);
    assert_eq!(lanes(|name| json!({"hostname": "pc", "service": name})), ["a@pc", "b@pc"]);
    assert_eq!(lanes(|name| json!({"hostname": name, "service": "web"})), ["a", "b"]);
}

#[test]
fn clocks_may_be_lists_if_the_places_of_hosts_are_clear() {
    let between = |from: Json, to: Json| {
        lines(&[
            json!({"node": from, "vc": [1, 0], "msg": "send"}),
            json!({"node": to, "vc": [1, 1], "msg": "recv"}),
        ])
    };
    assert_eq!(messages(&between(json!(0), json!(1))), ["0: send -> 1: recv"]);
    assert_eq!(messages(&between(json!("n1"), json!("n2"))), ["n1: send -> n2: recv"]);
    assert_eq!(messages(&between(json!("web"), json!("db"))), ["web: send -> db: recv"]);
    let unclear =
        lines(&["web", "db"].map(|node| json!({"node": node, "vc": [1, 1], "msg": "ends"})));
    assert_eq!((unclear.events.len(), unclear.messages.len()), (2, 0));
    assert!(remarks(&unclear).contains("line 1: the clock [1, 1] should map"));
}

#[test]
fn time_zones_need_no_colon() {
    for time in ["02T11:00:00.000+0800", "02 08:30:00 +0530", "01T20:00:00-0700"] {
        let trace = lines(&[
            json!({"ts": format!("2026-01-{time}"), "node": "a", "msg": "second"}),
            json!({"ts": "2026-01-02T02:59:59Z", "node": "b", "msg": "first"}),
            json!({"ts": "2026-01-02T03:00:01Z", "node": "b", "msg": "third"}),
        ]);
        assert_eq!(texts(&trace), ["first", "second", "third"], "{time}");
    }
}

#[test]
fn times_of_day_go_on_after_midnight() {
    for log in [
        "a 23:59:59 x\nb 00:00:01 y\na 00:00:05 z",
        "b 00:00:01 y\na 23:59:59 x\na 00:00:05 z",
        "a 22:00:00 x\na 06:00:00 z\nb 03:00:00 y",
        // These stay within one day.
        "a 01:00:00 x\nb 20:00:00 y\na 21:00:00 z",
        "a 00:10:00 x\na 23:59:00 z\nb 00:11:00 y",
    ] {
        let trace = read(&text(&format!("(?<host>\\w) (?<event>.*)\n\n{log}")));
        assert_eq!(texts(&trace), ["x", "y", "z"], "{log}");
    }
}

#[test]
fn a_consumer_in_jaeger_sends_nothing_back() {
    let arrows = |kind: &str| {
        messages(&lines(&[json!({
            "processes": {"p": {"serviceName": "web"}, "c": {"serviceName": "mail"}},
            "spans": [
                {"traceID": "t", "spanID": "a", "operationName": "send", "processID": "p",
                 "startTime": 1, "duration": 9},
                {"traceID": "t", "spanID": "b", "operationName": "take", "processID": "c",
                 "startTime": 2, "duration": 1, "tags": [{"key": "span.kind", "value": kind}],
                 "references": [{"refType": "CHILD_OF", "spanID": "a"}]},
            ],
        })]))
    };
    assert_eq!(arrows("consumer"), ["web: send -> mail: take"]);
    assert_eq!(arrows("server").len(), 2);
}

/// The span `a` of the trace `t1`, and this span of another service.
fn otlp(span: Json) -> Trace {
    let first = json!({"traceId": "t1", "spanId": "a", "name": "send", "parentSpanId": "0000"});
    lines(&[("web", first), ("mail", span)].map(|(service, span)| {
        let name = json!({"key": "service.name", "value": {"stringValue": service}});
        let scopes = json!([{"spans": [span]}]);
        json!({"resourceSpans": [{"resource": {"attributes": [name]}, "scopeSpans": scopes}]})
    }))
}

#[test]
fn a_link_to_another_trace_is_an_arrow() {
    let links = json!([{"traceId": "t1", "spanId": "a"}]);
    let trace = otlp(json!({"traceId": "t2", "spanId": "b", "name": "take", "links": links}));
    assert_eq!(messages(&trace), ["web: send -> mail: take"]);
    assert_eq!(remarks(&trace), "");
}

#[test]
fn a_missing_parent_is_reported() {
    let trace = otlp(json!({"traceId": "t1", "spanId": "b", "name": "take", "parentSpanId": "c"}));
    assert!(remarks(&trace).starts_with("The parent of span \"take\" in mail is missing."));
}

#[test]
fn a_stack_trace_hangs_under_the_line_of_its_exception() {
    let stacks: [&[&str]; 2] = [
        &[
            "java.io.IOException: full at 12:00:00\n\tat a.B.c(B.java:4)",
            "Caused by: x\n\t... 3 more",
        ],
        &[
            "panic: nil map",
            "[signal SIGSEGV: code=0x1]",
            "goroutine 1 [running]:",
            "main.f({0x4b, 0x5})\n\t/a/main.go:8 +0x1d",
            "exit status 2",
        ],
    ];
    for form in [
        "2026-03-02 12:00:0# n# works",
        "00100# INFO n# works",
        "time=2026-03-02T12:00:0#Z node=n# msg=works",
        r#"{"time":"2026-03-02T12:00:0#Z","node":"n#","msg":"works"}"#,
    ] {
        let [first, second] = ["1", "2"].map(|number| form.replace('#', number));
        let traceback =
            "Traceback (most recent call last):\n  File \"a.py\"\n    g()\nKeyError: {'a': 1}";
        let trace = read(&text(&format!("{first}\n{traceback}\nbye\n{second}\n")));
        assert!(texts(&trace)[0].ends_with(&format!("works\n{traceback}")), "{:?}", texts(&trace));
        assert_eq!((trace.events.len(), &*texts(&trace)[1].to_string()), (3, "bye"), "{form}");
        for stack in stacks {
            let trace = read(&text(&format!("{first}\n{}\n{second}\n", stack.join("\n"))));
            assert_eq!((trace.events.len(), trace.has_time), (stack.len() + 2, true), "{form}");
            assert_eq!(trace.hosts, ["n1", "n2"]);
            assert_eq!(texts(&trace)[1..=stack.len()], *stack, "{form}");
            assert!(trace.events[..=stack.len()].iter().all(|event| event.host == 0), "{form}");
        }
    }
}

#[test]
fn the_name_that_follows_a_known_header_is_the_lane() {
    for (form, lane) in [
        ("I0302 12:00:0#.100000    2026 a.go:3] n# works", "n2"),
        ("[Node #] 12:00:0# works", "Node 2"),
        ("00100# VOTE S# waits until 12:00:00", "S2"),
        ("Mar  2 12:00:0# web# sshd: works", "web2"),
    ] {
        let trace = read(&text(&["1", "2"].map(|number| form.replace('#', number)).join("\n")));
        assert_eq!((trace.hosts.last().map(String::as_str), trace.has_time), (Some(lane), true));
    }
}

mod thorough {
    use super::*;

    #[test]
    fn logs_are_read_in_other_encodings_and_with_zeros() {
        let log = "café\na {\"a\":1}\nanswers\nb {\"a\":1,\"b\":1}\n";
        let units = || [0xfeff].into_iter().chain(log.encode_utf16());
        let files: [Vec<u8>; 3] = [
            units().flat_map(u16::to_le_bytes).collect(),
            units().flat_map(u16::to_be_bytes).collect(),
            [&[0; 20], log.as_bytes(), &[0; 20]].concat(),
        ];
        for bytes in files {
            let trace = read(&Source::of("a.log", &bytes).expect("a log"));
            assert_eq!(messages(&trace), ["a: café -> b: answers"]);
            assert_eq!(remarks(&trace), "");
        }
        let mut long = log.as_bytes().to_vec();
        long.resize(TRACE_BYTES_MAX + 1, 0);
        let error = Source::of("a.log", &long).expect("a log").read().expect_err("too long");
        assert_matches!(error.problem, Problem::TooLong { .. });
    }
}
