//! [`Player`], the interface through which the page and the renderer read a run without knowing its
//! protocol. [`crate::playback`] implements it for all protocols, and the crate `splitbrain-import`
//! for imported traces. The types that most of its methods return are re-exported here.
//!
//! Events and messages are identified by their `u32` index in the run. A [`Moment`] is a position
//! of the playhead. A *script* is a protocol that a user has written in Splitbrain's own language.

use std::any::Any;
use std::ops::Range;
use std::rc::Rc;

use splitbrain_base::lang::Lang;
pub use splitbrain_base::lang::LocalizedText;
use splitbrain_scenario::writer_names::WriterNames;
pub use splitbrain_sim::event::{EventCategory, LossReason};
use splitbrain_sim::fault::MessageName;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::request_text::RequestText;
use splitbrain_sim::time::Time;

use crate::byzantine::Byzantine;
use crate::checks::Check;
pub use crate::cluster_info::{
    ClusterInfo, ClusterNode, Glyph, Hue, MessageKind, ParamControl, ParamText, PropertyText, Unit,
};
use crate::costs::Costs;
use crate::description::{Description, adapter};
use crate::ending::Ending;
pub use crate::event_view::{EventOutline, EventView, MessageEnd, MessageView};
use crate::facts::Facts;
use crate::groups::{Group, groups_with_twins};
use crate::history::ClientAct;
use crate::identity::{EventIdentity, fingerprint};
use crate::lanes::{At, Clients, Lanes};
use crate::ledger::Ledger;
use crate::logs::signatures::Signatures;
use crate::logs::{LogMessage, Logs, Origin};
use crate::membership::BeliefChange;
use crate::notation::ShortHolding;
use crate::picture::SentMessage;
pub use crate::picture::{
    Caption, Fact, InFlightMessage, NodeBadge, NodeLook, NodeView, Outline, Picture, Status,
};
pub use crate::property_view::{FaultOutcome, PropertyView, Verdict, ViolationView};
use crate::refusal::Refusal;
use crate::remark::Remark;
use crate::replication_scheme::ReplicationScheme;
use crate::ring_data::{Comparing, KeyPath, RingPicture, RingTransfer};
use crate::ring_details::RingDetails;
use crate::ring_report::{Report, ToldRequest};
use crate::roles::{MessageClass, NodeRole, Quorum, RoleSpan, unnamed_role};
use crate::script::run::ScriptRun;
use crate::settling::Activity;
use crate::shown::{ShownMessage, Tint};
use crate::stripe::Stripe;
use crate::table::Table;
use crate::timeline::{EventDetails, LaneState};
use crate::unavailable_keys::UnavailableKeys;
pub use crate::window::{Band, BandKind, Cone, Mark, Window};

/// A run that can be simulated further and queried at any moment, whatever its protocol. Queries
/// never change the run.
pub trait Player: Any {
    /// Simulates up to `events` more events, and returns how far the simulation has got. It stops
    /// early if the events take much work, so that the page stays responsive.
    fn advance(&mut self, events: u32) -> Progress;
    /// Returns how far the run has been simulated.
    fn progress(&self) -> Progress;
    /// Extends the run to a later end time. The events simulated so far are kept.
    fn lengthen(&mut self, _until: Time) {}
    /// Returns whether the simulator ended the run early because the run reached a memory limit.
    fn is_full(&self) -> bool {
        false
    }
    /// Returns when the run last had input, progress and traffic, which is used to decide whether
    /// it has settled. Returns `None` if the run is not simulated here, such as an imported trace.
    fn activity(&self) -> Option<Activity> {
        None
    }
    /// Returns the static description of the run: its nodes, links, message kinds, parameters and
    /// properties.
    fn cluster(&self) -> &ClusterInfo;
    /// Returns the names that the scenario's writer has given to nodes and accounts.
    fn names(&self) -> &WriterNames {
        static NONE: WriterNames = WriterNames::NONE;
        &NONE
    }

    /// Returns the number of events simulated so far.
    fn event_count(&self) -> u32;
    /// Returns the number of events at or before `time`.
    fn events_until(&self, time: Time) -> u32;
    /// Returns an event with its descriptions in `lang`; `None` if the event is not simulated yet.
    /// This replays the event, and possibly some before it.
    fn event(&self, index: u32, lang: Lang) -> Option<EventView>;
    /// Like [`Player::event`], but worded for people rather than programs: requests are spelled out
    /// instead of encoded, and a line of an imported log loses its level and node name.
    fn event_in_words(&self, index: u32, lang: Lang) -> Option<EventView> {
        self.event(index, lang)
    }
    /// Returns an event's time, node and kind. Unlike [`Player::event`], this needs no replay.
    fn outline(&self, index: u32) -> Option<EventOutline> {
        let EventView { time, node, kind, fault, .. } = self.event(index, Lang::En)?;
        Some(EventOutline { time, node, kind, is_fault: fault.is_some(), answers: false })
    }
    /// Returns fingerprints of an event's cause and effects, for comparing the event with those of
    /// another run.
    fn identity(&self, index: u32) -> Option<EventIdentity> {
        self.event(index, Lang::En).as_ref().map(EventIdentity::of_texts)
    }
    /// Returns the first note (a comment by the protocol) on an event, or the last one if
    /// `is_last`.
    fn note(&self, _index: u32, _is_last: bool) -> Option<LocalizedText> {
        None
    }
    /// Returns an event's notes as sentences word them.
    fn notes_in_words(&self, index: u32) -> Vec<LocalizedText> {
        let notes = |lang| self.event(index, lang).map(|event| event.notes).unwrap_or_default();
        let both = notes(Lang::En).into_iter().zip(notes(Lang::Zh));
        both.map(|(en, zh)| LocalizedText { en, zh }).collect()
    }
    /// Like [`Player::violations`], but with the names that the pictures have.
    fn violations_in_words(&self, lang: Lang) -> Vec<ViolationView> {
        self.violations(lang)
    }
    /// Like [`Player::properties`], but with the names that the pictures have.
    fn properties_in_words(&self, at: Moment, lang: Lang) -> Vec<PropertyView> {
        self.properties(at, lang)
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
    /// Returns what a node does in an event that has no note for it, such as acknowledging a
    /// decision that it has already applied.
    fn reaction(&self, _event: u32) -> Option<Remark> {
        None
    }
    /// Returns what the protocol has decided by a moment, such as the outcome of each transaction,
    /// without a full stop; `None` if the answers to the requests say all.
    fn outcome_text(&self, _at: Moment) -> Option<LocalizedText> {
        None
    }
    /// Returns the English plural of a remark on an event, for a sentence about several nodes:
    /// `commit` for `commits`. Returns `None` if the protocol provides no plural.
    fn plural_of(&self, _event: u32, _remark: &LocalizedText) -> Option<String> {
        None
    }
    /// Returns the message with this id; `None` if there is no such message yet.
    fn message(&self, id: u32) -> Option<MessageView>;
    /// Like [`Player::message`], but its label always names its unit of work.
    fn exported_message(&self, id: u32) -> Option<MessageView> {
        self.message(id)
    }
    /// Returns the sender and the receiver of a message, without formatting the message.
    fn message_ends(&self, id: u32) -> Option<(NodeId, NodeId)> {
        self.message(id).map(|message| (message.name.from, message.name.to))
    }
    /// Returns the last `count` messages sent before a moment, newest first, or all of them if
    /// there are fewer.
    fn latest_messages(&self, _at: Moment, _count: usize) -> Vec<SentMessage> {
        Vec::new()
    }
    /// Returns the id of the message with this name. Duplicates share a name, so this prefers the
    /// copy that is in flight at the moment, and otherwise returns the first copy sent.
    fn find_message(&self, name: MessageName, at: Moment) -> Option<u32>;

    /// Returns a snapshot of the cluster for drawing: its nodes, messages in flight and cut links.
    fn picture(&self, at: Moment) -> Picture;
    /// Returns a copy of `picture` with the labels of its messages in Chinese; `None` if the
    /// messages keep their English names. `picture` must be the picture at the given moment.
    fn with_chinese_labels(&self, _picture: &Picture, _at: Moment) -> Option<Picture> {
        None
    }
    /// Returns the state that is drawn for each node at a moment. All drawings of nodes share it.
    fn describe(&self, at: Moment) -> Description {
        adapter::describe(self.cluster(), self.picture(at), self.roles(at))
    }
    /// Returns the label and colour of a message. A Byzantine fault can replace a message in
    /// flight, so this uses the content at the given moment if the message is in flight then, and
    /// otherwise its final content.
    fn shown_message(&self, id: u32, _at: Option<Moment>) -> Option<ShownMessage> {
        let message = self.message(id)?;
        let shown = ShownMessage::of_text(&message.label, self.message_payload(id));
        let of_kind = self
            .cluster()
            .message_kinds
            .get(usize::from(message.kind))
            .map(|it| Tint::Fixed(it.hue));
        Some(shown.tinted(message.term.map(Tint::Term).or(of_kind).unwrap_or_default()))
    }
    /// Returns the list of the run's client requests, with the outcome of each; `None` if the run
    /// is not simulated here.
    fn ledger(&self) -> Option<&Ledger> {
        None
    }
    /// Returns a node's status, memory, locks and disk at a moment, for the inspector panel.
    fn node(&self, node: NodeId, at: Moment) -> NodeView;
    /// Returns the role of each node at a moment, such as leader or follower. A crashed node keeps
    /// the role that it had when it crashed.
    fn roles(&self, _at: Moment) -> Vec<NodeRole> {
        self.cluster().nodes.iter().map(unnamed_role).collect()
    }
    /// Returns the periods in which nodes have held their roles so far, ordered by their start.
    fn role_spans(&self) -> &[RoleSpan] {
        &[]
    }
    /// Returns the quorums that a decision needs, such as both majorities in joint consensus; empty
    /// if the protocol has no quorums.
    fn quorums(&self, _at: Moment) -> Vec<Quorum> {
        Vec::new()
    }
    /// Returns the groups of nodes that can reach each other, such as the sides of a partition.
    /// `picture` must be the picture at the moment `at`.
    fn groups(&self, picture: &Picture, at: Moment) -> Vec<Group> {
        groups_with_twins(picture, &self.roles(at), &self.quorums(at), &self.byzantine(at))
    }
    /// Returns the nodes that are Byzantine by this moment: those that have a twin (a second copy
    /// with the same identity) or have sent a forged message.
    fn byzantine(&self, _at: Moment) -> Byzantine {
        Byzantine::default()
    }
    /// Returns the texts of the forged messages that a Byzantine sender could substitute for a
    /// message in flight, in the order of their variant numbers.
    fn lies(&self, _message: u32, _at: Moment) -> Vec<String> {
        Vec::new()
    }
    /// Returns the purpose of a message, such as data, a vote or a heartbeat.
    fn message_class(&self, _id: u32) -> MessageClass {
        MessageClass::Data
    }
    /// Returns a message's payload in a few characters, such as `x=3` or `write x=3`.
    fn message_payload(&self, _id: u32) -> Option<String> {
        None
    }
    /// Returns the colour that this run assigns to a value, term, transaction or key owner.
    fn hue(&self, tint: &Tint) -> Hue {
        tint.hue()
    }
    /// Returns the part of a node's state that the sequence diagram shows on the node's lane, after
    /// the first `applied` events.
    fn lane_state(&self, _node: NodeId, _applied: u32, _lang: Lang) -> LaneState {
        LaneState::ROLE_ALONE
    }
    /// Returns what the sequence diagram needs to know about an event beyond [`Player::outline`],
    /// such as its notes and the name of the timer that fires.
    fn event_details(&self, event: u32) -> EventDetails {
        EventDetails { notes: Vec::from_iter(self.note(event, false)), ..EventDetails::default() }
    }
    /// Returns the hash ring as the node `viewer` sees it; `None` if the protocol has no ring.
    /// Without a viewer, the protocol chooses one. An unchanged ring is returned as the same
    /// pointer.
    fn ring(&self, _viewer: Option<NodeId>, _at: Moment) -> Option<Rc<RingPicture>> {
        None
    }
    /// Returns the data for drawing the hash ring that [`Player::ring`] lacks, such as the dots of
    /// keys and the members before the latest membership change.
    fn ring_details(&self, _viewer: Option<NodeId>, _at: Moment) -> Option<RingDetails> {
        None
    }
    /// Whether the run is one of a hash ring.
    fn has_ring(&self) -> bool {
        // A script has none, and asking would replay it.
        self.script().is_none() && self.ring(None, Moment::default()).is_some()
    }
    /// Returns the keys of the hash ring that no running node stores; `None` if there are none.
    fn unavailable_keys(&self, _at: Moment) -> Option<UnavailableKeys> {
        None
    }
    /// Returns the facts about the hash ring that have become true in an event. Their remarks are
    /// among [`Player::remarks`].
    fn reports(&self, _event: u32) -> Vec<Report> {
        Vec::new()
    }
    /// Returns the words for the request of an event, if its form would misdescribe it.
    fn told_request(&self, _event: u32) -> Option<ToldRequest> {
        None
    }
    /// Returns the key ranges of the hash ring that messages in flight are moving between nodes.
    fn transfers(&self, _at: Moment) -> Vec<RingTransfer> {
        Vec::new()
    }
    /// Returns the steps of a key's lookup on the hash ring, from the key's name to its replicas;
    /// `None` if the protocol has no ring.
    fn ring_key(&self, _name: &str, _viewer: Option<NodeId>, _at: Moment) -> Option<KeyPath> {
        None
    }
    /// Starts an incremental comparison of how all key placement algorithms would handle the latest
    /// membership change of the hash ring.
    fn comparison(&self, _viewer: Option<NodeId>, _at: Moment) -> Option<Box<dyn Comparing>> {
        None
    }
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
    fn log_message(&self, _id: u32) -> Option<LogMessage> {
        None
    }
    /// Returns every change so far in what one node believes about another (alive, suspect or
    /// dead), in order; `None` if the protocol's nodes keep no such beliefs.
    fn belief_changes(&self) -> Option<&[BeliefChange]> {
        None
    }
    /// Returns whether the nodes are disks that store a stripe (the shards of one encoded value),
    /// whose bits can be drawn.
    fn has_stripe(&self) -> bool {
        false
    }
    /// Returns the contents at a moment of the table that a script declares; `None` without one.
    fn table(&self, _at: Moment) -> Option<Table> {
        None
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
    /// Returns what the run has cost up to a moment, such as messages, disk writes and lock time.
    fn costs(&self, _at: Moment) -> Costs {
        Costs::default()
    }
    /// Returns the wait-for edges at a moment: pairs of a blocked node and the one node that it is
    /// waiting for.
    fn awaited(&self, _at: Moment) -> Vec<(NodeId, NodeId)> {
        Vec::new()
    }
    /// Returns the verdict on each safety and liveness property at a moment.
    fn properties(&self, at: Moment, lang: Lang) -> Vec<PropertyView>;
    /// Returns for each of `properties` whether it holds, is violated or has not been exercised.
    /// `properties` must be the result of [`Player::properties`] at the same moment.
    fn checks(&self, properties: &[PropertyView], _at: Moment) -> Vec<Check> {
        properties.iter().map(|property| Check::of_verdict(property.verdict)).collect()
    }
    /// Returns the kind of UI control with which the parameter `key` is edited.
    fn param_control(&self, _key: &str) -> ParamControl {
        ParamControl::Usual
    }
    /// Returns the data of the space-time diagram for a range of time, with at most `marks_max`
    /// messages and at most `marks_max` events.
    fn window(&self, from: Time, to: Time, marks_max: usize) -> Window;
    /// Like [`Player::window`], with only the messages and events that the filters keep. The others
    /// do not count towards `marks_max`. An implementation may ignore the filters.
    fn filtered_window(
        &self,
        (from, to): (Time, Time),
        marks_max: usize,
        _keeps_message: &dyn Fn(u32) -> bool,
        _keeps_event: &dyn Fn(u32) -> bool,
    ) -> Window {
        self.window(from, to, marks_max)
    }
    /// Returns the id of the message that an event delivers, loses or alters, and the ids of the
    /// messages that the event sends. This needs no replay.
    fn event_messages(&self, _event: u32) -> (Option<u32>, Range<u32>) {
        (None, 0..0)
    }
    /// Returns the causal past and future of `event`, by Lamport's happens-before relation.
    fn cone(&self, event: u32) -> Cone;
    /// Returns each of the scenario's faults that has been injected so far, in the scenario's
    /// order, with the event in which it took effect, if any.
    fn fault_outcomes(&self) -> Vec<FaultOutcome>;
    /// Returns the first violation of each property in the simulated part of the run.
    fn violations(&self, lang: Lang) -> Vec<ViolationView>;

    /// Returns the variables that a script's property reads when it is violated, each with its
    /// node.
    fn variables_read(&self, _violation: &ViolationView) -> Vec<(NodeId, &'static str)> {
        Vec::new()
    }

    /// For a counterexample imported from another model checker, returns the violated property and
    /// the loop in which the counterexample ends, if it has one. Returns `None` for other runs.
    fn ending(&self) -> Option<Ending> {
        None
    }

    /// Returns what the protocol's global observer has concluded so far, such as that a value was
    /// chosen, each with the index of its event.
    fn findings(&self) -> Vec<(u32, LocalizedText)> {
        Vec::new()
    }

    /// Like [`Player::findings`], with a hash in place of each text, for comparing two runs.
    fn finding_identities(&self) -> Vec<(u32, u64)> {
        self.findings().iter().map(|(event, text)| (*event, fingerprint(&text.en))).collect()
    }

    /// Returns the client request that a node receives in an event, as the scenario writes it.
    fn request_word(&self, _event: u32) -> Option<RequestText> {
        None
    }

    /// Returns the kind of clients that the protocol has, which determines the consistency models
    /// that are checked.
    fn clients(&self) -> Clients {
        Clients::Others
    }

    /// Returns the protocol's replication scheme, if clients read and write its data.
    fn manner(&self) -> Option<ReplicationScheme> {
        None
    }

    /// Returns what the space-time diagram draws on the nodes' lanes besides events: the operations
    /// of clients, and the values, locks and terms that nodes hold or believe they hold.
    fn lanes(&self) -> &Lanes {
        static NOTHING: Lanes = Lanes::NOTHING;
        &NOTHING
    }

    /// Returns the queries that are specific to scripts; `None` unless the protocol is a script.
    fn script(&self) -> Option<&dyn ScriptRun> {
        None
    }
    /// Returns the metadata from the protocol's `protocol.toml`; `None` if it has no such file.
    fn facts(&self) -> Option<&'static Facts> {
        None
    }
    /// Returns how to shorten the label of a bar that shows a node's value, lock or term in the
    /// space-time diagram, when the full label does not fit.
    fn short_holding(&self) -> ShortHolding {
        ShortHolding::default()
    }
    /// Translates the names of disk records into Chinese, in a window that this player returned.
    fn translate_records(&self, _window: &mut Window) {}
    /// Returns the responses that a node sends to clients in an event, and whether the event forces
    /// a write to disk.
    fn responses_and_write(&self, _event: u32) -> (Vec<String>, bool) {
        (Vec::new(), false)
    }

    /// Returns what an event adds to the client history: requests, responses, refused requests and
    /// crashes that leave requests unanswered.
    fn client_acts(&self, _event: u32) -> Vec<ClientAct> {
        Vec::new()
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

    /// Returns the pieces of a script's source code that were executed in an event, in order; empty
    /// if the protocol is not a script.
    fn ran(&self, _event: u32) -> Vec<RanPart> {
        Vec::new()
    }

    /// Returns the number of interpreter steps that a script has taken so far, both to simulate and
    /// to answer queries; 0 if the protocol is not a script.
    fn steps_taken(&self) -> u64 {
        0
    }

    /// Returns the hash of all events simulated so far.
    fn trace_hash(&self) -> u64;

    /// Returns the time of an event in microseconds. This can differ from `event.time` in an
    /// imported trace, whose time axis has a unit of its own.
    fn time_us(&self, event: &EventView) -> u64 {
        event.time.us()
    }
    /// Returns the run's events as text, for golden files and the command `run`.
    fn timeline(&self) -> String;
}

/// A piece of a script's source code that was executed in an event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RanPart {
    /// The part's byte range in the source, with an exclusive end.
    pub range: (u32, u32),
    /// The value of a condition, or the new value of a variable.
    pub value: Option<String>,
}

/// How far a run has been simulated.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Progress {
    /// The time up to which the run is simulated.
    pub simulated: Time,
    /// Whether the simulation has reached the end of the run.
    pub finished: bool,
    /// Whether no further event can happen before the end of the scenario.
    pub quiet: bool,
}

/// A position of the playhead: the number of events that have happened, and the time. Several
/// events can have the same time, and the time can lie between two events.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Moment {
    pub applied: u32,
    pub time: Time,
}
