//! A draft keeps its steps of Undo and Redo and its screen, within the limits of the storage.

use std::rc::Rc;

use splitbrain_sim::fault::Fault;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;

use super::headless::{Page, Profile};
use super::text_scenario::{text, type_text};
use crate::features::drafts::steps;
use crate::features::drafts::storage::{self, ALL_STEPS_BYTES_MAX};
use crate::state::drafts::DraftMsg;
use crate::state::editor::EditorMsg;
use crate::state::edits::{EditMsg, UNDO_MAX};
use crate::state::faults::FaultMsg;
use crate::state::model::Dialog;
use crate::state::msg::Msg;
use crate::state::playback::PlaybackMsg;
use crate::state::text_scenario::TextMsg;
use crate::ui::platform::Storage;

const TEXT: &str = "scenario paxos\n# my only copy\nP1: propose blue\ncrash A1";

fn crash(page: &Page, ms: u64, node: u16) {
    page.seek(ms);
    page.send(FaultMsg::FaultInjected { fault: Fault::Crash { node: NodeId(node) } });
}

fn faults(page: &Page) -> usize {
    page.run().scenario.faults.len()
}

fn list(page: &Page) -> Vec<String> {
    page.send(Msg::DialogOpened { dialog: Dialog::Drafts });
    let rows = page.document().texts(".drafts .draft").into_iter().map(String::from).collect();
    page.send(Msg::DialogClosed);
    rows
}

fn open_draft(page: &Page, index: usize) {
    page.send(DraftMsg::Opened(storage::all(&*page.platform).remove(index).0));
}

#[test]
fn an_undone_sandbox_goes_on_after_a_reload_and_from_the_list() {
    let profile = Rc::default();
    let page = Page::open_in(&profile, "paxos.sandbox");
    crash(&page, 10, 2);
    crash(&page, 20, 3);
    page.send(EditMsg::Undone);
    page.send(EditMsg::Undone);
    page.seek(15);
    assert!(list(&page)[0].ends_with("2 steps to redo"));

    let reloaded = page.reload();
    let later = Page::open_in(&profile, "");
    open_draft(&later, 0);
    for page in [reloaded, later] {
        page.document().assert_says("header", "PaxosSandbox");
        assert_eq!(page.run().playhead.time, Time::from_ms(15));
        page.send(EditMsg::Redone);
        page.send(EditMsg::Redone);
        assert!(faults(&page) == 2 && page.model().is_sandbox());
    }
}

#[test]
fn a_sandbox_returns_to_a_playhead_beyond_the_end_with_which_it_was_opened() {
    let page = Page::open("paxos.sandbox");
    crash(&page, 10, 2);
    let page = page.reload();
    for _ in 0..3 {
        page.send(PlaybackMsg::WentToEnd);
    }
    let playhead = page.run().playhead;
    let page = page.reload();
    assert_eq!((page.run().playhead, page.model().notices.banner.clone()), (playhead, None));
}

#[test]
fn the_steps_of_a_lesson_survive_a_reload_in_one_draft() {
    let mut page = Page::open("paxos.sandbox");
    for taken in 1..=2 {
        page.send(PlaybackMsg::WentToEnd);
        page.send(EditMsg::StepTaken);
        assert_eq!(page.model().edits.undo.len(), taken);
    }
    assert_eq!(list(&page).len(), 1);
    page = page.reload();
    assert_eq!((page.model().edits.undo.len(), page.model().is_sandbox()), (2, true));
}

#[test]
fn a_text_or_a_script_that_is_pasted_over_stays_in_the_list() {
    let page = Page::open("write");
    type_text(&page, TEXT);
    type_text(&page, "scenario raft\ncrash S1");
    let page = page.reload();
    assert_eq!(list(&page).len(), 2);
    page.send(EditMsg::Undone);
    assert_eq!(text(&page), TEXT);
    open_draft(&page, 1);
    assert_eq!(text(&page), TEXT);

    let page = Page::open("own");
    for text in ["// It has a mistake.\nnode (", "node B * 2 { }"] {
        page.send(EditorMsg::Written { text: text.into() });
        page.rest();
    }
    assert!(list(&page)[1].starts_with("It has a mistake."));
}

#[test]
fn undo_brings_back_a_text_that_was_deleted_key_by_key() {
    let page = Page::open("write");
    type_text(&page, TEXT);
    for length in (0..TEXT.len()).rev() {
        page.send(TextMsg::Written { text: TEXT[..length].into() });
    }
    page.rest();
    let page = page.reload();
    page.send(EditMsg::Undone);
    assert_eq!((text(&page), list(&page).len()), (TEXT.into(), 1));
}

#[test]
fn a_kept_copy_is_marked_and_an_edit_of_it_begins_a_new_draft() {
    let page = Page::open("paxos.sandbox");
    crash(&page, 10, 2);
    page.press("b");
    crash(&page, 20, 3);
    let copy = page.model().edits.earlier[0].clone();
    page.send(DraftMsg::Opened(copy.clone()));
    let page = page.reload();
    assert_eq!(list(&page).len(), 2);

    crash(&page, 30, 0);
    let rows = list(&page);
    let copies = Vec::from_iter(rows.iter().filter(|row| row.ends_with("kept copy")));
    assert!(rows.len() == 3 && copies.len() == 1 && copies[0].contains("1 fault"), "{rows:?}");
}

#[test]
fn old_steps_make_room_for_a_draft() {
    let profile = Rc::<Profile>::default();
    let page = Page::open_in(&profile, "paxos.peace");
    for start in ["paxos.sandbox", "commit.transfer"] {
        (1..=4).for_each(|node| crash(&page, node.into(), node));
        page.follow(start);
    }
    let used = profile.items.borrow().values().map(String::len).sum();
    profile.quota.set(Some(used));

    crash(&page, 10, 1);
    let drafts = storage::all(&*page.platform);
    let steps = Vec::from_iter(drafts.iter().map(|(item, _)| item.steps.lines().count()));
    assert_eq!((steps, page.asks_before_unload()), (vec![1, 4, 0], false));

    // Steps are not given up for a draft that would not fit anyway.
    let keys = profile.keys();
    page.follow("own");
    page.send(EditorMsg::Written { text: "(".repeat(used) });
    assert!(page.html().contains("Your work is not saved"));
    assert_eq!(profile.keys(), keys);
}

#[test]
fn what_could_not_be_saved_is_not_called_kept_and_a_reload_shows_the_latest_run() {
    let profile = Rc::<Profile>::default();
    let page = Page::open_in(&profile, "paxos.peace");
    crash(&page, 10, 2);
    profile.is_full.set(true);
    crash(&page, 20, 3);
    page.press("b");
    page.document().assert_says(".kept-notice", "^The earlier run is not saved");
    assert!(list(&page)[0].ends_with("not saved"));
    assert_eq!(faults(&page.reload()), 2);
}

#[test]
fn the_manual_gives_the_limits() {
    let limits = [
        UNDO_MAX.to_string(),
        format!("{} KB", steps::BYTES_MAX / 1_000),
        format!("{} MB", ALL_STEPS_BYTES_MAX / 1_000_000),
    ];
    let manuals = [
        include_str!("../../../../../docs/links.md"),
        include_str!("../../../../../docs/zh/links.md"),
    ];
    for manual in manuals {
        let (_, section) = manual.split_once("id=\"steps\"").expect("the section");
        assert!(limits.iter().all(|limit| section.contains(limit)));
    }
}

#[test]
fn a_draft_keeps_its_latest_steps_that_fit() {
    let page = Page::open("write");
    for number in 0..4 {
        let comment = "x".repeat(steps::BYTES_MAX / 3);
        type_text(&page, &format!("{number} {comment} {number}"));
    }
    let page = page.reload();
    assert_eq!(page.model().edits.undo.len(), 2);
    page.send(EditMsg::Undone);
    assert!(text(&page).starts_with('2'));
}
