//! Generated runs of a small database that keeps its promises or not: plain functions of a seed.

use splitbrain_judge::operation::Outcome;
use splitbrain_judge::transactions::transaction::{Access, Transaction};
use splitbrain_testkit::chance::Chance;

#[derive(Clone, Copy)]
pub struct Plan {
    pub transactions: usize,
    pub sessions: u64,
    pub keys: u64,
    /// So many keys, from the first one on, are lists.
    pub lists: u64,
    /// Every transaction reads the newest versions, and all are answered.
    pub is_correct: bool,
}

/// What a transaction reads.
#[derive(Clone, Copy, PartialEq)]
enum Sight {
    Newest,
    /// What was there when it was asked for.
    Snapshot,
    /// Anything that was ever there, each time anew.
    Anything,
}

/// Each transaction takes place when it is answered. Versions are numbered as they are written.
pub fn run(chance: &mut Chance, plan: Plan) -> Vec<Transaction> {
    let mut transactions: Vec<Transaction> = Vec::new();
    let mut versions: Vec<Vec<i64>> = vec![Vec::new(); plan.keys as usize];
    let mut open: Vec<Option<(usize, Vec<usize>)>> = vec![None; plan.sessions as usize];
    let (mut event, mut number) = (0, 0);
    while transactions.len() < plan.transactions || open.iter().any(Option::is_some) {
        let session = chance.between(0, plan.sessions - 1) as usize;
        let Some((at, snapshot)) = open[session].take() else {
            if transactions.len() < plan.transactions {
                let lengths = versions.iter().map(Vec::len).collect();
                open[session] = Some((transactions.len(), lengths));
                let (accesses, outcome) = (Vec::new(), Outcome::Unknown);
                let session = session as u32;
                transactions.push(Transaction { session, accesses, asked: event, outcome });
                event += 1;
            }
            continue;
        };
        let sights = [Sight::Newest, Sight::Newest, Sight::Snapshot, Sight::Anything];
        let sight = if plan.is_correct { Sight::Newest } else { *chance.pick(&sights) };
        let before = versions.clone();
        let accesses = access(chance, plan, sight, &snapshot, &mut versions, &mut number);
        let outcome = match chance.between(0, 19) {
            0 if !plan.is_correct => Outcome::Failed(event),
            1 if !plan.is_correct => Outcome::Unknown,
            _ => Outcome::Ok(event),
        };
        // What failed is seldom to be seen, and what was not answered now and then.
        let is_undone = match outcome {
            Outcome::Ok(_) => false,
            Outcome::Failed(_) => !chance.one_in(4),
            Outcome::Unknown => chance.one_in(2),
        };
        if is_undone {
            versions = before;
        }
        transactions[at].accesses = accesses;
        transactions[at].outcome = outcome;
        event += 1;
    }
    transactions
}

/// The accesses of one transaction.
fn access(
    chance: &mut Chance,
    plan: Plan,
    sight: Sight,
    snapshot: &[usize],
    versions: &mut [Vec<i64>],
    number: &mut i64,
) -> Vec<Access> {
    let before: Vec<usize> = versions.iter().map(Vec::len).collect();
    let count = chance.between(1, 4);
    let accesses = (0..count).map(|_| {
        let key = chance.between(0, plan.keys - 1);
        let (at, is_list, key) = (key as usize, key < plan.lists, key as u32);
        if chance.one_in(2) {
            *number += 1;
            versions[at].push(*number);
            return match is_list {
                true => Access::Append { key, element: *number },
                false => Access::Write { key, version: *number },
            };
        }
        let seen = match sight {
            Sight::Newest => before[at],
            Sight::Snapshot => snapshot[at],
            Sight::Anything => chance.between(0, before[at] as u64) as usize,
        };
        let (others, own) = (&versions[at][..seen], &versions[at][before[at]..]);
        match is_list {
            true => Access::ReadList { key, elements: [others, own].concat() },
            false => Access::Read { key, version: own.last().or(others.last()).copied() },
        }
    });
    accesses.collect()
}
