//! The screens of the tools in `crates/extras/`. Each has an update, views and texts, as a feature
//! has.

pub mod code;
pub mod experiments;
pub mod explorer;
pub mod imported_history;
pub(crate) mod imported_trace;
pub(crate) mod servers;
