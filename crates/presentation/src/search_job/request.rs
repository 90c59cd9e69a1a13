//! Requests to the explorer.

use splitbrain_explorer::budget::Budget;

use crate::search_job::wire::{Writing, facts};

#[derive(Clone, Debug, PartialEq)]
pub struct JobRequest {
    pub task: SearchTask,
    /// The link of the scenario.
    pub payload: String,
    pub budget: Budget,
    /// The index of the property to violate; `None` for any.
    pub wanted: Option<usize>,
}

#[derive(Clone, Debug, PartialEq)]
pub enum SearchTask {
    /// Find the shortest run that violates a property, after the first `events` events of the
    /// scenario.
    Violation { events: u32, limits: Limits },
    /// Count how many of `futures` random futures after each of these events violate a property.
    Futures { events: Vec<u32>, futures: u32 },
}

/// Limits of a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Limits {
    pub states: u64,
    pub megabytes: u64,
    /// Working time.
    pub seconds: u64,
}

impl JobRequest {
    pub fn text(&self) -> String {
        let mut writing = Writing::default();
        writing.fact("payload", &self.payload);
        writing.fact("budget", self.budget.text());
        self.wanted.iter().for_each(|property| writing.fact("wanted", property));
        match &self.task {
            SearchTask::Violation { events, limits } => {
                writing.fact("states", limits.states);
                writing.fact("megabytes", limits.megabytes);
                writing.fact("seconds", limits.seconds);
                writing.fact("event", events);
            }
            SearchTask::Futures { events, futures } => {
                writing.fact("futures", futures);
                events.iter().for_each(|event| writing.fact("event", event));
            }
        }
        writing.text()
    }

    /// Parses the output of [`JobRequest::text`].
    pub fn parse(text: &str) -> Option<JobRequest> {
        let (mut payload, mut budget, mut events) = (None, None, Vec::new());
        let mut wanted = None;
        let (mut states, mut megabytes, mut seconds, mut futures) = (None, None, None, None);
        for (word, says) in facts(text) {
            match word {
                "payload" => payload = Some(says),
                "budget" => budget = Budget::parse(&says).ok(),
                "wanted" => wanted = Some(says.parse().ok()?),
                "states" => states = says.parse().ok(),
                "megabytes" => megabytes = says.parse().ok(),
                "seconds" => seconds = says.parse().ok(),
                "futures" => futures = says.parse().ok(),
                "event" => events.push(says.parse().ok()?),
                _ => return None,
            }
        }
        let task = match futures {
            Some(futures) => SearchTask::Futures { events, futures },
            None => SearchTask::Violation {
                events: events.first().copied()?,
                limits: Limits { states: states?, megabytes: megabytes?, seconds: seconds? },
            },
        };
        Some(JobRequest { task, payload: payload?, budget: budget?, wanted })
    }
}
