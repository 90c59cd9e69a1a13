//! The explorer: a model checker that visits every reachable state of a model and finds the
//! shortest run to a violation.
//!
//! [`model`] defines models, [`search`] explores them breadth first, [`visited`] is the set of
//! states seen. [`protocol_model`] makes a model of a protocol, `protocol_search` explores it
//! faster. [`reference_specs`] are models with published numbers of states. [`timed_search`] tries
//! runs in which clocks go on.

#![warn(clippy::disallowed_macros, clippy::disallowed_types)]

pub mod bitsets;
pub mod budget;
pub mod exploration;
pub mod model;
pub mod property_check;
pub mod protocol_model;
pub mod protocol_search;
pub mod search;
pub mod settings;
pub mod shrink;
pub mod strategies;
pub mod symmetry;
mod threads;
pub mod timed_run;
pub mod timed_search;
pub mod visited;
