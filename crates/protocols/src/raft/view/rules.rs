//! Texts of the parameters.

pub use crate::facts::raft::param;
