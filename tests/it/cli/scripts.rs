//! Protocols of one's own on the command line: files that end with `.sb`.

use std::fs;
use std::path::Path;

use regex_lite::Regex;
use splitbrain::script::LANGUAGE_VERSION;
use splitbrain_testkit::snapshot::assert_snapshot;

use crate::cli::commands::{printed, refused, splitbrain};

const RING: &str = "examples/scripts/ring.sb";

#[test]
fn an_error_has_its_file_and_its_place() {
    let text = "node A {\n  on start { x = 1 }\n}\n";
    let complaint = refused(&["run", "-"], text);
    assert_eq!(
        complaint,
        "standard input:2:14: undefined variable \"x\": declare it with \"let x = …\""
    );
    assert!(refused(&["run", "nowhere.sb"], "").starts_with("nowhere.sb: "));
}

/// Whether a script passes `check` with at most 1,000 states, and what is printed.
fn checked(name: &str, text: &str) -> (bool, String) {
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    fs::write(&path, text).expect("written");
    let output = splitbrain(&["check", &path.to_string_lossy(), "--limit", "1000"], "");
    (output.status.success(), String::from_utf8(output.stdout).expect("text"))
}

#[test]
fn a_search_that_stops_at_its_limit_is_no_pass() {
    let text = "node A * 4 { let n = 0\n every t(100..200) { n += 1 } }\n\
                always \"small\": A[0].n < 90\nsearch timer=100";
    let (passes, told) = checked("limit.sb", text);
    assert!(!passes && told.contains("limit.sb:3: small\n    not checked"), "{told}");
    assert!(checked("limit.sb", &text.replace("timer=100", "timer=2")).0);
}

#[test]
fn a_search_says_that_no_timer_ended() {
    let timer = "every t(50) { }";
    for (part, budget, is_said) in
        [(timer, "crash=1", true), (timer, "timer=1", false), ("", "", false)]
    {
        let text = format!("node A {{ {part} }}\nalways \"x\": true\nsearch {budget}");
        for told in [printed(&["explore", "-"], &text), checked("timer.sb", &text).1] {
            assert_eq!(told.contains("no timer fired"), is_said, "{text}: {told}");
        }
    }
}

#[test]
fn a_property_that_only_a_missing_clock_breaks_is_not_violated() {
    let (passes, told) = checked("none.sb", "node A { }\nalways \"x\": A.clock >= 0\nsearch");
    assert!(!passes && told.contains("does not advance clocks"), "{told}");
    assert!(!told.contains("violated"), "{told}");
}

#[test]
fn the_goal_that_is_missed_is_blamed() {
    for missed in ["false", "answers.size == 1"] {
        let text = format!("node A {{ }}\neventually \"yes\": true\neventually \"no\": {missed}");
        let (passes, told) = checked("goals.sb", &text);
        assert!(
            !passes && told.contains("goals.sb:3: no\n    still false when the run ends"),
            "{told}"
        );
    }
}

#[test]
fn a_request_comes_as_late_as_a_violation_needs_it_and_no_later_than_time_allows() {
    let text = "node A { let bad = false, short = false\n on start { start long }\n\
                on request { start quick; short = true }\n timer quick(10) { short = false }\n\
                timer long(100) { bad = short } }\nask A\nalways \"ok\": !A.bad\nsearch timer=3";
    let (_, told) = checked("late.sb", text);
    assert!(told.contains("2 steps: splitbrain run"), "{told}");
    let never = "node A { let n = 0, bad = false\n every quick(10) { n += 1 }\n\
                 every long(100) { bad = n == 1 } }\nalways \"ok\": !A.bad\nsearch timer=2";
    let (passes, told) = checked("late.sb", never);
    assert!(passes && told.contains("that the timing allows"), "{told}");
}

#[test]
fn a_violation_in_the_first_state_is_not_blamed_on_timers() {
    let found = printed(&["explore", "-"], "node A { }\nalways \"ok\": false");
    assert!(
        found.contains("violated in the initial state") && !found.contains("timed run"),
        "{found}"
    );
}

/// Each example with a change, and the steps in which the search that it asks for breaks it.
const VERDICTS: &[(&str, (&str, &str), Option<u32>)] = &[
    ("clocks", ("", ""), None),
    ("queue", ("", ""), Some(15)),
    ("queue", ("once = false", "once = true"), None),
    ("raft", ("", ""), None),
    ("register", (", C2 read at 60, C1 write 2 at 70, C2 read at 130", "\nsearch"), None),
    ("ring", ("", ""), Some(3)),
    ("ring", ("numbered = false", "numbered = true"), None),
    ("saga", ("", ""), Some(11)),
    ("saga", ("remembers = false", "remembers = true"), None),
    ("snapshot", ("", ""), None),
    ("snapshot", ("ordered = true", "ordered = false"), Some(8)),
];

/// A run that changes while its script does not needs a new [`LANGUAGE_VERSION`].
#[test]
fn examples_have_their_golden_runs() {
    assert!(printed(&["--version"], "").contains(&format!("language {LANGUAGE_VERSION}")));
    for file in fs::read_dir("examples/scripts").expect("the examples") {
        let script = file.expect("a file").path();
        let name = script.file_stem().expect("a name").to_string_lossy();
        assert!(VERDICTS.iter().any(|(known, ..)| *known == name), "{name} has no verdict");
        let run = printed(&["run", &script.to_string_lossy()], "");
        assert_snapshot(format!("tests/golden/scripts/{name}.txt"), &run);
    }
}

#[test]
fn of_a_storm_of_messages_only_a_sample_is_drawn() {
    let sends = "send M() to nodes\n".repeat(3);
    let text = &format!("node A * 20 {{ on start {{ {sends} }}\n on M() {{}} }}");
    let picture = printed(&["render", "-", "--at", "3", "--view", "cluster"], text);

    // 1,200 are in flight. Those that are drawn are circles of radius 3.5 in one path.
    let dot = Regex::new(r"M[\d. -]+(a3\.5 3\.5 0 1 0 -?7 0){2}z").expect("a pattern");
    let dots = picture.split("<path").map(|path| dot.find_iter(path).count());
    assert_eq!(dots.max(), Some(200));

    // Each of the 20 nodes has seven groups; a message has none.
    assert!(picture.matches("<g").count() < 7 * 20 + 30);
}

#[test]
fn an_exercise_passes_once_it_is_solved() {
    let exercise = |handler: &str| {
        format!(
            "node Client {{ let heard = false; on start {{ send Hello() to Server }}\n\
             on Welcome() {{ {handler} }} }}\nnode Server {{ on Hello() {{ reply Welcome() }} }}\n\
             exercise \"Listen.\"\nsearch lose=1\neventually \"C hears from S\": Client.heard\n"
        )
    };
    let (passes, told) = checked("solved.sb", &exercise("heard = true"));
    assert!(passes, "{told}");
    assert!(!checked("unsolved.sb", &exercise("")).0);
}

mod thorough {
    use super::*;

    #[test]
    fn examples_hold_and_break_in_the_search_that_they_ask_for() {
        for (name, (old, new), steps) in VERDICTS {
            let text = fs::read_to_string(format!("examples/scripts/{name}.sb")).expect(name);
            assert!(text.contains(old), "{name} has no {old}");
            let told = printed(&["explore", "-"], &text.replacen(old, new, 1));
            let is_right = match steps {
                Some(steps) => told.ends_with(&format!(" in {steps} steps\n")),
                None if *name == "clocks" => {
                    told.contains("not checked The script runs") && !told.contains("violated")
                }
                None => told.contains("holds The script runs") && !told.contains("violated"),
            };
            assert!(is_right, "{name} with {new}: {told}");
        }
    }

    #[test]
    fn a_script_is_run_searched_and_linked_like_a_scenario() {
        let run = printed(&["run", RING, "--until", "100"], "");
        assert!(run.contains("→ N2 #1 Token [1, N1]"), "{run}");
        let text = fs::read_to_string(RING).expect("a script");
        assert_eq!(printed(&["run", "-", "--until", "100"], &text), run);
        let link = printed(&["link", "encode", RING], "");
        assert_eq!(printed(&["run", link.trim(), "--until", "100"], ""), run);
        let found = printed(&["explore", RING, "--budget", "timer=3,lose=1"], "");
        assert!(found.contains("violated no node accepts a stale token in 3 steps"));
    }

    #[test]
    fn a_search_says_that_clocks_stood_still() {
        for (first, condition, is_said) in
            [("clock", "true", true), ("0", "A.clock < 900", true), ("0", "true", false)]
        {
            let text = format!(
                "node A {{ on start {{ note {first} }} }}\nalways \"x\": {condition}\nsearch"
            );
            for told in [printed(&["explore", "-"], &text), checked("clock.sb", &text).1] {
                assert_eq!(told.contains("does not advance clocks"), is_said, "{text}: {told}");
            }
        }
        assert!(
            printed(&["explore", "lock", "--budget", "", "--limit", "10"], "")
                .contains("does not advance clocks")
        );
    }

    #[test]
    fn a_script_that_waits_for_its_clock_is_not_proved() {
        let told = printed(&["explore", "crates/protocols/tests/scripts/truetime.sb"], "");
        assert!(told.contains("not checked External consistency"), "{told}");
        assert!(told.contains("reliable links") && !told.contains("violated"), "{told}");
    }
}
