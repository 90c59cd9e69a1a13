//! The links, files, experiments and tests in `tests/compat/`, as released programs wrote them.
//! Outputs may gain fields and columns, and their prose may change.

use std::fs;
use std::path::{Path, PathBuf};

use serde_json::{Value, json};
use splitbrain_catalog::PROTOCOLS;
use splitbrain_code::link::decode;
use splitbrain_import::trace::read as imported_trace;
use splitbrain_presentation::comparison;
use splitbrain_scenario::link::{self, Comparison};
use splitbrain_scenario::text::text_of_link;
use splitbrain_scenario::{file, image_metadata};
use splitbrain_scenario_testkit::runs;

use crate::cli::commands::{PROGRAM, isolated, output_of, splitbrain};
use crate::cli::released::{data_of, has_fields};
use crate::cli::timeline::{rendered, texts};

const STORED: &str = "tests/compat/82d3aa43";
const STORED_EPOCH_4: &str = "tests/compat/5d208e98";
const STORED_EPOCH_5: &str = "tests/compat/3cf06460";
const STORED_EPOCH_6: &str = "tests/compat/4a9cc394";
const STORED_EPOCH_7: &str = "tests/compat/3761911c";
const STORED_EPOCH_8: &str = "tests/compat/f178bcb7";
const STORED_0_5: &str = "tests/compat/4e9d69f7";
const STORED_0_6: &str = "tests/compat/fce9bb62";
const STORED_0_7: &str = "tests/compat/aa2ad7f9";
const STORED_0_8: &str = "tests/compat/73304a52";

/// The links in `links.tsv` of 0.6 whose runs a later engine epoch has changed on purpose.
const CHANGED_SINCE_0_6: &[&str] = &[
    "ring.modulo",
    OLD_MODULO_STORY,
    "ring?c=23.1QH2TSI&spare=0&algo=modulo&v=3&keys=24&salt=81985&q=none&f=500c1&e=3.ef3d8482",
    "ring.first?c=Z.0EG7GCS&algo=modulo&e=3.d0a6d296",
];
/// Epoch 9 has corrected `algo=modulo`. Of the earlier releases' links, only this one has it.
const OLD_MODULO_STORY: &str = "ring.modulo?c=O.0EM5PUM&e=3.f897c779";

fn cases(kind: &str, count: usize) -> Vec<PathBuf> {
    let releases = [
        STORED,
        STORED_EPOCH_4,
        STORED_EPOCH_5,
        STORED_EPOCH_6,
        STORED_EPOCH_7,
        STORED_EPOCH_8,
        STORED_0_5,
        STORED_0_6,
        STORED_0_7,
        STORED_0_8,
    ];
    // A release that kept the test epoch has no tests of its own.
    let entries = releases.iter().flat_map(|it| fs::read_dir(Path::new(it).join(kind))).flatten();
    let cases: Vec<_> = entries.map(|entry| entry.expect("a folder").path()).collect();
    assert_eq!(cases.len(), count);
    cases
}

fn path(case: &Path, name: &str) -> String {
    case.join(name).display().to_string()
}

fn read(case: &Path, name: &str) -> String {
    fs::read_to_string(case.join(name)).expect(name).trim_end().to_string()
}

/// An object for each row, with the names of the columns as keys. No cell here is quoted.
fn rows(csv: &str) -> Value {
    let (header, body) = csv.split_once('\n').expect("a header");
    body.lines().map(|row| header.split(',').zip(row.split(',')).collect::<Value>()).collect()
}

#[track_caller]
fn assert_json(arguments: &[&str], status: i32, released: &str) -> Value {
    let output = splitbrain(&[arguments, &["--json"]].concat(), "");
    assert_eq!(output.status.code(), Some(status), "{arguments:?}: {output:?}");
    let now = serde_json::from_slice(&output.stdout).expect("JSON");
    let released = data_of(serde_json::from_str(released).expect("JSON"));
    assert!(has_fields(&now, &released), "{arguments:?}\nreleased: {released}\n     now: {now}");
    released
}

#[test]
fn the_recording_of_each_workload_replays_the_run_of_its_link() {
    for case in cases("tests", 12) {
        let replay = ["test", "--replay", &path(&case, "run.sbrec")];
        // The one explanation that has been reworded since.
        let results = read(&case, "results.json").replace(
            "no order of the operations up to then allows that.",
            "c2's write 1 had already written 2. This is a stale read.",
        );
        let released = assert_json(&replay, 1, &results);
        let test = decode(&read(&case, "link.txt")).expect("a link");
        let hash = format!("{:016x}", test.run_hash.expect("a hash"));
        assert_eq!(released["example"]["report"]["trace"], hash);
        assert_eq!(released["example"]["seed"], test.job.seed);
        assert!(has_fields(&json!(test.job.options), &released["options"]), "{case:?}");
        assert!(has_fields(&json!(test.job.program), &released["program"]), "{case:?}");
    }
}

#[test]
fn shards_of_a_test_merge() {
    let case = Path::new(STORED).join("tests/broadcast");
    let merge = ["merge", &path(&case, "shard1.json"), &path(&case, "shard2.json")];
    assert_json(&merge, 1, &read(&case, "merged.json"));
}

#[test]
fn shards_of_different_versions_are_not_mixed() {
    for case in ["tests/broadcast", "experiments/election"] {
        let case = Path::new(STORED).join(case);
        let newer = read(&case, "shard2.json").replace("0.1.0", env!("CARGO_PKG_VERSION"));
        let output = splitbrain(&["merge", &path(&case, "shard1.json"), "-"], &newer);
        let error = String::from_utf8_lossy(&output.stderr);
        assert!(error.contains("shard1.json is from version 0.1.0"), "{output:?}");
        assert!(!output.status.success() && output.stdout.is_empty(), "{output:?}");
    }
}

/// Those that differ from epoch 6's.
#[test]
fn links_and_files_of_epoch_7_open_the_runs_whose_hashes_they_carry() {
    assert_same_runs(STORED_EPOCH_7, 17, &["files/shard.json"]);
}

/// Those that differ from epoch 7's, and the file of a text with a title and notes.
#[test]
fn links_and_files_of_epoch_8_open_the_runs_whose_hashes_they_carry() {
    assert_same_runs(STORED_EPOCH_8, 4, &["files/commit.json", "files/notes.json"]);
}

/// Checks that the `stored` link has this text, and the scenario that it is `resolved` to now.
fn assert_text_of_link(text: &str, resolved: &str, stored: &str) {
    assert_eq!(text_of_link(stored).as_deref(), Some(text));
    let decoded = link::decode(stored, PROTOCOLS).expect(text);
    assert_same_run(&decoded, text);
    let resolved = link::decode(resolved, PROTOCOLS).expect(text);
    let [mut now, released] = [resolved, decoded].map(|opened| {
        let mut scenario = (*opened.scenario).clone();
        // Generated notes may be reworded.
        scenario.story.notes.retain(|note| text.contains(&note.text.en));
        scenario
    });
    // Up to 0.8, a note had no place within its instant, and stood 1 µs before a recovery.
    for (note, old) in now.story.notes.iter_mut().zip(&released.story.notes) {
        if old.before.is_none() && note.before.take().is_some() && old.at + 1 == note.at {
            note.at = old.at;
        }
    }
    assert_eq!(now, released, "{text}");
}

/// Like `printed`, but allows the warning about the stored text in which no value is chosen.
fn printed_of_text(arguments: &[&str], input: &str) -> String {
    let output = splitbrain(arguments, input);
    let warnings = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success(), "{input}{warnings}");
    assert!(warnings.lines().all(|line| line.contains("Nothing is checked")), "{warnings}");
    String::from_utf8(output.stdout).expect("text")
}

#[test]
fn blocks_with_texts_open() {
    let blocks = path(Path::new(STORED_EPOCH_8), "texts/blocks.md");
    let report = splitbrain(&["check-links", &blocks], "").stdout;
    let report = String::from_utf8_lossy(&report);

    // One of them opens, but expects `holds` of a run in which no value is chosen.
    assert!(report.contains(":11: expect holds\n    Nothing is checked"), "{report}");
    assert!(report.contains("5 links, 1 broken"), "{report}");
}

/// The file is the embed code that Share gave for the text of that link.
#[test]
fn an_element_gives_the_scenario_of_the_text_between_its_tags() {
    let stored = Path::new(STORED_0_5);
    let element = path(stored, "element.html");
    let resolved = printed_of_text(&["link", "encode", &element], "");
    let text = read(stored, "texts/summary.scenario") + "\n";
    assert_text_of_link(&text, &resolved, &read(stored, "texts/summary.link"));
    let report = printed_of_text(&["check-links", &element], "");
    assert!(report.starts_with("1 link") && report.contains(" 0 broken"), "{report}");
}

#[test]
fn shared_code_of_0_6_opens_the_run_of_its_link() {
    assert_shared_code_opens(STORED_0_6, "texts/before-it-sends.link", 8);
}

/// Checks Share's code for the text of one link, in each form that a page can hold.
fn assert_shared_code_opens(release: &str, link: &str, count: usize) {
    let expected = printed_of_text(&["run", &read(Path::new(release), link)], "");
    let mut files = cases("share", 32);
    files.retain(|file| file.starts_with(release));
    assert_eq!(files.len(), count);

    for file in files {
        let file = file.to_string_lossy();
        assert_eq!(printed_of_text(&["run", &file], ""), expected, "{file}");
        let report = printed_of_text(&["check-links", &file], "");
        assert!(!report.starts_with('0') && report.contains(" 0 broken"), "{file}: {report}");
    }
}

#[test]
fn images_of_0_6_open_the_runs_whose_hashes_they_carry() {
    let mut files = cases("images", 8);
    files.retain(|file| file.starts_with(STORED_0_6));
    assert_eq!(files.len(), 3);

    for file in files {
        let payload = image_metadata::payload(&fs::read(file).expect("an image")).expect("a link");
        assert_same_run(&link::decode(&payload, PROTOCOLS).expect(&payload), &payload);
    }
}

/// The page has saved all but `rendered.svg`, which holds the link without its text.
#[test]
fn images_of_0_8_hold_their_scenario_or_their_trace() {
    let stored = Path::new(STORED_0_8);
    let held = |name: &str| {
        let bytes = fs::read(stored.join("images").join(name)).expect(name);
        image_metadata::payload(&bytes).expect(name)
    };

    let link = read(stored, "texts/names.link");
    assert_eq!([held("scenario.svg"), held("scenario.png")], [link.as_str(); 2]);
    assert_eq!(link::decode(&held("rendered.svg"), PROTOCOLS), link::decode(&link, PROTOCOLS));

    for payload in [held("trace.svg"), held("trace.png"), read(stored, "trace.link")] {
        let source = imported_trace::decode(&payload).expect("a trace").source;
        assert_eq!(source.text.trim_end(), read(stored, "trace.log"));
    }
    let events = |name| splitbrain(&["export", "events", &path(stored, name)], "").stdout;
    assert!(!events("trace.log").is_empty() && events("images/trace.svg") == events("trace.log"));
}

/// The link in each image names only a story, which declares the timeline or a key moment.
#[test]
fn images_of_stories_are_drawn_again_in_their_view_and_at_their_key_moment() {
    for (name, label) in [("images/timeline.svg", "ms"), ("images/key-moment.svg", "18 ms")] {
        let stored = Path::new(STORED_0_6);
        let again = rendered(&[&path(stored, name), "--view", "player"], "");
        for svg in [read(stored, name), again] {
            assert!(texts(&svg).iter().any(|text| text == label), "{name}: {:?}", texts(&svg));
        }
    }
}

/// Each line of `servers.jsonl` is a released link, with the hashing method and the server lists
/// that it must open.
#[test]
fn links_to_servers_open_their_lists_and_method() {
    let lines = read(Path::new(STORED_EPOCH_8), "servers.jsonl");
    assert_eq!(lines.lines().count(), 17);
    for line in lines.lines() {
        let stored: Value = serde_json::from_str(line).expect("JSON");
        let link = stored["link"].as_str().expect("a link");
        let form = splitbrain_servers::link::decode(link).expect(link);
        assert_eq!(json!(form.texts), stored["texts"]);
        assert_eq!(form.method.name(), stored["method"]);
        let (_, change) = form.read(1_000);
        assert!(change.is_some(), "{line}");
    }
}

fn assert_same_runs(release: &str, count: usize, files: &[&str]) {
    let stored = Path::new(release);
    let links = read(stored, "links.txt");
    let mut opened: Vec<_> =
        links.lines().map(|text| (text, link::decode(text, PROTOCOLS).expect(text))).collect();
    for name in files {
        opened.push((name, file::from_json(&read(stored, name), PROTOCOLS).expect(name)));
    }
    assert_eq!(opened.len(), count);
    for (name, decoded) in opened {
        assert_same_run(&decoded, name);
    }
}

fn assert_same_run(link::Decoded { scenario, provenance }: &link::Decoded, name: &str) {
    let hash = comparison::trace_hash(&runs::finished_sides(scenario));
    let found = provenance.map(|made| made.compare_run(scenario, hash));
    let expected =
        if name == OLD_MODULO_STORY { Comparison::OlderEngine } else { Comparison::Same };
    assert_eq!(found, Some(expected), "{name}");
}

mod thorough {
    use super::*;

    /// Beside each text is the link that the page made of it.
    #[test]
    fn a_text_gives_the_scenario_of_its_link_which_keeps_the_text() {
        let mut texts = cases("texts", 58);
        texts.retain(|file| file.extension().is_some_and(|it| it == "scenario"));
        assert_eq!(texts.len(), 28);
        for file in texts {
            let name = file.to_string_lossy();
            let stored = fs::read_to_string(file.with_extension("link")).expect(&name);
            let text = fs::read_to_string(&file).expect(&name);
            assert_text_of_link(&text, &printed_of_text(&["link", "encode", &name], ""), &stored);
        }
    }

    /// Each line of `links.tsv` is a link and the hash of its run: every ring story, the ring's
    /// sandbox and `raft.first`, as typed and as shared, and some of them after an edit.
    #[test]
    fn links_of_0_6_open_the_same_runs_unless_an_epoch_has_changed_them() {
        assert_eq!(changed_links(STORED_0_6, 36), CHANGED_SINCE_0_6);
    }

    /// Links with `algo=modulo` or `hash=poorkeys`, and the six new stories, as typed and as
    /// shared.
    #[test]
    fn links_of_0_7_open_the_same_runs() {
        assert_eq!(changed_links(STORED_0_7, 34), [""; 0]);
    }

    #[test]
    fn shared_code_of_0_7_opens_the_run_of_its_link() {
        assert_shared_code_opens(STORED_0_7, "texts/commit-by-title.link", 14);
    }

    #[test]
    fn shared_code_of_0_8_opens_the_run_of_its_link() {
        assert_shared_code_opens(STORED_0_8, "texts/names.link", 10);
    }

    /// The links in a release's `links.tsv` whose runs have changed. Each must say so when it
    /// opens.
    fn changed_links(release: &str, count: usize) -> Vec<String> {
        let lines = read(Path::new(release), "links.tsv");
        assert_eq!(lines.lines().count(), count);

        let mut changed = Vec::new();
        for line in lines.lines() {
            let (text, released) = line.split_once('\t').expect("two columns");
            let link::Decoded { scenario, provenance } = link::decode(text, PROTOCOLS).expect(text);
            let hash = comparison::trace_hash(&runs::finished_sides(&scenario));
            let mut verdict = Comparison::Same;
            if format!("{hash:016x}") != released {
                changed.push(text.to_string());
                verdict = Comparison::OlderEngine;
            }
            if let Some(made) = provenance {
                assert_eq!(made.compare_run(&scenario, hash), verdict, "{text}");
            }
        }
        changed
    }

    /// Each line of `waits.jsonl` is a text and its link. Together they wait for every verb and
    /// answer of every protocol. A note follows each wait, so the link has the time of its end.
    #[test]
    fn a_wait_for_an_event_of_a_protocol_ends_at_the_same_time() {
        let lines = read(Path::new(STORED_0_5), "waits.jsonl");
        assert_eq!(lines.lines().count(), 94);
        for line in lines.lines() {
            let stored: Value = serde_json::from_str(line).expect("JSON");
            let [text, link] = ["text", "link"].map(|key| stored[key].as_str().expect(key));
            assert_text_of_link(text, &printed_of_text(&["link", "encode", "-"], text), link);
        }
    }

    #[test]
    fn links_and_shards_of_experiments_give_the_same_summary_and_columns() {
        for case in cases("experiments", 15) {
            let (link, csv) = (read(&case, "link.txt"), read(&case, "runs.csv"));
            let shards = ["merge", &path(&case, "shard1.json"), &path(&case, "shard2.json")];
            for command in [&["sweep", &link][..], &shards] {
                assert_json(command, 0, &read(&case, "summary.json"));
                let now = splitbrain(&[command, &["--csv", "-"]].concat(), "").stdout;
                let now = String::from_utf8(now).expect("text");
                assert!(has_fields(&rows(&now), &rows(&csv)), "released:\n{csv}\nnow:\n{now}");
            }
        }
    }

    /// Every story, every script's story after an edit, and every sandbox after a crash.
    #[test]
    fn links_and_files_of_epoch_4_open_the_runs_whose_hashes_they_carry() {
        assert_same_runs(STORED_EPOCH_4, 279, &["files/own.log.json", "files/own.fifo.json"]);
    }

    /// The same, and scripts that use what language 4 has added.
    #[test]
    fn links_and_files_of_epoch_5_open_the_runs_whose_hashes_they_carry() {
        assert_same_runs(STORED_EPOCH_5, 302, &["files/kafka.json", "files/bank.json"]);
    }

    /// Those that differ from epoch 5's, and a script that uses what language 5 has added.
    #[test]
    fn links_and_files_of_epoch_6_open_the_runs_whose_hashes_they_carry() {
        assert_same_runs(STORED_EPOCH_6, 56, &["files/crdt.json", "files/local.json"]);
    }

    /// Each line of `calls.jsonl` has the arguments, the exit status and the lines of the output.
    #[test]
    fn check_and_explore_keep_the_fields_of_their_json() {
        let calls = read(Path::new(STORED_EPOCH_7), "calls.jsonl");
        assert_eq!(calls.lines().count(), 11);
        for line in calls.lines() {
            let call: Value = serde_json::from_str(line).expect("JSON");
            let arguments: Vec<String> =
                serde_json::from_value(call["args"].clone()).expect("texts");
            let output =
                output_of(isolated(PROGRAM).args(&arguments).current_dir("tests/compat/cli"), b"");
            assert_eq!(json!(output.status.code()), call["status"], "{arguments:?}");
            let now = serde_json::Deserializer::from_slice(&output.stdout).into_iter::<Value>();
            let now: Value = now.map(|line| line.expect("JSON")).collect();
            let released = data_of(call["stdout"].clone());
            assert!(has_fields(&now, &released), "released: {released}\n     now: {now}");
        }
    }

    /// Each story of a topic with faults, and with a note of one's own. Each of their scripts with
    /// a rule changed, and as a sandbox after a crash.
    #[test]
    fn links_of_topics_open_their_runs_and_can_be_edited_and_shared_again() {
        let links =
            [STORED_EPOCH_4, STORED_EPOCH_5, STORED_EPOCH_6, STORED_EPOCH_7, STORED_EPOCH_8]
                .map(|release| read(Path::new(release), "topics.txt"));
        for text in links.iter().flat_map(|links| links.lines()) {
            let decoded = link::decode(text, PROTOCOLS).expect(text);
            assert_same_run(&decoded, text);

            let edited = decoded.scenario.lengthened(decoded.scenario.until + 1_000);
            let shared = link::encode(&edited, None, PROTOCOLS).expect(text);
            assert_eq!(link::decode(&shared, PROTOCOLS).expect(&shared).scenario, edited);
        }
    }

    #[test]
    fn experiments_on_topics_keep_their_links_and_so_their_engine() {
        for text in read(Path::new(STORED_EPOCH_4), "topic-experiments.txt").lines() {
            assert_eq!(splitbrain_experiment_runs::read_experiment(text).expect(text).link(), text);
        }
    }
}
