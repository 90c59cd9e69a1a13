//! Components that know nothing of runs.

pub mod asked_for;
pub mod dialog;
pub mod icon;
pub mod reveal;
pub mod sentence;
pub mod switch;
