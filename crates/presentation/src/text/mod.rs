//! Words for events, faults, nodes and their state, in both languages.

pub mod event_text;
pub mod fault_words;
pub mod notation;
pub mod scripted;
pub mod words;
pub mod writer_names;
