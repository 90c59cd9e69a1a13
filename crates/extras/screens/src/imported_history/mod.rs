//! The page that checks an imported history: the invocations and responses of a real system's
//! clients.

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
