//! A run that the user has made and then leaves is kept as a draft.

use std::rc::Rc;

use splitbrain_sim::fault::Fault;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;

use super::headless::{Page, Profile};
use super::text_scenario::type_text;
use crate::features::drafts::storage::{self, AUTOMATIC_MAX};
use crate::features::drafts::strings::KEPT;
use crate::state::drafts::DraftMsg;
use crate::state::edits::EditMsg;
use crate::state::faults::FaultMsg;
use crate::state::panels::{Dropdown, PanelMsg};

const A1: NodeId = NodeId(2);
const A2: NodeId = NodeId(3);

fn inject(page: &Page, fault: Fault) {
    page.send(FaultMsg::FaultInjected { fault });
}

fn faults(page: &Page) -> Vec<Fault> {
    page.run().scenario.faults.iter().map(|timed| timed.fault.clone()).collect()
}

fn earlier(page: &Page) -> usize {
    page.model().edits.earlier.len()
}

fn open_earlier(page: &Page) {
    let draft = page.model().edits.earlier[0].clone();
    page.send(DraftMsg::Opened(draft));
}

/// Crashes and restarts A1, undoes both, and crashes A2.
fn try_another_branch(page: &Page) {
    page.seek(10);
    inject(page, Fault::Crash { node: A1 });
    page.seek(20);
    inject(page, Fault::Restart { node: A1 });
    page.seek(25);
    page.send(EditMsg::Undone);
    page.send(EditMsg::Undone);
    inject(page, Fault::Crash { node: A2 });
}

#[test]
fn an_edit_after_undo_keeps_the_undone_run_through_a_reload() {
    let page = Page::open("paxos.peace");
    try_another_branch(&page);
    page.document().assert_says(".kept-notice", "The earlier run is kept.*Open it");

    let page = page.reload();
    page.send(PanelMsg::DropdownToggled { open: Some(Dropdown::Title) });
    assert_eq!(page.document().count(".kept-notice"), 0);
    page.document().assert_says(".dropdown-list .draft", "2 faults.*crash A1.*restart A1");

    open_earlier(&page);
    assert_eq!(faults(&page), [Fault::Crash { node: A1 }, Fault::Restart { node: A1 }]);
    assert_eq!((page.run().playhead.time, earlier(&page)), (Time::from_ms(25), 1));

    // The two runs have changed places.
    let page = page.reload();
    open_earlier(&page);
    assert_eq!(faults(&page), [Fault::Crash { node: A2 }]);
    assert_eq!((storage::all(&*page.platform).len(), earlier(&page)), (2, 1));
}

#[test]
fn an_earlier_run_of_a_sandbox_keeps_running() {
    let page = Page::open("paxos.sandbox");
    try_another_branch(&page);
    open_earlier(&page);
    assert!(page.model().is_sandbox() && faults(&page).len() == 2);
}

#[test]
fn an_edit_of_a_watched_past_keeps_only_a_run_that_the_user_has_made() {
    let page = Page::open("paxos.peace");
    page.seek(40);
    page.seek(30);
    inject(&page, Fault::Crash { node: A1 });
    assert_eq!(earlier(&page), 0, "the story is not the user's");

    page.seek(10);
    inject(&page, Fault::Crash { node: A2 });
    // The new future has not been watched, so another edit at this moment loses nothing.
    inject(&page, Fault::Restart { node: A2 });
    assert_eq!((earlier(&page), page.document().count(".kept-notice")), (1, 0));
    open_earlier(&page);
    assert_eq!(faults(&page), [Fault::Crash { node: A1 }]);
}

#[test]
fn removing_a_watched_fault_keeps_its_run_and_says_so_once() {
    let page = Page::open("paxos.peace");
    for (ms, node) in [(10, A1), (20, A2)] {
        page.seek(ms);
        inject(&page, Fault::Pause { node });
    }
    for (kept, notices) in [(1, 1), (2, 0)] {
        page.seek(40);
        page.send(FaultMsg::FaultRemoved { index: 0 });
        assert_eq!((earlier(&page), page.document().count(".kept-notice")), (kept, notices));
    }
}

#[test]
fn restoring_the_original_leaves_the_users_run_in_its_draft() {
    let profile = Rc::default();
    let page = Page::open_in(&profile, "commit.transfer");
    page.seek(10);
    inject(&page, Fault::Crash { node: NodeId(1) });
    page.send(EditMsg::OriginalRestored);
    assert_eq!((faults(&page).len(), page.document().count(".kept-notice")), (0, 1));

    let later = Page::open_in(&profile, "gallery");
    let [(_, original), (draft, _)] = &storage::all(&*later.platform)[..] else {
        panic!("not two drafts")
    };
    assert!(original.is_automatic, "it is kept only for its steps");
    later.send(DraftMsg::Opened(draft.clone()));
    assert_eq!(faults(&later).len(), 1);
    assert!(later.run().playhead.time >= Time::from_ms(10));
}

#[test]
fn a_text_that_is_undone_and_typed_over_is_kept() {
    let page = Page::open("paxos");
    type_text(&page, "scenario paxos\n# mine\ncrash A1");
    page.send(EditMsg::Undone);
    type_text(&page, "scenario paxos\ncrash A2");
    open_earlier(&page);
    assert!(page.model().text.current().is_some_and(|it| it.text.contains("# mine")));
}

#[test]
fn only_runs_that_were_kept_automatically_are_limited() {
    let page = Page::open("paxos.peace");
    page.press("b");
    for ms in 1..=AUTOMATIC_MAX as u64 + 3 {
        page.seek(ms);
        inject(&page, Fault::Pause { node: A1 });
        page.send(EditMsg::Undone);
    }
    let drafts = storage::all(&*page.platform);
    let (automatic, others): (Vec<_>, Vec<_>) = drafts.iter().partition(|it| it.1.is_automatic);
    assert_eq!((automatic.len(), others.len()), (AUTOMATIC_MAX, 2));
    assert!(automatic[AUTOMATIC_MAX - 1].1.detail.contains("at 3"), "the oldest go first");

    let limit = AUTOMATIC_MAX.to_string();
    let manuals = [
        include_str!("../../../../../docs/links.md"),
        include_str!("../../../../../docs/zh/links.md"),
    ];
    let drafts = manuals.map(|it| it.split_once("id=\"earlier-runs\"").expect("the section").1);
    assert!(drafts.iter().chain(&[KEPT.en, KEPT.zh]).all(|text| text.contains(&limit)));
}

#[test]
fn without_storage_an_earlier_run_stays_in_memory() {
    let profile = Rc::<Profile>::default();
    profile.is_full.set(true);
    let page = Page::open_in(&profile, "paxos.peace");
    try_another_branch(&page);
    open_earlier(&page);
    assert_eq!(faults(&page).len(), 2);
    open_earlier(&page);
    assert_eq!(faults(&page), [Fault::Crash { node: A2 }]);
}
