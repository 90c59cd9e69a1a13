//! The levels by their definitions: all orders of all transactions are tried, and everything that
//! each of them could have seen. For a handful of transactions only.

use std::collections::{BTreeMap, BTreeSet};

use splitbrain_judge::operation::Outcome;
use splitbrain_judge::transactions::level::Level;
use splitbrain_judge::transactions::transaction::{Access, Transaction, VersionOrder};

/// Whether some order of transactions explains what they found. Those without an answer may have
/// happened or not.
pub fn holds(transactions: &[Transaction], versions: VersionOrder, level: Level) -> bool {
    // If two transactions find two lists, and neither is the beginning of the other, these levels
    // could explain it by what each has seen. But the list never had both versions.
    if matches!(level, Level::Causal | Level::ReadAtomic)
        && !holds(transactions, versions, Level::ReadCommitted)
    {
        return false;
    }
    let all = 0..transactions.len();
    let ok = all.clone().filter(|at| matches!(transactions[*at].outcome, Outcome::Ok(_)));
    let unknown: Vec<usize> =
        all.filter(|at| transactions[*at].outcome == Outcome::Unknown).collect();
    let ok: Vec<usize> = ok.collect();
    (0..1 << unknown.len()).any(|chosen: usize| {
        let happened = unknown.iter().enumerate().filter(|(bit, _)| chosen >> bit & 1 == 1);
        let mut order: Vec<usize> = ok.iter().copied().chain(happened.map(|(_, at)| *at)).collect();
        some_order(&mut order, 0, &|order| Order { transactions, versions, order }.explains(level))
    })
}

/// Whether some order of the items from a place on fulfils the condition.
fn some_order(items: &mut [usize], from: usize, condition: &dyn Fn(&[usize]) -> bool) -> bool {
    if from == items.len() {
        return condition(items);
    }
    (from..items.len()).any(|other| {
        items.swap(from, other);
        let found = some_order(items, from + 1, condition);
        items.swap(from, other);
        found
    })
}

struct Order<'a> {
    transactions: &'a [Transaction],
    versions: VersionOrder,
    order: &'a [usize],
}

impl Order<'_> {
    fn explains(&self, level: Level) -> bool {
        let numbered = || (0..8).all(|key| self.written(self.order, key, false).is_sorted());
        if self.versions == VersionOrder::Numbered && !numbered() {
            return false;
        }
        // Who has seen whom, by places in the order.
        let mut seen: Vec<BTreeSet<usize>> = Vec::new();
        for (place, at) in self.order.iter().enumerate() {
            let must = self.must_see(level, place, &seen);
            if must.iter().any(|other| *other >= place) {
                return false;
            }
            let choices: Vec<BTreeSet<usize>> = match level {
                Level::StrictSerializable
                | Level::StrongSessionSerializable
                | Level::Serializable => vec![(0..place).collect()],
                Level::Causal | Level::ReadAtomic => vec![must.clone()],
                Level::ReadCommitted => Vec::new(),
                _ => (0..=place).map(|end| (0..end).collect()).collect(),
            };
            let sight = choices.into_iter().find(|sight: &BTreeSet<usize>| {
                must.is_subset(sight) && self.fits(*at, |access| self.finds(access, sight))
            });
            let is_committed = || {
                self.fits(*at, |access| {
                    (0..=place).any(|end| self.finds(access, &(0..end).collect()))
                })
            };
            match sight {
                Some(sight) => seen.push(sight),
                None if level == Level::ReadCommitted && is_committed() => {
                    seen.push(BTreeSet::new());
                }
                None => return false,
            }
        }
        true
    }

    /// The places of those that the transaction at a place must have seen.
    fn must_see(&self, level: Level, place: usize, seen: &[BTreeSet<usize>]) -> BTreeSet<usize> {
        let this = &self.transactions[self.order[place]];
        let (mut must, written) = (BTreeSet::new(), self.keys_written(place));
        for (other, at) in self.order.iter().enumerate().filter(|(other, _)| *other != place) {
            let that = &self.transactions[*at];
            let is_earlier = that.session == this.session
                && that.asked < this.asked
                && that.outcome != Outcome::Unknown;
            let has_ended = matches!(that.outcome, Outcome::Ok(end) if end < this.asked);
            let writes_same = other < place && !written.is_disjoint(&self.keys_written(other));
            let is_read = self.reads_from(place, other);
            let must_see = match level {
                Level::StrictSerializable => is_earlier || has_ended,
                Level::StrongSessionSerializable | Level::Prefix => is_earlier,
                Level::Serializable | Level::ReadCommitted => false,
                Level::StrongSnapshotIsolation => is_earlier || has_ended || writes_same,
                Level::StrongSessionSnapshotIsolation => is_earlier || writes_same,
                Level::SnapshotIsolation => writes_same,
                Level::Causal | Level::ReadAtomic => is_earlier || is_read,
            };
            if must_see {
                must.insert(other);
                if level == Level::Causal {
                    must.extend(seen.get(other).into_iter().flatten());
                }
            }
        }
        must
    }

    /// Whether each read of others finds what the condition says; one's own writes come on top.
    fn fits(&self, at: usize, finds: impl Fn(&Access) -> bool) -> bool {
        if self.transactions[at].outcome == Outcome::Unknown {
            return true;
        }
        let mut own: BTreeMap<(u32, bool), Vec<i64>> = BTreeMap::new();
        self.transactions[at].accesses.iter().all(|access| match access {
            Access::Write { key, version } => {
                own.insert((*key, false), vec![*version]);
                true
            }
            Access::Append { key, element } => {
                own.entry((*key, true)).or_default().push(*element);
                true
            }
            Access::Read { key, version } => match own.get(&(*key, false)) {
                Some(own) => own.last() == version.as_ref(),
                None => finds(access),
            },
            Access::ReadList { key, elements } => {
                let own = own.get(&(*key, true)).map_or(&[][..], Vec::as_slice);
                elements.strip_suffix(own).is_some_and(|others| {
                    finds(&Access::ReadList { key: *key, elements: others.to_vec() })
                })
            }
        })
    }

    /// Whether a read finds what is there for somebody who has seen these places.
    fn finds(&self, access: &Access, seen: &BTreeSet<usize>) -> bool {
        let seen: Vec<usize> = seen.iter().map(|place| self.order[*place]).collect();
        match access {
            Access::Read { key, version } => {
                self.written(&seen, *key, false).last() == version.as_ref()
            }
            Access::ReadList { key, elements } => self.written(&seen, *key, true) == *elements,
            _ => true,
        }
    }

    /// What transactions wrote to a key, one after another.
    fn written(&self, transactions: &[usize], key: u32, is_list: bool) -> Vec<i64> {
        let accesses = transactions.iter().flat_map(|at| &self.transactions[*at].accesses);
        let written = accesses.filter_map(|access| match access {
            Access::Write { key: of, version } if !is_list && *of == key => Some(*version),
            Access::Append { key: of, element } if is_list && *of == key => Some(*element),
            _ => None,
        });
        written.collect()
    }

    fn keys_written(&self, place: usize) -> BTreeSet<(u32, bool)> {
        let accesses = self.transactions[self.order[place]].accesses.iter();
        let keys = accesses.filter_map(|access| match access {
            Access::Write { key, .. } => Some((*key, false)),
            Access::Append { key, .. } => Some((*key, true)),
            _ => None,
        });
        keys.collect()
    }

    /// Whether one transaction found something that another one wrote.
    fn reads_from(&self, reader: usize, writer: usize) -> bool {
        let writer = [self.order[writer]];
        let reader = &self.transactions[self.order[reader]];
        let is_answered = reader.outcome != Outcome::Unknown;
        is_answered
            && reader.accesses.iter().any(|access| match access {
                Access::Read { key, version: Some(version) } => {
                    self.written(&writer, *key, false).contains(version)
                }
                Access::ReadList { key, elements } => {
                    let written = self.written(&writer, *key, true);
                    elements.iter().any(|element| written.contains(element))
                }
                _ => false,
            })
    }
}
