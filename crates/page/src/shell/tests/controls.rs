//! The page's controls: what it offers, and what Continue, Play and Request do.

use splitbrain_catalog as catalog;
use splitbrain_protocols::listing::RIVALS;
use splitbrain_sim::fault::Fault;
use splitbrain_sim::protocol::NodeId;

use super::headless::Page;
use super::{PLAYING_THROUGH, WAITING};
use crate::features::comparison::rivals::takes_same_requests;
use crate::features::drafts::storage;
use crate::state::faults::FaultMsg;
use crate::state::model::Dialog;
use crate::state::msg::Msg;
use crate::state::panels::{Dropdown, PanelMsg};
use crate::state::playback::PlaybackMsg;
use crate::state::ring::{RingAct, RingMsg};
use crate::state::story::StoryMsg;

fn controls(page: &Page) -> Vec<String> {
    let document = page.document();
    let all = ["button", "a", "input", "select"].into_iter().flat_map(|it| document.texts(it));
    // The folds of a timeline have no text, and come with the rows that playback has reached.
    all.filter(|text| !text.is_empty()).map(String::from).collect()
}

#[test]
fn a_run_has_the_same_controls_whether_or_not_it_waits_at_notes() {
    for name in ["paxos.crash", "ring.first"] {
        let [waiting, playing] = ["story", "full"].map(|ui| {
            let page = Page::visit(&format!("?ui={ui}#{name}"));
            assert_eq!(page.model().story.waits_at_notes, ui == "story");
            page.press("PageDown");
            assert_eq!(page.document().texts("header .modes button"), ["Run", "Write"]);
            controls(&page)
        });
        assert_eq!(waiting, playing, "{name}");
    }
}

#[test]
fn continue_stops_at_the_next_note_and_play_does_not() {
    for pace in [WAITING, PLAYING_THROUGH] {
        let page = Page::open("paxos.crash");
        page.send(pace);
        page.press("PageDown");
        let first = page.model().story.note.expect("a note");
        page.send(StoryMsg::Continued);
        page.wait_until(|model| !model.playback.is_playing());
        assert_eq!(page.model().story.note, Some(first + 1));
        page.send(PlaybackMsg::Played);
        page.wait_until(|model| {
            model.note_now().is_some_and(|it| it.is_question()) || model.is_story_over()
        });
        assert!(page.model().story.note > Some(first + 1));
    }
}

#[test]
fn a_presentation_is_the_frame_without_its_header_and_waits_for_its_presenter() {
    let page = Page::open("paxos.crash");
    page.press("f");
    page.press("PageDown");
    page.wait_until(|model| !model.playback.is_playing());
    let note = page.model().story.note;
    page.wait(300);
    assert_eq!(page.model().story.note, note);
    let document = page.document();
    assert_eq!(["header", ".right-pane", ".told-note"].map(|it| document.count(it)), [0, 1, 1]);
    document.assert_says(".transport", "Exit presentation");
}

#[test]
fn the_menus_of_the_header_have_the_protocols_and_what_a_run_offers() {
    let page = Page::open("raft");
    page.send(PanelMsg::DropdownToggled { open: Some(Dropdown::Protocol) });
    assert!(page.document().attributes(".dropdown-list a", "href").contains(&"#paxos.sandbox"));
    page.send(PanelMsg::DropdownToggled { open: Some(Dropdown::Title) });
    page.document().assert_says(".dropdown-list", "Failures");
    page.send(Msg::DialogOpened { dialog: Dialog::More });
    page.document().assert_says(".of-page", "Replay.*Keep running.*Compare with");
}

#[test]
fn request_asks_for_its_node_and_its_value() {
    let page = Page::open("paxos.sandbox");
    let before = page.run().scenario.requests.len();
    page.send(FaultMsg::RequestBegun);
    assert_eq!(page.run().scenario.requests.len(), before);
    let form = page.document();
    assert_eq!((form.count(".asked select"), form.count(".asked input")), (1, 1));
}

#[test]
fn compare_offers_the_protocols_that_take_the_same_requests() {
    let page = Page::open("commit");
    page.send(Msg::DialogOpened { dialog: Dialog::Compare });
    let offered = ["Two-phase commit", "Three-phase commit", "Paxos Commit"];
    assert_eq!(page.document().texts(".offers b"), offered);
    for (own, rival) in RIVALS {
        let [own, rival] = [own, rival].map(|id| catalog::open(&catalog::built_in(id).expect(id)));
        let (own, rival) = (own.expect("a run"), rival.expect("a run"));
        assert!(takes_same_requests(&*rival, own.cluster(), own.clients().kind()));
    }
}

#[test]
fn a_step_is_announced_without_the_code_of_a_request() {
    for link in ["commit", "raft", "register"] {
        let page = Page::open(link);
        let mut codes =
            Vec::from_iter(page.run().scenario.requests.iter().map(|it| it.word.to_string()));
        // Raft's request "timeout" is a word.
        codes.retain(|code| code != "timeout");
        page.press("Home");
        for _ in 0..page.run().events.min(60) {
            page.press("ArrowRight");
            let said = page.model().notices.announcement.clone();
            let mut words = said.split(|it: char| !it.is_alphanumeric());
            assert!(words.all(|word| !codes.iter().any(|code| code == word)), "{said}");
        }
    }
}

#[test]
fn a_key_with_a_colon_is_added_and_survives_the_link() {
    let page = Page::open("ring");
    let word = RingAct::Put.word("user:42").expect("a key");
    page.send(RingMsg::RequestMade { node: NodeId(0), word });
    assert!(page.link().contains("puser_42"));
    assert!(Page::open(&page.link()).run().scenario.requests.iter().any(|it| it.word == word));
}

#[test]
fn drafts_with_one_title_name_their_faults() {
    let page = Page::open("paxos");
    for node in [2, 3] {
        page.follow("commit");
        page.follow("paxos");
        page.send(FaultMsg::FaultInjected { fault: Fault::Crash { node: NodeId(node) } });
    }
    let drafts = storage::all(&*page.platform);
    let [(_, one), (_, other)] = &drafts[..] else { panic!("{drafts:?}") };
    assert!(one.title == other.title && one.detail != other.detail, "{drafts:?}");
}

#[test]
fn a_display_key_after_the_hash_says_where_it_belongs() {
    let page = Page::open("paxos");
    page.follow("paxos.crash?t=132");
    let problem = page.model().notices.problem.clone().expect("a problem");
    assert!(problem.text.en.contains("?t=…#paxos.crash"), "{problem:?}");
}
