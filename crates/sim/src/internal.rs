//! What only Splitbrain's own programs need. It may change in any release.

pub use crate::recording::unhashed::{unhashed_run, unhashed_simulation};
