//! Imported traces: opening and searching them, and their panel.

mod assumptions;
mod controls;
pub(crate) mod events;
pub(crate) mod export;
pub(crate) mod intro;
pub(crate) mod open;
pub(crate) mod panel;
mod reading;
pub(crate) mod strings;
pub(crate) mod update;
