//! Texts of two-phase commit.

pub use crate::facts::commit::{CAVEATS, PROTOCOL, param};
