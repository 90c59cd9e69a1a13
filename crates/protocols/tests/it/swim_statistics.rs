//! SWIM against formulas and against an independent simulation, a Python program that shares no
//! code with this one. Both use periods of 1 s with random phases, latencies of 8 to 14 ms and no
//! reconnecting. Details of an implementation move the figures, so times may differ by 20% and
//! false positives by a factor of two, or by four standard errors if that is more.

use splitbrain_protocols::swim::{Body, Finding, Note, Spread, Swim};
use splitbrain_sim::protocol::{Goal, NodeId};
use splitbrain_sim::recording::run::Run;
use splitbrain_sim::time::Time;

use crate::swim::{run, slow, started, time_of};

/// When the plain scenario crashes N1.
const CRASH: Time = Time::from_ms(2_000);

/// A mean of the independent simulation, and its standard error.
type Expected = (f64, f64);

fn mean(values: &[f64]) -> f64 {
    values.iter().sum::<f64>() / values.len() as f64
}

/// Four standard errors of the difference between the mean of `ours` runs and that of `theirs`.
fn noise((_, error): Expected, theirs: u64, ours: usize) -> f64 {
    4.0 * error * (1.0 + theirs as f64 / ours as f64).sqrt()
}

fn until_all_know(keys: &str) -> Run<Swim> {
    let mut run = started(&format!("{keys}&rejoin=off&until=90000"));
    while run.goal() != Goal::Reached {
        assert!(run.step(|_, _, _, _| {}), "{keys}");
    }
    run
}

/// In periods: from the crash to the first suspicion, from there until half and until all have
/// heard, and from the crash until all have declared. It is read from the nodes' own notes.
fn detection(run: &Run<Swim>, nodes: usize) -> [f64; 4] {
    let (trace, mut has_heard, mut heard) = (run.trace(), vec![false; nodes], Vec::new());
    for (event, note) in &trace.notes {
        let node = trace.events[*event as usize].node.expect("a node");
        let is_news = matches!(note, Note::Suspects(NodeId(0)) | Note::Hears(NodeId(0), _));
        if is_news && !std::mem::replace(&mut has_heard[node.index()], true) {
            heard.push(trace.time(*event));
        }
    }
    let (first, half, all) = (heard[0], heard[(nodes - 2) / 2], heard[nodes - 2]);
    assert_eq!(time_of(run, Spread::OneSuspects), Some(first));
    assert_eq!(time_of(run, Spread::AllSuspect), Some(all));
    [first.since(CRASH), half.since(first), all.since(first), run.latest().now().since(CRASH)]
        .map(|us| us as f64 / 1e6)
}

/// The figures of a minute with 32 nodes.
struct Minute {
    probes: f64,
    failed_probes: f64,
    messages: f64,
    /// The false positives, except those about the slow nodes.
    declared_dead: f64,
}

fn minute(keys: &str, slow: &[u16]) -> Minute {
    let run = run(&format!("n=32&rejoin=off&until=60000&{keys}"));
    let trace = run.trace();
    let messages = trace.messages.iter().map(|sent| sent.message.body);
    let is_about_healthy = |finding| match finding {
        Finding::FalsePositive { member, .. } => !slow.contains(&member.0),
        _ => false,
    };
    Minute {
        probes: messages.filter(|it| matches!(it, Body::Ping { origin: None, .. })).count() as f64,
        failed_probes: trace.notes.iter().filter(|it| matches!(it.1, Note::ProbeFails(_))).count()
            as f64,
        messages: trace.messages.len() as f64,
        declared_dead: trace.observations.iter().filter(|it| is_about_healthy(it.1.finding)).count()
            as f64,
    }
}

/// Compares the share of failed probes, the messages per probe and the false positives.
fn assert_accuracy(keys: &str, slow: &[u16], (share, per_probe, dead): (f64, f64, Expected)) {
    let minutes: Vec<Minute> =
        (1..=4).map(|seed| minute(&format!("{keys}&seed={seed}"), slow)).collect();
    let total = |figure: fn(&Minute) -> f64| minutes.iter().map(figure).sum::<f64>();
    let probes = total(|it| it.probes);
    let failed = total(|it| it.failed_probes) / probes;
    let error = (share * (1.0 - share) / probes).sqrt();
    assert!((failed - share).abs() <= 4.0 * error, "{keys}: {failed} of the probes fail");
    let messages = total(|it| it.messages) / probes;
    assert!((messages / per_probe - 1.0).abs() <= 0.05, "{keys}: {messages} messages per probe");
    let found = total(|it| it.declared_dead) / minutes.len() as f64;
    let is_noise = (found - dead.0).abs() <= noise(dead, 40, minutes.len());
    assert!(is_noise || (0.5..=2.0).contains(&(found / dead.0)), "{keys}: {found} declared dead");
}

mod thorough {
    use super::*;

    #[test]
    fn a_crash_becomes_known_as_fast_as_in_the_independent_simulation() {
        // Nodes, runs here and there, and the means in the order of `detection`.
        let cases: [(usize, u64, u64, [Expected; 4]); 3] = [
            (10, 100, 400, [(2.015, 0.047), (0.62, 0.015), (1.509, 0.023), (6.924, 0.049)]),
            (100, 15, 200, [(1.838, 0.056), (2.124, 0.023), (3.781, 0.03), (12.55, 0.059)]),
            (1_000, 2, 40, [(2.18, 0.169), (3.635, 0.045), (5.724, 0.064), (18.603, 0.168)]),
        ];
        for (nodes, runs, their_runs, expected) in cases {
            let of_seed = |seed| until_all_know(&format!("n={nodes}&lifeguard=off&seed={seed}"));
            let rows: Vec<[f64; 4]> =
                (1..=runs).map(|seed| detection(&of_seed(seed), nodes)).collect();
            for (column, expected) in expected.into_iter().enumerate() {
                let found = mean(&rows.iter().map(|row| row[column]).collect::<Vec<_>>());
                let allowed = noise(expected, their_runs, rows.len()).max(0.2 * expected.0);
                assert!((found - expected.0).abs() <= allowed, "{nodes} nodes, {column}: {found}");
            }
        }
    }

    #[test]
    fn lifeguard_does_not_delay_the_news_of_a_real_crash() {
        for (lifeguard, expected) in [("off", (9.927, 0.071)), ("on", (9.921, 0.069))] {
            let of_seed = |seed| until_all_know(&format!("n=32&lifeguard={lifeguard}&seed={seed}"));
            let times: Vec<f64> = (1..=20).map(|seed| detection(&of_seed(seed), 32)[3]).collect();
            let found = mean(&times);
            assert!((found - expected.0).abs() <= noise(expected, 200, 20), "{lifeguard}: {found}");
        }
    }

    /// A probe takes two messages directly, and four through each relay.
    #[test]
    fn under_loss_probes_fail_by_the_formula_and_suspicion_saves_most_of_their_targets() {
        for (relays, suspect, per_probe, dead) in [
            (0, "on", 1.931, (124.375, 0.631)),
            (1, "on", 2.589, (34.575, 1.814)),
            (3, "on", 3.919, (0.425, 0.101)),
            (3, "off", 3.907, (13.9, 0.501)),
        ] {
            let share = (1.0 - 0.9_f64.powi(2)) * (1.0 - 0.9_f64.powi(4)).powi(relays);
            let keys =
                format!("lifeguard=off&relays={relays}&suspect={suspect}&loss=100000&f=none");
            assert_accuracy(&keys, &[], (share, per_probe, dead));
        }
    }

    #[test]
    fn lifeguard_keeps_two_slow_nodes_from_declaring_healthy_ones_dead() {
        let keys = |lifeguard| format!("lifeguard={lifeguard}&f={}", slow(32, &[1, 2]));
        assert_accuracy(&keys("off"), &[1, 2], (0.1234, 3.502, (35.85, 0.991)));
        assert_accuracy(&keys("on"), &[1, 2], (0.0658, 3.032, (0.025, 0.025)));
    }
}
