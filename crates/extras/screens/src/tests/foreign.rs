//! An imported trace on the page: it is looked at, searched and linked, and nothing else.

use splitbrain_import::trace::read::{Rule, Setting};
use splitbrain_page::shell::chunks::current_link;
use splitbrain_page::shell::headless::Page;
use splitbrain_page::state::edits::EditMsg;
use splitbrain_page::state::faults::FaultMsg;
use splitbrain_page::state::model::{Dialog, Model, RunSource};
use splitbrain_page::state::msg::{Cmd, Msg};
use splitbrain_page::state::notices::NoticeMsg;
use splitbrain_page::state::options::Options;
use splitbrain_page::state::panels::Tab;
use splitbrain_page::state::ring::RingMsg;
use splitbrain_page::state::selection::Selection;
use splitbrain_sim::time::Time;

use super::{fresh, open, opened, press, run, seek, update, visit};
use crate::imported_trace::INFO;
use crate::imported_trace::state::{ImportedTrace, ImportedTraceMsg};

const LOG: &str = "ask\nc {\"c\":1}\nhear\ns {\"c\":1,\"s\":1}\nwork\ns {\"c\":1,\"s\":2}\nhear \
                   too\nc {\"c\":2,\"s\":2}\n";

fn dropped(model: &mut Model, text: &str) -> Vec<Cmd> {
    let (name, bytes) = ("talk.log".to_string(), text.as_bytes().to_vec());
    update(model, Msg::FileRead { name, bytes })
}

fn send(model: &mut Model, msg: ImportedTraceMsg) -> Vec<Cmd> {
    update(model, Msg::from(msg))
}

fn searched(query: &str) -> ImportedTraceMsg {
    ImportedTraceMsg::Searched { query: query.to_string() }
}

#[test]
fn a_constant_variable_has_no_lane_until_it_is_asked_for() {
    let mut model = opened("paxos.peace");
    dropped(&mut model, r#"{"vars":["x","max"],"states":[{"x":0,"max":1},{"x":1,"max":1}]}"#);
    let hash = model.trace_hash();
    assert_eq!(opened_trace(&model).shown.hosts, ["x"]);
    send(&mut model, ImportedTraceMsg::HostSwitched { host: "max".to_string() });
    assert_eq!(opened_trace(&model).shown.hosts, ["x", "max"]);
    assert_eq!(model.trace_hash(), hash);
}

/// The page after a text is dropped on it.
fn page_with(text: &str) -> Page {
    let page = open("paxos.peace");
    page.send(Msg::FileRead { name: String::new(), bytes: text.into() });
    page
}

#[test]
fn a_button_guesses_arrows_and_labels_have_no_header() {
    let guess = ImportedTraceMsg::SettingPicked { setting: Setting::Sender, value: "@text".into() };
    let page = page_with(
        "2024-05-01T10:00:00.101Z INFO [node1] sending RequestVote to node2\n\
         2024-05-01T10:00:00.110Z INFO [node2] received RequestVote from node1\n",
    );
    assert!(page.html().contains("Guess arrows") && !page.html().contains("--sender"));
    page.send(guess.clone());
    assert!(!page.html().contains("Guess arrows") && page.html().contains("arrows are guessed"));
    let arrow = page.run().player.borrow().message(0).expect("an arrow");
    assert_eq!(arrow.label, "sending RequestVote to node2");
    assert!(page.html().contains("INFO"), "the list of events keeps the level");
    let page = page_with("n1 starts\nn2 starts\n");
    page.send(guess);
    assert!(page.html().contains("No arrows could be guessed"));
}

#[test]
fn a_note_names_a_control_and_no_flag() {
    for (text, said) in [
        ("starting\nstopping\n", "names them (“Expression”)."),
        (r#"{"vars":["x"],"states":[{"x":{"a":1}},{"x":{"a":2}}]}"#, "with “Lanes from”: x."),
    ] {
        let document = page_with(text).document();
        let told = document.text(".foreign");
        assert!(told.contains(said) && !told.contains("--"), "{told}");
    }
}

#[test]
fn only_a_log_opens_with_invalid_bytes() {
    let read = |bytes: &[u8]| {
        let mut model = opened("paxos.peace");
        update(&mut model, Msg::FileRead { name: "old.log".to_string(), bytes: bytes.to_vec() });
        model
    };
    let mut model = read(b"caf\xe9\nc {\"c\":1}\n");
    let banner = model.notices.banner.as_ref().expect("a banner");
    assert!(banner.en.starts_with("Line 1 of old.log is not text in UTF-8"), "{banner:?}");
    dropped(&mut model, LOG);
    assert_eq!(model.notices.banner, None);

    let history = b"\n{:process 0 :type :invoke :f :write :value \"caf\xe9\"}\n";
    for bytes in [&history[..], b"scenario commit\nnote caf\xe9\n"] {
        let problem = format!("{:?}", read(bytes).notices.problem);
        assert!(problem.contains("Line 2 of old.log") && problem.contains("as UTF-8"), "{problem}");
    }
}

#[test]
fn a_log_takes_the_place_of_the_run_and_its_link_brings_it_back() {
    let mut model = opened("paxos.peace");
    seek(&mut model, 20);
    let cmds = dropped(&mut model, LOG);
    assert_eq!(model.notices.problem, None);
    assert!(cmds.contains(&Cmd::ShowLink), "{cmds:?}");
    let payload = current_link(&model).expect("short");
    // A short trace opens at its end, where all of it is to be seen.
    assert_eq!((run(&model).events, run(&model).playhead.applied), (4, 4));
    assert_eq!(run(&model).until(), Time::from_ms(4));
    assert!(!model.editable() && model.finished() && !model.wants_frames());
    let mut other = fresh(Options::default());
    update(&mut other, Msg::LinkArrived { payload: payload.clone() });
    assert_eq!(current_link(&other), Ok(payload));
    assert_eq!(other.trace_hash(), model.trace_hash());
    assert_eq!(model.run_source(), RunSource::Tool(&INFO));
    update(&mut model, Msg::LinkArrived { payload: "paxos.peace".to_string() });
    assert_eq!(model.run_source(), RunSource::Scenario);
    assert!(ImportedTrace::of(&model).is_none() && model.editable());
}

#[test]
fn nothing_can_be_done_to_it() {
    let mut model = opened("paxos.peace");
    dropped(&mut model, LOG);
    let hash = model.trace_hash();
    for key in ["c", "r", "h", "w", "z", "b", "d"] {
        press(&mut model, key);
    }
    for msg in [
        Msg::Edit(EditMsg::Undone),
        Msg::Edit(EditMsg::Redone),
        Msg::Fault(FaultMsg::AllHealed),
        Msg::Ring(RingMsg::NodeAdded),
    ] {
        assert!(update(&mut model, msg).is_empty());
    }
    assert_eq!((model.trace_hash(), model.edits.undo.len()), (hash, 0));
    assert_eq!(model.notices.problem, None);
}

#[test]
fn a_damaged_one_leaves_what_is_open() {
    let mut model = opened("paxos.peace");
    dropped(&mut model, "{\"resourceSpans\": [{\"scopeSpans\": [\n");
    let problem = model.notices.problem.clone().expect("a problem");
    assert_eq!(problem.text.en, "Line 2: the JSON is malformed or truncated: expected a value.");
    assert_eq!(run(&model).scenario.base, Some("paxos.peace"));
    update(&mut model, Msg::Notice(NoticeMsg::ProblemClosed));
    dropped(&mut model, LOG);
    let payload = current_link(&model).expect("short");
    update(&mut model, Msg::LinkArrived { payload: payload[..payload.len() - 9].to_string() });
    let problem = model.notices.problem.clone().expect("a problem");
    assert_eq!(problem.arrived, Some((payload.len() - 9, payload.len())));
    assert_eq!(run(&model).events, 4);
}

fn opened_trace(model: &Model) -> &ImportedTrace {
    ImportedTrace::of(model).expect("a trace")
}

#[test]
fn files_that_are_dropped_together_are_one_trace() {
    let mut model = fresh(Options::default());
    let (client, server) = ("ask\nc {\"c\":1}\n", "hear\ns {\"c\":1,\"s\":1}\n");
    let files = [("c.log", client), ("s.log", server)];
    let files = files.map(|(name, text)| (name.to_string(), text.as_bytes().to_vec()));
    update(&mut model, Msg::FilesRead { files: files.to_vec() });
    let trace = &opened_trace(&model).whole;
    assert_eq!((trace.events.len(), trace.messages.len()), (2, 1));
    let link = current_link(&model).expect("short");
    update(&mut model, Msg::LinkArrived { payload: link });
    assert_eq!(opened_trace(&model).whole.place(4), (Some("s.log"), 2));
}

#[test]
fn a_log_of_unknown_form_is_read_by_what_one_types() {
    let mut model = fresh(Options::default());
    dropped(&mut model, "web> asks\ndb> hears\nweb> goes\n");
    assert_eq!((run(&model).events, run(&model).cluster.nodes.len()), (3, 1));
    assert_eq!(opened_trace(&model).report.value(Setting::Format), Some("plain"));
    let typed = |expression: &str| ImportedTraceMsg::RuleTyped {
        rule: Rule { expression: expression.to_string(), delimiter: String::new() },
    };
    // Half an expression leaves the events as they were.
    send(&mut model, typed("(?<host>\\w+)> (?<event>"));
    assert!(opened_trace(&model).problem.is_some());
    assert_eq!(run(&model).events, 3);
    send(&mut model, typed("(?<host>\\w+)> (?<event>.*)"));
    assert_eq!((opened_trace(&model).problem.clone(), run(&model).cluster.nodes.len()), (None, 2));
    let link = current_link(&model).expect("short");
    update(&mut model, Msg::LinkArrived { payload: link });
    assert_eq!(run(&model).cluster.nodes.len(), 2);
}

#[test]
fn an_overridden_assumption_is_kept_in_the_link() {
    let mut model = fresh(Options::default());
    dropped(&mut model, "{\"who\":\"a\",\"msg\":\"asks\"}\n{\"who\":\"b\",\"msg\":\"hears\"}\n");
    let pick = |value: &str| ImportedTraceMsg::SettingPicked {
        setting: Setting::Host,
        value: value.to_string(),
    };
    send(&mut model, pick("who"));
    let link = current_link(&model).expect("short");
    send(&mut model, pick(""));
    assert_eq!(opened_trace(&model).whole.hosts, ["log"]);
    update(&mut model, Msg::LinkArrived { payload: link });
    assert_eq!(opened_trace(&model).whole.hosts, ["a", "b"]);
}

#[test]
fn hosts_are_hidden_and_moved() {
    let mut model = fresh(Options::default());
    dropped(&mut model, LOG);
    let names = |model: &Model| -> Vec<String> {
        run(model).cluster.nodes.iter().map(|node| node.name.clone()).collect()
    };
    send(&mut model, ImportedTraceMsg::HostRaised { host: "s".to_string() });
    assert_eq!(names(&model), ["s", "c"]);
    let switch = || ImportedTraceMsg::HostSwitched { host: "c".to_string() };
    send(&mut model, switch());
    assert_eq!((names(&model), run(&model).events), (vec!["s".to_string()], 2));
    let link = current_link(&model).expect("short");
    update(&mut model, Msg::LinkArrived { payload: link });
    assert_eq!(names(&model), ["s"]);
    send(&mut model, switch());
    assert_eq!(run(&model).events, 4);
}

#[test]
fn what_is_found_is_stepped_through_and_the_rest_hidden() {
    let mut model = fresh(Options::default());
    dropped(&mut model, LOG);
    send(&mut model, searched("HEAR"));
    assert_eq!(*model.found(), [1, 3]);
    for (forward, event) in [(true, 1), (true, 3), (true, 1), (false, 3), (false, 1)] {
        send(&mut model, ImportedTraceMsg::Stepped { forward });
        assert_eq!(model.selection.current, Selection::Event(event));
        assert_eq!(run(&model).playhead.applied, event + 1);
    }
    send(&mut model, ImportedTraceMsg::Stepped { forward: true });
    send(&mut model, ImportedTraceMsg::OnlySwitched);
    // The second of two, and the playhead behind it.
    assert_eq!((run(&model).events, model.selection.current), (2, Selection::Event(1)));
    assert_eq!(run(&model).playhead.applied, 2);
    let link = current_link(&model).expect("short");
    send(&mut model, searched("nowhere"));
    assert_eq!((run(&model).events, model.found().len()), (4, 0));
    assert_eq!(model.selection.current, Selection::Event(3));
    update(&mut model, Msg::LinkPasted { text: link });
    assert_eq!(run(&model).events, 2);
    send(&mut model, searched("/(/"));
    assert!(ImportedTrace::of(&model).is_some_and(|foreign| foreign.search.problem.is_some()));
    assert_eq!(run(&model).events, 4);
}

const THREADS: &str = include_str!("../../../../../tests/golden/foreign/threads.log");

/// Drops a file, or pastes a text if the name is empty.
fn hand(page: &Page, name: &str, text: &str) {
    page.send(Msg::FileRead { name: name.into(), bytes: text.into() });
}

#[test]
fn a_pasted_log_the_states_of_a_model_checker_and_a_link_replace_each_other() {
    let page = visit("?ui=full#paxos.peace");
    hand(&page, "", &THREADS.replace('\n', "\r\n"));
    assert_eq!(page.run().events, 5);
    let states = include_str!("../../../../../tests/golden/foreign/lease.itf.json");
    hand(&page, "lease.itf.json", states);
    assert_eq!(page.run().events, 8);
    assert_eq!(page.document().texts(".lane-name"), ["alice", "bob", "other"]);
    page.press("End");
    assert!(page.details(Tab::State).texts(".inspector mark").contains(&"10"));
    page.send(Msg::DialogOpened { dialog: Dialog::Share });
    let offers = ["Save trace", "Mermaid", "ITF trace", "Client history"];
    let share = page.document();
    assert_eq!(offers.map(|it| share.text(".share").contains(it)), [true, true, false, false]);
    page.press("Escape");
    hand(&page, "", "paxos.duel");
    assert!(page.link().starts_with("paxos.duel") && page.run().events > 8);
    assert_eq!(page.document().count(".palette"), 1);
}

#[test]
fn the_page_says_where_a_log_or_its_link_is_damaged() {
    let page = open("paxos.peace");
    hand(&page, "spans.json", r#"{"resourceSpans": [{"scopeSpans": ["#);
    page.document().assert_says(".problem", "Line 1: the JSON is malformed or truncated");
    page.press("Escape");
    hand(&page, "orders.log", &THREADS.replacen(r#""db-1":2"#, r#""db-1":"#, 1));
    assert_eq!(page.run().events, 4);
    page.document().assert_says(".foreign", r"Skipped 1 invalid event\. line 7: the clock");
    let link = page.link();
    page.follow(&link[..link.len() - 20]);
    page.document().assert_says(".problem", &format!("{} of {}", link.len() - 20, link.len()));
}

mod thorough {
    use super::*;

    #[test]
    fn a_log_that_is_too_long_for_a_link_says_how_long_it_is() {
        let event = |count: u64| {
            let noise = count.wrapping_mul(0x9e37_79b9_7f4a_7c15);
            format!("{noise:x}\na {{\"a\":{count}}}\n")
        };
        let page = open("paxos.peace");
        hand(&page, "noise.log", &(1..=9_000).map(event).collect::<String>());
        assert!(page.run().events == 9_000 && current_link(&page.model()).is_err());
        page.send(Msg::DialogOpened { dialog: Dialog::Share });
        page.document().assert_says(".share .reason", r"is \d+ bytes, but the limit for a link is");
    }
}
