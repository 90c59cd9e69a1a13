//! Scenarios of Viewstamped Replication: how replicas without disks keep a log, and how they lose
//! it when a rule is missing.

use splitbrain_scenario::gallery::{Entry, ExperimentStory, Gallery, Source, Topic, build};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::world::network::{LinkConfig, Network};

use crate::facts;
use crate::story_file::include_stories;
use crate::viewstamped::Viewstamped;

include_stories!(Viewstamped, "vr");

impl Gallery for Viewstamped {
    const ID: &'static str = "vr";
    const HAS_CLIENTS: bool = true;
    const ENTRIES: &'static [&'static [Entry]] = &[files::STORIES];
    const SOURCES: &'static [Source] = files::SOURCES;
    const EXPERIMENTS: &'static [ExperimentStory] = files::EXPERIMENTS;
    const TOPIC: Topic = facts::vr::TOPIC;

    /// One client writes, the other one reads. Every message takes 10 ms.
    fn plain() -> Scenario {
        Scenario {
            network: Network { default: LinkConfig::fixed(10_000), ..Network::default() },
            ..build::plain("vr", 200, &[(20, C1, "wx1"), (100, C2, "rx")])
        }
    }
}

/// Two clients come first, then the replicas.
const C1: u16 = 0;
const C2: u16 = 1;
