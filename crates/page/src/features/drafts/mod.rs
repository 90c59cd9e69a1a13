//! The user's work: drafts in the browser's storage, and visits that Back returns to.

pub(crate) mod earlier;
pub(crate) mod list;
pub(crate) mod replaced;
pub(crate) mod screen;
pub(crate) mod steps;
pub(crate) mod storage;
pub(crate) mod strings;
pub(crate) mod unsaved;
pub(crate) mod update;
pub(crate) mod visit;
