//! Placement: functions that map keys to nodes, without messages, time or randomness. Each
//! algorithm has a file of its own, written from its paper and tested with published vectors.
//! Everything that needs messages, such as membership and transfers of data, is in the protocol
//! `hash_ring`.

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
