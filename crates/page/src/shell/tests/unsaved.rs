//! Work that no link can hold, or that the storage refuses.

use std::rc::Rc;

use splitbrain_draw::figure::FigureKind;

use super::headless::{Page, Profile};
use super::text_scenario::{noise, text, type_text};
use crate::features::drafts::storage;
use crate::state::drafts::{DRAFT_ADDRESS, DraftMsg};
use crate::state::editor::EditorMsg;
use crate::state::edits::EditMsg;
use crate::state::model::Dialog;
use crate::state::msg::Msg;
use crate::state::playback::PlaybackMsg;
use crate::state::sharing::ExportMsg;
use crate::state::text_scenario::TextMsg;

const DIAGRAM: &str = "sequenceDiagram\ntitle Checkout\nShop->>Bank: charge\n";

fn warns(page: &Page) -> bool {
    page.html().contains("Your work is not saved")
}

fn drop_file(page: &Page, name: &str, text: &str) {
    page.send(Msg::FileRead { name: name.into(), bytes: text.into() });
}

#[test]
fn a_diagram_that_is_not_saved_says_so_until_there_is_room() {
    let profile = Rc::<Profile>::default();
    profile.is_full.set(true);
    let page = Page::open_in(&profile, "write");
    assert!(!warns(&page) && !page.asks_before_unload());
    for more in ["", "Bank->>Shop: paid\n"] {
        type_text(&page, &format!("{DIAGRAM}{more}"));
        assert!(warns(&page) && page.asks_before_unload());
    }

    page.send(DraftMsg::WarningClosed);
    type_text(&page, DIAGRAM);
    assert!(!warns(&page) && page.asks_before_unload());

    page.send(Msg::DialogOpened { dialog: Dialog::Drafts });
    profile.is_full.set(false);
    page.send(Msg::DialogClosed);
    assert_eq!(storage::all(&*page.platform)[0].1.title, "Checkout");
    assert!(!page.asks_before_unload());
}

#[test]
fn with_blocked_storage_the_browser_asks_for_work_that_was_left_but_not_for_a_lesson() {
    let profile = Rc::<Profile>::default();
    profile.is_blocked.set(true);
    let page = Page::open_in(&profile, "paxos.sandbox");
    page.send(PlaybackMsg::WentToEnd);
    page.send(EditMsg::StepTaken);
    assert!(!warns(&page) && !page.asks_before_unload());

    type_text(&page, DIAGRAM);
    page.follow("paxos.peace");
    assert!(!warns(&page) && page.asks_before_unload());
    page.go(-1);
    assert!(warns(&page) && text(&page) == DIAGRAM);
}

#[test]
fn undo_leads_through_diagrams_and_scenarios_after_a_reload_without_a_pause() {
    let texts = ["scenario paxos\ncrash A1\n", DIAGRAM, &format!("{DIAGRAM}Bank->>Shop: paid\n")];
    let page = Page::open("write");
    type_text(&page, texts[0]);
    type_text(&page, texts[1]);
    page.send(TextMsg::Written { text: texts[2].into() });

    let page = page.reload();
    assert_eq!((text(&page), page.run().events), (texts[2].into(), 2));
    assert_eq!(page.document().attributes(".editor .undoes", "title"), ["Undo"]);
    for (step, index) in [(EditMsg::Undone, 1), (EditMsg::Undone, 0), (EditMsg::Redone, 1)] {
        page.send(step);
        assert_eq!((text(&page), page.model().is_diagram()), (texts[index].into(), index > 0));
    }
}

#[test]
fn the_address_of_a_draft_says_so_in_a_browser_that_lacks_it() {
    let page = Page::open("paxos");
    page.follow(DRAFT_ADDRESS);
    assert!(page.html().contains("this browser has no draft of it"));
}

mod thorough {
    use super::*;

    fn long_diagram() -> String {
        let words = noise(1).into_bytes();
        let lines = words.chunks(500).map(|it| format!("A->>B: {}\n", String::from_utf8_lossy(it)));
        format!("{DIAGRAM}{}", String::from_iter(lines))
    }

    #[test]
    fn a_dropped_diagram_that_no_link_can_hold_has_one_draft_which_a_reload_opens() {
        let (mut page, diagram) = (Page::open("paxos.duel"), long_diagram());
        drop_file(&page, "long.mmd", &diagram);
        for _ in 0..2 {
            page = page.reload();
            assert!(page.fragment() == DRAFT_ADDRESS && text(&page) == diagram);
            let titles = storage::all(&*page.platform).into_iter().map(|(_, work)| work.title);
            assert_eq!(Vec::from_iter(titles), ["Checkout"]);
        }
    }

    #[test]
    fn its_picture_holds_it() {
        let (page, diagram) = (Page::open("paxos.duel"), long_diagram());
        drop_file(&page, "long.mmd", &diagram);
        page.send(ExportMsg::PictureAsked { of: FigureKind::Spacetime, png: false });
        let (name, svg) = page.platform.download.take();
        let reader = Page::open("gallery");
        drop_file(&reader, &name, &svg);
        assert!(text(&reader).trim_end() == diagram.trim_end());
    }

    #[test]
    fn a_script_that_no_link_can_hold_comes_back_after_a_reload() {
        let (page, script) = (Page::open("own"), format!("// {}\nnode A * 2 {{ }}", noise(1)));
        page.send(EditorMsg::Written { text: script.clone() });
        page.rest();
        let page = page.reload();
        assert!(page.model().editor.draft.as_ref().is_some_and(|it| it.text == script));
    }
}
