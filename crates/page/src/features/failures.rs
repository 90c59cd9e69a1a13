//! The characteristic failures of each protocol, each of which opens a story.

use splitbrain_catalog::sandboxes::sandbox_of;
use splitbrain_protocols::listing::{FAILURES, Failure};
use splitbrain_scenario::scenario::Scenario;

pub fn of(protocol: &str) -> impl Iterator<Item = &'static Failure> {
    FAILURES.iter().filter(move |failure| failure.story.split('.').next() == Some(protocol))
}

/// The failures of a scenario's protocol. Those of a script are the failures of its topic.
pub fn of_scenario(scenario: &Scenario) -> impl Iterator<Item = &'static Failure> {
    let topic_of = |id: &str| sandbox_of(id).map(|sandbox| sandbox.topic);
    let topic = scenario.base.and_then(topic_of);
    of(scenario.protocol).filter(move |failure| topic_of(failure.story) == topic)
}
