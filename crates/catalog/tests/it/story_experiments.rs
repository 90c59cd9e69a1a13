//! The numbers in the stories' experiments and in their chapter are those that the runs give.

use splitbrain_base::lang::Lang;
use splitbrain_catalog as catalog;
use splitbrain_experiment::tuner::Tuner;
use splitbrain_experiment::valid::ValidExperiment;
use splitbrain_experiment_runs::{measure_batch, read_experiment};
use splitbrain_presentation::measures::Measure;
use splitbrain_scenario::gallery::ExperimentStory;
use splitbrain_scenario_testkit::{docs, runs};

use crate::measure_oracles::{assert_mean, cases, number};
use crate::measures::row_of;

fn story(id: &str) -> &'static ExperimentStory {
    catalog::experiment_story(id).expect(id)
}

fn read(link: &str) -> ValidExperiment {
    read_experiment(link).unwrap_or_else(|error| panic!("{link}: {error}"))
}

fn variation(id: &str) -> ValidExperiment {
    read(&story(id).variation_link().expect(id))
}

/// For each setting, the sorted values as readers see them. An unfinished run is infinite.
fn samples(experiment: &ValidExperiment) -> Vec<Vec<f64>> {
    let measure = experiment.measure;
    let of_setting = |setting| {
        let value = |seed| {
            let mut scenario = experiment.scenario(setting, seed);
            // Uptime depends only on the faults, so silent servers give the same value sooner.
            if measure == Measure::Majority {
                scenario.requests.clear();
                runs::set(&mut scenario, "election", "60000");
                runs::set(&mut scenario, "heartbeat", "60000");
            }
            let value = row_of(&scenario, &[measure]).get(measure);
            value.map_or(f64::INFINITY, |value| value as f64 / measure.unit().scale() as f64)
        };
        let mut values: Vec<f64> = experiment.seeds().map(value).collect();
        values.sort_by(f64::total_cmp);
        values
    };
    (0..experiment.settings().len()).map(of_setting).collect()
}

fn quantile(sorted: &[f64], percent: usize) -> f64 {
    sorted[(sorted.len() * percent).div_ceil(100) - 1]
}

fn mean(values: &[f64]) -> f64 {
    values.iter().sum::<f64>() / values.len() as f64
}

fn assert_in_chapter(text: &str) {
    for lang in [Lang::En, Lang::Zh] {
        let page = docs::page("many-runs", lang).replace(" 毫秒", " ms").replace("&amp;", "&");
        assert!(page.contains(text), "the chapter lacks this in {lang:?}:\n{text}");
    }
}

/// The chapter has a table of these quantiles, with a row for each setting.
fn assert_table(labels: &[&str], samples: &[Vec<f64>], percents: &[usize]) {
    let row = |(label, sorted): (&&str, &Vec<f64>)| {
        let cells =
            percents.iter().map(|percent| format!(" {:.0} ms |", quantile(sorted, *percent)));
        format!("| {label} |{}\n", cells.collect::<String>())
    };
    assert_in_chapter(&labels.iter().zip(samples).map(row).collect::<String>());
}

#[test]
fn every_experiment_can_run() {
    for story in catalog::experiment_stories() {
        assert!(catalog::entry(story.story).is_some(), "{}", story.story);
        for link in [story.link()].into_iter().chain(story.variation_link()) {
            assert!(!read(&link).settings().is_empty());
        }
    }
}

/// The randomization range that the tuner finds.
fn best_range(experiment: &ValidExperiment) -> u64 {
    let goal = experiment.goal.clone().expect("a goal");
    let mut tuner = Tuner::new(goal, experiment.grid(), experiment.seeds());
    while let Some(batch) = tuner.next_batch() {
        let rows = measure_batch(experiment, &batch, &[Measure::Leader]);
        tuner.accept(&batch, rows.expect("valid scenarios"));
    }
    let winner = tuner.report().and_then(|report| report.winner.as_ref()).expect("a winner");
    runs::number(&experiment.scenario(winner.setting, 1), "spread")
}

mod thorough {
    use super::*;

    #[test]
    fn a_narrow_range_splits_votes_and_a_wide_one_is_slow() {
        let four_up = samples(&read(&story("raft.election").link()));
        assert_table(&["150–170 ms", "150–250 ms", "150–600 ms"], &four_up, &[50, 90, 99]);
        // With the narrow range, only a split vote makes an election take longer than 300 ms.
        assert!(quantile(&four_up[0], 50) > 300.0);
        assert!(quantile(&four_up[2], 50) > quantile(&four_up[1], 50));
        let three_up = samples(&variation("raft.election"));
        assert!(
            three_up
                .iter()
                .zip(&four_up)
                .all(|(three, four)| quantile(three, 90) > quantile(four, 90))
        );
    }

    #[test]
    fn only_quorums_that_need_not_overlap_read_stale_values() {
        let experiment = variation("register.tail");
        for (setting, stale) in experiment.settings().iter().zip(samples(&experiment)) {
            let (r, w) = (setting.values[0] + 1, setting.values[1] + 1);
            assert_eq!(mean(&stale) == 0.0, r + w > 3, "{}", setting.label);
            assert!(r + w > 2 || (0.22..0.28).contains(&mean(&stale)), "{}", mean(&stale));
        }
    }

    #[test]
    fn the_best_range_is_ten_to_fourteen_latencies() {
        assert_eq!(best_range(&read(&story("raft.tuning").link())), 150);
        let slow = best_range(&variation("raft.tuning"));
        assert!((10 * 22..=14 * 22).contains(&slow), "{slow}");
    }

    #[test]
    fn the_last_replica_makes_the_tail() {
        let story = story("register.tail");
        let reads = samples(&read(&story.link()));
        assert_table(&["1", "5", "8", "9"], &reads, &[50, 99]);
        let [_, five, eight, nine] = [0, 1, 2, 3].map(|setting| quantile(&reads[setting], 99));
        for text in [story.finding.en, story.finding.zh] {
            assert!(
                [five, nine].iter().all(|ms| text.contains(&format!(" {ms:.0} "))),
                "{five} {nine}"
            );
        }
        assert!(nine - eight > nine / 4.0, "{eight} {nine}");
    }

    #[test]
    fn majority_uptime_under_random_crashes_is_binomial() {
        let story = story("raft.availability");
        let findings = [story.finding, story.variation.expect("a variation").finding];
        let experiments = [read(&story.link()), variation(story.story)];
        for ((experiment, finding), up) in experiments.iter().zip(findings).zip([0.9, 0.4]) {
            let mut formula = cases("closed_forms.json", "availability");
            formula.retain(|case| case["up"] == up && case["n"] != 1);
            let percent = |case: &serde_json::Value| 100.0 * number(&case["available"]);
            let cells: String =
                formula.iter().map(|case| format!(" {:.1}% |", percent(case))).collect();
            assert_in_chapter(&format!("| {:.0}% |{cells}", 100.0 * up));
            for (setting, values) in samples(experiment).iter().enumerate() {
                let n = runs::number(&experiment.scenario(setting, 1), "n");
                let case = formula.iter().find(|case| case["n"] == n).expect("a case");
                assert_mean(values, percent(case), f64::INFINITY, experiment.link());
                let said = format!("{:.0}%", mean(values));
                assert!(
                    finding.en.contains(&said) && finding.zh.contains(&said),
                    "{}",
                    mean(values)
                );
            }
        }
    }

    #[test]
    fn five_servers_have_no_leader_for_a_tenth_of_the_time() {
        let link = story("raft.availability").link().replace("n-3-5", "n-5");
        let link = link.replace("runs=500", "runs=40").replace("=majority", "=leaderless");
        let share = mean(&samples(&read(&link))[0]) / 5_000.0;
        assert!((0.08..0.13).contains(&share), "{share}");
    }
}
