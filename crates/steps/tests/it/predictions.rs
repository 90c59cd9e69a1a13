//! A note's choices, their proof against the run, and the step `hide`.

use splitbrain_base::lang::Lang;
use splitbrain_catalog as catalog;
use splitbrain_protocols::listing::COURSE;
use splitbrain_scenario::annotation::is_annotated;
use splitbrain_scenario::file;
use splitbrain_steps::{Resolved, Source, print, resolve};

use crate::support::{attempt, played, resolved};

/// A run in which P1 gets “blue” chosen, with these steps before its proposal.
fn asking(steps: &str) -> Resolved {
    resolved(&format!("scenario paxos; P1: propose blue; {steps}; expect predictions"))
}

#[test]
fn brackets_after_a_question_are_its_choices() {
    let read = asking(
        "note What does P1 propose?; note [ ] green: Nobody wants it.; note [x] blue; \
         wait until P1 proposes blue; note Its own.",
    );
    assert_eq!((&read.warnings[..], &read.unmet[..]), (&[][..], &[][..]));

    let story = &read.scenario.story;
    assert_eq!(story.notes.len(), 2);
    assert!(!is_annotated(story));
    let [(question, prediction)] = Vec::from_iter(story.predictions())[..] else {
        panic!("{story:?}")
    };
    assert_eq!((question, prediction.shows.as_str()), (0, "P1 proposes blue"));
    assert_eq!(prediction.choices[0].feedback(Lang::En), "✕ Not “green”. Nobody wants it.");
    assert_eq!(prediction.right().map(|it| it.label.en.as_str()), Some("blue"));
}

#[test]
fn choices_may_have_non_breaking_spaces() {
    let read = asking(
        "note Which?; note [\u{a0}]\u{a0}green; note [X]\u{a0}blue; wait until P1 proposes blue",
    );
    assert_eq!(read.scenario.story.predictions().next().map(|(_, it)| it.choices.len()), Some(2));

    let json = file::to_json(&read.scenario, None, &catalog::protocols()).expect("a file");
    assert!(json.contains("[X]") && json.contains("[until] P1 proposes blue"), "{json}");
    let stored = file::from_json(&json, &catalog::protocols()).expect("a scenario").scenario;
    assert_eq!(stored, read.scenario);
}

#[test]
fn other_brackets_stay_notes_and_say_why() {
    let wait = "wait until P1 proposes blue";
    for (steps, why) in [
        (format!("note To do; note [x] blue; note [ ] green; {wait}"), "question mark"),
        (format!("note Which?; wait 1ms; note [x] blue; note [ ] green; {wait}"), "directly"),
        (format!("note Which?; note [x] blue; note [x] green; {wait}"), "exactly one"),
        (format!("note Which?; note [ ] blue; note [ ] green; {wait}"), "exactly one"),
        (format!("note Which?; note [x] blue; {wait}"), "2 to 4"),
        (format!("note Which?; note [x] blu; note [ ] green; {wait}"), "does not contain “blu”"),
        ("note Which?; note [x] blue; note [ ] green".to_string(), "no “wait until”"),
    ] {
        let read = asking(&steps);
        assert!(!read.scenario.story.has_predictions(), "{steps}");
        assert!(is_annotated(&read.scenario.story), "{steps}");
        assert!(read.unmet[0].message.en.contains(why), "{steps}: {:?}", read.unmet);
    }
}

#[test]
fn a_wrong_choice_must_not_happen_and_must_be_one_that_could() {
    for (wrong, why) in [("A2", "“A2 accepts blue” happens too"), ("nobody", "can’t be checked")]
    {
        let read = asking(&format!(
            "note Who accepts?; note [x] A1; note [ ] {wrong}; wait until A1 accepts blue"
        ));
        assert!(read.unmet[0].message.en.contains(why), "{:?}", read.unmet);
        assert!(read.warnings.iter().any(|it| it.line == 5), "{:?}", read.warnings);
    }
}

#[test]
fn a_text_without_predictions_does_not_meet_their_expectation() {
    assert_eq!(asking("wait 5ms").unmet[0].message.en, "The text has no prediction.");
}

#[test]
fn hiding_changes_no_run_and_survives_printing() {
    let plain = resolved("scenario paxos; P1: propose blue").scenario;
    let simple =
        resolved("scenario paxos; hide timers, roles; P1: propose blue; hide marks").scenario;
    assert_eq!(played(&simple).trace_hash(), played(&plain).trace_hash());
    assert_eq!(simple.story.hidden().to_string(), "timers roles marks");
    assert!(simple.story.notes.is_empty());

    let text = print(&simple, Lang::En, None).expect("a text");
    assert!(text.contains("\nhide timers roles marks\n") && !text.contains("note"), "{text}");

    let error = attempt("scenario paxos; hide timer").expect_err("no such sign").error;
    assert_eq!((error.line, error.replacement.as_deref()), (2, Some("timers")));
}

#[test]
fn every_lesson_has_a_prediction_that_its_run_proves() {
    for id in COURSE.iter().flat_map(|part| part.lessons) {
        let lesson = catalog::built_in(id).expect("a lesson");
        for lang in [Lang::En, Lang::Zh] {
            let text = print(&lesson, lang, None).expect("a text") + "expect predictions\n";
            let read = resolve(Source { text: &text, ..Source::default() }).expect("a run");
            assert!(read.unmet.is_empty(), "{text}{:?}", read.unmet);
            assert_eq!(read.predictions, 1, "{text}");
            assert_eq!(played(&read.scenario).trace_hash(), played(&lesson).trace_hash(), "{id}");
        }
    }
}
