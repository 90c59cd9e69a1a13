//! The tuner on Raft, against the landscape in `tests/oracles/tuner.json`.

use splitbrain_experiment::tuner::{Tuner, Winner};
use splitbrain_experiment_runs::{measure_batch, read_experiment};
use splitbrain_presentation::measures::Measure;

use crate::measure_oracles::{cases, number};

/// Returns the winning `spread`.
fn tune(goal: &str) -> (u64, Winner) {
    let settings = cases("tuner.json", "settings");
    let spreads: Vec<String> = settings.iter().map(|it| it["spread"].to_string()).collect();
    let link = format!(
        "raft?n=5&prevote=off&sticky=off&spread=20&q=none&f=0c6&until=10000&runs=100&vary=spread-{}\
         &measure=leader&goal={goal}",
        spreads.join("-")
    );
    let experiment = read_experiment(&link).expect("an experiment");
    let goal = experiment.goal.clone().expect("a goal");
    let mut tuner = Tuner::new(goal, experiment.grid(), experiment.seeds());
    while let Some(batch) = tuner.next_batch() {
        // Without `broken`, each run stops at its first leader.
        let rows = measure_batch(&experiment, &batch, &[Measure::Leader]);
        tuner.accept(&batch, rows.expect("valid runs"));
    }
    let winner = tuner.report().and_then(|report| report.winner.clone()).expect("a winner");
    (spreads[winner.setting].parse().expect("a number"), winner)
}

mod thorough {
    use super::*;

    #[test]
    fn the_least_mean_is_within_three_percent_of_the_best() {
        let (spread, winner) = tune("least-mean-leader");
        assert!(
            cases("tuner.json", "within_3_percent_of_best").contains(&spread.into()),
            "{spread}"
        );
        for (spread, confirmed) in [(spread, winner.found), (20, winner.present)] {
            let settings = cases("tuner.json", "settings");
            let oracle = settings.iter().find(|it| it["spread"] == spread).expect("the setting");
            let error =
                number(&oracle["sd"]) * (1.0 / 1000.0 + 1.0 / number(&oracle["runs"])).sqrt();
            let mean = confirmed.estimate.expect("runs").value / 1000.0;
            assert!((mean - number(&oracle["mean"])).abs() <= 4.0 * error, "{spread}: {mean} ms");
        }
    }

    #[test]
    fn the_least_p90_is_at_150_ms() {
        let (spread, winner) = tune("least-p90-leader");
        assert_eq!(spread, 150);
        assert!(winner.at_edge.is_empty() && winner.comparison.is_clear());
    }
}
