//! How the page shows a protocol: nodes, messages and texts. Each protocol implements this trait in
//! its own folder; the drawings are shared by all.

use splitbrain_base::lang::StaticText;
use splitbrain_judge::session::Session;
use splitbrain_sim::params::ParamSpec;
use splitbrain_sim::protocol::{Goal, NodeId, Protocol};
use splitbrain_sim::world_view::WorldView;

use crate::costs::{Attribution, Block, Lock, Written};
use crate::history::{Completion, Edn, Operation, Outcome};
use crate::lanes::requests::{Reaction, RequestStep};
use crate::lanes::{Clients, Holding};
use crate::logs::{LogMessage, Logs, Origin};
use crate::manner::Manner;
use crate::player::{Caption, ClusterInfo, LocalizedText, NodeBadge, Outline, ParamText, RanPart};
use crate::ring_data::{Comparing, KeyPath, RingPicture};

/// A protocol that the page can show. Most methods have defaults.
pub trait ProtocolView: Protocol {
    /// The fixed part of every run: nodes, kinds of messages, texts of parameters and properties.
    fn cluster(&self) -> ClusterInfo;
    /// The kind of a message, as an index into [`ClusterInfo::message_kinds`].
    fn message_kind(&self, message: &Self::Message) -> u8;
    /// What stands beside a message in flight. The default is the message's own text.
    fn message_label(&self, message: &Self::Message) -> String {
        message.to_string()
    }
    /// The appearance of a node; `state` is `None` while it is down.
    fn look(
        &self,
        _me: NodeId,
        _state: Option<&Self::State>,
        _disk: &Self::Durable,
    ) -> NodeAppearance {
        NodeAppearance { ring: Outline::Plain, badge: None, caption: None }
    }
    /// What a node has on disk as `Debug` writes it, for exports with types.
    fn debug_disk(&self, disk: &Self::Durable) -> String {
        format!("{disk:?}")
    }
    /// The text of a note. The default is the note's own English in both languages.
    fn note(&self, note: &Self::Note) -> LocalizedText {
        LocalizedText::same(note)
    }
    /// The text of a finding. The default is the finding's own English in both languages.
    fn finding(&self, finding: &Self::Finding) -> LocalizedText {
        LocalizedText::same(finding)
    }
    /// The state of the liveness goal in one sentence.
    fn goal_text(&self, _world: &dyn WorldView<Self>, goal: Goal) -> LocalizedText {
        let (en, zh) = match goal {
            Goal::Idle => ("nobody has asked yet", "尚无请求"),
            Goal::Reached => ("it is reached", "已达到"),
            Goal::Possible => ("it can be reached, and is not yet", "可以达到，但尚未达到"),
            Goal::Impossible => ("it can't be reached as things stand", "目前无法达到"),
        };
        LocalizedText { en: en.to_string(), zh: zh.to_string() }
    }

    /// The unit of work that a message, answer or note belongs to, for instance a transaction.
    fn work(&self, _of: Attribution<Self>) -> Option<String> {
        None
    }
    /// The change that a write makes to a disk; `None` if it doesn't count as a cost.
    fn written(&self, _before: &Self::Durable, _after: &Self::Durable) -> Option<Written> {
        Some(Written::default())
    }
    /// Whether messages between two processes stay on one machine and don't count as costs.
    fn co_located(&self, a: NodeId, b: NodeId) -> bool {
        a == b
    }
    /// The locks on a node's keys, with `state` as in [`ProtocolView::look`].
    fn locks(&self, _me: NodeId, _state: Option<&Self::State>, _disk: &Self::Durable) -> Vec<Lock> {
        Vec::new()
    }
    /// The blocked nodes. Only called while the liveness goal is out of reach.
    fn blocked(&self, _world: &dyn WorldView<Self>) -> Vec<Block> {
        Vec::new()
    }

    /// Who the clients are. What they asked for and were told is found in `session`, in
    /// `request_steps`, or in `operation` and `completion`, as [`Clients`] says.
    fn clients(&self) -> Clients {
        Clients::Others
    }

    /// How it keeps copies, if clients read and write them.
    fn manner(&self) -> Option<Manner> {
        None
    }

    /// What a node did in an event for clients outside of the cluster.
    fn request_steps(&self, _of: &Reaction<Self>) -> Vec<RequestStep> {
        Vec::new()
    }

    /// The operations of a client that is a node of its own; `None` for other nodes.
    fn session<'a>(&self, _state: &'a Self::State) -> Option<&'a Session> {
        None
    }

    /// How the session stood after each question and answer of the latest event, the last one as it
    /// stands. While the node writes to its disk, an answer has not left it yet.
    fn sessions<'a>(&self, state: &'a Self::State, _is_writing: bool) -> Vec<&'a Session> {
        self.session(state).into_iter().collect()
    }

    /// What a node holds or believes, drawn as a bar on its lane for as long as it stays the same.
    /// `state` is `None` while the node is down.
    fn holding(
        &self,
        _me: NodeId,
        _state: Option<&Self::State>,
        _disk: &Self::Durable,
    ) -> Option<Holding> {
        None
    }
    /// A number that changes whenever the holding of a running node does. Without one, the holding
    /// is put into words after every event.
    fn holding_stamp(&self, _state: &Self::State) -> Option<u64> {
        None
    }

    /// The operation that a request asks for. The answers of a node come in the order of requests.
    fn operation(&self, request: &Self::Request) -> Operation {
        Operation { f: "request", value: Edn::text(request) }
    }
    fn completion(&self, response: &Self::Response) -> Completion {
        Completion { outcome: Outcome::Ok, value: Some(Edn::text(response)) }
    }

    /// The servers' logs; `None` for protocols that replicate none. What is committed is in the
    /// last finding that [`ProtocolView::tells_commitment`].
    fn logs(
        &self,
        _world: &dyn WorldView<Self>,
        _committed: Option<&Self::Finding>,
    ) -> Option<Logs> {
        None
    }
    /// Whether the finding has the entries that are committed.
    fn tells_commitment(&self, _finding: &Self::Finding) -> bool {
        false
    }
    /// Who wanted the entry at an index, if the finding says that it is committed.
    fn committed_origin(&self, _finding: &Self::Finding, _index: u32) -> Option<Origin> {
        None
    }
    /// The term of a message, or its part in a client's operation.
    fn log_message(&self, _message: &Self::Message) -> LogMessage {
        LogMessage::Other
    }

    /// The parts of a script that run while `react` lets a node react, in order.
    fn ran(&self, _react: &mut dyn FnMut()) -> Vec<RanPart> {
        Vec::new()
    }

    /// The keys that a message moves: arcs of the ring, from (excluded) to (included), each with
    /// its number of keys.
    fn carried(&self, _message: &Self::Message) -> Vec<((u32, u32), u32)> {
        Vec::new()
    }
    /// The hash ring as `viewer` sees it, without messages in flight; `None` for protocols without
    /// one. If `viewer` is `None`, the protocol chooses a running member.
    fn ring(&self, _world: &dyn WorldView<Self>, _viewer: Option<NodeId>) -> Option<RingPicture> {
        None
    }
    /// A number that changes whenever [`ProtocolView::ring`] would return something else; `None`
    /// without a ring. Comparing it after each event is cheaper than computing the ring.
    fn ring_stamp(&self, _world: &dyn WorldView<Self>, _viewer: Option<NodeId>) -> Option<u64> {
        None
    }
    /// The path of a key from its name to its replicas.
    fn ring_key(
        &self,
        _world: &dyn WorldView<Self>,
        _viewer: Option<NodeId>,
        _name: &str,
    ) -> Option<KeyPath> {
        None
    }
    /// A comparison of all placement algorithms under the latest change of membership.
    fn comparison(
        &self,
        _world: &dyn WorldView<Self>,
        _viewer: Option<NodeId>,
    ) -> Option<Box<dyn Comparing>> {
        None
    }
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

/// The caveat of every protocol here.
pub const NODES_ONLY_STOP: StaticText = StaticText::new(
    "Nodes fail by stopping, never by lying: Byzantine faults are outside the model.",
    "节点只会停止，不会撒谎：拜占庭故障不在模型之内。",
);

/// The texts of all parameters that have some, in the order of the protocol's table.
pub fn param_texts(specs: &[ParamSpec], words: fn(&str) -> Option<ParamWords>) -> Vec<ParamText> {
    let mut texts = Vec::new();
    for spec in specs {
        if let Some((title, meaning, values)) = words(spec.key) {
            texts.push(ParamText { spec: *spec, title, meaning, values: values.to_vec() });
        }
    }
    texts
}

/// The position of the node at `index` among `count` nodes that are evenly spread along a side.
pub fn along(index: u16, count: u16) -> f32 {
    if count == 1 { 0.5 } else { 0.08 + 0.84 * index as f32 / (count - 1) as f32 }
}

/// The appearance of a node in the picture.
#[derive(Clone, Debug, PartialEq)]
pub struct NodeAppearance {
    pub ring: Outline,
    pub badge: Option<NodeBadge>,
    pub caption: Option<Caption>,
}
