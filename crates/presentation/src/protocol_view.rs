//! How the page shows a protocol: nodes, messages and texts. Each protocol implements this trait in
//! its own folder; the drawings are shared by all.

use splitbrain_base::lang::{Lang, StaticText};
use splitbrain_sim::params::{ParamSpec, Params};
use splitbrain_sim::protocol::{Goal, NodeId, Property, Protocol, StateRows};
use splitbrain_sim::world_view::WorldView;

use crate::checks::SoFar;
use crate::description::adapter::appearance;
use crate::facts::Facts;
use crate::lanes::Holding;
use crate::model_check::report::Warning;
use crate::notation::StatePart;
pub use crate::picture::NodeAppearance;
use crate::player::{ClusterInfo, LocalizedText, Outline, ParamControl, ParamText, RanPart};
use crate::reader_view::{Naming, ReaderView};
use crate::refusal::{NodeStep, Refusal};
use crate::remark::{Remark, RemarkKind, Remarked, plain_answer};
use crate::roles::{MessageClass, NodeRole, Quorum};
use crate::script::view::ScriptView;
use crate::shown::{Observed, Shown, ShownMark, ShownMessage, Slots};
use crate::views::{
    ClientView, CostView, LogView, MeasureView, MembershipView, RingView, StripeView,
};

/// How the page draws and explains a protocol. `examples/ping.rs` is a small implementation to
/// copy.
///
/// The methods come in five groups. Only the first is required, and the others have defaults.
///
/// 1. **Required.** [`cluster`](Self::cluster) lists the nodes and the kinds of messages, and
///    [`message_kind`](Self::message_kind) says which kind a message is. With these two, the
///    protocol plays.
/// 2. **Drawing nodes and messages.** [`slots`](Self::slots) reserves room beside a node,
///    [`show_node`](Self::show_node) fills it, and [`show_message`](Self::show_message) labels a
///    message. Most protocols stop here. For more, see [`show_marks`](Self::show_marks),
///    [`node_role`](Self::node_role), [`message_class`](Self::message_class),
///    [`quorums`](Self::quorums), [`holding`](Self::holding) and
///    [`holding_stamp`](Self::holding_stamp).
/// 3. **Explaining a run** in sentences: [`note`](Self::note), [`finding`](Self::finding),
///    [`remark`](Self::remark), [`refusal_in`](Self::refusal_in),
///    [`reaction_in`](Self::reaction_in), [`goal_text`](Self::goal_text) and
///    [`why_unchecked`](Self::why_unchecked).
/// 4. **Optional views.** A protocol that implements a trait of [`views`](crate::views) returns
///    `self` from the matching method: [`client_view`](Self::client_view),
///    [`log_view`](Self::log_view), [`cost_view`](Self::cost_view),
///    [`measure_view`](Self::measure_view), [`ring_view`](Self::ring_view),
///    [`membership_view`](Self::membership_view) or [`stripe_view`](Self::stripe_view).
/// 5. **Rarely needed:** [`param_control`](Self::param_control),
///    [`detection_us`](Self::detection_us), [`uses_clocks`](Self::uses_clocks),
///    [`look`](Self::look), [`message_label`](Self::message_label),
///    [`message_payload`](Self::message_payload), and the three `debug_` methods for typed exports.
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
    /// `requests` are those of the whole run. With `None`, the node has room for what
    /// [`ProtocolView::look`] returns.
    fn slots(&self, _me: NodeId, _requests: &[&Self::Request]) -> Option<Slots> {
        None
    }
    /// Returns the values that fill a node's slots at this moment. It is also called without the
    /// `state` of a running node, to find out which values would survive a crash.
    fn show_node(
        &self,
        _me: NodeId,
        _state: Option<&Self::State>,
        _disk: &Self::Durable,
    ) -> Option<Shown> {
        None
    }
    /// Returns facts that an outside observer sees but no node knows yet, such as that a value is
    /// chosen. Each is drawn around the values that it concerns.
    fn show_marks(&self, _observed: &Observed<Self>) -> Vec<ShownMark> {
        Vec::new()
    }
    /// Returns the label and the colour with which a message is drawn.
    fn show_message(&self, _message: &Self::Message) -> Option<ShownMessage> {
        None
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
    /// Returns a cheap number that changes whenever the result of [`ProtocolView::holding`] does.
    /// Without one, `holding` is called after every event.
    fn holding_stamp(&self, _state: &Self::State) -> Option<u64> {
        None
    }

    // Explaining a run

    /// Words a note, which is a handler's comment on what it did. The default is the note's own
    /// English in both languages.
    fn note(&self, note: &Self::Note) -> LocalizedText {
        LocalizedText::same(note)
    }
    /// Words a finding, which is a conclusion of the protocol's observer, such as a violation. The
    /// default is the finding's own English in both languages.
    fn finding(&self, finding: &Self::Finding) -> LocalizedText {
        LocalizedText::same(finding)
    }
    /// Returns the sentence with which a run's explanation tells a note, a finding or a response,
    /// and how important it is; `None` to leave it out. By default a note is a minor step and a
    /// finding is an outcome.
    fn remark(&self, on: Remarked<Self>) -> Option<Remark> {
        Some(match on {
            Remarked::Note(note) => RemarkKind::Step.says(self.note(note)),
            Remarked::Finding(finding) => RemarkKind::Outcome.says(self.finding(finding)),
            Remarked::Response(response) => plain_answer(&response.to_string()),
        })
    }
    /// Returns what a node rejects, ignores or postpones in this step because of one of the
    /// protocol's rules, such as a Prepare with a stale ballot.
    fn refusal_in(&self, _step: &NodeStep<Self>) -> Option<Refusal> {
        None
    }
    /// Returns what a node does in this step without a note for it, such as acknowledging a
    /// decision that it has already applied. A remark of the kind `Step` is routine.
    fn reaction_in(&self, _step: &NodeStep<Self>) -> Option<Remark> {
        None
    }
    /// Says in one sentence whether the liveness goal is reached, or still can be.
    fn goal_text(&self, _world: &dyn WorldView<Self>, goal: Goal) -> LocalizedText {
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

    // Rarely needed

    /// Chooses the kind of input with which the page edits the parameter `key`.
    fn param_control(&self, _key: &str) -> ParamControl {
        ParamControl::Usual
    }
    /// The time in µs that the protocol needs to detect a crash, if that takes several timeouts. An
    /// edited run waits at least this long before it counts as settled.
    fn detection_us(&self) -> u64 {
        0
    }
    /// Whether a handler or a property depends on a clock, which stands still during model
    /// checking. Reading it at a restart need not count: that is assumed of any protocol that reads
    /// a clock.
    fn uses_clocks(&self) -> bool {
        self.reads_clock()
    }
    /// Returns a node's outline, badge and caption; `state` is `None` while it is down. The default
    /// derives them from [`ProtocolView::show_node`].
    fn look(
        &self,
        me: NodeId,
        state: Option<&Self::State>,
        disk: &Self::Durable,
    ) -> NodeAppearance {
        match self.show_node(me, state, disk) {
            Some(shown) => appearance(shown, state.and_then(|state| self.node_role(me, state))),
            None => NodeAppearance { ring: Outline::Plain, badge: None, caption: None },
        }
    }
    /// The label of a message in flight: fields with ` · ` between them, of which only the first is
    /// drawn where room is short. The default is the label of [`ProtocolView::show_message`], or
    /// else its `Display` text.
    fn message_label(&self, message: &Self::Message) -> String {
        self.show_message(message).map_or_else(|| message.to_string(), |it| it.label(Lang::En))
    }
    /// What a message carries, in the few characters that fit into its shape. The default reads
    /// [`ProtocolView::show_message`].
    fn message_payload(&self, message: &Self::Message) -> Option<String> {
        Some(self.show_message(message)?.payload()?.en.clone())
    }
    /// The `Debug` text of a node's memory, for typed exports such as ITF.
    fn debug_state(&self, state: &Self::State) -> String {
        format!("{state:?}")
    }
    /// The `Debug` text of a message.
    fn debug_message(&self, message: &Self::Message) -> String {
        format!("{message:?}")
    }
    /// The `Debug` text of a node's record on disk.
    fn debug_disk(&self, disk: &Self::Durable) -> String {
        format!("{disk:?}")
    }

    // For the built-in protocols

    /// `None` unless the protocol has a `protocol.toml`.
    fn facts(&self) -> Option<&'static Facts> {
        None
    }
    /// The rows that describe `part` in English, with Chinese values; `None` to keep the English.
    fn state_in_chinese(&self, _part: StatePart<Self>) -> Option<StateRows> {
        None
    }
    /// The rows that a reader sees of `part`, where those of the protocol have codes that golden
    /// runs fix. For a write they hold only what it adds.
    fn state_in_words(&self, _part: StatePart<Self>, _lang: Lang) -> Option<StateRows> {
        None
    }
    /// The words for pictures and sentences, if they differ from those that programs get.
    fn reader_view(&self, _naming: Naming) -> Option<Box<dyn ReaderView<Self> + '_>> {
        None
    }
    /// What the protocol has decided so far, without a full stop. An answer's lead begins with it.
    fn outcome_text(&self, _observed: &Observed<Self>) -> Option<LocalizedText> {
        None
    }
    /// The English of a note's remark for several nodes, such as `commit`. Without it, an answer
    /// says “R1 commits, and so does R2”.
    fn plural(&self, _note: &Self::Note) -> Option<String> {
        None
    }
    /// What the observer has tested in the first `applied` events; `None` if its findings say so.
    fn evidence(&self, _seen: &Self::Observer, _applied: u32) -> Option<Vec<&'static [Property]>> {
        None
    }

    // For protocols that are written as scripts

    /// `None` unless the protocol is written in the script language.
    fn script(&self) -> Option<&dyn ScriptView<Self>> {
        None
    }
    /// The variables that a script's property reads in this world, each with its node.
    fn variables_read(
        &self,
        _property: Property,
        _seen: &Self::Observer,
        _world: &dyn WorldView<Self>,
    ) -> Vec<(NodeId, &'static str)> {
        Vec::new()
    }
    /// Calls `react`, which runs a handler, and returns the parts of the script that ran, in order.
    fn ran(&self, _react: &mut dyn FnMut()) -> Vec<RanPart> {
        Vec::new()
    }
    /// Returns this protocol with a script's `sometimes` as its only properties, and the list of
    /// them. Each is a safety property that is violated when its condition is true. `None` if there
    /// are none.
    fn examples(&self) -> Option<(Self, Vec<Property>)> {
        None
    }
    /// Changes the parameters for a search with crashes, if single runs assume more of the disk
    /// than the protocol can rely on.
    fn weaken_disk(&self, _params: &mut Params) {}
    /// Starts to record which parts of a script run, in this value and in all of its clones.
    fn watch_coverage(&self) {}
    /// Warnings about the parts of a script that have not run since
    /// [`ProtocolView::watch_coverage`], and about a missing `ask`.
    fn script_warnings(&self) -> Vec<Warning> {
        Vec::new()
    }
    /// Whether this is a script with an `exercise` line, whose goal applies only to its own run.
    fn is_exercise(&self) -> bool {
        false
    }
    /// The line in a script of the property or `sometimes` with this name, from 1.
    fn line_of(&self, _property: &str) -> Option<u32> {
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

/// The texts of a parameter: title, meaning, and the values to offer.
pub type ParamWords = (StaticText, StaticText, &'static [(&'static str, StaticText)]);

/// The values to offer for the size of a quorum.
pub const QUORUM_VALUES: &[(&str, StaticText)] = &[
    ("majority", StaticText::new("a majority", "多数派")),
    ("all", StaticText::new("all of them", "全部")),
    ("1", StaticText::new("1", "1")),
    ("2", StaticText::new("2", "2")),
    ("3", StaticText::new("3", "3")),
    ("4", StaticText::new("4", "4")),
];

/// The caveat of every protocol that does not tolerate Byzantine faults.
pub const NODES_ONLY_STOP: StaticText = StaticText::new(
    "The protocol assumes that nodes fail only by stopping. A twin or a lie breaks that assumption.",
    "该协议假设节点只会因停止而故障。孪生节点或谎言会打破这个假设。",
);

/// Pairs each parameter in `specs` with its texts from `words`, skipping those that have none.
pub fn param_texts(specs: &[ParamSpec], words: fn(&str) -> Option<ParamWords>) -> Vec<ParamText> {
    let mut texts = Vec::new();
    for spec in specs {
        if let Some((title, meaning, values)) = words(spec.key) {
            texts.push(ParamText { spec: *spec, title, meaning, values: values.to_vec() });
        }
    }
    texts
}

/// The coordinate, from 0 to 1, of the node at `index` among `count` nodes evenly spaced on a line.
pub fn along(index: u16, count: u16) -> f32 {
    if count == 1 { 0.5 } else { 0.08 + 0.84 * index as f32 / (count - 1) as f32 }
}
