//! What a protocol assumes about its network and clocks. The model checker explores only runs that
//! satisfy these assumptions, and its verdicts name them.

use crate::params::{ParamKind, ParamSpec};
use crate::time::Span;

/// The parameter that says whether cuts may be permanent. With the value `last`, a script must
/// reach its liveness goal even while a link is cut. The model checker sets it if its budget limits
/// heals, so that a counterexample's URL shows the violation.
#[doc(hidden)]
pub const CUTS: ParamSpec = ParamSpec {
    key: "cuts",
    kind: ParamKind::Choice(&["heal", CUTS_LAST]),
    default: "heal",
    is_rule: false,
};
/// The value of [`CUTS`] with which cuts may be permanent.
#[doc(hidden)]
pub const CUTS_LAST: &str = "last";

/// The parameter that says how a script's node sends to itself: over the `network`, or as `local`
/// [messages](crate::Protocol::has_local_messages). The default is `network`, so that older URLs,
/// which lack the key, keep their runs.
#[doc(hidden)]
pub const ME: ParamSpec = ParamSpec::variant("me", &["network", ME_LOCAL], "network");
/// The value of [`ME`] with which a node's messages to itself stay in its memory.
#[doc(hidden)]
pub const ME_LOCAL: &str = "local";

/// Assumptions about the network and clocks. By default timers keep their durations, clocks don't
/// drift, and a message may take any time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Assumptions {
    /// Whether timers ignore their durations: any timer may fire at any moment, as if clocks ran at
    /// any rate.
    pub untimed: bool,
    /// The bounds on the delay of every message.
    pub delay: Option<Span>,
    /// How much faster or slower than real time a clock may run, in thousandths. Less than 1,000.
    pub drift_permille: u32,
    /// Links are connections, as in TCP: messages keep their order, and a loss or a crash drops
    /// the rest of what is in flight.
    pub connections: bool,
}

/// The kind of a protocol's [reliable links](crate::scheduler::link_layer).
#[doc(hidden)]
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReliableLinks {
    /// Reliable links that are FIFO only where the network is.
    Unordered,
    /// Reliable links that are always FIFO.
    Ordered,
}

/// Bounds on model checking, in addition to its budgets of faults and timers.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct SearchBounds {
    /// The simulated time at which runs end. In a check of liveness, only faults end then.
    pub until_us: Option<u64>,
    /// How many times the network may be partitioned in two.
    pub partitions: u32,
    /// How many cuts and partitions may heal. `None` means no limit.
    pub heals: Option<u32>,
    /// The nodes that may crash, torn writes included.
    pub crash_targets: Targets,
    /// The nodes that may pause.
    pub pause_targets: Targets,
}

/// The nodes that a kind of fault may hit, as a budget names them: `Worker or S1`. By default there
/// are no names, which stands for all nodes. They are stored inline, because bounds are `Copy`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Targets {
    bytes: [u8; Targets::BYTES_MAX],
    length: u8,
}

impl Targets {
    /// The length of the longest list of names, with the `or` between them.
    pub const BYTES_MAX: usize = 63;
    const SEPARATOR: &str = " or ";

    /// Creates a list of targets from names of nodes and node types. Returns `None` if the list is
    /// too long.
    pub fn new(names: &[&str]) -> Option<Targets> {
        let text = names.join(Targets::SEPARATOR);
        let mut targets = Targets { length: text.len() as u8, ..Targets::default() };
        targets.bytes.get_mut(..text.len())?.copy_from_slice(text.as_bytes());
        Some(targets)
    }

    /// Whether the fault may hit every node.
    pub fn is_all(&self) -> bool {
        self.length == 0
    }

    /// Returns the targets' names joined by ` or `.
    pub fn as_str(&self) -> &str {
        str::from_utf8(&self.bytes[..self.length.into()]).unwrap_or_default()
    }

    /// Returns the name of each node or node type that the fault may hit.
    pub fn names(&self) -> impl Iterator<Item = &str> {
        self.as_str().split_terminator(Targets::SEPARATOR)
    }
}

impl Default for Targets {
    fn default() -> Targets {
        Targets { bytes: [0; Targets::BYTES_MAX], length: 0 }
    }
}
