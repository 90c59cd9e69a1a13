//! Viewstamped Replication on the page: where its nodes stand, how they look, and its texts.

pub(crate) mod events;
mod notes;
mod roles;
mod shown;
mod text;

use splitbrain_base::lang::{Lang, StaticText};
use splitbrain_base::localized;
use splitbrain_judge::session::Session;
use splitbrain_presentation::cluster::roles::{MessageClass, NodeRole, Quorum, TermKind};
use splitbrain_presentation::events::lanes::{Clients, Holding};
use splitbrain_presentation::message_kinds;
use splitbrain_presentation::naming::Naming;
use splitbrain_presentation::note_text::{NoteContext, NoteText};
use splitbrain_presentation::player::{ClusterInfo, Glyph, Hue, LocalizedText, MessageKind};
use splitbrain_presentation::protocol_view::ProtocolView;
use splitbrain_presentation::remark::{Remark, RemarkKind, Remarked};
use splitbrain_presentation::shown::{Shown, ShownMessage, Slots};
use splitbrain_presentation::text::notation::StatePart;
use splitbrain_presentation::topics::logs::{LogEntry, LogMessage, Logs, Origin, ServerLog};
use splitbrain_presentation::topics::replication_scheme::ReplicationScheme;
use splitbrain_presentation::verdict::checks::SoFar;
use splitbrain_presentation::views::{ClientView, LogView, MeasureView};
use splitbrain_sim::fingerprint;
use splitbrain_sim::protocol::{Configured, Goal, NodeId, Property, StateRows};
use splitbrain_sim::world_view::WorldView;

use crate::replicated_log::view as shared;
use crate::replicated_log::view::logs;
use crate::replicated_log::view::logs::Row;
use crate::view::measures::LeaderMeasures;
use crate::view::{state, unchecked};
use crate::viewstamped::observer::HONEST;
use crate::viewstamped::view::text as words;
use crate::viewstamped::{
    Command, Finding, Log, Message, Node, Note, Record, State, Timer, Viewstamped,
};

message_kinds! {
    /// The kinds of messages between replicas.
    enum Kind {
        Prepare = MessageKind::of_term("Prepare", TermKind::View, Glyph::Square)
            .saying("The primary replicates an operation, with its op-number", "主节点复制一个操作，附带操作编号"),
        PrepareOk = MessageKind::of_term("PrepareOk", TermKind::View, Glyph::Diamond)
            .saying(
                "The backup has every operation up to this one",
                "备份已拥有截至此处的所有操作",
            ),
        Commit = MessageKind::of_term("Commit", TermKind::View, Glyph::Ring)
            .saying("The primary’s heartbeat, with its commit-number", "主节点的心跳，附带提交编号")
            .background(),
        StartViewChange = MessageKind::of_term("StartViewChange", TermKind::View, Glyph::Ring)
            .saying("A replica announces a view change", "副本宣布发起视图变更"),
        DoViewChange = MessageKind::of_term("DoViewChange", TermKind::View, Glyph::Square)
            .saying(
                "A replica sends its log to the new primary",
                "副本把日志发给新的主节点",
            ),
        StartView = MessageKind::of_term("StartView", TermKind::View, Glyph::Square)
            .saying("The new primary starts its view with this log", "新的主节点以这份日志启动视图"),
        GetState = MessageKind::of_term("GetState", TermKind::View, Glyph::Ring)
            .saying("A lagging replica requests a state transfer", "落后的副本请求状态传输"),
        NewState = MessageKind::of_term("NewState", TermKind::View, Glyph::Square)
            .saying("The operations that the replica is missing", "该副本缺少的操作"),
        Recovery = MessageKind::new("Recovery", Hue::Ink, Glyph::Ring)
            .saying("A restarted replica requests the current state", "重启的副本请求当前状态"),
        RecoveryResponse = MessageKind::of_term("RecoveryResponse", TermKind::View, Glyph::Square)
            .saying("The current view; the primary adds its log", "当前视图；主节点还会附上日志"),
    }
}

/// `NotLeader` in the terms of this protocol.
const NOT_PRIMARY: MessageKind = MessageKind::new("NotPrimary", Hue::Ink, Glyph::Ring).saying(
    "Redirects the client, to the primary if it is known",
    "让客户端改找其他副本；已知主节点时一并告知",
);

impl ProtocolView for Viewstamped {
    fn cluster(&self) -> ClusterInfo {
        let mut kinds = shared::all_kinds(&Kind::ALL);
        kinds[shared::ClientKind::NotLeader as usize] = NOT_PRIMARY;
        shared::cluster(
            self,
            kinds,
            StaticText::new("replica", "副本"),
            crate::facts::vr::cluster(Viewstamped::PARAMS),
        )
    }

    fn message_kind(&self, message: &Message) -> u8 {
        let kind = match message {
            Message::Client(message) => return shared::kind(message),
            Message::WithVector(_, message) => return self.message_kind(message),
            Message::Prepare { .. } => Kind::Prepare,
            Message::PrepareOk { .. } => Kind::PrepareOk,
            Message::Commit { .. } => Kind::Commit,
            Message::StartViewChange { .. } => Kind::StartViewChange,
            Message::DoViewChange { .. } => Kind::DoViewChange,
            Message::StartView { .. } => Kind::StartView,
            Message::GetState { .. } => Kind::GetState,
            Message::NewState { .. } => Kind::NewState,
            Message::Recovery { .. } => Kind::Recovery,
            Message::RecoveryResponse { .. } => Kind::RecoveryResponse,
        };
        shared::server_kind(kind as u8)
    }

    fn slots(&self, me: NodeId, requests: &[&Self::Request]) -> Slots {
        shown::slots(self, me, requests)
    }

    fn show_node(&self, me: NodeId, state: Option<&State>, disk: &Record) -> Shown {
        shown::node(self, me, state, disk)
    }

    fn show_message(&self, message: &Message, _: Naming) -> ShownMessage {
        shown::message(self, message)
    }

    fn rows(&self, part: StatePart<Self>, lang: Lang) -> StateRows {
        state::rows(self, part, lang, crate::facts::vr::STATE_LABELS, timer_name)
    }

    fn message_class(&self, message: &Message) -> Option<MessageClass> {
        Some(roles::class(message))
    }

    fn node_role(&self, _: NodeId, state: &State) -> Option<NodeRole> {
        Some(roles::role(self, state))
    }

    fn quorums(&self, _: &dyn WorldView<Viewstamped>) -> Vec<Quorum> {
        vec![shared::majority(self)]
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
            HONEST => StaticText::new("no replica knows of a commit yet", "尚无副本得知提交"),
            _ => unchecked::of_log(property),
        };
        let own = unchecked::without_evidence(property, so_far, why);
        unchecked::of_clients(property, so_far, seen.map(|seen| &seen.clients), own)
    }

    fn holding(&self, _: NodeId, state: Option<&State>, _: &Record) -> Option<Holding> {
        let replica = state?.server()?;
        let view = replica.view;
        let text = || {
            let zh = format!("视图 {view} 的主节点");
            LocalizedText::new(format!("primary of view {view}"), zh)
        };
        Some(shared::holding(view, replica.is_primary(self).then(text)))
    }

    fn note(&self, note: &Note, context: &NoteContext<Self>) -> NoteText {
        notes::text(*note, context.from)
    }

    fn remark(&self, on: Remarked<Self>, _: Naming) -> Option<Remark> {
        let Remarked::Finding(Finding::Committed(log)) = on else { return None };
        let (op, command) = (log.length(), log.last()?);
        let text =
            localized!("operation {op} ({command}) is committed", "操作 {op}（{command}）已提交");
        Some(RemarkKind::Outcome.says(text))
    }

    fn finding(&self, finding: &Finding, _: Naming) -> LocalizedText {
        words::finding(finding)
    }

    fn goal_text(&self, _: &dyn WorldView<Viewstamped>, goal: Goal, _: Naming) -> LocalizedText {
        match goal {
            Goal::Impossible => LocalizedText::new(
                "a request is pending, but its client can’t reach a majority of replicas that are up and not recovering",
                "有请求尚未完成，但客户端联系不到由在线且不在恢复中的副本组成的多数派",
            ),
            _ => shared::goal_text(goal),
        }
    }

    fn measure_view(&self) -> &dyn MeasureView<Self> {
        &LeaderMeasures
    }

    fn client_view(&self) -> &dyn ClientView<Self> {
        self
    }

    fn log_view(&self) -> &dyn LogView<Self> {
        self
    }
}

impl ClientView for Viewstamped {
    fn clients(&self) -> Clients {
        Clients::Nodes
    }

    fn replication_scheme(&self) -> Option<ReplicationScheme> {
        Some(ReplicationScheme {
            name: StaticText::same("Viewstamped Replication"),
            order: StaticText::new("a rotating primary and a majority", "轮换的主节点加多数派"),
        })
    }

    fn session<'a>(&self, state: &'a State) -> Option<&'a Session> {
        shared::session(state)
    }
}

impl LogView for Viewstamped {
    /// A replica that is down has no log. The operations of the others are from the last view in
    /// which they worked normally, as each view takes over all of them. They are as good as on
    /// disk: nothing has to be stored before they count.
    fn logs(
        &self,
        world: &dyn WorldView<Viewstamped>,
        committed: Option<&Finding>,
    ) -> Option<Logs> {
        let committed = match committed {
            Some(Finding::Committed(log)) => log.clone(),
            _ => Log::default(),
        };
        let nodes = logs::nodes(self, world).into_iter();
        let rows = nodes.map(|id| row(self, world, id, &committed)).collect();
        Some(logs::logs(rows, committed.length(), |index| {
            committed.after(index).iter().map(Command::to_string).collect()
        }))
    }

    fn tells_commitment(&self, finding: &Finding) -> bool {
        matches!(finding, Finding::Committed(_))
    }

    fn committed_origin(&self, finding: &Finding, index: u32) -> Option<Origin> {
        let Finding::Committed(log) = finding else { return None };
        log.get(index).map(shared::origin)
    }

    fn log_message(&self, message: &Message) -> LogMessage {
        match message {
            Message::Client(message) => shared::log_message(self, message),
            Message::WithVector(_, message) => LogView::log_message(self, message),
            Message::Prepare { view, .. }
            | Message::PrepareOk { view, .. }
            | Message::Commit { view, .. }
            | Message::StartViewChange { view }
            | Message::DoViewChange { view, .. }
            | Message::StartView { view, .. }
            | Message::GetState { view, .. }
            | Message::NewState { view, .. }
            | Message::RecoveryResponse { view, .. } => LogMessage::OfTerm(*view),
            Message::Recovery { .. } => LogMessage::Other,
        }
    }

    fn holding_stamp(&self, state: &State) -> Option<u64> {
        let replica = state.server()?;
        Some(fingerprint::of(&(replica.view, replica.is_primary(self))))
    }
}

/// The log of a replica; it has none while it is down.
fn row<'a>(
    vr: &Viewstamped,
    world: &'a dyn WorldView<Viewstamped>,
    id: NodeId,
    committed: &'a Log<Command>,
) -> Row<'a> {
    let empty = logs::empty(id);
    let Some(replica) = world.node(empty.server.node).state.and_then(Node::server) else {
        return empty;
    };
    let entries = move |index| {
        let (own, committed) = (replica.log.after(index), committed.after(index));
        let entries = own.into_iter().enumerate().map(|(at, command)| LogEntry {
            term: replica.last_normal,
            command: command.to_string(),
            origin: shared::origin(&command),
            is_on_disk: true,
            is_committed: committed.get(at) == Some(&command),
        });
        entries.collect()
    };
    Row {
        server: ServerLog {
            is_up: true,
            is_leader: replica.is_primary(vr),
            term: replica.view,
            commit_index: Some(replica.commit),
            ..empty.server
        },
        length: replica.log.length(),
        committed: replica.log.common(committed),
        after: Box::new(entries),
    }
}

/// The name of a timer in Chinese.
fn timer_name(timer: &Timer) -> String {
    match timer {
        Timer::ViewChange => String::from("视图变更"),
        Timer::Commit => String::from("心跳"),
        Timer::Retry => String::from("重试"),
    }
}
