//! An explicit-state model checker for transition systems and protocols.
//!
//! Start with [`Model`] to describe a transition system of your own, or with [`ProtocolModel`] to
//! check a protocol's code under a [`Budget`] of faults. [`explore`] searches the state space of a
//! model with the given [`Settings`].
//!
#![doc = include_str!("../README.md")]
#![warn(missing_docs)]
#![warn(clippy::disallowed_macros, clippy::disallowed_types)]

pub mod arbitrary;
pub mod bitsets;
pub mod budget;
mod erased;
pub mod exploration;
mod growth;
pub mod liveness;
pub mod model;
pub mod property_check;
pub mod protocol_model;
pub mod protocol_search;
pub mod replay;
pub mod search;
pub mod settings;
pub mod shrink;
mod spared;
#[doc(hidden)]
pub mod strategies;
pub mod symmetry;
mod threads;
pub mod timed_search;
mod timing;
pub mod verdict;
#[doc(hidden)]
pub mod visited;
pub mod zones;

pub use crate::budget::{Budget, ParseBudgetError};
pub use crate::exploration::{
    Exploration, Finding, TypedExploration, explore, explore_with_liveness,
};
#[doc(hidden)]
pub use crate::growth::Growth;
pub use crate::model::{Expectation, Model, Property};
pub use crate::protocol_model::ProtocolModel;
pub use crate::settings::{Counts, Order, SearchStatus, Settings, WalkSettings};
pub use crate::timed_search::TimedSearch;
