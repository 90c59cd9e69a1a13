//! Which way to replicate keeps which promise to clients: the table in `docs/replication.md`. Every
//! tick is held over generated runs, and behind every cross is one of them that breaks the promise.

use std::fs;

use splitbrain_base::lang::Lang;
use splitbrain_presentation::lanes::verdict::{JudgedLanes, SHOWN, Status, level_text};
use splitbrain_scenario::gallery::build::{faults, partition, requests};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::fault::Fault;
use splitbrain_sim::time::Time;
use splitbrain_sim::world::network::Latency;
use splitbrain_testkit::chance::Chance;
use splitbrain_testkit::docs::sealed;
use splitbrain_testkit::repo_path;
use splitbrain_testkit::runs::{finished, link_of, open};
use splitbrain_testkit::snapshot::assert_snapshot;

const RUNS: u64 = 1_000;
const HEADING: &str = "{#which-promise-by-which-protocol}";

/// Settings, their names in both languages, and the promises that they keep, strongest first.
type Row = (&'static str, &'static str, &'static str, [bool; SHOWN.len()]);

const ROWS: [Row; 10] = [
    ("register", "Quorums, with write-back", "法定人数，读后写回", [true; 5]),
    ("backup", "Primary–backup", "主备复制", [true; 5]),
    ("chain", "Chain", "链式复制", [true; 5]),
    (
        "chain?reads=ask",
        "Chain, reads at every server (CRAQ)",
        "链式复制，在任意服务器上读取（CRAQ）",
        [true; 5],
    ),
    (
        "backup?ack=majority&lease=off",
        "Primary–backup without a lease",
        "主备复制，没有租约",
        [false, true, true, true, true],
    ),
    (
        "backup?reads=any&session=on",
        "Reads at any backup that knows what the client knows",
        "在任意备份上读取，但备份要知道客户端所知道的",
        [false, true, true, true, true],
    ),
    (
        "register?back=off",
        "Quorums, without write-back",
        "法定人数，读后不写回",
        [false, false, false, true, false],
    ),
    ("backup?reads=any", "Reads at any backup", "在任意备份上读取", [false; 5]),
    ("backup?ack=1", "Answers before it copies", "先答复，后复制", [false; 5]),
    ("dynamo", "Dynamo, with a sloppy quorum", "Dynamo，宽松法定人数", [false; 5]),
];

/// C1 writes and sometimes reads, C2 reads. Messages are uneven, and servers fail and come back.
fn scenario(settings: &str, seed: u64) -> Scenario {
    let mut chance = Chance::new(seed);
    let mut scenario = Scenario { seed, until: Time::from_ms(900), ..open(settings) };
    scenario.network.default.latency =
        Latency::Uniform { min_us: 1_000, max_us: *chance.pick(&[30_000, 150_000]) };
    let mut at = 5;
    let asked: Vec<(u64, u16, String)> = (1..=12)
        .map(|value| {
            at += chance.between(5, 60);
            match chance.between(0, 3) {
                0 => (at, 0, format!("wx{value}")),
                1 => (at, 0, String::from("rx")),
                _ => (at, 1, String::from("rx")),
            }
        })
        .collect();
    let asked: Vec<_> = asked.iter().map(|(at, node, word)| (*at, *node, word.as_str())).collect();
    scenario.requests = requests(&asked);
    let begins = chance.between(20, 350);
    let ends = begins + chance.between(100, 300);
    let server = 2 + chance.node(3).0;
    let script = match chance.between(0, 2) {
        // Dynamo's spare servers are cut off with a home, and then the clients change sides.
        _ if settings == "dynamo" => vec![
            (begins, partition(&[0, 1, server, 5, 6])),
            (ends + 200, Fault::HealCuts),
            (ends + 200, partition(&[server, 5, 6])),
        ],
        0 => vec![],
        1 => vec![(begins, partition(&[0, server])), (ends, Fault::HealCuts)],
        _ => vec![(begins, partition(&[1, server])), (ends, Fault::HealCuts)],
    };
    scenario.faults = faults(&script);
    scenario
}

/// For each promise the shortest link to a run that breaks it.
fn broken_by(settings: &str) -> [Option<String>; SHOWN.len()] {
    let mut broken = SHOWN.map(|_| None::<String>);
    for seed in 0..RUNS {
        let scenario = scenario(settings, seed);
        let player = finished(&scenario);
        let verdicts = JudgedLanes::new(player.lanes(), player.clients()).verdicts;
        let is_broken = SHOWN
            .map(|level| matches!(verdicts.at(level, player.event_count()), Status::Broken(_)));
        if is_broken.contains(&true) {
            let link = link_of(&scenario);
            for (known, _) in broken.iter_mut().zip(is_broken).filter(|(_, is_broken)| *is_broken) {
                if known.as_ref().is_none_or(|known| known.len() > link.len()) {
                    *known = Some(link.clone());
                }
            }
        }
    }
    broken
}

fn table(rows: &[(Row, [Option<String>; SHOWN.len()])], lang: Lang) -> String {
    let names = SHOWN.map(|level| level_text(level).0.get(lang));
    let up = if lang == Lang::En { "../" } else { "../../" };
    let corner = if lang == Lang::En { "protocol" } else { "协议" };
    let mut text =
        format!("| {corner} | {} |\n| --- |{}\n", names.join(" | "), " --- |".repeat(SHOWN.len()));
    for ((_, en, zh, _), broken) in rows {
        let name = if lang == Lang::En { en } else { zh };
        let cells = broken.iter().map(|link| match link {
            Some(link) => format!(" [✗]({up}#{}){{target=\"_self\"}} |", sealed(link)),
            None => String::from(" ✓ |"),
        });
        text.push_str(&format!("| {name} |{}\n", cells.collect::<String>()));
    }
    text
}

#[test]
fn ticks_hold_in_every_run_and_crosses_have_one_that_breaks_them() {
    let rows = ROWS.map(|row| (row, broken_by(row.0)));
    let mut wrong = Vec::new();
    for ((settings, _, _, kept), broken) in &rows {
        for ((level, is_kept), broken) in SHOWN.into_iter().zip(kept).zip(broken) {
            if broken.is_none() != *is_kept {
                wrong.push(format!("{settings}: {level:?}, {broken:?}"));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    for (file, lang) in [("docs/replication.md", Lang::En), ("docs/zh/replication.md", Lang::Zh)] {
        let text = fs::read_to_string(repo_path(file)).expect("a readable file");
        let (before, rest) = text.split_once(HEADING).expect("the heading of the table");
        let (intro, old) = rest.split_once("\n| ").expect("the table");
        let after =
            old.split_once("\n\n").map(|(_, after)| format!("\n{after}")).unwrap_or_default();
        let new = format!("{before}{HEADING}{intro}\n{}{after}", table(&rows, lang));
        assert_snapshot(repo_path(file), &new);
    }
}
