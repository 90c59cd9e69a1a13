//! What `check` says of a step that fails, and of a line that is too long to quote.

use crate::cli::commands::in_folder;

fn failure(file: &str, text: &str) -> String {
    let (status, told, _) = in_folder(&format!("check {file}"), &[(file, text.as_bytes())]);
    assert_eq!(status, 1, "{told}");
    told
}

#[test]
fn a_wait_for_a_wrong_value_blames_no_rule() {
    let text = "scenario raft.normal\nwait until any leads\nC1: write x = 1\n\
                wait until C1 answers\nC1: read x\nwait until C1 answers 7\n";
    let told = failure("wrong-rule.scenario", text);
    assert!(told.contains("C1 never answers “7”") && !told.contains("ReadIndex"), "{told}");
}

#[test]
fn a_wait_is_told_with_the_writers_names() {
    let text = "scenario raft.normal\nname S1 Frankfurt\nname S2 Dublin\nname S3 Oregon\n\
                S1: timeout\nwait until Dublin leads\n";
    let told = failure("own-names.scenario", text);
    assert!(told.contains("Dublin never leads. Frankfurt leads instead."), "{told}");
    assert!(told.contains("“Dublin: timeout”") && !told.contains("S1"), "{told}");
}

#[test]
fn no_message_quotes_a_very_long_line_in_full() {
    let (word, words) = ("x".repeat(20_000), "ab ".repeat(7_000));
    for (file, text) in [
        ("a.txt", format!("paxos?q={word} holds")),
        ("a.txt", format!("paxos breaks {words}")),
        ("a.txt", format!("paxos --{word} holds")),
        ("a.scenario", format!("scenario paxos\nnote {words}")),
        ("a.scenario", format!("scenario paxos n={word}")),
        ("a.scenario", format!("scenario raft\nS1 sends {words}")),
        ("a.sb", format!("node A {{ {} ? }}", " ".repeat(20_000))),
        ("a.md", format!("```splitbrain\nscenario paxos\nnote {words}\n```")),
    ] {
        let commands: &[&str] =
            if file == "a.md" { &["check-links"] } else { &["check", "check --json", "run"] };
        for command in commands {
            let (status, told, _) =
                in_folder(&format!("{command} {file}"), &[(file, text.as_bytes())]);
            assert!(status != 0 && told.len() < 2_000, "{command} {}: {}", &text[..20], told.len());
        }
    }
}
