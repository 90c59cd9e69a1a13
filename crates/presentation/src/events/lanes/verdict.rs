//! The verdict on a run's client history for each consistency model, with the event that first
//! violates it.

use std::collections::BTreeMap;

use splitbrain_base::lang::{LocalizedText, StaticText};
use splitbrain_judge as judge;
use splitbrain_judge::operation::{Action, Operation, Outcome, Value};
use splitbrain_judge::transactions::level::Level as Isolation;
use splitbrain_judge::verdict::{Level, Reason, Verdict, Verdicts};

use crate::events::lanes::explanation::{OperationText, explain, explain_not_linearizable};
use crate::events::lanes::isolation::{self, IsolationVerdicts};
use crate::events::lanes::{At, ClientOperation, Clients, Lanes, OperationEnd};

/// The consistency models that the page shows, the strongest first. Monotonic writes and writes
/// follow reads are left out: they follow from these in the page's protocols, or are seldom of
/// interest.
pub const SHOWN: [Level; 5] = [
    Level::Linearizable,
    Level::Sequential,
    Level::Causal,
    Level::ReadYourWrites,
    Level::MonotonicReads,
];

/// The verdict on each consistency model for a run's client operations.
#[derive(Clone, Debug, PartialEq)]
pub struct ClientVerdicts {
    /// The first response. Before it, no model has been exercised.
    first_answer: Option<At>,
    verdicts: Verdicts,
    /// Each violated model, with the first response that violates it.
    breaks: Vec<(Level, At)>,
    /// Whether operations were left out. A violation among the others stands, but a pass does not.
    is_partial: bool,
}

/// The lanes of a run with the verdict on its operations or transactions.
#[derive(Debug, PartialEq)]
pub struct JudgedLanes {
    pub lanes: Lanes,
    pub verdicts: ClientVerdicts,
    isolation: IsolationVerdicts,
}

/// A guarantee to clients: a consistency model or an isolation level.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Promise {
    /// A consistency model for reads and writes of single keys.
    Consistency(Level),
    /// An isolation level for transactions.
    Isolation(Isolation),
}

/// The status of a consistency level at a moment of the run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Status {
    /// The history has no response yet that could violate the level.
    Unasked,
    Holds,
    /// The level is violated, first by this response.
    Broken(At),
    /// The checker gave up, because there are too many possible orders or keys.
    NotDecided,
}

impl JudgedLanes {
    pub fn new(lanes: &Lanes, clients: Clients) -> JudgedLanes {
        let lanes = lanes.whole(clients);
        JudgedLanes {
            verdicts: verdicts(&lanes),
            isolation: IsolationVerdicts::new(&lanes.transactions),
            lanes,
        }
    }

    /// The guarantees that apply to this history, the strongest first; none if the history is
    /// empty.
    pub fn promises(&self) -> Vec<Promise> {
        if !self.lanes.transactions.is_empty() {
            return isolation::SHOWN.map(|(level, ..)| Promise::Isolation(level)).into();
        }
        if self.lanes.operations.is_empty() {
            return Vec::new();
        }
        SHOWN.map(Promise::Consistency).into()
    }

    /// Whether the history consists of single-key operations, for which a linearization can be
    /// shown.
    pub fn has_order(&self) -> bool {
        self.lanes.transactions.is_empty() && !self.lanes.operations.is_empty()
    }

    /// The status of a guarantee after the first `applied` events.
    pub fn at(&self, promise: Promise, applied: u32) -> Status {
        match promise {
            Promise::Consistency(level) => self.verdicts.at(level, applied),
            Promise::Isolation(level) => self.isolation.at(level, applied),
        }
    }

    /// Like [`JudgedLanes::at`], but a guarantee is `Unasked` until the history could have violated
    /// it. That takes a completed read, or for an isolation level a second transaction.
    pub fn checked_at(&self, promise: Promise, applied: u32) -> Status {
        let has_read = |operation: &ClientOperation| {
            !matches!(operation.access.action, Action::Write(_))
                && operation.answered().is_some_and(|at| at.event < applied)
        };
        let has_evidence = match promise {
            Promise::Consistency(_) => self.lanes.operations.iter().any(has_read),
            Promise::Isolation(_) => {
                self.lanes.transactions.get(1).is_some_and(|second| second.asked.event < applied)
            }
        };
        match self.at(promise, applied) {
            Status::Holds if !has_evidence => Status::Unasked,
            status => status,
        }
    }

    /// The index of the operation whose response violates a consistency model, and the reason.
    /// Always `None` for an isolation level.
    pub fn broken_by(&self, promise: Promise) -> Option<(usize, &Reason)> {
        match promise {
            Promise::Consistency(level) => self.verdicts.broken_by(level),
            Promise::Isolation(_) => None,
        }
    }

    /// Explains the violation of a guarantee in sentences; empty if it is not violated.
    pub fn reasons(
        &self,
        promise: Promise,
        text: &dyn Fn(&ClientOperation) -> OperationText,
    ) -> Vec<LocalizedText> {
        let Lanes { operations, transactions, keys, .. } = &self.lanes;
        match promise {
            Promise::Consistency(level) => {
                let broken = self.verdicts.broken_by(level);
                broken.map_or_default(|(at, reason)| {
                    let text = |index: usize| text(&operations[index]);
                    match level {
                        Level::Linearizable => explain_not_linearizable(at, reason, &text),
                        _ => explain(at, reason, &text),
                    }
                })
            }
            Promise::Isolation(level) => self.isolation.reasons(level, transactions, keys),
        }
    }
}

/// The name of a guarantee, and its definition.
pub fn promise_text(promise: Promise) -> (StaticText, StaticText) {
    match promise {
        Promise::Consistency(level) => level_text(level),
        Promise::Isolation(level) => {
            let shown = isolation::SHOWN.into_iter().find(|(known, ..)| *known == level);
            shown.map_or_default(|(_, name, meaning)| (name, meaning))
        }
    }
}

/// Judges the operations of a run.
fn verdicts(lanes: &Lanes) -> ClientVerdicts {
    let operations = &lanes.operations;
    let (history, first) = history(lanes);
    let verdicts = judge::simulated::judge_simulated(&history, &first);
    let breaks = Level::ALL.into_iter().filter_map(|level| match verdicts.of(level) {
        Verdict::Broken(broken) => Some((level, operations[broken.operation].answered()?)),
        Verdict::Holds | Verdict::NotDecided => None,
    });
    ClientVerdicts {
        first_answer: operations.iter().filter_map(ClientOperation::answered).min(),
        breaks: breaks.collect(),
        is_partial: lanes.omits_keys(),
        verdicts,
    }
}

/// The operations in the checker's format, and the initial value of each key.
pub(super) fn history(lanes: &Lanes) -> (Vec<Operation>, BTreeMap<u32, Value>) {
    (lanes.operations.iter().map(judged).collect(), lanes.first_values())
}

fn judged(operation: &ClientOperation) -> Operation {
    let ClientOperation { session, access, asked, end, .. } = *operation;
    let (asked, outcome) = history_positions(asked, end);
    Operation { session, key: u32::from(access.key), action: access.action, asked, outcome }
}

/// Maps an invocation and its outcome to positions in the history's total order. Each event has
/// three positions: the response to an earlier operation, the next invocation, and an immediate
/// response to that invocation.
pub(super) fn history_positions(asked: At, end: OperationEnd) -> (u32, Outcome) {
    let place = |at: At| 3 * at.event + if at.event == asked.event { 2 } else { 0 };
    let outcome = match end {
        OperationEnd::Answered(at) => Outcome::Ok(place(at)),
        OperationEnd::Failed(at) => Outcome::Failed(place(at)),
        OperationEnd::Open | OperationEnd::Abandoned(_) => Outcome::Unknown,
    };
    (3 * asked.event + 1, outcome)
}

impl ClientVerdicts {
    /// The status of `level` after the first `applied` events. A violation persists in every longer
    /// prefix, so one check of the whole history serves for all moments.
    pub fn at(&self, level: Level, applied: u32) -> Status {
        let broken = self.breaks.iter().find(|(known, at)| *known == level && at.event < applied);
        match broken {
            _ if self.first_answer.is_none_or(|first| first.event >= applied) => Status::Unasked,
            Some((_, at)) => Status::Broken(*at),
            None if self.is_partial => Status::NotDecided,
            None if *self.verdicts.of(level) == Verdict::NotDecided => Status::NotDecided,
            None => Status::Holds,
        }
    }

    /// The index of the operation whose response violates `level`, and the reason.
    pub fn broken_by(&self, level: Level) -> Option<(usize, &Reason)> {
        match self.verdicts.of(level) {
            Verdict::Broken(broken) => Some((broken.operation, &broken.reason)),
            Verdict::Holds | Verdict::NotDecided => None,
        }
    }
}

/// The name of a consistency model, and its definition.
pub fn level_text(level: Level) -> (StaticText, StaticText) {
    match level {
        Level::Linearizable => (
            StaticText::new("Linearizable", "线性一致"),
            StaticText::new(
                "Every operation appears to take effect atomically, at some point between its invocation and its response",
                "每个操作看起来都在调用与响应之间的某一时刻原子地生效",
            ),
        ),
        Level::Sequential => (
            StaticText::new("Sequential", "顺序一致"),
            StaticText::new(
                "All operations fit one total order that respects each client’s own order, but not necessarily real time",
                "所有操作可以排成一个全序，它与每个客户端自己的顺序一致，但不一定与真实时间一致",
            ),
        ),
        Level::Causal => (
            StaticText::new("Causal", "因果一致"),
            StaticText::new(
                "If one write depends on another, every client sees them in that order",
                "有因果关系的写入，所有客户端看到的顺序相同",
            ),
        ),
        Level::ReadYourWrites => (
            StaticText::new("Read your writes", "读己之写"),
            StaticText::new(
                "A client always reads its own latest write, or a newer value",
                "客户端总能读到自己最近写入的值，或更新的值",
            ),
        ),
        Level::MonotonicReads => (
            StaticText::new("Monotonic reads", "单调读"),
            StaticText::new(
                "A client never reads an older value after a newer one",
                "客户端读到新值之后，不会再读到旧值",
            ),
        ),
        Level::MonotonicWrites => (
            StaticText::new("Monotonic writes", "单调写"),
            StaticText::new(
                "A client’s writes become visible in the order in which it made them",
                "同一客户端的写入按发出的顺序对外可见",
            ),
        ),
        Level::WritesFollowReads => (
            StaticText::new("Writes follow reads", "读后写"),
            StaticText::new(
                "A write becomes visible only after the writes that its client had read",
                "一次写入可见时，其客户端此前读到的写入也已可见",
            ),
        ),
    }
}
