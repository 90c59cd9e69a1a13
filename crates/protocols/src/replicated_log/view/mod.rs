//! Replicated logs on the page: where clients and servers stand, and the texts that the protocols
//! share.

pub mod logs;
pub(crate) mod notes;
pub(crate) mod shown;

use splitbrain_base::lang::StaticText;
use splitbrain_judge::operation::Action;
use splitbrain_judge::session::Session;
use splitbrain_presentation::cluster::roles::{MessageClass, Quorum};
use splitbrain_presentation::events::lanes::Holding;
use splitbrain_presentation::message_kinds;
use splitbrain_presentation::player::{
    ClusterInfo, ClusterNode, Glyph, Hue, LocalizedText, MessageKind,
};
use splitbrain_presentation::request_form::{Entry, RequestField, RequestForm, Requester};
use splitbrain_presentation::topics::logs::{LogMessage, Origin};
use splitbrain_sim::protocol::{Goal, NodeId, Protocol};

use crate::register_clients::view as clients;
use crate::replicated_log::{ClientMessage, Command, LogEntry, Node, ReplicatedLog};

pub use crate::facts::replicated_log::properties::{
    EXACTLY_ONCE as EXACTLY_ONCE_TEXT, STATE_MACHINES as STATE_MACHINES_TEXT,
};

pub const SERVER: StaticText = StaticText::new("server", "服务器");

/// The request with which a story makes a server time out.
pub(crate) const TIME_OUT: &str = "timeout";

message_kinds! {
    pub(crate) enum ClientKind {
        Write = MessageKind::new("Write", Hue::Ink, Glyph::Square)
            .saying("A client’s write request", "客户端的写请求"),
        Read = MessageKind::new("Read", Hue::Ink, Glyph::Disc)
            .saying("A client’s read request", "客户端的读请求"),
        Answer = MessageKind::new("Answer", Hue::Ink, Glyph::Ring)
            .saying("The response: the value read or written", "响应：读到或写入的值"),
        NotLeader = MessageKind::new("NotLeader", Hue::Ink, Glyph::Ring)
            .saying(
                "Redirects the client, to the leader if it is known",
                "重定向客户端；已知领导者时会一并告知",
            ),
    }
}

/// The kinds of [`ClientMessage`], in the order of [`kind`].
pub const KINDS: [MessageKind; 4] = ClientKind::ALL;

pub fn kind(message: &ClientMessage) -> u8 {
    let kind = match message {
        ClientMessage::Ask { access, .. } if matches!(access.action, Action::Read(_)) => {
            ClientKind::Read
        }
        ClientMessage::Ask { .. } => ClientKind::Write,
        ClientMessage::Answer { .. } => ClientKind::Answer,
        ClientMessage::NotLeader { .. } => ClientKind::NotLeader,
    };
    kind as u8
}

pub(crate) fn class(message: &ClientMessage) -> MessageClass {
    match message {
        ClientMessage::Ask { .. } => MessageClass::Request,
        ClientMessage::Answer { .. } | ClientMessage::NotLeader { .. } => MessageClass::Reply,
    }
}

/// A majority of all servers.
pub(crate) fn majority(protocol: &impl ReplicatedLog) -> Quorum {
    Quorum::majority(protocol.server_ids().map(|id| protocol.node_of(id)).collect())
}

/// A protocol's whole table: the kinds of clients' messages, then those between servers.
pub(crate) fn all_kinds(between_servers: &[MessageKind]) -> Vec<MessageKind> {
    [&KINDS, between_servers].concat()
}

/// The index in [`all_kinds`] of the kind that has `index` among those between servers.
pub(crate) fn server_kind(index: u8) -> u8 {
    KINDS.len() as u8 + index
}

pub fn log_message(protocol: &impl ReplicatedLog, message: &ClientMessage) -> LogMessage {
    match *message {
        ClientMessage::Ask { operation: id, .. } => LogMessage::Ask((id.start, id.number)),
        ClientMessage::Answer { operation: id, .. } => LogMessage::Answer((id.start, id.number)),
        ClientMessage::NotLeader { operation: id, leader } => {
            LogMessage::NotLeader((id.start, id.number), leader.map(|it| protocol.node_of(it)))
        }
    }
}

/// The client that wanted an entry, or the server if the entry has no command.
pub fn origin(entry: &impl LogEntry) -> Origin {
    entry.command().map_or(Origin::Server, |Command { client, operation, .. }| {
        Origin::Client(client, (operation.start, operation.number))
    })
}

/// The fixed part of every run. `server` is what a server is called, and `file` is what the
/// protocol's `protocol.toml` says.
pub fn cluster(
    protocol: &impl ReplicatedLog,
    message_kinds: Vec<MessageKind>,
    server: StaticText,
    file: ClusterInfo,
) -> ClusterInfo {
    cluster_with(protocol, protocol.clients(), message_kinds, server, file)
}

/// The same for any protocol whose first nodes are so many clients, and whose others are servers.
pub(crate) fn cluster_with(
    protocol: &impl Protocol,
    clients: u16,
    message_kinds: Vec<MessageKind>,
    server: StaticText,
    file: ClusterInfo,
) -> ClusterInfo {
    let node = |id: NodeId| match protocol.name(id) {
        name if id.0 < clients => ClusterNode::client(id, name),
        name => ClusterNode::new(id, name, server, Hue::Blue),
    };
    ClusterInfo {
        nodes: (0..protocol.nodes()).map(NodeId).map(node).collect(),
        links: links(clients, protocol.nodes()),
        message_kinds,
        properties: clients::properties_with(&file.properties),
        askable: (0..clients).map(NodeId).collect(),
        requests: forms(),
        ..file
    }
}

/// Clients talk to servers, and servers to each other.
fn links(clients: u16, nodes: u16) -> Vec<(NodeId, NodeId)> {
    let servers: Vec<NodeId> = (clients..nodes).map(NodeId).collect();
    let mut links = Vec::new();
    for (index, server) in servers.iter().enumerate() {
        links.extend((0..clients).map(|client| (NodeId(client), *server)));
        links.extend(servers[index + 1..].iter().map(|other| (*server, *other)));
    }
    links
}

/// What clients ask for, and the time-out of a server. That one is for stories: it is offered to
/// nobody, as clients do not understand it.
pub fn forms() -> Vec<RequestForm> {
    let number = |name| RequestField { name, entry: Entry::Number };
    let add = RequestForm {
        requester: Requester::Client,
        sentence: StaticText::new("{verb} {1} to {0}", "给 {0} {verb} {1}"),
        verb: StaticText::new("add", "加"),
        text: "a{0}{1}",
        fields: vec![clients::key(), number(StaticText::new("Amount", "增量"))],
        hint: StaticText::new("An unset key counts as 0.", "未写入的键按 0 计。"),
        offers: vec!["ax1", "ay1"],
    };
    let swap = RequestForm {
        requester: Requester::Client,
        sentence: StaticText::new("{verb} {0} from {1} to {2}", "{verb} {0}：把 {1} 换成 {2}"),
        verb: StaticText::new("compare and swap", "比较并交换"),
        text: "c{0}{1}to{2}",
        fields: vec![
            clients::key(),
            number(StaticText::new("Expected value", "期望值")),
            clients::WRITTEN,
        ],
        hint: StaticText::new(
            "Any other value is left unchanged. An unset key counts as 0.",
            "不等于期望值则保持不变。未写入的键按 0 计。",
        ),
        offers: vec!["cx1to2", "cx0to1"],
    };
    let time_out = RequestForm {
        requester: Requester::Timer,
        sentence: StaticText::new("{node} {verb}", "{node} {verb}"),
        verb: StaticText::new("times out", "超时"),
        text: TIME_OUT,
        fields: Vec::new(),
        hint: StaticText::default(),
        offers: Vec::new(),
    };
    clients::forms().into_iter().chain([add, swap, time_out]).collect()
}

/// The operations of a client.
pub fn session<S>(state: &Node<S>) -> Option<&Session> {
    state.client().map(|client| &client.workload.session)
}

/// The band on a server's lane: its term, and whether it takes itself for the leader.
pub fn holding(term: u32, leads: Option<LocalizedText>) -> Holding {
    let is_belief = leads.is_some();
    let text = leads.unwrap_or_else(|| LocalizedText::same(term));
    Holding { is_belief, term: Some(term), ..Holding::of_value(text, None) }
}

pub fn goal_text(goal: Goal) -> LocalizedText {
    let text = match goal {
        Goal::Idle => StaticText::new("no requests yet", "尚无请求"),
        Goal::Reached => StaticText::new("every operation has completed", "所有操作都已完成"),
        Goal::Possible => StaticText::new(
            "a request is pending, and a majority is reachable",
            "有请求尚未完成，多数派可达",
        ),
        Goal::Impossible => StaticText::new(
            "no waiting client reaches a majority that can serve it",
            "等待中的客户端都联系不到能提供服务的多数派",
        ),
    };
    text.into()
}
