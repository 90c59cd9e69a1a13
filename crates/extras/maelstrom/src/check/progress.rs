//! Checks that enough operations succeeded: for `--availability`, and for a verdict to mean
//! anything. A node that never answers breaks no rule of any workload.

use std::collections::BTreeMap;

use splitbrain_judge::evidence::{Missing, Tally};

use crate::call::Call;
use crate::check::{Check, worst};
use crate::client::PATIENCE_US;
use crate::fault::FaultKind;
use crate::history::{Operation, violation};
use crate::log::Seconds;
use crate::options::{Options, Workload};
use crate::plan::Plan;
use crate::report::{Verdict, ViolationKind, excerpt};
use crate::response::Reply;
use crate::statistics::Counts;

/// Fewer requests of a type can all fail by bad luck, for instance before a leader is elected.
const CONVINCING_FAILURES: usize = 5;

/// Requires a success among the requests of each type, as Jepsen's `stats` checker does.
pub fn successes(plan: &Plan, operations: &[Operation]) -> Verdict {
    if operations.iter().all(|operation| operation.is_final) {
        return Verdict::Undecided("No request was sent. Raise --rate or --time-limit.".into());
    }
    let mut by_type: BTreeMap<&str, Vec<&Operation>> = BTreeMap::new();
    for operation in operations {
        let name = match &operation.call {
            call @ Call::Txn(_) if call.writes() => "writing txn",
            call => call.name(),
        };
        by_type.entry(name).or_default().push(operation);
    }
    let is_dead = !operations.iter().any(Operation::is_conclusive);
    by_type.retain(|_, all| !all.iter().copied().any(Operation::is_conclusive));
    worst(by_type.into_iter().map(|(name, all)| {
        let none = format!("No {name} request succeeded, out of {}", all.len());
        if !plan.has_faults() && (is_dead || all.len() >= CONVINCING_FAILURES) {
            let summary = format!("{none}, although no fault was injected.");
            Verdict::Violated(violation(ViolationKind::NeverSucceeded, summary, [all[0]]))
        } else if all.len() < CONVINCING_FAILURES
            || matches!(all[0].call, Call::CommitOffsets(_) | Call::ListCommittedOffsets(_))
        {
            // It may be bad luck, or no rule depends on their responses.
            Verdict::Holds
        } else {
            Verdict::Undecided(format!("{none}, so there was too little to check."))
        }
    }))
}

/// Requires a write before the recovery phase and a read, without which any store would pass.
pub fn evidence(options: &Options, operations: &[Operation]) -> Verdict {
    let has_state = !matches!(options.workload, Workload::Echo | Workload::UniqueIds);
    let succeeded = operations.iter().filter(|it| !it.is_final && it.reply().is_some());
    // Where the recovery phase writes, its reads may find only what it wrote.
    let writes_finally = operations.iter().any(|it| it.is_final && it.call.writes());
    let reads = operations.iter().filter(|it| it.call.reads());
    let mut found = reads.clone().filter(|it| !it.is_final || !writes_finally);
    let has_written = succeeded.clone().any(|it| it.call.writes())
        || found.any(|it| it.reply().is_some_and(Reply::shows_a_write));
    let tally = Tally {
        has_success: has_written || succeeded.clone().next().is_some(),
        expects_reads: has_state,
        has_read: reads.clone().any(Operation::is_conclusive),
        expects_writes: has_state,
        has_written,
    };
    let missing = match tally.missing() {
        None => return Verdict::Holds,
        Some(_) if !has_state => "request succeeded before the recovery phase",
        Some(Missing::Read) if has_written => "read succeeded",
        Some(_) => "write succeeded before the recovery phase",
    };
    Verdict::Undecided(format!("No {missing}, so there was too little to check."))
}

pub fn availability(plan: &Plan, operations: &[Operation]) -> Check {
    let workload = plan.options.workload;
    // Requests that are repeated until a node has recovered are expected to fail at first.
    let counted = operations.iter().filter(|it| !it.is_final || workload.is_eventual());
    let mut failures = counted.clone().filter(|it| it.reply().is_none());
    let (total, failed) = (counted.count() as u64, failures.clone().count() as u64);
    let ok = total - failed;
    let (first, rule) = match plan.options.availability_ppm {
        Some(ppm) if ok * 1_000_000 < total * u64::from(ppm) => {
            let percent = format!("{}.{:04}", ppm / 10_000, ppm % 10_000);
            let percent = percent.trim_end_matches('0').trim_end_matches('.');
            (failures.next(), format!("--availability requires {percent}%"))
        }
        // Maelstrom's checker counts a missing echo as a wrong one.
        None if workload == Workload::Echo => (
            failures.find(|it| it.response.is_some() || !is_ever_stopped(plan, it.server)),
            "every echo to a running node must".into(),
        ),
        _ => return Ok(()),
    };
    let share = Counts { ok, failed, unknown: 0 }.availability();
    let summary = format!(
        "{ok} of {total} operations succeeded ({share}), but {rule}. This is the first that did not:"
    );
    first.map_or(Ok(()), |first| Err(violation(ViolationKind::Unavailable, summary, [first])))
}

fn is_ever_stopped(plan: &Plan, node: u16) -> bool {
    let mut own = plan.faults.iter().map(|it| &it.kind).filter(|kind| kind.nodes() == [node]);
    own.any(|kind| kind.nemesis().stops_nodes() || matches!(kind, FaultKind::SlowNode(..)))
}

/// Requires every node to serve the requests of the recovery phase.
pub fn recovery(options: &Options, operations: &[Operation]) -> Verdict {
    let reads_once = options.workload.is_eventual() && options.workload != Workload::Kafka;
    worst((0..options.node_count).map(|node| {
        let own = operations.iter().rev().filter(|it| it.server == node);
        let finals = own.clone().take_while(|it| it.is_final);
        let finals = finals.filter(|it| !matches!(it.call, Call::CommitOffsets(_)));
        let failures: Vec<_> = finals.clone().take_while(|it| !it.is_conclusive()).collect();
        let (Some(&last), Some(&first)) = (failures.first(), failures.last()) else {
            return Verdict::Holds;
        };
        if reads_once && failures.len() < finals.count() {
            return Verdict::Holds;
        }
        let answer = own.filter(|it| it.response.is_some()).max_by_key(|it| it.end());
        let last_answer = answer.map_or("It never answered a client.".into(), |it| {
            let (time, body) = (Seconds(it.end().time_us).inline(), it.response.as_deref());
            format!("Its last answer, at {time}, was {}.", excerpt(body.unwrap_or_default()))
        });
        let (name, waited_us) = (last.call.name(), last.end().time_us - first.invoked.time_us);
        if waited_us < PATIENCE_US || failures.iter().any(|it| it.response.is_some()) {
            let fact = format!("The final {name} from n{node} did not succeed");
            return Verdict::Undecided(format!(
                "{fact}, 10 s after the last request and fault. {last_answer}"
            ));
        }
        let summary = format!(
            "n{node} is unresponsive: every final {name} timed out for {} s, \
             while no fault was active. {last_answer}",
            waited_us / 1_000_000
        );
        let evidence = answer.into_iter().chain([first, last]);
        Verdict::Violated(violation(ViolationKind::Unresponsive, summary, evidence))
    }))
}
