//! At a stop, the timeline stresses the note's messages and no others.

use splitbrain_catalog as catalog;
use splitbrain_narration::story::cues::cues;
use splitbrain_presentation::notes::Note;
use splitbrain_scenario_testkit::gallery::is_unlisted;
use splitbrain_sim::time::Time;

use super::headless::Page;
use crate::state::selection::Tool;
use crate::state::story::StoryMsg;

const STRESSED: &str = ".sequence .stressed .of-message";
const LIT: &str = ".sequence li[aria-current=step]";

/// A story at its latest note up to a time.
fn at_note(link: &str, ms: u64) -> Page {
    let page = Page::open(link);
    let is_due = |note: &Note| note.moment.time <= Time::from_ms(ms);
    let index = page.model().telling.notes().iter().rposition(is_due);
    page.send(StoryMsg::NotePicked { index: index.expect("a note") });
    page
}

#[test]
fn only_the_messages_of_the_note_are_bold_and_banded() {
    for (story, ms, labels) in [
        ("paxos.duel", 45, &["Reject 1·P2 · promised 2·P1"][..]),
        ("commit.told", 292, &["Commit", "Commit"]),
        ("lock.pause", 199, &["Write a · 943"]),
    ] {
        let document = at_note(story, ms).document();
        assert_eq!(document.texts(STRESSED), labels, "{story}");
        assert_eq!(document.texts(&format!("{LIT} .of-message")), labels, "{story}");
        let quiet = document.count(".sequence .quiet-part .of-message");
        assert_eq!(quiet + labels.len(), document.count(".sequence .of-message"), "{story}");
    }
}

#[test]
fn other_messages_in_flight_get_a_row_only_when_a_tool_aims_at_them() {
    let page = at_note("lock.pause", 199);
    let has_reply = || page.document().texts(".sequence .of-message").contains(&"Stored 943");
    assert!(!has_reply());
    assert!(page.document().texts(".sequence .of-outcome").concat().contains("violated"));

    page.pick(Tool::Drop);
    assert!(has_reply());
    assert_eq!(page.document().count(STRESSED), 0);
}

#[test]
fn a_note_without_messages_has_the_band_on_its_last_event() {
    let document = at_note("raft.learner", 180).document();
    assert_eq!((document.count(STRESSED), document.count(LIT)), (0, 1));
}

#[test]
fn a_comparison_opens_without_its_timeline_and_without_ticks() {
    let page = at_note("commit.three", 258);
    assert_eq!(page.document().count(".right-pane"), 0);
    page.document().assert_says(".side .verdict", "^Blocked$");
    page.document().assert_says(".told-note .break-it", "Show timeline");
    page.send(StoryMsg::AllShown);
    assert_eq!(page.document().count(".right-pane .sequence"), 1);

    let lock = Page::visit("?t=180#lock.compared");
    lock.send(StoryMsg::AllShown);
    assert!(lock.document().count(".statements li") > 0);
    assert_eq!(lock.document().count(".statements .ok"), 0);
}

#[test]
fn a_table_with_few_rows_grows_into_the_room_under_the_nodes() {
    assert_eq!(Page::visit("?t=200#own.spanner").document().count(".card-box table.sparse"), 1);
    assert_eq!(Page::open("own.models").document().count(".card-box table.sparse"), 0);
}

#[test]
fn every_note_of_a_listed_story_lists_its_messages() {
    let mut without = Vec::new();
    for entry in catalog::entries().filter(|entry| !is_unlisted(entry.id)) {
        for (index, cue) in cues(&(entry.make)()).into_iter().enumerate() {
            if cue.is_some_and(|cue| cue.messages.is_none()) {
                without.push((entry.id, index));
            }
        }
    }
    assert!(without.is_empty(), "these notes need `messages`: {without:?}");
}
