//! What the members of a cluster believe about each other, and how that changes during a run.

use splitbrain_sim::protocol::NodeId;

/// The state of a member according to a failure detector.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Health {
    #[default]
    Alive,
    Suspect,
    Dead,
}

/// What one node believes about another. Every node starts with the default belief about all nodes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Belief {
    pub health: Health,
    pub incarnation: u32,
}

/// An event in which `observer` changed its belief about `subject`. A crash resets all beliefs of
/// the observer to the default.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BeliefChange {
    pub event: u32,
    pub observer: NodeId,
    pub subject: NodeId,
    pub before: Belief,
    pub after: Belief,
}
