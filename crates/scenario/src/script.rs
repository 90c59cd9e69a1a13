//! The parts of a scenario that follow from its script: requests, network and duration.

use splitbrain_script::program::Program;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::request_text::RequestText;
use splitbrain_sim::sort::sort_by_number;
use splitbrain_sim::time::Time;
use splitbrain_sim::world::network::{Latency, Network};

use crate::scenario::{Scenario, TimedRequest};

/// The id of the protocol that runs a script.
pub const OWN: &str = "own";
/// The key of its parameter that holds the script.
pub const TEXT: &str = "text";

/// Adapts a scenario to a change of its script. Its requests stay until the script asks for others,
/// and its duration and network until the script needs others. A duration set by hand is never
/// shortened.
pub fn follow(scenario: &mut Scenario, old: &Program, new: &Program) {
    let asked = requests(new);
    if requests(old) != asked {
        scenario.requests = asked;
    }
    follow_assumptions(&mut scenario.network, old, new);
    let before = Time::from_ms(old.run_ms());
    let until = Time::from_ms(new.run_ms());
    if until != before && (scenario.until == before || scenario.until < until) {
        scenario.until = until;
    }
}

/// Changes the network where the new script assumes something else of it than the old one.
pub fn follow_assumptions(network: &mut Network, old: &Program, new: &Program) {
    let (before, now) = (old.assumptions, new.assumptions);
    let latency = new.run_delay_ms().map_or(Network::default().default.latency, |(min, max)| {
        Latency::Uniform { min_us: min * 1_000, max_us: max * 1_000 }
    });
    let exceptions = network.links.iter_mut().map(|(_, link)| link);
    for link in exceptions.chain([&mut network.default]) {
        if before.ordered != now.ordered {
            link.fifo = now.ordered;
        }
        if before.delay_ms != now.delay_ms {
            link.latency = latency;
        }
    }
}

/// What a script asks its nodes for, sorted by time.
pub fn requests(program: &Program) -> Vec<TimedRequest> {
    let asked = program.requests.iter().filter_map(|asked| {
        let word = RequestText::new(&asked.word)?;
        Some(TimedRequest { at: Time::from_ms(asked.at_ms), node: NodeId(asked.node.id), word })
    });
    let mut requests: Vec<TimedRequest> = asked.collect();
    sort_by_number(&mut requests, |request| request.at.us().into());
    requests
}
