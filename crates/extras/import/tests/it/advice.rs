//! Errors and notes name an option by its flag on the command line, and by its label in the page.

use splitbrain_base::lang::LocalizedText;
use splitbrain_import::history::read::{FileReader, Files, HistoryError, Options};
use splitbrain_import::history::view::judging::Judging;
use splitbrain_import::history::view::limits::Limits;
use splitbrain_import::history::view::{Choices, ImportedHistory};
use splitbrain_import::interface::Interface;

fn judged(files: &Files, interface: Interface) -> Result<ImportedHistory, HistoryError> {
    let mut reader = FileReader::new(files, &Options::default()).with_interface(interface);
    while reader.read_on(files.text(), usize::MAX)? {}
    let judging = Judging::of(reader.finish(files.text())?, &Choices::default())?;
    let verdicts = judging.check_without_clock(Limits::default());
    Ok(judging.finish_with(&verdicts))
}

/// The error for a history, or else its notes and its hint.
fn said(history: &str, interface: Interface) -> Vec<LocalizedText> {
    let files = Files::new([(String::new(), history.to_string())]);
    match judged(&files, interface) {
        Ok(judged) => {
            let mut notes = judged.notes();
            notes.extend(judged.status().proof().and_then(|proof| judged.hint(proof)));
            notes
        }
        Err(error) => vec![files.message(&error)],
    }
}

#[test]
fn a_history_gets_advice_for_its_interface() {
    for (history, by_flag, by_label) in [
        (
            "0 :invoke :read nil\n0 :ok :read \"a b\"",
            "pass --initial '\"a b\"'.",
            "set “Initial value” to \"a b\".",
        ),
        (
            "0 :invoke :store 1\n0 :ok :store 1",
            "pass --function store=NAME, or if it changes no data, --function store=none",
            "no data, set “Functions” to store=none",
        ),
        (
            "0 :invoke :write 1\n0 :ok :write 2",
            "pass --ignore-responses",
            "turn on “Ignore the responses to writes”",
        ),
        (
            "0 :invoke :acquire nil\n0 :ok :acquire nil",
            "a lock (--lock-owner).",
            "a lock (“Only the holder may release a lock”).",
        ),
        (
            r#"[{"Input":{"Op":"put","Value":1},"Output":{"Err":"no leader"},"Call":1,"Return":2}]"#,
            "pass --outcome 'no leader=MEANING' with",
            "set “Meanings of errors” to no leader=MEANING with",
        ),
    ] {
        let texts = said(history, Interface::CommandLine);
        assert!(texts.iter().any(|text| text.en.contains(by_flag)), "{texts:?}");
        let texts = said(history, Interface::Page);
        assert!(texts.iter().any(|text| text.en.contains(by_label)), "{texts:?}");
        assert!(!format!("{texts:?}").contains("--"), "{texts:?}");
    }
}

#[test]
fn a_value_that_looks_like_a_flag_is_quoted_as_it_is() {
    let texts = said("0 :invoke :read nil\n0 :ok :read \"--keys\"", Interface::Page);
    let hint = texts.last().expect("a hint");
    assert_eq!(hint.en, r#"If "--keys" is the initial value, set “Initial value” to "--keys"."#);
    assert_eq!(hint.zh, r#"如果 "--keys" 是初始值，请将“初始值”设为 "--keys"。"#);
}
