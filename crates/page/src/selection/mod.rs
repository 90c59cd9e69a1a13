//! The selected node, message or event, its menu, and the tool that a click applies.

pub mod menu;
pub mod stage;
pub mod strings;
pub mod update;
