//! The simulator: protocols, the world they run in, and timed runs. It has no clock, random numbers
//! or browser of its own.

#![warn(clippy::disallowed_macros, clippy::disallowed_types)]

pub mod event;
pub mod fault;
pub mod fingerprint;
pub mod params;
pub mod protocol;
pub mod recording;
pub mod request_text;
pub mod scheduler;
pub mod sort;
pub mod time;
pub mod world;
pub mod world_view;
