//! What stands in a story's note and around it.

use super::document::assert_matches;
use super::headless::Page;
use crate::state::edits::EditMsg;
use crate::state::story::ViolationStage;

#[test]
fn play_waits_at_a_numbered_note_until_space_is_pressed() {
    let page = Page::open("paxos.crash");
    page.press(" ");
    page.wait_until(|model| model.story.progress.reading.is_some());
    let (document, time) = (page.document(), page.run().playhead.time);
    assert_eq!(
        (document.text(".told-note .nav b"), document.count(".reading-time")),
        ("1 of 7", 1)
    );
    document.assert_says(".told-note p", "P1 has promises from A1 and A3");
    page.wait(10);
    assert_eq!(page.run().playhead.time, time);
    page.press(" ");
    page.wait(3);
    assert!(page.run().playhead.time > time);
}

#[test]
fn after_a_violation_the_note_still_names_it() {
    let page = Page::open("paxos.crash");
    page.send(EditMsg::ExperimentMade);
    page.wait_until(|model| model.story.progress.violation == ViolationStage::Shown);
    page.press("End");
    let label = page.document().attributes(".told-note .broke", "aria-label").concat();
    assert_matches(&label, "Violated at 139 ms.*and now “green”");
}

#[test]
fn a_livelock_ends_after_some_rounds_and_says_that_it_would_go_on() {
    let [duel, crash] = ["paxos.duel", "paxos.crash"].map(Page::open);
    duel.press("End");
    duel.document().assert_says(".told-note", r"the run repeats itself\.");
    assert!(duel.run().playhead.time.us() < duel.run().until().us() / 2);
    assert_eq!(duel.document().count(".told-note .broke"), 0);
    crash.press("End");
    assert_eq!(crash.document().count(".told-note .ended"), 1);
    assert!(!crash.document().text(".told-note").contains("repeats itself"));
}

#[test]
fn picture_and_details_keep_the_answer_to_a_question_until_it_is_told() {
    let page = Page::open("paxos.crash");
    page.press("2");
    (0..5).for_each(|_| page.press("PageDown"));
    let asked = page.document();
    asked.assert_says(".told-note p", r"its own value\?$");
    let shown = [asked.text(".bench"), asked.text(".side-panel")].concat();
    assert_eq!(asked.count(".cluster .sign.asked"), 1);
    assert!(!shown.contains("accepts of 1·P2") && !shown.contains("Accept 1·P2"), "{shown}");
    page.press("PageDown");
    assert_eq!(page.document().count(".told-note .question"), 1);
    page.document().assert_says(".stage", "accepts of 1·P2");
}

#[test]
fn a_challenge_says_that_it_is_open_and_has_its_tools() {
    let document = Page::visit("?ui=story#paxos.dare").document();
    assert_eq!(document.count(".palette"), 1);
    document.assert_says(".challenge", "Not violated yet");
}
