//! TODO module comment.

pub mod paxos_commit;
pub mod shared;
pub mod three_phase;
pub mod two_phase;
