//! The model checker in the page: its dialog, searches and verdicts.

#[cfg(all(browser, not(test)))]
pub(crate) mod browser;
mod dialog;
pub mod engine;
pub mod service;
pub mod state;
pub mod strings;
mod update;
mod verdicts;
mod violation_shares;
