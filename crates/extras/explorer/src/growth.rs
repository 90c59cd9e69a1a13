//! Diagnoses a search that does not end by naming the variable that seems unbounded: the one whose
//! size or magnitude has risen most often, and still rises late in the search.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use splitbrain_sim::fingerprint;
use splitbrain_sim::protocol::{NodeId, Protocol, StateRows};
use splitbrain_sim::world::Node;

use crate::protocol_model::ProtocolModel;

/// The most node states to sample. The same limit applies to observer states.
const SAMPLES_MAX: usize = 10_000;
/// The fewest rises of a variable that is reported. With fewer it may be a role.
const RISES_MIN: usize = 4;

/// A variable that was still growing when a search stopped.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Growth {
    /// The variable's name, qualified by its node, as in `S1.term`.
    pub variable: String,
    /// A lower bound on its number of distinct values.
    pub values: usize,
    /// The value with which it last grew.
    pub latest: String,
}

#[derive(Default)]
struct Tally {
    hashes: BTreeSet<u64>,
    latest: String,
    /// For the size and for the magnitude.
    records: [Record; 2],
}

/// The greatest value so far of some measure.
#[derive(Clone, Copy, Default)]
struct Record {
    greatest: Option<u64>,
    rises: u32,
    is_recent: bool,
}

impl Tally {
    fn add(&mut self, value: &str, is_recent: bool) {
        if !self.hashes.insert(fingerprint::of(&value)) {
            return;
        }
        let words = || value.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty());
        // A ballot or a name such as `t12` has a number, too.
        let numbers = value.split(|c: char| !c.is_ascii_digit()).filter_map(|it| it.parse().ok());
        let measures = [words().count() as u64, numbers.max().unwrap_or(0)];
        for (record, measure) in self.records.iter_mut().zip(measures) {
            if record.greatest < Some(measure) {
                let rises = record.rises + u32::from(record.greatest.is_some());
                *record = Record { greatest: Some(measure), rises, is_recent };
                self.latest = value.to_string();
            }
        }
    }

    /// How often it has grown in a way in which it still does.
    fn rises(&self) -> u32 {
        let recent = self.records.iter().filter(|record| record.is_recent);
        recent.map(|record| record.rises).max().unwrap_or(0)
    }
}

/// Returns the variable that has grown most often among those that did in the later part of the
/// search. `nodes` and `observers` must be in order of discovery.
pub(crate) fn find<P: Protocol>(
    model: &ProtocolModel<P>,
    nodes: &[(NodeId, &Node<P>)],
    observers: &[(P::Observer, u64)],
) -> Option<Growth> {
    let protocol = &model.protocol;
    // A set of nodes or of requests rises once for each.
    let rises_min = RISES_MIN.max(usize::from(protocol.nodes()) + model.requests.len() + 1);
    let mut tallies: BTreeMap<(Option<NodeId>, &str), Tally> = BTreeMap::new();
    let mut count = |node: Option<NodeId>, rows: StateRows, is_recent: bool| {
        for (label, value) in rows {
            tallies.entry((node, label)).or_default().add(&value, is_recent);
        }
    };
    for (&(id, node), is_recent) in samples(nodes).filter(|((id, _), _)| id.0 < protocol.nodes()) {
        let memory = node.state.as_ref().map(|state| protocol.memory(id, state));
        count(Some(id), memory.unwrap_or_default(), is_recent);
        count(Some(id), protocol.disk(id, &node.synced), is_recent);
    }
    for ((observer, _), is_recent) in samples(observers) {
        count(None, protocol.hooks().map_or_default(|hooks| hooks.remembered(observer)), is_recent);
    }
    let growing =
        tallies.into_iter().rev().filter(|(_, tally)| tally.rises() as usize >= rises_min);
    // A counter has fewer values than the collections that hold it.
    let ((node, label), tally) =
        growing.max_by_key(|(_, tally)| (tally.rises(), Reverse(tally.hashes.len())))?;
    let variable = node.map_or(label.into(), |node| format!("{}.{label}", protocol.name(node)));
    Some(Growth { variable, values: tally.hashes.len(), latest: tally.latest })
}

/// Samples `all` at even intervals. Each item comes with whether it is in the last three quarters:
/// the levels of a search widen so fast that these may be only the last few.
fn samples<T>(all: &[T]) -> impl Iterator<Item = (&T, bool)> {
    let spread = all.iter().enumerate().step_by(all.len() / SAMPLES_MAX + 1);
    spread.map(|(index, item)| (item, 4 * index >= all.len()))
}
