//! The runs of experiments: settings, load and random faults, and the scheduling of batches.

use std::collections::BTreeSet;

use splitbrain_catalog::{self as catalog, PROTOCOLS, own_scripts};
use splitbrain_experiment::link::with_pairs;
use splitbrain_experiment::sweep::Sweep;
use splitbrain_experiment::table::Batch;
use splitbrain_experiment::valid::ValidExperiment;
use splitbrain_experiment_runs::{read_experiment, run_batch};
use splitbrain_presentation::measures::Measure;
use splitbrain_scenario::link::faults::print_fault;
use splitbrain_scenario::link::{self, PAYLOAD_BYTES_MAX, syntax};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::fault::Fault;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;

use crate::experiment_links::{read, refusal};

const ECHO: &str = "const clients = 2, latency = 5
node Client * clients {
  on request(word) { send Ping(word) to Server }
  on Pong(word) { answer word }
}
node Server { on Ping(word) { reply Pong(word) } }
ask C1 \"blue\"
";

fn scripted(text: &str, pairs: &str) -> String {
    with_pairs(&own_scripts::scenario(text).expect("a script"), pairs, PROTOCOLS).expect("a link")
}

fn faults(scenario: &Scenario) -> String {
    scenario.faults.iter().map(print_fault).collect::<Vec<_>>().join(".")
}

fn requests(scenario: &Scenario) -> String {
    scenario.requests.iter().map(syntax::print_request).collect::<Vec<_>>().join(".")
}

fn of_settings(text: &str, show: fn(&Scenario) -> String) -> Vec<String> {
    let experiment = read(text);
    (0..experiment.settings().len()).map(|it| show(&experiment.scenario(it, 1))).collect()
}

fn assert_links_open_their_runs(experiment: &ValidExperiment, seed: u64) {
    for setting in 0..experiment.settings().len() {
        let payload = experiment.run_link(setting, seed).expect("a link");
        let decoded = link::decode(&payload, PROTOCOLS).expect("an ordinary link");
        assert_eq!(decoded.scenario, experiment.scenario(setting, seed), "{payload}");
    }
}

#[test]
fn every_protocol_answers_a_load() {
    for info in PROTOCOLS {
        let experiment = read(&format!("{}?until=2000&runs=1&load=200-50", info.id));
        assert_links_open_their_runs(&experiment, 1);
        let scenario = experiment.scenario(0, 1);
        let of_load = scenario.requests.iter().filter(|it| it.at.us().is_multiple_of(200_000));
        assert!(of_load.count() >= 9, "{}: {}", info.id, requests(&scenario));
        let rows = run_batch(&experiment, &Batch { setting: 0, seeds: 1..2 }).expect("rows");
        assert_eq!(rows[0].violated, [""; 0], "{}", info.id);
        assert_eq!(rows[0].get(Measure::Answered), Some(1_000_000), "{}", info.id);
    }
}

#[test]
fn a_load_takes_turns_and_writes_each_value_once() {
    let load = |text: &str| requests(&read(text).scenario(0, 1));
    assert_eq!(load("raft?until=230&load=50-100"), "50-0-wx1.100-1-wx2.150-0-wx3.200-1-wx4");
    assert_eq!(
        load("register?until=170&q=7-1-wx2&load=50-100"),
        "7-1-wx2.50-0-wx1.100-1-wx3.150-0-wx4"
    );
    // The sample request to C2 is gone before any setting needs that client.
    assert_eq!(load("register?until=170&vary=clients-1-3&load=50-0"), "50-0-rx.100-0-rx.150-0-rx");
    let scenario = read("register?until=101000&load=50-30").scenario(0, 1);
    let writes = scenario.requests.iter().filter(|it| it.word.as_str() != "rx").count();
    // 600 are expected, with a standard deviation of 20.5.
    assert_eq!(scenario.requests.len(), 2_000);
    assert!((518..=682).contains(&writes), "{writes}");
}

#[test]
fn a_script_gets_the_requests_that_it_understands() {
    let words = |text: &str| -> BTreeSet<String> {
        let scenario = read(&scripted(text, "until=2000&load=100")).scenario(0, 1);
        let of_load = scenario.requests.iter().filter(|request| request.at > Time::ZERO);
        of_load.map(|request| request.word.to_string()).collect()
    };
    assert_eq!(words(ECHO), (1..=18).map(|it| format!("v{it}")).collect());
    assert_eq!(words(&ECHO.replace("\"blue\"", "1")), (2..=19).map(|it| it.to_string()).collect());
    let picky = ECHO.replace("send Ping(word) to Server", "if word == \"blue\" { answer word }");
    assert_eq!(words(&picky), [String::from("blue")].into());
    assert!(refusal(&scripted("node A { let x = 0 }", "load=50")).contains("no node here takes"));
}

#[test]
fn each_node_gets_its_own_named_requests() {
    let text = "node A { on request put(key in ['x', 'y'], n: number) { }\n on request flush { } }
        node B { on request accumulates(n: number) { } }
        node C { on request(record) 'Produce {record}' { } }";
    let experiment = read(&scripted(text, "until=4000&runs=1&load=20"));
    assert_links_open_their_runs(&experiment, 1);
    let requests = experiment.scenario(0, 1).requests;
    let words = |node| requests.iter().filter(move |it| it.node == NodeId(node)).map(|it| it.word);
    let stems = |node| -> BTreeSet<String> {
        words(node).map(|word| word.as_str().trim_end_matches(char::is_numeric).into()).collect()
    };
    assert_eq!(stems(0), ["flush", "putx", "puty"].map(String::from).into());
    assert_eq!(stems(1), [String::from("accumulates")].into());
    assert_eq!((requests.len(), words(2).collect::<BTreeSet<_>>().len()), (180, 60));
}

#[test]
fn faults_and_requests_follow_their_nodes() {
    let text = "raft?q=9-2-timeout&f=5c3.6x2-4.7d0-3-1&vary=clients-1-3&measure=messages";
    assert_eq!(of_settings(text, faults), ["5c2.6x1-3.7d0-2-1", "5c4.6x3-5.7d0-4-1"]);
    assert_eq!(of_settings(text, requests), ["9-1-timeout", "9-3-timeout"]);
    // It is the spare node that joins, whatever its name is.
    assert_eq!(
        of_settings("ring?vary=n-2-8&measure=moved", requests),
        ["1000-2-join", "1000-8-join"]
    );
    assert_eq!(of_settings("raft?f=0c6&vary=n-5-7", faults), ["0c6", "0c6"]);
    assert!(
        refusal("raft?n=5&f=0c6&vary=n-3-5").starts_with("with n=3: there is no S5, which f=0c6")
    );
}

#[test]
fn constants_of_a_script_are_varied_by_name() {
    let text = scripted(ECHO, "f=5c2&q=1-0-red&vary=clients-1-4.const~latency-9");
    assert_eq!(of_settings(&text, faults), ["5c1", "5c4"]);
    assert_eq!(of_settings(&text, requests), ["1-0-red", "1-0-red"]);
    let first_line = |it: &Scenario| own_scripts::text(it).lines().take(1).collect();
    assert_eq!(of_settings(&text, first_line)[1], "const clients = 4, latency = 9");
    assert_links_open_their_runs(&read(&text), 5);
    assert!(refusal(&scripted(ECHO, "vary=latency-1-2")).contains("const~latency"));
    assert!(refusal(&scripted(ECHO, "vary=clients-1-true")).contains("with clients=true"));
    assert_eq!(read(&scripted(ECHO, "vary=net~latency-1-2")).settings().len(), 2);
}

#[test]
fn latency_and_loss_apply_to_all_links() {
    let text = "raft?ln=0-2-f1000.0-3-e0-500-l900000&vary=latency-22.loss-50000&measure=messages";
    let payload = read(text).run_link(0, 1).expect("a link");
    let links = "net=u16000-28000&loss=50000&ln=0-2-f2000-l50000.0-3-e0-1000-l900000";
    assert!(payload.contains(links), "{payload}");
}

#[test]
fn sides_are_settings_and_say_what_does_not_apply() {
    let experiment = read("raft?beside=raft-n-5.vr&vary=prevote-on-off&measure=messages");
    assert_eq!(experiment.grid().sides, ["raft n=3", "raft n=5", "vr"]);
    assert!(
        experiment.notes().iter().any(|it| it.en.starts_with("vr has no parameter \"prevote\""))
    );
    assert_links_open_their_runs(&experiment, 2);
}

#[test]
fn each_seed_has_its_own_ring() {
    assert!(read("ring?measure=peak").run_link(0, 42).expect("a link").contains("salt=42&"));
    assert!(read("ring?vary=salt-7-8").run_link(0, 42).expect("a link").contains("salt=7&"));
}

/// Whether the node is down at a time, by its faults alone.
fn is_down(scenario: &Scenario, node: NodeId, at: Time) -> bool {
    let before = scenario.faults.iter().take_while(|timed| timed.at <= at);
    before.fold(false, |is_down, timed| match timed.fault {
        Fault::Crash { node: it } if it == node => true,
        Fault::Restart { node: it } | Fault::RestartDiskLost { node: it } if it == node => false,
        _ => is_down,
    })
}

#[test]
fn servers_are_down_for_their_share_of_the_time_from_the_start() {
    const SEEDS: u64 = 2_000;
    // Crashes and lost disks are independent, so a server is up for 0.75 × 0.75 of the time.
    for (chaos, share) in [("crash-300-100", 0.25), ("crash-300-100.wipe-600-200", 0.4375)] {
        let experiment = read(&format!("raft?n=1&q=none&until=1000&chaos={chaos}"));
        let scenarios: Vec<Scenario> =
            (0..SEEDS).map(|seed| experiment.scenario(0, seed)).collect();
        for at in [0, 100, 999].map(Time::from_ms) {
            let down = scenarios.iter().filter(|it| is_down(it, NodeId(2), at)).count();
            let error = f64::sqrt(share * (1.0 - share) / SEEDS as f64);
            assert!(
                (down as f64 / SEEDS as f64 - share).abs() < 4.0 * error,
                "{chaos} {at}: {down}"
            );
        }
        assert!(
            scenarios.iter().all(|it| !faults(it).contains("c0") && !faults(it).contains("c1"))
        );
    }
}

#[test]
fn a_further_server_leaves_the_faults_of_the_others_alone() {
    let experiment = read("raft?vary=n-3-5&chaos=crash-900-90.cut-5000-90");
    let [few, many] = [0, 1].map(|setting| experiment.scenario(setting, 9).faults);
    assert!(few.len() > 50 && many.len() > few.len());
    assert!(few.iter().all(|timed| many.contains(timed)));
}

#[test]
fn random_faults_respect_the_scenario_and_end_when_everything_heals() {
    let experiment = read("raft?until=3000&f=100c2&chaos=crash-200-50.partition-300-50.heal-2000");
    for scenario in (0..50).map(|seed| experiment.scenario(0, seed)) {
        assert!(
            faults(&scenario).ends_with(".2000a")
                && is_down(&scenario, NodeId(2), Time::from_ms(1_999))
        );
    }
    let shifted = read("raft?f=100c2.130r2&chaos=shift-50");
    let times =
        |seed| shifted.scenario(0, seed).faults.iter().map(|it| it.at.us()).collect::<Vec<_>>();
    let firsts: BTreeSet<u64> = (0..50).map(|seed| times(seed)[0]).collect();
    assert!(firsts.len() > 45 && firsts.iter().all(|us| (100_000..=150_000).contains(us)));
    assert_eq!(times(7)[1] - times(7)[0], 30_000);
}

#[test]
fn the_table_shows_a_gapless_prefix_whatever_the_order_of_batches() {
    let experiment = read("register?runs=7&vary=n-1-3&until=150");
    let rows = |batch: &Batch| run_batch(&experiment, batch).expect("rows");
    let (mut in_order, mut reversed) = (Sweep::new(&experiment), Sweep::new(&experiment));
    let batches: Vec<Batch> = std::iter::from_fn(|| reversed.next_batch_of(2)).collect();
    for batch in batches[1..].iter().rev() {
        reversed.accept(batch, rows(batch));
    }
    assert_eq!([0, 1].map(|it| reversed.table().rows(it).len()), [0, 7]);
    let mut resumed = Sweep::resume(&experiment, reversed.into_table());
    for sweep in [&mut in_order, &mut resumed] {
        assert!(!sweep.is_done());
        while let Some(batch) = sweep.next_batch() {
            sweep.accept(&batch, rows(&batch));
        }
        assert!(sweep.is_done());
    }
    assert_eq!(in_order.table(), resumed.table());
}

mod thorough {
    use super::*;

    #[test]
    fn every_story_can_be_an_experiment_with_every_kind_of_chaos() {
        let chaos = "crash-9000-900.pause-9000-900.wipe-9000-900.partition-9000-900.shift-5";
        for entry in catalog::entries() {
            let text = format!("{}?runs=1&vary=loss-0-1000&measure=broken&chaos={chaos}", entry.id);
            match read_experiment(&text) {
                Ok(experiment) => assert_links_open_their_runs(&experiment, 3),
                // Clusters of hundreds of nodes have too many faults.
                Err(error) => assert!(error.to_string().contains("limit is"), "{text}: {error}"),
            }
        }
    }

    #[test]
    fn the_longest_accepted_experiment_fits_into_a_link_for_every_seed() {
        let link =
            |seconds: u64| format!("raft?until={seconds}000&load=100&chaos=crash-500-5.cut-900-9");
        let seconds: Vec<u64> = (1..200).collect();
        let longest = seconds.partition_point(|it| read_experiment(&link(*it)).is_ok());
        let experiment = read(&link(longest as u64));
        let bytes = (0..20).map(|seed| experiment.run_link(0, seed).expect("a link").len());
        assert!(bytes.max() > Some(PAYLOAD_BYTES_MAX * 2 / 3), "the limit is too cautious");
    }
}
