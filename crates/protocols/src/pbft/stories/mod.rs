//! Scenarios of PBFT: what a Byzantine replica can do, and which rule stops it.

use splitbrain_scenario::gallery::{Entry, ExperimentStory, Gallery, Source, Topic, build};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::world::network::{LinkConfig, Network};

use crate::facts;
use crate::pbft::Pbft;
use crate::story_file::include_stories;

include_stories!(Pbft, "pbft");

impl Gallery for Pbft {
    const ID: &'static str = "pbft";
    const HAS_CLIENTS: bool = true;
    const ENTRIES: &'static [&'static [Entry]] = &[files::STORIES];
    const SOURCES: &'static [Source] = files::SOURCES;
    const EXPERIMENTS: &'static [ExperimentStory] = files::EXPERIMENTS;
    const TOPIC: Topic = facts::pbft::TOPIC;

    /// One client writes, and the other one reads. Every message takes 10 ms.
    fn plain() -> Scenario {
        Scenario {
            network: Network { default: LinkConfig::fixed(10_000), ..Network::default() },
            ..build::plain("pbft", 200, &[(20, C1, "wx1"), (100, C2, "rx")])
        }
    }
}

/// Two clients come first, then the replicas.
const C1: u16 = 0;
const C2: u16 = 1;
