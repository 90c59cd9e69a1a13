//! Links that were once given out, and what they opened. `tests/links/corpus.txt` only ever grows:
//! a link in it means the same forever, and under the engine that made it runs the same forever.
//!
//! An entry is the link, the scenario spelled out, and a line of engine and trace hash for every
//! engine there has been since. To add one, append its first line and run the tests with `UPDATE=1`,
//! which fills in what is missing and changes nothing that is there.

use std::fs;

use splitbrain_catalog::PROTOCOLS;
use splitbrain_presentation::comparison;
use splitbrain_scenario::link::{self, Comparison};
use splitbrain_scenario::scenario::ENGINE_EPOCH;
use splitbrain_scenario_testkit::runs;
use splitbrain_testkit::repo_path;
use splitbrain_testkit::snapshot::assert_snapshot;

#[derive(Clone, Debug, PartialEq, Eq)]
struct Entry {
    link: String,
    text: Option<String>,
    traces: Vec<String>,
}

#[test]
fn a_link_of_epoch_2_warns_only_if_its_run_may_have_changed() {
    use Comparison::{OlderEngine, Same, Unsaid};
    let amnesia = "vr?until=320&q=20-3-timeout.150-0-wx1.240-1-rx&f=21d3-2-1.21l3-4-1-60000.25c3\
        .30r3.91d4-2-1.91l4-3-2-100000.91l4-3-3-100000.95c4.100r4.161d2-3-5&";
    let cases = [
        ("vr.crash?", "2.1769e5f8", Same),
        ("vr.crash?", "2.1769e5f9", OlderEngine),
        // A new rule is on in old links. Switched off, it gives the run that they showed.
        (amnesia, "2.50e13d75", OlderEngine),
        (&format!("{amnesia}vectors=off&"), "2.50e13d75", Same),
        ("paxos.duel?", "2", Unsaid),
        ("paxos.duel?", "1", OlderEngine),
        ("vr.crash?", "2", OlderEngine),
        ("dynamo?beside=raft&", "2", OlderEngine),
        ("dynamo?f=5c0.6w0&", "2", OlderEngine),
    ];
    for (start, made, expected) in cases {
        let payload = format!("{start}e={made}");
        let link::Decoded { scenario, provenance } =
            link::decode(&payload, PROTOCOLS).expect(&payload);
        let hash = comparison::trace_hash(&runs::finished_sides(&scenario));
        let found = provenance.map(|made| made.compare_run(&scenario, hash));
        assert_eq!(found, Some(expected), "{payload}");
    }
}

/// The scenario spelled out, and engine and trace hash.
fn open(payload: &str) -> (String, String) {
    let decoded = link::decode(payload, PROTOCOLS).unwrap_or_else(|e| panic!("{payload}: {e}"));
    let text = link::spell_out(&decoded.scenario, PROTOCOLS);
    let hash = comparison::trace_hash(&runs::finished_sides(&decoded.scenario));
    let comparison = decoded.provenance.map(|made| made.compare_run(&decoded.scenario, hash));
    assert_ne!(comparison, Some(Comparison::Differs), "{payload} saw another run");
    (text, format!("{ENGINE_EPOCH} {hash:016x}"))
}

fn parse(file: &str) -> Vec<Entry> {
    let blocks = file.split("\n\n").filter(|block| !block.trim().is_empty());
    let entry = |block: &str| {
        let line = |key: &str| block.lines().find_map(|line| line.strip_prefix(key));
        Entry {
            link: line("link ").unwrap_or_else(|| panic!("no link in {block}")).to_string(),
            text: line("text ").map(str::to_string),
            traces: block
                .lines()
                .filter_map(|line| line.strip_prefix("trace "))
                .map(str::to_string)
                .collect(),
        }
    };
    blocks.map(entry).collect()
}

fn print(entries: &[Entry]) -> String {
    let block = |entry: &Entry| {
        let text = entry.text.as_deref().unwrap_or_default();
        let traces: String = entry.traces.iter().map(|trace| format!("trace {trace}\n")).collect();
        format!("link {}\ntext {text}\n{traces}", entry.link)
    };
    entries.iter().map(block).collect::<Vec<_>>().join("\n")
}

mod thorough {
    use super::*;

    #[test]
    fn old_links_open_what_they_opened() {
        let path = repo_path("tests/links/corpus.txt");
        let file = fs::read_to_string(&path).expect("the corpus");
        let mut entries = parse(&file);
        assert!(entries.len() >= 20, "the corpus has shrunk");
        for entry in &mut entries {
            let (text, trace) = open(&entry.link);
            let made_here = format!("{ENGINE_EPOCH} ");
            let is_made_here = |trace: &&String| trace.starts_with(&made_here);
            // Only what is missing is filled in, so `UPDATE=1` cannot change a recorded line.
            entry.text.get_or_insert(text.clone());
            if entry.traces.iter().find(is_made_here).is_none() {
                entry.traces.push(trace.clone());
            }
            let link = &entry.link;
            assert_eq!(entry.text, Some(text), "{link} opens something else");
            let known = entry.traces.iter().find(is_made_here);
            assert_eq!(known, Some(&trace), "{link} runs otherwise under the same engine");
        }
        assert_snapshot(path, &print(&entries));
    }
}
