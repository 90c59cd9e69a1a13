//! A step that does nothing says what happened instead.

use std::fs;

use splitbrain_catalog as catalog;
use splitbrain_presentation::notes::reading::named_nodes;
use splitbrain_presentation::protocol_view::ProtocolView;
use splitbrain_steps::{Source, base, resolve};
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
        ("scenario raft; name C2 Mobile App; Mobile App: write x = 1".to_string(), "C2"),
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

#[test]
fn a_node_is_elected_when_it_leads() {
    for protocol in ["raft", "multipaxos"] {
        let after = |wait| resolved(&format!("scenario {protocol}; {wait}; crash leader")).scenario;
        assert_eq!(after("wait until any is elected"), after("wait until any leads"));
    }
}

mod thorough {
    use super::*;

    /// The golden texts, and waits in vain after a request and a fault in several protocols.
    fn wrong_texts() -> Vec<String> {
        let golden = fs::read_to_string(repo_path("crates/steps/tests/errors.txt"));
        let golden = golden.expect("the file");
        let mut texts =
            Vec::from_iter(golden.lines().filter(|it| !it.starts_with(' ')).map(String::from));
        for protocol in ["raft", "multipaxos", "vr", "backup", "chain", "register"] {
            for fault in ["wait 1ms", "partition S1", "crash S2 S3", "pause S1"] {
                for wait in ["C1 answers 7", "C1 answers 1", "S2 leads"] {
                    texts.push(format!(
                        "scenario {protocol}; C1: write x = 1; wait until C1 answers; {fault}; \
                         C1: read x; wait until {wait}"
                    ));
                }
            }
        }
        texts
    }

    #[test]
    fn no_error_calls_a_named_node_by_its_id() {
        let mut checked = 0;
        for text in wrong_texts().iter().filter(|text| !text.contains("; name ")) {
            let Some((first, steps)) = text.split_once("; ") else { continue };
            let Ok(start) = base(Source { text: first, ..Source::default() }) else { continue };
            let cluster = catalog::setup_of(&start).expect(first).protocol.cluster();
            let names =
                cluster.nodes.iter().map(|it| format!("name {} host{}; ", it.name, it.id.0));
            let named = format!("{first}; {}{steps}", names.collect::<String>());
            let said = match attempt(&named) {
                Ok(resolved) => resolved.warnings,
                Err(failure) => vec![failure.error],
            };
            for message in said.iter().flat_map(|it| [&it.message.en, &it.message.zh]) {
                assert_eq!(named_nodes(message, &cluster), [], "{named}\n{message}");
                checked += 1;
            }
        }
        assert!(checked > 200, "{checked}");
    }

    #[test]
    fn an_error_names_a_rule_only_if_the_text_works_without_it() {
        let mut advised = 0;
        for text in wrong_texts() {
            let Some((first, steps)) = text.split_once("; ") else { continue };
            let (Ok(start), Err(failure)) =
                (base(Source { text: first, ..Source::default() }), attempt(&text))
            else {
                continue;
            };
            let said = failure.error.message.en;
            let cluster = catalog::setup_of(&start).expect(first).protocol.cluster();
            for rule in cluster.params.iter().filter(|it| it.spec.is_rule) {
                let (title, key) = (rule.title.en, rule.spec.key);
                assert!(!said.contains(&format!("({title})")), "{text}\n{said}");
                if let Some((_, advice)) = said.split_once(&format!("the rule “{title}”")) {
                    let sentence = advice.split(". ").next().expect("a sentence");
                    let value = sentence.rsplit_once(&format!("“{key}=")).expect(&said).1;
                    let keys = format!("{key}={}", value.split('”').next().expect("a value"));
                    let text = format!("{first}\n{}", steps.replace("; ", "\n"));
                    let source = Source { text: &text, keys: &keys, script: None };
                    assert!(resolve(source).is_ok(), "{text}\n{said}");
                    advised += 1;
                }
            }
        }
        assert!(advised >= 4, "{advised}");
    }
}
