//! The list of a run's faults and requests, and the clicks that open it.

use splitbrain_draw::cluster::cells::CellClick;
use splitbrain_scenario::scenario::TimedRequest;
use splitbrain_sim::fault::{Fault, TimedFault};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;

use super::headless::Page;
use super::text_scenario::type_text;
use crate::state::edits::EditMsg;
use crate::state::faults::FaultMsg;
use crate::state::playback::PlaybackMsg;
use crate::state::selection::{FaultMenu, SelectionMsg};
use crate::state::story::StoryMsg;

/// Paxos with a dropped Prepare, a cut and a crash.
const THREE_FAULTS: &str = "?ui=full&t=30#paxos?until=300&q=5-0-blue&f=8d0-3-1.20b0-4.90c2";

fn open_list(page: &Page) {
    page.send(SelectionMsg::FaultsAsked { menu: FaultMenu::WHOLE });
}

fn verbs(page: &Page) -> Vec<String> {
    let document = page.document();
    let selects = document.texts(".of-faults .fault option[selected]");
    selects.into_iter().filter(|it| it.len() > 2).map(String::from).collect()
}

#[test]
fn the_list_has_every_fault_and_request_and_stays_open_through_changes() {
    let page = Page::visit(THREE_FAULTS);
    assert_eq!(page.document().text(".undo [aria-haspopup]"), "Faults (3)");
    page.send(PlaybackMsg::Played);
    open_list(&page);
    assert_eq!(verbs(&page), ["drop", "cut both ways", "crash"]);
    page.document().assert_says(".of-faults .request", "to propose");
    page.document().assert_says(".of-faults", "still to come");

    page.send(FaultMsg::FaultRemoved { index: 1 });
    let fault = TimedFault { at: Time::from_ms(2), fault: Fault::Pause { node: NodeId(2) } };
    page.send(FaultMsg::FaultChanged { index: 1, fault });
    assert_eq!(verbs(&page), ["pause", "drop"]);

    let request = TimedRequest { at: Time::from_ms(7), ..page.run().scenario.requests[0].clone() };
    page.send(FaultMsg::RequestChanged { index: 0, request: request.clone() });
    assert_eq!(page.run().scenario.requests, [request]);
    page.send(FaultMsg::RequestRemoved { index: 0 });
    assert_eq!(page.document().count(".of-faults .request"), 0);

    assert!(!page.model().playback.is_playing());
    page.press("Escape");
    assert!(page.model().playback.is_playing());
}

#[test]
fn the_list_stays_open_over_a_written_text() {
    let page = Page::open("paxos");
    type_text(&page, "scenario paxos\nP1: propose blue\ncrash A1\nwait 20ms\ncrash A2");
    open_list(&page);
    page.send(FaultMsg::FaultRemoved { index: 0 });
    assert_eq!(verbs(&page), ["crash"]);
    assert!(page.model().text.current().is_some_and(|it| !it.text.contains("A1")));
}

#[test]
fn a_changed_verb_keeps_its_place_in_its_instant() {
    let page = Page::visit("?ui=full#paxos?until=300&f=20c2.20r2");
    let fault = TimedFault { at: Time::from_ms(20), fault: Fault::Pause { node: NodeId(2) } };
    page.send(FaultMsg::FaultChanged { index: 0, fault: fault.clone() });
    assert_eq!(page.run().scenario.faults[0], fault);
}

#[test]
fn a_message_with_a_fault_opens_that_fault_in_place_of_its_menu() {
    for (letter, verb) in [("d0-3-1", "drop"), ("l0-3-1-20000", "delay"), ("m0-3-1", "duplicate")] {
        let page = Page::visit(&format!("?ui=full&t=90#paxos?until=300&q=5-0-blue&f=8{letter}"));
        let run = page.run();
        let is_hit = |id: &u32| {
            let message = run.player.borrow().message(*id);
            message.is_some_and(|it| it.name.to == NodeId(3) && it.label.starts_with("Prepare"))
        };
        for message in (0..8).filter(is_hit) {
            page.send(SelectionMsg::ArrowClicked { message, at: None });
            assert_eq!((verbs(&page), page.document().count(".of-acts")), (vec![verb.into()], 0));
            page.press("Escape");
        }
        page.send(SelectionMsg::LabelClicked { messages: vec![0, 1, 2], at: None });
        assert_eq!(verbs(&page), [verb]);
    }
}

#[test]
fn a_crack_opens_its_cut_which_follows_a_change_of_its_time() {
    let page = Page::visit(THREE_FAULTS);
    let (from, to) = (NodeId(4), NodeId(0));
    page.send(SelectionMsg::CellClicked { click: CellClick::Cut(Some((from, to)), (0.0, 0.0)) });
    assert_eq!(verbs(&page), ["cut both ways"]);

    let fault = TimedFault { at: Time::from_ms(25), fault: Fault::CutOneWay { from, to } };
    page.send(FaultMsg::FaultChanged { index: 1, fault });
    assert_eq!(verbs(&page), ["cut one way"]);
    page.send(FaultMsg::FaultRemoved { index: 1 });
    assert_eq!(page.document().count(".of-faults"), 0);
}

#[test]
fn the_words_of_a_fault_open_it_and_those_of_a_request_do_not() {
    let page = Page::visit("#paxos?until=300&q=5-0-blue&f=8d0-3-1.20b0-4.90c2");
    let answer = page.model().telling.answer().cloned().expect("an answer");
    let mut opened = Vec::new();
    for row in &answer.rows {
        page.send(StoryMsg::AnswerFollowed { moment: row.begins });
        page.send(SelectionMsg::FaultWordsClicked { events: row.events(), at: None });
        opened.push(verbs(&page).concat());
        page.send(SelectionMsg::MenuClosed);
    }
    assert_eq!(opened, ["", "drop", "cut both ways", "crash"]);
}

#[test]
fn the_scrubber_of_a_sandbox_shows_a_fault_that_is_still_to_come() {
    let page = Page::open("raft.sandbox");
    for (ms, node) in [(685, 2), (100, 3)] {
        page.seek(ms);
        page.send(FaultMsg::FaultInjected { fault: Fault::Crash { node: NodeId(node) } });
    }
    assert_eq!(page.document().count(".scrubber .crack-mark"), 2);
}

#[test]
fn a_refused_change_names_its_fault() {
    let page = Page::visit("?ui=full#raft.sandbox?f=300c5&until=900");
    page.send(EditMsg::ParamChanged { key: "n", value: "3".into() });
    page.document().assert_says(".problem", "“crash S4 at 300 ms” needs a node");
}

#[test]
fn a_fault_stays_with_its_node_when_the_cluster_grows() {
    let page = Page::visit("?ui=full#raft.sandbox?f=300c2&until=900");
    page.send(EditMsg::ParamChanged { key: "clients", value: "3".into() });
    let run = page.run();
    let Fault::Crash { node } = run.scenario.faults[0].fault else { panic!("no crash") };
    assert_eq!((node, run.cluster.nodes[node.index()].name.as_str()), (NodeId(3), "S1"));
}

#[test]
fn the_option_that_hides_faults_hides_their_button() {
    let page = Page::visit("?ui=full&hide=faults#paxos.crash");
    assert_eq!(page.document().count(".undo button"), 0);
}

#[test]
fn undo_names_no_request_of_another_protocol_by_its_code() {
    let page = Page::open("write");
    type_text(&page, "scenario raft\ncrash S1");
    assert_eq!(page.document().attributes(".undoes", "title"), ["Undo: change the protocol"]);
}

#[test]
fn a_crash_before_sending_is_a_verb_that_comes_back_with_its_drops() {
    let page = Page::visit("?ui=full#commit.transfer");
    let named = |name| page.run().cluster.nodes.iter().find(|it| it.name == name).expect(name).id;
    let (c1, r1) = (named("C1"), named("R1"));
    page.seek(20);
    page.send(FaultMsg::FaultInjected { fault: Fault::Crash { node: c1 } });
    open_list(&page);
    // The crash is the last of its faults.
    let index = || page.run().scenario.faults.len() - 1;
    let set = |node, at| page.send(FaultMsg::UnsentCrashSet { index: index(), node, at });
    set(c1, Time::from_ms(20));
    let (faults, hash) = (page.run().scenario.faults.clone(), page.model().trace_hash());
    assert_eq!((verbs(&page), faults.len()), (vec!["crash before it sends".into()], 3));
    let told = Vec::from_iter(page.model().telling.notes().iter().map(|it| it.text.en.clone()));
    assert!(told.concat().contains("before it sends Commit"), "{told:?}");

    let at = faults[0].at;
    let fault = TimedFault { at, fault: Fault::Pause { node: c1 } };
    page.send(FaultMsg::FaultChanged { index: index(), fault });
    assert_eq!((verbs(&page), index()), (vec!["pause".into()], 0));
    set(c1, at);
    assert_eq!(page.model().trace_hash(), hash);

    for (node, from) in [(r1, at), (c1, Time::ZERO)] {
        set(node, from);
        assert_eq!(verbs(&page), ["crash before it sends"]);
        assert_ne!(page.run().scenario.faults, faults);
    }
    // Commit is the last that C1 sends.
    set(c1, Time::from_ms(900));
    assert_eq!(page.run().scenario.faults, faults);
}

#[test]
fn a_node_that_sends_nothing_cannot_crash_before_it_sends() {
    let page = Page::visit("?ui=full#paxos?until=300&q=none&f=20c2");
    page.send(FaultMsg::UnsentCrashSet { index: 0, node: NodeId(2), at: Time::from_ms(20) });
    page.document().assert_says(".problem", "A1 sends no message");
    assert!(page.model().edits.undo.is_empty());
}
