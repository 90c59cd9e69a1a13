//! The front page and the gallery. Both list every story without the chunk of any protocol.

mod cards;
mod course;
pub(crate) mod demo;
pub(crate) mod demo_figure;
mod details;
mod examples;
mod icons;
pub mod incidents;
mod lists;
pub mod progress;
mod small_picture;
pub(crate) mod start;
mod start_strings;
pub(crate) mod stored_progress;
pub(crate) mod stories;
pub(crate) mod strings;
mod top;
