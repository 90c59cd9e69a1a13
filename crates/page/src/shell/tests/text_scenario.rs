//! Editing a run as a text scenario.

use std::collections::BTreeMap;
use std::fs;

use serde_json::{Value, json};
use splitbrain_base::lang::LocalizedText;
use splitbrain_scenario::link::PAYLOAD_BYTES_MAX;
use splitbrain_scenario::text::link_with_text;
use splitbrain_sim::fault::Fault;
use splitbrain_sim::protocol::NodeId;
use splitbrain_testkit::chance::Chance;
use splitbrain_testkit::repo_path;

use super::headless::Page;
use crate::features::drafts::storage;
use crate::features::sharing::embed_code::block;
use crate::state::drafts::DraftMsg;
use crate::state::editor::EditorMsg;
use crate::state::edits::EditMsg;
use crate::state::faults::FaultMsg;
use crate::state::msg::Msg;
use crate::state::sharing::ExportMsg;
use crate::state::story::WritingMsg;
use crate::state::text_scenario::TextMsg;

const TEXT: &str = "\
scenario paxos
# 只有 A1
P1: propose blue
drop Accept to A2 A3
wait until A1 sends Accepted
note Only A1 has it.
crash P1
";

pub fn type_text(page: &Page, text: &str) {
    page.send(TextMsg::Shown);
    page.send(TextMsg::Written { text: text.into() });
    page.rest();
}

/// One word that no link can hold, because it doesn't compress.
pub fn noise(seed: u64) -> String {
    let mut chance = Chance::new(seed);
    let letters = Vec::from_iter(('a'..='z').chain('A'..='Z').chain('0'..='9'));
    String::from_iter((0..PAYLOAD_BYTES_MAX + 4_000).map(|_| *chance.pick(&letters)))
}

/// A file in `tests/compat/`.
pub fn released(name: &str) -> String {
    fs::read_to_string(repo_path("tests/compat").join(name)).expect(name)
}

pub fn text(page: &Page) -> String {
    page.model().text.current().expect("a text").text.clone()
}

fn faults(page: &Page) -> usize {
    page.run().scenario.faults.len()
}

#[test]
fn a_typed_text_runs_and_its_link_and_its_block_keep_it() {
    let page = Page::open("commit.blocked");
    type_text(&page, TEXT);
    assert_eq!((page.run().scenario.protocol, faults(&page)), ("paxos", 3));
    assert!(page.model().telling.notes().iter().any(|note| note.text.en == "Only A1 has it."));
    let linked = Page::open(&page.link());
    linked.send(TextMsg::Shown);
    assert_eq!((text(&linked), linked.link()), (TEXT.into(), page.link()));
    let block = block(&text(&linked));
    assert_eq!(block, format!("```splitbrain\n{TEXT}```"));
    let pasted = Page::open("");
    pasted.send(Msg::FileRead { name: String::new(), bytes: block.replace('\n', "\r\n").into() });
    assert_eq!(pasted.link(), page.link());
}

#[test]
fn a_link_opens_its_stored_run_whatever_its_text_says() {
    let link = link_with_text(&Page::open("paxos?f=5c2").link(), TEXT);
    let page = Page::open(&link);
    assert_eq!((faults(&page), text(&page)), (1, TEXT.into()));
    assert!(page.html().contains("not the run of this text"));
    let cut = Page::open(&link[..link.len() - 9]);
    assert!(text(&cut).contains("crash A1") && cut.html().contains("is damaged"));
}

#[test]
fn an_error_shows_the_run_up_to_its_step_and_save_writes_the_text() {
    let page = Page::open("paxos");
    let wrong = TEXT.replace("crash P1", "crahs P1");
    type_text(&page, &wrong);
    assert_eq!(faults(&page), 2);
    assert!(page.html().contains("Line 7: ") && page.html().contains("Change to crash"));
    page.send(ExportMsg::SaveAsked);
    assert_eq!(page.platform.download.take(), ("paxos.scenario".into(), wrong));
}

#[test]
fn a_click_adds_to_the_text_and_its_draft_and_undo_takes_it_back() {
    let page = Page::open("paxos");
    type_text(&page, TEXT);
    let link = page.link();
    page.send(FaultMsg::FaultInjected { fault: Fault::Crash { node: NodeId(3) } });
    assert!(faults(&page) == 4 && text(&page).starts_with(TEXT), "{}", text(&page));
    let drafts = Vec::from_iter(storage::all(&*page.platform).into_iter().map(|it| it.1.run));
    assert_eq!(drafts, [page.link()]);
    page.send(EditMsg::Undone);
    assert_eq!((text(&page), page.link()), (TEXT.into(), link));
}

#[test]
fn any_run_opens_as_a_text_that_gives_it_again() {
    for name in ["paxos.crash", "ring.join", "commit.sandbox", "own", "own.kafka", "chain.crash"] {
        let page = Page::open(name);
        let (link, hash) = (page.link(), page.model().trace_hash());
        page.send(TextMsg::Shown);
        assert_eq!(page.link(), link);
        type_text(&page, &(text(&page) + "# mine"));
        assert_eq!(
            (page.model().trace_hash(), page.model().text.unlinked()),
            (hash, None),
            "{name}"
        );
    }
}

#[test]
fn a_text_finds_the_script_that_is_dropped_with_it() {
    let page = Page::open("paxos");
    let files = [("b.sb", "node B * 4 { }"), ("a.scenario", "scenario b.sb\ncrash B4")];
    page.send(Msg::FilesRead { files: files.map(|(name, it)| (name.into(), it.into())).into() });
    type_text(&page, "scenario paxos");
    type_text(&page, "scenario b.sb\ncrash B3 B4");
    assert_eq!((page.run().cluster.nodes.len(), faults(&page)), (4, 2));
}

#[test]
fn a_printed_text_has_no_note_that_an_edit_has_made_false() {
    let page = Page::open("paxos.crash");
    page.send(TextMsg::Shown);
    assert!(text(&page).contains("note A1 and A2 accept"));
    page.send(FaultMsg::FaultInjected { fault: Fault::Crash { node: NodeId(2) } });
    assert!(!text(&page).contains("note A1 and A2 accept"), "{}", text(&page));
}

#[test]
fn a_link_with_a_title_opens_as_a_story_however_it_was_carried() {
    let (writer, titled) = (Page::open("write"), format!("{TEXT}title Mine"));
    type_text(&writer, &titled);
    assert_eq!(writer.run().scenario.story.notes.len(), 1);
    for link in [writer.link(), writer.link().replace('&', "&amp;")] {
        let reader = Page::open(&link);
        assert_eq!((reader.model().story.waits_at_notes, reader.link()), (true, writer.link()));
        reader.document().assert_says(".answer strong", "^No value is chosen");
        assert_eq!(reader.model().telling.notes(), writer.model().telling.notes());
        assert!(reader.model().telling.told.has_ending_note);
    }
    assert_eq!(text(&writer.reload()), titled);
}

#[test]
fn an_old_link_keeps_its_stored_notes_and_its_text() {
    let page = Page::open(include_str!("../../../../../tests/compat/f178bcb7/texts/notes.link"));
    let told = Vec::from_iter(page.model().telling.notes().iter().map(|note| note.text.clone()));
    assert!(told.iter().eq(page.run().scenario.story.notes.iter().map(|note| &note.text)));
    page.send(TextMsg::Shown);
    assert!(page.model().text.is_written() && !page.html().contains("not the run of this text"));
}

/// Each line has an address from Share, and what its sender saw. Generated notes are not in it.
#[test]
fn addresses_of_version_0_5_open_with_what_was_written_and_their_display_options() {
    let lines = released("4e9d69f7/addresses.jsonl");
    assert_eq!(lines.lines().count(), 7);
    for line in lines.lines() {
        let stored: Value = serde_json::from_str(line).expect("JSON");
        let page = Page::visit(stored["address"].as_str().expect("an address"));
        let (run, model) = (page.run(), page.model());
        let story = &run.scenario.story;
        // Only the gallery's texts and generated ones are translated.
        let is_own = |text: &LocalizedText| text.zh.is_empty() || text.zh == text.en;
        let written = story.notes.iter().filter(|note| is_own(&note.text));
        for note in written.clone() {
            assert!(model.telling.notes().iter().any(|told| told.text == note.text), "{line}");
        }
        let own = |text: &LocalizedText| is_own(text).then(|| text.en.clone());
        let mut opened = json!({
            "address": stored["address"],
            "hash": format!("{:016x}", model.trace_hash()),
            "title": own(&story.title),
            "summary": own(model.telling.tag().unwrap_or(&story.summary)),
            "notes": Vec::from_iter(written.map(|note| (note.at.us(), &note.text.en))),
            "axis": model.asked_axis().map(|axis| axis.key()),
            "start_us": stored["start_us"].as_u64().map(|_| run.playhead.time.us()),
        });
        drop(model);
        page.send(TextMsg::Shown);
        opened["text"] = json!(page.model().text.is_written().then(|| text(&page)));
        assert_eq!(opened, stored);
    }
}

/// The commands and the element read the same table.
#[test]
fn every_form_of_a_run_gives_that_run_when_it_is_dropped_pasted_or_loaded() {
    let kinds = include_str!("../../../../../tests/inputs/kinds.json");
    let hash = Page::open("paxos?until=50&q=none&f=0c2").model().trace_hash();
    for (name, text) in serde_json::from_str::<BTreeMap<String, String>>(kinds).expect("JSON") {
        let file = |name: &str| Msg::FileRead { name: name.into(), bytes: text.clone().into() };
        for msg in [file(&name), file(""), Msg::LinkPasted { text: text.clone() }] {
            let page = Page::open("commit");
            page.send(msg);
            assert_eq!(page.model().trace_hash(), hash, "{name}");
        }
    }
}

#[test]
fn a_kept_copy_has_its_comment_and_escape_keeps_half_a_note() {
    let page = Page::open("paxos");
    type_text(&page, TEXT);
    page.press("b");
    let copy = page.model().edits.earlier[0].clone();
    page.send(FaultMsg::FaultInjected { fault: Fault::Crash { node: NodeId(3) } });
    page.press("n");
    page.send(WritingMsg::NoteTyped { text: "Half".into() });
    page.press("Escape");
    assert!(storage::all(&*page.platform).iter().any(|(_, work)| work.note == "Half"));
    page.press("n");
    assert_eq!(page.model().story.writing.as_ref().expect("the form").text, "Half");
    page.send(DraftMsg::Opened(copy));
    assert_eq!(text(&page), TEXT);
}

mod thorough {
    use splitbrain_steps::EXAMPLES;

    use super::*;
    use crate::state::panels::{Dropdown, PanelMsg};

    #[test]
    fn the_front_page_leads_to_an_example_whose_steps_and_rows_light_each_other() {
        let page = Page::visit("");
        assert!(page.document().attributes(".site-links a", "href").contains(&"#write"));
        page.follow("write");
        assert!(
            text(&page).contains("wait until R1 commits")
                && storage::all(&*page.platform).is_empty()
        );
        page.send(TextMsg::StepPicked { line: 6 });
        assert_eq!(page.run().playhead.time, page.run().scenario.faults[1].at);
        assert_eq!(page.document().text(".step-row.lit"), "6");
        page.send(EditorMsg::LinePointed { line: Some(2) });
        assert_eq!(page.document().text(".step-row.lit"), "3");
        page.send(PanelMsg::DropdownToggled { open: Some(Dropdown::Examples) });
        let menu = page.document();
        let examples = menu.attributes(".editor-foot .dropdown-list a", "href");
        assert_eq!(examples.len(), EXAMPLES.len());
        for address in examples {
            page.follow(address);
            assert!(
                page.link().contains("scenario.text=") && page.model().shows_text(),
                "{address}"
            );
        }
    }
}
