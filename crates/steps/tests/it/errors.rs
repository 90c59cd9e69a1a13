//! A step that does nothing says what happened instead.

use std::fs;

use splitbrain_testkit::repo_path;
use splitbrain_testkit::snapshot::assert_snapshot;

use crate::support::{attempt, resolved};

/// The file has a text on each line that is not indented, and below it what is said of it.
#[test]
fn the_golden_errors_and_warnings_are_in_both_languages() {
    let path = repo_path("crates/steps/tests/errors.txt");
    let mut all = String::new();
    for text in
        fs::read_to_string(&path).expect("the file").lines().filter(|it| !it.starts_with(' '))
    {
        let (kind, said) = match attempt(text) {
            Ok(resolved) => ("warning", resolved.warnings.first().cloned().expect(text)),
            Err(failure) => ("error", failure.error),
        };
        all += &format!("{text}\n  {kind} {said}\n  {}\n", said.message.zh);
    }
    assert_snapshot(path, &all);
}

#[test]
fn an_error_has_its_word_a_replacement_and_the_run_before_it() {
    let text = "scenario paxos\nP1: propose blue\ndrop Acept\ncrash A1";
    let failure = attempt(text).expect_err("a misspelling");
    assert_eq!(&text[failure.error.span.clone()], "Acept");
    assert_eq!(failure.error.replacement.as_deref(), Some("Accept"));
    let before = failure.before.expect("a run").scenario;
    assert_eq!((before.requests.len(), before.faults.len()), (1, 1), "the crash is kept");
}

#[test]
fn a_text_works_with_the_replacement_that_its_error_offers() {
    let named = "scenario commit n=2; name C1 Orders; name R2 Stock; name Savings Revenue";
    let transfer = "Orders: transfer 30 from Checking to Revenue";
    for (text, meant) in [
        ("scenario commit n=2 timeout=abort".to_string(), "alone=abort"),
        ("scenario commit alon=abort".to_string(), "alone=abort"),
        ("scenario commit alone=abrot".to_string(), "alone=abort"),
        ("scenario ring placement=modulo".to_string(), "algo=modulo"),
        (format!("{named}; {transfer}; wait until R1 stok vote yes"), "Stock"),
        (
            format!("{named}; Orders: transfer 3 from Cheking to Revenu"),
            "transfer 3 from Checking to Revenue",
        ),
        (format!("{named}; Orders crashes"), "crash Orders"),
        (format!("{named}; {}", transfer.replace(':', "")), transfer),
        (format!("{named}; {transfer}; Stock commits"), "wait until Stock commits"),
        ("scenario raft; name S3 Carol; wait until S1 votes for Carl".to_string(), "Carol"),
    ] {
        let mut text = text.replace("; ", "\n");
        let error = attempt(&text).expect_err(meant).error;
        assert_eq!(error.replacement.as_deref(), Some(meant), "{error}");
        text.replace_range(error.span, meant);
        resolved(&text);
    }
}

#[test]
fn a_wait_succeeds_with_the_setting_that_its_error_gives_for_a_rule() {
    let steps = "C1: transfer 30 from Checking to Savings; wait until R2 prepares; crash C1; \
                 wait until R2 aborts";
    let error = attempt(&format!("scenario commit n=2; {steps}")).expect_err("blocked").error;
    assert!(error.message.en.contains("“alone=abort”"), "{error}");
    resolved(&format!("scenario commit n=2 alone=abort; {steps}"));
}

#[test]
fn a_text_has_limits() {
    for (line, count, why) in
        [("#", 1 << 19, "1 MB"), ("wait 1us", 10_001, "10000 steps"), ("note a", 501, "500 notes")]
    {
        let text = format!("scenario paxos{}", format!("\n{line}").repeat(count));
        assert!(attempt(&text).expect_err(why).error.message.en.contains(why));
    }
}
