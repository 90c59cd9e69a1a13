//! Which runs the page draws by their steps.

use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;

use super::headless::Page;
use crate::state::playback::PlaybackMsg;
use crate::state::selection::{SelectionMsg, Tool};
use crate::ui::derived::DerivedState;
use crate::ui::derived::steps::has_tall_timeline;

fn seek(page: &Page, ms: u64) {
    page.send(PlaybackMsg::SoughtTo { time: Time::from_ms(ms) });
}

/// The markup of the steps' labels; empty if the run is drawn in proportion to time.
fn labels(page: &Page) -> String {
    let html = page.html();
    let layer = html.split_once("steps-told").and_then(|(_, rest)| rest.split_once("</svg>"));
    layer.map(|(labels, _)| labels.to_string()).unwrap_or_default()
}

#[test]
fn a_sandbox_labels_its_past_and_keeps_it_in_place_while_it_grows() {
    let page = Page::open("paxos.sandbox");
    seek(&page, 22);
    assert!(labels(&page).contains("Prepare") && !labels(&page).contains("Accept"));
    seek(&page, 1_900);
    let (before, until) = (labels(&page), page.run().until());
    seek(&page, 3_800);
    assert!(before.contains("Accept") && page.run().until() > until);
    assert_eq!(labels(&page), before);
}

#[test]
fn a_sandbox_with_heartbeats_is_drawn_in_proportion_to_time() {
    for link in ["raft.sandbox", "swim.sandbox"] {
        let page = Page::open(link);
        seek(&page, 500);
        assert_eq!(labels(&page), "", "{link}");
    }
}

#[test]
fn a_story_is_drawn_by_its_steps_once_the_reader_takes_a_tool() {
    let page = Page::open("commit.transfer");
    seek(&page, 20);
    assert!(!page.html().contains("tall-timeline"));
    page.pick(Tool::Crash);
    assert!(page.html().contains("tall-timeline"));
    page.send(SelectionMsg::NodeClicked { node: NodeId(1), at: None });
    seek(&page, 25);
    assert!(page.html().contains("tall-timeline") && labels(&page).contains("crash"));
}

#[test]
fn the_timeline_has_its_height_before_the_steps_are_read() {
    let tall = ["paxos.sandbox", "commit.sandbox", "raft", "pbft"];
    for link in tall.into_iter().chain(["raft.sandbox", "ring.sandbox", "paxos.crash"]) {
        let page = Page::open(link);
        let at_first = has_tall_timeline(&DerivedState::default(), &page.model(), &page.run());
        let later = page.html().contains("tall-timeline");
        assert_eq!([at_first, later], [tall.contains(&link); 2], "{link}");
    }
}
