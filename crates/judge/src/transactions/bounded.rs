//! Checks all isolation levels within a budget, and finds the first illegal response for each.

use std::collections::BTreeMap;

use crate::bounded::bisect::{Finding, Illegal, Responses};
use crate::bounded::{Decision, Undecided, Violated};
use crate::budget::{Budget, Cause};
use crate::transactions::history::History;
use crate::transactions::limits::Limits;
use crate::transactions::prefixes::Prefixes;
use crate::transactions::repeated::Renamed;
use crate::transactions::store::serial_order;
use crate::transactions::verdict::{Dependency, Reason};
use crate::transactions::{Level, Transaction, Verdict, VersionOrder, Violation, violation};

/// What the copies and tables of a history take for each transaction, access and element read.
const TRANSACTION_BYTES: usize = 300;
const ACCESS_BYTES: usize = 450;
const ELEMENT_BYTES: usize = 16;

/// The steps for a level that is not the required one, and for each transaction, access and
/// element.
const STEPS: u64 = 50_000_000;
const STEPS_PER_ITEM: u64 = 200;

/// A history with many cycles would take quadratic time to find the shortest.
pub(super) const CYCLE_STEPS: usize = 2_000_000;

/// What a history does not record.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Options {
    /// The initial values of registers. A read of that value may be a read of the initial version.
    /// Since a read of `None` always is, a caller whose keys start at 0 gives nil a number too.
    pub initial: BTreeMap<u32, i64>,
    /// Whether the indices of invocations are real. If a history has only responses, let each
    /// invocation precede its response and clear this: levels about real time then stay undecided,
    /// unless a weaker level is violated.
    pub has_real_time: bool,
    /// The level that may use the whole budget. The others get steps in proportion to the history.
    pub required: Level,
}

impl Default for Options {
    fn default() -> Options {
        let required = Level::StrictSerializable;
        Options { initial: BTreeMap::new(), has_real_time: true, required }
    }
}

/// Checks transactions against every level, in memory linear in the history. Versions are only
/// names, as with [`VersionOrder::Unknown`].
///
/// A value may be written more than once. If that makes a few reads ambiguous, all their possible
/// writers are tried. With many, strict serializability is still searched for, and other levels are
/// undecided unless it holds or the remaining reads violate them.
pub fn check_levels(
    transactions: &[Transaction],
    options: &Options,
    budget: &Budget,
) -> BTreeMap<Level, Decision<Violation>> {
    let (items, bytes) = size(transactions);
    if let Err(cause) = budget.fits(bytes) {
        return Level::ALL.map(|level| (level, Decision::undecided(cause))).into();
    }

    let mut checker = Checker {
        prefixes: Prefixes::new(transactions),
        responses: Responses::new(transactions.iter().map(|transaction| transaction.outcome)),
        transactions,
        options,
        budget,
        prepared: None,
        decisions: BTreeMap::new(),
    };

    let steps = STEPS + STEPS_PER_ITEM * items as u64;
    budget.holding(bytes, || {
        // The strongest level usually settles all others, and is the quickest to check.
        for level in Level::ALL {
            budget.within(steps, || checker.decide(level));
        }
        let open = checker.decisions[&options.required].open();
        if open.is_some_and(|open| open.cause == Cause::Steps) {
            checker.decide(options.required);
        }
    });
    checker.combined()
}

/// The number of transactions, accesses and elements, and the bytes that their check takes.
pub(super) fn size(transactions: &[Transaction]) -> (usize, usize) {
    let accesses = || transactions.iter().flat_map(|transaction| &transaction.accesses);
    let counts =
        [transactions.len(), accesses().count(), accesses().map(|it| it.found().len()).sum()];
    let sizes = [TRANSACTION_BYTES, ACCESS_BYTES, ELEMENT_BYTES];
    let bytes = counts.iter().zip(sizes).map(|(count, size)| count.saturating_mul(size));
    (counts.iter().sum(), bytes.fold(0, usize::saturating_add))
}

struct Checker<'a> {
    transactions: &'a [Transaction],
    prefixes: Prefixes<'a>,
    responses: Responses,
    options: &'a Options,
    budget: &'a Budget<'a>,
    /// The prefix that was checked last, since the next level often needs it too.
    prepared: Option<Prepared>,
    decisions: BTreeMap<Level, Decision<Violation>>,
}

struct Prepared {
    until: u32,
    renamed: Renamed,
    unambiguous: Result<History, Verdict>,
}

impl Checker<'_> {
    fn decide(&mut self, level: Level) {
        let stronger = self.decisions.iter().filter(|(other, _)| other.is_at_least(level));
        let explained = stronger.map(|(_, it)| self.responses.explained(it)).max().unwrap_or(0);
        let decision = if level.keeps_real_time() && !self.options.has_real_time {
            Decision::undecided(Cause::NoRealTime)
        } else {
            // A level tends to fail where a stronger one does. Otherwise short prefixes come first,
            // which keeps early violations cheap.
            let all = self.responses.0.len();
            let short = [all / 512, all / 64, all / 8].into_iter().filter(|it| *it > explained + 1);
            let first: Vec<usize> =
                (explained > 0).then_some(explained + 1).into_iter().chain(short).collect();
            let responses = Responses(self.responses.0.clone());
            let mut done = explained;
            responses.decide_from(explained, &first, |until| {
                self.budget.report(done, all);
                let finding = self.check(level, until);
                if matches!(finding, Finding::Legal) {
                    done = responses.until(until);
                }
                finding
            })
        };
        self.decisions.insert(level, decision);
    }

    fn check(&mut self, level: Level, until: u32) -> Finding<Violation> {
        let (budget, initial) = (self.budget, &self.options.initial);
        let open = |cause| Finding::Open { cause, explained: 0 };
        if let Err(cause) = budget.spend(self.responses.until(until) * 32) {
            return open(cause);
        }

        self.prepared.take_if(|prepared| prepared.until != until);
        let Prepared { renamed, unambiguous, .. } = self.prepared.get_or_insert_with(|| {
            let renamed = Renamed::new(self.prefixes.until(until), initial);
            let unambiguous = History::new(&renamed.unambiguous(), VersionOrder::Unknown);
            Prepared { until, renamed, unambiguous }
        });

        let cause = match (check(unambiguous, level, budget), renamed.cause) {
            (Ok(Some(violation)), _) => {
                let last = last_response(&violation, self.transactions, until);
                let suspect = last.map(|index| self.responses.until(index));
                let reason = renamed.restore(violation);
                return Finding::Illegal(Illegal {
                    reason,
                    explained: 0,
                    suspect,
                    is_proven: false,
                });
            }
            (Ok(None), None) => return Finding::Legal,
            (Ok(None), Some(cause)) => cause,
            (Err(cause), _) => return open(cause),
        };

        let Some(choices) = renamed.choices() else {
            let prefix = self.prefixes.until(until);
            let is_strict = level == Level::StrictSerializable;
            let finding = is_strict.then(|| serial_order(&prefix, initial, until, budget));
            return finding.map_or(open(cause), |it| it.because(Violation::NoVersionOrder, false));
        };
        for choice in 0..choices {
            let history = History::new(&renamed.assigned(choice), VersionOrder::Unknown);
            let paid = budget.spend(self.responses.until(until) * 32);
            match paid.and_then(|()| check(&history, level, budget)) {
                Ok(None) => return Finding::Legal,
                Ok(Some(_)) => {}
                Err(cause) => return open(cause),
            }
        }

        let reason = Violation::NoVersionOrder;
        Finding::Illegal(Illegal { reason, explained: 0, suspect: None, is_proven: false })
    }

    /// Lets each level benefit from the others: it is violated if a weaker one is, and the weaker
    /// one's evidence for the same response says more.
    fn combined(&self) -> BTreeMap<Level, Decision<Violation>> {
        let response =
            |violated: &Violated<Violation>| self.transactions[violated.operation].response();
        let combine = |(level, decision): (&Level, &Decision<Violation>)| {
            let holds = |(other, it): (&Level, &Decision<_>)| {
                other.is_at_least(*level) && *it == Decision::Holds
            };
            if self.decisions.iter().any(holds) {
                return (*level, Decision::Holds);
            }
            let weaker =
                self.decisions.iter().rev().filter(|(other, _)| level.is_at_least(**other));
            let violations = weaker.filter_map(|(_, decision)| decision.violated());
            let best =
                violations.min_by_key(|it| (response(it), it.reason == Violation::NoVersionOrder));
            let Some(best) = best else { return (*level, decision.clone()) };
            let explained = self.responses.explained(decision);
            let is_first = |_: &Undecided| {
                self.responses.0.get(explained).is_some_and(|(_, at)| *at == best.operation)
            };
            let earlier = decision.open().filter(|open| !is_first(open));
            (*level, Decision::Violated(Violated { earlier, ..best.clone() }))
        };
        self.decisions.iter().map(combine).collect()
    }
}

fn check(
    history: &Result<History, Verdict>,
    level: Level,
    budget: &Budget,
) -> Result<Option<Violation>, Cause> {
    match history {
        Ok(history) => {
            violation(history, level, Limits { search: u64::MAX, cycle: CYCLE_STEPS, budget })
        }
        Err(verdict) => Ok(verdict.clone().broken()),
    }
}

/// The last response up to `until` of the transactions in a violation.
fn last_response(violation: &Violation, transactions: &[Transaction], until: u32) -> Option<u32> {
    let involved = match violation {
        Violation::NeverWritten { reader, .. }
        | Violation::AbortedRead { reader, .. }
        | Violation::IntermediateRead { reader, .. }
        | Violation::OwnWrites { reader, .. }
        | Violation::RepeatedElement { reader, .. } => vec![*reader],
        Violation::DifferentLists { readers: both, .. }
        | Violation::LostUpdate { transactions: both, .. } => both.to_vec(),
        Violation::Cycle(cycle) => {
            let reader = |step: &Dependency| match step.reason {
                Reason::Overwritten { reader, .. } => reader,
                _ => step.before,
            };
            cycle.iter().flat_map(|step| [step.before, reader(step)]).collect()
        }
        Violation::NoVersionOrder => Vec::new(),
    };
    let responses = involved.into_iter().filter_map(|at| transactions[at].response());
    responses.filter(|index| *index <= until).max()
}
