//! The page offers no fault without effect and tells of those that a run has, and a crash before
//! sending stays one.

use splitbrain_presentation::notes::unsent::{kind_name, unsent_by};
use splitbrain_sim::fault::{Fault, TimedFault};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;

use super::clicks::notes;
use super::headless::Page;
use super::text_scenario::{text, type_text};
use crate::state::edits::EditMsg;
use crate::state::faults::FaultMsg;
use crate::state::selection::{FaultMenu, SelectionMsg, Tool};
use crate::state::text_scenario::TextMsg;

const C1: NodeId = NodeId(0);
const A1: NodeId = NodeId(2);
/// P1's Prepare waits at the paused A1.
const WAITING: &str = "?t=30&ui=full#paxos?q=0-0-blue&f=0p2.200g2";

fn problem(page: &Page) -> String {
    page.model().notices.problem.as_ref().map(|it| it.text.en.clone()).unwrap_or_default()
}

fn undo_title(page: &Page) -> String {
    page.document().attributes(".undoes", "title").concat()
}

/// The kinds of the first messages that the run's crashes keep from being sent.
fn unsent(page: &Page) -> Vec<&'static str> {
    let run = page.run();
    let player = &**run.player.borrow();
    let events = player.fault_outcomes().into_iter().filter_map(|it| it.event);
    events.filter_map(|it| Some(kind_name(player, unsent_by(player, it).first()?))).collect()
}

fn crashed_before_commit() -> Page {
    let page = Page::visit("?ui=full#commit?n=2&q=0-0-t1a2b30");
    page.pick(Tool::Crash);
    page.send(SelectionMsg::StepClicked { node: C1, time: Time(26_073) });
    assert_eq!(unsent(&page), ["Commit"]);
    page
}

#[test]
fn a_message_that_waits_is_delayed_only_on_its_way() {
    let page = Page::visit(WAITING);
    page.send(SelectionMsg::MessageClicked { message: 0, at: None });
    let offered = page.document().texts(".of-acts button").join(", ");
    assert!(offered.contains("Drop") && !offered.contains("Delay"), "{offered}");

    page.pick(Tool::Delay);
    page.send(SelectionMsg::MessageClicked { message: 0, at: None });
    assert!(problem(&page).contains("delay Prepare 1·P1: P1 → A1"), "{}", problem(&page));
    assert!(page.model().edits.undo.is_empty());

    page.send(SelectionMsg::ArrowClicked { message: 0, at: None });
    let outcomes = page.run().player.borrow().fault_outcomes();
    assert!(outcomes.len() == 3 && outcomes.iter().all(|it| it.event.is_some()), "{outcomes:?}");
}

#[test]
fn a_message_that_has_arrived_since_the_last_event_is_not_delayed() {
    let page = Page::visit("?t=400&ui=full#commit?net=f10000&f=0p1&until=910");
    page.pick(Tool::Delay);
    page.send(SelectionMsg::MessageClicked { message: 10, at: None });
    assert!(problem(&page).contains("would have no effect"), "{}", page.link());
}

#[test]
fn keys_and_tools_add_no_fault_without_effect() {
    let page = Page::visit("?t=30&ui=full#paxos?q=0-0-blue&f=5c2.5x2");
    page.send(SelectionMsg::NodeSelected { node: A1 });
    for key in ["c", "p"] {
        page.press(key);
        assert!(problem(&page).contains("would have no effect"), "{key}");
    }
    for tool in [Tool::Pause, Tool::Cut] {
        page.pick(tool);
        page.send(SelectionMsg::NodeClicked { node: A1, at: None });
    }
    assert!(page.model().edits.undo.is_empty());

    page.send(FaultMsg::AllHealed);
    page.send(FaultMsg::AllHealed);
    assert_eq!(page.run().scenario.faults.len(), 3);
}

#[test]
fn a_fault_that_sets_what_is_set_is_told() {
    let page = Page::visit("?ui=full#paxos?q=0-0-blue");
    page.seek(20);
    page.send(FaultMsg::FaultSentByHost {
        fault: TimedFault {
            at: Time::from_ms(20),
            fault: Fault::SlowNode { node: A1, step_us: 0 },
        },
    });
    assert!(notes(&page).contains("has no effect"), "{}", notes(&page));
    page.send(SelectionMsg::FaultsAsked { menu: FaultMenu::WHOLE });
    page.document().assert_says(".missed", "had no effect");
}

#[test]
fn a_link_whose_crash_no_longer_comes_before_sending_says_so() {
    let link = "commit?n=2&q=0-0-t1a2b30&f=26074ud0-1-2.26074ud0-2-2.26074uc0";
    assert!(!notes(&Page::open(link)).contains("no effect"));
    let told = notes(&Page::open(&format!("{link}&net=f20000")));
    assert!(told.contains("“drop message 2 on C1 → R1” has no effect"), "{told}");
}

#[test]
fn a_crash_before_sending_is_aimed_again_after_each_change_of_the_setup() {
    let page = crashed_before_commit();
    assert_eq!(undo_title(&page), "Undo: crash C1 before it sends");
    let hash = page.model().trace_hash();
    for seed in 2..=6 {
        page.send(EditMsg::SeedChanged { seed });
        assert_eq!(unsent(&page), ["Commit"], "seed {seed}");
        assert_eq!(undo_title(&page), "Undo: change the seed");
    }
    page.send(EditMsg::SeedChanged { seed: 1 });
    assert_eq!(page.model().trace_hash(), hash);

    for change in [
        EditMsg::LatencyChanged { min: Time::from_ms(2), max: Time::from_ms(3) },
        EditMsg::LatencyChanged { min: Time::from_ms(30), max: Time::from_ms(30) },
        EditMsg::ParamChanged { key: "n", value: "3".into() },
    ] {
        page.send(change.clone());
        assert_eq!(unsent(&page), ["Commit"], "{change:?}");
    }
}

#[test]
fn a_restart_stays_behind_the_crash_that_is_aimed_again() {
    let page = crashed_before_commit();
    page.seek(40);
    page.send(FaultMsg::FaultInjected { fault: Fault::Restart { node: C1 } });
    page.send(EditMsg::SeedChanged { seed: 2 });
    assert_eq!(page.run().scenario.faults[3].at, Time::from_ms(40));

    page.send(EditMsg::LatencyChanged { min: Time::from_ms(30), max: Time::from_ms(30) });
    let outcomes = page.run().player.borrow().fault_outcomes();
    assert_eq!(unsent(&page), ["Commit"]);
    assert!(outcomes.len() == 4 && outcomes.iter().all(|it| it.event.is_some()), "{outcomes:?}");
}

#[test]
fn its_printed_text_suits_other_seeds() {
    let page = crashed_before_commit();
    page.send(TextMsg::Shown);
    let printed = text(&page);
    for seed in 2..=4 {
        type_text(&page, &printed.replacen('\n', &format!(" seed={seed}\n"), 1));
        assert_eq!(unsent(&page), ["Commit"], "seed {seed}: {printed}");
    }
}

#[test]
fn undo_and_redo_name_a_message_as_the_list_does() {
    let page = Page::visit("?t=5&ui=full#paxos?q=0-0-blue");
    page.pick(Tool::Duplicate);
    page.send(SelectionMsg::MessageClicked { message: 1, at: None });
    let words = "duplicate Prepare 1·P1: P1 → A2";
    assert_eq!(undo_title(&page), format!("Undo: {words}"));
    page.send(FaultMsg::FaultRemoved { index: 0 });
    assert_eq!(undo_title(&page), format!("Undo: remove “{words}”"));
    page.send(EditMsg::Undone);
    page.send(EditMsg::Undone);
    assert_eq!(page.document().attributes(".redoes", "title"), [format!("Redo: {words}")]);
}

mod thorough {
    use splitbrain_testkit::chance::Chance;
    use splitbrain_testkit::slow;

    use super::*;

    #[test]
    fn any_crash_before_sending_is_one_after_any_seed_and_latency() {
        for link in ["commit", "threephase", "paxos", "raft", "backup", "ring?v=3&keys=24"] {
            for seed in slow::seeds(3) {
                let (page, mut chance) = (Page::open(link), Chance::new(seed));
                let sent = page.run().player.borrow().message(chance.between(0, 5) as u32);
                let Some(sent) = sent.filter(|it| it.name.from != it.name.to) else { continue };
                page.pick(Tool::Crash);
                page.send(SelectionMsg::StepClicked { node: sent.name.from, time: sent.sent_at });
                assert_eq!(unsent(&page).len(), 1, "{}", page.link());

                let (min, max) = (Time(chance.between(1_000, 9_000)), Time::from_ms(20));
                page.send(EditMsg::SeedChanged { seed: seed + 2 });
                assert_eq!(unsent(&page).len(), 1, "{}", page.link());
                page.send(EditMsg::LatencyChanged { min, max });
                assert_eq!(unsent(&page).len(), 1, "{}", page.link());
            }
        }
    }
}
