//! Messages that edit faults and client requests.

use splitbrain_scenario::scenario::TimedRequest;
use splitbrain_sim::fault::{Fault, TimedFault};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;

/// Edits of the faults and requests. A fault without a time happens at the playhead.
#[derive(Clone, Debug, PartialEq)]
pub enum FaultMsg {
    FaultInjected {
        fault: Fault,
    },
    /// The node crashes in the step that it has just taken, before it sends that step's messages.
    CrashedBeforeSending {
        node: NodeId,
    },
    DiskLost {
        node: NodeId,
    },
    CutDrawn {
        faults: Vec<Fault>,
    },
    LinkCut {
        a: NodeId,
        b: NodeId,
    },
    AllHealed,
    /// A fault from the JavaScript API, whose caller decides when to play.
    FaultSentByHost {
        fault: TimedFault,
    },
    FaultChanged {
        index: usize,
        fault: TimedFault,
    },
    /// The fault becomes a crash of `node` before the first messages that it sends from `at` on.
    UnsentCrashSet {
        index: usize,
        node: NodeId,
        at: Time,
    },
    FaultRemoved {
        index: usize,
    },
    /// Opens the form for a request, with the node whose turn it is.
    RequestBegun,
    RequestAdded {
        request: TimedRequest,
    },
    RequestChanged {
        index: usize,
        request: TimedRequest,
    },
    RequestRemoved {
        index: usize,
    },
}
