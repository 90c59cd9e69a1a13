//! The built-in protocols, each written from its paper as handlers for messages, timers and
//! requests. Handlers do no I/O: they return effects, which the simulator carries out.
//!
//! Start with [`paxos::Paxos`]. Like every protocol here, it implements
//! [`Protocol`](splitbrain_sim::Protocol), and its module's documentation lists the numbered rules
//! that comments refer to, with the parameters that break them. In a protocol's folder, the
//! observer checks invariants, `view` draws and narrates a run, `stories` holds the guided
//! scenarios, and `protocol.toml` has the texts and caveats.
//!
//! [`own::OwnProtocol`] runs a user's script as a protocol, and [`quorum`] has the shared quorum
//! arithmetic.

#![warn(clippy::disallowed_macros, clippy::disallowed_types)]

pub mod atomic_commit;
pub mod backup;
pub mod chain;
pub mod disks;
pub mod dynamo;
mod evidence;
pub mod facts;
pub mod hash_ring;
mod incremental;
pub mod lessons;
pub mod listing;
pub mod lock;
pub mod multi_paxos;
pub mod own;
pub mod paxos;
mod paxos_acceptor;
pub mod pbft;
pub mod quorum;
pub mod raft;
pub mod register;
pub mod register_clients;
pub mod replicated_log;
pub mod request_phrases;
mod shared_list;
mod shared_map;
mod story_file;
pub mod swim;
pub mod view;
pub mod viewstamped;
