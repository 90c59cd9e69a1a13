//! The quorum register on the page: where its nodes stand, how they look, and its texts.

pub(crate) mod events;
mod notes;
mod roles;
mod shown;
pub mod text;

use splitbrain_base::lang::{Lang, StaticText};
use splitbrain_judge::session::Session;
use splitbrain_presentation::cluster::roles::{MessageClass, NodeRole, Quorum};
use splitbrain_presentation::events::lanes::{Clients, Holding};
use splitbrain_presentation::message_kinds;
use splitbrain_presentation::naming::Naming;
use splitbrain_presentation::note_text::{NoteContext, NoteText};
use splitbrain_presentation::player::{
    ClusterInfo, ClusterNode, Glyph, Hue, LocalizedText, MessageKind,
};
use splitbrain_presentation::protocol_view::ProtocolView;
use splitbrain_presentation::remark::{Remark, Remarked};
use splitbrain_presentation::shown::{Observed, Shown, ShownMark, ShownMessage, Slots};
use splitbrain_presentation::text::notation::StatePart;
use splitbrain_presentation::topics::replication_scheme::ReplicationScheme;
use splitbrain_presentation::verdict::checks::SoFar;
use splitbrain_presentation::views::ClientView;
use splitbrain_sim::protocol::{Configured, Goal, NodeId, Property, Protocol, StateRows};
use splitbrain_sim::world_view::WorldView;

use crate::register::view::text as words;
use crate::register::{Content, Finding, Message, Note, QuorumRegister, Record, Retry, State};
use crate::register_clients::view as clients;
use crate::view::{state, unchecked};

message_kinds! {
    enum Kind {
        Query = MessageKind::new("Query", Hue::Ink, Glyph::Disc)
            .called("查询")
            .saying("Asks a replica for its value and version", "向副本查询它的值和版本"),
        Value = MessageKind::new("Value", Hue::Sky, Glyph::Ring)
            .called("当前值")
            .saying("The replica’s value and its version tag", "副本的值及其版本"),
        Store = MessageKind::new("Store", Hue::Pink, Glyph::Square)
            .called("保存")
            .saying("Asks a replica to persist this value", "请求副本把这个值落盘"),
        Stored = MessageKind::new("Stored", Hue::Green, Glyph::Diamond)
            .called("已保存")
            .saying(
                "The replica has persisted this version or a newer one",
                "副本已把这个版本或更新的版本落盘",
            ),
    }
}

impl ProtocolView for QuorumRegister {
    fn cluster(&self) -> ClusterInfo {
        let replicas: Vec<NodeId> = self.replica_ids().collect();
        let links = self.client_ids().flat_map(|client| {
            replicas.iter().map(move |replica| (client, *replica)).collect::<Vec<_>>()
        });
        ClusterInfo {
            nodes: (0..self.nodes()).map(|id| self.node(NodeId(id))).collect(),
            links: links.collect(),
            message_kinds: Kind::ALL.to_vec(),
            properties: clients::PROPERTIES.to_vec(),
            askable: self.client_ids().collect(),
            requests: clients::forms(),
            ..crate::facts::register::cluster(QuorumRegister::PARAMS)
        }
    }

    fn message_kind(&self, message: &Message) -> u8 {
        let kind = match message.content {
            Content::Query => Kind::Query,
            Content::Value(_) => Kind::Value,
            Content::Store(_) => Kind::Store,
            Content::Stored => Kind::Stored,
        };
        kind as u8
    }

    fn slots(&self, me: NodeId, requests: &[&Self::Request]) -> Slots {
        shown::slots(self, me, requests)
    }

    fn show_node(&self, me: NodeId, state: Option<&State>, disk: &Record) -> Shown {
        shown::node(self, me, state, disk)
    }

    fn show_marks(&self, observed: &Observed<Self>) -> Vec<ShownMark> {
        shown::marks(self, observed)
    }

    fn show_message(&self, message: &Message, _: Naming) -> ShownMessage {
        shown::message(self, message)
    }

    fn rows(&self, part: StatePart<Self>, lang: Lang) -> StateRows {
        state::rows(self, part, lang, words::STATE_LABELS, timer_name)
    }

    fn message_class(&self, message: &Message) -> Option<MessageClass> {
        Some(roles::class(message))
    }

    fn node_role(&self, _: NodeId, state: &State) -> Option<NodeRole> {
        Some(roles::role(state))
    }

    fn quorums(&self, _: &dyn WorldView<QuorumRegister>) -> Vec<Quorum> {
        roles::quorums(self)
    }

    fn why_unchecked(
        &self,
        property: Property,
        so_far: &SoFar,
        seen: Option<&Self::Observer>,
    ) -> Option<StaticText> {
        unchecked::of_clients(property, so_far, seen, None)
    }

    fn holding(&self, me: NodeId, state: Option<&State>, disk: &Record) -> Option<Holding> {
        let copies = match state {
            Some(State::Replica(replica)) => &replica.copies,
            _ => &disk.copies,
        };
        let is_replica = !self.is_client(me);
        is_replica.then(|| clients::held(copies.iter().map(|(key, copy)| (*key, copy.value))))?
    }

    fn note(&self, note: &Note, context: &NoteContext<Self>) -> NoteText {
        notes::text(*note, context.from)
    }

    /// The operations of clients say what its findings and responses would.
    fn remark(&self, _: Remarked<Self>, _: Naming) -> Option<Remark> {
        None
    }

    fn finding(&self, finding: &Finding, _: Naming) -> LocalizedText {
        clients::finding(finding.0)
    }

    fn goal_text(&self, _: &dyn WorldView<QuorumRegister>, goal: Goal, _: Naming) -> LocalizedText {
        let text = match goal {
            Goal::Idle => StaticText::new("no requests yet", "尚无请求"),
            Goal::Reached => StaticText::new("every operation has completed", "所有操作都已完成"),
            Goal::Possible => StaticText::new(
                "a request is pending, and a quorum is reachable",
                "有请求尚未完成，但能连通法定人数个副本",
            ),
            Goal::Impossible => StaticText::new(
                "a request is blocked, because its client reaches no quorum",
                "有请求被阻塞，因为连通的副本不足法定人数",
            ),
        };
        text.into()
    }

    fn client_view(&self) -> &dyn ClientView<Self> {
        self
    }
}

impl ClientView for QuorumRegister {
    fn clients(&self) -> Clients {
        Clients::Nodes
    }

    fn replication_scheme(&self) -> Option<ReplicationScheme> {
        let order = match self.read_size() + self.write_size() > usize::from(self.replicas) {
            true => StaticText::new("leaderless, R + W > N", "无主，R + W > N"),
            false => StaticText::new("leaderless, R + W ≤ N", "无主，R + W ≤ N"),
        };
        Some(ReplicationScheme { name: StaticText::new("Quorums", "Quorum"), order })
    }

    fn session<'a>(&self, state: &'a State) -> Option<&'a Session> {
        match state {
            State::Client(client) => Some(&client.workload.session),
            State::Replica(_) => None,
        }
    }
}

impl QuorumRegister {
    fn node(&self, id: NodeId) -> ClusterNode {
        if self.is_client(id) {
            return ClusterNode::client(id, self.name(id));
        }
        ClusterNode::new(id, self.name(id), words::REPLICA, Hue::Blue)
    }
}

/// The name of the only timer in Chinese.
fn timer_name(_: &Retry) -> String {
    String::from("重试")
}
