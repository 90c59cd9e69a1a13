//! What version 0.8 has stored in `tests/compat/73304a52/` opens whole in the page.

use std::fs;

use serde_json::Value;
use splitbrain_testkit::repo_path;

use super::headless::Page;
use super::text_scenario::released;
use crate::state::drafts::DraftMsg;
use crate::state::msg::Msg;
use crate::state::story::StoryMsg;

fn stored(name: &str) -> String {
    released(&format!("73304a52/{name}"))
}

/// The choices of the first prediction.
fn choices(page: &Page) -> Vec<String> {
    let index = page.model().telling.cues.predictions[0].note;
    page.send(StoryMsg::NotePicked { index });
    page.document().texts(".predict button").into_iter().map(String::from).collect()
}

#[test]
fn a_link_keeps_its_title_summary_names_and_prediction() {
    let page = Page::visit(&format!("?ui=story#{}", stored("texts/names.link")));
    let story = page.run().scenario.story.clone();
    assert_eq!(story.title.en, "Does <Shop> & 商店 commit?");
    assert_eq!(story.summary.en, "Yes, because its vote is on disk.");
    assert_eq!(choices(&page), ["Shop commits", "Shop aborts"]);
    let html = page.html();
    assert!(["Orders", "Payments", "Wallet"].iter().all(|name| html.contains(name)));

    page.send(StoryMsg::ChoicePicked { choice: 1 });
    page.document().assert_says(".told-note p", "Its vote is on disk");
}

#[test]
fn a_link_keeps_what_it_hides() {
    let page = Page::visit(&format!("?ui=story#{}", stored("texts/hide-all.link")));
    assert_eq!(choices(&page), ["green", "blue"]);
    let counts = || [".toolbar", ".right-pane"].map(|part| page.document().count(part));
    assert_eq!(counts(), [0; 2]);
    page.send(StoryMsg::AllShown);
    assert_eq!(counts(), [1; 2]);
}

#[test]
fn dropped_pictures_open_what_their_links_do() {
    for name in ["scenario.svg", "scenario.png"] {
        let path = repo_path("tests/compat/73304a52/images").join(name);
        let page = Page::open("gallery");
        page.send(Msg::FileRead { bytes: fs::read(path).expect(name), name: name.into() });
        assert_eq!(page.link(), stored("texts/names.link"));
    }
}

/// `entry.json` is the entry of the browser's history that names those drafts.
#[test]
fn a_reload_finds_the_earlier_run() {
    let entry: Value = serde_json::from_str(&stored("entry.json")).expect("JSON");
    let [payload, state] = ["payload", "state"].map(|key| entry[key].as_str().expect(key));
    let items = stored("storage.json").replace("\"splitbrain.", "\"");
    let page = Page::open_stored(serde_json::from_str(&items).expect("JSON"), payload, state);
    assert_eq!(page.run().scenario.faults.len(), 1);

    let [earlier] = page.model().edits.earlier.clone().try_into().expect("one earlier run");
    page.send(DraftMsg::Opened(earlier));
    assert_eq!(page.run().scenario.faults.len(), 2);
}
