//! Only the user deletes the user's work.

use std::collections::BTreeMap;
use std::rc::Rc;

use splitbrain_catalog::PROTOCOLS;
use splitbrain_scenario::link::{self, Comparison};
use splitbrain_sim::fault::Fault;

use super::P1;
use super::headless::{Page, Profile};
use super::text_scenario::{released, type_text};
use crate::features::drafts::storage::{self, Work};
use crate::features::editor::update::draft;
use crate::state::drafts::{DraftMsg, Item};
use crate::state::editor::EditorMsg;
use crate::state::edits::EditMsg;
use crate::state::faults::FaultMsg;
use crate::state::model::Dialog;
use crate::state::msg::Msg;
use crate::state::playback::PlaybackMsg;
use crate::state::sharing::ExportMsg;
use crate::state::story::WritingMsg;

const VALID: &str = "// 我的\nnode A * 3 { }";
const INVALID: &str = "// <b>mine\u{1}\nnode (";

fn write(page: &Page, text: &str) {
    page.send(EditorMsg::Written { text: text.into() });
    page.rest();
}

fn script(page: &Page) -> String {
    draft(&page.model()).map(|draft| draft.shown().to_string()).unwrap_or_default()
}

fn drafts(page: &Page) -> Vec<(Rc<Item>, Work)> {
    storage::all(&*page.platform)
}

fn open_draft(page: &Page, index: usize) {
    page.send(DraftMsg::Opened(drafts(page).remove(index).0));
}

fn paste(page: &Page, text: &str) {
    page.send(Msg::FileRead { name: String::new(), bytes: text.into() });
}

/// All that the user has made: the script with its verdict, the unfinished note, faults and notes.
fn work(page: &Page) -> String {
    let (model, scenario) = (page.model(), page.run().scenario);
    let note = model.story.writing.as_ref().map(|note| (&note.text, note.at));
    let text = model.text.current().map(|it| &it.text);
    format!("{:?}", (draft(&model), text, note, &scenario.faults, &scenario.story.notes))
}

type Act = fn(&Page);

fn type_note(page: &Page) {
    page.send(WritingMsg::NoteBegun);
    page.send(WritingMsg::NoteTyped { text: "Mine".into() });
}

const WORKS: [(&str, Act); 8] = [
    ("paxos.peace", |page| type_text(page, "scenario paxos\n# mine\ncrash A1")),
    ("paxos.peace", |page| type_text(page, "scenario paxos\ncrash A9")),
    ("own", |page| write(page, VALID)),
    ("own", |page| write(page, INVALID)),
    ("own.late", |page| write(page, INVALID)),
    ("paxos.peace", |page| page.send(FaultMsg::FaultInjected { fault: Fault::Crash { node: P1 } })),
    ("paxos.peace", type_note),
    ("paxos.peace", |page| {
        type_note(page);
        page.send(WritingMsg::NoteWritten);
    }),
];

const DEPARTURES: [Act; 6] = [
    |page| page.follow("gallery"),
    |page| {
        page.follow("own.again");
        write(page, " ");
    },
    |page| paste(page, "node B { }"),
    |page| paste(page, "node B {"),
    |page| page.send(Msg::LinkPasted { text: "commit.blocked".into() }),
    |page| page.send(EditMsg::StageEmptied),
];

#[test]
fn two_tabs_that_change_one_draft_keep_both_versions() {
    let profile = Rc::default();
    let [first, second] = [0, 1].map(|_| Page::open_in(&profile, "own"));
    write(&first, VALID);
    open_draft(&second, 0);
    let with = |title: &str| format!("// {title}\n{VALID}");
    for (page, title) in [(&second, "b"), (&first, "a"), (&second, "bb"), (&first, "aa")] {
        write(page, &with(title));
    }
    let titles: Vec<String> = drafts(&first).into_iter().map(|(_, work)| work.title).collect();
    assert_eq!(titles, ["aa", "bb"]);
    assert_eq!([first, second].map(|page| script(&page.reload())), ["aa", "bb"].map(with));
}

#[test]
fn a_text_that_names_another_protocol_leaves_the_draft_of_the_script() {
    let page = Page::open("own");
    write(&page, VALID);
    type_text(&page, "scenario paxos");
    open_draft(&page, 1);
    assert_eq!(script(&page), VALID);
}

#[test]
fn a_key_is_saved_before_its_script_runs() {
    let page = Page::open("own");
    page.send(EditorMsg::Written { text: VALID.into() });
    assert_eq!(page.reload().run().cluster.nodes.len(), 3);
}

#[test]
fn save_writes_an_invalid_text_and_share_says_that_the_link_lacks_it() {
    let page = Page::open("own");
    write(&page, INVALID);
    page.send(ExportMsg::SaveAsked);
    assert_eq!(page.platform.download.take(), ("own.sb".into(), INVALID.into()));
    page.send(Msg::DialogOpened { dialog: Dialog::Share });
    assert!(page.html().contains("The link holds the last version that ran"));
    page.send(Msg::DialogOpened { dialog: Dialog::Drafts });
    assert!(page.html().contains("&lt;b&gt;mine"));
}

#[test]
fn a_full_storage_is_reported_and_back_still_works() {
    let profile = Rc::<Profile>::default();
    let page = Page::open_in(&profile, "own");
    write(&page, VALID);
    profile.is_full.set(true);
    write(&page, INVALID);
    assert!(page.html().contains("Your work is not saved"));
    assert_eq!(drafts(&page)[0].1.script.as_deref(), Some(VALID));
    page.follow("paxos.peace");
    page.go(-1);
    assert_eq!(script(&page), INVALID);
}

#[test]
fn released_drafts_open_whole_even_if_the_storage_is_full() {
    let released = [
        include_str!("../../../../../tests/compat/storage.json"),
        include_str!("../../../../../tests/compat/3761911c/storage.json"),
    ];
    for (json, is_full) in released.into_iter().flat_map(|json| [(json, false), (json, true)]) {
        let old: BTreeMap<String, String> =
            serde_json::from_str(&json.replace("\"splitbrain.", "\"")).expect("JSON");
        let profile = Rc::<Profile>::default();
        profile.items.replace(old.clone());
        profile.is_full.set(is_full);
        let page = Page::open_in(&profile, "");
        assert!(page.html().contains("Continue your work"));
        let opened = [0, 1].map(|index| {
            open_draft(&page, index);
            draft(&page.model()).expect("a draft").text.clone()
        });
        for key in ["script", "exercises"] {
            let (_, text) = old[key].rsplit_once('\u{1}').expect("fields");
            assert!(opened.contains(&text.to_string()), "{key}");
            assert_eq!(profile.items.borrow().contains_key(key), is_full);
        }
        assert_eq!(drafts(&page).len(), 2);
    }
}

/// A broken script, an exercise, a text that runs, one that doesn't, and a fault with half a note.
#[test]
fn drafts_of_version_0_4_open_whole() {
    let latest_first = [
        &["Half a 注释", "Crash"][..],
        &["crash Nobody"],
        &["title My title", "note My note", "Crash"],
        &["// my answer"],
        &["// 我的 <b>script"],
    ];
    assert_drafts_open("f178bcb7/storage.json", &latest_first);
}

/// Opens each draft in a released storage, and looks for these parts of its work.
fn assert_drafts_open(file: &str, latest_first: &[&[&str]]) {
    let stored: BTreeMap<String, String> =
        serde_json::from_str(&released(file).replace("\"splitbrain.", "\"")).expect("JSON");
    for (index, parts) in latest_first.iter().enumerate() {
        let profile = Rc::<Profile>::default();
        profile.items.replace(stored.clone());
        let page = Page::open_in(&profile, "");
        assert_eq!(drafts(&page).len(), latest_first.len());
        let (item, _) = drafts(&page).remove(index);
        open_draft(&page, index);
        let opened = work(&page);
        assert!(parts.iter().all(|part| opened.contains(part)), "{parts:?} in {opened}");
        let fields: serde_json::Value = serde_json::from_str(&item.value).expect("JSON");
        if let Some(text) = fields["script"].as_str() {
            assert_eq!(draft(&page.model()).expect("a script").text, text);
            assert_eq!(fields["hidden"], text.len() - script(&page).len());
        }
        if let Some(note) = &page.model().story.writing {
            assert_eq!(fields["note_us"], note.at.us());
        }
        // A text with an error runs only up to that.
        if let Some(text) = fields["text"].as_str() {
            let state = &page.model().text;
            assert_eq!(state.unlinked().or(state.current().map(|it| &*it.text)), Some(text));
            continue;
        }
        let run = link::decode(fields["run"].as_str().expect("a link"), PROTOCOLS).expect("a run");
        let made = run.provenance.expect("a hash");
        assert_eq!(made.compare_run(&run.scenario, page.model().trace_hash()), Comparison::Same);
        assert_eq!(page.run().scenario.story, run.scenario.story);
    }
}

mod thorough {
    use super::*;

    /// The kinds of 0.4, with texts that have a summary and a wait, and a note in a story.
    #[test]
    fn drafts_of_version_0_5_open_whole() {
        let latest_first = [
            &["Half a 注释", "Crash"][..],
            &["A note in a story"],
            &["summary Not yet", "wait until A1 dances"],
            &["summary My 摘要", "wait until R1 commits", "en: \"My note\"", "Crash"],
            &["// my answer"],
            &["// 我的 <b>script"],
        ];
        assert_drafts_open("4e9d69f7/storage.json", &latest_first);
    }

    /// With an edited sandbox, and texts that name their protocols by title.
    #[test]
    fn drafts_of_version_0_7_open_whole() {
        let latest_first = [
            &["Half a 注释", "Crash"][..],
            &["Crash"],
            &["scenario two-phase-commit", "wait until R1 dances"],
            &["scenario consistent-hashing virtual-nodes=1", "Crash"],
            &["// my answer"],
            &["// 我的 <b>script"],
        ];
        assert_drafts_open("aa2ad7f9/storage.json", &latest_first);
    }

    /// With a run that was kept automatically, and a text with names, `hide` and a prediction.
    #[test]
    fn drafts_of_version_0_8_open_whole() {
        let latest_first = [
            &["Crash"][..],
            &["Crash", "Restart"],
            &["name R2 Shop", "hide timers acks", "note [x] Shop commits", "# my request"],
            &["// 我的 <b>script"],
        ];
        assert_drafts_open("73304a52/storage.json", &latest_first);
    }

    #[test]
    fn every_kind_of_work_survives_every_departure() {
        for (kind, (start, make)) in WORKS.into_iter().enumerate() {
            for (way, depart) in DEPARTURES.into_iter().enumerate() {
                let profile = Rc::default();
                let page = Page::open_in(&profile, start);
                page.send(PlaybackMsg::Stepped { events: 3 });
                assert!(drafts(&page).is_empty());
                make(&page);
                let place = |page: &Page| (work(page), page.run().playhead.time);
                let (before, undo) = (place(&page), page.model().edits.undo.len());
                depart(&page);
                page.go(-1);
                assert_eq!(place(&page), before, "Back: {kind}, {way}");
                assert_eq!(page.model().edits.undo.len(), undo);
                assert_eq!(place(&page.reload()), before, "reload: {kind}, {way}");
                let later = Page::open_in(&profile, "gallery");
                let mut listed = drafts(&later).into_iter().map(|(item, _)| {
                    later.send(DraftMsg::Opened(item));
                    work(&later)
                });
                assert!(listed.any(|work| work == before.0), "the list: {kind}, {way}");
            }
        }
    }
}
