//! The parts of a [`Player`](crate::player::Player) that only some runs have. `()` implements each
//! trait with its defaults, for a run that lacks the part.

use std::rc::Rc;

use splitbrain_base::lang::{Lang, LocalizedText};
use splitbrain_scenario::scenario::TimedRequest;
use splitbrain_sim::fault::Fault;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::request_text::RequestText;

use crate::clients::history::ClientAct;
use crate::clients::ledger::Ledger;
use crate::events::event_view::MessageView;
use crate::events::lanes::{At, Clients, Lanes};
use crate::events::timeline::LaneState;
use crate::player::Moment;
use crate::refusal::Refusal;
use crate::remark::Remark;
use crate::text::notation::ShortHolding;
use crate::topics::costs::Costs;
use crate::topics::logs::signatures::Signatures;
use crate::topics::logs::{LogMessage, Logs, Origin};
use crate::topics::replication_scheme::ReplicationScheme;
use crate::topics::ring_data::{Comparing, KeyPath, RingPicture};
use crate::topics::ring_report::{Report, ToldRequest};
use crate::topics::stripe::Stripe;
use crate::topics::unavailable_keys::UnavailableKeys;
use crate::verdict::settling::Activity;

/// The hash ring of a run.
pub trait RingRun {
    /// Returns the hash ring as the node `viewer` sees it; `None` if the protocol has no ring.
    /// Without a viewer, the protocol chooses one. An unchanged ring is returned as the same
    /// pointer.
    fn picture(&self, _viewer: Option<NodeId>, _at: Moment) -> Option<Rc<RingPicture>> {
        None
    }
    /// Returns the keys of the hash ring that no running node stores; `None` if there are none.
    fn unavailable_keys(&self, _at: Moment) -> Option<UnavailableKeys> {
        None
    }
    /// Returns the facts about the hash ring that have become true in an event. Their remarks are
    /// among [`RunWords::remarks`].
    fn reports(&self, _event: u32) -> Vec<Report> {
        Vec::new()
    }
    /// Whether a node has put off a retry, which it would have sent before engine epoch 10.
    fn has_put_off_retry(&self) -> bool {
        false
    }
    /// Says how many keys have another owner at a moment than at the start of the run.
    fn total_move(&self, _at: Moment) -> Option<LocalizedText> {
        None
    }
    /// Returns the words for the request of an event, if its form would misdescribe it.
    fn told_request(&self, _event: u32) -> Option<ToldRequest> {
        None
    }
    /// Returns the steps of a key's lookup on the hash ring, from the key's name to its replicas;
    /// `None` if the protocol has no ring.
    fn key_path(&self, _name: &str, _viewer: Option<NodeId>, _at: Moment) -> Option<KeyPath> {
        None
    }
    /// Starts an incremental comparison of how all key placement algorithms would handle the latest
    /// membership change of the hash ring.
    fn comparison(&self, _viewer: Option<NodeId>, _at: Moment) -> Option<Box<dyn Comparing>> {
        None
    }
}

/// The replicated log of a run.
pub trait LogRun {
    /// Returns each server's replicated log at a moment; `None` if the protocol has no such log.
    fn logs(&self, _at: Moment) -> Option<Logs> {
        None
    }
    /// Returns the signatures that replicas have collected for unsettled log entries; `None` if the
    /// protocol's servers don't count signatures.
    fn signatures(&self, _at: Moment) -> Option<Signatures> {
        None
    }
    /// Returns the event that committed the log entry at this index, and who submitted the entry.
    fn commitment(&self, _index: u32) -> Option<(At, Origin)> {
        None
    }
    /// Classifies a message of a log replication protocol: a client's request, a response, a
    /// redirect, or a message between servers with its term. Returns `None` if there is no such
    /// message yet.
    fn message(&self, _id: u32) -> Option<LogMessage> {
        None
    }
}

/// The bits that the disks of a run store.
pub trait StripeRun {
    /// Returns whether the nodes are disks that store a stripe (the shards of one encoded value),
    /// whose bits can be drawn.
    fn has_stripe(&self) -> bool {
        false
    }
    /// Returns the bits that each disk stores at a moment; `None` if the protocol stores no stripe.
    fn stripe(&self, _at: Moment) -> Option<Stripe> {
        None
    }
    /// For secret sharing, returns the secrets that are consistent with the shares on `disks`, in
    /// ascending order.
    fn possible_secrets(&self, _disks: &[NodeId], _at: Moment) -> Vec<u8> {
        Vec::new()
    }
}

/// The clients of a run: their requests, and what has become of them.
pub trait ClientRun {
    /// Returns the kind of clients that the protocol has, which determines the consistency models
    /// that are checked.
    fn kind(&self) -> Clients {
        Clients::Others
    }
    /// Returns the protocol's replication scheme, if clients read and write its data.
    fn replication_scheme(&self) -> Option<ReplicationScheme> {
        None
    }
    /// Returns what the space-time diagram draws on the nodes' lanes besides events: the operations
    /// of clients, and the values, locks and terms that nodes hold or believe they hold.
    fn lanes(&self) -> &Lanes {
        static NOTHING: Lanes = Lanes::NOTHING;
        &NOTHING
    }
    /// Returns the list of the run's client requests, with the outcome of each.
    fn ledger(&self) -> Option<&Ledger> {
        None
    }
    /// Returns the client request that a node receives in an event, as the scenario writes it.
    fn request_word(&self, _event: u32) -> Option<RequestText> {
        None
    }
    /// Returns the requests that have found their node paused.
    fn held_requests(&self) -> Vec<TimedRequest> {
        Vec::new()
    }
    /// Returns what an event adds to the client history: requests, responses, refused requests and
    /// crashes that leave requests unanswered.
    fn acts(&self, _event: u32) -> Vec<ClientAct> {
        Vec::new()
    }
    /// Returns the responses that a node sends to clients in an event, and whether the event forces
    /// a write to disk.
    fn responses_and_write(&self, _event: u32) -> (Vec<String>, bool) {
        (Vec::new(), false)
    }
    /// Returns how to shorten the label of a bar that shows a node's value, lock or term in the
    /// space-time diagram, when the full label does not fit.
    fn short_holding(&self) -> ShortHolding {
        ShortHolding::default()
    }
}

/// What a protocol says about its run, from which the narration builds its sentences.
pub trait RunWords {
    /// Returns an event's notes as sentences word them.
    fn notes(&self, _event: u32) -> Vec<LocalizedText> {
        Vec::new()
    }
    /// Returns the protocol's phrases about an event, such as `steps down`, from which the
    /// narration builds its sentences.
    fn remarks(&self, _event: u32) -> Vec<Remark> {
        Vec::new()
    }
    /// Returns what a node rejects, ignores or waits for in an event because of a rule of the
    /// protocol, with the reason; `None` if the node refuses nothing.
    fn refusal(&self, _event: u32) -> Option<Refusal> {
        None
    }
    /// Returns what a handler or the observer has explained in an event, apart from refusals.
    fn explanations(&self, _event: u32) -> Vec<Remark> {
        Vec::new()
    }
    /// Returns what the protocol has decided by a moment, such as the outcome of each transaction,
    /// without a full stop; `None` if the answers to the requests say all.
    fn outcome_text(&self, _at: Moment) -> Option<LocalizedText> {
        None
    }
    /// Returns what the protocol's global observer has concluded so far, such as that a value was
    /// chosen, each with the index of its event.
    fn findings(&self) -> Vec<(u32, LocalizedText)> {
        Vec::new()
    }
    /// Like [`RunWords::findings`], with a hash in place of each text, for comparing two runs.
    fn finding_identities(&self) -> Vec<(u32, u64)> {
        Vec::new()
    }
}

/// What only a run that is simulated here can tell.
pub trait SimulatedRun {
    /// Returns when the run last had input, progress and traffic, which is used to decide whether
    /// it has settled.
    fn activity(&self) -> Option<Activity> {
        None
    }
    /// Returns what the run has cost up to a moment, such as messages, disk writes and lock time.
    fn costs(&self, _at: Moment) -> Costs {
        Costs::default()
    }
    /// Returns the wait-for edges at a moment: pairs of a blocked node and the one node that it is
    /// waiting for.
    fn awaited(&self, _at: Moment) -> Vec<(NodeId, NodeId)> {
        Vec::new()
    }
    /// Returns the texts of the forged messages that a Byzantine sender could substitute for a
    /// message in flight, in the order of their variant numbers.
    fn lies(&self, _message: u32, _at: Moment) -> Vec<String> {
        Vec::new()
    }
    /// Returns whether a fault would have no effect right after the first `applied` events.
    fn would_be_idle(&self, _fault: &Fault, _applied: u32) -> bool {
        false
    }
    /// Returns whether an event is a crash that tears a write.
    fn tears_write(&self, _event: u32) -> bool {
        false
    }
    /// Returns the part of a node's state that the sequence diagram shows on the node's lane, after
    /// the first `applied` events.
    fn lane_state(&self, _node: NodeId, _applied: u32, _lang: Lang) -> LaneState {
        LaneState::ROLE_ALONE
    }
    /// Returns a message whose label always names its unit of work.
    fn exported_message(&self, _id: u32) -> Option<MessageView> {
        None
    }
    /// Returns the `Debug` text of a node's memory and of its disk, for typed exports such as ITF
    /// (the Informal Trace Format).
    fn debug_state(&self, _node: NodeId, _at: Moment) -> [String; 2] {
        Default::default()
    }
    /// Returns the `Debug` text of a message.
    fn debug_message(&self, _id: u32) -> String {
        String::new()
    }
}

impl RingRun for () {}
impl LogRun for () {}
impl StripeRun for () {}
impl ClientRun for () {}
impl RunWords for () {}
impl SimulatedRun for () {}
