//! Texts of the parameters.

#[doc(hidden)]
#[expect(deprecated, reason = "the released path")]
pub use crate::deprecated::ON;
pub use crate::facts::raft::param;
