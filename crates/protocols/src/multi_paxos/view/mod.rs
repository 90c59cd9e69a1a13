//! Multi-Paxos on the page: where its nodes stand, how they look, and its texts.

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
use splitbrain_presentation::topics::logs::table::GAP;
use splitbrain_presentation::topics::logs::{LogEntry, LogMessage, Logs, Origin, ServerLog};
use splitbrain_presentation::topics::replication_scheme::ReplicationScheme;
use splitbrain_presentation::verdict::checks::SoFar;
use splitbrain_presentation::views::{ClientView, LogView, MeasureView};
use splitbrain_sim::fingerprint;
use splitbrain_sim::protocol::{Configured, Goal, NodeId, Property, StateRows};
use splitbrain_sim::world_view::WorldView;

use crate::multi_paxos::observer::INTEGRITY;
use crate::multi_paxos::view::text as words;
use crate::multi_paxos::{
    Finding, Log, Message, MultiPaxos, Node, Note, Record, Role, Slot, State, Timer, Value,
};
use crate::replicated_log::view::logs;
use crate::replicated_log::view::logs::Row;
use crate::replicated_log::{LogEntry as _, view as shared};
use crate::view::measures::LeaderMeasures;
use crate::view::{state, unchecked};

message_kinds! {
    /// The kinds of messages between servers.
    enum Kind {
        Prepare = MessageKind::of_term("Prepare", TermKind::Ballot, Glyph::Square)
            .saying("Phase 1a: asks for promises that cover all slots", "阶段 1a：请求覆盖所有槽位的承诺"),
        Promise = MessageKind::of_term("Promise", TermKind::Ballot, Glyph::Triangle)
            .saying(
                "Phase 1b: promises to reject lower ballots, and reports accepted proposals",
                "阶段 1b：承诺拒绝更低的编号，并报告已接受的提案",
            ),
        Accept = MessageKind::of_term("Accept", TermKind::Ballot, Glyph::Square)
            .saying("Phase 2a: proposes a value for one slot", "阶段 2a：为一个槽位提议值"),
        Accepted = MessageKind::of_term("Accepted", TermKind::Ballot, Glyph::Diamond)
            .saying("Phase 2b: the server accepted the value", "阶段 2b：服务器已接受这个值"),
        Reject = MessageKind::of_term("Reject", TermKind::Ballot, Glyph::Diamond)
            .saying("The server already promised a higher ballot", "服务器已承诺更高的编号"),
        Alive = MessageKind::of_term("Alive", TermKind::Ballot, Glyph::Ring)
            .saying("The leader’s heartbeat, with how far the log is chosen", "领导者的心跳，附带日志已选定到的位置")
            .background(),
        Fetch = MessageKind::new("Fetch", Hue::Ink, Glyph::Ring)
            .saying("Requests the chosen values after a slot", "请求某个槽位之后的选定值"),
        Learned = MessageKind::new("Learned", Hue::Ink, Glyph::Square)
            .saying("Carries chosen values to a lagging server", "把选定值发给落后的服务器"),
    }
}

impl ProtocolView for MultiPaxos {
    fn cluster(&self) -> ClusterInfo {
        shared::cluster(
            self,
            shared::all_kinds(&Kind::ALL),
            shared::SERVER,
            crate::facts::multipaxos::cluster(MultiPaxos::PARAMS),
        )
    }

    fn message_kind(&self, message: &Message) -> u8 {
        let kind = match message {
            Message::Client(message) => return shared::kind(message),
            Message::Prepare { .. } => Kind::Prepare,
            Message::Promise { .. } => Kind::Promise,
            Message::Accept { .. } => Kind::Accept,
            Message::Accepted { .. } => Kind::Accepted,
            Message::Reject { .. } => Kind::Reject,
            Message::Alive { .. } => Kind::Alive,
            Message::Fetch { .. } => Kind::Fetch,
            Message::Learned { .. } => Kind::Learned,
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
        state::rows(self, part, lang, crate::facts::multipaxos::STATE_LABELS, timer_name)
    }

    fn message_class(&self, message: &Message) -> Option<MessageClass> {
        Some(roles::class(message))
    }

    fn node_role(&self, _: NodeId, state: &State) -> Option<NodeRole> {
        Some(roles::role(state))
    }

    fn quorums(&self, _: &dyn WorldView<MultiPaxos>) -> Vec<Quorum> {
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
            INTEGRITY => {
                StaticText::new("no server has learned a value yet", "尚无服务器得知任何值")
            }
            _ => unchecked::of_log(property),
        };
        let own = unchecked::without_evidence(property, so_far, why);
        unchecked::of_clients(property, so_far, seen.map(|seen| &seen.clients), own)
    }

    fn holding(&self, _: NodeId, state: Option<&State>, _: &Record) -> Option<Holding> {
        let server = state?.server()?;
        let (leads, ballot) = (matches!(server.role, Role::Leader(_)), server.promised);
        let text = || {
            let zh = format!("领导者，编号 {ballot}");
            LocalizedText::new(format!("leader with ballot {ballot}"), zh)
        };
        Some(shared::holding(ballot.round, leads.then(text)))
    }

    fn note(&self, note: &Note, context: &NoteContext<Self>) -> NoteText {
        notes::text(*note, context)
    }

    fn remark(&self, on: Remarked<Self>, _: Naming) -> Option<Remark> {
        let Remarked::Finding(Finding::Chosen(values)) = on else { return None };
        let (slot, command) = (values.length(), values.last()?.command());
        let value = command.map_or(String::from("no-op"), |command| command.to_string());
        let text = localized!("slot {slot} ({value}) is chosen", "槽位 {slot}（{value}）已选定");
        Some(RemarkKind::Outcome.says(text))
    }

    fn finding(&self, finding: &Finding, _: Naming) -> LocalizedText {
        words::finding(finding)
    }

    fn goal_text(&self, _: &dyn WorldView<MultiPaxos>, goal: Goal, _: Naming) -> LocalizedText {
        shared::goal_text(goal)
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

impl ClientView for MultiPaxos {
    fn clients(&self) -> Clients {
        Clients::Nodes
    }

    fn replication_scheme(&self) -> Option<ReplicationScheme> {
        Some(ReplicationScheme {
            name: StaticText::same("Multi-Paxos"),
            order: StaticText::new("a leader, with a majority quorum", "领导者与多数派"),
        })
    }

    fn session<'a>(&self, state: &'a State) -> Option<&'a Session> {
        shared::session(state)
    }
}

impl LogView for MultiPaxos {
    fn logs(&self, world: &dyn WorldView<MultiPaxos>, committed: Option<&Finding>) -> Option<Logs> {
        let chosen = match committed {
            Some(Finding::Chosen(values)) => values.clone(),
            _ => Log::default(),
        };
        let rows = logs::nodes(self, world).into_iter().map(|id| row(world, id, &chosen)).collect();
        Some(logs::logs(rows, chosen.length(), |index| {
            chosen.after(index).iter().map(Value::to_string).collect()
        }))
    }

    fn tells_commitment(&self, finding: &Finding) -> bool {
        matches!(finding, Finding::Chosen(_))
    }

    fn committed_origin(&self, finding: &Finding, index: u32) -> Option<Origin> {
        let Finding::Chosen(log) = finding else { return None };
        log.get(index).map(shared::origin)
    }

    fn log_message(&self, message: &Message) -> LogMessage {
        match message {
            Message::Client(message) => shared::log_message(self, message),
            Message::Accept { vote, .. } => LogMessage::OfTerm(vote.ballot.round),
            Message::Prepare { ballot, .. }
            | Message::Promise { ballot, .. }
            | Message::Accepted { ballot, .. }
            | Message::Reject { promised: ballot }
            | Message::Alive { ballot, .. } => LogMessage::OfTerm(ballot.round),
            Message::Fetch { .. } | Message::Learned { .. } => LogMessage::Other,
        }
    }

    fn holding_stamp(&self, state: &State) -> Option<u64> {
        let server = state.server()?;
        Some(fingerprint::of(&(server.promised, matches!(server.role, Role::Leader(_)))))
    }
}

/// What a server has learned in each slot, or else its vote there. Slots without either are gaps.
fn row<'a>(world: &'a dyn WorldView<MultiPaxos>, id: NodeId, chosen: &'a Log<Value>) -> Row<'a> {
    let node = world.node(id);
    let server = node.state.and_then(Node::server);
    let (promised, disk) = match node.synced {
        Record::Server { promised, votes } => (promised.round, votes.clone()),
        _ => (0, Log::default()),
    };
    let votes = server.map_or(&disk, |server| &server.votes).clone();
    let learned = server.map_or_default(|server| server.chosen.clone());
    let known = learned.common(chosen);
    let voted = votes.after(known).into_iter().zip(chosen.after(known));
    let voted = voted.take_while(|(slot, value)| slot.0.is_some_and(|vote| vote.value == *value));
    let empty = logs::empty(id);
    Row {
        server: ServerLog {
            is_up: server.is_some(),
            is_leader: server.is_some_and(|server| matches!(server.role, Role::Leader(_))),
            term: server.map_or(promised, |server| server.promised.round),
            commit_index: server.map(|server| server.chosen.length()),
            ..empty.server
        },
        length: votes.length().max(learned.length()),
        committed: known + voted.count() as u32,
        after: Box::new(move |index| entries([&votes, &disk], [&learned, chosen], index)),
    }
}

/// The entries behind an index.
fn entries(
    [votes, disk]: [&Log<Slot>; 2],
    [learned, chosen]: [&Log<Value>; 2],
    index: u32,
) -> Vec<LogEntry> {
    let (votes, stored) = (votes.after(index), disk.after(index));
    let (learned, chosen) = (learned.after(index), chosen.after(index));
    let entry = |at: usize| {
        let vote = votes.get(at).and_then(|slot| slot.0);
        let value = learned.get(at).copied().or(vote.map(|vote| vote.value));
        let vote = vote.filter(|vote| Some(vote.value) == value);
        LogEntry {
            term: vote.map_or(0, |vote| vote.ballot.round),
            command: value.map_or_else(|| String::from(GAP), |value| value.to_string()),
            origin: value.as_ref().map_or(Origin::Server, shared::origin),
            is_on_disk: vote.is_some() && stored.get(at).is_some_and(|slot| slot.0 == vote),
            is_committed: value.is_some() && chosen.get(at).copied() == value,
        }
    };
    (0..votes.len().max(learned.len())).map(entry).collect()
}

/// The name of a timer in Chinese.
fn timer_name(timer: &Timer) -> String {
    match timer {
        Timer::Suspect => String::from("故障检测"),
        Timer::Heartbeat => String::from("心跳"),
        Timer::Retry => String::from("重试"),
    }
}
