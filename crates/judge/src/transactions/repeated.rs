//! Makes versions distinct, as the dependency graph needs them. A value that is written again gets
//! a new name, and a read of it is assigned to one of its writers or left out.

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};

use crate::budget::Cause;
use crate::hashing::Table;
use crate::operation::Outcome;
use crate::transactions::accesses::Key;
use crate::transactions::transaction::{Access, Transaction};
use crate::transactions::verdict::{Reason, Violation};

/// Up to so many assignments of reads to writers are tried.
const CHOICES_MAX: usize = 1024;

/// A transaction, and the index of one of its accesses.
type Place = (usize, usize);

/// A history with distinct versions.
pub struct Renamed {
    transactions: Vec<Transaction>,
    /// The value behind each new name.
    values: BTreeMap<i64, i64>,
    /// Reads that do not identify their writers, each with what it may have read. That is nothing
    /// for a list, as it would take a choice for each element.
    ambiguous: Vec<(Place, Vec<Option<i64>>)>,
    /// Why the first of them is ambiguous.
    pub cause: Option<Cause>,
}

impl Renamed {
    pub fn new(mut transactions: Vec<Transaction>, initial: &BTreeMap<u32, i64>) -> Renamed {
        let is_initial = |key: Key, value| !key.is_list && initial.get(&key.number) == Some(&value);
        let (mut writers, mut repeated) = (Table::default(), BTreeMap::new());
        for (place, access) in
            accesses(&transactions, |outcome| !matches!(outcome, Outcome::Failed(_)))
        {
            let (key, Some(value)) = (access.key(), access.written()) else { continue };
            let first = *writers.entry((key, value)).or_insert(place);
            if first != place || is_initial(key, value) {
                let earlier = || Vec::from_iter((first != place).then_some(first));
                repeated.entry((key, value)).or_insert_with(earlier).push(place);
            }
        }
        let (values, ambiguous) = (BTreeMap::new(), Vec::new());
        if repeated.is_empty() && initial.is_empty() {
            return Renamed { transactions, values, ambiguous, cause: None };
        }
        let mut renamed = Renamed { transactions: Vec::new(), values, ambiguous, cause: None };
        let sources = renamed.rename_writes(&mut transactions, &repeated);
        for (at, transaction) in transactions.iter_mut().enumerate() {
            if matches!(transaction.outcome, Outcome::Ok(_)) {
                renamed.rename_reads(at, transaction, &sources, &is_initial);
            }
        }
        Renamed { transactions, ..renamed }
    }

    /// Gives all writes of a repeated value new names.
    fn rename_writes(
        &mut self,
        transactions: &mut [Transaction],
        repeated: &BTreeMap<(Key, i64), Vec<Place>>,
    ) -> Table<(Key, i64), Sources> {
        let all = accesses(transactions, |_| true).map(|(_, access)| access);
        let taken = all.flat_map(|it| it.found().iter().copied().chain(it.written()));
        let taken: BTreeSet<i64> = taken.filter(|value| *value < 0).collect();
        let mut names = (i64::MIN..0).filter(|name| !taken.contains(name));

        let mut sources = Table::default();
        for ((key, value), places) in repeated {
            let mut writes = Vec::new();
            for ((at, index), name) in places.iter().copied().zip(&mut names) {
                let (access, later) = transactions[at].accesses[index..].split_at_mut(1);
                if let Access::Write { version, .. } | Access::Append { element: version, .. } =
                    &mut access[0]
                {
                    *version = name;
                }
                self.values.insert(name, *value);
                let is_last = !later.iter().any(|it| it.key() == *key && it.written().is_some());
                writes.extend(is_last.then_some((at, name)));
            }
            let (first, second) = (places[0].0, places[1.min(places.len() - 1)].0);
            let fallback = transactions[first].accesses[places[0].1].written();
            let cause = Cause::RepeatedValue { first, second };
            sources.insert((*key, *value), Sources { writes, fallback, cause });
        }
        sources
    }

    fn rename_reads(
        &mut self,
        at: usize,
        transaction: &mut Transaction,
        sources: &Table<(Key, i64), Sources>,
        is_initial: &dyn Fn(Key, i64) -> bool,
    ) {
        let mut own: BTreeMap<Key, i64> = BTreeMap::new();
        for (index, access) in transaction.accesses.iter_mut().enumerate() {
            let key = access.key();
            own.extend(access.written().map(|version| (key, version)));
            let repeated = access.found().iter().find_map(|value| sources.get(&(key, *value)));
            let choices = match (access, repeated) {
                (Access::ReadList { .. }, Some(_)) => Vec::new(),
                (Access::Read { version: version @ Some(_), .. }, _) => {
                    let value = version.unwrap_or_default();
                    if let Some(own) = own.get(&key) {
                        *version = Some(if self.value(*own) == value { *own } else { value });
                        continue;
                    }
                    let writes = repeated.iter().flat_map(|sources| &sources.writes);
                    let others = writes.filter(|(writer, _)| *writer != at).map(|it| Some(it.1));
                    let choices = is_initial(key, value).then_some(None).into_iter().chain(others);
                    let choices: Vec<Option<i64>> = choices.take(CHOICES_MAX + 1).collect();
                    if choices.len() < 2 {
                        let fallback = repeated.map_or(*version, |sources| sources.fallback);
                        *version = choices.first().copied().unwrap_or(fallback);
                        continue;
                    }
                    if self.choices().is_some() { choices } else { Vec::new() }
                }
                _ => continue,
            };
            self.cause = self.cause.or(repeated.map(|sources| sources.cause));
            self.ambiguous.push(((at, index), choices));
        }
    }

    fn value(&self, version: i64) -> i64 {
        self.values.get(&version).copied().unwrap_or(version)
    }

    /// The number of ways to assign all ambiguous reads, if there are few enough to try them all.
    pub fn choices(&self) -> Option<usize> {
        self.ambiguous.iter().try_fold(1, |count, (_, choices)| {
            Some(count * choices.len()).filter(|count| (1..=CHOICES_MAX).contains(count))
        })
    }

    /// The history in one of these ways.
    pub fn assigned(&self, mut choice: usize) -> Vec<Transaction> {
        let mut transactions = self.transactions.clone();
        for ((at, index), choices) in &self.ambiguous {
            if let Access::Read { version, .. } = &mut transactions[*at].accesses[*index] {
                *version = choices[choice % choices.len()];
            }
            choice /= choices.len();
        }
        transactions
    }

    /// The history without its ambiguous reads. Its violations are those of the whole history too.
    pub fn unambiguous(&self) -> Cow<'_, [Transaction]> {
        let mut transactions = Cow::Borrowed(&self.transactions[..]);
        for ((at, index), _) in self.ambiguous.iter().rev() {
            transactions.to_mut()[*at].accesses.remove(*index);
        }
        transactions
    }

    /// Replaces the new names in a violation with the values that clients wrote.
    pub fn restore(&self, mut violation: Violation) -> Violation {
        let versions: Vec<&mut i64> = match &mut violation {
            Violation::IntermediateRead { version, .. } => vec![version],
            Violation::Cycle(cycle) => {
                let versions = cycle.iter_mut().flat_map(|step| match &mut step.reason {
                    Reason::WriteWrite { older, newer, .. }
                    | Reason::Overwritten { older, newer, .. } => vec![older, newer],
                    Reason::WriteRead { version, .. } => vec![version],
                    Reason::ReadWrite { found, newer, .. } => {
                        found.iter_mut().chain([newer]).collect()
                    }
                    Reason::Session | Reason::RealTime => Vec::new(),
                });
                versions.collect()
            }
            _ => Vec::new(),
        };
        versions.into_iter().for_each(|version| *version = self.value(*version));
        violation
    }
}

/// The writes of a repeated value.
struct Sources {
    /// Those that are the last of their transaction on the key, each with its new name.
    writes: Vec<(usize, i64)>,
    /// The name of the first one, for a read that none of them can explain.
    fallback: Option<i64>,
    cause: Cause,
}

fn accesses(
    transactions: &[Transaction],
    counts: impl Fn(Outcome) -> bool,
) -> impl Iterator<Item = (Place, &Access)> {
    let counted = transactions.iter().enumerate().filter(move |(_, it)| counts(it.outcome));
    counted.flat_map(|(at, it)| {
        it.accesses.iter().enumerate().map(move |(index, it)| ((at, index), it))
    })
}
