//! The votes that replicas have collected for their entries, in protocols whose replicas each count
//! signatures instead of trusting a leader.

use splitbrain_base::lang::LocalizedText;
use splitbrain_sim::protocol::NodeId;

/// The signatures on all entries that are not settled.
#[derive(Clone, Debug, PartialEq)]
pub struct Signatures {
    /// The number of replicas that must sign an entry.
    pub quorum: u16,
    pub tallies: Vec<Tally>,
}

/// What one replica has collected for one entry.
#[derive(Clone, Debug, PartialEq)]
pub struct Tally {
    /// The replica, and the index in its log.
    pub cell: (NodeId, u32),
    /// The number of signatures collected in the entry's current phase.
    pub count: u16,
    /// How far the entry has come, for instance `x=2 is not prepared at 1.`
    pub headline: LocalizedText,
    /// Who has signed it, or what else it waits for.
    pub answer: LocalizedText,
}
