//! `sweep` and `merge`, thresholds in `check`, and other commands with an experiment's link.

mod answers;

use std::fs;

use serde_json::Value;
use tempfile::TempDir;

use crate::cli::commands::{printed, refused, splitbrain};

const LINK: &str = "raft?n=3&q=none&until=600&runs=11&vary=spread-5-150&measure=leader";
const SCRIPT: &str = "const limit = 3
node A { let n = 0
  on request { n += 1; answer n } }
always \"=2+2\": A.n < limit
";

fn path(folder: &TempDir, name: &str, text: &str) -> String {
    let path = folder.path().join(name);
    fs::write(&path, text).expect("written");
    path.to_string_lossy().into_owned()
}

fn json(arguments: &[&str]) -> Value {
    serde_json::from_str(&printed(&[arguments, &["--json"]].concat(), "")).expect("JSON")
}

#[test]
fn each_row_links_to_its_run_and_the_summary_is_that_of_the_rows() {
    let csv = printed(&["sweep", LINK, "--csv", "-"], "");
    let lines: Vec<Vec<&str>> = csv.lines().map(|line| line.split(',').collect()).collect();
    assert_eq!(lines[0][..4], ["protocol", "spread", "seed", "leader_ms"]);
    assert_eq!((lines.len(), lines[0].last()), (23, Some(&"link")));
    for cells in lines[1..].iter().step_by(3) {
        let timeline = printed(&["run", cells[cells.len() - 1]], "");
        let elected = timeline.split_once("* becomes leader").and_then(|(before, _)| {
            let mut lines = before.lines().rev();
            lines.find_map(|line| line.split_whitespace().next()?.parse::<f64>().ok())
        });
        assert_eq!(elected, cells[3].parse().ok(), "{cells:?}");
    }
    let summary = json(&["sweep", LINK]);
    for (setting, rows) in lines[1..].chunks(11).enumerate() {
        let mut times: Vec<f64> =
            rows.iter().map(|it| it[3].parse().unwrap_or(f64::INFINITY)).collect();
        times.sort_by(f64::total_cmp);
        let (setting, unfinished) =
            (&summary["settings"][setting], times.iter().filter(|it| it.is_infinite()));
        assert_eq!(setting["statistics"]["median"]["value"], Value::from(times[5]));
        assert_eq!(setting["unfinished"]["runs"], unfinished.count());
    }
    assert_ne!(summary["settings"][0]["unfinished"]["runs"], 0);
}

#[test]
fn a_script_file_takes_keys_and_its_text_stays_text() {
    let folder = TempDir::new().expect("a folder");
    let script = path(&folder, "count.sb", SCRIPT);
    let link = format!("{script}?until=500&runs=2&load=100&vary=limit-3-9&measure=broken");
    let file = path(&folder, "runs.csv", "");
    assert!(printed(&["sweep", &link, "--csv", &file], "").contains("First violation (limit=3"));
    let csv = fs::read_to_string(file).expect("a CSV file");
    let has_formula = csv.lines().map(|line| line.contains(",'=2+2,"));
    assert_eq!(has_formula.collect::<Vec<_>>(), [false, true, true, false, false], "{csv}");
    let link = format!("{script}?until=500&runs=2&load=100");
    assert_eq!(json(&["sweep", &link])["settings"][0]["broken"]["runs"], 2);
    assert_eq!(json(&["sweep", &link, "--set", "limit=9"])["settings"][0]["broken"]["runs"], 0);
}

#[test]
fn a_threshold_passes_only_if_its_interval_confirms_it() {
    let folder = TempDir::new().expect("a folder");
    path(&folder, "count.sb", SCRIPT);
    let read = "register?clients=1&q=1-0-rx&until=99&runs=30";
    let lines = [
        (format!("{read} median latency below 30 and answered above 50%"), "holds", None),
        (format!("{read} p99 latency below 90"), "not-checked", Some("not-confirmed")),
        (format!("{read}&vary=latency-11-22 median latency below 30"), "violated", None),
        (format!("{read}&f=0c1.0c2 median latency above 5"), "violated", None),
        (format!("{read} median leader below 30"), "not-checked", Some("invalid")),
        (format!("{read} median latncy below 30"), "not-checked", Some("invalid")),
        (format!("{read} breaks progress"), "not-checked", Some("invalid")),
        ("count.sb?until=500&runs=2&load=100 holds".into(), "violated", None),
        ("count.sb?until=500&runs=2&load=100 --set limit=9 holds".into(), "holds", None),
    ];
    let list: Vec<&str> = lines.iter().map(|(line, ..)| line.as_str()).collect();
    let output = splitbrain(&["check", &path(&folder, "list.txt", &list.join("\n")), "--json"], "");
    assert_eq!(output.status.code(), Some(1));
    let report: Value = serde_json::from_slice(&output.stdout).expect("JSON");
    for (index, (_, verdict, reason)) in lines.iter().enumerate() {
        let check = &report["checks"][index];
        let found = (check["verdict"].as_str(), check["reason"].as_str());
        assert_eq!(found, (Some(*verdict), *reason), "{check}");
    }
    let status = |line: &str| splitbrain(&["check", "-"], line).status.code();
    assert_eq!((status(list[0]), status(list[1])), (Some(0), Some(1)));
}

#[test]
fn commands_for_one_run_point_to_sweep() {
    for command in [&["run"][..], &["explore"], &["export", "mermaid"], &["link", "decode"]] {
        assert!(refused(&[command, &[LINK]].concat(), "").contains("use splitbrain sweep"));
    }
    let sealed = printed(&["link", "encode", LINK], "");
    assert_eq!(json(&["sweep", LINK])["link"], sealed.trim());
    let folder = TempDir::new().expect("a folder");
    let text = format!("[a](https://example.org/#{}) [b](./#raft?runs=0)", sealed.trim());
    let output = splitbrain(&["check-links", &path(&folder, "page.md", &text)], "");
    assert!(String::from_utf8_lossy(&output.stdout).ends_with("2 links, 1 broken\n"));
}

#[test]
fn the_example_workflow_is_within_the_limits() {
    let workflow = include_str!("../../../examples/workflows/sweep.yml");
    let link = workflow.lines().find_map(|line| line.trim().strip_prefix("EXPERIMENT: "));
    assert!(printed(&["link", "encode", link.expect("a link")], "").contains("&runs=10000&"));
}

mod thorough {
    use super::*;

    #[test]
    fn the_output_is_the_same_for_any_number_of_threads() {
        let link = "register?until=500&runs=60&vary=n-1-3&load=50-30&chaos=crash-300-50";
        for format in [&[][..], &["--json"], &["--csv", "-"]] {
            let with =
                |threads| printed(&[&["sweep", link, "--threads", threads], format].concat(), "");
            assert_eq!(with("1"), with("7"));
        }
    }

    #[test]
    fn merged_shards_are_the_whole_sweep() {
        let folder = TempDir::new().expect("a folder");
        let shard = |name: &str, link: &str, shard: &str| {
            path(&folder, name, &printed(&["sweep", link, "--shard", shard], ""))
        };
        let [one, two, three] = ["1", "2", "3"].map(|it| shard(it, LINK, &format!("{it}/3")));
        for format in [&[][..], &["--json"], &["--csv", "-"]] {
            let merged = printed(&[&["merge", &three, &one, &two], format].concat(), "");
            assert_eq!(merged, printed(&[&["sweep", LINK], format].concat(), ""));
        }
        let text = fs::read_to_string(&three).expect("a shard");
        let mut short: Value = serde_json::from_str(&text).expect("JSON");
        short["rows"][1].as_array_mut().expect("rows").pop();
        for (last, cause) in [
            (one.clone(), "are both shard 1"),
            (shard("seed", &format!("{LINK}&seed=2"), "3/3"), "another experiment"),
            (shard("count", LINK, "3/4"), "is one of 4 shards"),
            (path(&folder, "old", &text.replace("engine 3", "engine 2")), "is from version"),
            (path(&folder, "cut", &text[..text.len() / 2]), "not the complete output"),
            (path(&folder, "short", &short.to_string()), "is damaged"),
        ] {
            let message = refused(&["merge", &one, &two, &last], "");
            assert!(message.contains(cause), "{message}");
        }
        assert_eq!(refused(&["merge", &two], ""), "2 of 3 shards missing: 1, 3");
        for bad in ["0/3", "4/3", "1", "1/0"] {
            assert_eq!(splitbrain(&["sweep", LINK, "--shard", bad], "").status.code(), Some(1));
        }
    }

    #[test]
    fn a_goal_is_tuned_and_confirmed_on_fresh_seeds() {
        let link =
            "register?clients=1&n=1&q=1-0-rx&until=99&runs=5&vary=latency-9-2&goal=mean-latency";
        let winner = &json(&["sweep", link])["tuner"]["winner"];
        assert_eq!((&winner["label"], &winner["runs"]), (&"latency=2".into(), &1_000.into()));
        assert!(winner["first_seed"].as_u64() > Some(100), "{winner}");
        assert!(
            winner["found"]["estimate"]["high"].as_f64()
                < winner["current"]["estimate"]["low"].as_f64()
        );
    }
}
