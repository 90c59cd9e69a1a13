//! What the tools add to the rest of the page.

use std::fs;

use splitbrain_page::features::editor::update::draft;
use splitbrain_page::shell::headless::Page;
use splitbrain_page::shell::keyboard::{Focus, Modifier, Press, message_for};
use splitbrain_page::state::editor::EditorMsg;
use splitbrain_page::state::edits::EditMsg;
use splitbrain_page::state::model::Place;
use splitbrain_page::state::msg::Msg;
use splitbrain_page::state::notices::NoticeMsg;
use splitbrain_page::state::selection::{SelectionMsg, Tool};
use splitbrain_page::state::sharing::ExportMsg;
use splitbrain_page::state::story::WritingMsg;
use splitbrain_page::state::text_scenario::TextMsg;
use splitbrain_presentation::export::Format;
use splitbrain_renderer::open::{Opened, open_link};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;
use splitbrain_testkit::chance::Chance;
use splitbrain_testkit::{repo_path, slow};

use super::{open, opened, visit};
use crate::{TOOLBOX, experiments, imported_history};

fn hand(page: &Page, name: &str, bytes: impl Into<Vec<u8>>) {
    page.send(Msg::FileRead { name: name.into(), bytes: bytes.into() });
}

#[test]
fn each_tool_has_an_id_of_its_own() {
    let ids = std::collections::BTreeSet::from_iter(TOOLBOX.tools.iter().map(|it| it.info.id));
    assert_eq!(ids.len(), TOOLBOX.tools.len());
}

#[test]
fn the_keys_of_undo_leave_the_run_behind_another_screen_alone() {
    for (address, undoes) in
        [("history", false), ("servers", false), ("gallery", false), ("", true)]
    {
        let page = open("paxos");
        page.send(EditMsg::SeedChanged { seed: 7 });
        if !address.is_empty() {
            page.follow(address);
        }
        let press =
            Press { key: "z".into(), shift: false, modifier: Modifier::Command, on: Focus::Page };
        assert_eq!(message_for(&page.model(), &press).is_some(), undoes, "{address}");
    }
}

#[test]
fn experiments_are_a_mode_of_a_run() {
    let page = visit("?ui=full#paxos.crash");
    assert_eq!(page.document().texts("header .modes button"), ["Run", "Write", "Experiments"]);
}

#[test]
fn no_experiment_repeats_a_crash_before_sending() {
    let page = visit("?ui=full#commit?n=2&q=0-0-t1a2b30");
    page.pick(Tool::Crash);
    page.send(SelectionMsg::StepClicked { node: NodeId(0), time: Time(26_073) });
    page.send(Msg::ModeEntered { id: experiments::INFO.id });

    let why = page.model().notices.problem.clone().expect("a refusal").text.en;
    assert!(why.contains("can’t repeat the crash before sending"), "{why}");
    assert_eq!(page.model().place, Place::Run);
}

#[test]
fn a_history_opens_by_its_content_whatever_its_name_and_encoding() {
    let text = "\u{feff}0 :invoke :read nil\r\n0 :ok :read 1\r\n";
    let page = open("");
    hand(&page, "a.txt", Vec::from_iter(text.encode_utf16().flat_map(u16::to_le_bytes)));
    let model = page.model();
    assert_eq!((model.place, &model.notices.problem), (imported_history::PLACE, &None));
}

#[test]
fn the_browser_asks_for_a_trace_only_if_its_tab_cannot_store_it() {
    for is_full in [false, true] {
        let page = open("paxos");
        page.platform.session.is_full.set(is_full);
        hand(&page, "trace.log", include_str!("../../../../../tests/compat/73304a52/trace.log"));
        assert_eq!(page.asks_before_unload(), is_full);
    }
}

/// Stories are left out: their entries are generated from the catalog.
#[test]
fn the_sandboxes_and_tools_that_the_search_finds_open() {
    use splitbrain_search::{Kind, Target, entries};
    for entry in entries() {
        if let (Kind::Sandbox | Kind::Tool, Target::Page(address)) = (entry.kind, entry.target) {
            let model = opened(address);
            assert_eq!(model.is_sandbox(), entry.kind == Kind::Sandbox, "{address}");
            assert!(model.is_open() || model.gallery.section == entry.id, "{address}");
        }
    }
}

#[test]
fn stored_pictures_of_a_trace_open_what_its_link_does() {
    let folder = repo_path("tests/compat/73304a52");
    for name in ["trace.svg", "trace.png"] {
        let page = open("gallery");
        hand(&page, name, fs::read(folder.join("images").join(name)).expect(name));
        assert_eq!(page.link(), fs::read_to_string(folder.join("trace.link")).expect("a link"));
    }
}

/// Each line has an address, the time and the number of events at which it opened, and its hash.
#[test]
fn stored_addresses_with_t_or_step_open_at_the_same_moment() {
    let lines = fs::read_to_string(repo_path("tests/compat/73304a52/starts.tsv")).expect("a table");
    assert_eq!(lines.lines().count(), 7);
    for line in lines.lines() {
        let (address, expected) = line.split_once('\t').expect("columns");
        let page = visit(address);
        let (at, hash) = (page.run().playhead, page.model().trace_hash());
        assert_eq!(format!("{}\t{}\t{hash:016x}", at.time.us(), at.applied), expected, "{address}");
    }
}

#[test]
fn a_late_input_of_a_link_happens_as_on_the_command_line_or_is_named() {
    for link in ["raft?f=500cL", "paxos?q=5000-0-blue", "commit?beside=commit-n-2&f=3000c0"] {
        let page = open(link);
        let Ok(Opened::Run(expected)) = open_link(link) else { panic!("{link}") };
        assert_eq!(
            (page.run().until(), &page.model().notices.banner),
            (expected.scenario.until, &None)
        );

        let cut = open(&format!("{link}&until=200"));
        let shared = open(&cut.link());
        for page in [cut, shared] {
            assert_eq!(page.run().until(), Time(200_000));
            let banner = page.model().notices.banner.clone();
            assert!(banner.is_some_and(|it| it.en.contains("never happens")));
        }
    }
}

mod thorough {
    use super::*;

    #[test]
    fn a_trace_is_exported_beyond_the_window_that_the_page_shows() {
        let log: String = (1..=20_010).map(|count| format!("x\na {{\"a\":{count}}}\n")).collect();
        let page = open("paxos.peace");
        hand(&page, "long.log", log);
        assert_eq!(page.run().events, 20_000);

        page.send(ExportMsg::ExportAsked { format: Format::Events });
        assert_eq!(page.platform.download.take().1.lines().count(), 20_011);
    }

    /// What the user sees of the work: the faults, a written text, the script and half a note.
    fn work(page: &Page) -> String {
        let (model, scenario) = (page.model(), page.run().scenario);
        let text = if model.text.is_written() { model.text.current() } else { None };
        let script = draft(&model).map(|it| &it.text);
        let note = model.story.unfinished_note().map(|it| &it.text);
        format!("{:?}", (&scenario.faults, text.map(|it| &it.text), script, note))
    }

    /// Types a script, a text or half a note, injects a fault, or undoes one of these.
    fn do_something(page: &Page, chance: &mut Chance) {
        let number = chance.between(1, 99);
        match chance.between(0, 4) {
            0 if page.run().script().is_some() => {
                let end = chance.pick(&["}", "("]);
                page.send(EditorMsg::Written { text: format!("// {number}\nnode A * 3 {{ {end}") });
            }
            0 | 1 => {
                let step = chance.pick(&["", "crash A1", "crahs A1", "note Mine"]);
                let text = format!("scenario paxos\n# {number}\nP1: propose blue\n{step}");
                page.send(TextMsg::Shown);
                page.send(TextMsg::Written { text });
            }
            2 => {
                page.send(WritingMsg::NoteBegun);
                page.send(WritingMsg::NoteTyped { text: format!("Half {number}") });
                page.send(WritingMsg::NoteLeft);
            }
            3 => {
                let node = chance.pick(&page.run().cluster.nodes).id;
                page.pick(*chance.pick(&[Tool::Crash, Tool::Pause]));
                page.send(SelectionMsg::LaneClicked { node, time: Time::from_ms(number) });
            }
            _ => page.send(EditMsg::Undone),
        }
        page.rest();
        page.send(NoticeMsg::ProblemClosed);
    }

    #[test]
    fn the_way_back_from_an_experiment_finds_what_was_written() {
        for seed in slow::seeds(6) {
            let mut chance = Chance::new(seed);
            let page = open(chance.pick::<&str>(&["paxos", "own"]));
            for _ in 0..12 {
                do_something(&page, &mut chance);
                let before = work(&page);

                page.send(Msg::ModeEntered { id: experiments::INFO.id });
                // A text with an error has no run to repeat.
                let problem = page.model().notices.problem.clone();
                match problem {
                    Some(problem) => assert!(problem.text.en.starts_with("Line "), "{problem:?}"),
                    None => page.send(TextMsg::Shown),
                }
                assert_eq!(work(&page), before, "seed {seed}");
            }
        }
    }
}
