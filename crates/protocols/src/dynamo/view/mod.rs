//! Dynamo on the page: where its nodes stand, how they look, and its texts.

pub(crate) mod events;
mod notes;
mod roles;
mod shown;
mod text;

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

use crate::dynamo::view::text as words;
use crate::dynamo::{
    Data, Dynamo, Forgotten, Message, Note, Record, ServerId, Siblings, State, Timer,
};
use crate::register_clients::view as clients;
use crate::view::{state, unchecked};

message_kinds! {
    enum Kind {
        Get = MessageKind::new("Get", Hue::Ink, Glyph::Disc)
            .saying("A client’s read request", "客户端的读请求"),
        Found = MessageKind::new("Found", Hue::Ink, Glyph::Ring)
            .saying("The latest versions that a read quorum returned", "读 Quorum 返回的最新版本"),
        Put = MessageKind::new("Put", Hue::Ink, Glyph::Square)
            .saying("A client’s write, with the causal context it read", "客户端的写请求，带有它读到的因果上下文"),
        Done = MessageKind::new("Done", Hue::Ink, Glyph::Diamond)
            .saying("A write quorum has persisted the write", "写入已在写法定人数台服务器上落盘"),
        Query = MessageKind::new("Query", Hue::Sky, Glyph::Disc)
            .saying("The coordinator asks a server for its versions", "协调者向服务器查询它的版本"),
        Versions = MessageKind::new("Versions", Hue::Sky, Glyph::Ring)
            .saying("The versions that a server has", "服务器拥有的版本"),
        Store = MessageKind::new("Store", Hue::Pink, Glyph::Square)
            .saying("The coordinator replicates a write", "协调者复制一次写入"),
        Stored = MessageKind::new("Stored", Hue::Green, Glyph::Diamond)
            .saying("The server has persisted these versions or newer ones", "服务器已把这些版本或更新的版本落盘"),
        Repair = MessageKind::new("Repair", Hue::Blue, Glyph::Square)
            .saying("Read repair of a stale replica", "对落后副本的读修复"),
        Handoff = MessageKind::new("Handoff", Hue::Orange, Glyph::Square)
            .saying("A spare server delivers a hinted write", "备用节点移交暂存的写入"),
        Taken = MessageKind::new("Taken", Hue::Orange, Glyph::Diamond)
            .saying("The replica has the write, so the spare can delete it", "副本已收到写入，备用节点可以删除了"),
    }
}

impl ProtocolView for Dynamo {
    fn cluster(&self) -> ClusterInfo {
        let mut links = Vec::new();
        for home in self.home_ids().map(|id| self.node_of(id)) {
            links.extend(self.client_ids().map(|client| (client, home)));
            links.extend((home.0 + 1..self.nodes()).map(|other| (home, NodeId(other))));
        }
        ClusterInfo {
            nodes: (0..self.nodes()).map(|id| self.node(NodeId(id))).collect(),
            links,
            message_kinds: Kind::ALL.to_vec(),
            askable: self.client_ids().collect(),
            requests: words::forms(),
            ..crate::facts::dynamo::cluster(Dynamo::PARAMS)
        }
    }

    fn message_kind(&self, message: &Message) -> u8 {
        let kind = match message {
            Message::Get(..) => Kind::Get,
            Message::Found(..) => Kind::Found,
            Message::Put(..) => Kind::Put,
            Message::Done(..) => Kind::Done,
            Message::Query(..) => Kind::Query,
            Message::Versions(..) => Kind::Versions,
            Message::Store(..) => Kind::Store,
            Message::Stored(..) => Kind::Stored,
            Message::Repair(..) => Kind::Repair,
            Message::Handoff(..) => Kind::Handoff,
            Message::Taken(..) => Kind::Taken,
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
        Some(roles::role(self, state))
    }

    fn quorums(&self, _: &dyn WorldView<Dynamo>) -> Vec<Quorum> {
        roles::quorums(self)
    }

    fn evidence(&self, seen: &Self::Observer, applied: u32) -> Option<Vec<&'static [Property]>> {
        Some(seen.evidence.after(applied))
    }

    fn why_unchecked(
        &self,
        property: Property,
        so_far: &SoFar,
        _: Option<&Self::Observer>,
    ) -> Option<StaticText> {
        let why =
            StaticText::new("no key has had two acknowledged writes yet", "尚无键得到两次写入确认");
        unchecked::without_evidence(property, so_far, why)
    }

    /// A single version has a colour. Carts are negative, to differ from the values of registers.
    fn holding(&self, me: NodeId, state: Option<&State>, disk: &Record) -> Option<Holding> {
        let copies = match state {
            Some(State::Server(server)) => &server.copies,
            _ => &disk.copies,
        };
        copies.values().flat_map(Siblings::iter).next()?;
        let value = only_value(copies.values());
        Some(Holding::of_value(words::copies(copies, self.server_of(me)?), value))
    }

    fn note(&self, note: &Note, _: &NoteContext<Self>) -> NoteText {
        notes::text(note)
    }

    /// The operations of clients say what its findings and responses would.
    fn remark(&self, _: Remarked<Self>, _: Naming) -> Option<Remark> {
        None
    }

    fn finding(&self, finding: &Forgotten, _: Naming) -> LocalizedText {
        let client = self.name(finding.0.client);
        let data = words::contents(finding.0.data).zh;
        let zh = format!("更新丢失：{client} 写入的 {data} 不见了，而后来的写入都没有读到过它");
        LocalizedText { en: finding.to_string(), zh }
    }

    fn goal_text(&self, _: &dyn WorldView<Dynamo>, goal: Goal, _: Naming) -> LocalizedText {
        clients::goal_text(goal)
    }

    fn client_view(&self) -> &dyn ClientView<Self> {
        self
    }
}

impl ClientView for Dynamo {
    fn clients(&self) -> Clients {
        Clients::Nodes
    }

    fn replication_scheme(&self) -> Option<ReplicationScheme> {
        let order =
            StaticText::new("leaderless, any servers that respond", "无主，有响应的服务器即可");
        Some(ReplicationScheme { name: crate::facts::dynamo::PROTOCOL, order })
    }

    fn session<'a>(&self, state: &'a State) -> Option<&'a Session> {
        match state {
            State::Client(client) => Some(&client.session),
            State::Server(_) => None,
        }
    }
}

impl Dynamo {
    fn node(&self, id: NodeId) -> ClusterNode {
        let (role, hue) = match self.server_of(id) {
            None => return ClusterNode::client(id, self.name(id)),
            Some(ServerId(index)) if index < self.homes => (words::HOME, Hue::Blue),
            Some(_) => (words::SPARE, Hue::Orange),
        };
        ClusterNode::new(id, self.name(id), role, hue)
    }
}

/// The name of a timer in Chinese.
fn timer_name(timer: &Timer) -> String {
    match timer {
        Timer::Retry => String::from("重试"),
        Timer::Patience(call) if call.is_put => String::from("写入超时"),
        Timer::Patience(_) => String::from("读取超时"),
        Timer::Handoff => String::from("移交"),
    }
}

/// The number that stands for the data of these versions, if there is only one version.
fn only_value<'a>(siblings: impl IntoIterator<Item = &'a Siblings>) -> Option<i64> {
    let mut versions = siblings.into_iter().flat_map(Siblings::iter);
    match (versions.next()?.change.data, versions.next()) {
        (Data::Cart(items), None) => Some(-1 - i64::from(items)),
        (Data::Register(_, value), None) => value,
        _ => None,
    }
}
