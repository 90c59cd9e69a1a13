//! Consistent hashing and its alternatives: functions that map keys to nodes.
//!
//! Start with [`Algorithm`] and [`Placer`] to place keys, [`Ring`] for a hash ring of your own, and
//! [`Comparison`] to compare algorithms.
//!
#![doc = include_str!("../README.md")]
#![warn(missing_docs)]
#![warn(clippy::disallowed_macros, clippy::disallowed_types)]

pub mod algorithm;
pub mod anchor;
pub mod bounded;
pub mod compare;
pub mod error;
pub mod hash;
pub mod jump;
pub mod ketama;
pub mod maglev;
pub mod node_list;
pub mod rendezvous;
pub mod ring;
pub mod ring_index;
#[doc(hidden)]
pub mod router;
pub mod software;

pub use crate::algorithm::{Algorithm, Placed, Placer};
pub use crate::compare::Comparison;
pub use crate::error::PlacementError;
pub use crate::hash::HashKind;
pub use crate::node_list::NodeListError;
pub use crate::ring::{Distinct, Member, Point, Ring, moved_arcs};
