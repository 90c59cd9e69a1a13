//! The open run as a text scenario, in the editor.

pub(crate) mod column;
mod language;
pub(crate) mod open;
pub(crate) mod reading;
pub(crate) mod strings;
pub mod update;
