//! Every sample input of the manual, and every fixture, opens as what it is.

use std::fs;

use splitbrain_page::state::msg::Msg;
use splitbrain_renderer::input::{InputKind, classify};
use splitbrain_testkit::repo_path;

use super::{opened, update};
use crate::{imported_history, servers};

#[derive(Clone, Copy, Debug, PartialEq)]
enum Kind {
    Run,
    Trace,
    History,
    Servers,
    Refused,
}

/// What a file, or a pasted text without a name, opens as on a page.
fn kind(page: &str, name: &str, bytes: &[u8]) -> Kind {
    let mut model = opened(page);
    update(&mut model, Msg::FileRead { name: name.into(), bytes: bytes.into() });
    match model.place {
        place if place == imported_history::PLACE => Kind::History,
        place if place == servers::PLACE => Kind::Servers,
        _ if model.is_imported() => Kind::Trace,
        _ if model.notices.problem.is_some() => Kind::Refused,
        _ => Kind::Run,
    }
}

/// The contents of a page's fenced blocks that are neither commands nor figures.
fn blocks(page: &str) -> Vec<String> {
    let text = fs::read_to_string(repo_path("docs").join(page)).expect(page);
    let blocks = text.split("\n```").skip(1).step_by(2).filter_map(|it| it.split_once('\n'));
    let is_input = |(language, content): &(&str, &str)| {
        let is_output =
            ["splitbrain", "Not linearizable", "(?<"].iter().any(|it| content.starts_with(it));
        ["", "text", "json"].contains(language) && !is_output && !content.contains("不满足")
    };
    blocks.filter(is_input).map(|(_, content)| format!("{content}\n")).collect()
}

#[test]
fn a_recognized_format_wins_over_servers() {
    let clocks = "client asks\nclient {\"client\":1}\nserver answers\nserver {\"server\":1}";
    for (page, name, text, expected) in [
        ("servers", "", clocks, Kind::Trace),
        ("gallery", "", "client asks\nserver received request.", Kind::Trace),
        ("gallery", "", "starting\nDatacenter: dc1", Kind::Trace),
        ("gallery", "", "starting\nreverse_proxy is ready", Kind::Trace),
        ("gallery", "", "host,zone\ncache1,east\ncache2,west", Kind::Servers),
        ("gallery", "peers.log", "10.0.0.1:80\n10.0.0.2:80", Kind::Trace),
        ("gallery", "", "10.0.0.1：80，10.0.0.2：80", Kind::Servers),
        ("gallery", "", "redis://a:6379\nredis://b:6379", Kind::Servers),
        ("gallery", "", "backend b\n server one 10.0.0.1:80 check", Kind::Servers),
    ] {
        assert_eq!(kind(page, name, text.as_bytes()), expected, "{text}");
    }
}

#[test]
fn a_known_name_after_the_keyword_makes_a_scenario() {
    for (name, text, is_scenario) in [
        ("", "scenario commit n＝2\ncrash C1", true),
        ("", "scenario raft 5\ncrash S1", true),
        ("a.txt", "1. Scenario: 2PC with three nodes\n2. crash C1", true),
        ("", "scenario kafka.sandbox please\nwait 1ms", true),
        ("", "scenario lease.sb twice\nwait 1ms", true),
        ("", "scenario 3 has started\nand has ended", false),
        ("", "Scenario: a user logs in\nand logs out", false),
        ("run.log", "scenario raft has started\nand has ended", false),
    ] {
        let kind = classify(name, text.as_bytes());
        assert_eq!(matches!(kind, InputKind::Steps(_)), is_scenario, "{text}");
    }
}

mod thorough {
    use super::*;

    #[test]
    fn the_samples_of_the_manual_open_as_their_pages_say() {
        let mut count = 0;
        for (page, expected) in [
            ("your-traces.md", Kind::Trace),
            ("your-histories.md", Kind::History),
            ("your-servers.md", Kind::Servers),
        ] {
            for sample in [blocks(page), blocks(&format!("zh/{page}"))].concat() {
                // A single pasted line is a link, unless it is a file's.
                let name = if sample.lines().count() > 1 { "" } else { "sample.log" };
                assert_eq!(kind("gallery", name, sample.as_bytes()), expected, "{sample}");
                count += 1;
            }
        }
        assert!(count >= 10, "{count}");
    }

    #[test]
    fn every_fixture_opens_as_what_its_command_reads() {
        let (mut count, mut wrong) = (0, Vec::new());
        for folder in ["tests/readers", "tests/traces/cases"].map(repo_path) {
            let paths = fs::read_dir(&folder).expect("a folder").flatten().map(|it| it.path());
            let tables = paths.filter(|path| path.extension().is_some_and(|it| it == "tsv"));
            let rows: String = tables.flat_map(fs::read_to_string).collect();
            for row in rows.lines() {
                let Some((command, status)) = row.split_once('\t') else { continue };
                let words = Vec::from_iter(command.split(' '));
                let (name, expected, page) = match (&words[..], &status[..1]) {
                    (["run", name], "0") if status.contains("seems to list servers") => {
                        (name, Kind::Servers, "gallery")
                    }
                    (["run", name], "0") if name.starts_with("scenario") => {
                        (name, Kind::Run, "gallery")
                    }
                    (["run", name] | ["run", name, "--json"], "0") => {
                        (name, Kind::Trace, "gallery")
                    }
                    (["judge", name] | ["judge", name, "--json"], "0" | "1" | "3") => {
                        (name, Kind::History, "gallery")
                    }
                    (["moved", _, name, ..], "0") => (name, Kind::Servers, "servers"),
                    _ => continue,
                };
                let Ok(bytes) = fs::read(folder.join(name)) else { continue };
                let found = kind(page, name, &bytes);
                wrong.extend((found != expected).then(|| format!("{name}: {found:?}")));
                count += 1;
            }
        }
        assert!(wrong.is_empty() && count >= 50, "of {count}: {wrong:#?}");
    }
}
