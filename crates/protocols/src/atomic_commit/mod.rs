//! Atomic commit: two-phase commit, three-phase commit and Paxos Commit, and the code they share.

pub mod paxos_commit;
pub mod shared;
pub mod three_phase;
pub mod two_phase;
