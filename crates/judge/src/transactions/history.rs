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
    /// A transaction without a response may commit after later ones of its client, so it is then a
    /// session of its own. This maps it to the client's previous transaction, which it follows.
    pub forks: BTreeMap<usize, usize>,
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
        let (mut forked, mut forks) = (Vec::new(), BTreeMap::new());
        for (_, at) in &invoked {
            let session = sessions.entry(transactions[*at].session).or_default();
            if let Some(open) = session.pop_if(|it| transactions[*it].outcome == Outcome::Unknown) {
                forked.push(vec![open]);
                forks.extend(session.last().map(|previous| (open, *previous)));
            }
            session.push(*at);
        }
        let sessions = sessions.into_values().chain(forked).collect();
        Ok(History { transactions: transactions.len(), sessions, forks, invoked, responded, keys })
    }
}
