//! Writing a protocol: what runs, and what stays meanwhile.

use splitbrain_sim::fault::Fault;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;

use super::headless::Page;
use super::{fresh, opened, press, run, seek, update};
use crate::features::playback;
use crate::state::editor::{Draft, EditorMsg};
use crate::state::faults::FaultMsg;
use crate::state::model::Model;
use crate::state::msg::{Cmd, Msg};
use crate::state::options::{Options, Start};
use crate::ui::derived::{DerivedState, LOG_ROWS, details};

const SCRIPT: &str = "node A * 3 { on request { send Hi() to others } on Hi() { } }\nask A1\n";

/// Writes the text and rests.
fn write(model: &mut Model, text: &str) {
    let cmds = update(model, Msg::Editor(EditorMsg::Written { text: text.to_string() }));
    let [Cmd::Wait(_, then)] = &cmds[..] else { panic!("{cmds:?}") };
    update(model, (**then).clone());
}

fn draft(model: &Model) -> &Draft {
    model.editor.draft.as_deref().expect("a draft")
}

#[test]
fn what_is_written_runs_with_the_same_faults_and_playhead() {
    let mut model = opened("own");
    write(&mut model, SCRIPT);
    seek(&mut model, 30);
    update(
        &mut model,
        Msg::Fault(FaultMsg::FaultInjected { fault: Fault::Crash { node: NodeId(2) } }),
    );
    write(&mut model, &SCRIPT.replace("ask A1", "ask A1, A2 at 50"));
    assert_eq!(run(&model).playhead.time, Time::from_ms(30));
    assert_eq!((run(&model).scenario.requests.len(), run(&model).scenario.faults.len()), (2, 1));
    assert!(model.drafts.left.is_empty());
    // The node with the fault is gone.
    write(&mut model, &SCRIPT.replace('3', "2"));
    assert_eq!(model.notices.problem, None);
    assert_eq!((run(&model).cluster.nodes.len(), run(&model).scenario.faults.len()), (2, 0));
    press(&mut model, "z");
    assert_eq!((run(&model).cluster.nodes.len(), run(&model).scenario.faults.len()), (3, 1));
}

#[test]
fn a_mistake_keeps_the_last_run_until_it_is_fixed() {
    let mut model = opened("own");
    write(&mut model, SCRIPT);
    let before = model.generation;
    let wrong = SCRIPT.replace("send", "sned");
    let cmds = update(&mut model, Msg::Editor(EditorMsg::Written { text: wrong.clone() }));
    assert_eq!(draft(&model).errors, [], "it may not be written to its end");
    let [Cmd::Wait(_, then)] = &cmds[..] else { panic!("{cmds:?}") };
    update(&mut model, (**then).clone());
    assert!(draft(&model).has_error());
    assert_eq!((model.generation, &draft(&model).text), (before, &wrong));
    // Other edits leave the text as it is.
    update(
        &mut model,
        Msg::Fault(FaultMsg::FaultInjected { fault: Fault::Crash { node: NodeId(2) } }),
    );
    assert_eq!(draft(&model).text, wrong);
    update(&mut model, Msg::Editor(EditorMsg::Written { text: SCRIPT.to_string() }));
    assert_eq!(draft(&model).errors, [], "it goes at once");
}

#[test]
fn a_file_with_a_script_opens_in_the_editor() {
    let mut model = opened("paxos.peace");
    let file = |text: &str| Msg::FileRead { name: "a.sb".to_string(), bytes: text.into() };
    update(&mut model, file(&SCRIPT.replace('\n', "\r\n")));
    assert_eq!((run(&model).cluster.nodes.len(), draft(&model).has_error()), (3, false));
    update(&mut model, file("node a"));
    assert_eq!(model.notices.problem, None);
    assert!(draft(&model).has_error() && draft(&model).text == "node a");
}

#[test]
fn a_rule_that_would_make_the_script_invalid_stays_on_and_says_why() {
    let mut model = opened("own");
    let script = SCRIPT.replace('3', "(small ? 3 : 100000)");
    write(&mut model, &format!("rule \"Few nodes\": small = true\n{script}"));
    assert_eq!(run(&model).cluster.nodes.len(), 3);
    let generation = model.generation;
    update(
        &mut model,
        Msg::Editor(EditorMsg::RuleSwitched { name: "small".into(), value: "false".into() }),
    );
    assert_eq!(model.generation, generation);
    let banner = model.notices.banner.expect("a message");
    assert!(banner.en.contains("small = false, line 2 has an error"), "{}", banner.en);
}

#[test]
fn the_playhead_waits_for_a_script_that_is_not_simulated_yet() {
    let costly = "for a in nodes { for b in nodes { let c = a == b } }";
    let text = format!("node A {{ every t(1) {{ {costly} }} }}\nnode B * 39 {{ }}");
    let simulate = |model: &mut Model| {
        assert!(!model.finished());
        while !run(model).player.borrow_mut().advance(u32::MAX).finished {}
        playback::update::follow_simulation(model);
    };
    let mut model = fresh(Options { start: Some(Start::Step(200)), ..Options::default() });
    update(&mut model, Msg::FileRead { name: "a.sb".into(), bytes: text.clone().into_bytes() });
    simulate(&mut model);
    let at = run(&model).playhead;
    assert_eq!(at.applied, 200);
    // The second edit comes before the first run has reached the playhead.
    write(&mut model, &(text.clone() + " "));
    write(&mut model, &(text + "  "));
    simulate(&mut model);
    assert_eq!(run(&model).playhead, at);
    assert!(
        model.notices.announcement.starts_with(&at.time.to_string()),
        "{}",
        model.notices.announcement
    );
}

#[test]
fn the_event_list_of_a_costly_script_is_filled_over_several_frames() {
    let mut model = opened("own");
    let costly = "for a in nodes { for b in nodes { let c = a == b } }";
    write(&mut model, &format!("node A {{ every t(5) {{ {costly} }} }}\nnode B * 39 {{ }}"));
    while !run(&model).player.borrow_mut().advance(u32::MAX).finished {}
    playback::update::take_in_progress(&mut model);
    let (mut derived, mut frames) = (DerivedState::default(), 0);
    while frames == 0 || derived.lacks_rows() {
        derived.refresh(&model, 0);
        details::refresh(&mut derived, &model, run(&model));
        frames += 1;
        assert!(frames <= LOG_ROWS, "each frame adds a row");
    }
    assert!(frames > 3);
    assert!(derived.log.rows.iter().map(|row| row.index).eq(0..LOG_ROWS));
}

#[test]
fn a_link_with_an_invalid_script_says_what_is_wrong_and_where() {
    let page = Page::open("paxos");
    // The second line is `  let n = nothing`.
    page.follow("own?text=y8tPSVVwVKjmUlDISS1RyFOwVcjLL8nIzEvnqgUA&q=none");
    page.document().assert_says(".problem", "2:11: .*nothing");
}
