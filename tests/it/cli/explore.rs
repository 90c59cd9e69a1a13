//! `splitbrain explore` from outside.

use crate::cli::commands::{printed, refused, splitbrain};

/// The standard output of a search. The model is named apart from it, or on its first line.
fn of_model(arguments: &[&str]) -> String {
    let output = splitbrain(&[&["explore"], arguments].concat(), "");
    assert!(output.status.success(), "{output:?}");
    let [text, note] =
        [output.stdout, output.stderr].map(|it| String::from_utf8(it).expect("text"));
    let name = format!("searching the reference model {} ", arguments[0]);
    assert!(note.contains(&name) || text.starts_with(&name), "{note}{text}");
    text
}

/// The last lines of what is printed, from the counts on.
fn result(arguments: &[&str]) -> Vec<String> {
    let text = of_model(arguments);
    let lines = text.lines().skip_while(|line| !line.starts_with("distinct "));
    lines.map(str::to_string).collect()
}

#[test]
fn the_last_lines_are_the_counts_and_what_is_violated() {
    assert_eq!(result(&["2pc", "n=3"]), ["distinct 288 generated 1146 depth 11"]);
    let orbits = result(&["2pc", "n=4", "--symmetry", "--threads", "3"]);
    assert!(orbits[0].starts_with("distinct 166 generated "), "{orbits:?}");
    let broken = result(&["2pc", "n=3", "mutant=unprepare"]);
    assert_eq!(broken[1..], ["violated consistent in 9 steps"]);
    let text = of_model(&["2pc", "n=3", "mutant=unprepare", "--first"]);
    let first_step = "a run that violates consistent:\n   1  RM1 prepares\n";
    assert!(text.contains(first_step), "{text}");
    assert!(text.ends_with("violated consistent in 9 steps\n"), "{text}");
}

#[test]
fn a_run_that_goes_round_or_ends_too_early_is_a_violation() {
    let text = of_model(&["ping-pong", "max=1"]);
    let run = "a run that violates must-reach-max:\n   1  Ping(0) is lost\n";
    assert!(text.contains(run), "{text}");
    assert!(text.ends_with("depth 6\nviolated must-reach-max in 1 steps\n"), "{text}");
    assert_eq!(result(&["consensus", "values=3"]), ["distinct 4 generated 4 depth 2"]);
}

#[test]
fn a_limit_ends_it_with_what_is_known() {
    let text = of_model(&["2pc", "n=9", "--limit", "20000"]);
    assert!(text.contains("stopped at the limit of states with "), "{text}");
    assert!(text.contains(" states to go, within these bounds nothing found\n"), "{text}");
    assert!(!text.contains("holds consistent"), "{text}");
    let counts = result(&["2pc", "n=9", "--limit", "1000"]).remove(0);
    let distinct = counts.split(' ').nth(1).and_then(|number| number.parse::<u64>().ok());
    assert!(distinct.is_some_and(|distinct| (1_000..2_000).contains(&distinct)), "{counts}");
    let text = of_model(&["2pc", "n=14", "--memory", "1"]);
    assert!(text.contains("stopped at the limit of memory with "), "{text}");
}

#[test]
fn what_it_does_not_understand_it_says() {
    let complaint = refused(&["explore", "4pc"], "");
    assert!(complaint.starts_with("unknown model \"4pc\" (known: tcommit, 2pc"));
    assert_eq!(
        refused(&["explore", "2pc", "n=0"], ""),
        "n is \"0\", expected a number from 1 to 16"
    );
    assert_eq!(
        refused(&["explore", "2pc", "n"], ""),
        "invalid setting \"n\": expected KEY=VALUE, such as n=3"
    );
    assert_eq!(
        refused(&["explore", "single-copy", "--symmetry"], ""),
        "single-copy has no symmetric nodes, so --symmetry does not apply"
    );
    assert!(printed(&["explore"], "").starts_with("tcommit n=3\n2pc n=3 mutant="));
}

mod thorough {
    use super::*;

    #[test]
    fn with_check_the_exit_status_is_the_verdict() {
        for (arguments, status) in [
            ("2pc n=3", 0),
            ("2pc n=3 mutant=unprepare", 1),
            ("2pc n=3 mutant=unprepare --first", 1),
            ("tests/compat/cli/count.sb", 0),
            ("examples/scripts/ring.sb", 1),
            ("4pc", 2),
            ("paxos --budget luck=1", 2),
            // What was not searched has not passed.
            ("2pc n=9 --limit 100", 3),
            ("2pc n=3 --walks 5", 3),
        ] {
            let mut arguments: Vec<&str> =
                ["explore"].into_iter().chain(arguments.split(' ')).collect();
            let unchecked = splitbrain(&arguments, "").status.code();
            assert_eq!(unchecked, Some(i32::from(status == 2)), "{arguments:?}");
            arguments.push("--check");
            assert_eq!(splitbrain(&arguments, "").status.code(), Some(status), "{arguments:?}");
        }
    }

    /// These are the counts of a search that tries all permutations for every state.
    #[test]
    fn symmetry_leaves_one_state_of_each_orbit() {
        for (scenario, budget, counts) in [
            ("paxos?n=5&p=1&q=0-0-blue", "lose=1", "distinct 1216 generated 6185 depth 26"),
            (
                "paxos?n=4&p=1&q=0-0-blue",
                "crash=1,cut=1",
                "distinct 18530 generated 114995 depth 29",
            ),
        ] {
            let text = printed(&["explore", scenario, "--budget", budget, "--safety"], "");
            assert_eq!(text.lines().last(), Some(counts), "{text}");
        }
    }

    #[test]
    fn random_walks_are_told_by_options() {
        let text =
            printed(&["explore", "paxos", "ballots=3", "--walks", "50", "--steps", "90"], "");
        assert!(text.contains("stopped at the limit of walks"), "{text}");
        let payload =
            ["explore", "commit?n=2&alone=abort", "--budget", "timer=1", "--walks", "500"];
        assert!(printed(&payload, "").contains("\nviolated Atomicity in "));
    }
}
