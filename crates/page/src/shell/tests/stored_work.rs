//! What version 0.9 has stored in `tests/compat/2fba88f0/` opens whole in the page.

use std::fs;

use serde_json::Value;
use splitbrain_testkit::repo_path;

use super::headless::Page;
use super::text_scenario::{released, text};
use crate::features::drafts::storage;
use crate::features::editor;
use crate::state::course::{Bookmark, Lesson, Stop};
use crate::state::drafts::DraftMsg;
use crate::state::edits::EditMsg;
use crate::state::msg::Msg;

fn stored(name: &str) -> String {
    released(&format!("2fba88f0/{name}"))
}

fn in_stored_browser(payload: &str, state: &str) -> Page {
    let items = stored("storage.json").replace("\"splitbrain.", "\"");
    Page::open_stored(serde_json::from_str(&items).expect("JSON"), payload, state)
}

/// A draft after a reload of its entry in `entries.json`, and opened from the list.
fn reopened(name: &str) -> [Page; 2] {
    let entries: Value = serde_json::from_str(&stored("entries.json")).expect("JSON");
    let [payload, state] = ["payload", "state"].map(|key| entries[name][key].as_str().expect(key));
    let listed = in_stored_browser("gallery", "");
    let key = state.rsplit(' ').next().expect("a key");
    listed.send(DraftMsg::Opened(storage::get(&*listed.platform, key).expect("the draft")));
    [in_stored_browser(payload, state), listed]
}

/// What `look` finds now, and after each of these steps.
fn along<T>(page: &Page, steps: &[EditMsg], look: fn(&Page) -> T) -> Vec<T> {
    let mut found = vec![look(page)];
    for step in steps {
        page.send(step.clone());
        found.push(look(page));
    }
    found
}

#[test]
fn an_edited_sandbox_keeps_undo_and_redo() {
    for page in reopened("faults") {
        let steps = [EditMsg::Redone, EditMsg::Undone, EditMsg::Undone, EditMsg::Undone];
        assert_eq!(along(&page, &steps, |it| it.run().scenario.faults.len()), [2, 3, 2, 1, 0]);
        assert!(page.model().is_sandbox());
    }
}

#[test]
fn a_text_keeps_its_earlier_versions() {
    let first = "scenario commit\n# 第一稿\ncrash R1\n";
    let second = format!("{first}wait 20ms\nrestart R1\n");
    for page in reopened("text") {
        let texts = along(&page, &[EditMsg::Undone, EditMsg::Undone], text);
        assert_eq!(texts, [&format!("{second}crash R2\n"), &second, first]);
    }
}

#[test]
fn a_script_keeps_its_mistake_and_its_earlier_version() {
    let script = |page: &Page| editor::update::draft(&page.model()).expect("a script").text.clone();
    for page in reopened("script") {
        assert_eq!(script(&page), "// Two nodes\nnode A * 3 { }\nnode (");
        assert_eq!(along(&page, &[EditMsg::Undone], |it| it.run().cluster.nodes.len()), [3, 2]);
    }
}

#[test]
fn a_diagram_opens_from_its_draft_its_link_and_its_pictures() {
    let diagram = stored("diagram.mmd");
    for page in reopened("diagram").into_iter().chain([Page::open(&stored("diagram.link"))]) {
        assert_eq!((text(&page), page.run().playhead.applied), (diagram.clone(), 4));
    }

    let without_comment = diagram.replace("%% only the link has this\n", "");
    for name in ["timeline.svg", "timeline.png", "rendered.svg"] {
        let bytes = fs::read(repo_path("tests/compat/2fba88f0/images").join(name)).expect(name);
        let page = Page::open("gallery");
        page.send(Msg::FileRead { name: name.into(), bytes });
        assert_eq!(text(&page).trim_end(), without_comment.trim_end(), "{name}");
    }
}

/// Each line has an address, the time and the number of events at which it opened, and its hash.
#[test]
fn a_link_opens_at_its_moment_with_its_authors_question_and_answer() {
    let lines = stored("answers.tsv");
    assert_eq!(lines.lines().count(), 4);
    for line in lines.lines() {
        let (address, expected) = line.split_once('\t').expect("columns");
        let page = Page::visit(address);
        let (at, hash) = (page.run().playhead, page.model().trace_hash());
        assert_eq!(format!("{}\t{}\t{hash:016x}", at.time.us(), at.applied), expected, "{address}");
        page.document()
            .assert_says("main", r"(?s)What if it crashes <now>\?.*They wait & retry. 等待");
        assert_eq!(page.model().notices.banner, None);
    }
}

#[test]
fn the_course_goes_on_at_its_question_with_its_score() {
    let page = in_stored_browser("", "");
    page.document().assert_says(".pitch", "Right predictions: 1 of 1");
    assert_eq!(page.document().attributes(".pitch a.primary", "href"), ["#commit.halfway"]);
    let lesson = Lesson::of("commit.halfway").expect("a lesson");
    let bookmark = page.model().gallery.record.bookmark_in(lesson);
    assert_eq!(bookmark, Bookmark { lesson: lesson.id, stop: Stop::Note(3) });
}
