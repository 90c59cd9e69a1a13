//! Imports what real systems recorded: [traces](trace) of the events on their nodes, and
//! [histories](history) of their clients' operations.
//!
//! Start with [`detect()`], which tells what kind of file a text is. [`trace::read::Source`] reads
//! a trace. [`history::read::read_files`] reads a history, and
//! [`history::view::judging::Judging`] checks the history's consistency.

mod detect;
mod encoding;
pub mod history;
pub mod interface;
mod quoted;
mod scanner;
mod stamp;
pub mod trace;

pub use crate::detect::{
    BinaryKind, InputKind, SCRIPT_EXTENSION, binary_kind, detect, detect_decoded,
};
pub use crate::encoding::{
    DecodedFile, InvalidText, decode, decode_text, has_cr_line_ends, is_utf16,
};
