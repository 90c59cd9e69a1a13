//! The durability of the disk array: formulas and runs against `tests/oracles/durability.json`.

use serde_json::Value;
use splitbrain_base::lang::Lang;
use splitbrain_catalog as catalog;
use splitbrain_experiment_runs::read_experiment;
use splitbrain_presentation::measures::Measure;
use splitbrain_presentation::player::Moment;
use splitbrain_presentation::topics::durability::{ANNUAL_FAILURE_RATE, REPAIR_DAYS, Redundancy};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_scenario_testkit::{docs, runs};
use splitbrain_sim::fault::{Fault, TimedFault};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::scheduler::random::{Stream, draw, exponential, uniform};
use splitbrain_sim::time::Time;
use splitbrain_testkit::slow;

use crate::measure_oracles::{assert_mean, cases, number};
use crate::measures::row_of;

const FAST: &str = "q=none&rebuild=0&retry=1&net=f10&disk=f10.30000";

fn redundancy(case: &Value) -> Redundancy {
    Redundancy { k: number(&case["k"]) as u32, m: number(&case["m"]) as u32 }
}

fn assert_close(found: f64, expected: &Value) {
    assert!((found / number(expected) - 1.0).abs() < 1e-6, "{found}, expected {expected}");
}

fn assert_in_chapter(text: &str) {
    for lang in [Lang::En, Lang::Zh] {
        assert!(docs::page("erasure-codes", lang).contains(text), "not in {lang:?}: {text}");
    }
}

#[test]
fn the_formulas_match_the_oracle_and_the_chapter() {
    for case in cases("durability.json", "codes") {
        let stripe = redundancy(&case);
        let annual = stripe.annual_loss_by_windows(ANNUAL_FAILURE_RATE, REPAIR_DAYS);
        let years = stripe.mean_time_to_loss(1.0 / ANNUAL_FAILURE_RATE, REPAIR_DAYS / 365.0);
        let in_run = stripe.loss_within(2_000.0, 200.0, 3_000.0);
        assert_close(annual, &case["yearly_loss_by_windows"]);
        assert_close(years, &case["mean_years_to_loss"]);
        assert_close(in_run, &case["loss_within_run"]);
        let (Redundancy { k, m }, space) = (stripe, number(&case["space"]));
        assert_in_chapter(&format!(
            "| {k} + {m} | {space:.2} | {k} | {annual:.1e} | {years:.1e} | {:.1}% |",
            100.0 * in_run
        ));
    }
    // The example in the README of Backblaze's erasure-coding-durability.
    let published = Redundancy { k: 4, m: 2 }.annual_loss_by_windows(0.10, 1.0);
    assert_eq!(format!("{published:.3e}"), "1.500e-7");
    let unprotected = Redundancy { k: 3, m: 0 }.loss_within(2_000.0, 200.0, 500.0);
    assert!((unprotected - (1.0 - (-0.75_f64).exp())).abs() < 1e-12, "{unprotected}");
}

#[test]
fn an_experiment_states_the_prediction_only_where_the_model_applies() {
    let notes = |link: &str| -> String {
        let experiment = read_experiment(link).expect(link);
        experiment.notes().iter().map(|note| note.en.clone()).collect()
    };
    let story = catalog::experiment_story("disks.durability").expect("an experiment");
    let (link, faster) = (story.link(), story.variation_link().expect("a variation"));
    for (link, percents) in
        [(&link, ["80.1", "32.8", "8.06"]), (&faster, ["45.6", "4.40", "0.258"])]
    {
        for (m, percent) in (1..).zip(percents) {
            assert!(notes(link).contains(&format!("m={m}: {percent}% ")), "{}", notes(link));
        }
    }
    let replicas = notes("disks?code=replicas&until=3000&measure=lost&chaos=wipe-2000-200");
    assert!(replicas.contains("at once: 2.89% (MTTDL "), "{replicas}");
    assert_eq!(notes(&format!("{link}.pause-900-90")), "");
}

/// Whether two bits of a SECDED word are wrong at some scrub, when bits flip at random times.
fn has_double_error(scenario: &Scenario, flips_per_run: u64, scrubs: u64, seed: u64) -> bool {
    let (mut scenario, mut us) = (scenario.clone(), 0);
    let run_us = scenario.until.us();
    for nth in 0.. {
        us += exponential(draw(seed, Stream::Tool, 0, nth), run_us / flips_per_run);
        if us >= run_us {
            break;
        }
        let place = uniform(draw(seed, Stream::Tool, 1, nth), 0, 12) as u32;
        let fault = Fault::Rot { node: NodeId(1), place };
        scenario.faults.push(TimedFault { at: Time(us), fault });
    }
    let player = runs::finished(&scenario);
    (1..=scrubs).map(|nth| Time(run_us * nth / scrubs)).any(|time| {
        let stripe = player.disks().stripe(Moment { applied: player.events_until(time), time });
        stripe.expect("a stripe").shards[0].bits.iter().filter(|bit| bit.is_flipped).count() > 1
    })
}

#[test]
fn the_chapter_has_the_chance_of_an_unreadable_bit_during_a_rebuild() {
    for pair in cases("durability.json", "unreadable_bit_during_rebuild").chunks(2) {
        let [disks, size] = ["disks_read", "terabytes_each"].map(|key| number(&pair[0][key]));
        let cell = |case: &Value| {
            let p = -(-number(&case["errors_per_bit"]) * disks * size * 8e12).exp_m1();
            assert_close(p, &case["p"]);
            format!(" {:.1}% |", 100.0 * p)
        };
        assert_in_chapter(&format!("| {disks} × {size} TB |{}{}", cell(&pair[0]), cell(&pair[1])));
    }
}

mod thorough {
    use super::*;

    #[test]
    fn random_disk_failures_lose_data_as_often_as_the_markov_model_says() {
        for case in cases("durability.json", "codes") {
            let Redundancy { k, m } = redundancy(&case);
            let runs = slow::cases(if k < 10 { 400 } else { 100 });
            let link = format!(
                "disks?k={k}&m={m}&{FAST}&until=3000&runs={runs}&measure=lost&chaos=wipe-2000-200"
            );
            let experiment = read_experiment(&link).expect(&link);
            let is_lost = |seed| {
                let row = row_of(&experiment.scenario(0, seed), &[Measure::Lost]);
                assert!(row.violated.iter().all(|name| name == "Durable"), "{link}: seed {seed}");
                row.get(Measure::Lost).expect("a finished run") as f64
            };
            let lost: Vec<f64> = experiment.seeds().map(is_lost).collect();
            assert_mean(&lost, number(&case["loss_within_run"]), f64::INFINITY, &link);
        }
    }

    #[test]
    fn scrubbing_prevents_double_errors_as_the_formula_says() {
        for case in cases("durability.json", "scrubbing") {
            let [flips, scrubs] =
                ["flips_per_word_in_run", "scrubs_in_run"].map(|key| number(&case[key]) as u64);
            let link =
                format!("disks?code=replicas&m=0&{FAST}&until=1600&scrub={}", 1_600 / scrubs);
            let scenario = runs::open(&link);
            let failed =
                (0..slow::cases(300)).map(|seed| has_double_error(&scenario, flips, scrubs, seed));
            let expected = number(&case["p_two_bits_wrong_at_some_scrub"]);
            assert_mean(&failed.map(f64::from).collect::<Vec<_>>(), expected, f64::INFINITY, &link);
            assert_in_chapter(&format!("| {scrubs} | {:.0}% |", 100.0 * expected));
        }
    }
}
