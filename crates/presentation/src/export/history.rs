//! Export of the client history for Jepsen and its checkers (`history.edn`): one map in Extensible
//! Data Notation per line, invocations and completions in the order in which they happened. Times
//! are in nanoseconds of simulated time. Comments at the end name the violations, which checkers
//! are to find by themselves.

use std::fmt::Write;

use crate::export::{violation_line, violations};
use crate::history::{self, ClientEvent, Completion, Edn, Operation, Outcome, Recorder, end_of};
use crate::player::Player;

pub fn write(player: &dyn Player, events_max: u32) -> String {
    let nodes = &player.cluster().nodes;
    let mut text = String::new();
    let events = recorded_history(player, events_max)
        .unwrap_or_else(|| history::client_history(player, events_max));
    for (index, event) in events.iter().enumerate() {
        let nanoseconds = u128::from(event.time.us()) * 1_000;
        let kind = event.kind.name();
        let node = nodes.get(event.node.index());
        let node = Edn::text(node.map_or("", |node| &node.name));
        let _ = writeln!(
            text,
            "{{:index {index}, :time {nanoseconds}, :process {}, :type :{kind}, :f :{}, :value {}, \
             :node {node}{}}}",
            event.process,
            event.f,
            event.value,
            if event.is_stored { ", :initial true" } else { "" }
        );
    }
    if player.lanes().whole(player.clients()).omits_keys() {
        text.push_str("; incomplete: only the operations on the first 256 keys are listed\n");
    }
    for violation in violations(player, 0..events_max) {
        let line = violation_line(player.cluster(), &violation).replace('\n', " ");
        let _ = writeln!(text, "; {} ms {line}", violation.at);
    }
    text
}

/// The transactions that a script has recorded with `history`; `None` if there are none.
fn recorded_history(player: &dyn Player, events_max: u32) -> Option<Vec<ClientEvent>> {
    let count = player.event_count().min(events_max);
    let script = player.script()?;
    let (_, all) = script.transactions(count)?.last()?;
    if all.is_empty() {
        return None;
    }
    let mut recorder = Recorder::default();
    let mut processes: Vec<Option<u32>> = vec![None; all.len()];
    let mut has_ended = vec![false; all.len()];
    for (time, so_far) in script.transactions(count)? {
        for of_client in so_far.chunk_by(|one, next| one.client == next.client) {
            let first = all.partition_point(|known| known.client < of_client[0].client);
            for (at, now) in (first..).zip(of_client) {
                // An invocation lists the writes too, which matters if the outcome stays unknown.
                let steps = &all[at].steps;
                let process = *processes[at].get_or_insert_with(|| {
                    let operation = Operation { f: "txn", value: listed_steps(steps, false) };
                    recorder.begin(now.client, operation, time)
                });
                if now.outcome != Outcome::Unknown && !has_ended[at] {
                    has_ended[at] = true;
                    let value = Some(listed_steps(steps, true));
                    let completion = Completion { outcome: now.outcome, value };
                    recorder.answer(completion, now.client, Some(process), time);
                }
            }
        }
    }
    Some(recorder.finish(end_of(player, count)))
}

/// The steps of a transaction, with or without the versions that its reads found.
fn listed_steps(steps: &[[Edn; 3]], has_results: bool) -> Edn {
    let step = |[f, key, version]: &[Edn; 3]| {
        let is_known = has_results || *f == Edn::Keyword("w");
        Edn::Vector(vec![f.clone(), key.clone(), if is_known { version.clone() } else { Edn::Nil }])
    };
    Edn::Vector(steps.iter().map(step).collect())
}
