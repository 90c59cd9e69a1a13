//! The selected node, message or event, its menu, and the tool that a click applies.

pub(crate) mod aim;
mod click;
pub(crate) mod in_flight;
mod last_change;
pub(crate) mod menu;
pub(crate) mod preview;
pub mod strings;
pub mod toolbar;
pub(crate) mod twin;
pub mod update;
