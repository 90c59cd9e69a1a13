//! Imports what real systems recorded: [traces](trace) of the events on their nodes, and
//! [histories](history) of their clients' operations.
//!
//! Start with [`detect()`], which tells what kind of file a text is. [`trace::read::Source`] reads
//! a trace. [`history::read::read_files`] reads a history, and
//! [`history::view::judging::Judging`] checks the history's consistency.

mod colors;
mod detect;
pub mod history;
pub mod interface;
mod quoted;
mod scanner;
mod stamp;
pub mod trace;

pub use crate::detect::{BinaryKind, InputKind, binary_kind, detect, detect_decoded};
