//! The view "Your servers": which keys move when the user's own servers change.

mod answer;
mod answer_view;
mod form_view;
pub(crate) mod open;
pub(crate) mod page;
pub(crate) mod state;
mod strings;
pub(crate) mod update;
pub(crate) mod visit;
