//! Costs of a run, locks and blocked nodes as plain data, for every protocol that attributes its
//! messages, answers and records to units of work.

use splitbrain_base::lang::{LocalizedText, StaticText};
use splitbrain_sim::protocol::{NodeId, Protocol};
use splitbrain_sim::time::Time;

use crate::cluster::cluster_info::ClusterInfo;

/// Something that may belong to a unit of work, for instance to a transaction.
pub enum Attribution<'a, P: Protocol> {
    Message(&'a P::Message),
    Response(&'a P::Response),
    /// A note belongs to a unit of work if it reports that the work has ended at its node.
    Note(&'a P::Note),
}

/// The change that a write makes to a disk.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Written {
    /// The record's name, for instance `prepare T1`; may be empty.
    pub name: LocalizedText,
    pub work: Option<String>,
}

/// A lock as its node stores it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Lock {
    pub key: String,
    pub holder: String,
    pub waiters: Vec<String>,
}

/// A node that is blocked: it can't finish its work under the current conditions.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Block {
    pub node: NodeId,
    pub work: String,
    /// The name of that work for readers.
    pub work_name: String,
    /// The state in which it is blocked, in the protocol's own English.
    pub state: &'static str,
    /// The keys that it has locked.
    pub keys: String,
    /// The node or the event that it waits for, in words.
    pub waits_for: LocalizedText,
    /// The node itself is down and has to restart first.
    pub is_down: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LockView {
    pub key: String,
    pub holder: String,
    pub since: Time,
    pub waiters: Vec<String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BlockView {
    pub block: Block,
    pub since: Time,
}

/// A record that reached the disk.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RecordView {
    pub name: String,
    /// The node waited for the write.
    pub forced: bool,
}

/// The costs of a run up to a moment.
///
/// Messages count when they are sent. Duplicates don't count, and neither do messages of a process
/// to itself or to another one on the same machine. Writes count when they begin.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Costs {
    /// The number of messages of each kind, in the order of `ClusterInfo::message_kinds`.
    pub messages: Vec<u32>,
    /// The costs of each node, indexed by node id.
    pub nodes: Vec<NodeCosts>,
    /// The total time for which locks were held.
    pub locked_us: u64,
    pub works: Vec<WorkCosts>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct NodeCosts {
    pub sent: u32,
    /// Messages sent to it, whether or not they arrived.
    pub addressed: u32,
    pub writes: Writes,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Writes {
    /// Writes for which the node waited.
    pub forced: u32,
    pub lazy: u32,
}

/// The costs of one unit of work since its first message or record.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct WorkCosts {
    pub name: String,
    pub messages: u32,
    pub writes: Writes,
    pub locked_us: u64,
    /// The critical path to the client's response.
    pub to_answer: Option<Path>,
    /// The critical path to the last node that has finished so far.
    pub to_end: Option<Path>,
}

/// The critical path to an outcome: everything that it had to wait for in sequence.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Path {
    pub message_delays: u32,
    pub write_delays: u32,
    /// The forced writes of this unit of work that began before the outcome, on the path or not.
    pub forced: u32,
}

impl Path {
    pub fn longer(self, other: Path) -> Path {
        Path {
            message_delays: self.message_delays.max(other.message_delays),
            write_delays: self.write_delays.max(other.write_delays),
            forced: self.forced.max(other.forced),
        }
    }
}

impl Writes {
    pub fn add(&mut self, forced: bool) {
        if forced {
            self.forced += 1;
        } else {
            self.lazy += 1;
        }
    }

    pub fn all(self) -> u32 {
        self.forced + self.lazy
    }
}

impl Costs {
    pub fn sent(&self) -> u32 {
        self.messages.iter().sum()
    }

    /// The writes of each role, in the order of the cluster's nodes.
    pub fn by_role(&self, cluster: &ClusterInfo) -> Vec<(StaticText, Writes)> {
        let mut roles: Vec<StaticText> = Vec::new();
        for node in &cluster.nodes {
            if !roles.contains(&node.role) {
                roles.push(node.role);
            }
        }
        let writes = |role: StaticText| self.writes_of(|index| cluster.nodes[index].role == role);
        roles.into_iter().map(|role| (role, writes(role))).collect()
    }

    /// The total writes of the nodes whose indices satisfy `is_one`.
    pub fn writes_of(&self, is_one: impl Fn(usize) -> bool) -> Writes {
        let mut sum = Writes::default();
        for (_, node) in self.nodes.iter().enumerate().filter(|(index, _)| is_one(*index)) {
            sum.forced += node.writes.forced;
            sum.lazy += node.writes.lazy;
        }
        sum
    }
}
