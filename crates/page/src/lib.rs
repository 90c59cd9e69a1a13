//! Splitbrain's web page, which plays, draws and edits simulated runs of distributed protocols. It
//! is written with Yew and compiled to WebAssembly.
//!
//! The page follows the Elm architecture. One model holds the state. A message, named in the past
//! tense, reports what has happened. A pure update function applies the message to the model and
//! returns commands for the browser, and views draw the model.
//!
//! There are four layers, listed from the lowest. No layer imports from a higher one.
//!
//! - [`state`] has the model, the messages and the commands.
//! - [`ui`] has what all views share. [`tool`], in the same layer, has the trait of the tools.
//! - [`features`] has the update, views and texts of each feature of the visualizer.
//! - [`shell`] routes messages to the features, lays out the page and calls the browser.
//!
//! Start reading at [`state::model::Model`], then follow a message through [`shell::router`].

pub mod features;
pub mod shell;
pub mod state;
pub mod tool;
pub mod ui;
