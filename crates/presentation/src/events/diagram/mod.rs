//! What the space-time diagram shows of a run, and what it hides until asked.

pub mod content;
pub mod hideable;
pub mod holdings;
pub mod overview;
