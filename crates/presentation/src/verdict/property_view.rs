//! Verdicts on the properties of a run, with their violations, and the outcome of faults.

use splitbrain_base::lang::{Lang, StaticText};
use splitbrain_scenario::json::Json;
use splitbrain_sim::fault::Fault;
use splitbrain_sim::time::Time;

use crate::cluster::cluster_info::ClusterInfo;
use crate::topics::costs::BlockView;

#[derive(Clone, Debug, PartialEq)]
pub struct PropertyView {
    /// Index into [`ClusterInfo::properties`](crate::player::ClusterInfo).
    pub index: usize,
    pub name: StaticText,
    pub verdict: Verdict,
    /// The current state in one sentence.
    pub text: String,
    /// The blocked nodes, for the liveness goal.
    pub blocked: Vec<BlockView>,
    /// The first violation in the whole run, even if it comes after this moment.
    pub violation: Option<ViolationView>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict {
    Holds,
    Violated,
    /// The liveness goal has been reachable since `since`, but is not reached yet.
    Waiting {
        since: Time,
    },
    /// The liveness goal is not possible at present.
    Impossible,
    /// The liveness goal has been possible but unreached for longer than the run's stall timeout,
    /// and the wait doesn't end by itself.
    Stalled {
        since: Time,
    },
}

#[derive(Clone, Debug, PartialEq)]
pub struct ViolationView {
    /// Index into [`ClusterInfo::properties`](crate::player::ClusterInfo).
    pub property: usize,
    pub at: Time,
    pub event: u32,
    pub text: String,
    /// The events that led to it, including the violation itself.
    pub culprits: Vec<u32>,
}

impl ViolationView {
    pub(crate) fn json(&self, cluster: &ClusterInfo, property_id: &str) -> Json {
        Json::object(vec![
            ("property", Json::text(property_id)),
            ("title", Json::text(cluster.properties[self.property].title(Lang::En))),
            ("at", Json::Whole(self.at.us())),
            ("event", Json::Whole(self.event.into())),
            ("text", Json::text(&self.text)),
        ])
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FaultOutcome {
    pub fault: Fault,
    pub at: Time,
    /// The event in which it was injected; `None` if it had no target.
    pub event: Option<u32>,
}
