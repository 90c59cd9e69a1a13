//! The one difference between a run with faults and the same run without them.

use splitbrain_base::lang::Lang;
use splitbrain_presentation::player::Player;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;

use crate::consequence::observations::{Observation, Observations, Observed};
use crate::noticed::violated_invariants;

/// What a fault has changed about an invariant, the answer to a request, or a finding.
#[derive(Clone, Debug, PartialEq)]
#[allow(clippy::large_enum_variant, reason = "a run has only one")]
pub enum Difference {
    /// An invariant is violated only without the fault.
    Prevented { property: usize, at: Time },
    /// The same request has another answer, or the observer finds something else of one node.
    Changed { with: Observation, without: Observation },
}

impl Difference {
    /// The latest time that it concerns.
    pub fn time(&self) -> Time {
        match self {
            Difference::Prevented { at, .. } => *at,
            Difference::Changed { with, without } => with.at.time.max(without.at.time),
        }
    }
}

/// A run that is simulated and scanned to its end.
pub type Scanned<'a> = (&'a dyn Player, &'a Observations);

/// Compares the runs with and without faults, which stop the nodes `victims`.
pub(super) fn between(
    (with, ours): Scanned,
    (without, theirs): Scanned,
    victims: &[NodeId],
) -> Option<Difference> {
    let [violated, otherwise] = [with, without].map(|run| violated_invariants(run, Lang::En));
    // Beside a violation, which has an explanation of its own, any difference is a detail.
    if !violated.is_empty() {
        return None;
    }
    if let Some(first) = otherwise.first() {
        return Some(Difference::Prevented { property: first.property, at: first.at });
    }
    let (with, without) = changed_answer(&ours.answers, &theirs.answers)
        .or_else(|| changed_finding(&ours.findings, &theirs.findings, victims))?;
    Some(Difference::Changed { with: with.clone(), without: without.clone() })
}

/// An observation with the fault, and its counterpart without it.
type Pair<'a> = (&'a Observation, &'a Observation);

/// The first request that has another answer. A write that is late or never answered explains a
/// read that misses it, which alone would look like lost data.
fn changed_answer<'a>(ours: &'a [Observation], theirs: &'a [Observation]) -> Option<Pair<'a>> {
    let counterpart =
        |without: &Observation| ours.iter().find(|with| with.request() == without.request());
    let (with, without) = theirs.iter().find_map(|without| {
        let with = counterpart(without)?;
        (with.kind != without.kind && with.kind.is_told_apart(&without.kind))
            .then_some((with, without))
    })?;
    let is_late_write = |write: &Observation| {
        matches!(write.kind, Observed::Operation { action, .. } if action.changes())
            && write.at < without.at
            && counterpart(write).is_none_or(|late| late.at > with.at)
    };
    (!theirs.iter().any(is_late_write)).then_some((with, without))
}

/// The first node of which the observer finds something else. That a node does nothing while it is
/// down is no news.
fn changed_finding<'a>(
    ours: &'a [Observation],
    theirs: &'a [Observation],
    victims: &[NodeId],
) -> Option<Pair<'a>> {
    // Among several findings, nothing tells which stands for which.
    let is_alone = |all: &[Observation], node| all.iter().filter(|it| it.node == node).count() == 1;
    let has = |all: &[Observation], one: &Observation| all.iter().any(|it| it.kind == one.kind);
    theirs.iter().filter(|it| !victims.contains(&it.node) && !has(ours, it)).find_map(|without| {
        let with = ours.iter().find(|with| with.node == without.node && !has(theirs, with))?;
        (is_alone(ours, with.node) && is_alone(theirs, with.node)).then_some((with, without))
    })
}
