//! What the views of all protocols share.

pub mod event_phrases;
pub mod links;
pub(crate) mod measures;
pub(crate) mod phrases;
pub mod roles;
pub(crate) mod shown;
pub(crate) mod state;
pub(crate) mod unchecked;
pub(crate) mod verbs;
