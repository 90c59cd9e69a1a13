//! An edit through the JavaScript API, or of the script, keeps the scenario's text.

use splitbrain_scenario::text::text_of_link;
use splitbrain_sim::fault::{Fault, TimedFault};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;

use super::headless::Page;
use super::text_scenario::{text, type_text};
use crate::features::drafts::storage;
use crate::state::editor::EditorMsg;
use crate::state::edits::EditMsg;
use crate::state::faults::FaultMsg;
use crate::state::msg::Msg;

const TEXT: &str =
    "scenario paxos\n# mine\nP1: propose blue\nwait until A1 sends Accepted\ncrash P1\n";
const A1: NodeId = NodeId(2);

fn inject(page: &Page, ms: u64, node: NodeId) {
    let fault = TimedFault { at: Time::from_ms(ms), fault: Fault::Crash { node } };
    page.send(FaultMsg::FaultSentByHost { fault });
}

fn script(page: &Page) -> String {
    page.run().script().and_then(|it| it.source()).expect("a script").1.into()
}

fn write_script(page: &Page, text: String) {
    page.send(EditorMsg::Written { text });
    page.rest();
}

#[test]
fn an_injected_fault_becomes_a_step_in_the_page_and_in_a_figure() {
    for query in ["", "?embed=1&ui=player"] {
        let page = Page::visit(&format!("{query}#paxos"));
        page.send(Msg::LinkPasted { text: TEXT.into() });
        inject(&page, 300, NodeId(4));
        let linked = text_of_link(&page.link()).expect("a text");
        assert!(linked.starts_with(TEXT) && linked.trim_end().ends_with("crash A3"), "{linked}");
        assert_eq!(storage::all(&*page.platform).len(), usize::from(query.is_empty()));

        page.send(EditMsg::KeptRunning);
        assert!(text_of_link(&page.link()).is_some_and(|it| it.contains("# mine")));
    }
}

#[test]
fn an_injected_fault_moves_no_other() {
    let page = Page::open("write");
    type_text(&page, TEXT);
    let crash = page.run().scenario.faults[0].clone();
    inject(&page, 1, A1);

    let added = TimedFault { at: Time::from_ms(1), fault: Fault::Crash { node: A1 } };
    assert_eq!(page.run().scenario.faults, [added, crash.clone()]);
    let fixed = format!("crash A1\nat {}ms # wait until A1 sends Accepted\ncrash P1\n", crash.at);
    assert!(text(&page).ends_with(&fixed), "{}", text(&page));
    page.send(EditMsg::Undone);
    assert_eq!(text(&page), TEXT);
}

#[test]
fn a_text_follows_its_edited_script_and_keeps_steps_that_no_longer_fit() {
    let steps = "scenario b.sb seed=7 # mine\nwait 5ms\ncrash B4\n";
    let page = Page::open("paxos");
    let files = [("b.sb", "node B * 4 { }"), ("a.scenario", steps)];
    page.send(Msg::FilesRead { files: files.map(|(name, it)| (name.into(), it.into())).into() });

    for (nodes, faults) in [(5, 1), (3, 0), (4, 1)] {
        write_script(&page, format!("node B * {nodes} {{ }}"));
        let run = page.run();
        assert_eq!((run.cluster.nodes.len(), run.scenario.faults.len()), (nodes, faults));
        assert_eq!((text(&page), run.scenario.seed), (steps.into(), 7));
    }
    let page = page.reload();
    assert_eq!(text_of_link(&page.link()).as_deref(), Some(steps));
    assert_eq!(script(&page), "node B * 4 { }");
}

#[test]
fn a_text_that_named_a_built_in_script_names_the_edited_one() {
    let page = Page::open("write");
    type_text(&page, "scenario own.kafka # mine\n# more\nwait 5ms\n");
    let before = page.run().scenario.clone();
    let edited = format!("{}\n// edited\n", script(&page));
    write_script(&page, edited.clone());

    let (now, text) = (page.run().scenario.clone(), text(&page));
    assert!(text.starts_with("scenario own.sb") && text.ends_with(" # mine\n# more\nwait 5ms\n"));
    assert_eq!((script(&page), now.seed, &now.network), (edited, before.seed, &before.network));
}
