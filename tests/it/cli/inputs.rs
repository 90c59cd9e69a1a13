//! Every command reads an input as the page and the element do. `tests/inputs/kinds.json` has one
//! run in many forms, by the name of a file.

use std::assert_matches;
use std::collections::BTreeMap;
use std::fs;

use regex_lite::Regex;
use splitbrain_render::input as visualizer;
use splitbrain_renderer::input::{InputKind, classify_decoded};
use splitbrain_scenario::encoding::decode;
use splitbrain_testkit::repo_path;

use super::commands::{printed, splitbrain};

const RUN: &str = "paxos?until=50&q=none&f=0c2";

#[test]
fn check_links_reads_the_text_of_an_element_and_finds_a_truncated_link() {
    let folder = tempfile::tempdir().expect("a folder");
    let page = "<split-brain>\n  #why\n  scenario paxos\n  crash A9\n</split-brain>\n\n\
                https://example.org/#4.4K.q1YqSC1KTs0 https://example.org/#4.10.Limits\n";
    for name in ["a.html", "a.md"] {
        let path = folder.path().join(name);
        fs::write(&path, page).expect("a file");
        let report = splitbrain(&["check-links", &path.to_string_lossy()], "").stdout;
        let report = String::from_utf8_lossy(&report);
        assert!(
            report.contains(":4: crash A9") && report.contains("2 links, 2 broken"),
            "{report}"
        );
    }
}

mod thorough {
    use super::*;

    /// The page asks the tools first, and leaves to the visualizer what they don't take.
    #[test]
    fn the_visualizer_alone_classifies_its_inputs_as_it_does_with_the_tools() {
        let (mut own_count, mut tools_count) = (0, 0);
        for (file_name, bytes) in samples() {
            for name in [&file_name[..], ""] {
                let file = decode(&bytes);
                let alone = InputKind::from(visualizer::classify_decoded(name, &file));
                match classify_decoded(name, &file) {
                    InputKind::History(_)
                    | InputKind::Trace(_)
                    | InputKind::Servers(_)
                    | InputKind::Binary => {
                        assert_matches!(
                            alone,
                            InputKind::Link(_) | InputKind::Scenario(_) | InputKind::Invalid(_),
                            "{file_name}"
                        );
                        tools_count += 1;
                    }
                    own => {
                        assert_eq!(alone, own, "{file_name}");
                        own_count += 1;
                    }
                }
            }
        }
        assert!(own_count >= 100 && tools_count >= 100, "{own_count} and {tools_count}");
    }

    /// The name and the content of each sample input.
    fn samples() -> Vec<(String, Vec<u8>)> {
        let kinds: BTreeMap<String, String> =
            serde_json::from_str(include_str!("../../inputs/kinds.json")).expect("JSON");
        let mut samples = Vec::from_iter(kinds.into_iter().map(|(name, text)| (name, text.into())));

        let folders = ["compat", "designs", "histories", "inputs", "links", "readers", "traces"];
        let mut paths = Vec::from(folders.map(|folder| repo_path("tests").join(folder)));
        while let Some(path) = paths.pop() {
            match fs::read_dir(&path) {
                Ok(entries) => paths.extend(entries.map(|entry| entry.expect("a file").path())),
                Err(_) => {
                    let name = path.file_name().expect("a name").to_string_lossy().into_owned();
                    samples.push((name, fs::read(&path).expect("a sample")));
                }
            }
        }
        samples
    }

    #[test]
    fn every_form_of_a_run_gives_that_run_in_a_file_and_on_standard_input() {
        let kinds: BTreeMap<String, String> =
            serde_json::from_str(include_str!("../../inputs/kinds.json")).expect("JSON");
        let folder = tempfile::tempdir().expect("a folder");
        for command in
            [&["run"][..], &["render"], &["link", "encode"], &["export", "mermaid"], &["check"]]
        {
            let output =
                |argument: &str, input: &str| splitbrain(&[command, &[argument]].concat(), input);
            let expected = output("-", &kinds["plain.scenario"]);
            assert!(!expected.stdout.is_empty(), "{expected:?}");
            for (name, text) in &kinds {
                let path = folder.path().join(name);
                fs::write(&path, text).expect("a file");
                for found in [output(&path.to_string_lossy(), ""), output("-", text)] {
                    assert_eq!(found.status, expected.status, "{command:?} {name}: {found:?}");
                    // A report names its file and line.
                    assert!(
                        command == ["check"] || found.stdout == expected.stdout,
                        "{command:?} {name}"
                    );
                }
            }
        }
        assert_eq!(
            printed(&["link", "encode", "-"], &kinds["plain.scenario"]),
            printed(&["link", "encode", RUN], "")
        );
    }

    /// A row has a file, the arguments, the allowed statuses, and a pattern of the output.
    #[test]
    fn texts_give_what_their_table_expects() {
        for row in include_str!("../../inputs/expected.tsv").lines() {
            let [file, arguments, statuses, pattern] = Vec::from_iter(row.split('\t'))[..] else {
                panic!("four cells: {row}")
            };
            let arguments = arguments.replace("{}", &format!("tests/inputs/{file}"));
            let output = splitbrain(&Vec::from_iter(arguments.split(' ')), "");
            assert!(statuses.split(',').any(|it| it.parse().ok() == output.status.code()), "{row}");
            let text = String::from_utf8_lossy(&output.stdout);
            assert!(Regex::new(pattern).expect(row).is_match(&text), "{row}");
        }
    }
}
