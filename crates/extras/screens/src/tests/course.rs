//! The parts of the course that lead to a tool.

use splitbrain_page::shell::headless::Page;
use splitbrain_page::state::course::{Bookmark, Stop, lessons};
use splitbrain_page::state::editor::EditorMsg;
use splitbrain_page::state::panels::{PanelMsg, Sheet};
use splitbrain_page::state::playback::PlaybackMsg;
use splitbrain_page::state::settings::SettingsMsg;
use splitbrain_page::state::story::StoryMsg;

use super::open;

#[test]
fn the_task_of_each_part_leads_back_to_the_course() {
    for lesson in lessons().filter(|lesson| lesson.ends_part()) {
        let page = open(lesson.part.task.address);
        assert_eq!(page.document().count(".to-course"), 0);

        page.follow(lesson.id);
        while !page.model().is_at_last_note() {
            page.send(PlaybackMsg::NoteStepped { notes: 1 });
        }
        page.follow(lesson.part.task.address);
        assert_eq!(page.document().attributes(".to-course a", "href"), [format!("#{}", lesson.id)]);

        page.send(StoryMsg::LessonResumed {
            at: Bookmark { lesson: lesson.id, stop: Stop::LastNote },
        });
        page.follow(lesson.id);
        assert!(page.model().is_at_last_note(), "{}", lesson.id);
    }
}

#[test]
fn the_closing_exercise_says_each_next_step_on_a_phone() {
    let page = open("own.adopt");
    page.send(SettingsMsg::Resized { width: 360.0, height: 640.0 });
    let offers_topic = || page.document().texts("a").iter().any(|it| it.starts_with("Next topic"));
    for _ in 0..4 {
        page.document().assert_says(".told-note .to-script", "Edit the script");
        assert!(!offers_topic());
        page.send(PlaybackMsg::NoteStepped { notes: 1 });
    }
    page.send(PanelMsg::SheetPicked { sheet: Sheet::Source });
    page.document().assert_says(".exercise .solved", "^Edit the script below");
    assert!(!offers_topic() && page.document().count(".check-now") == 0);

    let run = page.run();
    let (scripts, text) = run.script().and_then(|it| it.source()).expect("a script");
    let fix = "value = promises.values.max ? promises.values.max[1] : wish\n";
    page.send(EditorMsg::Written {
        text: (scripts.shown)(text).replacen("value = wish\n", fix, 1),
    });
    page.rest();
    page.document().assert_says(".search-box .check-now", "press Model-check");
    assert!(!offers_topic());

    let seen = [("seen".into(), "own.adopt ".into())];
    let solved = Page::open_stored(seen.into(), "own.adopt", "");
    solved.document().assert_says(".exercise a", "^Next topic");
}
