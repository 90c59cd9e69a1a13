//! Reads the accesses of all transactions: which transactions committed, which versions they wrote,
//! and who found them. Here reads are refused that no order of transactions can explain.

use std::collections::{BTreeMap, BTreeSet};

use crate::operation::Outcome;
use crate::transactions::transaction::{Access, Transaction, VersionOrder};
use crate::transactions::verdict::{Dependency, Reason, Verdict, Violation};
use crate::transactions::versions::{Read, Versions, Writer};

/// A key with its kind, as registers and lists are numbered apart.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Key {
    pub is_list: bool,
    pub number: u32,
}

/// What a transaction found of others: a list, or at most one version of a register.
struct ExternalRead<'a> {
    reader: usize,
    versions: &'a [i64],
}

struct Writes<'a> {
    transactions: &'a [Transaction],
    order: VersionOrder,
    writers: BTreeMap<(Key, i64), usize>,
    /// The versions of a key by their writers, oldest first.
    versions: BTreeMap<Key, BTreeMap<usize, Vec<i64>>>,
}

/// Whether each transaction committed, and the versions of each key. A transaction without a
/// response has committed if somebody found what it wrote. An error is the verdict on every level.
pub fn committed(
    transactions: &[Transaction],
    order: VersionOrder,
) -> Result<(Vec<bool>, Vec<Versions>), Verdict> {
    let writes = Writes::new(transactions, order).ok_or(Verdict::Undecided)?;
    let reads = external_reads(transactions).map_err(Verdict::Broken)?;
    let is_ok = |transaction: &Transaction| matches!(transaction.outcome, Outcome::Ok(_));
    let mut committed: Vec<bool> = transactions.iter().map(is_ok).collect();
    for (key, reads) in &reads {
        for writer in writes.writers_found(*key, reads).map_err(Verdict::Broken)? {
            committed[writer] = true;
        }
    }
    let versions = writes.versions.keys().map(|key| {
        let reads = reads.get(key).map_or(&[][..], Vec::as_slice);
        writes.committed_versions(*key, reads, &committed)
    });
    let versions: Result<Vec<Versions>, Violation> = versions.collect();
    Ok((committed, versions.map_err(Verdict::Broken)?))
}

/// The external reads of each key, without what transactions found of their own. The longest list
/// stands last.
fn external_reads(
    transactions: &[Transaction],
) -> Result<BTreeMap<Key, Vec<ExternalRead<'_>>>, Violation> {
    let mut reads: BTreeMap<Key, Vec<ExternalRead<'_>>> = BTreeMap::new();
    for (reader, transaction) in transactions.iter().enumerate() {
        if !matches!(transaction.outcome, Outcome::Ok(_)) {
            continue;
        }
        let mut own: BTreeMap<Key, Vec<i64>> = BTreeMap::new();
        for access in &transaction.accesses {
            let key = access.key();
            if let Some(version) = access.written() {
                let own = own.entry(key).or_default();
                if !key.is_list {
                    own.clear();
                }
                own.push(version);
                continue;
            }
            let own = own.get(&key).map_or(&[][..], Vec::as_slice);
            let versions = access.found().strip_suffix(own);
            let versions = versions.ok_or(Violation::OwnWrites { reader, key: key.number })?;
            if key.is_list || own.is_empty() {
                reads.entry(key).or_default().push(ExternalRead { reader, versions });
            }
        }
    }

    for reads in reads.values_mut() {
        reads.sort_by_key(|read| read.versions.len());
    }
    Ok(reads)
}

impl Writes<'_> {
    /// Returns nothing if two transactions wrote the same version, as it is not known then from
    /// which of them others read. One that failed counts only if no other wrote the version.
    fn new(transactions: &[Transaction], order: VersionOrder) -> Option<Writes<'_>> {
        let (mut writers, mut versions) = (BTreeMap::new(), BTreeMap::new());
        let has_failed = |at: &usize| matches!(transactions[*at].outcome, Outcome::Failed(_));
        let (failed, others): (Vec<usize>, Vec<usize>) =
            (0..transactions.len()).partition(has_failed);
        for writer in others.into_iter().chain(failed) {
            for access in &transactions[writer].accesses {
                let (key, Some(version)) = (access.key(), access.written()) else { continue };
                let first = *writers.entry((key, version)).or_insert(writer);
                let by_writer: &mut BTreeMap<usize, Vec<i64>> = versions.entry(key).or_default();
                let own = by_writer.entry(writer).or_default();
                if !has_failed(&writer) && (first != writer || own.contains(&version)) {
                    return None;
                }
                own.push(version);
            }
        }
        if order == VersionOrder::Numbered {
            let registers = versions.iter_mut().filter(|(key, _)| !key.is_list);
            registers.flat_map(|(_, writers)| writers.values_mut()).for_each(|own| own.sort());
        }
        Some(Writes { transactions, order, writers, versions })
    }

    /// The transactions whose writes to a key others found.
    fn writers_found(&self, key: Key, reads: &[ExternalRead<'_>]) -> Result<Vec<usize>, Violation> {
        let mut writers = Vec::new();
        let Some(longest) = reads.last() else { return Ok(writers) };
        for read in reads {
            if !key.is_list {
                writers.extend(self.check(key, read)?);
            } else if !longest.versions.starts_with(read.versions) {
                let readers = [read.reader, longest.reader];
                return Err(Violation::DifferentLists { readers, key: key.number });
            }
        }
        if key.is_list {
            writers = self.check(key, longest)?;
        }
        Ok(writers)
    }

    /// The writer of each version that a read found, if they were there to be found.
    fn check(&self, key: Key, read: &ExternalRead<'_>) -> Result<Vec<usize>, Violation> {
        let (reader, number) = (read.reader, key.number);
        let mut seen = BTreeSet::new();
        let writers = read.versions.iter().copied().map(|version| {
            let writer = self.writers.get(&(key, version)).copied();
            let writer = writer.ok_or(Violation::NeverWritten { reader, key: number, version })?;
            if key.is_list && !seen.insert(version) {
                Err(Violation::RepeatedElement { reader, key: number, element: version })
            } else if writer == reader {
                Err(Violation::OwnWrites { reader, key: number })
            } else if matches!(self.transactions[writer].outcome, Outcome::Failed(_)) {
                Err(Violation::AbortedRead { reader, writer, key: number, version })
            } else {
                Ok(writer)
            }
        });
        writers.collect()
    }

    fn committed_versions(
        &self,
        key: Key,
        reads: &[ExternalRead<'_>],
        committed: &[bool],
    ) -> Result<Versions, Violation> {
        let mut writers = self.ordered_writers(key, reads, committed)?;
        let ordered: BTreeSet<usize> = writers.iter().map(|writer| writer.transaction).collect();

        let others = self.versions[&key].iter().filter(|(writer, _)| committed[**writer]);
        let others = others.filter(|(writer, _)| !ordered.contains(writer));
        writers.extend(others.filter_map(|(writer, own)| {
            Some(Writer { transaction: *writer, version: *own.last()? })
        }));

        let mut versions = Versions::new(key.number, key.is_list, writers, ordered.len());
        for ExternalRead { reader, versions: found } in reads {
            let mut read = Read { reader: *reader, index: 0 };
            if let Some(version) = found.last().copied() {
                let (reader, writer) = (*reader, self.writers[&(key, version)]);
                read.index = versions.index_of(writer).unwrap_or(0);
                if versions.version(read.index) != Some(version) {
                    let key = key.number;
                    return Err(Violation::IntermediateRead { reader, writer, key, version });
                }
            }
            // A shorter list may have an element of its reader, too.
            if key.is_list && versions.index_of(*reader).is_some_and(|own| own <= read.index) {
                return Err(Violation::OwnWrites { reader: *reader, key: key.number });
            }
            versions.reads.push(read);
        }

        versions.reads.sort();
        versions.reads.dedup();
        Ok(versions)
    }

    /// The writers whose order is known: from the numbers of a register's versions, or from the
    /// longest list that somebody found.
    fn ordered_writers(
        &self,
        key: Key,
        reads: &[ExternalRead<'_>],
        committed: &[bool],
    ) -> Result<Vec<Writer>, Violation> {
        let longest = if key.is_list { reads.last() } else { None };
        let ordered: Vec<(i64, usize)> = if let Some(longest) = longest {
            let versions = longest.versions.iter();
            versions.map(|version| (*version, self.writers[&(key, *version)])).collect()
        } else if !key.is_list && self.order == VersionOrder::Numbered {
            let of_key = self.writers.range((key, i64::MIN)..=(key, i64::MAX));
            let of_key = of_key.filter(|(_, writer)| committed[**writer]);
            of_key.map(|((_, version), writer)| (*version, *writer)).collect()
        } else {
            Vec::new()
        };

        let mut runs = ordered.chunk_by(|one, next| one.1 == next.1).peekable();
        let mut writers = Vec::new();
        while let Some(run) = runs.next() {
            let (version, writer) = run[run.len() - 1];
            let own = &self.versions[&key][&writer];
            let is_in_order = own.iter().zip(run).all(|(own, (version, _))| own == version);
            if is_in_order && own.len() == run.len() {
                writers.push(Writer { transaction: writer, version });
                continue;
            }
            // Not all that the transaction wrote stands together.
            return Err(match runs.peek() {
                Some([other, ..]) if is_in_order => {
                    let last = own.last().map_or(version, |last| *last);
                    interleaved(key.number, [(version, writer), *other, (last, writer)])
                }
                _ => {
                    let reader = longest.map_or(writer, |longest| longest.reader);
                    Violation::IntermediateRead { reader, writer, key: key.number, version }
                }
            });
        }
        Ok(writers)
    }
}

/// A transaction wrote to a key between two writes of another one.
fn interleaved(key: u32, [first, other, last]: [(i64, usize); 3]) -> Violation {
    let dependency = |(older, before): (i64, usize), (newer, after): (i64, usize)| {
        let reason = Reason::WriteWrite { key, older, newer };
        Dependency { before, after, reason }
    };
    Violation::Cycle(vec![dependency(first, other), dependency(other, last)])
}

impl Access {
    pub(super) fn key(&self) -> Key {
        let (is_list, number) = match self {
            Access::Read { key, .. } | Access::Write { key, .. } => (false, *key),
            Access::ReadList { key, .. } | Access::Append { key, .. } => (true, *key),
        };
        Key { is_list, number }
    }

    pub(super) fn written(&self) -> Option<i64> {
        match self {
            Access::Write { version, .. } => Some(*version),
            Access::Append { element, .. } => Some(*element),
            Access::Read { .. } | Access::ReadList { .. } => None,
        }
    }

    pub(super) fn found(&self) -> &[i64] {
        match self {
            Access::Read { version, .. } => version.as_slice(),
            Access::ReadList { elements, .. } => elements,
            Access::Write { .. } | Access::Append { .. } => &[],
        }
    }
}
