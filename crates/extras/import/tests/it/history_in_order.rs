//! Reading a history in one pass gives the result of reading its whole text, or gives up.

use std::fs;

use proptest::prelude::*;
use splitbrain_import::history::read::in_order::OrderedReader;
use splitbrain_import::history::read::{Files, Options, Recording, read_files};
use splitbrain_import::history::view::judging::Judging;
use splitbrain_import::history::view::limits::Limits;
use splitbrain_import::history::view::{Choices, ImportedHistory};
use splitbrain_testkit::property::check;
use splitbrain_testkit::repo_path;

fn judged(recording: Recording) -> Option<ImportedHistory> {
    let judging = Judging::of(recording, &Choices::default()).ok()?;
    let verdicts = judging.check_without_clock(Limits::default());
    Some(judging.finish_with(&verdicts))
}

/// Returns whether the text can be read in one pass, so many lines at a time.
fn compare(text: &str, at_once: usize) -> bool {
    let in_order = || {
        let mut reader = OrderedReader::new(&Options::default(), true)?;
        for lines in text.split_inclusive('\n').collect::<Vec<_>>().chunks(at_once) {
            reader.read(lines.concat().as_bytes())?;
        }
        judged(reader.finish()?)
    };
    let Some(found) = in_order() else { return false };
    let files = Files::new([(String::new(), text.to_string())]);
    let whole = judged(read_files(&files, &Options::default()).expect(text)).expect(text);
    let described = |judged: &ImportedHistory| {
        let assumed: Vec<_> = judged.assumptions().into_iter().map(|it| it.value).collect();
        (assumed, judged.notes(), judged.source().left_out.clone(), judged.evidence().clone())
    };
    assert_eq!(described(&found), described(&whole), "{text}");
    assert_eq!(
        (found.history, found.keys, found.levels),
        (whole.history, whole.keys, whole.levels),
        "{text}"
    );
    true
}

#[test]
fn the_sample_histories_are_read_the_same() {
    let mut in_order = 0;
    for folder in ["tests/histories/cases", "tests/readers"] {
        for entry in fs::read_dir(repo_path(folder)).expect(folder) {
            let Ok(text) = fs::read_to_string(entry.expect("a file").path()) else { continue };
            in_order +=
                [1, 3, 1_000].into_iter().filter(|at_once| compare(&text, *at_once)).count();
        }
    }
    assert!(in_order > 60, "{in_order}");
}

/// The function, argument and result of an operation. `k` stands for a key.
const OPERATIONS: [[&str; 3]; 3] =
    [["read", "[k nil]", "[k 1]"], ["write", "[k 1]", "[k 1]"], ["cas", "[k [1 2]]", "[k [1 2]]"]];

/// Each replaces a part of a line, which makes the history irregular.
const CHANGES: [[&str; 2]; 12] = [
    [":time ", ":time -"],
    ["0, :type", "0.5, :type"],
    [":time", ":then"],
    [":index ", ":index 9"],
    [":index", ":number"],
    [":process", ":client"],
    [":value", ":key 1, :value"],
    [":value [0 nil]", ":value nil"],
    [":value [0 1]", ":value [0 [[:r 1 2]]]"],
    [":f :write", ":f :append"],
    ["}\n", "} "],
    ["}\n", "}\n{:process :nemesis, :type :info, :f :start}\n"],
];

#[test]
fn an_event_with_only_the_usual_fields_is_read_as_any_other_map() {
    let read = |event: &str| {
        let files = Files::new([(String::new(), event.to_string())]);
        let read = read_files(&files, &Options::default());
        read.map(|recording| recording.history).map_err(|error| error.problem)
    };
    for value in
        ["007", "123456789012345678", "9999999999999999999", "1.0", "1N", "#_1 2", "", "[1"]
    {
        for event in [
            format!("{{:process 0, :type :invoke, :f :write, :value {value}}}"),
            format!("{{:process 0 :type :invoke :f :write :value {value} :value 1}}"),
            format!(r#"{{"process":0, "type": "invoke", "f": "write", "value": {value} }}"#),
        ] {
            assert_eq!(read(&event), read(&event.replace("process", "Process")), "{event}");
        }
    }
}

mod thorough {
    use super::*;

    #[test]
    fn generated_histories_are_read_the_same() {
        let step = (0..3_usize, 0..OPERATIONS.len(), 0..2, 0..6_usize);
        let change = prop::option::of((0..CHANGES.len(), any::<prop::sample::Index>()));
        check(
            600,
            (prop::collection::vec(step, 2..24), change, 1..6_usize),
            |(steps, change, at_once)| {
                let mut pending = [None::<(usize, i32)>; 3];
                let mut lines = Vec::new();
                for (index, (process, operation, key, outcome)) in steps.into_iter().enumerate() {
                    let (kind, (operation, key)) = match pending[process].take() {
                        Some(invoked) => (*["fail", "info"].get(outcome).unwrap_or(&"ok"), invoked),
                        None => ("invoke", *pending[process].insert((operation, key))),
                    };
                    let [function, argument, result] = OPERATIONS[operation];
                    let value =
                        if kind == "ok" { result } else { argument }.replace('k', &key.to_string());
                    lines.push(format!(
                        "{{:index {index}, :time {index}0, :type :{kind}, :process {process}, \
                     :f :{function}, :value {value}}}\n"
                    ));
                }
                if let Some((change, line)) = change {
                    let [old, new] = CHANGES[change];
                    let line = line.get_mut(&mut lines);
                    *line = line.replace(old, new);
                }
                assert!(compare(&lines.concat(), at_once) || change.is_some());
            },
        );
    }
}
