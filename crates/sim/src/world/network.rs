//! Configuration of links and disks: latency, loss, duplication and order.

use litemap::LiteMap;

use crate::node_id::NodeId;

/// A directed link between two nodes: `(from, to)`.
pub type Link = (NodeId, NodeId);

/// A distribution of durations, in µs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Latency {
    /// Always the same duration.
    Fixed {
        /// The duration.
        us: u64,
    },
    /// Every µs from `min_us` to `max_us`, both included, is equally likely.
    Uniform {
        /// The shortest duration.
        min_us: u64,
        /// The longest duration.
        max_us: u64,
    },
    /// `min_us` plus an exponentially distributed time with the given mean.
    Exponential {
        /// The shortest duration.
        min_us: u64,
        /// The mean of the exponential part.
        mean_us: u64,
    },
}

impl Latency {
    /// Zero latency. If this is a network's default latency, the seed also decides the order of
    /// simultaneous events.
    pub const INSTANT: Latency = Latency::Uniform { min_us: 0, max_us: 0 };

    /// The mean duration, rounded up.
    pub fn mean_us(self) -> u64 {
        match self {
            Latency::Fixed { us } => us,
            Latency::Uniform { min_us, max_us } => (min_us + max_us).div_ceil(2),
            Latency::Exponential { min_us, mean_us } => min_us + mean_us,
        }
    }
}

/// The behaviour of one link.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct LinkConfig {
    /// The time that a message takes.
    pub latency: Latency,
    /// Messages lost, per million.
    pub loss_ppm: u32,
    /// Messages that arrive twice, per million.
    pub duplication_ppm: u32,
    /// Whether messages arrive in the order in which they were sent.
    pub fifo: bool,
}

impl LinkConfig {
    /// Returns a reliable link on which every message takes `us` microseconds.
    pub const fn fixed(us: u64) -> LinkConfig {
        let latency = Latency::Fixed { us };
        LinkConfig { latency, loss_ppm: 0, duplication_ppm: 0, fifo: false }
    }
}

/// The behaviour of all links: a default, and exceptions for single links.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Network {
    /// The behaviour of every link that is not in `links`.
    pub default: LinkConfig,
    /// The links whose behaviour differs from the default.
    pub links: LiteMap<Link, LinkConfig>,
}

impl Network {
    /// Returns the behaviour of the link `from → to`.
    pub fn link(&self, from: NodeId, to: NodeId) -> LinkConfig {
        self.links.get(&(from, to)).copied().unwrap_or(self.default)
    }
}

impl Default for Network {
    fn default() -> Network {
        let default = LinkConfig {
            latency: Latency::Uniform { min_us: 8_000, max_us: 14_000 },
            loss_ppm: 0,
            duplication_ppm: 0,
            fifo: false,
        };
        Network { default, links: LiteMap::new() }
    }
}

/// The speed of every node's disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct DiskConfig {
    /// The duration of a forced write, during which the node waits.
    pub force: Latency,
    /// The delay until a lazy write reaches the disk; a crash before that loses it.
    pub lazy_us: u64,
}

impl Default for DiskConfig {
    fn default() -> DiskConfig {
        DiskConfig { force: Latency::Fixed { us: 1_000 }, lazy_us: 30_000 }
    }
}
