//! `broadcast` and `g-set`: every known element is in every final read.
//!
//! An element is known once its addition is acknowledged or a read has returned it, as in Jepsen's
//! `set-full` checker. That one looks only at the very last read, and so at one node.

use std::collections::BTreeMap;

use crate::call::Call;
use crate::check::Check;
use crate::history::{Operation, violation};
use crate::report::ViolationKind;
use crate::response::Reply;
use crate::statistics::Latencies;

/// A successful read with its elements, sorted.
struct Read<'a> {
    operation: &'a Operation,
    elements: Vec<i64>,
}

impl Read<'_> {
    fn lacks(&self, element: i64) -> bool {
        self.elements.binary_search(&element).is_err()
    }
}

fn reads(operations: &[Operation]) -> Vec<Read<'_>> {
    let reads = operations.iter().filter_map(|operation| {
        let Some(Reply::Elements(elements)) = operation.reply() else { return None };
        let mut elements = elements.clone();
        elements.sort_unstable();
        Some(Read { operation, elements })
    });
    reads.collect()
}

fn additions(operations: &[Operation]) -> BTreeMap<i64, &Operation> {
    let additions = operations.iter().filter_map(|operation| match operation.call {
        Call::Broadcast(element) | Call::AddElement(element) => Some((element, operation)),
        _ => None,
    });
    additions.collect()
}

/// Returns each known element with the first operation whose response shows it.
fn known<'a>(operations: &'a [Operation], reads: &[Read<'a>]) -> BTreeMap<i64, &'a Operation> {
    let mut known = additions(operations);
    known.retain(|_, addition| addition.reply().is_some());
    for Read { operation, elements } in reads {
        for element in elements {
            let first = known.entry(*element).or_insert(operation);
            if operation.end() < first.end() {
                *first = operation;
            }
        }
    }
    known
}

pub fn check(operations: &[Operation], remarks: &mut Vec<String>) -> Check {
    let (additions, reads) = (additions(operations), reads(operations));
    let repeats = |read: &&Read| read.elements.array_windows().any(|[a, b]| a == b);
    if let Some(read) = reads.iter().find(repeats) {
        remarks.push(format!("n{} returned a value twice in one read.", read.operation.server));
    }
    let known = known(operations, &reads);
    for (element, &witness) in &known {
        let addition = additions.get(element).filter(|it| it.invoked < witness.end()).copied();
        let problem = match addition {
            None => "which no client had sent",
            Some(addition) if addition.has_failed() => {
                "although an error said that it was not added"
            }
            Some(_) => continue,
        };
        let summary = format!("n{} returned {element}, {problem}.", witness.server);
        let evidence = addition.into_iter().chain([witness]);
        return Err(violation(ViolationKind::UnexpectedValue, summary, evidence));
    }
    for read in reads.iter().filter(|read| read.operation.is_final) {
        let due = known.iter().filter(|(_, witness)| !witness.is_final);
        let lost: Vec<_> = due.filter(|(element, _)| read.lacks(**element)).collect();
        let Some(&(element, &witness)) = lost.first() else { continue };
        let addition = additions[element];
        let (how, proof) = match addition.reply() {
            Some(_) => ("acknowledged", addition),
            None => ("returned earlier", witness),
        };
        let others = match lost.len() {
            1 => String::new(),
            count => format!(" It lacks {count} values in all."),
        };
        let (node, source) = (read.operation.server, proof.server);
        let summary =
            format!("The final read from n{node} lacks {element}, which n{source} {how}.{others}");
        return Err(violation(
            ViolationKind::LostWrite,
            summary,
            [addition, proof, read.operation],
        ));
    }
    Ok(())
}

/// Returns Jepsen's stable latencies: from when an element is known to the last read without it.
pub fn stable_latency(operations: &[Operation]) -> Option<Latencies> {
    let reads = reads(operations);
    let latencies = known(operations, &reads).into_iter().filter_map(|(element, witness)| {
        let known_us = witness.end().time_us;
        let later = reads.iter().rev().take_while(|it| it.operation.invoked.time_us > known_us);
        match later.map(|read| (read.lacks(element), read.operation)).find(|(lacks, _)| *lacks) {
            Some((_, read)) if read.is_final => None,
            Some((_, read)) => Some(read.invoked.time_us - known_us),
            None => Some(0),
        }
    });
    Latencies::of(latencies.collect())
}
