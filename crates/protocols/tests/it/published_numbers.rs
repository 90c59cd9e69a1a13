//! Chains, backups, quorums and locks against the numbers of their papers, and numbers derived from
//! them. `tests/models/README.md` says which tables of `numbers.json` are not used.

use serde_json::Value as Json;
use splitbrain_scenario::gallery::build::faults;
use splitbrain_scenario_testkit::runs::{finished, open, violated};
use splitbrain_sim::fault::Fault;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::world::network::LinkConfig;

use crate::chain_replication::latency_ms;
use crate::raft_steps::{list, number};

fn table(name: &str) -> Vec<Json> {
    let file: Json =
        serde_json::from_str(include_str!("../../../../tests/models/numbers.json")).expect("JSON");
    list(&file, name).clone()
}

/// The number of messages that are delivered, without those of the monitor.
fn messages(link: &str) -> u32 {
    let timeline = finished(&open(&format!("{link}&until=250"))).timeline();
    let is_counted =
        |line: &&str| line.contains(" deliver ") && !line.contains("M→") && !line.contains("→M");
    timeline.lines().filter(is_counted).count() as u32
}

#[test]
fn chains_and_backups_take_the_published_time_and_messages() {
    for (name, protocol) in [("chain", "chain"), ("primary_backup", "backup")] {
        for row in table(name) {
            let (servers, acks) =
                (number(&row["t"]) as u16, row.get("acks_back").map_or(0, number));
            for (kind, word, acks) in [("update", "wx1", acks), ("query", "rx", 0)] {
                assert_eq!(row[format!("{kind}_ms")], latency_ms(protocol, servers, word), "{row}");
                let sent = messages(&format!("{protocol}?clients=1&n={servers}&q=100-0-{word}"));
                assert_eq!(row[format!("{kind}_messages")], sent - acks, "{kind}: {row}");
            }
        }
    }
}

#[test]
fn a_dirty_read_of_craq_asks_the_tail() {
    let (row, write) = (&table("craq")[0], "chain?reads=ask&clients=2&q=100-0-wx1");
    let of_read = |at_ms: u32| messages(&format!("{write}.{at_ms}-1-rx")) - messages(write);
    assert_eq!(row["dirty_read_messages"], of_read(120));
    assert_eq!(row["clean_read_messages"], of_read(180));
}

/// Faults that cut one of two clients off from these servers, which are counted from 0.
fn cuts(client: u16, servers: impl Iterator<Item = u32>) -> Vec<(u64, Fault)> {
    servers
        .map(|server| (1, Fault::Cut { a: NodeId(client), b: NodeId(2 + server as u16) }))
        .collect()
}

/// A write reaches W servers, and each set of R servers is read in a run of its own.
#[test]
fn as_many_quorums_are_stale_as_bailis_says() {
    for row in table("pbs") {
        let [n, r, w] = ["N", "R", "W"].map(|key| number(&row[key]));
        let link = format!("register?n={n}&r={r}&w={w}&tag=clock&back=off&q=5-0-wx1.100-1-rx");
        let is_stale = |quorum: &u32| {
            let mut scenario = open(&link);
            let unread = (0..n).filter(|server| quorum & (1 << server) == 0);
            scenario.faults = faults(&[cuts(0, w..n), cuts(1, unread)].concat());
            violated(&scenario).contains(&"Linearizable")
        };
        let quorums = (0..1_u32 << n).filter(|quorum| quorum.count_ones() == r);
        assert_eq!(row["stale"][0], quorums.clone().filter(is_stale).count(), "{row}");
        assert_eq!(row["stale"][1], quorums.count(), "{row}");
    }
}

#[test]
fn redlock_has_two_holders_once_the_shared_servers_forget() {
    let mut rows = table("redlock");
    rows.retain(|row| row["quorum"] == number(&row["N"]) / 2 + 1);
    assert_eq!(rows.len(), 2);
    for row in rows {
        let [n, quorum, needed] =
            ["N", "quorum", "nodes_that_must_forget"].map(|key| number(&row[key]));
        let link = format!("lock?kind=redlock&n={n}&store=none&ttl=500&work=300&q=5-0-a.60-1-b");
        for forgetful in [needed - 1, needed] {
            let mut script = [cuts(0, quorum..n), cuts(1, 0..n - quorum)].concat();
            for node in (quorum - forgetful..quorum).map(|server| NodeId(2 + server as u16)) {
                script.extend([(45, Fault::Crash { node }), (50, Fault::Restart { node })]);
            }
            let mut scenario = open(&format!("{link}&until=150"));
            scenario.faults = faults(&script);
            assert_eq!(violated(&scenario).contains(&"One believer"), forgetful == needed, "{row}");
        }
    }
}

#[test]
fn leases_end_when_the_drifting_clocks_say() {
    let mut rows = table("lease");
    rows.retain(|row| row["client_ms"] == 1_000 || row["client_ms"] == 900);
    assert_eq!(rows.len(), 5);
    for row in rows {
        let margin = (1_000 - number(&row["client_ms"])) / 10;
        let count = if row["counts_from"] == "answer" { "answer" } else { "ask" };
        let rules =
            format!("ttl=1000&work=2000&renew=off&store=none&margin={margin}&count={count}");
        let mut scenario = open(&format!("lock?{rules}&q=100-0-a&until=1200"));
        let delay_us = u64::from(number(&row["delay_ms"])) * 1_000;
        scenario.network.default = LinkConfig::fixed(delay_us);
        let (client, service) = (NodeId(0), NodeId(2));
        let drift =
            |node, key: &str| (1, Fault::DriftClock { node, rate_permille: number(&row[key]) });
        scenario.faults = faults(&[drift(client, "client_rate"), drift(service, "service_rate")]);
        let player = finished(&scenario);
        for (node, key) in [(client, "client_stops_at_ms"), (service, "service_frees_at_ms")] {
            let mut held = player.clients().lanes().held.iter();
            let lease = held.find(|span| span.node == node && span.holding.value.is_some());
            let end_us = lease.and_then(|lease| lease.end()).expect(key).us();
            let found_us = end_us - 100_000 - delay_us;
            let expected_us = (row[key].as_f64().expect(key) * 1_000.0).round() as u64;
            // Clocks tick in whole microseconds.
            assert!(found_us.abs_diff(expected_us) <= 1, "{key} is {found_us} µs: {row}");
        }
    }
}
