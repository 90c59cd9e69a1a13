//! A fault that hits nothing is told, and a crash before sending stays one.

use crate::cli::commands::{in_folder, printed};

/// C1 crashes before it sends Commit.
const UNSENT: &str = "commit?n=2&q=0-0-t1a2b30&f=26074ud0-1-2.26074ud0-2-2.26074uc0";
/// The experiment that version 0.9.0 has made of it.
const SHARED: &str = "commit?c=2T.1CVEH8K&n=2&until=10000&q=0-0-t1a2b30\
    &f=26074ud0-1-2.26074ud0-2-2.26074uc0&runs=2&measure=recovery&e=3";

fn check(file: &str, text: &str, options: &str) -> (i32, String) {
    let (status, told, _) =
        in_folder(&format!("check {file}{options}"), &[(file, text.as_bytes())]);
    (status, told)
}

#[test]
fn a_drop_and_a_delay_without_a_message_are_named_and_fail_strict() {
    let list = "paxos?q=0-0-blue&f=300d0-2-9.310l0-3-9-20000&until=400 holds";
    assert_eq!(check("no-effect.txt", list, " --strict").0, 1);
    let (status, told) = check("no-effect.txt", list, "");
    assert_eq!(status, 0);
    assert!(told.contains("drop message 9 on P1 → A1 at 300 ms; delay message 9"), "{told}");
    assert!(check("no-effect.txt", list, " --json").1.contains(r#""warning":"unused-fault""#));
}

#[test]
fn every_kind_fails_strict_exactly_when_it_changes_nothing() {
    let text = |steps: &str| {
        format!("scenario paxos until=300\nP1: propose blue\n{}", steps.replace("; ", "\n"))
    };
    for steps in [
        "crash A1",
        "crash A1; restart A1",
        "pause A1; resume A1",
        "partition A1",
        "cut P1 A1; heal P1 A1",
        "cut_one_way P1 A1; heal_cuts",
        "drop Accept to A1",
        "corrupt Accept to A1",
        "drift_clock A1 1500",
        "slow_node A1 5ms",
        "slow_link P1 A1 5ms",
        "crash A1; heal_everything",
        "drop every Prepare to A1; wait 20ms; heal_everything",
        "twin A1 P2",
    ] {
        let link = printed(&["link", "encode", "-"], &text(steps));
        let (status, told) = check("runs.txt", &format!("{} holds", link.trim()), " --strict");
        assert_eq!(status, 0, "{steps}: {told}");

        // The last fault, once more.
        let (_, faults) = link.split_once("f=").expect("faults");
        let faults = faults.split('&').next().expect("faults");
        let last = faults.rsplit('.').next().expect("a fault");
        let twice = format!("paxos?q=0-0-blue&until=300&f={faults}.{last} holds");
        let (status, told) = check("runs.txt", &twice, " --strict");
        assert!(status == 1 && told.contains("has no effect"), "{steps}: {told}");
    }
}

#[test]
fn a_text_is_warned_at_its_line_and_with_its_names() {
    let text = "scenario paxos f=5r2\nname A1 Oslo\nP1: propose blue\nheal_everything\n";
    let (status, told) = check("a.scenario", text, " --strict");
    assert_eq!(status, 1);
    assert!(
        told.contains("a.scenario: this hits nothing, and has no effect: restart Oslo"),
        "{told}"
    );
    assert!(told.contains("a.scenario:4: this hits nothing"), "{told}");

    // Chance takes some of these messages before the step does.
    let lossy = "scenario raft loss=300000\ndrop every message to S3\nC1: write x = 1\nwait 2s";
    let (status, told) = check("a.scenario", lossy, " --strict");
    assert_eq!(status, 0, "{told}");
}

#[test]
fn a_fault_that_acts_on_one_side_of_a_comparison_counts() {
    let (_, told) = check("runs.txt", &format!("{UNSENT}&beside=threephase holds"), "");
    assert!(!told.contains("no effect"), "{told}");
}

#[test]
fn a_crash_before_sending_is_aimed_again_after_an_option_and_told_after_a_key() {
    for options in [["--seed", "2"], ["--set", "seed=3"], ["--set", "net=f20000"]] {
        let told = printed(&[&["run", UNSENT, "--explain"], &options[..]].concat(), "");
        assert!(told.contains("crashes before it sends Commit"), "{options:?}: {told}");
    }
    let (_, told) = check("runs.txt", &format!("{UNSENT}&net=f20000 holds"), "");
    assert!(told.contains("has no effect: drop message 2 on C1 → R1"), "{told}");
}

#[test]
fn an_experiment_refuses_a_crash_before_sending_and_takes_others() {
    let sealed = printed(&["link", "encode", UNSENT], "");
    for link in [UNSENT, sealed.trim(), &format!("{UNSENT}&seed=2")] {
        let (status, told, _) = in_folder(&format!("sweep {link}&runs=2"), &[]);
        assert!(status != 0 && told.contains("can’t repeat the crash before"), "{link}: {told}");
    }
    for link in ["commit?n=2&f=26074uc0", "threephase.survives?seed=2", SHARED] {
        let link = if link == SHARED { link.to_string() } else { format!("{link}&runs=2") };
        let (status, told, _) = in_folder(&format!("sweep {link}"), &[]);
        assert_eq!(status, 0, "{link}: {told}");
    }
}

#[test]
fn check_links_warns_of_a_links_own_faults_and_not_of_its_storys() {
    for (link, is_warned) in [("paxos?f=5r2", true), ("vr.amnesia?vectors=on", false)] {
        let block = format!("```splitbrain\n{link}\n```\n");
        let (status, told, _) = in_folder("check-links a.md", &[("a.md", block.as_bytes())]);
        assert_eq!((status, told.contains("has no effect")), (0, is_warned), "{told}");
    }
}
