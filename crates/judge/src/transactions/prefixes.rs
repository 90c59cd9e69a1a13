//! Prefixes of a history of transactions. All extensions of an illegal one are illegal too.

use crate::hashing::Table;
use crate::operation::Outcome;
use crate::transactions::transaction::{Access, Transaction};

pub struct Prefixes<'a> {
    transactions: &'a [Transaction],
    /// By transaction: the index from which it is in a prefix. That is its invocation, or the
    /// response of an earlier read of its writes, which only levels about real time forbid.
    needed_from: Vec<u32>,
}

impl<'a> Prefixes<'a> {
    pub fn new(transactions: &'a [Transaction]) -> Prefixes<'a> {
        let mut first_reads = Table::default();
        for transaction in transactions {
            let Outcome::Ok(index) = transaction.outcome else { continue };
            for access in &transaction.accesses {
                for version in access.found() {
                    let first = first_reads.entry((access.key(), *version)).or_insert(index);
                    *first = index.min(*first);
                }
            }
        }
        let needed_from = transactions.iter().map(|transaction| {
            let written =
                transaction.accesses.iter().filter_map(|it| Some((it.key(), it.written()?)));
            let read = written.filter_map(|version| first_reads.get(&version).copied());
            read.fold(transaction.asked, u32::min)
        });
        Prefixes { transactions, needed_from: needed_from.collect() }
    }

    /// The history up to the event at `index`. Transactions keep their numbers. Those without a
    /// response by then keep only their writes, and those that fail later stay failed.
    pub fn until(&self, index: u32) -> Vec<Transaction> {
        let count = self.needed_from.iter().rposition(|from| *from <= index).map_or(0, |at| at + 1);
        let known = self.transactions[..count].iter().zip(&self.needed_from);
        let known = known.map(|(transaction, needed_from)| {
            let outcome = match transaction.outcome {
                Outcome::Ok(end) if end > index => Outcome::Unknown,
                outcome => outcome,
            };
            let is_known = |access: &&Access| {
                *needed_from <= index
                    && (matches!(outcome, Outcome::Ok(_)) || access.written().is_some())
            };
            let accesses = transaction.accesses.iter().filter(is_known).cloned().collect();
            Transaction { accesses, outcome, ..*transaction }
        });
        known.collect()
    }
}
