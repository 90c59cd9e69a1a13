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
    /// The indices of invocations and responses in the order of events, each with its transaction.
    pub invoked: Vec<(u32, usize)>,
    pub responded: Vec<(u32, usize)>,
    pub keys: Vec<Versions>,
}

impl History {
    /// An error is the verdict on every level.
    pub fn new(transactions: &[Transaction], order: VersionOrder) -> Result<History, Verdict> {
        let (committed, keys) = accesses::committed(transactions, order)?;
        let (mut invoked, mut responded) = (Vec::new(), Vec::new());
        for (at, transaction) in transactions.iter().enumerate().filter(|(at, _)| committed[*at]) {
            invoked.push((transaction.asked, at));
            if let Outcome::Ok(end) = transaction.outcome {
                responded.push((end, at));
            }
        }
        invoked.sort();
        responded.sort();
        let mut sessions: BTreeMap<u32, Vec<usize>> = BTreeMap::new();
        for (_, at) in &invoked {
            sessions.entry(transactions[*at].session).or_default().push(*at);
        }
        let sessions = sessions.into_values().collect();
        Ok(History { transactions: transactions.len(), sessions, invoked, responded, keys })
    }
}
