//! Edits of the scenario, with undo and redo, and the panels for rules and setup. Every edit goes
//! through [`apply::apply_edit`].

pub mod apply;
pub(crate) mod changed_rules;
mod changes;
pub(crate) mod earlier;
pub(crate) mod history;
pub(crate) mod param_field;
pub(crate) mod parameters;
mod prepared;
pub(crate) mod refusal;
pub(crate) mod rename;
pub(crate) mod rerun;
pub mod rule_runs;
pub(crate) mod rules;
pub mod run_length;
pub(crate) mod setup;
mod strings;
mod timers;
pub mod undo;
pub(crate) mod update;
