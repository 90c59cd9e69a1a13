//! The web page, in the Elm architecture: a model, messages in the past tense, a pure update, and
//! views. Its layers are, from the lowest: [`state`], [`ui`], [`features`] and [`shell`]. None
//! imports from a higher one.

pub mod features;
pub mod shell;
pub mod state;
pub mod ui;
