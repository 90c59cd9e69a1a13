//! Strategies for runs of a small database that keeps its guarantees or not.

use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::{Index, select};
use splitbrain_judge::operation::Outcome;
use splitbrain_judge::transactions::transaction::{Access, Transaction};
use splitbrain_testkit::property::one_in;

use crate::calls::{Call, End, Event, calls, ends, events};

#[derive(Clone, Copy)]
pub struct Plan {
    pub transactions: usize,
    pub sessions: u32,
    pub keys: u32,
    /// So many keys, from the first one on, are lists.
    pub lists: u32,
    /// Every transaction reads the newest versions, and all are answered.
    pub is_correct: bool,
}

/// What a transaction reads.
#[derive(Clone, Copy, Debug)]
enum Sight {
    Newest,
    /// What was there at its invocation.
    Snapshot,
    /// Any version that was ever there, chosen for each read.
    Anything,
}

#[derive(Debug)]
struct Body {
    /// A key, whether it is written, and the version that [`Sight::Anything`] reads.
    steps: Vec<(u32, bool, Index)>,
    sight: Sight,
    end: End,
    /// Whether its writes are visible.
    is_applied: bool,
}

pub fn runs(plan: Plan) -> impl Strategy<Value = Vec<Transaction>> {
    let steps = vec((0..plan.keys, any::<bool>(), any::<Index>()), 1..=4);
    let sight = select(&[Sight::Newest, Sight::Newest, Sight::Snapshot, Sight::Anything]);
    let body = (steps, sight, ends(20), one_in(4), one_in(2)).prop_map(
        move |(steps, sight, end, seldom, often)| {
            let (sight, end) =
                if plan.is_correct { (Sight::Newest, End::Ok) } else { (sight, end) };
            let is_applied = match end {
                End::Ok => true,
                End::Failed => seldom,
                End::Unknown => often,
            };
            Body { steps, sight, end, is_applied }
        },
    );
    calls(plan.sessions, plan.transactions, body).prop_map(move |calls| run(&calls, plan))
}

/// Each transaction takes place at its response. Versions are numbered as they are written.
fn run(calls: &[Call<Body>], plan: Plan) -> Vec<Transaction> {
    let mut transactions: Vec<Transaction> = Vec::new();
    let mut versions: Vec<Vec<i64>> = vec![Vec::new(); plan.keys as usize];
    let mut snapshots: Vec<Vec<usize>> = Vec::new();
    let mut number = 0;
    for (index, event) in events(calls) {
        match event {
            Event::Invocation(at) => {
                snapshots.push(versions.iter().map(Vec::len).collect());
                let (session, accesses, outcome) =
                    (calls[at].session, Vec::new(), Outcome::Unknown);
                transactions.push(Transaction { session, accesses, asked: index, outcome });
            }
            Event::Response(at) => {
                let (body, mut after) = (&calls[at].what, versions.clone());
                transactions[at].accesses =
                    access(body, plan, &snapshots[at], &mut after, &mut number);
                transactions[at].outcome = body.end.at(index);
                if body.is_applied {
                    versions = after;
                }
            }
        }
    }
    transactions
}

/// The accesses of one transaction.
fn access(
    body: &Body,
    plan: Plan,
    snapshot: &[usize],
    versions: &mut [Vec<i64>],
    number: &mut i64,
) -> Vec<Access> {
    let before: Vec<usize> = versions.iter().map(Vec::len).collect();
    let accesses = body.steps.iter().map(|&(key, is_write, version)| {
        let (at, is_list) = (key as usize, key < plan.lists);
        if is_write {
            *number += 1;
            versions[at].push(*number);
            return match is_list {
                true => Access::Append { key, element: *number },
                false => Access::Write { key, version: *number },
            };
        }
        let seen = match body.sight {
            Sight::Newest => before[at],
            Sight::Snapshot => snapshot[at],
            Sight::Anything => version.index(before[at] + 1),
        };
        let (others, own) = (&versions[at][..seen], &versions[at][before[at]..]);
        match is_list {
            true => Access::ReadList { key, elements: [others, own].concat() },
            false => Access::Read { key, version: own.last().or(others.last()).copied() },
        }
    });
    accesses.collect()
}
