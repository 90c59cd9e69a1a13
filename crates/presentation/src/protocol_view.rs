//! How the page shows a protocol: nodes, messages and texts. Each protocol implements this trait in
//! its own folder; the drawings are shared by all.

use splitbrain_base::lang::{Lang, StaticText};
use splitbrain_sim::protocol::{Goal, NodeId, Property, Protocol, StateRows};
use splitbrain_sim::world_view::WorldView;

use crate::cluster::roles::{MessageClass, NodeRole, Quorum};
use crate::events::lanes::Holding;
use crate::naming::Naming;
use crate::note_text::{NoteContext, NoteText};
use crate::player::{ClusterInfo, LocalizedText};
use crate::remark::{Remark, RemarkKind, Remarked, plain_answer};
use crate::script::view::ScriptView;
use crate::shown::{Observed, Shown, ShownMark, ShownMessage, Slots};
use crate::text::notation::StatePart;
use crate::verdict::checks::SoFar;
use crate::views::{
    ClientView, CostView, LogView, MeasureView, MembershipView, RingView, StripeView,
};

/// How the page draws and explains a protocol. `examples/ping.rs` is a small implementation to
/// copy.
///
/// Only [`cluster`](Self::cluster) and [`message_kind`](Self::message_kind) are required, and with
/// these two the protocol plays. Most protocols add [`slots`](Self::slots), which reserves room
/// beside a node, [`show_node`](Self::show_node), which fills it, and
/// [`show_message`](Self::show_message). What only some kinds of protocols have is in the traits of
/// [`views`](crate::views).
pub trait ProtocolView: Protocol {
    // Required

    /// Returns what stays the same throughout a run: the nodes, the kinds of messages, and the
    /// texts of parameters and properties.
    fn cluster(&self) -> ClusterInfo;
    /// The kind of a message, as an index into [`ClusterInfo::message_kinds`].
    /// [`message_kinds!`](crate::message_kinds) declares the table together with its indices.
    fn message_kind(&self, message: &Self::Message) -> u8;

    // Drawing nodes and messages

    /// Returns the room to reserve beside a node for its state, as one slot for each value or list.
    /// `requests` are those of the whole run.
    fn slots(&self, _me: NodeId, _requests: &[&Self::Request]) -> Slots {
        Slots::default()
    }
    /// Returns the values that fill a node's slots at this moment. It is also called without the
    /// `state` of a running node, to find out which values would survive a crash.
    fn show_node(&self, _me: NodeId, _state: Option<&Self::State>, _disk: &Self::Durable) -> Shown {
        Shown::default()
    }
    /// Returns facts that an outside observer sees but no node knows yet, such as that a value is
    /// chosen. Each is drawn around the values that it concerns.
    fn show_marks(&self, _observed: &Observed<Self>) -> Vec<ShownMark> {
        Vec::new()
    }
    /// Returns the label and the colour with which a message is drawn.
    fn show_message(&self, message: &Self::Message, _naming: Naming) -> ShownMessage {
        ShownMessage::new(message)
    }
    /// Returns the rows in which a reader inspects a part of a node's state. The default has those
    /// of [`Protocol::memory`] and [`Protocol::disk`] in both languages.
    fn rows(&self, part: StatePart<Self>, _lang: Lang) -> StateRows {
        part.own_rows(self)
    }
    /// The role of a running node. It is called after every event, so it must be cheap. With
    /// `None`, the node is an outline labelled with its role in [`ClusterInfo::nodes`].
    fn node_role(&self, _me: NodeId, _state: &Self::State) -> Option<NodeRole> {
        None
    }
    /// Classifies a message by its purpose, which decides its shape. The default follows the glyph
    /// of its kind.
    fn message_class(&self, _message: &Self::Message) -> Option<MessageClass> {
        None
    }
    /// The quorums that a decision needs, such as both majorities in joint consensus. They label
    /// the groups of a partition.
    fn quorums(&self, _world: &dyn WorldView<Self>) -> Vec<Quorum> {
        Vec::new()
    }
    /// Returns what a node holds or believes, such as a lock or the leadership. The timeline draws
    /// it as a bar on the node's lane for as long as it stays the same. `state` is `None` while the
    /// node is down.
    fn holding(
        &self,
        _me: NodeId,
        _state: Option<&Self::State>,
        _disk: &Self::Durable,
    ) -> Option<Holding> {
        None
    }

    // Explaining a run

    /// Words a note, which is a handler's comment on what it did or its explanation of why. The
    /// default is the note's own English in both languages, told as a minor step.
    fn note(&self, note: &Self::Note, _context: &NoteContext<Self>) -> NoteText {
        NoteText::new(LocalizedText::same(note)).told(RemarkKind::Step)
    }
    /// Words a finding, which is a conclusion of the protocol's observer, such as a violation. The
    /// default is the finding's own English in both languages.
    fn finding(&self, finding: &Self::Finding, _naming: Naming) -> LocalizedText {
        LocalizedText::same(finding)
    }
    /// Returns the sentence with which a run's explanation tells a finding or a response, and how
    /// important it is; `None` to leave it out. By default a finding is an outcome.
    fn remark(&self, on: Remarked<Self>, naming: Naming) -> Option<Remark> {
        Some(match on {
            Remarked::Finding(finding) => RemarkKind::Outcome.says(self.finding(finding, naming)),
            Remarked::Response(response) => plain_answer(&response.to_string()),
        })
    }
    /// Says in one sentence whether the liveness goal is reached, or still can be.
    fn goal_text(
        &self,
        _world: &dyn WorldView<Self>,
        goal: Goal,
        _naming: Naming,
    ) -> LocalizedText {
        let text = match goal {
            Goal::Idle => StaticText::new("no requests yet", "尚无请求"),
            Goal::Reached => StaticText::new("reached", "已达到"),
            Goal::Possible => {
                StaticText::new("reachable, but not reached yet", "可以达到，但尚未达到")
            }
            Goal::Impossible => StaticText::new("unreachable in the current state", "目前无法达到"),
        };
        text.into()
    }
    /// What the protocol has decided so far, without a full stop. An answer's lead begins with it.
    fn outcome_text(&self, _observed: &Observed<Self>) -> Option<LocalizedText> {
        None
    }
    /// The reason why the run so far could not have violated a safety property; `None` if it has
    /// exercised the property. `seen` is the observer at the end of the simulated run, or `None` if
    /// the run violates the property later.
    fn why_unchecked(
        &self,
        _property: Property,
        _so_far: &SoFar,
        _seen: Option<&Self::Observer>,
    ) -> Option<StaticText> {
        None
    }
    /// What the observer has tested in the first `applied` events; `None` if its findings say so.
    fn evidence(&self, _seen: &Self::Observer, _applied: u32) -> Option<Vec<&'static [Property]>> {
        None
    }

    // Optional views

    /// The operations of clients.
    fn client_view(&self) -> &dyn ClientView<Self> {
        &()
    }
    /// The replicated log.
    fn log_view(&self) -> &dyn LogView<Self> {
        &()
    }
    /// Costs by unit of work, locks and blocked nodes.
    fn cost_view(&self) -> &dyn CostView<Self> {
        &()
    }
    /// The measures for experiments.
    fn measure_view(&self) -> &dyn MeasureView<Self> {
        &()
    }
    /// The hash ring.
    fn ring_view(&self) -> &dyn RingView<Self> {
        &()
    }
    /// What nodes believe about each other.
    fn membership_view(&self) -> &dyn MembershipView<Self> {
        &()
    }
    /// The bits that disks store.
    fn stripe_view(&self) -> &dyn StripeView<Self> {
        &()
    }
    /// `None` unless the protocol is written in the script language.
    fn script(&self) -> Option<&dyn ScriptView<Self>> {
        None
    }
}

/// Declares a protocol's kinds of messages as an enum, and their table as its constant `ALL`.
/// `kind as u8` is the index in that table, so the two cannot disagree.
///
/// ```
/// use splitbrain_presentation::message_kinds;
/// use splitbrain_presentation::player::{Glyph, Hue, MessageKind};
///
/// message_kinds! {
///     enum Kind {
///         Ping = MessageKind::new("Ping", Hue::Blue, Glyph::Disc),
///         Pong = MessageKind::new("Pong", Hue::Green, Glyph::Diamond),
///     }
/// }
///
/// assert_eq!(Kind::ALL[Kind::Pong as usize].name, "Pong");
/// ```
#[macro_export]
macro_rules! message_kinds {
    ($(#[$meta:meta])* $vis:vis enum $name:ident { $($variant:ident = $kind:expr),+ $(,)? }) => {
        $(#[$meta])*
        #[derive(Clone, Copy)]
        #[repr(u8)]
        $vis enum $name {
            $($variant),+
        }

        impl $name {
            /// The kinds in the order of the variants.
            $vis const ALL: [$crate::player::MessageKind; [$(stringify!($variant)),+].len()] =
                [$($kind),+];
        }
    };
}

/// The caveat of every protocol that does not tolerate Byzantine faults.
pub const NODES_ONLY_STOP: StaticText = StaticText::new(
    "The protocol assumes that nodes fail only by stopping. A twin or a lie breaks that assumption.",
    "该协议假设节点只会因停止而故障。孪生节点或谎言会打破这个假设。",
);
