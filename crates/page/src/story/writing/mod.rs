//! Writing a story: its title, summary and notes.

pub mod forms;
pub mod update;
