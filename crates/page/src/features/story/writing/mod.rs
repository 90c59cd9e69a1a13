//! Writing a story: its title, summary and notes.

pub(crate) mod forms;
pub(crate) mod update;
