//! Primary–backup replication on the page: where its nodes stand, how they look, and its texts.

pub(crate) mod events;
mod notes;
mod roles;
mod shown;
pub mod text;

use splitbrain_base::lang::{Lang, StaticText};
use splitbrain_judge::operation::Action;
use splitbrain_judge::session::Session;
use splitbrain_presentation::cluster::roles::{MessageClass, NodeRole, Quorum};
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

use crate::backup::observer::PREFIX;
use crate::backup::view::text as words;
use crate::backup::{Finding, Message, Note, ONE_PRIMARY, PrimaryBackup, Record, State, Timer};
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
        Copy = MessageKind::new("Copy", Hue::Pink, Glyph::Square)
            .saying("The primary replicates its log to a backup", "主节点把日志复制给备份节点"),
        Copied = MessageKind::new("Copied", Hue::Green, Glyph::Diamond)
            .saying("The backup has persisted the log", "备份节点已把日志落盘"),
        Alive = MessageKind::new("Alive", Hue::Ink, Glyph::Ring)
            .saying("The primary’s heartbeat, which renews its lease", "主节点的心跳，同时请求续约")
            .background(),
        Lease = MessageKind::new("Lease", Hue::Green, Glyph::Ring)
            .saying("The monitor renews the primary’s lease", "监视器为主节点续约")
            .background(),
        Stop = MessageKind::new("Stop", Hue::Red, Glyph::Square)
            .saying(
                "The monitor starts a new term and polls the servers",
                "监视器开始新任期，询问各服务器的进度",
            ),
        Report = MessageKind::new("Report", Hue::Orange, Glyph::Ring)
            .saying(
                "A server reports the length and term of its log",
                "服务器报告日志的长度和任期",
            ),
        Lead = MessageKind::new("Lead", Hue::Blue, Glyph::Diamond)
            .saying("The monitor promotes a server", "监视器提升一台服务器为主节点"),
        Follow = MessageKind::new("Follow", Hue::Blue, Glyph::Ring)
            .saying("Tells a client which server is the primary", "告知客户端哪台服务器是主节点"),
        Lookup = MessageKind::new("Lookup", Hue::Orange, Glyph::Disc)
            .saying("A client asks which server is the primary", "客户端查询哪台服务器是主节点"),
        Ping = MessageKind::new("Ping", Hue::Ink, Glyph::Disc)
            .saying("The primary probes an unresponsive backup", "主节点探测没有响应的备份节点")
            .background(),
        Pong = MessageKind::new("Pong", Hue::Ink, Glyph::Ring)
            .saying("The backup is back and needs the log", "备份节点已恢复，需要日志")
            .background(),
    }
}

impl ProtocolView for PrimaryBackup {
    fn cluster(&self) -> ClusterInfo {
        ClusterInfo {
            nodes: clients::nodes(self.roles(), words::SERVER, words::MONITOR),
            links: clients::links(self.roles()),
            message_kinds: Kind::ALL.to_vec(),
            properties: clients::properties_with(&words::PROPERTIES),
            askable: self.client_ids().collect(),
            requests: clients::forms(),
            ..crate::facts::backup::cluster(PrimaryBackup::PARAMS)
        }
    }

    fn message_kind(&self, message: &Message) -> u8 {
        let kind = match message {
            Message::Ask { access, .. } if matches!(access.action, Action::Read(_)) => Kind::Read,
            Message::Ask { .. } => Kind::Write,
            Message::Answer { .. } => Kind::Answer,
            Message::Copy { .. } => Kind::Copy,
            Message::Copied { .. } => Kind::Copied,
            Message::Alive { .. } => Kind::Alive,
            Message::Lease { .. } => Kind::Lease,
            Message::Stop { .. } => Kind::Stop,
            Message::Report { .. } => Kind::Report,
            Message::Lead { .. } => Kind::Lead,
            Message::Follow { .. } => Kind::Follow,
            Message::Lookup => Kind::Lookup,
            Message::Ping => Kind::Ping,
            Message::Pong => Kind::Pong,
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

    fn quorums(&self, _: &dyn WorldView<PrimaryBackup>) -> Vec<Quorum> {
        roles::quorums(self)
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
            ONE_PRIMARY => StaticText::new("no primary has been deposed yet", "尚无主节点被取代"),
            PREFIX => unchecked::NOT_REPLICATED,
            _ => unchecked::NO_WRITE,
        };
        let own = unchecked::without_evidence(property, so_far, why);
        unchecked::of_clients(property, so_far, seen.map(|seen| &seen.clients), own)
    }

    /// A primary is in charge as far as it knows; a backup holds its copies.
    fn holding(&self, _: NodeId, state: Option<&State>, disk: &Record) -> Option<Holding> {
        match (state, disk) {
            (Some(State::Server(server)), _) => match &server.primary {
                Some(primary) => Some(Holding {
                    text: LocalizedText::new(
                        format!("primary, term {}", server.term),
                        format!("主节点，任期 {}", server.term),
                    ),
                    value: None,
                    is_belief: true,
                    term: None,
                    until_clock_us: self.has_leases.then_some(primary.lease_until_us),
                }),
                None => clients::held(latest(&server.log).into_iter()),
            },
            (None, Record::Server { log, .. }) => clients::held(latest(log).into_iter()),
            _ => None,
        }
    }

    fn note(&self, note: &Note, context: &NoteContext<Self>) -> NoteText {
        notes::text(self, *note, context.from)
    }

    /// The operations of clients say what its findings and responses would.
    fn remark(&self, _: Remarked<Self>, _: Naming) -> Option<Remark> {
        None
    }

    fn finding(&self, finding: &Finding, _: Naming) -> LocalizedText {
        words::finding(*finding)
    }

    fn goal_text(&self, _: &dyn WorldView<PrimaryBackup>, goal: Goal, _: Naming) -> LocalizedText {
        clients::goal_text(goal)
    }

    fn measure_view(&self) -> &dyn MeasureView<Self> {
        &LeaderMeasures
    }

    fn client_view(&self) -> &dyn ClientView<Self> {
        self
    }
}

impl ClientView for PrimaryBackup {
    fn clients(&self) -> Clients {
        Clients::Nodes
    }

    fn replication_scheme(&self) -> Option<ReplicationScheme> {
        Some(words::manner(self.acknowledge))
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
        Timer::Lease => String::from("租约"),
        Timer::Patience => String::from("故障转移"),
    }
}
