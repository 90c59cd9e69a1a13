//! How fast five servers with a replicated log are simulated while a client writes steadily, until
//! their logs have 10,000 entries.

use splitbrain::catalog;
use splitbrain::scenario::gallery::build::requests;
use splitbrain::scenario::link;
use splitbrain::scenario::scenario::Scenario;

const PROTOCOLS: [&str; 3] = ["raft", "multipaxos", "vr"];
/// A server that is down lags further behind with each entry.
const FAULTS: [(&str, &str); 2] = [("all up", ""), ("one down", "&f=1c5")];
const WRITES: u64 = 9_999;
/// With the heartbeats in between, Raft comes to a million events.
const WRITE_EVERY_MS: u64 = 470;

/// One line for each protocol and fault. `paxos_rate` is what they are compared with.
pub fn lines(now_ms: impl Fn() -> f64, paxos_rate: f64) -> Vec<String> {
    let mut lines = Vec::new();
    for protocol in PROTOCOLS {
        for (name, faults) in FAULTS {
            let mut player = catalog::open(&steady_writes(protocol, faults)).expect(protocol);
            let started = now_ms();
            while !player.advance(10_000).finished {}
            let events = player.event_count();
            let rate = f64::from(events) / (now_ms() - started) * 1000.0;
            lines.push(format!(
                "{protocol}, {name}: {events} events, {rate:.0} per second, {:.2} times Paxos",
                rate / paxos_rate
            ));
        }
    }
    lines
}

fn steady_writes(protocol: &str, faults: &str) -> Scenario {
    let until = (WRITES + 1) * WRITE_EVERY_MS;
    let payload = format!("{protocol}?n=5&clients=1&q=1-0-rx&until={until}{faults}");
    let decoded = link::decode(&payload, catalog::PROTOCOLS).expect(&payload);
    let write = |value: u64| requests(&[(value * WRITE_EVERY_MS, 0, &format!("wx{value}"))]);
    let requests = (1..=WRITES).flat_map(write).collect();
    Scenario { requests, ..Scenario::clone(&decoded.scenario) }
}
