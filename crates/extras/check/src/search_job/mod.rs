//! The explorer as the page uses it: a [`SearchRequest`] says what to search for and sets limits, a
//! [`Job`] works in slices of time, and a [`SearchReport`] tells its progress. Requests and reports
//! are sent as text between the page and its worker.

mod checking;
mod job;
mod report;
mod request;

pub use splitbrain_explorer::budget::Budget;
pub use splitbrain_explorer::protocol_search::escape::Escape;
pub use splitbrain_explorer::settings::Reductions;

pub use crate::search_job::job::Job;
pub use crate::search_job::report::{Outcome, SearchReport, Share};
pub use crate::search_job::request::{Limits, SearchRequest, SearchTask};
