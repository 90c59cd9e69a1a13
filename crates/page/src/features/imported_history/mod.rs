//! The page of imported histories: what clients of a real system asked and were told, with a
//! verdict on it.

mod check;
mod close_up;
mod details;
mod examples;
mod import;
pub mod open;
mod opened;
mod options;
mod overview;
pub(crate) mod page;
mod search;
mod strings;
mod verdict;
