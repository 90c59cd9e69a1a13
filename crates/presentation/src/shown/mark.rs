//! What only an observer knows, such as that a value is chosen.

use splitbrain_base::lang::LocalizedText;
use splitbrain_sim::protocol::{Goal, NodeId, Protocol};
use splitbrain_sim::world_view::WorldView;

use crate::naming::Naming;
use crate::shown::Place;

/// The most findings in [`Observed::findings`].
pub const FINDINGS_MAX: usize = 256;

/// An outline around some items, with an eye and a few words.
#[derive(Clone, Debug, PartialEq)]
pub struct ShownMark {
    /// A mark that seems to contradict its items says why.
    pub text: LocalizedText,
    pub items: Vec<(NodeId, Place)>,
    /// Whether it is drawn in red.
    pub is_violation: bool,
}

impl ShownMark {
    pub fn new(text: LocalizedText, items: Vec<(NodeId, Place)>) -> ShownMark {
        ShownMark { text, items, is_violation: false }
    }

    pub fn violation(text: LocalizedText, items: Vec<(NodeId, Place)>) -> ShownMark {
        ShownMark { text, items, is_violation: true }
    }
}

/// What an observer has seen of a run up to a moment.
pub struct Observed<'a, P: Protocol> {
    pub world: &'a dyn WorldView<P>,
    /// The latest findings, oldest first.
    pub findings: Vec<&'a P::Finding>,
    pub goal: Goal,
    pub naming: Naming,
    /// The reading of each node's clock.
    pub clocks_us: Vec<u64>,
}
