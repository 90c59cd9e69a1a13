//! Edits of the scenario, with undo, redo and branches, and the panels for rules and setup.

pub mod branches;
pub mod changes;
pub mod rules;
pub mod run_length;
pub mod setup;
pub mod strings;
pub mod undo;
pub mod update;
