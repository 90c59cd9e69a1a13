//! Export of the client history for Jepsen and its checkers (`history.edn`): one map in Extensible
//! Data Notation per line, invocations and completions in the order in which they happened. Times
//! are in nanoseconds of simulated time. Comments at the end name the violations, which checkers
//! are to find by themselves.

use std::fmt::Write;

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;

use crate::clients::history::{
    self, ClientEvent, Completion, Edn, Operation, Outcome, Recorder, end_of,
};
use crate::export::{violation_line, violations};
use crate::player::Player;
use crate::script::run::{Recorded, RecordedTransaction};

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
    if player.clients().lanes().without_versions_found(player.clients().kind()).omits_keys() {
        text.push_str("; incomplete: only the operations on the first 256 keys are listed\n");
    }
    for violation in violations(player, 0..events_max) {
        let line = violation_line(player.cluster(), &violation).replace('\n', " ");
        let _ = writeln!(text, "; {} ms {line}", violation.at);
    }
    text
}

/// Why the history would lack operations, if it would.
pub fn omission(player: &dyn Player, events_max: u32) -> Option<LocalizedText> {
    let count = player.event_count().min(events_max);
    let recorded = player.script().and_then(|script| script.transactions(count));
    let cause =
        if player.clients().lanes().without_versions_found(player.clients().kind()).omits_keys() {
            localized!("clients use more than 256 keys", "客户端使用的键超过 256 个")
        } else if recorded?.any(|(_, so_far)| so_far.is_truncated) {
            localized!(
                "the script records more than a history holds",
                "脚本记录的内容超出了历史记录的容量"
            )
        } else {
            return None;
        };
    Some(localized!(
        "the history would lack operations, because {}; `splitbrain export history --until TIME` \
         exports that of a shorter run, and `splitbrain export events` every event",
        "历史记录会缺少操作，因为{}；`splitbrain export history --until TIME` 可导出较短运行的历史记录，\
         `splitbrain export events` 可导出所有事件",
        cause
    ))
}

/// The beginning of a transaction, or with an outcome its end.
struct Milestone {
    time: Time,
    client: NodeId,
    /// The transaction's position among those of its client.
    nth: usize,
    outcome: Option<Outcome>,
}

/// The transactions that a script has recorded with `history`; `None` if there are none.
fn recorded_history(player: &dyn Player, events_max: u32) -> Option<Vec<ClientEvent>> {
    let count = player.event_count().min(events_max);
    let (mut all, mut milestones) = (Vec::new(), Vec::new());
    for (time, Recorded { transactions: so_far, .. }) in player.script()?.transactions(count)? {
        add_milestones(&all, &so_far, time, &mut milestones);
        all = so_far;
    }
    if all.is_empty() {
        return None;
    }
    let mut recorder = Recorder::default();
    let mut processes: Vec<Option<u32>> = vec![None; all.len()];
    for Milestone { time, client, nth, outcome } in milestones {
        let at = first_of(client, &all) + nth;
        // An invocation lists the writes too, which matters if the outcome stays unknown.
        let steps = &all[at].steps;
        if let Some(outcome) = outcome {
            let completion = Completion { outcome, value: Some(listed_steps(steps, true)) };
            recorder.answer(completion, client, processes[at], time);
        } else {
            let operation = Operation { f: "txn", value: listed_steps(steps, false) };
            processes[at] = Some(recorder.begin(client, operation, time));
        }
    }
    Some(recorder.finish(end_of(player, count)))
}

/// Adds the beginnings and ends by which two lists of transactions differ.
fn add_milestones(
    before: &[RecordedTransaction],
    after: &[RecordedTransaction],
    time: Time,
    milestones: &mut Vec<Milestone>,
) {
    for of_client in after.chunk_by(|one, next| one.client == next.client) {
        let client = of_client[0].client;
        let known = &before[first_of(client, before)..];
        for (nth, now) in of_client.iter().enumerate() {
            let earlier = known.get(nth).filter(|earlier| earlier.client == client);
            if earlier.is_none() {
                milestones.push(Milestone { time, client, nth, outcome: None });
            }
            let was_open = earlier.is_none_or(|earlier| earlier.outcome == Outcome::Unknown);
            if was_open && now.outcome != Outcome::Unknown {
                milestones.push(Milestone { time, client, nth, outcome: Some(now.outcome) });
            }
        }
    }
}

/// The position of a client's first transaction.
fn first_of(client: NodeId, transactions: &[RecordedTransaction]) -> usize {
    transactions.partition_point(|known| known.client < client)
}

/// The steps of a transaction, with or without the versions that its reads found.
fn listed_steps(steps: &[[Edn; 3]], has_results: bool) -> Edn {
    let step = |[f, key, version]: &[Edn; 3]| {
        let is_known = has_results || *f == Edn::Keyword("w");
        Edn::Vector(vec![f.clone(), key.clone(), if is_known { version.clone() } else { Edn::Nil }])
    };
    Edn::Vector(steps.iter().map(step).collect())
}
