//! Playback: the playhead, its speed, and the transport that moves it.

pub mod strings;
pub mod transport;
pub mod update;
