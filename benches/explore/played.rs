//! How fast all schedules of the protocols that the page plays are searched through, on one thread,
//! and how much memory a state takes. The same program natively and, as one of the tests in
//! `tests/wasm`, in a browser.

use splitbrain::catalog;
use splitbrain::check::search_violation;
use splitbrain::check::violation_search::SearchScope;
use splitbrain::explorer::budget::Budget;
use splitbrain::explorer::settings::{BLOCK, SearchStatus, Settings};
use splitbrain::scenario::link;

const STATES: u64 = 1_000_000;
/// Each with the faults that the schedules may have.
const SCHEDULES: [(&str, &str, &str); 4] = [
    ("Paxos, 2 proposers", "paxos?q=2-0-blue.3-1-green", "crash=1"),
    ("Paxos as a script", "own.paxos", "crash=1"),
    ("two-phase commit, 3 participants", "commit?n=3", "lose=1,crash=1,timer=2"),
    (
        "hash ring, 3 requests",
        "ring?n=3&spare=0&v=1&r=3&keys=20&reads=spread&q=5-0-pkey1.6-2-gkey1.7-1-gkey1",
        "lose=1,crash=1,timer=1",
    ),
];

pub struct Searched {
    pub name: &'static str,
    pub states: u64,
    pub seconds: f64,
    pub bytes: u64,
}

impl Searched {
    /// States a second.
    pub fn rate(&self) -> f64 {
        self.states as f64 / self.seconds
    }

    pub fn line(&self) -> String {
        let Searched { name, states, bytes, .. } = self;
        format!(
            "{name}: {states} states, {:.0} a second, {} bytes each",
            self.rate(),
            bytes / states
        )
    }
}

/// Searches without leaving anything out.
pub fn measure(now_ms: impl Fn() -> f64) -> Vec<Searched> {
    let searches = SCHEDULES.into_iter().map(|(name, payload, budget)| {
        let decoded = link::decode(payload, catalog::PROTOCOLS).expect(payload);
        let budget = Budget::parse(budget).expect(budget);
        let scope = SearchScope { events: 0, budget, wanted: None };
        let settings = Settings { states_max: STATES, ..Settings::default() };
        let began = now_ms();
        let mut search = search_violation(&decoded.scenario, scope, settings).expect(payload);
        while search.status() == SearchStatus::Running {
            search.advance(BLOCK, 1);
        }
        let (seconds, counts) = ((now_ms() - began) / 1000.0, search.counts());
        Searched { name, states: counts.distinct, seconds, bytes: counts.bytes }
    });
    searches.collect()
}
