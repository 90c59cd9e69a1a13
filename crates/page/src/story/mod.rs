//! A story: notes that play waits for, what each of them is about, and the explanation of what
//! broke.

pub mod about;
pub mod around_note;
pub mod band;
pub mod challenge;
pub mod narrator;
pub mod note_list;
pub mod page;
pub mod panel;
pub mod state;
pub mod strings;
pub mod telling;
pub mod update;
pub mod violation_band;
pub mod writing;
