//! The header, and the panels that only read a run: state, events, properties and costs.

pub mod checks;
pub(crate) mod costs;
pub(crate) mod explanation;
pub mod header;
pub(crate) mod inspector;
pub mod log;
pub(crate) mod properties;
pub mod strings;
pub mod update;
