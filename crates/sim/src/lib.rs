//! A deterministic simulator for distributed protocols, with fault injection.
//!
//! Start with [`Protocol`] to define a protocol, [`SimulationConfig`] to describe a run, and
//! [`Run`] to record it.
//!
#![doc = include_str!("../README.md")]
#![warn(missing_docs)]
#![warn(clippy::disallowed_macros, clippy::disallowed_types)]

pub mod assumptions;
pub mod event;
pub mod fault;
pub mod fingerprint;
pub mod fixed_choices;
mod node_id;
pub mod params;
pub mod protocol;
pub mod recording;
pub mod request_text;
pub mod scheduler;
#[doc(hidden)]
pub mod script_hooks;
pub mod signed;
#[doc(hidden)]
pub mod sort;
pub mod time;
pub mod world;
pub mod world_view;

pub use crate::assumptions::Assumptions;
pub use crate::event::{Event, EventKind};
pub use crate::fault::{Fault, MessageName, TimedFault};
pub use crate::params::{ParamError, ParamSpec, Params};
pub use crate::protocol::{
    Configured, Effect, Effects, Goal, Never, NodeId, Observation, Property, Protocol, StateRows,
};
pub use crate::recording::run::Run;
pub use crate::recording::trace::Trace;
pub use crate::request_text::RequestText;
pub use crate::scheduler::{Simulation, SimulationConfig};
pub use crate::signed::Signed;
pub use crate::time::{Span, Time};
pub use crate::world::World;
pub use crate::world::action::{Action, ArbitraryBudget, Envelope, FaultBudget};
pub use crate::world::network::{DiskConfig, Latency, LinkConfig, Network};
pub use crate::world_view::WorldView;
