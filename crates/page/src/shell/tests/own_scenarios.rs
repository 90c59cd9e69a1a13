//! A reader builds a scenario of several steps, with tools, keys and the timeline.

use splitbrain_sim::fault::{Fault, TimedFault};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::request_text::RequestText;
use splitbrain_sim::time::Time;

use super::headless::Page;
use crate::shell::host_events;
use crate::state::edits::EditMsg;
use crate::state::faults::FaultMsg;
use crate::state::model::Dialog;
use crate::state::msg::Msg;
use crate::state::panels::{PanelMsg, Sheet};
use crate::state::playback::PlaybackMsg;
use crate::state::selection::{FaultMenu, SelectionMsg, Tool};
use crate::state::settings::SettingsMsg;
use crate::state::story::WritingMsg;
use crate::state::text_scenario::TextMsg;

const C1: NodeId = NodeId(0);

fn note(page: &Page) -> String {
    page.model().note_now().map(|note| note.text.en.clone()).unwrap_or_default()
}

fn notes(page: &Page) -> Vec<String> {
    page.model().telling.notes().iter().map(|note| note.text.en.clone()).collect()
}

fn announcement(page: &Page) -> String {
    page.model().notices.announcement.clone()
}

#[track_caller]
fn assert_has(text: &str, part: &str) {
    assert!(text.contains(part), "no “{part}” in: {text}");
}

fn stepped_to(link: &str, words: &str) -> Page {
    let page = Page::open(link);
    for _ in 0..200 {
        page.press("ArrowRight");
        if note(&page).contains(words) {
            return page;
        }
    }
    panic!("no “{words}” in {:#?}", notes(&page));
}

fn at_commit_point() -> Page {
    stepped_to("commit.sandbox", "The decision is on its disk")
}

fn crash(page: &Page, node: NodeId) {
    page.pick(Tool::Crash);
    page.send(SelectionMsg::NodeClicked { node, at: None });
    // The answer "After sending".
    if page.model().selection.menu.is_some() {
        page.send(FaultMsg::FaultInjected { fault: Fault::Crash { node } });
    }
}

#[test]
fn a_crash_at_the_commit_point_keeps_the_decision() {
    let page = at_commit_point();
    assert_has(&announcement(&page), "C1 decides to commit");
    crash(&page, C1);
    assert_has(&note(&page), "You crash C1");
    assert_has(&page.html(), "play-on");
    let crashed = page.link();
    crash(&page, C1);
    assert_has(&note(&page), "You restart C1");
    assert!(!page.model().playback.is_playing());
    assert_has(notes(&page).last().expect("an ending"), "The transaction is committed");
    page.press("Escape");
    assert_eq!(page.fallback(), crashed);
}

#[test]
fn a_host_injects_after_the_event_that_is_shown() {
    let page = at_commit_point();
    let msg = host_events::fault(&page.model(), r#"{"crash": {"node": "C1"}}"#);
    page.send(msg.expect("a fault"));
    assert_eq!(page.run().scenario.faults[0].at, Time(30_074));
    assert_has(&note(&page), "You crash C1");
}

#[test]
fn a_run_that_plays_or_has_stopped_by_itself_plays_on() {
    for (link, frames, is_playing) in [("commit.sandbox", 5, true), ("commit", 600, false)] {
        let page = Page::open(link);
        page.wait(frames);
        assert_eq!(page.model().playback.is_playing(), is_playing);
        crash(&page, C1);
        assert!(page.model().playback.is_playing(), "{link}");
    }
}

#[test]
fn drop_holds_a_whole_broadcast_until_play_on_a_phone_too() {
    let page = Page::open("paxos.sandbox");
    page.send(SettingsMsg::Resized { width: 360.0, height: 640.0 });
    page.send(PanelMsg::SheetPicked { sheet: Sheet::Edits });
    page.pick(Tool::Drop);
    // After a rewind it stops at the same messages.
    for _ in 0..2 {
        page.press("Home");
        page.send(PlaybackMsg::Played);
        page.wait(60);
        assert_has(&announcement(&page), "Paused with 3 messages");
    }
    for flying in &page.flying()[1..] {
        page.send(SelectionMsg::MessageClicked { message: flying.message, at: None });
        page.wait(10);
    }
    assert_has(&note(&page), "You drop P1’s Prepare to A2 and A3");
    assert_eq!(page.model().panels.sheet, Some(Sheet::Edits));
    page.send(PlaybackMsg::Played);
    page.wait(30);
    assert_eq!(
        (page.model().selection.tool, page.model().playback.is_playing()),
        (Tool::Select, true)
    );
}

#[test]
fn keys_pick_a_message_and_delays_add_up() {
    let page = at_commit_point();
    page.press("m");
    page.press("m");
    assert_eq!(announcement(&page), "Commit, C1 → R2 (2/2)");
    page.press("l");
    page.press("l");
    assert_has(&note(&page), "You delay C1’s Commit to R2 by 40 ms");
    assert_has(&notes(&page).join(" "), "C1’s delayed Commit reaches R2");
}

#[test]
fn a_lane_takes_a_fault_whose_mark_opens_its_row() {
    let page = at_commit_point();
    let time = Time::from_ms(26);
    page.pick(Tool::Pause);
    page.send(SelectionMsg::LaneClicked { node: C1, time });
    assert_eq!(page.run().scenario.faults[0].at, time);
    let fault = TimedFault { at: time, fault: Fault::Restart { node: C1 } };
    page.send(FaultMsg::FaultChanged { index: 0, fault });
    assert_eq!(note(&page), "The fault “restart C1” has no effect. The node has not crashed.");
    page.send(SelectionMsg::FaultsAsked { menu: FaultMenu::of_instant(time, None) });
    for part in ["of-faults", "value=\"26\"", "Delete", "had no effect"] {
        assert_has(&page.html(), part);
    }
}

#[test]
fn a_fault_says_that_an_edit_gave_it_another_kind_of_message() {
    let page = Page::open("commit?n=2&f=31d0-2-2");
    let word = RequestText::new("t1a2b500").expect("a word");
    page.edit(|scenario| scenario.requests[0].word = word);
    assert_has(&page.html(), "now hits Abort instead of Commit");
    page.send(EditMsg::Undone);
    assert!(!page.html().contains("now hits"));
}

#[test]
fn an_own_note_joins_the_generated_ones_and_its_link_starts_at_the_beginning() {
    for (shows_text, is_reopened) in [(false, false), (true, false), (true, true)] {
        let mut page = at_commit_point();
        page.send(FaultMsg::FaultInjected { fault: Fault::Crash { node: C1 } });
        if is_reopened {
            page = Page::open(&page.link());
            page.send(PlaybackMsg::SoughtTo { time: Time(30_074) });
        }
        let mut expected = notes(&page);
        let place = page.model().story.note.expect("the crash") + 1;
        expected.insert(place, "Mine.".into());
        if shows_text {
            page.send(TextMsg::Shown);
        }
        page.press("n");
        page.send(WritingMsg::NoteTyped { text: "Mine.".into() });
        page.send(WritingMsg::NoteWritten);
        assert_eq!(note(&page), "Mine.");
        assert_eq!(page.run().scenario.story.notes.len(), 1);
        // For a reader the crash is the author's, so its note no longer says “You”.
        let read = notes(&Page::open(&page.link()));
        assert_eq!((read.len(), &read[place..]), (expected.len(), &expected[place..]));
        page.send(Msg::DialogOpened { dialog: Dialog::Share });
        assert!(page.html().contains("?t=30.074"));
    }
}

#[test]
fn a_third_participant_takes_part() {
    let page = Page::open("commit.sandbox");
    for (count, word) in [("3", "t1a2b3a20"), ("2", "t1a2b30")] {
        page.send(EditMsg::ParamChanged { key: "n", value: count.into() });
        assert_eq!(page.run().scenario.requests[0].word.as_str(), word);
    }
}

#[test]
fn state_names_accounts_and_lists_a_record_once() {
    let run = at_commit_point().run();
    let player = run.player.borrow();
    let participant = player.node(NodeId(1), run.playhead);
    assert_has(&participant.memory[0].value, "Checking $100");
    assert_eq!(participant.disk[0].value, "prepare T1 ▪");
    let times = (0..run.events).filter_map(|event| Some(player.outline(event)?.time));
    let mut writes = times.filter_map(|time| player.node(C1, run.moment(time)).unsynced.pop());
    assert_eq!(writes.next_back().expect("a write").value, "end T1 ▫");
}

#[test]
fn keys_whose_only_replica_has_crashed_do_not_move() {
    let page = Page::open("ring.sandbox?r=1&until=20000&f=500c1");
    page.press("End");
    let html = page.html();
    assert_has(&html, "5 of 24 keys are stored only on");
    assert_has(&html, "key unavailable");
    assert!(!html.contains("key moved") && !html.contains("from B"));
}
