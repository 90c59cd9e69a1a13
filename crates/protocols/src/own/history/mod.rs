//! The history of a script's clients, which the history checker judges whenever a transaction ends.
//! An operation on a register is a transaction of one step.
//!
//! The history is a part of every state of a search. So it keeps the order of events only as far as
//! the script's levels depend on it.

mod anomalies;
mod check;
pub mod levels;
pub(crate) mod observer;
pub mod records;

use std::sync::Arc;

use splitbrain_base::lang::StaticText;
use splitbrain_judge::operation::Action;
use splitbrain_judge::session::SessionStep;
use splitbrain_script::tagged::{Tagged, Verb};
use splitbrain_script::value::{Item, Node, Value};

pub use crate::own::history::check::Checker;
use crate::own::history::records::Cursor;

/// A history with more transactions, or more values in their steps, is not judged.
const TRANSACTIONS_MAX: usize = 1_000;
const SIZE_MAX: u32 = 20_000;

const NOT_BEGUN: StaticText = StaticText::new(
    "no transaction of this name has begun: record \"history begin(name)\" first",
    "没有已开始的同名事务：请先记录“history begin(name)”",
);
const NO_VERSION: StaticText = StaticText::new(
    "a version is a number from 1, and a read of the initial one has 0 or none",
    "版本是从 1 开始的数，读到初始版本时写 0 或 none",
);
const NO_ROWS: StaticText = StaticText::new(
    "the rows of a scan are a map from each row to its version",
    "扫描的结果是从每一行到其版本的映射",
);

#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct History {
    /// Sorted by client, and those of a client by their beginning.
    transactions: Vec<Arc<Transaction>>,
    /// By node.
    cursors: Vec<Cursor>,
    /// Logical time: even while transactions begin, odd while they end.
    phase: u32,
    size: u32,
    /// Whether a transaction has ended since the last check.
    is_due: bool,
    /// Whether a transaction that reads has committed.
    has_read: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct Transaction {
    name: Value,
    client: Node,
    /// Whether the client has crashed since, or has begun another transaction before this ended.
    ends_session: bool,
    steps: Vec<TransactionStep>,
    /// The phase of its beginning.
    begun: u32,
    end: Option<End>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct End {
    phase: u32,
    is_commit: bool,
}

/// One read, write or scan of a transaction. A version of `None` is the initial one.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum TransactionStep {
    Read {
        key: Value,
        version: Option<i64>,
    },
    Write {
        key: Value,
        version: i64,
    },
    /// A predicate read of every key `[range, row]`. Rows that it lacks have their initial version.
    Scan {
        range: Value,
        rows: Value,
    },
}

impl History {
    /// The number of values that a copy takes. Copies share their transactions.
    pub fn values(&self) -> u32 {
        (self.transactions.len() + self.cursors.len()) as u32
    }

    pub fn is_too_long(&self) -> bool {
        self.transactions.len() > TRANSACTIONS_MAX || self.size > SIZE_MAX
    }

    /// Adds a record of a node. `is_timed` says whether a level depends on real time.
    fn record(&mut self, node: Node, record: Tagged, is_timed: bool) -> Result<(), StaticText> {
        let [name, arguments @ ..] = record.arguments else { return Ok(()) };
        if self.is_too_long() {
            return Ok(());
        }
        self.size += record.arguments.iter().map(Item::size).sum::<u32>();
        if record.verb == Verb::Begin {
            self.begin(node, name.clone(), is_timed);
            return Ok(());
        }
        let index = self.find(node, name).ok_or(NOT_BEGUN)?;
        match (record.verb, arguments) {
            (Verb::Read, [key, found]) => {
                self.add(
                    index,
                    TransactionStep::Read { key: key.clone(), version: version(found)? },
                );
            }
            (Verb::Write, [key, written]) => {
                let version = version(written)?.ok_or(NO_VERSION)?;
                self.add(index, TransactionStep::Write { key: key.clone(), version });
            }
            (Verb::Scan, [range, rows]) => {
                let Value::Map(entries) = rows else { return Err(NO_ROWS) };
                entries.list.iter().try_for_each(|(_, found)| version(found).map(drop))?;
                self.add(index, TransactionStep::Scan { range: range.clone(), rows: rows.clone() });
            }
            (verb, _) => self.end(index, verb == Verb::Commit, is_timed),
        }
        Ok(())
    }

    /// Adds what a client with `on read` and `on write` has done.
    pub fn follow(&mut self, client: Node, step: SessionStep, is_timed: bool) {
        let name = Value::Node(client);
        let key = Value::text("x");
        match step {
            _ if self.is_too_long() => {}
            SessionStep::Begun(access) => {
                let index = self.begin(client, name, is_timed);
                if let Action::Write(Some(version)) = access.action {
                    self.add(index, TransactionStep::Write { key, version });
                }
            }
            SessionStep::Answered(access) => {
                let Some(index) = self.find(client, &name) else { return };
                if let Action::Read(version) = access.action {
                    self.add(index, TransactionStep::Read { key, version });
                }
                self.end(index, true, is_timed);
            }
            SessionStep::Ended => self.end_session(client),
        }
    }

    /// The index of the latest transaction with this name, if possible one of this node.
    fn find(&self, node: Node, name: &Value) -> Option<usize> {
        let all = || self.transactions.iter();
        let own = all().rposition(|known| known.client == node && known.name == *name);
        own.or_else(|| all().rposition(|known| known.name == *name))
    }

    /// The index after the last transaction of a client, and that transaction.
    fn last_of(&mut self, client: Node) -> (usize, Option<&mut Arc<Transaction>>) {
        let index = self.transactions.partition_point(|known| known.client <= client);
        (index, self.transactions[..index].last_mut().filter(|last| last.client == client))
    }

    fn end_session(&mut self, client: Node) {
        if let Some(last) = self.last_of(client).1.filter(|last| !last.ends_session) {
            Arc::make_mut(last).ends_session = true;
        }
    }

    fn begin(&mut self, client: Node, name: Value, is_timed: bool) -> usize {
        let (index, last) = self.last_of(client);
        if last.is_some_and(|last| last.end.is_none()) {
            self.end_session(client);
        }
        if is_timed {
            self.phase = self.phase.next_multiple_of(2);
        }
        let begun = self.phase;
        let steps = Vec::new();
        let new = Transaction { name, client, ends_session: false, steps, begun, end: None };
        self.transactions.insert(index, Arc::new(new));
        index
    }

    /// A message that arrives twice repeats a step, and one that is late reads for nobody. A write
    /// may be applied after its commit.
    fn add(&mut self, index: usize, step: TransactionStep) {
        let known = &self.transactions[index];
        let is_new = match step {
            TransactionStep::Write { .. } => !known.steps.contains(&step),
            _ => known.end.is_none() && known.steps.last() != Some(&step),
        };
        if is_new {
            self.is_due |= known.end.is_some();
            Arc::make_mut(&mut self.transactions[index]).steps.push(step);
        }
    }

    /// Only the first end of a transaction counts.
    fn end(&mut self, index: usize, is_commit: bool, is_timed: bool) {
        if self.transactions[index].end.is_some() {
            return;
        }
        if is_timed {
            self.phase |= 1;
        }
        let ended = Arc::make_mut(&mut self.transactions[index]);
        ended.end = Some(End { phase: self.phase, is_commit });
        let reads = ended.steps.iter().any(|step| !matches!(step, TransactionStep::Write { .. }));
        self.has_read |= is_commit && reads;
        self.is_due = true;
    }
}

fn version(value: &Value) -> Result<Option<i64>, StaticText> {
    match value {
        Value::None | Value::Number(0) => Ok(None),
        Value::Number(version @ 1..) => Ok(Some(*version)),
        _ => Err(NO_VERSION),
    }
}
