//! Scenarios of Multi-Paxos: how a leader fills the log, what the next one takes over, and the same
//! faults in three protocols.

use splitbrain_scenario::gallery::{Entry, ExperimentStory, Gallery, Source, Topic, build};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::world::network::{LinkConfig, Network};

use crate::facts;
use crate::multi_paxos::MultiPaxos;
use crate::story_file::include_stories;

include_stories!(MultiPaxos, "multipaxos");

impl Gallery for MultiPaxos {
    const ID: &'static str = "multipaxos";
    const HAS_CLIENTS: bool = true;
    const ENTRIES: &'static [&'static [Entry]] = &[files::STORIES];
    const SOURCES: &'static [Source] = files::SOURCES;
    const EXPERIMENTS: &'static [ExperimentStory] = files::EXPERIMENTS;
    const TOPIC: Topic = facts::multipaxos::TOPIC;

    /// S1 becomes leader, one client writes, the other one reads. Every message takes 10 ms.
    fn plain() -> Scenario {
        Scenario {
            network: Network { default: LinkConfig::fixed(10_000), ..Network::default() },
            ..build::plain(
                "multipaxos",
                230,
                &[(5, S1, "timeout"), (40, C1, "wx1"), (130, C2, "rx")],
            )
        }
    }
}

/// Two clients come first, then the servers.
const C1: u16 = 0;
const C2: u16 = 1;
const S1: u16 = 2;
