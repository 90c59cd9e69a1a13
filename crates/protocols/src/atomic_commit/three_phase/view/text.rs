//! Texts of three-phase commit.

pub use crate::facts::threephase::{CAVEATS, PROTOCOL, param};
