//! The Experiments view without a browser.

use splitbrain_catalog as catalog;
use splitbrain_experiment::csv;
use splitbrain_experiment::plot::Mark;
use splitbrain_experiment::sweep::Sweep;
use splitbrain_experiment::vary::VariableKind;
use splitbrain_experiment_runs::{read_experiment, run_batch};
use splitbrain_page::shell::router;
use splitbrain_page::shell::store::effect;
use splitbrain_page::state::faults::FaultMsg;
use splitbrain_page::state::model::{Model, Place};
use splitbrain_page::state::msg::{Cmd, Msg};
use splitbrain_page::state::options::Options;
use splitbrain_page::state::text_scenario::TextMsg;
use splitbrain_sim::fault::Fault;
use splitbrain_sim::protocol::NodeId;

use crate::experiments::job::{SlicedRun, Stage};
use crate::experiments::msg::{Exit, ExperimentMsg, Field, RunExperiment};
use crate::experiments::state::{State, active_job, shown};
use crate::experiments::{INFO, PLACE, values};
use crate::tests::fresh;

const ELECTIONS: &str = "raft?n=3&q=none&until=600&runs=6&vary=spread-50-150&measure=leader";

fn send(model: &mut Model, msg: impl Into<Msg>) -> Vec<Cmd> {
    router::update(model, msg.into())
}

fn opened(payload: &str, options: Options) -> Model {
    let mut model = fresh(options);
    send(&mut model, Msg::LinkArrived { payload: payload.to_string() });
    assert_eq!(model.notices.problem, None, "{payload}");
    model
}

fn state(model: &Model) -> &State {
    State::of(model).expect("an experiment was opened")
}

/// Simulates up to `runs_max` runs as the page does without workers, and returns how many it did.
fn work(model: &mut Model, runs_max: usize) -> (usize, Vec<Cmd>) {
    let mut runs = 0;
    while let Some(job) = active_job(model)
        && runs < runs_max
    {
        let mut run = SlicedRun::next(&job);
        assert!(run.is_some(), "a running job has work");
        while let Some(unfinished) = run {
            run = unfinished.advance();
        }
        runs += 1;
    }
    (runs, send(model, ExperimentMsg::Progressed))
}

fn finish(model: &mut Model) -> usize {
    work(model, usize::MAX).0
}

fn edit(model: &mut Model, field: Field, text: &str) {
    send(model, ExperimentMsg::Edited { field, text: text.to_string() });
}

fn mistake(model: &Model) -> Option<(&'static str, String)> {
    state(model).form.mistake.as_ref().map(|mistake| (mistake.key, mistake.text.en.clone()))
}

#[test]
fn a_point_opens_its_run_and_back_needs_no_run() {
    let mut model = opened(ELECTIONS, Options::default());
    assert_eq!((model.place, finish(&mut model)), (PLACE, 12));
    let link = shown(&model).link.clone();
    let mark = Mark { setting: 1, seed: 4 };
    let cmds = send(&mut model, ExperimentMsg::RunOpened { mark });
    let payload = state(&model).experiment().run_link(1, 4).unwrap();
    assert!(cmds.contains(&Cmd::ShowPayload { payload, push: true }), "{cmds:?}");
    assert_eq!((model.place, model.run().unwrap().scenario.seed), (Place::Run, 4));
    send(&mut model, Msg::LinkArrived { payload: link });
    assert_eq!((model.place, finish(&mut model)), (PLACE, 0));
    assert_eq!((shown(&model).done, state(&model).selected), (12, Some(mark)));
}

#[test]
fn a_point_opens_at_the_moment_at_which_it_was_measured() {
    let mut model = opened(ELECTIONS, Options::default());
    finish(&mut model);
    let mark = Mark { setting: 1, seed: 4 };
    let measured_us = state(&model).plot.find(mark).map(|(_, run)| run.value as u64);
    send(&mut model, ExperimentMsg::RunOpened { mark });
    let shown = model.playback.seek_target.unwrap_or(model.run().unwrap().playhead.time);
    assert_eq!((Some(shown.us()), model.playback.is_playing()), (measured_us, false));
}

#[test]
fn cancel_and_more_runs_keep_the_rows_so_far() {
    let mut model = opened(ELECTIONS, Options::default());
    work(&mut model, 5);
    send(&mut model, ExperimentMsg::Canceled);
    assert_eq!((finish(&mut model), shown(&model).done), (0, 5));
    send(&mut model, ExperimentMsg::Continued);
    assert_eq!(finish(&mut model), 7);
    edit(&mut model, Field::Runs, "10");
    assert_eq!((finish(&mut model), shown(&model).done), (8, 20));
}

#[test]
fn the_saved_table_has_every_measure_although_the_plotted_runs_stop_early() {
    let mut model = opened(ELECTIONS, Options::default());
    finish(&mut model);
    let plotted = state(&model).plot.clone();
    let cmds = send(&mut model, ExperimentMsg::SaveAsked { plot: None });
    assert!(matches!(&cmds[..], [cmd] if effect::downcast::<RunExperiment>(cmd).is_some()));
    assert_eq!(state(&model).job.borrow().stage(), Stage::Checking);
    let (_, cmds) = work(&mut model, usize::MAX);
    let experiment = read_experiment(ELECTIONS).unwrap();
    let mut sweep = Sweep::new(&experiment);
    while let Some(batch) = sweep.next_batch() {
        sweep.accept(&batch, run_batch(&experiment, &batch).unwrap());
    }
    let name = "raft-leader.csv".to_string();
    let text = csv::write(&experiment, sweep.table());
    assert!(cmds.contains(&Cmd::Download { name, text }), "{cmds:?}");
    assert_eq!(state(&model).plot, plotted);
    edit(&mut model, Field::Measure, "messages");
    assert_eq!((finish(&mut model), shown(&model).done), (0, 12));
}

#[test]
fn a_figure_waits_until_it_is_seen() {
    let mut model = opened(ELECTIONS, Options { embed: true, ..Options::default() });
    assert_eq!(finish(&mut model), 0);
    send(&mut model, ExperimentMsg::Seen);
    assert_eq!(finish(&mut model), 12);
}

#[test]
fn a_mistake_stays_at_its_field_and_the_last_valid_experiment_stays_open() {
    let mut model = opened(ELECTIONS, Options::default());
    let link = shown(&model).link.clone();
    edit(&mut model, Field::Runs, "1,5");
    assert_eq!(mistake(&model).unwrap().0, "runs");
    edit(&mut model, Field::Runs, "200,000");
    edit(&mut model, Field::Duration, "700");
    let (key, text) = mistake(&model).unwrap();
    assert!(key == "runs" && text.contains("100,000"), "{key}: {text}");
    assert_eq!(shown(&model).link, link);
    edit(&mut model, Field::Runs, "7");
    assert_eq!(mistake(&model), None);
    assert!(shown(&model).link.contains("until=700&"));
}

#[test]
fn a_measure_goes_with_the_load_that_it_is_about() {
    let mut model = opened("raft?q=none&runs=2&load=100&measure=latency", Options::default());
    edit(&mut model, Field::Load, "");
    assert_eq!((mistake(&model), state(&model).experiment().measure.key()), (None, "leader"));
}

#[test]
fn edits_of_the_scenario_carry_over_and_keep_their_undo_history() {
    let mut model = opened(ELECTIONS, Options::default());
    send(&mut model, ExperimentMsg::Left { to: Exit::Scenario });
    send(&mut model, FaultMsg::FaultInjected { fault: Fault::Crash { node: NodeId(2) } });
    send(&mut model, Msg::ModeEntered { id: INFO.id });
    let experiment = state(&model).experiment();
    assert_eq!((experiment.scenario.faults.len(), experiment.settings().len()), (1, 2));
    send(&mut model, ExperimentMsg::Left { to: Exit::Scenario });
    assert_eq!((model.place, model.edits.undo.len()), (Place::Run, 1));
}

fn write(model: &mut Model, steps: &str) {
    let text = format!("scenario raft until=3000\ntitle Outage\nname C1 Shop\n{steps}");
    send(model, TextMsg::Written { text });
    send(model, TextMsg::Due);
}

#[test]
fn a_written_scenario_keeps_its_roles_names_and_title() {
    let mut model = opened("raft", Options::default());
    write(&mut model, "wait until any leads\nC1: write x 1\ncrash leader");
    send(&mut model, Msg::ModeEntered { id: INFO.id });
    assert!(model.notices.banner.as_ref().is_some_and(|it| it.en.contains("waits 1000 ms")));
    edit(&mut model, Field::Runs, "6");
    assert_eq!((finish(&mut model), state(&model).plot.samples[0].finished().len()), (6, 6));
    assert_eq!(shown(&model).title.en, "Outage");
    assert!(state(&model).notes.iter().any(|note| note.en.contains("Shop")));

    send(&mut model, ExperimentMsg::RunOpened { mark: Mark { setting: 0, seed: 3 } });
    let run = model.run().and_then(|run| run.whole.clone()).expect("a run");
    assert_eq!((&*run.story.title.en, run.names.get("C1")), ("Outage", Some("Shop")));
}

#[test]
fn another_text_of_the_same_run_gets_its_own_experiment_or_a_refusal() {
    let mut model = opened("raft", Options::default());
    for (crashed, aimed) in [("S1", 0), ("leader", 1)] {
        write(&mut model, &format!("S1: timeout\nwait 1s\ncrash {crashed}"));
        send(&mut model, Msg::ModeEntered { id: INFO.id });
        assert_eq!(state(&model).experiment().aimed.len(), aimed);
        send(&mut model, ExperimentMsg::Left { to: Exit::Write });
    }

    write(&mut model, "wait until S1 receives PreVote\ncrash S1");
    send(&mut model, Msg::ModeEntered { id: INFO.id });
    let problem = format!("{:?}", model.notices.problem);
    assert!(problem.contains("Line 4: An experiment can’t repeat “wait until S1"), "{problem}");
    assert_eq!(model.place, Place::Run);
}

#[test]
fn every_story_leads_to_its_experiment_and_knows_its_variation() {
    for texts in catalog::experiment_stories() {
        let mut model = opened(texts.story, Options::default());
        send(&mut model, Msg::ModeEntered { id: INFO.id });
        let finding = |model: &Model| state(model).story()?.finding(&state(model).experiment());
        assert_eq!(finding(&model), Some(texts.finding), "{}", texts.story);
        if let (Some(payload), Some(variation)) = (texts.variation_link(), texts.variation) {
            send(&mut model, Msg::LinkArrived { payload });
            assert_eq!(finding(&model), Some(variation.finding), "{}", texts.story);
        }
        edit(&mut model, Field::Runs, "1");
        assert_eq!(finding(&model), None, "{}", texts.story);
    }
}

#[test]
fn latencies_are_typed_in_milliseconds_and_losses_in_percent() {
    let cases = [
        (VariableKind::Latency, "0.5, 11", ["500u", "11"]),
        (VariableKind::Loss, "0.01, 5", ["100", "50000"]),
    ];
    for (kind, typed, in_link) in cases {
        let parsed = values::parse(Some(&kind), typed).unwrap();
        assert_eq!(parsed, in_link);
        assert_eq!(values::print(Some(&kind), &parsed), typed);
    }
    assert!(values::parse(Some(&VariableKind::Loss), "101").is_err());
}

#[test]
fn a_role_in_the_link_of_one_run_becomes_a_number() {
    let model = opened("raft?f=100cL", Options::default());
    assert_eq!(model.run().unwrap().scenario.faults[0].fault, Fault::Crash { node: NodeId(2) });
}

#[test]
fn the_scenarios_own_requests_and_faults_can_be_removed() {
    let link = "register?q=10-0-wx1.50-1-rx.90-1-rx&f=20c3.60r3&runs=2&measure=latency";
    let mut model = opened(link, Options::default());
    edit(&mut model, Field::OwnRequest(Some(1)), "");
    edit(&mut model, Field::OwnFault(None), "");
    assert_eq!((mistake(&model), finish(&mut model)), (None, 2));
    let run = state(&model).experiment().run_link(0, 1).unwrap();
    assert!(run.contains("q=10-0-wx1.90-1-rx&") && !run.contains("20c3"), "{run}");
}

#[test]
fn samples_are_not_listed_while_a_load_replaces_them() {
    let mut model = opened("register?load=50-30&runs=2&measure=latency", Options::default());
    assert!(state(&model).form.own_requests.is_empty());
    edit(&mut model, Field::Load, "");
    assert!(!state(&model).form.own_requests.is_empty());
}

#[test]
fn regions_reach_the_link_and_every_run() {
    let mut model = opened(ELECTIONS, Options::default());
    edit(&mut model, Field::Regions, "2");
    edit(&mut model, Field::LatencyBetween, "35");
    assert!(shown(&model).link.contains("regions=2-35"));
    assert!(state(&model).experiment().run_link(0, 1).unwrap().contains("f35000"));
    edit(&mut model, Field::Regions, "");
    assert!(!shown(&model).link.contains("regions"));
}

fn edit_fixed(model: &mut Model, key: &str, text: &str) {
    let row = state(model).form.fixed.iter().position(|fixed| fixed.variable.key == key);
    edit(model, Field::Fixed(row.expect(key)), text);
}

#[test]
fn fixed_numbers_can_be_edited() {
    let mut model = opened("raft?q=none&runs=2&measure=leader", Options::default());
    for (key, text, in_link) in [
        ("election", "1,000", "spread=election&"),
        ("spread", "20", "spread=20&"),
        ("spread", "election", "spread=election&"),
        ("n", "5", "n=5&"),
        ("loss", "2.5", "loss=25000&"),
        ("net.dup", "1", "dup=10000&"),
        ("disk.forced", "0.5", "disk=f500."),
    ] {
        edit_fixed(&mut model, key, text);
        let link = &shown(&model).link;
        assert!(mistake(&model).is_none() && link.contains(in_link), "{in_link}: {link}");
    }
    let link = shown(&model).link.clone();
    for text in ["", "many", "0", "3 5"] {
        edit_fixed(&mut model, "n", text);
        assert_eq!((mistake(&model).unwrap().0, &shown(&model).link), ("fixed", &link));
    }
}

#[test]
fn a_question_gets_the_settings_that_answer_it() {
    let mut model = opened("raft?q=none&runs=2&measure=leader", Options::default());
    edit(&mut model, Field::Variable(0), "election");
    assert!(shown(&model).link.contains("spread=election&"));
    let mut model = opened("ring?n=4&q=none&runs=2&measure=messages", Options::default());
    edit(&mut model, Field::Measure, "peak");
    assert!(shown(&model).link.contains("keys=8000&"));
}

mod thorough {
    use super::*;

    #[test]
    fn every_protocol_has_an_experiment_in_which_every_variable_has_values_to_begin_with() {
        for info in catalog::PROTOCOLS {
            let mut model = opened(info.id, Options::default());
            send(&mut model, Msg::ModeEntered { id: INFO.id });
            assert_eq!((model.place, &model.notices.problem), (PLACE, &None), "{}", info.id);
            for variable in state(&model).form.variables.clone() {
                edit(&mut model, Field::Variable(0), &variable.key);
                assert_eq!(mistake(&model), None, "{} of {}", variable.key, info.id);
            }
        }
    }

    #[test]
    fn crashing_the_leader_of_the_sandbox_measures_its_failover() {
        let mut model = opened("sandbox", Options::default());
        send(&mut model, Msg::ModeEntered { id: INFO.id });
        for (field, text) in [
            (Field::Runs, "2"),
            (Field::Duration, "3000"),
            (Field::Fault(0), "crash-leader"),
            (Field::FaultTime(0), "900"),
        ] {
            edit(&mut model, field, text);
        }
        let link = shown(&model).link.clone();
        assert!(link.contains("&f=900cL&runs=2&measure=failover&load=50-100"), "{link}");
        assert!(!link.contains("timeout") && link.contains("&q="), "{link}");
        assert_eq!((finish(&mut model), state(&model).plot.samples[0].finished().len()), (2, 2));

        send(&mut model, ExperimentMsg::RunOpened { mark: Mark { setting: 0, seed: 2 } });
        assert_eq!(*model.run().unwrap().scenario, state(&model).experiment().scenario(0, 2));
        send(&mut model, ExperimentMsg::Returned);
        for (field, text, in_link) in [
            (Field::Fault(0), "isolate-leader", "f=900xL&"),
            (Field::Fault(1), "pause", "pause-600-60&"),
            (Field::Target(1), "leader", "pause-600-60-L&"),
            (Field::Deadline, "200", "deadline=200&"),
        ] {
            edit(&mut model, field, text);
            assert!(shown(&model).link.contains(in_link), "{in_link}");
            assert_eq!(finish(&mut model), 2, "{in_link} needs new runs");
        }
    }
}
