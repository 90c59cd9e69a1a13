//! Components that know nothing of runs.

pub(crate) mod asked_for;
pub(crate) mod dialog;
pub(crate) mod icon;
pub(crate) mod reveal;
pub(crate) mod sentence;
pub(crate) mod switch;
