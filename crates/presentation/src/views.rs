//! The optional parts of a protocol's view: costs, clients, replicated logs, the hash ring,
//! membership, stored bits and the measures of experiments.
//!
//! A protocol implements the traits that apply to it, and returns `self` from the matching method
//! of `ProtocolView`. Without that method the implementation is never called.
//!
//! ```text
//! impl ProtocolView for Register {
//!     fn client_view(&self) -> &dyn ClientView<Self> {
//!         self
//!     }
//!     …
//! }
//!
//! impl ClientView for Register { … }
//! ```
//!
//! Every method has a default, and `()` implements each trait with these defaults.

use splitbrain_base::lang::{Lang, LocalizedText};
use splitbrain_judge::session::Session;
use splitbrain_sim::fault::TimedFault;
use splitbrain_sim::protocol::{NodeId, Property, Protocol};
use splitbrain_sim::request_text::RequestText;
use splitbrain_sim::time::Time;
use splitbrain_sim::world_view::WorldView;

use crate::clients::history::{Completion, Edn, Operation, Outcome};
use crate::cluster::membership::Belief;
use crate::events::lanes::Clients;
use crate::events::lanes::requests::{Reaction, RequestStep};
use crate::measures::Measure;
use crate::naming::Naming;
use crate::topics::costs::{Attribution, Block, Lock, Written};
use crate::topics::logs::signatures::Signatures;
use crate::topics::logs::{LogMessage, Logs, Origin};
use crate::topics::replication_scheme::ReplicationScheme;
use crate::topics::ring_data::{Bars, Comparing, KeyPath, RingPicture};
use crate::topics::ring_report::{Report, ToldRequest};
use crate::topics::stripe::Stripe;
use crate::topics::unavailable_keys::UnavailableKeys;

/// Attributes messages, writes and locks to units of work, such as transactions.
pub trait CostView<P: Protocol = Self> {
    /// The unit of work that a message, response or note belongs to.
    fn work(&self, _of: Attribution<P>) -> Option<String> {
        None
    }
    /// The change that a write makes to a disk; `None` if it doesn't count as a cost.
    fn written(
        &self,
        _before: &P::Durable,
        _after: &P::Durable,
        _naming: Naming,
    ) -> Option<Written> {
        Some(Written::default())
    }
    /// The text of a message, if its `Display` text names its work in another way, or has the code
    /// of a request.
    fn message_text(&self, _message: &P::Message, _naming: Naming, _lang: Lang) -> Option<String> {
        None
    }
    /// A response as a sentence quotes it.
    fn response_text(&self, response: &P::Response, _naming: Naming) -> String {
        response.to_string()
    }
    /// Whether messages between two processes stay on one machine and don't count as costs.
    fn co_located(&self, a: NodeId, b: NodeId) -> bool {
        a == b
    }
    /// The locks on a node's keys; `state` is `None` while the node is down.
    fn locks(&self, _me: NodeId, _state: Option<&P::State>, _disk: &P::Durable) -> Vec<Lock> {
        Vec::new()
    }
    /// The blocked nodes. Only called while the liveness goal is out of reach.
    fn blocked(&self, _world: &dyn WorldView<P>) -> Vec<Block> {
        Vec::new()
    }
    /// Each blocked node that waits for one certain node, its coordinator, with that node.
    fn awaited(&self, _world: &dyn WorldView<P>) -> Vec<(NodeId, NodeId)> {
        Vec::new()
    }
}

/// Describes the operations of clients, for lanes, consistency verdicts and exported histories.
pub trait ClientView<P: Protocol = Self> {
    /// Who the clients are. This decides where their operations come from: `session` for
    /// [`Clients::Nodes`], `operation` and `completion` for [`Clients::Others`], and otherwise
    /// `request_steps`.
    fn clients(&self) -> Clients {
        Clients::Others
    }
    /// How the protocol replicates data, if clients read and write it.
    fn replication_scheme(&self) -> Option<ReplicationScheme> {
        None
    }
    /// What a node did in an event for clients outside of the cluster.
    fn request_steps(&self, _of: &Reaction<P>) -> Vec<RequestStep> {
        Vec::new()
    }
    /// The operations of a client that is a node of its own; `None` for other nodes.
    fn session<'a>(&self, _state: &'a P::State) -> Option<&'a Session> {
        None
    }
    /// The session after each invocation and response of the latest event, ending with the current
    /// one. While `is_writing`, a response still waits for the disk and does not count yet.
    fn sessions<'a>(&self, state: &'a P::State, _is_writing: bool) -> Vec<&'a Session> {
        self.session(state).into_iter().collect()
    }
    /// The operation that a request invokes. A node responds in the order of its requests.
    fn operation(&self, request: &P::Request) -> Operation {
        Operation { f: "request", value: Edn::text(request) }
    }
    /// How a response completes its operation.
    fn completion(&self, response: &P::Response) -> Completion {
        Completion { outcome: Outcome::Ok, value: Some(Edn::text(response)) }
    }
}

/// Describes a replicated log, for the picture of the servers' logs.
pub trait LogView<P: Protocol = Self> {
    /// The servers' logs. `committed` is the latest finding for which [`LogView::tells_commitment`]
    /// is true.
    fn logs(&self, _world: &dyn WorldView<P>, _committed: Option<&P::Finding>) -> Option<Logs> {
        None
    }
    /// The votes on the entries of [`LogView::logs`], if each server counts them for itself. Such a
    /// protocol has quorums other than majorities, and replaces its leader only on demand.
    fn signatures(
        &self,
        _world: &dyn WorldView<P>,
        _committed: Option<&P::Finding>,
    ) -> Option<Signatures> {
        None
    }
    /// Whether the finding holds the committed entries.
    fn tells_commitment(&self, _finding: &P::Finding) -> bool {
        false
    }
    /// Who requested the entry at an index, if the finding says that it is committed.
    fn committed_origin(&self, _finding: &P::Finding, _index: u32) -> Option<Origin> {
        None
    }
    /// The term of a message, or its part in a client's operation.
    fn log_message(&self, _message: &P::Message) -> LogMessage {
        LogMessage::Other
    }
    /// A cheap number that changes whenever the node's `holding` in `ProtocolView` does. Without
    /// one, that is called after every event.
    fn holding_stamp(&self, _state: &P::State) -> Option<u64> {
        None
    }
}

/// Describes a hash ring as the node `viewer` sees it. If `viewer` is `None`, the protocol chooses
/// a running member.
pub trait RingView<P: Protocol = Self> {
    /// The ring, without messages in flight. [`RingView::bars`] overrides its `bars`.
    fn ring(&self, _world: &dyn WorldView<P>, _viewer: Option<NodeId>) -> Option<RingPicture> {
        None
    }
    /// A number that changes whenever [`RingView::ring`] would return something else. Comparing it
    /// after each event is cheaper than computing the ring. Without it no ring is shown.
    fn ring_stamp(&self, _world: &dyn WorldView<P>, _viewer: Option<NodeId>) -> Option<u64> {
        None
    }
    /// What the nodes' bars count in a run with these requests.
    fn bars(&self, _requests: &[&P::Request]) -> Bars {
        Bars::Keys
    }
    /// The keys that no running node stores, if there are any.
    fn unavailable_keys(&self, _world: &dyn WorldView<P>) -> Option<UnavailableKeys> {
        None
    }
    /// The facts that have become true in an event. `seen` may have seen later events too.
    fn reports(&self, _seen: &P::Observer, _event: u32) -> Vec<Report> {
        Vec::new()
    }
    /// Whether a node has put off a retry, because it had only just sent the message.
    fn has_put_off_retry(&self, _seen: &P::Observer) -> bool {
        false
    }
    /// Says how many keys have another owner after `applied` events than at first.
    fn total_move(&self, _seen: &P::Observer, _applied: u32) -> Option<LocalizedText> {
        None
    }
    /// The evidence for a property after `applied` events, if that is a report and not a finding.
    fn reported_evidence(
        &self,
        _seen: &P::Observer,
        _property: Property,
        _applied: u32,
    ) -> Option<LocalizedText> {
        None
    }
    /// The words for an operator's request that `node` is about to take, unless its form has them.
    fn told_request(
        &self,
        _world: &dyn WorldView<P>,
        _node: NodeId,
        _word: RequestText,
    ) -> Option<ToldRequest> {
        None
    }
    /// The path of a key from its name to its replicas.
    fn ring_key(
        &self,
        _world: &dyn WorldView<P>,
        _viewer: Option<NodeId>,
        _name: &str,
    ) -> Option<KeyPath> {
        None
    }
    /// A comparison of all placement algorithms under the latest change of membership.
    fn comparison(
        &self,
        _world: &dyn WorldView<P>,
        _viewer: Option<NodeId>,
    ) -> Option<Box<dyn Comparing>> {
        None
    }
    /// Whether a message asks for or hands over only arcs without keys, which is nothing to draw.
    fn is_for_no_key(&self, _message: &P::Message) -> bool {
        false
    }
}

/// Describes what each node believes about the others, for the grid of a large cluster.
///
/// Playback records every change of a belief, with the message that caused it. How many nodes know
/// of a crash over time, and the path by which one of them heard of it, follow from that record.
pub trait MembershipView<P: Protocol = Self> {
    /// Whether nodes have beliefs. If not, the other methods are never called.
    fn has_beliefs(&self) -> bool {
        false
    }
    /// The beliefs of a running node in ascending order of their subjects. Those that are still
    /// [`Belief::default`] may be left out. The node's belief about itself has its incarnation.
    fn beliefs(&self, _me: NodeId, _state: &P::State) -> Vec<(NodeId, Belief)> {
        Vec::new()
    }
    /// A number that changes whenever the beliefs of a running node do, such as a checksum that the
    /// state keeps up to date. Without one, the beliefs are compared after each of its events.
    fn beliefs_stamp(&self, _state: &P::State) -> Option<u64> {
        None
    }
}

/// Describes the bits that disks store, for the picture in which a click flips one.
pub trait StripeView<P: Protocol = Self> {
    /// Whether the nodes store a stripe. If not, the other methods are never called.
    fn has_stripe(&self) -> bool {
        false
    }
    /// The stripe as it is on the disks. `findings` are the observer's so far, oldest first.
    fn stripe(&self, _world: &dyn WorldView<P>, _findings: &[&P::Finding]) -> Option<Stripe> {
        None
    }
    /// The secrets that are consistent with what `disks` hold, in ascending order: all 256 if the
    /// shares reveal nothing, and none if they contradict each other. Only called if
    /// [`Stripe::has_shares`]. `disks` may be empty, and may include disks without a share.
    fn possible_secrets(&self, _world: &dyn WorldView<P>, _disks: &[NodeId]) -> Vec<u8> {
        Vec::new()
    }
}

/// A run after its last event.
pub struct RunEnd<'a, P: Protocol> {
    pub world: &'a dyn WorldView<P>,
    pub seen: &'a P::Observer,
    /// Everything that the observer found, in order and with the time.
    pub findings: Vec<(Time, &'a P::Finding)>,
    /// The faults that were injected.
    pub faults: &'a [TimedFault],
    pub until: Time,
}

/// Tells experiments what they can measure besides requests, messages, writes and violations.
pub trait MeasureView<P: Protocol = Self> {
    /// The protocol-specific measures that apply. [`Measure::Leader`] and [`Measure::Leaderless`]
    /// follow from the roles of nodes; all others need a [`MeasureView::value`].
    fn measures(&self) -> Vec<Measure> {
        Vec::new()
    }
    /// The value of a measure in its unit; `None` if what it waits for did not happen.
    fn value(&self, _measure: Measure, _end: &RunEnd<P>) -> Option<u64> {
        None
    }
    /// Whether nodes ever respond to the requests of [`Clients::Others`].
    fn responds(&self) -> bool {
        true
    }
    /// Whether the protocol has a liveness goal.
    fn has_goal(&self) -> bool {
        true
    }
    /// The property that a runtime error violates, if the protocol is a script.
    fn error_property(&self) -> Option<Property> {
        None
    }

    /// The number of Byzantine replicas that the protocol tolerates, if it is built for any.
    fn byzantine_max(&self) -> Option<u16> {
        None
    }
}

impl<P: Protocol> MeasureView<P> for () {}
impl<P: Protocol> CostView<P> for () {}
impl<P: Protocol> ClientView<P> for () {}
impl<P: Protocol> LogView<P> for () {}
impl<P: Protocol> RingView<P> for () {}
impl<P: Protocol> MembershipView<P> for () {}
impl<P: Protocol> StripeView<P> for () {}
