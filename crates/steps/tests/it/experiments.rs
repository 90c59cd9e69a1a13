//! What an experiment keeps of a text, and which steps it refuses.

use splitbrain_catalog as catalog;
use splitbrain_experiment::roles;
use splitbrain_experiment::valid::ValidExperiment;
use splitbrain_experiment_runs::{measurement, read_experiment, repeat};
use splitbrain_presentation::measures::Measure;
use splitbrain_scenario::scenario::Scenario;
use splitbrain_scenario::text::Diagnostic;
use splitbrain_sim::fault::TimedFault;
use splitbrain_sim::time::Time;
use splitbrain_steps::Source;

fn experiment(steps: &str) -> Result<ValidExperiment, Diagnostic> {
    let text = format!("scenario raft n=5\n{}", steps.replace("; ", "\n"));
    let link = repeat(Source { text: &text, script: None, keys: "runs=8" })?.link;
    Ok(read_experiment(&link).expect(&link))
}

/// The faults with roles and then the others, without their times.
fn faults(steps: &str) -> String {
    let experiment = experiment(steps).expect(steps);
    let all = experiment.aimed.iter().chain(&experiment.scenario.faults);
    let untimed = all.map(|it| roles::print(&TimedFault { at: Time::ZERO, ..it.clone() }));
    Vec::from_iter(untimed).join(" ")
}

#[test]
fn roles_stay_roles() {
    for (steps, expected) in [
        ("wait until any leads; C1: write x 1; crash leader", "0cL"),
        ("wait until any leads; partition leader; wait 1s; heal", "0xL 0h"),
        ("wait 1s; crash follower; crash follower", "0cF 0cF2"),
        ("wait 1s; crash follower; wait 1s; crash follower", "0cF 0cF"),
        ("wait 1s; cut leader follower", "0bL-F"),
        ("wait 1s; crash S1; wait 1s; restart S1; wait until any leads; note Done", "0c2 0r2"),
        ("wait until S1 receives PreVote; at 2s; crash S1", "0c2"),
        ("wait until any leads; crash S1", "0c2"),
        ("S1: timeout; wait 1s; crash leader; wait 1s; restart S1", "0cL 0rT"),
        ("S1: timeout; wait 1s; pause leader; resume S1; crash S1; restart S1", "0pL 0gT 0c2 0r2"),
    ] {
        assert_eq!(faults(steps), expected, "{steps}");
    }
}

#[test]
fn each_run_crashes_its_own_leader_under_the_names_and_title_of_the_text() {
    let steps = "title Failover; name S1 Berlin; wait until any leads; C1: write x 1; \
                 wait until C1 answers; crash leader; C1: write x 2";
    let experiment = read_experiment(experiment(steps).expect(steps).link()).expect(steps);
    assert_eq!(experiment.measure.key(), "failover");

    let mut crashed = Vec::new();
    for seed in experiment.seeds() {
        let link = experiment.run_link(0, seed).expect("a link");
        let run =
            splitbrain_scenario::link::decode(&link, catalog::PROTOCOLS).expect(&link).scenario;
        assert_eq!((&*run.story.title.en, run.names.get("S1")), ("Failover", Some("Berlin")));
        // The first write is over before the crash, as the steps say.
        let early = Scenario { until: run.faults[0].at, ..run.to_scenario() };
        let row = measurement(&early, &[Measure::Latency]).expect("a run").finish();
        assert!(row.get(Measure::Latency).is_some(), "{link}");
        crashed.push(run.faults[0].fault.clone());
    }
    crashed.dedup();
    assert!(crashed.len() > 1, "{crashed:?}");
}

#[test]
fn its_notes_name_nodes_and_accounts_as_the_text_does() {
    let text = "scenario commit\nname C1 Orders\nname Checking Wallet\n\
                C1: transfer 30 from Wallet to Savings";
    let link = repeat(Source { text, ..Source::default() }).expect(text).link;
    let notes = format!("{:?}", read_experiment(&link).expect(&link).notes());
    assert!(notes.contains("asks Orders to transfer $30 from Wallet to Savings"), "{notes}");
}

#[test]
fn a_step_of_one_run_is_refused_by_name() {
    for (steps, line, step) in [
        ("wait until any leads; crash S1; at 400ms; restart S1", 2, "wait until any leads"),
        ("wait until S1 receives PreVote; crash S1", 2, "wait until S1 receives"),
        ("S1: timeout; wait until S1 leads; wait 5ms; crash leader", 3, "wait until S1 leads"),
        ("wait 1s; drop message", 3, "drop message"),
        ("wait 1s; crash leader before it sends", 3, "crash leader before it sends"),
        ("wait 1s; leader: transfer leadership to S1", 3, "leader: transfer"),
        ("S1: timeout; wait 1s; crash leader; wait 2s; crash leader; restart S1", 7, "restart S1"),
    ] {
        let error = experiment(steps).expect_err(steps);
        let is_named = error.message.en.starts_with(&format!("An experiment can’t repeat “{step}"));
        assert!(is_named && error.line == line, "{steps}: {error}");
    }
}
