//! The table of guarantees in `docs/replication.md`. Every tick holds over generated schedules of
//! faults, and every cross links to one of them, shrunk, that violates the guarantee.

use std::fs;

use splitbrain_base::lang::Lang;
use splitbrain_presentation::events::lanes::verdict::{JudgedLanes, SHOWN, Status, level_text};
use splitbrain_protocols::backup::{Note, PrimaryBackup};
use splitbrain_protocols::chain::ChainReplication;
use splitbrain_protocols::dynamo::Dynamo;
use splitbrain_protocols::register::QuorumRegister;
use splitbrain_scenario::gallery::Gallery;
use splitbrain_scenario::registry;
use splitbrain_scenario::scenario::Scenario;
use splitbrain_scenario_testkit::docs::sealed;
use splitbrain_scenario_testkit::runs::{finished, link_of, open};
use splitbrain_scenario_testkit::schedules::models::{FaultModel, Liveness, model_for};
use splitbrain_scenario_testkit::schedules::workload::Workload;
use splitbrain_scenario_testkit::schedules::{count, play, shrink};
use splitbrain_sim::recording::run::Run;
use splitbrain_testkit::repo_path;
use splitbrain_testkit::snapshot::assert_snapshot;

const RUNS: u64 = 1_000;
const HEADING: &str = "<a id=\"which-promise-by-which-protocol\"></a>";

/// For each guarantee, the link of a run that violates it.
type Crosses = [Option<String>; SHOWN.len()];

struct Row {
    protocol: &'static str,
    settings: &'static str,
    /// Whether a run is one of those that the row is about.
    covers: fn(&Scenario) -> bool,
    /// Runs that are tried before the generated ones, for violations that are rare among those.
    examples: &'static [&'static str],
    /// In English and in Chinese.
    names: [&'static str; 2],
    /// The guarantees that hold, the strongest first.
    ticks: [bool; SHOWN.len()],
}

const ALL: [bool; SHOWN.len()] = [true; 5];
const SEQUENTIAL: [bool; SHOWN.len()] = [false, true, true, true, true];
const NONE: [bool; SHOWN.len()] = [false; 5];

const fn row<P: Gallery>(
    settings: &'static str,
    names: [&'static str; 2],
    ticks: [bool; SHOWN.len()],
) -> Row {
    Row { protocol: P::ID, settings, covers: |_| true, examples: &[], names, ticks }
}

const ROWS: [Row; 11] = [
    row::<QuorumRegister>("", ["Quorums with write-back (ABD)", "Quorum，读后写回（ABD）"], ALL),
    row::<PrimaryBackup>("", ["Primary–backup", "主备复制"], ALL),
    row::<ChainReplication>("", ["Chain replication", "链式复制"], ALL),
    row::<ChainReplication>(
        "reads=ask",
        ["CRAQ: a chain with reads at any server", "CRAQ：可从任意服务器读取的链式复制"],
        ALL,
    ),
    Row {
        examples: &[
            "backup?ack=majority&lease=off&session=on&until=400&q=250-1-wx2.330-0-rx&f=60x0-2",
        ],
        ..row::<PrimaryBackup>(
            "ack=majority lease=off session=on",
            ["Primary–backup with sessions but no lease", "主备复制，有会话，无租约"],
            SEQUENTIAL,
        )
    },
    Row {
        covers: has_no_failover,
        ..row::<PrimaryBackup>(
            "reads=any session=on",
            ["Reads from backups with sessions, no failover", "从备份读取，有会话，未发生故障转移"],
            SEQUENTIAL,
        )
    },
    row::<QuorumRegister>(
        "back=off",
        ["Quorums without write-back", "Quorum，不写回"],
        [false, false, false, true, false],
    ),
    Row {
        // A backup serves a write that is rolled back. A deposed primary has a log that is as long
        // as the one that the client has seen, but a different one.
        examples: &[
            "backup?reads=any&session=on&until=700&f=60x0-1-2-3.130h.130x0-2-3\
             &q=5-0-wx1.70-0-wx2.100-1-rx.300-1-wy3.400-1-rx",
            "backup?reads=any&session=on&net=f10000&until=400&q=20-1-wy1.250-0-wx2.330-0-rx\
             &f=25b2-3.25b2-4.25b2-5.35c1",
        ],
        ..row::<PrimaryBackup>(
            "reads=any session=on",
            [
                "Reads from backups with sessions, after a failover",
                "从备份读取，有会话，故障转移之后",
            ],
            NONE,
        )
    },
    row::<PrimaryBackup>(
        "reads=any",
        ["Reads from backups without sessions", "从备份读取，无会话"],
        NONE,
    ),
    Row {
        examples: &["backup?ack=1&until=400&q=5-0-wx1.40-1-rx.300-1-rx&f=2b2-3.2b2-4.70c2"],
        ..row::<PrimaryBackup>("ack=1", ["Asynchronous replication", "异步复制"], NONE)
    },
    Row {
        examples: &["dynamo?until=700&q=5-0-wx1.200-0-rx.350-0-rx&f=2x0-2-5-6.340h.340x2-5-6"],
        ..row::<Dynamo>("", ["Dynamo with a sloppy quorum", "Dynamo，宽松 Quorum"], NONE)
    },
];

fn has_no_failover(scenario: &Scenario) -> bool {
    let run = Run::new(registry::setup::<PrimaryBackup>(scenario).expect("valid")).finish();
    !run.trace().notes.iter().any(|(_, note)| matches!(note, Note::Promotes(_)))
}

fn statuses(scenario: &Scenario) -> [Status; SHOWN.len()] {
    let player = finished(scenario);
    let verdicts = JudgedLanes::new(player.clients().lanes(), player.clients().kind()).verdicts;
    SHOWN.map(|level| verdicts.at(level, player.event_count()))
}

/// Two or three clients read and write one or two keys, under all faults of the protocol's model.
fn crosses(row: &Row) -> Crosses {
    let model = FaultModel {
        settings: &format!("clients=2|3 {}", row.settings),
        workload: Workload::Registers,
        liveness: Liveness::Unclaimed,
        // The judge of histories decides, so the observer must not end the run.
        unclaimed: &["Linearizable", "Fresh", "Durable", "One primary"],
        ..model_for(row.protocol, 0)
    };
    let mut crosses = Crosses::default();
    let generated = (0..).map(|seed| play(&model, seed).0).filter(row.covers);
    let examples = row.examples.iter().map(|link| open(link));
    for scenario in examples.chain(generated.take(count(RUNS) as usize)) {
        for (index, status) in statuses(&scenario).into_iter().enumerate() {
            assert_ne!(status, Status::NotDecided, "{}", link_of(&scenario));
            if crosses[index].is_none() && matches!(status, Status::Broken(_)) {
                let shows = |scenario: &Scenario| match statuses(scenario)[index] {
                    Status::Broken(at) if (row.covers)(scenario) => Some(at.time),
                    _ => None,
                };
                crosses[index] = Some(link_of(&shrink(scenario.clone(), &shows)));
            }
        }
        if crosses.iter().all(Option::is_some) {
            break;
        }
    }
    crosses
}

fn table(rows: &[(&Row, Crosses)], lang: Lang) -> String {
    let names = SHOWN.map(|level| level_text(level).0.get(lang));
    let up = if lang == Lang::En { "../" } else { "../../" };
    let corner = if lang == Lang::En { "protocol" } else { "协议" };
    let mut text =
        format!("| {corner} | {} |\n| --- |{}\n", names.join(" | "), " --- |".repeat(SHOWN.len()));
    for (row, broken) in rows {
        let name = row.names[usize::from(lang != Lang::En)];
        let cells = broken.iter().map(|link| match link {
            Some(link) => format!(" [✗]({up}#{}) |", sealed(link)),
            None => String::from(" ✓ |"),
        });
        text.push_str(&format!("| {name} |{}\n", cells.collect::<String>()));
    }
    text
}

mod thorough {
    use super::*;

    #[test]
    fn ticks_hold_in_every_run_and_crosses_have_one_that_breaks_them() {
        let rows = ROWS.each_ref().map(|row| (row, crosses(row)));
        let mut wrong = Vec::new();
        for (Row { names: [name, _], ticks, .. }, broken) in &rows {
            for ((level, is_kept), broken) in SHOWN.into_iter().zip(ticks).zip(broken) {
                if broken.is_none() != *is_kept {
                    wrong.push(format!("{name}: {level:?}, {broken:?}"));
                }
            }
        }
        assert!(wrong.is_empty(), "{}", wrong.join("\n"));
        for (file, lang) in
            [("docs/replication.md", Lang::En), ("docs/zh/replication.md", Lang::Zh)]
        {
            let text = fs::read_to_string(repo_path(file)).expect("a readable file");
            let (before, rest) = text.split_once(HEADING).expect("the heading of the table");
            let (intro, old) = rest.split_once("\n| ").expect("the table");
            let after = old.split_once("\n\n").map_or_default(|(_, after)| format!("\n{after}"));
            let new = format!("{before}{HEADING}{intro}\n{}{after}", table(&rows, lang));
            assert_snapshot(repo_path(file), &new);
        }
    }
}
