//! The options of a test, with Maelstrom's names and defaults.
//!
//! A recording is replayed by simulating it, so whatever changes the events of a test needs a new
//! [`Epoch`].

use std::fmt;
use std::str::FromStr;

use serde::{Deserialize, Serialize};

/// Defines an enum whose values are written as names, on the command line and in files.
macro_rules! named {
    ($(#[$doc:meta])* $type:ident, $what:literal {
        $($(#[$variant_doc:meta])* $variant:ident = $name:literal,)*
    }) => {
        $(#[$doc])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
        pub enum $type {
            $($(#[$variant_doc])* #[serde(rename = $name)] $variant,)*
        }

        impl $type {
            /// All values.
            pub const ALL: &[$type] = &[$($type::$variant),*];

            /// Returns the name on the command line.
            pub fn name(self) -> &'static str {
                match self {
                    $($type::$variant => $name,)*
                }
            }
        }

        impl fmt::Display for $type {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str(self.name())
            }
        }

        impl FromStr for $type {
            type Err = String;

            fn from_str(name: &str) -> Result<$type, String> {
                $type::ALL.iter().copied().find(|it| it.name() == name).ok_or_else(|| {
                    let names = [$($name),*].join(", ");
                    format!("unknown {} {name:?}; expected one of {names}", $what)
                })
            }
        }
    };
}

named! {
    /// The requests that clients send, and the rules for the responses.
    Workload, "workload" {
        /// A response repeats its request's payload.
        Echo = "echo",
        /// No ID is generated twice.
        UniqueIds = "unique-ids",
        /// Every acknowledged message reaches every node.
        Broadcast = "broadcast",
        /// A grow-only set.
        GSet = "g-set",
        /// A grow-only counter.
        GCounter = "g-counter",
        /// A counter that also decreases.
        PnCounter = "pn-counter",
        /// A linearizable key-value store.
        LinKv = "lin-kv",
        /// Append-only logs with offsets.
        Kafka = "kafka",
        /// Transactions that read and append to lists.
        TxnListAppend = "txn-list-append",
        /// Transactions that read and write registers.
        TxnRwRegister = "txn-rw-register",
    }
}

named! {
    /// A kind of fault to inject. Clients and services are always spared.
    Nemesis, "nemesis" {
        /// Partitions the nodes in one of Jepsen's four ways.
        Partition = "partition",
        /// Cuts links in one direction.
        OneWay = "one-way",
        /// Crashes nodes, and restarts them with what was on their disks.
        Kill = "kill",
        /// Crashes a node, and restarts it with an empty disk.
        DiskLoss = "disk-loss",
        /// Pauses nodes.
        Pause = "pause",
        /// Makes wall clocks jump and clocks drift.
        Clock = "clock",
        /// Slows down a node or a link.
        Slow = "slow",
        /// Loses messages between nodes.
        Loss = "loss",
        /// Duplicates messages between nodes.
        Duplicate = "duplicate",
        /// Lets messages between nodes overtake each other.
        Reorder = "reorder",
    }
}

named! {
    /// The neighbors that the `broadcast` workload suggests to each node.
    Topology, "topology" {
        /// A square grid.
        Grid = "grid",
        /// A line.
        Line = "line",
        /// A binary tree.
        Tree = "tree",
        /// A binary tree.
        Tree2 = "tree2",
        /// A tree with three children per node.
        Tree3 = "tree3",
        /// A tree with four children per node.
        Tree4 = "tree4",
        /// Every node is a neighbor of every other.
        Total = "total",
    }
}

named! {
    /// The distribution of latencies around their mean.
    LatencyDistribution, "latency distribution" {
        /// Always the mean. Each link keeps the order of its messages.
        Constant = "constant",
        /// From zero to twice the mean.
        Uniform = "uniform",
        /// Exponential.
        Exponential = "exponential",
    }
}

named! {
    /// An isolation level of the transactional workloads, by its name in Elle.
    Consistency, "consistency model" {
        /// Serializable in an order that respects real time.
        StrictSerializable = "strict-serializable",
        /// Elle's other name for strict serializability.
        StrongSerializable = "strong-serializable",
        /// Serializable in an order that respects each client's order.
        StrongSessionSerializable = "strong-session-serializable",
        /// Serializable.
        Serializable = "serializable",
        /// Adya's PL-2.99. Without predicate reads it is the same as serializability.
        RepeatableRead = "repeatable-read",
        /// Snapshot isolation that respects real time.
        StrongSnapshotIsolation = "strong-snapshot-isolation",
        /// Snapshot isolation that respects each client's order.
        StrongSessionSnapshotIsolation = "strong-session-snapshot-isolation",
        /// Snapshot isolation.
        SnapshotIsolation = "snapshot-isolation",
        /// Prefix consistency.
        Prefix = "prefix",
        /// Transactional causal consistency.
        Causal = "causal",
        /// A transaction sees all or none of another's writes.
        ReadAtomic = "read-atomic",
        /// Once a transaction has seen a write of another, it sees the rest of them.
        MonotonicAtomicView = "monotonic-atomic-view",
        /// Adya's PL-2: no G0, G1a, G1b or G1c.
        ReadCommitted = "read-committed",
        /// Adya's PL-1: no G0.
        ReadUncommitted = "read-uncommitted",
    }
}

named! {
    /// The rules by which a seed becomes a run. Links and recordings keep theirs.
    Epoch, "epoch" {
        /// Those of Splitbrain 0.1.
        First = "1",
        /// Adds recovery to every workload, aimed faults, and handlers that interleave.
        Second = "2",
        /// Reads `state` lines behind any prefix, which can end a run and aim faults at a leader.
        Third = "3",
    }
}

impl Epoch {
    /// The epoch of new tests.
    pub const LATEST: Epoch = Epoch::Third;

    fn of_old_files() -> Epoch {
        Epoch::First
    }
}

const NODES_MAX: u16 = 100;
const CLIENTS_MAX: u16 = 1_000;
const REQUESTS_MAX: u64 = 1_000_000;
const TXN_LENGTH_MAX: u32 = 1_000;
const KEYS_MAX: u32 = 1_000;
/// The longest time in options and plans: a day.
pub(crate) const TIME_MAX_MS: u64 = 86_400_000;
const FAULTS_MAX: u64 = 10_000;

/// Everything but the seed and the program that a test depends on.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Options {
    /// `--workload`.
    pub workload: Workload,
    /// `--node-count`.
    pub node_count: u16,
    /// `--concurrency`: the number of clients. `None` is one for each node, or two in `lin-kv`.
    pub concurrency: Option<u16>,
    /// `--time-limit`: for how long clients send requests.
    pub time_limit_ms: u64,
    /// `--rate`, times 1,000: the requests of all clients in 1,000 seconds.
    pub rate_millihertz: u64,
    /// `--latency`: the mean latency between nodes, and between nodes and services.
    pub latency_ms: u64,
    /// `--latency-dist`.
    pub latency_distribution: LatencyDistribution,
    /// `--nemesis`.
    pub nemeses: Vec<Nemesis>,
    /// `--nemesis-interval`: the mean duration of a fault, and of the time between two.
    pub nemesis_interval_ms: u64,
    /// `--topology`.
    pub topology: Topology,
    /// `--availability`: the operations per million that must succeed. `total` is a million.
    pub availability_ppm: Option<u32>,
    /// `--consistency-models`.
    pub consistency_models: Vec<Consistency>,
    /// `--key-count`: the keys in use at a time, in `kafka` and transactions. `None` is 10.
    pub key_count: Option<u32>,
    /// `--max-txn-length`.
    pub max_txn_length: u32,
    /// `--max-writes-per-key`: the writes after which a key is replaced by a new one.
    pub max_writes_per_key: u32,
    /// The events after which a run ends as undecided. `None` grows with the size of the test.
    pub max_events: Option<u64>,
    /// `--epoch`.
    #[serde(default = "Epoch::of_old_files")]
    pub epoch: Epoch,
}

impl Options {
    /// Returns Maelstrom's defaults for a workload.
    pub fn new(workload: Workload) -> Options {
        Options {
            workload,
            node_count: 5,
            concurrency: None,
            time_limit_ms: 60_000,
            rate_millihertz: 5_000,
            latency_ms: 0,
            latency_distribution: LatencyDistribution::Constant,
            nemeses: Vec::new(),
            nemesis_interval_ms: 10_000,
            topology: Topology::Grid,
            availability_ppm: None,
            consistency_models: vec![Consistency::StrictSerializable],
            key_count: None,
            max_txn_length: 4,
            max_writes_per_key: 16,
            max_events: None,
            epoch: Epoch::LATEST,
        }
    }

    /// Checks the options against their limits. The error names the option.
    pub fn validate(&self) -> Result<(), String> {
        let within = |name: &str, value: u64, min: u64, max: u64, unit: &str| {
            let error = || format!("--{name} must be from {min} to {max}{unit}, not {value}{unit}");
            (min..=max).contains(&value).then_some(()).ok_or_else(error)
        };
        within("node-count", self.node_count.into(), 1, NODES_MAX.into(), "")?;
        within("concurrency", self.clients().into(), 1, CLIENTS_MAX.into(), "")?;
        within("time-limit", self.time_limit_ms, 1, TIME_MAX_MS, " ms")?;
        within("latency", self.latency_ms, 0, TIME_MAX_MS, " ms")?;
        within("nemesis-interval", self.nemesis_interval_ms, 1, TIME_MAX_MS, " ms")?;
        within("key-count", self.key_count.unwrap_or(1).into(), 1, KEYS_MAX.into(), "")?;
        within("max-txn-length", self.max_txn_length.into(), 1, TXN_LENGTH_MAX.into(), "")?;
        within("max-writes-per-key", self.max_writes_per_key.into(), 1, u32::MAX.into(), "")?;
        if self.availability_ppm.is_some_and(|ppm| ppm > 1_000_000) {
            return Err("--availability must be total or a number from 0 to 1".into());
        }
        if self.consistency_models.is_empty() {
            return Err("--consistency-models needs at least one model".into());
        }
        if self.rate_millihertz.saturating_mul(self.time_limit_ms) / 1_000_000 > REQUESTS_MAX {
            return Err(format!(
                "--rate times --time-limit must be at most {REQUESTS_MAX} requests"
            ));
        }
        if !self.nemeses.is_empty() && self.time_limit_ms / self.nemesis_interval_ms > FAULTS_MAX {
            return Err(format!("--time-limit must be at most {FAULTS_MAX} --nemesis-intervals"));
        }
        Ok(())
    }

    /// Returns the number of clients.
    pub fn clients(&self) -> u16 {
        let per_node = if self.workload == Workload::LinKv { 2 } else { 1 };
        self.concurrency.unwrap_or(self.node_count.saturating_mul(per_node))
    }
}

impl Workload {
    /// Whether reads may lag, so that the nodes need time to converge before the final ones.
    pub(crate) fn is_eventual(self) -> bool {
        use Workload::{Broadcast, GCounter, GSet, Kafka, PnCounter};
        matches!(self, Broadcast | GSet | GCounter | PnCounter | Kafka)
    }
}

impl Nemesis {
    /// Whether it can keep a node from answering its own clients.
    pub(crate) fn stops_nodes(self) -> bool {
        matches!(self, Nemesis::Kill | Nemesis::DiskLoss | Nemesis::Pause)
    }
}
