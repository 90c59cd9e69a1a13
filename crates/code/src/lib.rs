//! Shows and shares a test of a real program. A [`TestPlayer`] gives the page the pictures of a
//! [`Trace`](splitbrain_maelstrom::Trace), and a [`link`] lets others run the same test.

#![warn(missing_docs)]

pub mod link;
mod player;
pub mod words;

pub use crate::player::TestPlayer;
