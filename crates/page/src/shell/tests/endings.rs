//! Edited runs grow until they settle or are stuck, and sandboxes never end.

use splitbrain_catalog as catalog;
use splitbrain_narration::ending::Ending;
use splitbrain_narration::story::explanation::EXPLAIN;
use splitbrain_presentation::verdict::settling::EndState;
use splitbrain_sim::fault::{Fault, TimedFault};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;

use super::document::assert_matches;
use super::headless::Page;
use super::{fresh, run, update};
use crate::features::{playback, story};
use crate::shell::chunks::current_link;
use crate::shell::host_events;
use crate::state::edits::EditMsg;
use crate::state::faults::FaultMsg;
use crate::state::model::{Model, Run};
use crate::state::msg::Msg;
use crate::state::options::Options;
use crate::state::playback::PlaybackMsg;
use crate::state::selection::Tool;

const S1: NodeId = NodeId(2);
const S2: NodeId = NodeId(3);

/// Applies a message, and simulates and tells the run as the store does in the next frames.
pub fn send(model: &mut Model, msg: impl Into<Msg>) {
    update(model, msg.into());
    story::narrator::sync(model, &mut None, Some(EXPLAIN), &|| true);
    while !model.finished() {
        model.runs.iter().for_each(|run| _ = run.player.borrow_mut().advance(10_000));
        playback::update::follow_simulation(model);
        story::narrator::sync(model, &mut None, Some(EXPLAIN), &|| true);
    }
}

pub fn opened_with(options: Options, payload: &str) -> Model {
    let mut model = fresh(options);
    send(&mut model, Msg::LinkArrived { payload: payload.to_string() });
    assert_eq!(model.notices.problem, None, "{payload}");
    model
}

fn opened_at(payload: &str, ms: u64) -> Model {
    let mut model = opened_with(Options::default(), payload);
    send(&mut model, PlaybackMsg::SoughtTo { time: Time::from_ms(ms) });
    model
}

fn crash(model: &mut Model, node: NodeId) {
    send(model, FaultMsg::FaultInjected { fault: Fault::Crash { node } });
}

fn last_note(model: &Model) -> String {
    model.telling.notes().last().map(|note| note.text.en.clone()).unwrap_or_default()
}

fn states(model: &Model) -> Vec<EndState> {
    model.telling.told.endings.iter().map(|ending| ending.settling.state).collect()
}

fn play_for(model: &mut Model, frames: u32) {
    for _ in 0..frames {
        let now_ms = model.playback.frame_ms.unwrap_or_default() + 100.0;
        send(model, PlaybackMsg::FrameArrived { now_ms });
    }
}

#[test]
fn a_crash_plays_out_and_its_link_and_undo_keep_their_lengths() {
    let mut model = opened_at("raft.normal", 115);
    let before = run(&model).until();
    send(&mut model, PlaybackMsg::Played);
    crash(&mut model, S1);
    assert!(model.playback.is_playing() && run(&model).until() > before);
    assert!(
        last_note(&model).contains("C2 reads x = 1. S1, the leader, crashes."),
        "{}",
        last_note(&model)
    );
    let shared = opened_at(&current_link(&model).expect("a link"), 0);
    assert_eq!((shared.trace_hash(), last_note(&shared)), (model.trace_hash(), last_note(&model)));
    play_for(&mut model, 1_500);
    assert!(model.is_at_ending() && model.is_story_over());
    send(&mut model, EditMsg::Undone);
    assert_eq!(run(&model).until(), before);
}

#[test]
fn an_opened_link_and_a_chosen_length_do_not_grow() {
    let mut model = opened_at("raft.normal?f=115244uc2", 0);
    assert_eq!((run(&model).until(), states(&model)), (Time(240_000), vec![EndState::Unfinished]));
    assert!(last_note(&model).contains("the run stops at 240 ms"), "{}", last_note(&model));
    send(&mut model, EditMsg::UntilChanged { until: Time(200_000) });
    assert_eq!(run(&model).until(), Time(200_000));
}

#[test]
fn edits_at_and_after_the_end_extend_the_run_and_a_host_decides_when_to_play() {
    let mut model = opened_at("raft.normal", 240);
    let fault = TimedFault { at: Time::from_ms(5_000), fault: Fault::Crash { node: S1 } };
    send(&mut model, FaultMsg::FaultSentByHost { fault });
    assert!(!model.playback.is_playing() && run(&model).until() > Time::from_ms(5_000));
    assert_eq!(states(&model), [EndState::Settled]);
    crash(&mut model, S2);
    assert_eq!(states(&model), [EndState::Stuck]);
}

#[test]
fn a_rule_that_changes_nothing_leaves_the_story_and_is_switched_back() {
    let mut model = opened_at("raft.normal", 0);
    let before = run(&model).scenario.clone();
    let rule = run(&model).cluster.params.iter().find(|param| param.spec.key == "commit").cloned();
    let rule = rule.expect("the commit rule");
    let off = rule.values.iter().find(|(value, _)| *value != rule.spec.default).expect("a value");
    send(&mut model, EditMsg::ParamChanged { key: "commit", value: off.0.to_string() });
    assert!(run(&model).until() > before.until && model.is_edit_without_effect());
    send(&mut model, EditMsg::ParamChanged { key: "commit", value: rule.spec.default.into() });
    assert_eq!(run(&model).scenario, before);
}

#[test]
fn keep_running_plays_past_the_end_of_a_story_until_it_is_undone() {
    let mut model = opened_at("raft.normal", 0);
    send(&mut model, PlaybackMsg::WentToEnd);
    send(&mut model, EditMsg::KeptRunning);
    play_for(&mut model, 600);
    assert!(model.playback.is_playing() && run(&model).playhead.time > Time(240_000));
    send(&mut model, EditMsg::Undone);
    assert!(!model.is_endless() && run(&model).until() == Time(240_000));
}

#[test]
fn with_reduced_motion_nothing_plays_by_itself() {
    let options = Options { reduced_motion: Some(true), ..Options::default() };
    let mut model = opened_with(options, "sandbox");
    crash(&mut model, S1);
    assert!(model.is_sandbox() && !model.playback.is_playing());
}

#[test]
fn a_hosts_crash_of_the_leader_ends_with_a_new_one_also_in_its_link() {
    let mut model = opened_at("raft.normal", 0);
    let crash = host_events::fault(&model, r#"{"at_us": 115244, "crash": {"node": "S1"}}"#);
    send(&mut model, crash.expect("a fault"));
    assert_eq!((states(&model), model.playback.is_playing()), (vec![EndState::Settled], false));
    assert_matches(&model.telling.told.endings[0].text.en, "S[23] is the leader, and ");
    let shared = opened_at(&current_link(&model).expect("a link"), 0);
    assert_eq!(shared.trace_hash(), model.trace_hash());
}

#[test]
fn a_sandbox_in_which_nothing_more_happens_says_so_and_points_to_the_timeline() {
    let page = Page::open("paxos.sandbox");
    page.pick(Tool::Drop);
    let says = || [".run-state", ".palette .hint"].map(|it| page.document().text(it).to_string());
    assert_eq!(says(), ["Running", "Click a message. Play goes on to the next ones."]);
    page.seek(1_000);
    assert_eq!(says(), ["Finished", "No more messages will come. Click an arrow in the timeline."]);

    // A fault that is still to come counts, however late it is.
    let fault = TimedFault { at: Time::from_ms(60_000), fault: Fault::Crash { node: NodeId(0) } };
    page.send(FaultMsg::FaultSentByHost { fault });
    assert_ne!(says()[0], "Finished");
}

#[test]
fn a_sandbox_says_that_it_runs_and_keeps_its_address_while_it_grows() {
    let page = Page::open("sandbox");
    let (document, until) = (page.document(), page.run().until());
    assert_eq!(document.text(".transport .run-state"), "Running");
    document.assert_says("header", "RaftSandbox");
    assert_eq!(document.count(".scrubber .unending"), 1);
    page.send(PlaybackMsg::SoughtTo { time: until });
    page.wait(5);
    assert!(page.model().playback.is_playing() && page.run().playhead.time > until);
    assert_eq!(page.fragment(), "sandbox");
}

mod thorough {
    use super::*;

    #[test]
    fn every_experiment_and_every_side_of_a_comparison_comes_to_an_end() {
        let is_decided = |state: &EndState| matches!(state, EndState::Settled | EndState::Stuck);
        let mut undecided = Vec::new();
        for entry in catalog::entries().filter(|entry| entry.lesson.experiment.is_some()) {
            let mut model = opened_at(entry.id, 0);
            send(&mut model, EditMsg::ExperimentMade);
            let note = last_note(&model);
            let tells = |side: &Run| {
                let ending = Ending::of(&**side.player.borrow());
                ending.is_some_and(|ending| note.contains(&ending.text.en))
            };
            let is_told = match entry.answer.en {
                _ if !model.telling.is_changed() => true,
                "" => model.runs.iter().any(tells),
                answer => note == answer,
            };
            let states = states(&model);
            if !is_told || states.len() != model.runs.len() || !states.iter().all(is_decided) {
                undecided.push(format!("{}: {note}", entry.id));
            }
        }
        assert!(undecided.is_empty(), "{undecided:?}");
    }

    #[test]
    fn every_sandbox_plays_at_once_and_stays_a_second_ahead() {
        let names = catalog::PROTOCOLS.iter().map(|info| format!("{}.sandbox", info.id));
        for name in names.chain([String::from("#sandbox")]) {
            let mut model = opened_at(&name, 0);
            assert!(model.is_sandbox() && !model.story.waits_at_notes, "{name}");
            send(&mut model, PlaybackMsg::SpeedChanged { by: i32::MAX });
            for frame in 0..80 {
                let before = run(&model).playhead.time;
                play_for(&mut model, 1);
                if frame == 20 {
                    crash(&mut model, NodeId(1));
                }
                let now = run(&model).playhead.time;
                assert!(model.playback.is_playing() && now >= before, "{name}");
                assert!(model.simulated().since(now) >= 1_000_000, "{name}");
            }
            assert!(run(&model).playhead.time > Time::from_ms(3_000), "{name}");
            let shared = opened_at(&current_link(&model).expect("a link"), 0);
            assert_eq!(shared.trace_hash(), model.trace_hash(), "{name}");
        }
    }

    #[test]
    fn an_endless_run_says_when_its_memory_is_full_and_does_not_rewind() {
        // Each message causes two more, until the simulator ends the run.
        let script = "node A { every tick(1) { send Ping() to me; send Ping() to me }\n\
            on Ping() { send Ping() to me; send Ping() to me } }";
        let scenario = catalog::own_scripts::scenario(script).expect("a script");
        let link = crate::features::sharing::import_export::link_to(&scenario).expect("a link");
        let mut model = opened_at(&link, 400);
        send(&mut model, EditMsg::KeptRunning);
        send(&mut model, PlaybackMsg::WentToEnd);
        let banner = model.notices.banner.as_ref().expect("a banner");
        assert!(banner.en.contains("memory limit") && !model.is_endless());
        send(&mut model, PlaybackMsg::Played);
        assert_eq!(run(&model).playhead.time, run(&model).until());
    }
}
