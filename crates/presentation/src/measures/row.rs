//! The result of one run of an experiment.

use serde::{Deserialize, Serialize};

use crate::measures::Measure;

/// Marks the key of a measure in [`Row::unchecked`].
pub(super) const NOT_APPLICABLE: &str = "measure:";
/// The entry of [`Row::unchecked`] for a run in which a response may belong to another request.
pub(super) const GUESSED_REQUESTS: &str = "guess:requests";

/// Why the measures of a run are void.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Cutoff {
    /// The run ended early, with too many messages in flight or too much to record.
    Limit,
    /// A handler or a property of the script had a runtime error.
    ScriptError,
}

/// The measures of one run.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Row {
    /// The measures that were asked for, in that order, each in its [`Unit`](super::Unit).
    ///
    /// `None` means that the run did not finish: the awaited event did not happen, or the run
    /// has a [`Row::cutoff`]. Such a run ranks as the worst, also where higher is better. The
    /// exceptions are a flag, which is then undecided, and those of [`Row::applies`].
    pub values: Vec<(Measure, Option<u64>)>,
    /// The ids of the properties that the run violates. This list and the next are only complete
    /// if [`Measure::Broken`] was asked for: without it, a run may stop early.
    pub violated: Vec<String>,
    /// The ids of the properties that the run did not exercise, or left undecided. They are
    /// followed by `measure:KEY` for each measure that does not apply to the run, and by
    /// `guess:requests` if [`Row::has_guessed_requests`].
    pub unchecked: Vec<String>,
    /// Whether a safety property is among the violated ones.
    pub is_unsafe: bool,
    pub cutoff: Option<Cutoff>,
}

impl Row {
    /// The value of a measure; `None` if the run did not finish, or the measure was not taken.
    pub fn get(&self, measure: Measure) -> Option<u64> {
        self.values.iter().find(|(taken, _)| *taken == measure)?.1
    }

    /// Whether the run has what the measure is about, such as a crash. If not, it has no value, and
    /// statistics leave it out.
    pub fn applies(&self, measure: Measure) -> bool {
        self.unchecked.iter().all(|id| id.strip_prefix(NOT_APPLICABLE) != Some(measure.key()))
    }

    /// Whether a response was taken to end the oldest of several overlapping requests.
    pub fn has_guessed_requests(&self) -> bool {
        self.unchecked.iter().any(|id| id == GUESSED_REQUESTS)
    }

    /// Whether the measure was taken.
    pub fn has(&self, measure: Measure) -> bool {
        self.values.iter().any(|(taken, _)| *taken == measure)
    }
}
