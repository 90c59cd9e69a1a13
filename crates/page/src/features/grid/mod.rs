//! The grid of a large cluster: what it shows, and faults on many nodes at once.

pub(crate) mod strings;
pub(crate) mod update;
pub(crate) mod views;
