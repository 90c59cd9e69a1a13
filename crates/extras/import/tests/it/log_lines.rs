//! A line of a log is an event, unless it is indented under another.

use splitbrain_import::trace::read::{Options, Reading, Source};
use splitbrain_import::trace::view::ImportedTracePlayer;
use splitbrain_presentation::player::Player;
use splitbrain_sim::time::Time;

use crate::trace_formats::{messages, text};

fn reading(log: &str) -> Reading {
    text(log).read_with(&Options::default()).expect(log)
}

/// Each event as its host, its time in seconds if the log has times, and its text.
fn events(log: &str) -> Vec<String> {
    let Reading { trace, report, .. } = reading(log);
    let events = trace.events.iter().map(|event| {
        let ns = report.times_ns.get(event.number as usize);
        let time = ns.map_or_default(|ns| format!("@{}", ns / 1_000_000_000));
        format!("{}{time} {}", trace.hosts[usize::from(event.host)], event.text)
    });
    events.collect()
}

#[test]
fn a_print_has_the_time_and_the_host_above_however_many_there_are() {
    for (form, named) in [
        ("2026/01/02 03:04:0# n# up", "n# up"),
        ("time=2026-01-02T03:04:0#Z node=n# msg=up", "up"),
        (r#"{"time":"2026-01-02T03:04:0#Z","node":"n#","msg":"up"}"#, "up"),
    ] {
        let [first, second] = ["1", "2"].map(|number| form.replace('#', number));
        let log = format!("{first}\n{}{second}\nvote\n", "tick\n".repeat(9));
        let mut expected = vec![format!("n1@0 {}", named.replace('#', "1"))];
        expected.extend(vec!["n1@0 tick".to_string(); 9]);
        expected.extend([format!("n2@1 {}", named.replace('#', "2")), "n2@1 vote".to_string()]);
        assert_eq!(events(&log), expected);
        let notes = reading(&log).report.notes;
        assert_eq!(
            Vec::from_iter(notes.iter().map(|it| (it.kind, it.count))),
            [("untimed_lines", 10)]
        );
    }
}

#[test]
fn a_print_that_names_a_node_is_on_its_lane() {
    let log = "03:04:05 S1 up\nS2 votes\nwaits\n03:04:06 S1 leads\n";
    assert_eq!(events(log), ["S1@0 S1 up", "S2@0 S2 votes", "S2@0 waits", "S1@1 S1 leads"]);
}

#[test]
fn only_deeper_indentation_continues_an_event() {
    for (log, expected) in [
        ("a\n  b\n\tc\nd\n", &["log a\n  b\n\tc", "log d"][..]),
        ("    a\n    b\n      c\n", &["log a", "log b\n      c"]),
        (
            "03:04:05 a\nrow:\n  11:04:05 b\n03:04:06 c\n",
            &["log@0 a", "log@0 row:\n  11:04:05 b", "log@1 c"],
        ),
        (
            "=== RUN A\n    03:04:05 a\n=== RUN B\n    03:04:06 b\n",
            &["log@0 === RUN A", "log@0 a", "log@0 === RUN B", "log@1 b"],
        ),
        ("web | a\ndb | b\nweb |   c\n", &["web a\n  c", "db b"]),
    ] {
        assert_eq!(events(log), expected, "{log}");
    }
}

#[test]
fn prints_stay_after_their_line_if_the_newest_is_first() {
    let log = "03:04:07 c\n03:04:06 b\nb1\nb2\n03:04:05 a\n";
    assert_eq!(events(log), ["log@0 a", "log@1 b", "log@1 b1", "log@1 b2", "log@2 c"]);
}

#[test]
fn prints_change_no_arrow() {
    let send = r#"{"time":1,"from":"a","to":"b","type":"ping"}"#;
    let list = format!("{send}\nreceived a signal\nx\ny\n{}\n", send.replace('1', "2"));
    assert_eq!(reading(&list).trace.messages.len(), 2);
    let clocks = r#"{"time":1,"node":"a","vc":{"a":1},"msg":"asks"}
printed
{"time":2,"node":"b","vc":{"a":1,"b":1},"msg":"hears"}"#;
    assert_eq!(messages(&reading(clocks).trace), ["a: asks\nprinted -> b: hears"]);
}

#[test]
fn a_label_repeats_neither_its_level_nor_its_lane() {
    for (line, label) in [
        ("INFO [n1] sending Ping", "sending Ping"),
        ("[warn] N1: disk is full", "disk is full"),
        ("info n1 - started", "started"),
        ("ERROR raft.core [n1] lost", "raft.core lost"),
        ("level=info started", "started"),
        ("log compacted", "log compacted"),
        ("n10 has joined n1", "n10 has joined n1"),
        ("n1's term ends", "n1's term ends"),
        ("INFO n1", "INFO n1"),
    ] {
        let log = format!("{line}\nn1 {{\"n1\":1}}\n");
        let trace = Source::of_text("", &log).read().expect(line);
        let player: &dyn Player = &ImportedTracePlayer::new(trace.into());
        let marks = player.window(Time::ZERO, Time(9_000), 9).marks;
        assert_eq!(marks[0].label.as_ref().map(|it| it.en.as_str()), Some(label));
    }
}
