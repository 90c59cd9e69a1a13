//! What gallery entries are put together from.

use splitbrain_base::lang::LocalizedText;
use splitbrain_sim::fault::{Fault, MessageName, TimedFault};
use splitbrain_sim::params::{ParamSpec, Params};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::request_text::RequestText;
use splitbrain_sim::time::Time;
use splitbrain_sim::world::network::{DiskConfig, Network};

use crate::scenario::{Author, Scenario, Story, StoryNote, TimedRequest};
use crate::writer_names::WriterNames;

/// A scenario with the usual network and disks, no faults and no story.
pub fn plain(protocol: &'static str, until_ms: u64, list: &[(u64, u16, &str)]) -> Scenario {
    Scenario {
        protocol,
        base: None,
        params: Params::default(),
        seed: 1,
        until: Time::from_ms(until_ms),
        network: Network::default(),
        disk: DiskConfig::default(),
        requests: requests(list),
        faults: Vec::new(),
        story: Story::default(),
        compared_with: Vec::new(),
        names: WriterNames::NONE,
    }
}

/// Clients' requests: a time in milliseconds, a node, and what it is asked.
pub fn requests(list: &[(u64, u16, &str)]) -> Vec<TimedRequest> {
    let requests = list.iter().filter_map(|(ms, node, word)| {
        let word = RequestText::new(word)?;
        Some(TimedRequest { at: Time::from_ms(*ms), node: NodeId(*node), word })
    });
    requests.collect()
}

pub fn faults(list: &[(u64, Fault)]) -> Vec<TimedFault> {
    let faults = list.iter().cloned();
    faults.map(|(ms, fault)| TimedFault { at: Time::from_ms(ms), fault }).collect()
}

pub fn partition(side: &[u16]) -> Fault {
    Fault::Partition { side: side.iter().map(|index| NodeId(*index)).collect() }
}

pub fn message(from: u16, to: u16, nth: u32) -> MessageName {
    MessageName { from: NodeId(from), to: NodeId(to), nth }
}

/// Parameters that differ from their defaults. One that the table refuses is left out; a test sees
/// to it that none is.
pub fn params(specs: &[ParamSpec], list: &[(&str, &str)]) -> Params {
    let mut params = Params::default();
    for (key, value) in list {
        let _ = params.set(specs, key, value);
    }
    params
}

/// Gives a parameter another value. One that the table refuses is not taken; a test sees to it that
/// every experiment changes its scenario.
pub fn set(scenario: &mut Scenario, specs: &[ParamSpec], key: &str, value: &str) {
    let _ = scenario.params.set(specs, key, value);
}

/// Adds a fault after those of the same time.
pub fn add_fault(scenario: &mut Scenario, ms: u64, fault: Fault) {
    let at = Time::from_ms(ms);
    let place = scenario.faults.partition_point(|timed| timed.at <= at);
    scenario.faults.insert(place, TimedFault { at, fault });
}

pub fn crash(node: u16) -> Fault {
    Fault::Crash { node: NodeId(node) }
}

pub fn restart(node: u16) -> Fault {
    Fault::Restart { node: NodeId(node) }
}

/// A text in English and Chinese. With an empty second part it awaits its translation and is shown
/// in English until then.
type Pair = (&'static str, &'static str);

/// The text beside a run. Each note has a time in milliseconds and tells the last event at or
/// before it. `try_this` is a question, which the entry's experiment answers.
pub fn story(
    title: Pair,
    summary: Pair,
    try_this: Pair,
    notes: &[(u64, &'static str, &'static str)],
) -> Story {
    let prose = |(en, zh): Pair| LocalizedText::new(en, if zh.is_empty() { en } else { zh });
    let notes = notes.iter();
    Story {
        title: prose(title),
        summary: prose(summary),
        try_this: prose(try_this),
        notes: notes
            .map(|(ms, en, zh)| {
                StoryNote::new(Time::from_ms(*ms), prose((en, zh)), Author::BuiltIn)
            })
            .collect(),
        ..Story::default()
    }
}
