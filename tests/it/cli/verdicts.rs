//! The model checker's verdicts on the designs in `tests/designs`, in every output.

use std::fs;
use std::path::Path;

use regex_lite::Regex;
use serde_json::Value;

use crate::cli::commands::{PROGRAM, isolated, output_of, printed, splitbrain};

const DESIGNS: &str = "tests/designs";

/// The exit status and the output of a command line, in which `@` stands for the designs' folder.
fn run(line: &str) -> (i32, String) {
    run_with_paths(line, &[])
}

/// As [`run`], with paths at the end of the line. They may contain spaces.
fn run_with_paths(line: &str, paths: &[&Path]) -> (i32, String) {
    let line = line.replace('@', &format!("{DESIGNS}/"));
    let output = output_of(isolated(PROGRAM).args(line.split(' ')).args(paths), b"");
    let text = [output.stdout, output.stderr].concat();
    (output.status.code().expect("a status"), String::from_utf8(text).expect("text"))
}

fn properties(line: &str) -> Vec<Value> {
    let (_, json) = run(&format!("explore {line} --json"));
    let report: Value = serde_json::from_str(&json).expect(&json);
    report["properties"].as_array().expect("a list").clone()
}

fn verdicts(line: &str) -> Vec<String> {
    let word = |it: &Value| it.get("reason").unwrap_or(&it["verdict"]).as_str().map(String::from);
    properties(line).iter().filter_map(word).collect()
}

#[test]
fn the_search_goes_on_after_a_violation() {
    let two = "@small/two-properties.sb";
    assert_eq!(verdicts(two), ["violated", "violated", "holds"]);
    let mut first = verdicts(&format!("{two} --first"));
    first.sort();
    assert_eq!(first, ["stopped-at-violation", "stopped-at-violation", "violated"]);
}

#[test]
fn a_pass_that_means_little_has_a_warning() {
    for (file, warning) in [
        ("no-requests", "has no \"ask\" line"),
        ("no-requests", "of Lock never ran"),
        ("no-search", "there is no \"search\" line"),
        ("disk-without-crash", "allows \"disk\", which could never happen"),
    ] {
        let (_, told) = run(&format!("check @small/{file}.sb"));
        assert!(
            told.lines().any(|it| it.starts_with("warning: ") && it.contains(warning)),
            "{told}"
        );
    }
}

#[test]
fn sometimes_needs_a_run_that_the_durations_allow() {
    let script = |wait: u32| {
        format!(
            "node A {{ let n = 0\n on start {{ start a; send Go() to B }}\n timer a(50) {{ n = 1 }} }}\n\
             node B {{ let n = 0\n on Go() {{ start b }}\n timer b({wait}) {{ n = 1 }} }}\n\
             sometimes \"B is first\": B.n > A.n\nsearch timer=2"
        )
    };
    assert!(printed(&["explore", "-", "--check"], &script(40)).contains("reached B is first in 2"));
    let never = splitbrain(&["explore", "-", "--check"], &script(60));
    assert_eq!(never.status.code(), Some(1));
    assert!(String::from_utf8_lossy(&never.stdout).contains("\nnever B is first\n"));
}

#[test]
fn a_forced_write_flushes_lazy_ones_only_if_the_script_assumes_it() {
    let file = format!("{DESIGNS}/small/lazy-before-forced.sb");
    let link = properties(&file)[0]["link"].as_str().map(String::from).expect("a link");
    assert_eq!(run(&format!("run {link} --check")).0, 1);
    assert_eq!(run(&format!("run {file} --check")).0, 0);
    let ordered = fs::read_to_string(file).expect("a script") + "writes ordered";
    assert!(printed(&["explore", "-", "--check"], &ordered).contains("holds the pointer"));
}

#[test]
fn a_claim_fails_when_the_search_no_longer_finds_its_bug() {
    let folder = tempfile::tempdir().expect("a folder");
    fs::copy(format!("{DESIGNS}/lease-margin.sb"), folder.path().join("lease.sb")).expect("a copy");
    let list = folder.path().join("claims.txt");
    for (claim, complaint) in [
        ("explore lease.sb --set fixed=true breaks one holder", "no violation in"),
        ("explore lease.sb holds", "one holder: violated after"),
        ("explore lease.sb breaks two holders", "there is no property"),
        ("explore lease.sb --set fixd=true holds", "fixed"),
        ("explore lease.sb --quick holds", "a line takes --set"),
        ("lease.sb --budget crash=1 holds", "need \"explore\""),
        ("explore missing.sb holds", "missing.sb"),
    ] {
        fs::write(&list, claim).expect("a list");
        let (status, told) = run_with_paths("check", &[&list]);
        let reason = told.lines().nth(1).unwrap_or_default();
        assert!(status == 1 && reason.contains(complaint), "{claim}: {told}");
    }
    fs::write(&list, "# nothing yet\r").expect("a list");
    let (status, told) = run_with_paths("check", &[&list]);
    assert!(status == 2 && told.contains("lists no run"), "{told}");
}

#[test]
fn run_takes_a_seed_and_constants() {
    assert_eq!(run("run paxos --seed 7"), run("run paxos?seed=7"));
    assert_ne!(run("run paxos --seed 7"), run("run paxos --seed 8"));
    assert_ne!(run("run @lease-margin.sb --set keep=50"), run("run @lease-margin.sb"));
    assert_eq!(run("run paxos --set fixed=true").0, 1);
}

#[test]
fn links_show_a_lasting_cut_and_a_flapping_goal() {
    for line in [
        "@edges/lasting-cut.sb --set stall=false --budget cut=1,heal=0,timer=2",
        "@edges/flapping.sb",
    ] {
        let results = properties(line);
        let goal = results.iter().find(|it| it["kind"] == "eventually").expect("a goal");
        let (status, told) = run(&format!("run {} --check", goal["link"].as_str().expect(line)));
        assert!(status == 1 && told.contains("violated: "), "{told}");
    }
}

mod thorough {
    use super::*;

    #[test]
    fn every_design_is_refuted_by_a_run_and_proved_once_fixed() {
        let files =
            fs::read_dir(DESIGNS).expect("the designs").map(|it| it.expect("a file").path());
        let files: Vec<_> =
            files.filter(|path| path.extension().is_some_and(|it| it == "sb")).collect();
        assert_eq!(files.len(), 11);
        for file in files {
            let file = file.to_str().expect("a path");
            let (status, told) = run(&format!("check {file} --set fixed=true"));
            assert_eq!(status, 0, "{told}");
            assert!(told.contains(": holds with") && told.contains("holds: checked"), "{told}");
            assert_eq!(run(&format!("check {file}")).0, 1, "{file}");
            let results = properties(file);
            let is_refuted = |it: &&Value| it["verdict"] == "violated" && it["kind"] != "sometimes";
            assert!(results.iter().any(|it| is_refuted(&it)), "{file}: {results:?}");
            for result in results.iter().filter(is_refuted) {
                let (status, told) =
                    run(&format!("run {} --check", result["link"].as_str().expect(file)));
                let name = result["name"].as_str().expect("a name");
                assert!(
                    status == 1 && told.contains(&format!("violated: {name}")),
                    "{file}: {told}"
                );
            }
        }
    }

    #[test]
    fn verdicts_at_the_edges_of_the_model_are_right() {
        check_rows(&format!("{DESIGNS}/edges"));
    }

    #[test]
    fn explanations_name_the_deciding_step_and_no_false_cause() {
        check_rows("tests/explanations");
    }

    /// Each row has a file, arguments, the allowed exit statuses and a pattern for the output. A
    /// pattern that begins with `!` must not match.
    fn check_rows(folder: &str) {
        let rows = fs::read_to_string(format!("{folder}/expected.tsv")).unwrap();
        let mut wrong = String::new();
        for row in rows.lines() {
            let [file, line, statuses, pattern] = row.split('\t').collect::<Vec<_>>()[..] else {
                panic!("{row}")
            };
            let (status, told) =
                run(&line.replace("{}", &format!("{folder}/{file}")).replace('\'', ""));
            let forbidden = pattern.strip_prefix('!');
            let is_found = Regex::new(forbidden.unwrap_or(pattern)).unwrap().is_match(&told);
            if !statuses.contains(&status.to_string()) || is_found == forbidden.is_some() {
                wrong += &format!("{row}: {status}\n{told}\n");
            }
        }
        assert!(wrong.is_empty(), "{wrong}");
    }

    #[test]
    fn a_bare_protocol_gets_a_complete_search_with_timers() {
        for protocol in splitbrain::catalog::PROTOCOLS {
            let (status, told) = run(&format!("explore {}", protocol.id));
            assert_eq!(status, 0, "{told}");
            assert!(told.lines().any(|line| line.starts_with("holds ")), "{told}");
            assert!(!told.contains("limit of") && !told.contains("warning: no "), "{told}");
        }
    }

    #[test]
    fn each_default_search_catches_a_rule_that_is_off() {
        // A script has no rules of the protocol's own.
        for protocol in splitbrain::catalog::PROTOCOLS.iter().filter(|it| it.id != "own") {
            let exploration = splitbrain::protocols::listing::exploration(protocol.id);
            let rule = exploration.and_then(|exploration| exploration.broken_by);
            let rule = rule.unwrap_or_else(|| panic!("{} needs `explore.broken_by`", protocol.id));
            let (status, told) = run(&format!("explore {} {rule} --first --check", protocol.id));
            assert!(status == 1 && told.contains("\nviolated "), "{told}");
        }
    }

    #[test]
    fn designs_from_bug_reports_break_and_hold_once_fixed() {
        let files: Vec<_> = fs::read_dir(format!("{DESIGNS}/reports")).expect("a folder").collect();
        assert_eq!(files.len(), 10);
        for file in files {
            let name = file.expect("a file").file_name().into_string().expect("a name");
            let (status, told) = run(&format!("check @reports/{name}"));
            assert!(status == 1 && told.contains(" ms  ") && told.contains("Violated"), "{told}");
            let (status, told) = run(&format!("check @reports/{name} --set fixed=true"));
            assert_eq!(status, 0, "{told}");
        }
    }

    #[test]
    fn the_claims_of_the_list_of_designs_hold() {
        let (status, told) = run("check @claims.txt");
        assert!(status == 0 && told.ends_with(" 0 not as expected\n"), "{told}");
    }

    #[test]
    fn only_the_selected_property_gets_a_verdict() {
        let paxos = "paxos?adopt=ignore&q=2-0-blue.3-1-green --budget lose=0 --property validity";
        let (status, told) = run(&format!("explore {paxos} --check"));
        assert!(status == 0 && told.contains("\nholds Validity\n"), "{told}");
        assert!(told.contains("\nnot checked Agreement\n") && !told.contains("holds Agreement"));
        assert_eq!(
            verdicts("@s3-lock.sb --property progress"),
            ["not-selected", "not-selected", "violated"]
        );
        assert_eq!(verdicts("@s3-lock.sb --safety"), ["holds", "holds", "not-selected"]);
    }

    #[test]
    fn progress_that_stays_open_is_said_and_fails_only_if_it_is_required() {
        assert_eq!(verdicts("paxos --budget lose=1").pop().as_deref(), Some("holds"));
        let open = "commit --budget lose=1,timer=1 --limit 4000";
        assert_eq!(verdicts(open).pop().as_deref(), Some("brief-search"));
        assert_eq!(run(&format!("explore {open} --check")).0, 0);
        assert_eq!(run(&format!("explore {open} --check --liveness")).0, 3);
    }

    #[test]
    fn what_is_not_checked_passes_in_no_output() {
        let folder = tempfile::tempdir().expect("a folder");
        let report = folder.path().join("report.xml");
        let junit = |line: &str| {
            let (status, _) = run_with_paths(&format!("check {line} --junit"), &[&report]);
            (status, fs::read_to_string(&report).expect("a report"))
        };
        let (status, xml) = junit("@small/last-write-wins.sb");
        assert!(status == 1 && xml.contains("<error") && !xml.contains("<system-out"), "{xml}");
        let (status, xml) = junit("@small/no-search.sb");
        assert!(status == 1 && xml.contains("<error") && xml.contains("<skipped"), "{xml}");
        assert!(junit("@small/no-search.sb --budget lose=0").1.contains("<failure"));
        assert_eq!(run("explore @small/last-write-wins.sb --check").0, 3);
        assert_eq!(run("explore @swim-restart.sb --set fixed=true --walks 3 --check").0, 3);
        let (_, json) = run("check @lease-margin.sb --set fixed=true --limit 2 --json");
        let suite: Value = serde_json::from_str(&json).expect(&json);
        assert_eq!(suite["checks"][0]["verdict"], "not-checked");
        assert_eq!(suite["checks"][0]["reason"], "state-limit");
    }

    #[test]
    fn the_guide_shows_its_files_and_what_its_commands_print() {
        const FOLDER: &str = "examples/design";
        let link = Regex::new("'1\\.[^']*'").expect("a pattern");
        let file = |name: &str| fs::read_to_string(format!("{FOLDER}/{name}")).expect(name);
        for name in ["withdraw.sb", "orders.sb"] {
            let (status, told) = run(&format!("check {FOLDER}/{name}"));
            assert!(status == 1 && told.contains(": violated with "), "{told}");
        }
        for page in ["docs/model-checking.md", "docs/zh/model-checking.md"] {
            let guide = fs::read_to_string(page).expect(page);
            assert!(guide.split_whitespace().count() <= 1_500, "{page} is too long for a tutorial");
            let parts = guide.split("```sb\n").skip(1).filter_map(|rest| rest.split("```").next());
            assert_eq!(Vec::from_iter(parts).join("\n"), file("lease.sb"));
            assert!(guide.contains(&file("claims.txt")));
            let blocks: Vec<&str> = guide.split("$ splitbrain ").skip(1).collect();
            assert_eq!(blocks.len(), 3);
            for block in blocks {
                let (line, rest) = block.split_once('\n').expect("a command");
                let mut command = isolated(PROGRAM);
                command.args(line.replace('\'', "").split(' '));
                command.current_dir(FOLDER);
                let told = String::from_utf8(output_of(&mut command, b"").stdout).expect("text");
                // A line with only an ellipsis stands for steps that are left out.
                let shown = rest.split("```").next().expect("an output").split("    …\n");
                let pattern = Vec::from_iter(shown.map(regex_lite::escape)).join("(?s:.*)");
                let told = link.replace(&told, "'…'");
                assert!(
                    Regex::new(&format!("^{pattern}$")).unwrap().is_match(&told),
                    "{line}: {told}"
                );
            }
        }
    }

    #[test]
    fn a_stand_in_is_named_and_never_answers_a_program() {
        assert!(run("explore lock").1.contains("checks its reference model lease-drift"));
        assert!(run("explore lock --json --time 1").1.contains(r#""bounds":"#));
        assert!(run("explore pbft quorum=2 --first").1.contains("violated"));
    }

    #[test]
    fn the_ring_depends_on_clocks_only_if_a_node_may_restart() {
        let ring = "explore ring?n=1&r=1&v=1&keys=4&until=20&q=5-1-join --safety --check --budget";
        assert_eq!(run(&format!("{ring} lose=1")).0, 0);
        let (status, told) = run(&format!("{ring} crash=1"));
        assert!(status != 0 && !told.contains("\nholds "), "{told}");
    }

    #[test]
    fn runs_with_any_number_of_choices_replay_from_their_links() {
        let (_, told) = run("explore @edges/many-choices.sb");
        assert!(!told.contains("not checked"), "{told}");
        let links = Regex::new(r"own\?[^'\s]+").unwrap();
        let runs: Vec<_> =
            links.find_iter(&told).map(|it| printed(&["run", it.as_str()], "")).collect();
        let [invariant, goal, _example] = &runs[..] else { panic!("{told}") };
        assert!(
            [invariant, goal].iter().all(|run| run.contains("Dial.right = 30")),
            "{invariant}{goal}"
        );
    }
}
