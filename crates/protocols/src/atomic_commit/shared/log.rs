//! The write-ahead log, which a node reads after a crash. It is never truncated, so that the costs
//! of a run can be counted from it.

use std::fmt;

use splitbrain_sim::protocol::{Effects, StateRows};

use crate::atomic_commit::shared::records::Records;
use crate::atomic_commit::shared::transaction::{Id, Members, Transaction};
use crate::atomic_commit::shared::{AcceptorIndex, Ballot, CommitProtocol, Outcome, Values};
use crate::paxos_acceptor::Proposal;
use crate::view::phrases::Phrases;

/// The kinds of log records, with the papers' names.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Kind {
    /// Presumed commit: the coordinator is about to send `Prepare` to the record's participants.
    Collecting,
    /// The participant is prepared: it can either commit or abort, and may no longer decide alone.
    Prepare,
    Decision(Outcome),
    /// All acknowledgements have arrived: the coordinator may forget the transaction.
    End,
    /// Three-phase commit: all have voted yes, and the decision is still to come.
    Precommit,
    /// Paxos Commit: the acceptor has promised to accept no lower ballot.
    Promised(Ballot),
    /// Paxos Commit: the values that the acceptor has accepted.
    Accepted(Proposal<Values, AcceptorIndex>),
}

impl Kind {
    pub(crate) fn name(self) -> &'static str {
        match self {
            Kind::Collecting => "collecting",
            Kind::Prepare => "prepare",
            Kind::Decision(Outcome::Commit) => "commit",
            Kind::Decision(Outcome::Abort) => "abort",
            Kind::End => "end",
            Kind::Precommit => "precommit",
            Kind::Promised(_) => "promise",
            Kind::Accepted(_) => "accept",
        }
    }
}

/// One record of a node's write-ahead log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Record {
    pub kind: Kind,
    pub transaction: Transaction,
    /// In a coordinator's record, the participants to which the decision must be sent.
    pub tell: Members,
    /// Whether the node waited for the record to reach the disk before it continued.
    pub forced: bool,
}

/// The durable state of a node.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Log {
    /// The number of times that this coordinator has started, which is part of its transaction ids.
    pub starts: u32,
    pub records: Records,
}

/// The most records that a log's text shows. Earlier ones are only counted.
const RECORDS_SHOWN_MAX: usize = 4;

impl Log {
    /// Appends a record. After a forced one, later effects in `fx` wait for the disk.
    pub fn append<P: CommitProtocol>(&mut self, record: Record, fx: &mut Effects<P>) {
        self.records.push(record);
        if record.forced {
            fx.write_forced(self.clone());
        } else {
            fx.write_lazy(self.clone());
        }
    }

    /// The transactions in the order of their first records.
    pub fn transactions(&self) -> Vec<Transaction> {
        let is_first = |(index, record): &(usize, &Record)| {
            let span = self.records.span(record.transaction.id).unwrap_or_default();
            self.records.range(span.start..*index).all(|it| it.transaction != record.transaction)
        };
        self.records.iter().enumerate().filter(is_first).map(|(_, it)| it.transaction).collect()
    }

    /// Returns the records of one transaction, oldest first.
    pub fn of(&self, id: Id) -> impl DoubleEndedIterator<Item = &Record> {
        let span = self.records.span(id).unwrap_or_default();
        self.records.range(span).filter(move |record| record.transaction.id == id)
    }

    /// The latest record of a transaction.
    pub(crate) fn latest(&self, id: Id) -> Option<&Record> {
        self.of(id).next_back()
    }

    /// Returns the distinct kinds among the latest records of all transactions.
    pub(super) fn latest_kinds(&self) -> Vec<Kind> {
        let mut kinds = Vec::new();
        for Record { kind, .. } in self.records.latest_of_each() {
            if !kinds.contains(kind) {
                kinds.push(*kind);
            }
        }
        kinds
    }

    /// The log without its first `count` records.
    pub(super) fn after(&self, count: usize) -> Log {
        let mut log = Log { starts: self.starts, ..Log::default() };
        self.records.after(count).for_each(|record| log.records.push(*record));
        log
    }

    pub(crate) fn rows_in(&self, phrases: Phrases) -> StateRows {
        self.rows_with(phrases, Record::phrased)
    }

    /// Returns the log as labelled rows for display, with each record formatted by `write`.
    pub(crate) fn rows_with(
        &self,
        phrases: Phrases,
        write: fn(&Record, Phrases) -> String,
    ) -> StateRows {
        let mut facts = Vec::new();
        if self.starts > 0 {
            facts.push(("starts", self.starts.to_string()));
        }
        let earlier = self.records.len().saturating_sub(RECORDS_SHOWN_MAX);
        let mut text = String::new();
        if earlier > 0 {
            text.push_str(&phrases.fill("{} earlier …", &[&earlier]));
        }
        for record in self.records.after(earlier) {
            if !text.is_empty() {
                text.push_str(" · ");
            }
            text.push_str(&write(record, phrases));
        }
        if text.is_empty() {
            text.push('–');
        }
        facts.push(("log", text));
        facts
    }
}

impl Record {
    pub(crate) fn phrased(&self, phrases: Phrases) -> String {
        self.phrased_with(phrases, &self.transaction)
    }

    /// The record as text, in which `▪` is forced and `▫` is lazy. `request` stands for the
    /// transaction in a record that stores it whole.
    pub(crate) fn phrased_with(&self, phrases: Phrases, request: &dyn fmt::Display) -> String {
        let id = self.transaction.id;
        let name = phrases.word(self.kind.name());
        let text = match self.kind {
            Kind::Collecting | Kind::Prepare => format!("{name} {request}"),
            Kind::Decision(_) | Kind::Precommit | Kind::End => format!("{name} {id}"),
            Kind::Promised(ballot) => phrases.fill("promise {} of {}", &[&ballot.number(id), &id]),
            Kind::Accepted(Proposal { ballot, value }) => phrases
                .fill("accept {} of {}: {}", &[&ballot.number(id), &id, &value.phrased(phrases)]),
        };
        text + if self.forced { " ▪" } else { " ▫" }
    }
}

impl fmt::Display for Record {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.phrased(Phrases::ENGLISH))
    }
}
