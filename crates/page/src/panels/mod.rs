//! The header, and the panels that only read a run: state, events, properties and costs.

pub mod costs;
pub mod header;
pub mod inspector;
pub mod log;
pub mod properties;
pub mod strings;
pub mod violations;
