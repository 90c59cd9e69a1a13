//! The sandboxes of topics, as the `topic.toml` beside a topic's stories declares them.

use splitbrain_base::lang::StaticText;
use splitbrain_scenario::gallery::Entry;
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::fault::Fault;
use splitbrain_sim::protocol::NodeId;

use super::files;

pub const SANDBOXES: &[Sandbox] = files::SANDBOXES;
/// The names of [`SANDBOXES`] with spaces between them, for who has not loaded those.
pub const SANDBOX_NAMES: &str = files::SANDBOX_NAMES;
/// The id of each topic, with the name of its first story's sandbox.
pub const TOPIC_NAMES: &[(&str, &str)] = files::TOPIC_NAMES;
/// The entries that today's links start from: the protocol's, without the frozen stories.
pub const CURRENT_ENTRIES: &[&[Entry]] = &[files::STORIES, files::STARTS];

/// A script of a topic, which has a name in links as a built-in protocol has.
pub struct Sandbox {
    /// For instance `kafka`. It is the `base` of its scenarios.
    pub name: &'static str,
    /// The id of its topic's first story.
    pub topic: &'static str,
    /// The ids of the stories that have its script.
    pub stories: &'static [&'static str],
    /// The names of the nodes that its suggestions mean by their numbers.
    pub nodes: &'static [&'static str],
    pub start: fn() -> Scenario,
    pub suggestions: fn() -> Vec<Suggestion>,
}

/// What "Try next" offers.
pub struct Suggestion {
    pub label: StaticText,
    pub step: Step<'static>,
}

#[derive(Debug, PartialEq)]
pub enum Step<'a> {
    Fault(Fault),
    Request(NodeId, &'a str),
}

impl Sandbox {
    /// The suggestions that the user has not followed in this scenario, in order.
    pub fn untried(&self, scenario: &Scenario) -> Vec<Suggestion> {
        let start = (self.start)();
        let mut taken = steps(scenario);
        let mut take = |step: &Step| {
            let place = taken.iter().position(|other| other == step);
            place.map(|place| taken.swap_remove(place)).is_some()
        };
        for step in steps(&start) {
            take(&step);
        }
        let mut suggestions = (self.suggestions)();
        suggestions.retain(|suggestion| !take(&suggestion.step));
        suggestions
    }
}

fn steps(scenario: &Scenario) -> Vec<Step<'_>> {
    let faults = scenario.faults.iter().map(|timed| Step::Fault(timed.fault.clone()));
    let requests = scenario.requests.iter();
    faults.chain(requests.map(|asked| Step::Request(asked.node, asked.word.as_str()))).collect()
}
