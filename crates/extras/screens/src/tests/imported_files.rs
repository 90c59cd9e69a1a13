//! An imported file enters no picture and no address, and stays in its tab.

use splitbrain_draw::figure::FigureKind;
use splitbrain_page::shell::headless::Page;
use splitbrain_page::state::model::Dialog;
use splitbrain_page::state::msg::Msg;
use splitbrain_page::state::sharing::{ExportMsg, ReadmeTheme};
use splitbrain_page::ui::platform::Platform;
use splitbrain_scenario::image_metadata;

use super::open;
use crate::imported_history;
use crate::imported_history::msg::HistoryMsg;
use crate::imported_trace::state::{ImportedTrace, ImportedTraceMsg};

/// It has a token and a password, neither of which is drawn.
const SPANS: &str = include_str!("../../../../../tests/inputs/spans.json");
const LOG: &str = include_str!("../../../../../tests/golden/foreign/threads.log");
const HISTORY: &str = "0 :invoke :write 1\n0 :ok :write 1\n1 :invoke :read nil\n1 :ok :read 1\n";

fn hand(page: &Page, name: &str, text: &str) {
    page.send(Msg::FileRead { name: name.into(), bytes: text.into() });
}

fn page_with(name: &str, text: &str) -> Page {
    let page = open("paxos.peace");
    hand(&page, name, text);
    page
}

fn trace_text(page: &Page) -> String {
    ImportedTrace::of(&page.model()).expect("a trace").source.text.to_string()
}

/// The name of the history's file, and its options.
fn history_settings(page: &Page) -> String {
    let model = page.model();
    assert_eq!((model.place, &model.notices.problem), (imported_history::PLACE, &None));
    let history = imported_history::opened::opened(&model).expect("a history").borrow();
    history.file().expect("a file").settings
}

#[test]
fn a_picture_holds_nothing_of_a_trace_and_share_says_that_the_link_does() {
    let page = page_with("", SPANS);
    for msg in [
        ExportMsg::PictureAsked { of: FigureKind::Spacetime, png: false },
        ExportMsg::PictureAsked { of: FigureKind::Cluster, png: false },
        ExportMsg::AnimationAsked { theme: ReadmeTheme::Light },
    ] {
        page.send(msg);
        let (_, svg) = page.platform.download.take();
        assert_eq!(image_metadata::payload(svg.as_bytes()).as_deref(), Some(""));
        assert!(!svg.contains("EXAMPLE-"), "{svg}");
    }

    page.send(Msg::DialogOpened { dialog: Dialog::Share });
    page.document().assert_says(".share .banner", "link and the code hold your whole file");
    page.follow("paxos.peace");
    page.send(Msg::DialogOpened { dialog: Dialog::Share });
    assert_eq!(page.document().count(".share .banner"), 0);
}

#[test]
fn a_trace_stays_out_of_the_address_and_survives_a_reload_and_back() {
    let page = page_with("threads.log", LOG);
    page.send(ImportedTraceMsg::Searched { query: "order".into() });
    let link = page.link();
    hand(&page, "", SPANS);
    assert_eq!(page.fragment(), "trace");

    let page = page.reload();
    assert_eq!((trace_text(&page), page.fragment()), (SPANS.into(), "trace".into()));
    page.go(-1);
    assert_eq!((page.link(), page.fragment()), (link.clone(), "trace".into()));
    page.follow("paxos.duel");
    page.go(-1);
    assert_eq!(page.link(), link);
    page.go(-1);
    assert_eq!(page.run().scenario.base, Some("paxos.peace"));
    assert_eq!(page.platform.storage().keys(), [""; 0]);
}

#[test]
fn only_a_trace_that_came_in_the_address_stays_there() {
    let link = page_with("threads.log", LOG).link();
    let page = open(&link);
    page.send(ImportedTraceMsg::TimeSwitched);
    assert_eq!(page.fragment(), page.link());

    let old_picture = format!("<svg><metadata id=\"splitbrain\">{link}</metadata></svg>");
    hand(&page, "old.svg", &old_picture);
    assert_eq!((page.fragment(), page.link()), ("trace".into(), link));
}

#[test]
fn the_bare_address_says_that_it_holds_no_file() {
    let page = page_with("threads.log", LOG);
    page.follow("trace");
    page.document().assert_says(".problem", "This address holds no file");
}

#[test]
fn a_kept_file_that_is_damaged_asks_to_be_opened_again() {
    for (name, text) in [("threads.log", LOG), ("first.log", HISTORY)] {
        let page = page_with(name, text);
        let storage = page.platform.session_storage();
        let key = storage.keys().into_iter().find(|key| key.ends_with(".settings"));
        storage.set(&key.expect("the file is kept"), "{");

        // A reload empties the memory, so that Back reads the storage.
        page.follow("paxos.duel");
        let page = page.reload();
        page.go(-1);
        page.document().assert_says(".problem", "Open the file again");
    }
}

#[test]
fn a_history_survives_a_reload_and_back_with_its_options() {
    let page = page_with("first.log", HISTORY);
    page.send(HistoryMsg::OptionSet { name: "model", value: "register".into() });
    let first = history_settings(&page);
    assert!(first.contains("first.log") && first.contains("register"), "{first}");
    hand(&page, "second.log", HISTORY);

    let page = page.reload();
    assert!(history_settings(&page).contains("second.log"));
    page.go(-1);
    assert_eq!((history_settings(&page), page.fragment()), (first, "history".into()));
}

#[test]
fn a_file_that_the_tab_cannot_store_says_so_and_still_survives_back() {
    let page = open("paxos.peace");
    page.platform.session.is_full.set(true);
    hand(&page, "threads.log", LOG);
    page.document().assert_says(".banner", "open it again after a reload");
    page.follow("paxos.duel");
    page.go(-1);
    assert_eq!(trace_text(&page), LOG);
}
