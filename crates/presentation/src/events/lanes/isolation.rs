//! The transactions of clients, the isolation levels that their history satisfies, and the anomaly
//! that violates each other level.

use splitbrain_base::lang::{LocalizedText, StaticText};
use splitbrain_judge::operation::Outcome;
use splitbrain_judge::transactions::level::Level;
use splitbrain_judge::transactions::transaction::{
    Access, Transaction, VersionOrder, history_until,
};
use splitbrain_judge::transactions::verdict::{Verdict, Violation};
use splitbrain_judge::transactions::{BUDGET, first_illegal_response, judge};
use splitbrain_sim::protocol::NodeId;

use crate::events::lanes::transaction_text::Explainer;
use crate::events::lanes::verdict::{Status, history_positions};
use crate::events::lanes::{At, NamedKey, OperationEnd};

/// An isolation level, its name, and its guarantee.
type LevelText = (Level, StaticText, StaticText);

/// The isolation levels that the page shows, the strongest first. The variants that respect session
/// order are used, so that each level implies the next.
pub const SHOWN: [LevelText; 5] = [
    (
        Level::StrictSerializable,
        StaticText::new("Strictly serializable", "严格可串行化"),
        StaticText::new(
            "Transactions appear to run one at a time, in an order that respects real time",
            "事务看起来是串行执行的，且顺序与真实时间一致",
        ),
    ),
    (
        Level::StrongSessionSerializable,
        StaticText::new("Serializable", "可串行化"),
        StaticText::new(
            "Transactions appear to run one at a time, in an order that respects each client’s own order but not necessarily real time",
            "事务看起来是串行执行的，每个客户端的事务保持原有顺序，但不一定与真实时间一致",
        ),
    ),
    (
        Level::StrongSessionSnapshotIsolation,
        StaticText::new("Snapshot isolation", "快照隔离"),
        StaticText::new(
            "Each transaction reads from one snapshot, which includes its client’s earlier writes, and concurrent transactions never write the same key",
            "每个事务都从一个快照读取，其中包含该客户端之前的写入；并发事务不会写同一个键",
        ),
    ),
    (
        Level::ReadAtomic,
        StaticText::new("Read atomic", "原子读"),
        StaticText::new(
            "A transaction that sees one of another transaction’s writes sees all of them",
            "只要看到某个事务的一次写入，就能看到它的全部写入",
        ),
    ),
    (
        Level::ReadCommitted,
        StaticText::new("Read committed", "读已提交"),
        StaticText::new(
            "A transaction never sees aborted writes, or writes that depend on its own",
            "事务不会读到已中止的写入，也不会读到依赖于自身的写入",
        ),
    ),
];

/// A transaction of a client.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClientTransaction {
    /// The protocol's name for the transaction; empty if its node refused it.
    pub name: String,
    /// The node that received the request.
    pub node: NodeId,
    pub session: u32,
    pub accesses: Vec<TransactionAccess>,
    pub asked: At,
    pub end: OperationEnd,
}

/// A transaction's read and write of one key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TransactionAccess {
    /// The key's index in `Lanes::keys`.
    pub key: u32,
    /// The version that was read, preceded by all earlier ones. `None` if the client got no result.
    pub found: Option<Vec<i64>>,
    /// The version that the transaction wrote.
    pub made: Option<i64>,
}

/// The verdict on each isolation level for the transactions of a run.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct IsolationVerdicts {
    first_answer: Option<At>,
    breaks: Vec<(Level, At, Violation)>,
    undecided: Vec<Level>,
}

impl IsolationVerdicts {
    pub fn new(transactions: &[ClientTransaction]) -> IsolationVerdicts {
        let answers = || transactions.iter().filter_map(ClientTransaction::answered);
        let history: Vec<Transaction> = transactions.iter().map(judged).collect();

        let mut verdicts =
            IsolationVerdicts { first_answer: answers().min(), ..IsolationVerdicts::default() };
        let (strongest, ..) = SHOWN[0];
        if judge(&history, VersionOrder::Numbered, strongest, BUDGET) == Verdict::Holds {
            return verdicts;
        }

        for (level, ..) in SHOWN.into_iter().rev() {
            let judge = |known: &[Transaction]| judge(known, VersionOrder::Numbered, level, BUDGET);
            let Some(place) = first_illegal_response(&history, VersionOrder::Numbered, level)
            else {
                let is_undecided = judge(&history) == Verdict::Undecided;
                verdicts.undecided.extend(is_undecided.then_some(level));
                continue;
            };
            let at = |transaction: &Transaction| transaction.outcome == Outcome::Ok(place);
            let broken = history.iter().position(at).and_then(|at| transactions[at].answered());
            let Some(at) = broken else { continue };
            // What breaks a weaker level is the reason for the stronger ones, too.
            let weaker = verdicts.breaks.last().filter(|(_, known, _)| *known == at);
            let violation = match weaker {
                Some((_, _, violation)) => Some(violation.clone()),
                None => judge(&history_until(&history, place)).broken(),
            };
            verdicts.breaks.extend(violation.map(|violation| (level, at, violation)));
        }
        verdicts
    }

    /// The status of `level` after the first `applied` events.
    pub fn at(&self, level: Level, applied: u32) -> Status {
        let is_broken = |(known, at, _): &&(Level, At, _)| *known == level && at.event < applied;
        match self.breaks.iter().find(is_broken) {
            _ if self.first_answer.is_none_or(|first| first.event >= applied) => Status::Unasked,
            Some((_, at, _)) => Status::Broken(*at),
            None if self.undecided.contains(&level) => Status::NotDecided,
            None => Status::Holds,
        }
    }

    /// Explains the violation of `level` in sentences; empty if the level is not violated.
    pub fn reasons(
        &self,
        level: Level,
        transactions: &[ClientTransaction],
        keys: &[NamedKey],
    ) -> Vec<LocalizedText> {
        let Some((_, _, violation)) = self.breaks.iter().find(|(known, ..)| *known == level) else {
            return Vec::new();
        };
        let name = |transaction: &ClientTransaction| {
            LocalizedText::new(&transaction.name, format!("“{}”", transaction.name))
        };
        let names = transactions.iter().map(name).collect();
        let keys = keys.iter().map(|key| key.name.clone()).collect();
        let version = |version: i64| format!("v{version}");
        Explainer::new(names, keys, &version).sentences(violation)
    }
}

impl ClientTransaction {
    /// The event in which the client learned that the transaction committed.
    pub fn answered(&self) -> Option<At> {
        match self.end {
            OperationEnd::Answered(at) => Some(at),
            _ => None,
        }
    }
}

/// Converts a transaction to the checker's list-append model, in which a read reveals the order of
/// all earlier versions of its key.
fn judged(transaction: &ClientTransaction) -> Transaction {
    let mut accesses = Vec::new();
    for TransactionAccess { key, found, made } in &transaction.accesses {
        let read = found.clone().map(|elements| Access::ReadList { key: *key, elements });
        accesses.extend(read);
        accesses.extend(made.map(|element| Access::Append { key: *key, element }));
    }
    let (asked, outcome) = history_positions(transaction.asked, transaction.end);
    Transaction { session: transaction.session, accesses, asked, outcome }
}
