//! The course: its predictions, what its lessons hide, and the way from one to the next.

use std::rc::Rc;

use splitbrain_base::lang::Lang;
use splitbrain_catalog as catalog;
use splitbrain_catalog::scripts::SCRIPTS;
use splitbrain_sim::fault::Fault;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;
use splitbrain_testkit::chance::Chance;
use splitbrain_testkit::slow;

use super::headless::{Page, Profile};
use crate::features::story::prediction::{is_open, offered};
use crate::state::course::{Bookmark, Lesson, Record, Stop, lessons};
use crate::state::edits::EditMsg;
use crate::state::faults::FaultMsg;
use crate::state::model::Dialog;
use crate::state::msg::Msg;
use crate::state::panels::{Dropdown, PanelMsg, Tab};
use crate::state::playback::PlaybackMsg;
use crate::state::ring::RingMsg;
use crate::state::selection::{SelectionMsg, Tool};
use crate::state::settings::SettingsMsg;
use crate::state::story::{StoryMsg, ViolationStage};

const BAND: &str = ".told-note p";
const CHOICES: &str = ".predict button";
const UNCOUNTED: &str = ".told-note .uncounted";

fn go_to_question(page: &Page) {
    let index = page.model().telling.cues.predictions[0].note;
    page.send(StoryMsg::NotePicked { index });
}

#[test]
fn playback_waits_for_a_pick_and_the_run_shows_the_answer() {
    let page = Page::open("commit.halfway");
    page.send(PlaybackMsg::Played);
    page.wait_until(|model| offered(model).is_some());
    page.wait(2_000);
    assert_eq!(page.document().texts(CHOICES), ["R1 aborts", "R2 aborts", "R2 commits"]);
    page.document().assert_says(".told-note .next", "Skip");

    page.press("2");
    page.document().assert_says(BAND, "✕ Not “R2 aborts”. A database");
    assert!(page.model().notices.announcement.starts_with("✕ Not"));
    page.document().assert_says(".told-note .next", "See it run");

    page.send(StoryMsg::Continued);
    page.wait_until(|model| !model.playback.is_playing());
    page.document().assert_says(BAND, "^Answer: R2 commits.");
    assert_eq!(page.document().count(CHOICES), 0);
}

fn record(page: &Page) -> Record {
    page.model().gallery.record.clone()
}

fn go_to_last_note(page: &Page) {
    while !page.model().is_at_last_note() {
        page.send(PlaybackMsg::NoteStepped { notes: 1 });
    }
}

fn pick_right(page: &Page) {
    go_to_question(page);
    let choices = page.model().telling.cues.predictions[0].prediction.choices.clone();
    let choice = choices.iter().position(|it| it.is_right).expect("a right choice");
    page.send(StoryMsg::ChoicePicked { choice });
}

/// Clicks the link with this selector, which is to lead to a bookmark.
#[track_caller]
fn resume(page: &Page, link: &str, at: Bookmark) {
    assert_eq!(page.document().attributes(link, "href"), [format!("#{}", at.lesson)]);
    page.send(StoryMsg::LessonResumed { at });
    page.follow(at.lesson);
}

fn continue_course(page: &Page) {
    page.follow("");
    page.document().assert_says(".pitch .primary", "Continue the course");
    resume(page, ".pitch .primary", record(page).continuation().expect("a lesson is left"));
}

fn place(page: &Page) -> (&'static str, Option<usize>) {
    (page.model().lesson().expect("a lesson").id, page.model().story.note)
}

fn crash(page: &Page, node: u16) {
    page.send(FaultMsg::FaultInjected { fault: Fault::Crash { node: NodeId(node) } });
}

#[test]
fn only_the_first_pick_counts_and_a_click_on_a_node_is_none() {
    let page = Page::open("ring.eight");
    go_to_question(&page);
    page.send(SelectionMsg::NodeClicked { node: NodeId(0), at: None });
    assert_eq!((record(&page).score(), page.model().story.pick), ((0, 0), None));

    pick_right(&page);
    pick_right(&page);
    page.document().assert_says(BAND, "✓ Right");
    assert_eq!(page.document().count(UNCOUNTED), 0);
    page.send(StoryMsg::ChoicePicked { choice: 0 });
    page.document().assert_says(UNCOUNTED, "only your first pick counts");
    assert!(page.model().notices.announcement.ends_with("only your first pick counts."));
    assert_eq!(record(&page).score(), (1, 1));
}

#[test]
fn a_pick_after_the_answer_was_seen_is_no_prediction() {
    let ways: [fn(&Page); 5] = [
        |page| page.send(PanelMsg::TabPicked { tab: Tab::Events }),
        |page| page.send(PlaybackMsg::NoteStepped { notes: 1 }),
        |page| page.send(PlaybackMsg::WentToEnd),
        |page| page.seek(85),
        |page| page.send(StoryMsg::FutureShown { shown: true }),
    ];
    for see_answer in ways {
        let page = Page::open("commit.halfway");
        go_to_question(&page);
        see_answer(&page);
        let page = page.reload();
        pick_right(&page);
        page.document().assert_says(BAND, "Not counted: you have seen.*✓ Right");
        assert_eq!(record(&page).score(), (0, 0));
    }
}

/// Leaves a changed lesson by its button, and picks the right choice. Returns whether that counts.
fn right_pick_counts(page: &Page) -> bool {
    let changed = page.model().changed_lesson();
    if let Some(lesson) = changed {
        page.send(StoryMsg::LessonResumed { at: record(page).bookmark_in(lesson) });
        page.follow(lesson.id);
    }
    pick_right(page);
    let counts = record(page).score() == (1, 1);
    assert_eq!(page.document().count(UNCOUNTED), usize::from(!counts));
    counts
}

#[test]
fn a_changed_run_that_plays_past_the_question_has_shown_its_answer() {
    for (id, node) in
        [("paxos.reports", 2), ("ring.eight", 0), ("commit.veto", 1), ("paxos.adopt", 4)]
    {
        for plays_on in [false, true] {
            let page = Page::open(id);
            go_to_question(&page);
            page.send(StoryMsg::AllShown);
            crash(&page, node);
            if plays_on {
                page.send(PlaybackMsg::WentToEnd);
            }
            assert_eq!(right_pick_counts(&page), !plays_on, "{id}");
        }
    }
}

#[test]
fn a_change_that_brings_the_answer_forward_has_shown_it() {
    // R2 restarts so early that it has asked for the outcome before the question.
    for (fault, counts) in
        [(Fault::Restart { node: NodeId(2) }, false), (Fault::Crash { node: NodeId(1) }, true)]
    {
        let page = Page::open("commit.halfway");
        page.seek(33);
        page.send(FaultMsg::FaultInjected { fault });
        page.seek(49);
        assert_eq!(right_pick_counts(&page), counts);
    }

    for (key, counts) in [("savings", false), ("checking", true)] {
        let page = Page::open("ring.accounts");
        page.send(RingMsg::KeyPicked { name: Some(key.into()) });
        assert_eq!(right_pick_counts(&page), counts, "{key}");
    }
}

#[test]
fn share_lists_no_note_that_answers_an_open_question() {
    let page = Page::open("paxos.reports");
    let lists_answer = || {
        page.send(Msg::DialogOpened { dialog: Dialog::Share });
        let lists = page.document().text(".moment-field").contains("P1 adopts the value");
        page.send(Msg::DialogClosed);
        lists
    };
    assert!(!lists_answer() && right_pick_counts(&page) && lists_answer());
}

#[test]
fn repeated_clicks_on_continue_skip_no_question_and_a_click_on_skip_does() {
    for lesson in lessons() {
        let page = Page::open(lesson.id);
        let click = |at_ms: u32| page.send(StoryMsg::ContinueClicked { at_ms: at_ms.into() });
        (0..20).for_each(|nth| click(nth * 150));
        assert!(
            is_open(&page.model()) && record(&page).answer(lesson.id).is_none(),
            "{}",
            lesson.id
        );

        click(5_000);
        page.wait_until(|model| !model.playback.is_playing());
        assert!(!is_open(&page.model()), "{}", lesson.id);
    }
}

#[test]
fn a_figure_of_a_lesson_leaves_the_record_alone() {
    let page = Page::visit("?embed=1&ui=player#paxos.adopt");
    page.send(PlaybackMsg::PlayedThrough);
    page.wait_until(|model| model.is_at_last_note());
    assert!(!record(&page).is_begun());
}

#[test]
fn every_way_back_from_a_changed_lesson_leads_to_the_same_note_with_its_question_open() {
    fn by_button(page: Page) -> Page {
        let lesson = page.model().lesson().expect("a lesson");
        page.document().assert_says(".told-note .primary", "^Back to the lesson$");
        resume(&page, ".told-note .primary", record(&page).bookmark_in(lesson));
        page
    }
    fn by_history(page: Page) -> Page {
        page.go(-1);
        page
    }
    fn by_restoring(page: Page) -> Page {
        page.send(EditMsg::OriginalRestored);
        page
    }
    let ways: [fn(Page) -> Page; 3] = [by_button, by_history, by_restoring];

    for (id, note) in [("commit.halfway", 1), ("paxos.majority", 1), ("ring.eight", 0)] {
        for (way, is_reloaded) in ways.into_iter().flat_map(|way| [(way, false), (way, true)]) {
            // A browser has this option in the address of a changed lesson.
            let page = Page::visit(&format!("?ui=story#{id}"));
            page.send(StoryMsg::NotePicked { index: note });
            let number = page.document().text("header .protocol").to_string();
            page.send(StoryMsg::AllShown);
            crash(&page, 0);
            crash(&page, 1);
            assert_eq!(page.document().text("header .protocol"), number);

            let page = way(if is_reloaded { page.reload() } else { page });
            page.wait(5);
            assert_eq!(place(&page), (id, Some(note)), "reloaded: {is_reloaded}");
            assert!(page.model().changed_lesson().is_none() && !record(&page).is_done(id));
            pick_right(&page);
            assert_eq!(record(&page).score(), (1, 1), "{id}, reloaded: {is_reloaded}");
        }
    }
}

#[test]
fn a_changed_lesson_has_one_main_button_at_every_note() {
    for lesson in lessons() {
        let page = Page::open(lesson.id);
        page.send(StoryMsg::NotePicked { index: 0 });
        crash(&page, 1);
        for _ in 0..4 {
            assert_eq!(page.document().texts(".told-note .primary"), ["Back to the lesson"]);
            page.send(PlaybackMsg::NoteStepped { notes: 1 });
        }
    }
}

#[test]
fn a_phone_shows_the_tools_at_once_and_keeps_the_question() {
    let page = Page::open("paxos.adopt");
    page.send(SettingsMsg::Resized { width: 360.0, height: 640.0 });
    go_to_question(&page);
    page.send(StoryMsg::AllShown);
    assert_eq!(page.document().count(".toolbar .palette"), 1);
    assert_eq!(page.document().count(".told-note.whole .predict button"), 2);
}

#[test]
fn continue_opens_where_the_reader_stopped() {
    let profile = Rc::new(Profile::default());
    let page = Page::open_in(&profile, "commit.any");
    go_to_last_note(&page);
    continue_course(&page);
    assert_eq!(place(&page), ("commit.veto", None));
    page.send(StoryMsg::NotePicked { index: 2 });

    let page = Page::open_in(&profile, "");
    continue_course(&page);
    assert_eq!(place(&page), ("commit.veto", Some(2)));

    page.follow("gallery.course");
    resume(&page, ".of-course .primary", record(&page).continuation().expect("a lesson"));
    assert_eq!(place(&page), ("commit.veto", Some(2)));
}

#[test]
fn every_link_of_the_course_leads_to_the_readers_place() {
    let page = Page::open("commit.veto");
    page.send(StoryMsg::NotePicked { index: 2 });
    page.follow("paxos.everyone");
    // A link from elsewhere opens the lesson at its start.
    page.follow("commit.veto");
    page.follow("");

    let (lesson, record) = (Lesson::of("commit.veto").expect("a lesson"), record(&page));
    let at = Bookmark { lesson: lesson.id, stop: Stop::Note(2) };
    assert_eq!((record.entrance(lesson), record.entrance_of_part(lesson.part)), (at, Some(at)));
    let parts = ["#ring.remainder", "#commit.veto", "#paxos.everyone"];
    assert_eq!(page.document().attributes(".course a", "href"), parts);

    // A lesson that was read to its end opens at its start, and its part goes on with another.
    page.follow(lesson.id);
    go_to_last_note(&page);
    let record = self::record(&page);
    assert_eq!(record.entrance(lesson), Bookmark::opening(lesson));
    assert_eq!(record.entrance_of_part(lesson.part).map(|it| it.lesson), Some("commit.any"));
}

#[test]
fn starting_again_can_be_undone() {
    let page = Page::open("ring.remainder");
    assert_eq!(page.document().count(".restarted"), 0);
    pick_right(&page);
    go_to_last_note(&page);
    page.follow("ring.eight");
    page.send(StoryMsg::NotePicked { index: 1 });
    let progress = |page: &Page| (record(page).score(), record(page).bookmarks);
    let before = progress(&page);

    // The second restart has nothing to keep.
    for _ in 0..2 {
        page.follow("gallery.course");
        page.send(StoryMsg::CourseRestarted);
        page.follow("ring.remainder");
    }
    assert_eq!(record(&page).score(), (0, 0));
    page.document().assert_says(".restarted", "started the course again. Undo");
    page.send(StoryMsg::CourseRestored);
    page.follow("gallery.course");
    assert_eq!(progress(&page), before);
    assert_eq!(page.document().count(".restore"), 0);

    // What was done since a restart is kept in turn, also over a reload.
    page.send(StoryMsg::CourseRestarted);
    page.follow("");
    page.document().assert_says(".course .restore", r"\(1 of 13 lessons\)");
    page.follow("commit.veto");
    go_to_last_note(&page);
    let since = progress(&page);
    page.follow("gallery.course");
    let mut page = page;
    for expected in [before, since] {
        page = page.reload();
        assert_eq!(page.document().count(".of-course .restore"), 1);
        page.send(StoryMsg::CourseRestored);
        assert_eq!(progress(&page), expected);
    }
}

#[test]
fn a_damaged_bookmark_is_ignored() {
    let stored = [("bookmarks".into(), "x:1 : commit.veto:-1 commit.any:99".into())];
    let page = Page::open_stored(stored.into(), "", "");
    continue_course(&page);
    assert_eq!(place(&page), ("commit.any", None));
}

#[test]
fn the_menu_of_a_lesson_lists_the_lessons() {
    for (width, menu) in [(1280.0, Dropdown::Protocol), (360.0, Dropdown::Title)] {
        let page = Page::open("commit.halfway");
        page.send(SettingsMsg::Resized { width, height: 640.0 });
        page.send(PanelMsg::DropdownToggled { open: Some(menu) });
        let document = page.document();
        let all = Vec::from_iter(lessons().map(|lesson| format!("#{}", lesson.id)));
        assert_eq!(document.attributes(".lesson-link", "href"), all);
        document.assert_says(".lesson-link[aria-current]", "7. A participant crashes");
    }
}

#[test]
fn the_end_claims_only_what_was_done_and_leads_to_the_rest() {
    let page = Page::open("paxos.reports");
    go_to_last_note(&page);
    page.document().assert_says(".ended b", "^Lessons done: 1 of 13.");
    assert_eq!(page.document().attributes(".ended .primary", "href"), ["#ring.remainder"]);
}

#[test]
fn starting_again_starts_again() {
    let page = Page::open("");
    for lesson in lessons() {
        page.follow(lesson.id);
        assert_eq!(page.model().story.note, None, "{} hides its opening", lesson.id);
        assert_eq!(page.document().text(BAND), page.run().scenario.story.summary.en);
        pick_right(&page);
        go_to_last_note(&page);
    }
    page.document().assert_says(".ended b", "finished the course. Right predictions: 13 of 13");
    page.follow("");
    page.document().assert_says(".pitch .primary", "Take the course again");

    page.send(StoryMsg::CourseRestarted);
    page.follow("ring.remainder");
    go_to_question(&page);
    page.send(StoryMsg::ChoicePicked { choice: 1 });
    go_to_last_note(&page);
    let page = page.reload();
    continue_course(&page);
    assert_eq!((place(&page).0, record(&page).score()), ("ring.eight", (0, 1)));
}

#[test]
fn enter_goes_on_in_a_story_but_skips_no_question() {
    let page = Page::open("commit.veto");
    for _ in 0..2 {
        page.press("Enter");
        page.wait_until(|model| !model.playback.is_playing());
        page.wait(10);
        assert_eq!(page.document().count(".predict[id=lesson-next]"), 1);
    }
}

#[test]
fn every_exercise_has_its_goals_in_chinese() {
    for entry in catalog::entries().filter(|entry| entry.is_exercise) {
        let player = catalog::open(&(entry.make)()).expect(entry.id);
        for goal in player.cluster().properties.iter().filter(|it| !it.text.en.is_empty()) {
            assert!(!goal.text.get(Lang::Zh).is_ascii(), "{}: {}", entry.id, goal.text.en);
        }
    }
}

#[test]
fn every_exercise_has_its_comments_and_headings_in_chinese() {
    let scripts = SCRIPTS.get().expect("the chunk");
    for entry in catalog::entries().filter(|entry| entry.is_exercise) {
        let scenario = (entry.make)();
        let text = (scripts.text)(&scenario);
        let chinese = (scripts.shown_in_chinese)(text);
        let code = |text: &str| {
            Vec::from_iter(text.lines().map(|it| it.split("//").next().map(String::from)))
        };
        assert_eq!(code(&chinese), code((scripts.shown)(text)), "{}", entry.id);
        for (_, comment) in chinese.lines().filter_map(|line| line.split_once("//")) {
            assert!(!comment.is_ascii(), "{}: {comment}", entry.id);
        }
    }

    let page = Page::visit("?ui=full&t=100&lang=zh#own.adopt");
    page.send(SettingsMsg::LangSet { lang: Lang::Zh });
    let document = page.document();
    let stage = document.texts(".stage svg text");
    assert!(stage.contains(&"提议值") && stage.contains(&"已承诺"), "{stage:?}");
    assert!(!stage.contains(&"value") && !stage.contains(&"ballot"), "{stage:?}");
}

#[test]
fn enter_leads_through_why_to_the_ending_and_escape_leaves_why() {
    for id in ["raft.overwrite", "paxos.forget"] {
        let page = Page::open(id);
        while !page.model().story.is_at_violation() {
            page.send(PlaybackMsg::NoteStepped { notes: 1 });
        }
        let is_explained =
            || matches!(page.model().story.progress.violation, ViolationStage::Explained(_));
        page.press("Enter");
        assert!(is_explained(), "{id}");
        page.press("Escape");
        assert_eq!(page.model().story.progress.violation, ViolationStage::Shown, "{id}");

        page.send(StoryMsg::ReasonShown { step: Some(0) });
        for _ in 0..40 {
            page.press("Enter");
        }
        assert_eq!(page.document().count(".ended"), 1, "{id}");
    }
}

/// On a ring, a node takes part by owning an arc.
#[test]
fn every_node_of_a_lesson_or_of_a_first_story_takes_part() {
    let firsts = ["paxos.first", "commit.first"];
    for id in lessons().map(|lesson: Lesson| lesson.id).chain(firsts) {
        let page = Page::open(id);
        if page.model().has_ring() {
            continue;
        }
        let run = page.run();
        let events = run.player.borrow().timeline();
        for node in &run.cluster.nodes {
            assert!(events.contains(&format!("→{}", node.name)), "{id}: {}", node.name);
        }
    }
}

#[test]
fn a_script_plays_through_and_a_reader_is_waited_for() {
    for address in ["?embed=1&ui=player#paxos.adopt", "#paxos.adopt"] {
        let page = Page::visit(address);
        page.send(PlaybackMsg::PlayedThrough);
        page.wait_until(|model| model.is_at_last_note());
    }

    let page = Page::visit("?embed=1&ui=player#paxos.adopt");
    page.send(PlaybackMsg::PlayToggled);
    page.wait_until(|model| !model.playback.is_playing());
    assert_eq!(page.document().texts(CHOICES), ["blue", "green"]);
    assert!(!page.document().text(".told").contains("Answer"));
    page.send(StoryMsg::ChoicePicked { choice: 0 });
    page.document().assert_says(".told", "Right");
    page.send(PlaybackMsg::PlayToggled);
    page.wait_until(|model| model.is_at_last_note());
}

#[test]
fn one_button_brings_the_tools_and_the_timeline() {
    let page = Page::open("ring.remainder");
    let parts = [".toolbar", ".right-pane", ".ring-control input", ".modes"];
    assert_eq!(parts.map(|part| page.document().count(part)), [0; 4]);
    page.document().assert_says("header .protocol", "Lesson 1 of 13");
    page.document().assert_says(".break-it", "Break it yourself");

    page.send(StoryMsg::AllShown);
    assert!(parts.iter().all(|part| page.document().count(part) > 0));
    assert_eq!(page.document().count(".break-it"), 0);
}

#[test]
fn a_changed_run_offers_no_choices_because_it_may_not_show_their_answer() {
    let page = Page::open("commit.halfway");
    go_to_question(&page);
    page.pick(Tool::Crash);
    page.send(SelectionMsg::NodeClicked { node: NodeId(0), at: None });
    assert!(page.model().telling.is_changed());
    assert!(page.model().telling.cues.predictions.is_empty());
}

#[test]
fn each_lesson_leads_to_the_next_without_a_stop_at_a_violation() {
    let all = Vec::from_iter(lessons());
    assert_eq!(all.len(), 13);
    let page = Page::open(all[0].id);
    for lesson in all {
        page.follow(lesson.id);
        while !page.model().is_at_last_note() {
            page.send(PlaybackMsg::NoteStepped { notes: 1 });
            assert!(!page.model().story.is_at_violation(), "{}", lesson.id);
        }

        let document = page.document();
        let next = lesson.next().map_or("raft.normal", |next| next.id);
        assert_eq!(document.attributes(".ended a.primary", "href"), [format!("#{next}")]);
        assert_eq!(document.count(".ended a") > 1, lesson.ends_part(), "{}", lesson.id);
        if lesson.index == 4 {
            page.follow("");
            page.document().assert_says(".pitch .primary", "Continue the course");
            assert_eq!(page.document().attributes(".pitch .primary", "href"), ["#commit.veto"]);
        }
    }
}

/// Takes a lesson at random, and then picks the right choice.
fn take_at_random(lesson: Lesson, seed: u64) {
    let mut chance = Chance::new(seed);
    let page = Page::open(lesson.id);
    let (asked, notes) =
        (page.model().telling.cues.predictions[0].clone(), page.model().telling.notes().to_vec());
    let asked_at = notes[asked.note].moment.time;
    page.send(StoryMsg::NotePicked { index: chance.between(0, asked.note as u64) as usize });
    page.send(StoryMsg::AllShown);

    // The answer is in a later note of the author's, or in a generated one word for word.
    let answers = notes[asked.note + 1..].iter().map(|note| note.text.en.as_str());
    let plain = |text: &str| text.replace(['“', '”'], "");
    let answers = Vec::from_iter(answers.chain([asked.prediction.shows.as_str()]).map(plain));
    let (mut has_shown, mut is_innocent) = (false, true);
    for _ in 0..chance.between(1, 6) {
        let node = chance.pick(&page.run().cluster.nodes).id;
        match chance.between(0, 7) {
            0 | 1 => crash(&page, node.0),
            2 => page.send(FaultMsg::AllHealed),
            3 => page.send(PlaybackMsg::NoteStepped { notes: -1 }),
            4 => page.send(PlaybackMsg::Stepped { events: chance.between(1, 4) as i32 }),
            5 => {
                page.send(StoryMsg::Continued);
                page.wait(3);
                page.send(PlaybackMsg::Paused);
            }
            _ => page.send(PlaybackMsg::NoteStepped { notes: 1 }),
        }
        let model = page.model();
        let band = if offered(&model).is_some() { None } else { model.shown_note() };
        has_shown |= band.is_some_and(|note| {
            note != &notes[asked.note] && answers.iter().any(|it| plain(&note.text.en).contains(it))
        });
        let reached = band.map_or(Time::ZERO, |it| it.moment.time).max(page.run().playhead.time);
        is_innocent &= reached <= asked_at && !model.telling.is_changed();
    }

    let (counts, context) = (right_pick_counts(&page), format!("{}, seed {seed}", lesson.id));
    assert!(!(counts && has_shown), "counted after its answer: {context}");
    assert!(counts || !is_innocent, "not counted: {context}");
}

mod thorough {
    use super::*;

    #[test]
    fn a_pick_counts_exactly_if_it_is_a_prediction() {
        for lesson in lessons() {
            slow::seeds(6)
                .for_each(|seed| take_at_random(lesson, seed * 100 + lesson.index as u64));
        }
    }
}
