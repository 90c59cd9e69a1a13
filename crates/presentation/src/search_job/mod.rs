//! The explorer as the page uses it: a [`JobRequest`] says what to search for and sets limits, a
//! [`Job`] works in slices of time, and a [`Report`] tells its progress. Requests and reports are
//! sent as text between the page and its worker.

mod checking;
pub mod detailed;
mod job;
mod report;
mod request;

pub use splitbrain_explorer::budget::{Budget, KEYS};
pub use splitbrain_explorer::full_budget::{FULL_KEYS, FullBudget};
pub use splitbrain_explorer::protocol_search::escape::Escape;
pub use splitbrain_explorer::settings::Reductions;

pub use crate::search_job::job::Job;
pub use crate::search_job::report::{Outcome, Report, Share};
pub use crate::search_job::request::{FullJobRequest, JobRequest, Limits, SearchTask};
