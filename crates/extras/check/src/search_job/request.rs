//! Requests to the explorer.

use serde::{Deserialize, Serialize};
use splitbrain_explorer::budget::Budget;
use splitbrain_presentation::export::worker_message;

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct SearchRequest {
    pub task: SearchTask,
    /// The link of the scenario.
    pub payload: String,
    /// Its bounds override those of a script's `search` line. Random futures have only its faults
    /// and timers.
    #[serde(with = "crate::model_check::wire::budget")]
    pub budget: Budget,
    /// The index of the property to violate; `None` for any.
    pub wanted: Option<usize>,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum SearchTask {
    /// Find the shortest run that violates a property, after the first `events` events of the
    /// scenario.
    Violation { events: u32, limits: Limits },
    /// Count how many of `futures` random futures after each of these events violate a property.
    Futures { events: Vec<u32>, futures: u32 },
}

/// Limits of a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Limits {
    pub states: u64,
    pub megabytes: u64,
    /// Working time.
    pub seconds: u64,
}

impl SearchRequest {
    /// The request as a message to the worker.
    pub fn text(&self) -> String {
        worker_message::encode(self)
    }

    /// Parses the output of [`SearchRequest::text`].
    pub fn parse(text: &str) -> Option<SearchRequest> {
        worker_message::decode(text)
    }
}
