//! The requests and reports of a [`Job`](crate::search_job::Job) as the page uses them: with the
//! whole budget, and with the details of each verdict.

use std::ops::Deref;

use serde::{Deserialize, Serialize};
pub use splitbrain_explorer::SearchBudget;
pub use splitbrain_explorer::search_budget::BOUND_KEYS;

use crate::model_check::details::Details;
use crate::search_job::{Report, SearchTask};
use crate::worker_message;

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct SearchRequest {
    pub task: SearchTask,
    /// The link of the scenario.
    pub payload: String,
    #[serde(with = "crate::model_check::wire::search_budget")]
    pub budget: SearchBudget,
    /// The index of the property to violate; `None` for any.
    pub wanted: Option<usize>,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct SearchReport {
    pub report: Report,
    pub details: Details,
}

impl SearchRequest {
    pub fn text(&self) -> String {
        worker_message::encode(self)
    }

    pub fn parse(text: &str) -> Option<SearchRequest> {
        worker_message::decode(text)
    }
}

impl SearchReport {
    pub fn failed(why: String) -> SearchReport {
        Report::failed(why).into()
    }

    pub fn text(&self) -> String {
        worker_message::encode(self)
    }

    pub fn parse(text: &str) -> Option<SearchReport> {
        worker_message::decode(text)
    }
}

impl From<Report> for SearchReport {
    fn from(report: Report) -> SearchReport {
        SearchReport { report, details: Details::default() }
    }
}

impl Deref for SearchReport {
    type Target = Report;

    fn deref(&self) -> &Report {
        &self.report
    }
}
