//! Edits by mouse of a run that has a written text, and the crash before sending.

use splitbrain_draw::spacetime::aim::Target;
use splitbrain_sim::fault::{Fault, TimedFault};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;

use super::headless::Page;
use super::text_scenario::{text, type_text};
use crate::features::selection::preview::describe;
use crate::state::comparison::SideMsg;
use crate::state::edits::EditMsg;
use crate::state::faults::FaultMsg;
use crate::state::playback::PlaybackMsg;
use crate::state::selection::{FaultMenu, SelectionMsg, Tool};
use crate::state::story::WritingMsg;
use crate::state::text_scenario::TextMsg;

const C1: NodeId = NodeId(0);
/// The time at which the coordinator's decision is on its disk.
const DECIDED: Time = Time(26_073);
const TRANSFER: &str = "\
scenario commit n=2 # two banks
C1: transfer 30 from Checking to Savings
# Nothing goes wrong.
expect holds
";

fn written(source: &str) -> Page {
    let page = Page::open("commit");
    type_text(&page, source);
    page
}

fn crash_after_decision(page: &Page) {
    page.pick(Tool::Crash);
    page.send(SelectionMsg::StepClicked { node: C1, time: DECIDED });
}

pub fn notes(page: &Page) -> String {
    let model = page.model();
    Vec::from_iter(model.telling.notes().iter().map(|note| note.text.en.as_str())).join("\n")
}

#[test]
fn a_click_between_a_step_and_its_sends_writes_two_lines_and_is_told_as_one_fault() {
    let page = written(TRANSFER);
    page.pick(Tool::Crash);
    let preview = describe(&page.model(), 0, Target::BeforeSending(C1, DECIDED));
    assert_eq!(preview, "Crash C1 before it sends Commit");
    page.send(SelectionMsg::StepClicked { node: C1, time: DECIDED });
    let lines = "wait until C1 decides to commit T1\ncrash C1 before it sends\n# Nothing";
    assert_eq!(text(&page), TRANSFER.replace("# Nothing", lines));
    let told = notes(&page);
    assert!(told.contains("crashes before it sends Commit") && !told.contains("is lost"), "{told}");
    assert!(told.contains("so they are blocked") && !told.contains("acks for commit"));
    assert_eq!(page.model().edits.undo.len(), 2, "the text, and the click");

    let at = DECIDED + 1;
    page.send(SelectionMsg::FaultsAsked { menu: FaultMenu::of_instant(at, None) });
    let chosen = page.document().texts(".of-faults option[selected]").join(" ");
    assert_eq!(chosen, "crash before it sends C1");

    // The verb comes back in the text too.
    let faults = page.run().scenario.faults.clone();
    let fault = TimedFault { at, fault: Fault::Pause { node: C1 } };
    page.send(FaultMsg::FaultChanged { index: 2, fault });
    page.send(FaultMsg::UnsentCrashSet { index: 0, node: C1, at });
    assert!(text(&page).contains("crash C1 before it sends"), "{}", text(&page));
    assert_eq!(page.run().scenario.faults, faults);
    assert_eq!(page.document().count(".of-faults li"), 1);
    page.send(FaultMsg::FaultRemoved { index: 2 });
    assert!(page.run().scenario.faults.is_empty() && !text(&page).contains("crash"));
}

#[test]
fn a_setting_a_side_and_a_note_go_into_the_text() {
    let page = written(TRANSFER);
    page.send(EditMsg::ParamChanged { key: "coop", value: "off".into() });
    assert!(text(&page).starts_with("scenario commit n=2 coop=off # two banks\n"));
    page.send(EditMsg::ParamChanged { key: "coop", value: "on".into() });
    assert_eq!(text(&page), TRANSFER);
    page.send(PlaybackMsg::SoughtTo { time: DECIDED });
    page.send(WritingMsg::NoteBegun);
    page.send(WritingMsg::NoteTyped { text: "Mine.".into() });
    page.send(WritingMsg::NoteWritten);
    assert!(text(&page).contains("decides to commit T1\nnote Mine.\n# Nothing"), "{}", text(&page));
    page.send(SideMsg::Added { protocol: "threephase" });
    assert!(text(&page).starts_with("scenario commit n=2 beside=threephase"), "{}", text(&page));
    assert_eq!(page.model().runs.len(), 2);
}

#[test]
fn the_lines_after_a_typo_stay_and_a_step_that_can_no_longer_happen_shows_its_error() {
    let typo = TRANSFER.replace("# Nothing goes wrong.", "wiat 5ms\ncrash R1");
    let page = written(&typo);
    crash_after_decision(&page);
    assert!(text(&page).ends_with("before it sends\nwiat 5ms\ncrash R1\nexpect holds\n"));

    let page = written(&TRANSFER.replace("# Nothing goes wrong.", "wait until R1 commits"));
    crash_after_decision(&page);
    assert!(text(&page).contains("before it sends\nwait until R1 commits\n"), "{}", text(&page));
    assert!(page.html().contains("R1 never commits"));
    assert_eq!(page.run().scenario.faults.len(), 3);
}

#[test]
fn a_reader_of_a_link_keeps_its_text_too_but_a_host_does_not_write() {
    let link = written(&format!("{TRANSFER}title Mine\n")).link();
    let reader = Page::open(&link);
    reader.seek(12);
    reader.send(FaultMsg::FaultInjected { fault: Fault::Crash { node: NodeId(1) } });
    assert!(text(&reader).contains("wait 12ms\ncrash R1\n# Nothing"), "{}", text(&reader));
    assert!(reader.link().contains("scenario.text=") && notes(&reader).contains("You crash R1"));

    let hosted = Page::open(&link);
    let fault = reader.run().scenario.faults[0].clone();
    hosted.send(FaultMsg::FaultSentByHost { fault });
    assert_eq!(text(&hosted), text(&reader));
}

#[test]
fn the_same_crash_in_paxos_commit_ends_with_an_outcome_for_each_side() {
    let page = written(TRANSFER);
    crash_after_decision(&page);
    page.press("End");
    assert_eq!(page.document().text(".rival"), "The same crash in Paxos Commit");
    let [ours, theirs] = outcomes_beside_paxos_commit(&page);
    assert!(ours.starts_with("Two-phase commit") && ours.contains("blocked"), "{ours}");
    assert!(theirs.starts_with("Paxos Commit") && !theirs.contains("blocked"), "{theirs}");

    let [ours, theirs] = outcomes_beside_paxos_commit(&Page::open("commit.blocked"));
    assert!(ours.contains("T1 is aborted") && theirs.contains("T1 is committed"), "{theirs}");
}

#[test]
fn the_answer_of_a_comparison_comes_when_its_slowest_side_has_its_outcome() {
    let faults = "30074ud0-1-2.30074ud0-2-2.30074uc0.100c2";
    let page = Page::open(&format!("commit?n=2&beside=paxoscommit&until=400&f={faults}"));
    let answer = page.model().telling.answer().cloned().expect("an answer");
    assert!(answer.outcomes[1].en.contains("committed"), "{answer:?}");
    assert!(answer.moment().time > Time::from_ms(245), "{answer:?}");
}

#[test]
fn a_side_that_is_added_to_a_story_is_not_the_authors_run() {
    let page = Page::open("commit.transfer?f=27c0");
    page.send(SideMsg::Added { protocol: "paxoscommit" });
    page.press("End");
    page.document().assert_says("header", "Your run");
    assert_eq!(page.document().count(".dare-it"), 0);
    page.send(TextMsg::Shown);
    assert!(!text(&page).contains("receive Commit"), "{}", text(&page));
}

fn outcomes_beside_paxos_commit(page: &Page) -> [String; 2] {
    page.send(SideMsg::Added { protocol: "paxoscommit" });
    page.press("End");
    assert!(!page.html().contains("no difference") && !notes(page).contains("no effect"));
    let document = page.document();
    let [ours, theirs] = document.texts(".answer p")[..] else { panic!("{}", notes(page)) };
    [ours.into(), theirs.into()]
}
