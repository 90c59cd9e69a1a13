//! A history as all levels see it: only committed transactions, with sessions, times and versions.

use std::collections::BTreeMap;

use crate::operation::Outcome;
use crate::transactions::accesses;
use crate::transactions::transaction::{Transaction, VersionOrder};
use crate::transactions::verdict::Verdict;
use crate::transactions::versions::Versions;

pub struct History {
    /// The number of transactions, also of those that did not commit.
    pub transactions: usize,
    /// The transactions of each session in their order.
    pub sessions: Vec<Vec<usize>>,
    /// The places of questions and answers in the order of events, each with its transaction.
    pub asked: Vec<(u32, usize)>,
    pub answered: Vec<(u32, usize)>,
    pub keys: Vec<Versions>,
}

impl History {
    /// An error is the verdict on every level.
    pub fn new(transactions: &[Transaction], order: VersionOrder) -> Result<History, Verdict> {
        let (committed, keys) = accesses::committed(transactions, order)?;
        let (mut asked, mut answered) = (Vec::new(), Vec::new());
        for (at, transaction) in transactions.iter().enumerate().filter(|(at, _)| committed[*at]) {
            asked.push((transaction.asked, at));
            if let Outcome::Ok(end) = transaction.outcome {
                answered.push((end, at));
            }
        }
        asked.sort();
        answered.sort();
        let mut sessions: BTreeMap<u32, Vec<usize>> = BTreeMap::new();
        for (_, at) in &asked {
            sessions.entry(transactions[*at].session).or_default().push(*at);
        }
        let sessions = sessions.into_values().collect();
        Ok(History { transactions: transactions.len(), sessions, asked, answered, keys })
    }
}
