//! What the space-time diagram shows of a run, and what it hides until asked.

pub mod content;
pub mod hideable;
pub(crate) mod holdings;
mod log_changes;
pub mod overview;
pub(crate) mod step_labels;
pub(crate) mod steps;
