//! What a click on a node or a value offers, and how long a tool stays in hand.

use splitbrain_catalog as catalog;
use splitbrain_draw::cluster::cells::CellClick;
use splitbrain_sim::fault::Fault;
use splitbrain_sim::protocol::NodeId;

use super::headless::Page;
use crate::features::gallery::progress::Progress;
use crate::state::faults::FaultMsg;
use crate::state::gallery::Seen;
use crate::state::model::Dialog;
use crate::state::msg::Msg;
use crate::state::panels::{Dropdown, PanelMsg, Tab};
use crate::state::playback::PlaybackMsg;
use crate::state::selection::{Selection, SelectionMsg, Tool, Value};
use crate::state::story_index::{self, topics_of_front_door};

const ACTS: &str = ".menu .of-acts button";

fn click(page: &Page, node: u16) {
    page.send(SelectionMsg::NodeClicked { node: NodeId(node), at: Some((1.0, 2.0)) });
}

#[test]
fn a_click_on_a_node_opens_a_short_menu_for_which_playback_waits() {
    let page = Page::visit("?ui=full&t=4#paxos.peace");
    page.send(PlaybackMsg::Played);
    click(&page, 3);
    assert_eq!(
        page.document().texts(ACTS),
        ["Crash", "Pause", "Cut off", "Rename…", "State", "More…"]
    );
    assert!(!page.model().playback.is_playing() && !page.model().panels.has_details_open());
    page.send(SelectionMsg::MoreActionsAsked);
    page.document().assert_says(".menu", "Wipe disk.*Clock skew.*Slow.*Create a twin");
    assert!(page.document().count(ACTS) <= 12);
    page.press("Escape");
    assert!(page.model().playback.is_playing());
    page.send(FaultMsg::FaultInjected { fault: Fault::Crash { node: NodeId(3) } });
    click(&page, 3);
    assert_eq!(
        page.document().texts(ACTS),
        ["Restart", "Cut off", "Edit its fault…", "Rename…", "State", "More…"]
    );
}

#[test]
fn a_menu_offers_no_state_that_the_options_hide() {
    let page = Page::visit("?ui=full&t=4&hide=state#paxos.peace");
    click(&page, 3);
    assert_eq!(page.document().texts(ACTS), ["Crash", "Pause", "Cut off", "Rename…", "More…"]);
    let page = Page::visit("?ui=full&t=4&readonly=1#paxos.peace");
    click(&page, 3);
    assert!(page.model().selection.menu.is_none() && page.model().panels.inspects);
}

#[test]
fn the_crash_tool_asks_when_a_node_has_just_sent() {
    let page = Page::visit("?ui=full#commit.transfer");
    let run = page.run();
    let sends_commit =
        |id| run.player.borrow().message(id).filter(|it| it.label.contains("Commit"));
    let event = (0..50).find_map(sends_commit).expect("a Commit").sent_by;
    page.send(SelectionMsg::EventClicked { event });
    page.pick(Tool::Crash);
    click(&page, 0);
    page.document().assert_says(".menu .title", "^Crash C1 before or after sending Commit\\?$");
    assert_eq!(page.document().texts(ACTS), ["Before sending", "After sending"]);
    assert!(page.run().scenario.faults.is_empty());
}

#[test]
fn another_control_puts_the_tool_away_and_playback_does_not() {
    let controls: [Msg; 4] = [
        FaultMsg::AllHealed.into(),
        FaultMsg::RequestBegun.into(),
        PanelMsg::TabPicked { tab: Tab::Rules }.into(),
        Msg::DialogOpened { dialog: Dialog::Share },
    ];
    for control in controls {
        let page = Page::open("raft");
        page.pick(Tool::Pause);
        page.seek(100);
        assert_eq!(page.model().selection.tool, Tool::Pause);
        page.send(control);
        assert_eq!(page.model().selection.tool, Tool::Select);
    }
}

#[test]
fn a_partition_pauses_until_its_side_is_done() {
    let page = Page::visit("?ui=full&t=100#raft?n=5&until=400");
    page.send(PlaybackMsg::Played);
    page.pick(Tool::Cut);
    for node in [0, 1] {
        click(&page, node);
        page.wait(5);
        assert!(!page.model().playback.is_playing());
    }
    page.document().assert_says(".palette .hint button", "^Done$");
    page.send(SelectionMsg::SideFinished);
    let faults = Vec::from_iter(page.run().scenario.faults.iter().map(|it| it.fault.clone()));
    assert_eq!(faults, [Fault::Partition { side: vec![NodeId(0), NodeId(1)] }]);
    assert!(page.model().playback.is_playing() && page.model().selection.tool == Tool::Select);
}

#[test]
fn a_click_on_a_value_goes_to_its_last_change() {
    let page = Page::visit("?ui=full&t=400#paxos.peace");
    let node = NodeId(3);
    let on_disk = || {
        let run = page.run();
        let disk = run.player.borrow().node(node, run.playhead).disk;
        disk.into_iter().find(|fact| fact.value.contains("blue"))
    };
    let accepted = on_disk().expect("an accepted value");
    page.send(SelectionMsg::ValueClicked { node, value: Value::OnDisk(accepted.label.into()) });
    assert!(matches!(page.model().selection.current, Selection::Event(_)));
    assert!(on_disk().is_some());
    page.document().assert_says(".value-origin", "after A2 received “Accept 1·P1 blue” from P1");
    page.press("ArrowLeft");
    assert!(on_disk().is_none());
    assert_eq!(page.document().count(".value-origin"), 0);
}

#[test]
fn a_log_entry_leads_to_the_message_that_brought_it() {
    let page = Page::visit("?ui=full&t=900#raft.normal");
    let node = NodeId(3);
    page.send(SelectionMsg::CellClicked { click: CellClick::Entry(node, 2) });
    page.document().assert_says("main", "Where it came from");
    page.send(SelectionMsg::ValueClicked { node, value: Value::InLog(2) });
    page.document().assert_says(".value-origin", "received “AppendEntries.*” from S1");
}

#[test]
fn a_menu_begins_with_what_its_node_does() {
    for (address, node, first) in [
        ("raft.sandbox", 0, "Write…"),
        ("raft.sandbox", 2, "Crash"),
        ("paxos.sandbox", 1, "Propose…"),
        ("commit.transfer", 0, "Pay…"),
        ("ring.first", 0, "Write…"),
        ("ring.first", 3, "Join"),
    ] {
        let page = Page::visit(&format!("?ui=full&t=4#{address}"));
        click(&page, node);
        assert_eq!(page.document().text(ACTS), first, "{address}");
        if first.ends_with('…') {
            page.send(SelectionMsg::MoreActionsAsked);
            assert!(!page.document().texts(ACTS).contains(&"Send request…"), "{address}");
        }
    }
}

#[test]
fn a_row_of_several_steps_is_dated_by_the_first() {
    let page = Page::visit("#raft.sandbox?f=52c2&until=900");
    page.document().assert_says(".answer-rows", r"52 ms\s*S1, the leader, crashes.");
}

#[test]
fn the_title_lists_stories_once_and_no_commands() {
    for name in ["raft", "paxos", "commit", "ring"] {
        let page = Page::open(name);
        page.document().assert_says(".toolbar", "Rules.*Setup");
        page.send(PanelMsg::DropdownToggled { open: Some(Dropdown::Title) });
        let document = page.document();
        assert_eq!(document.count(".dropdown-list button"), 0);
        let mut names = document.texts(".dropdown-list a");
        names.sort_unstable();
        assert!(names.windows(2).all(|pair| pair[0] != pair[1]), "{names:?}");
    }
}

#[test]
fn try_next_goes_with_the_first_edit_and_returns_with_undo() {
    let page = Page::open("raft.sandbox");
    assert_eq!(page.document().count(".try-next"), 1);
    page.send(FaultMsg::FaultInjected { fault: Fault::Pause { node: NodeId(1) } });
    assert_eq!(page.document().count(".try-next"), 0);
    page.press("z");
    assert_eq!(page.document().count(".try-next"), 1);
}

#[test]
fn the_page_of_exercises_lists_them_all() {
    let document = Page::open("gallery.exercises").document();
    let mut listed = document.attributes("main a", "href");
    let exercises = catalog::entries().filter(|entry| entry.is_exercise);
    let mut all = Vec::from_iter(exercises.map(|entry| format!("#{}", entry.id)));
    listed.sort_unstable();
    all.sort_unstable();
    assert_eq!(listed, all);
    let topics = topics_of_front_door();
    let solved = Seen(vec!["own.vote".into(), "own.stamp".into()]);
    let on_front_page = Progress::of(&story_index::exercises(&topics), &solved);
    assert_eq!((on_front_page.seen, on_front_page.all), (2, all.len()));
}
