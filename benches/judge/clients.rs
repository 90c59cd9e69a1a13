//! How long the judge takes to say what holds of 10,000 operations of a run. The same program
//! natively and, as one of the tests in `tests/wasm`, in a browser.

use splitbrain::catalog;
use splitbrain::presentation::events::lanes::verdict::{JudgedLanes, Status};
use splitbrain::scenario::link;
use splitbrain::scenario::scenario::{Scenario, TimedRequest};
use splitbrain::sim::protocol::NodeId;
use splitbrain::sim::request_text::RequestText;
use splitbrain::sim::time::Time;

pub const OPERATIONS: u64 = 10_000;
const CLIENTS: u64 = 5;
/// Each client asks again after so many microseconds.
const APART_US: u64 = 10_000;
/// The first time counts most for whoever waits for it, the least one has no disturbance in it.
const ROUNDS: usize = 5;

/// The first run keeps every promise. The second keeps all but the strongest, which takes longest:
/// the weaker ones are judged to the end. In the others nearly all of them break.
const RUNS: [(&str, &str); 4] = [
    ("quorums", "register?clients=5&net=u500-1500&disk=f100.30000"),
    (
        "reads at a backup that knows enough",
        "backup?clients=5&reads=any&session=on&net=u500-1500&disk=f100.30000",
    ),
    ("quorums without write-back", "register?clients=5&back=off&net=u500-1500&disk=f100.30000"),
    ("reads at any backup", "backup?clients=5&reads=any&net=u500-1500&disk=f100.30000"),
];

pub struct Judged {
    pub name: &'static str,
    pub answers: usize,
    pub kept: usize,
    pub first_ms: f64,
    pub least_ms: f64,
}

impl Judged {
    pub fn line(&self) -> String {
        let Judged { name, answers, kept, first_ms, least_ms } = self;
        format!(
            "{name}: {answers} answers judged in {first_ms:.1} ms, and again in {least_ms:.1} ms; \
             {kept} of 5 promises kept"
        )
    }
}

/// A third of the operations write, each its own number; the last one reads.
fn scenario(payload: &str) -> Scenario {
    let decoded = link::decode(payload, catalog::PROTOCOLS).expect(payload);
    let mut scenario = decoded.scenario.to_scenario();
    let request = |nth: u64| {
        let key = char::from(b'x' + (nth % 3) as u8);
        let word = match nth % 7 {
            0 | 3 => format!("w{key}{nth}"),
            _ => format!("r{key}"),
        };
        TimedRequest {
            at: Time(nth * APART_US / CLIENTS),
            node: NodeId((nth % CLIENTS) as u16),
            word: RequestText::new(&word).expect("a word"),
        }
    };
    scenario.requests = (1..=OPERATIONS).map(request).collect();
    scenario.until = Time((OPERATIONS + 100) * APART_US / CLIENTS);
    scenario
}

pub fn measure(now_ms: impl Fn() -> f64) -> Vec<Judged> {
    let runs = RUNS.into_iter().map(|(name, payload)| {
        let mut player = catalog::open(&scenario(payload)).expect(payload);
        while !player.progress().finished {
            player.advance(10_000);
        }
        let (mut took_ms, mut judged) = (Vec::new(), None);
        for _ in 0..ROUNDS {
            let began = now_ms();
            judged = Some(JudgedLanes::new(player.clients().lanes(), player.clients().kind()));
            took_ms.push(now_ms() - began);
        }
        let judged = judged.expect("a round");
        let promises = judged.promises().into_iter();
        let standing = promises.map(|promise| judged.at(promise, u32::MAX));
        Judged {
            name,
            answers: judged.lanes.operations.iter().filter_map(|one| one.answered()).count(),
            kept: standing.filter(|standing| *standing == Status::Holds).count(),
            first_ms: took_ms[0],
            least_ms: took_ms.iter().copied().fold(f64::INFINITY, f64::min),
        }
    });
    runs.collect()
}
