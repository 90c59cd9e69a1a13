//! Playback: the playhead, its speed, and the transport that moves it.

pub(crate) mod lookahead;
pub mod pace;
pub(crate) mod strings;
pub(crate) mod transport;
pub mod update;
