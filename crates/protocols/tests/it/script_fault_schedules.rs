//! Every script that states a fault model, under generated schedules within it and under load.
//! `SCRIPTS` names other files to test, separated by spaces. They are read when the test runs.

use std::fs;
use std::path::{Path, PathBuf};

use splitbrain_presentation::verdict::run_verdict::{Gap, RunVerdict};
use splitbrain_presentation::verdict::settling::EndState;
use splitbrain_scenario_testkit::runs::{finished, grown, link_of, open, violated_in};
use splitbrain_scenario_testkit::schedules::count;
use splitbrain_scenario_testkit::schedules::scripts::Script;
use splitbrain_testkit::repo_path;
use splitbrain_testkit::slow::first_seed;

const USUAL: u64 = 300;
/// A script's test stops after this many failures.
const FAILURES_MAX: usize = 2;
/// The first schedules are also replayed from their links.
const REPLAYED: u64 = 3;
const REQUESTS: u64 = 200;

fn files_below(path: &Path) -> Vec<PathBuf> {
    match fs::read_dir(path) {
        Ok(entries) => entries.flat_map(|entry| files_below(&entry.unwrap().path())).collect(),
        Err(_) => Vec::from_iter(path.extension().filter(|it| *it == "sb").map(|_| path.into())),
    }
}

fn scripts() -> Vec<(String, Script)> {
    let read = |path: PathBuf| {
        let text = fs::read_to_string(&path).unwrap_or_else(|e| panic!("{}: {e}", path.display()));
        Some((path.display().to_string(), Script::read(&text)?))
    };
    if let Ok(paths) = std::env::var("SCRIPTS") {
        let named =
            |path| read(repo_path(path)).unwrap_or_else(|| panic!("{path} has no tolerate"));
        return paths.split_whitespace().map(named).collect();
    }
    let folders = ["crates/protocols/src/own", "crates/protocols/tests/scripts"].map(repo_path);
    let files = folders.iter().flat_map(|folder| files_below(folder));
    let scripts: Vec<_> = files.filter_map(read).collect();
    assert!(!scripts.is_empty());
    scripts
}

#[test]
fn the_schedules_notice_a_broken_rule_and_a_false_claim() {
    let rows = [
        ("truetime", "waits = true", "waits = false", "External consistency"),
        ("truetime", "clock epsilon", "clock", "External consistency"),
        ("broadcast", "network reliable", "tolerate lose", "stall"),
        ("bank", "tolerate crash", "tolerate down", "stall"),
    ];
    for (name, old, new, failure) in rows {
        let path = repo_path(format!("crates/protocols/tests/scripts/{name}.sb"));
        let script = Script::read(&fs::read_to_string(path).unwrap().replace(old, new)).unwrap();
        let fails = |seed| script.play(seed).1.failure.is_some_and(|it| it.name.contains(failure));
        assert!((0..USUAL).any(fails), "{name} with {new}");
    }
}

mod thorough {
    use super::*;

    #[test]
    fn scripts_are_safe_and_make_progress_within_their_fault_models() {
        let mut failures = Vec::new();
        for (path, script) in scripts() {
            let (before, mut schedules, mut faults) = (failures.len(), 0, 0);
            for nth in 0..count(USUAL) {
                let seed = first_seed() + nth;
                let (scenario, verdict) = script.play(seed);
                schedules += 1;
                faults += scenario.faults.len();
                if nth < REPLAYED {
                    let link = link_of(&scenario);
                    assert_eq!(finished(&open(&link)).trace_hash(), verdict.trace_hash, "{link}");
                }
                if let Some(failure) = verdict.failure {
                    let link = link_of(&script.shrink_failure(scenario, &failure));
                    failures.push(format!("{path}: schedule {seed}: {}: {link}", failure.name));
                }
                if failures.len() == before + FAILURES_MAX {
                    break;
                }
            }
            let failed = failures.len() - before;
            println!("{path}: {schedules} schedules, {faults} faults, {failed} failures");
        }
        assert!(failures.is_empty(), "\n{}", failures.join("\n"));
    }

    #[test]
    fn scripts_serve_200_requests_within_their_limits() {
        let mut failures = Vec::new();
        for (path, script) in scripts() {
            // A run does not grow for as long as a slow script needs to work off its queue.
            let mut scenario = script.under_load(REQUESTS, 100);
            let (mut player, mut end) = grown(&scenario);
            if end == EndState::Limit && !player.progress().is_full {
                scenario = script.under_load(REQUESTS, 500);
                (player, end) = grown(&scenario);
            }
            let (violated, unknown) = (
                violated_in(&*player),
                Vec::from_iter(
                    RunVerdict::of_run(&*player).with_gap(Gap::Unknown).map(|it| it.text().en),
                ),
            );
            if end != EndState::Settled || !violated.is_empty() || !unknown.is_empty() {
                let link = link_of(&scenario);
                failures
                    .push(format!("{path}: {end:?}, violated {violated:?}, {unknown:?}: {link}"));
            }
        }
        assert!(failures.is_empty(), "\n{}", failures.join("\n"));
    }
}
