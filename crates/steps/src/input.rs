//! The parts of a scenario that its steps give.

use splitbrain_scenario::annotation::is_written;
use splitbrain_scenario::scenario::{Scenario, StoryNote, TimedRequest};
use splitbrain_sim::fault::TimedFault;
use splitbrain_sim::time::Time;

/// A fault, a request or a note.
#[derive(Clone, Debug, PartialEq)]
pub enum Input {
    Fault(TimedFault),
    Request(TimedRequest),
    Note(Time, String),
}

impl Input {
    /// The faults, the requests and the written notes of a scenario, in this order.
    pub fn all_of(scenario: &Scenario) -> Vec<Input> {
        let mut inputs = Vec::from_iter(scenario.faults.iter().cloned().map(Input::Fault));
        inputs.extend(scenario.requests.iter().cloned().map(Input::Request));
        for note in scenario.story.notes.iter().flat_map(StoryNote::spelled_out) {
            let text = if note.text.en.is_empty() { &note.text.zh } else { &note.text.en };
            if is_written(note.author, &scenario.story) {
                inputs.push(Input::Note(note.at, text.trim().replace('\n', " ")));
            }
        }
        inputs
    }

    pub fn time(&self) -> Time {
        match self {
            Input::Fault(timed) => timed.at,
            Input::Request(timed) => timed.at,
            Input::Note(at, _) => *at,
        }
    }
}

/// The inputs of `all` that `other` lacks. One that is there twice has to be in `other` twice.
pub fn without(all: &[Input], other: &[Input]) -> Vec<Input> {
    let mut left = all.to_vec();
    for input in other {
        if let Some(index) = left.iter().position(|it| it == input) {
            left.remove(index);
        }
    }
    left
}
