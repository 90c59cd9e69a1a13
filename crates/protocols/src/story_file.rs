//! What the code that the build script generates from story files uses. Statements that change a
//! scenario in place compile to less than a struct literal for each story does.

pub use splitbrain_base::lang::StaticText;
pub use splitbrain_scenario::challenge::Challenge;
use splitbrain_scenario::comparison::Variant;
pub use splitbrain_scenario::gallery::{self, Entry, Gallery, Outcome, build};
pub use splitbrain_scenario::hidden::Sign;
use splitbrain_scenario::prediction::{Choice, Prediction};
pub use splitbrain_scenario::scenario::Scenario;
pub use splitbrain_sim::fault::Fault;
use splitbrain_sim::fault::MessageName;
use splitbrain_sim::params::ParamSpec;
pub use splitbrain_sim::protocol::{Configured, NodeId, Property};
pub use splitbrain_sim::time::Time;
pub use splitbrain_sim::world::action::FaultBudget;
pub use splitbrain_sim::world::network::Latency;
use splitbrain_sim::world::network::LinkConfig;

/// Declares the module `files` for the protocol with this type and id. It has `SOURCES`,
/// `EXPERIMENTS`, and a constant such as `STORIES` for each list in `stories/index.toml`.
macro_rules! include_stories {
    ($protocol:ident, $id:literal) => {
        mod files {
            use $crate::story_file::*;

            type P = super::$protocol;

            include!(concat!(env!("OUT_DIR"), "/", $id, ".rs"));
        }
    };
}
pub(crate) use include_stories;

/// The id of a story, and its texts in English and Chinese.
pub(crate) struct Texts {
    pub id: &'static str,
    pub title: (&'static str, &'static str),
    pub summary: (&'static str, &'static str),
    pub question: (&'static str, &'static str),
    pub notes: &'static [(u64, &'static str, &'static str)],
}

pub fn set_texts(scenario: &mut Scenario, texts: &'static Texts) {
    scenario.base = Some(texts.id);
    scenario.story = build::story(texts.title, texts.summary, texts.question, texts.notes);
}

/// Gives the note with this index its choices: whether each is right, and its two texts.
pub fn set_choices(
    scenario: &mut Scenario,
    note: usize,
    choices: &[(bool, &str, &str)],
    shows: &str,
) {
    let choices = choices.iter().filter_map(|(is_right, en, zh)| Choice::new(*is_right, en, zh));
    let prediction = Prediction { choices: choices.collect(), shows: shows.to_string() };
    scenario.story.notes[note].prediction = Some(prediction);
}

pub fn hide(scenario: &mut Scenario, signs: &[Sign]) {
    scenario.story.hidden_signs = signs.to_vec();
}

pub fn set_requests(scenario: &mut Scenario, list: &[(u64, u16, &str)]) {
    scenario.requests = build::requests(list);
}

pub fn set_link(scenario: &mut Scenario, from: u16, to: u16, us: u64) {
    let link = LinkConfig { latency: Latency::Fixed { us }, ..scenario.network.default };
    scenario.network.links.insert((NodeId(from), NodeId(to)), link);
}

pub fn set_link_loss(scenario: &mut Scenario, from: u16, to: u16, loss_ppm: u32) {
    let ends = (NodeId(from), NodeId(to));
    let network = &mut scenario.network;
    let link = *network.links.get(&ends).unwrap_or(&network.default);
    network.links.insert(ends, LinkConfig { loss_ppm, ..link });
}

pub fn remove_fault(scenario: &mut Scenario, fault: &Fault) {
    scenario.faults.retain(|timed| timed.fault != *fault);
}

pub fn compare(
    scenario: &mut Scenario,
    protocol: &'static str,
    specs: &[ParamSpec],
    params: &[(&str, &str)],
) {
    scenario.compared_with.push(Variant { protocol, params: build::params(specs, params) });
}

pub fn message(from: NodeId, to: NodeId, nth: u32) -> MessageName {
    MessageName { from, to, nth }
}

pub fn side(nodes: &[u16]) -> Vec<NodeId> {
    nodes.iter().copied().map(NodeId).collect()
}
