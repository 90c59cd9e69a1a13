//! Chain replication on the page: where its nodes stand, how they look, and its texts.

pub(crate) mod events;
mod notes;
mod roles;
mod shown;
pub mod text;

use splitbrain_base::lang::{Lang, StaticText};
use splitbrain_judge::operation::Action;
use splitbrain_judge::session::Session;
use splitbrain_presentation::cluster::roles::{MessageClass, NodeRole};
use splitbrain_presentation::events::lanes::{Clients, Holding};
use splitbrain_presentation::message_kinds;
use splitbrain_presentation::naming::Naming;
use splitbrain_presentation::note_text::{NoteContext, NoteText};
use splitbrain_presentation::player::{ClusterInfo, Glyph, Hue, LocalizedText, MessageKind};
use splitbrain_presentation::protocol_view::ProtocolView;
use splitbrain_presentation::remark::{Remark, Remarked};
use splitbrain_presentation::shown::{Observed, Shown, ShownMark, ShownMessage, Slots};
use splitbrain_presentation::text::notation::StatePart;
use splitbrain_presentation::topics::replication_scheme::ReplicationScheme;
use splitbrain_presentation::verdict::checks::SoFar;
use splitbrain_presentation::views::{ClientView, MeasureView};
use splitbrain_sim::protocol::{Configured, Goal, NodeId, Property, StateRows};
use splitbrain_sim::world_view::WorldView;

use crate::chain::observer::PROPAGATION;
use crate::chain::view::text as words;
use crate::chain::{ChainReplication, Finding, Message, Note, Record, State, Timer};
use crate::register_clients::log::latest;
use crate::register_clients::view as clients;
use crate::view::measures::LeaderMeasures;
use crate::view::{state, unchecked};

message_kinds! {
    enum Kind {
        Write = MessageKind::new("Write", Hue::Ink, Glyph::Square)
            .saying("A client’s write request", "客户端的写请求"),
        Read = MessageKind::new("Read", Hue::Ink, Glyph::Disc)
            .saying("A client’s read request", "客户端的读请求"),
        Answer = MessageKind::new("Answer", Hue::Sky, Glyph::Ring)
            .saying("The value read, or the acknowledgment of a write", "读到的值，或对写入的确认"),
        Pass = MessageKind::new("Pass", Hue::Pink, Glyph::Square)
            .saying("A server forwards writes to its successor", "服务器把写入转发给后继"),
        Ack = MessageKind::new("Ack", Hue::Green, Glyph::Diamond)
            .saying("How many writes the tail has committed", "链尾已提交的写入数"),
        Check = MessageKind::new("Check", Hue::Orange, Glyph::Disc)
            .saying("CRAQ’s version query to the tail", "CRAQ 向链尾发出的版本查询"),
        Committed = MessageKind::new("Committed", Hue::Orange, Glyph::Ring)
            .saying("The tail’s response to a version query", "链尾对版本查询的响应"),
        Chain = MessageKind::new("Chain", Hue::Blue, Glyph::Diamond)
            .saying("The new configuration of the chain", "链的新配置"),
        Has = MessageKind::new("Has", Hue::Blue, Glyph::Ring)
            .saying("A server reports how many writes it has", "服务器报告自己已有的写入数"),
        Join = MessageKind::new("Join", Hue::Blue, Glyph::Disc)
            .saying("A server asks to rejoin the chain", "服务器请求重新加入链"),
        Lookup = MessageKind::new("Lookup", Hue::Orange, Glyph::Square)
            .saying("Asks the master for the current chain", "向管理者查询当前的链"),
        Alive = MessageKind::new("Alive", Hue::Ink, Glyph::Ring)
            .saying("A server’s heartbeat, which renews its lease", "服务器的心跳，同时请求续约")
            .background(),
        Lease = MessageKind::new("Lease", Hue::Green, Glyph::Ring)
            .saying("The master renews a server’s lease", "管理者为服务器续约")
            .background(),
    }
}

impl ProtocolView for ChainReplication {
    fn cluster(&self) -> ClusterInfo {
        ClusterInfo {
            nodes: clients::nodes(self.roles(), words::SERVER, words::MASTER),
            links: clients::links(self.roles()),
            message_kinds: Kind::ALL.to_vec(),
            properties: clients::properties_with(&words::PROPERTIES),
            askable: self.client_ids().collect(),
            requests: clients::forms(),
            ..crate::facts::chain::cluster(ChainReplication::PARAMS)
        }
    }

    fn message_kind(&self, message: &Message) -> u8 {
        let kind = match message {
            Message::Ask { access, .. } if matches!(access.action, Action::Read(_)) => Kind::Read,
            Message::Ask { .. } => Kind::Write,
            Message::Answer { .. } => Kind::Answer,
            Message::Pass { .. } => Kind::Pass,
            Message::Ack { .. } => Kind::Ack,
            Message::Check(_) => Kind::Check,
            Message::Committed { .. } => Kind::Committed,
            Message::Chain { .. } => Kind::Chain,
            Message::Has { .. } => Kind::Has,
            Message::Join { .. } => Kind::Join,
            Message::Lookup => Kind::Lookup,
            Message::Alive { .. } => Kind::Alive,
            Message::Lease { .. } => Kind::Lease,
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

    fn node_role(&self, me: NodeId, state: &State) -> Option<NodeRole> {
        Some(roles::role(self, me, state))
    }

    fn evidence(&self, seen: &Self::Observer, applied: u32) -> Option<Vec<&'static [Property]>> {
        Some(seen.evidence.after(applied))
    }

    fn why_unchecked(
        &self,
        property: Property,
        so_far: &SoFar,
        seen: Option<&Self::Observer>,
    ) -> Option<StaticText> {
        let why = match property {
            PROPAGATION => unchecked::NOT_REPLICATED,
            _ => unchecked::NO_WRITE,
        };
        let own = unchecked::without_evidence(property, so_far, why);
        unchecked::of_clients(property, so_far, seen.map(|seen| &seen.clients), own)
    }

    fn holding(&self, _: NodeId, state: Option<&State>, disk: &Record) -> Option<Holding> {
        match (state, disk) {
            (Some(State::Server(server)), _) => {
                let held = clients::held(latest(&server.history).into_iter());
                // The head takes writes, and the tail answers.
                let meaning = match (server.is_head(), server.is_tail()) {
                    (true, true) => {
                        LocalizedText::new("head and tail of the chain", "既是链首也是链尾")
                    }
                    (true, false) => LocalizedText::new("head of the chain", "链首"),
                    (false, true) => LocalizedText::new("tail of the chain", "链尾"),
                    (false, false) => return held,
                };
                let value = held.and_then(|held| held.value);
                Some(Holding { is_belief: true, ..Holding::of_value(meaning, value) })
            }
            (None, Record::Server { history, .. }) => clients::held(latest(history).into_iter()),
            _ => None,
        }
    }

    fn note(&self, note: &Note, context: &NoteContext<Self>) -> NoteText {
        notes::text(*note, context.from)
    }

    /// The operations of clients say what its findings and responses would.
    fn remark(&self, _: Remarked<Self>, _: Naming) -> Option<Remark> {
        None
    }

    fn finding(&self, finding: &Finding, _: Naming) -> LocalizedText {
        words::finding(*finding)
    }

    fn goal_text(
        &self,
        _: &dyn WorldView<ChainReplication>,
        goal: Goal,
        _: Naming,
    ) -> LocalizedText {
        clients::goal_text(goal)
    }

    fn measure_view(&self) -> &dyn MeasureView<Self> {
        &LeaderMeasures
    }

    fn client_view(&self) -> &dyn ClientView<Self> {
        self
    }
}

impl ClientView for ChainReplication {
    fn clients(&self) -> Clients {
        Clients::Nodes
    }

    fn replication_scheme(&self) -> Option<ReplicationScheme> {
        Some(words::MANNER)
    }

    fn session<'a>(&self, state: &'a State) -> Option<&'a Session> {
        match state {
            State::Client(client) => Some(&client.workload.session),
            _ => None,
        }
    }
}

/// The name of a timer in Chinese.
fn timer_name(timer: &Timer) -> String {
    match timer {
        Timer::Retry => String::from("重试"),
        Timer::Heartbeat => String::from("心跳"),
        Timer::Patience(server) => format!("等待心跳 {server}"),
    }
}
