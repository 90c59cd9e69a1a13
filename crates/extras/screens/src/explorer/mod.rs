//! The model checker in the page: its dialog, searches and verdicts.

pub(crate) mod dialog;
pub mod engine;
pub mod strings;
pub(crate) mod update;
pub(crate) mod verdicts;
pub(crate) mod violation_shares;
