//! Raft on the page: where its nodes stand, how they look, and its texts.

pub(crate) mod events;
mod logs;
mod notes;
mod requests;
mod roles;
mod shown;
pub mod text;

use splitbrain_base::lang::{Lang, StaticText};
use splitbrain_base::localized;
use splitbrain_judge::session::Session;
use splitbrain_presentation::cluster::roles::{MessageClass, NodeRole, Quorum, TermKind};
use splitbrain_presentation::events::lanes::{Clients, Holding};
use splitbrain_presentation::message_kinds;
use splitbrain_presentation::naming::Naming;
use splitbrain_presentation::note_text::{NoteContext, NoteText};
use splitbrain_presentation::player::{ClusterInfo, Glyph, LocalizedText, MessageKind};
use splitbrain_presentation::protocol_view::ProtocolView;
use splitbrain_presentation::remark::{Remark, RemarkKind, Remarked};
use splitbrain_presentation::shown::{Shown, ShownMessage, Slots};
use splitbrain_presentation::text::notation::StatePart;
use splitbrain_presentation::topics::logs::{LogMessage, Logs, Origin};
use splitbrain_presentation::topics::replication_scheme::ReplicationScheme;
use splitbrain_presentation::verdict::checks::SoFar;
use splitbrain_presentation::views::{ClientView, LogView, MeasureView};
use splitbrain_sim::fingerprint;
use splitbrain_sim::protocol::{Configured, Goal, NodeId, Property, StateRows};
use splitbrain_sim::world_view::WorldView;

use crate::raft::observer::{COMPLETENESS, HONEST};
use crate::raft::view::text as words;
use crate::raft::{
    AppendResult, Campaign, Content, Entries, Finding, LOG_MATCHING, Message, Note, ONE_LEADER,
    Raft, Record, Role, State, Timer,
};
use crate::replicated_log::view as shared;
use crate::view::measures::LeaderMeasures;
use crate::view::{state, unchecked};

message_kinds! {
    /// The kinds of messages between servers.
    enum Kind {
        PreVote = MessageKind::of_term("PreVote", TermKind::Term, Glyph::Ring)
            .saying("Checks whether an election is winnable", "试探自己能否当选"),
        WouldVote = MessageKind::of_term("Would vote", TermKind::Term, Glyph::Disc)
            .saying("A non-binding yes or no", "同意或拒绝，没有约束力"),
        RequestVote = MessageKind::of_term("RequestVote", TermKind::Term, Glyph::Square)
            .saying("A candidate requests a vote for its term", "候选人为自己的任期请求选票"),
        Vote = MessageKind::of_term("Vote", TermKind::Term, Glyph::Triangle)
            .saying("Granted or denied; one vote per term", "同意或拒绝；每个任期只投一票"),
        AppendEntries = MessageKind::of_term("AppendEntries", TermKind::Term, Glyph::Square)
            .saying("New entries for a follower’s log", "要追加到跟随者日志的条目"),
        Heartbeat = MessageKind::of_term("Heartbeat", TermKind::Term, Glyph::Ring)
            .saying(
                "An empty AppendEntries that keeps followers from timing out",
                "不带条目的 AppendEntries，防止跟随者超时",
            )
            .background(),
        Appended = MessageKind::of_term("Appended", TermKind::Term, Glyph::Diamond)
            .saying(
                "The follower’s log matches the leader’s up to this index",
                "跟随者的日志到该索引为止与领导者匹配",
            )
            .background(),
        Refused = MessageKind::of_term("Refused", TermKind::Term, Glyph::Square)
            .saying(
                "The term is stale, or the consistency check failed",
                "任期已过期，或一致性检查失败",
            ),
        InstallSnapshot = MessageKind::of_term("InstallSnapshot", TermKind::Term, Glyph::Diamond)
            .saying(
                "The leader’s snapshot, for a follower that needs compacted entries",
                "领导者的快照；跟随者需要的条目已被压缩",
            ),
        TimeoutNow = MessageKind::of_term("TimeoutNow", TermKind::Term, Glyph::Diamond)
            .saying("Tells the successor to start an election", "通知继任者立即发起选举"),
        Fetch = MessageKind::of_term("Fetch", TermKind::Term, Glyph::Triangle)
            .saying("Requests an entry that is corrupt locally", "请求一个在本地已损坏的条目"),
        Fetched = MessageKind::of_term("Fetched", TermKind::Term, Glyph::Diamond)
            .saying(
                "The requested entry, or the news that it is missing or corrupt here too",
                "所请求的条目，或者说明本地没有它、或它同样已损坏",
            ),
    }
}

impl ProtocolView for Raft {
    fn cluster(&self) -> ClusterInfo {
        let kinds = shared::all_kinds(&Kind::ALL);
        let cluster =
            shared::cluster(self, kinds, shared::SERVER, crate::facts::raft::cluster(Raft::PARAMS));
        ClusterInfo { requests: requests::forms(self), ..cluster }
    }

    fn message_kind(&self, message: &Message) -> u8 {
        let kind = match message {
            Message::Client(message) => return shared::kind(message),
            Message::RequestVote { campaign: Campaign::PreVote, .. } => Kind::PreVote,
            Message::RequestVote { .. } => Kind::RequestVote,
            Message::Vote { is_pre_vote: true, .. } => Kind::WouldVote,
            Message::Vote { .. } => Kind::Vote,
            Message::AppendEntries(append) if append.entries.is_empty() => Kind::Heartbeat,
            Message::AppendEntries(_) => Kind::AppendEntries,
            Message::Appended { result: AppendResult::Matches(_), .. } => Kind::Appended,
            Message::Appended { result: AppendResult::Refused { .. }, .. } => Kind::Refused,
            Message::InstallSnapshot { .. } => Kind::InstallSnapshot,
            Message::TimeoutNow { .. } => Kind::TimeoutNow,
            Message::Fetch { .. } => Kind::Fetch,
            Message::Fetched { .. } => Kind::Fetched,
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
        state::rows(self, part, lang, words::STATE_LABELS, timer_name)
    }

    fn message_class(&self, message: &Message) -> Option<MessageClass> {
        Some(roles::class(message))
    }

    fn node_role(&self, me: NodeId, state: &State) -> Option<NodeRole> {
        Some(roles::role(self, me, state))
    }

    fn quorums(&self, world: &dyn WorldView<Raft>) -> Vec<Quorum> {
        roles::quorums(self, world)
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
            ONE_LEADER => StaticText::new("no leader has been elected yet", "尚未选出领导者"),
            LOG_MATCHING => unchecked::NOT_REPLICATED,
            COMPLETENESS => StaticText::new(
                "no leader has been elected after a commit yet",
                "提交之后尚未选出新的领导者",
            ),
            HONEST => StaticText::new("no server knows of a commit yet", "尚无服务器得知提交"),
            _ => unchecked::of_log(property),
        };
        let own = unchecked::without_evidence(property, so_far, why);
        unchecked::of_clients(property, so_far, seen.map(|seen| &seen.clients), own)
    }

    fn holding(&self, _: NodeId, state: Option<&State>, _: &Record) -> Option<Holding> {
        let server = state?.server()?;
        let (leads, term) = (matches!(server.role, Role::Leader(_)), server.term);
        let text = || localized!("leader, term {term}", "任期 {term} 领导者");
        Some(shared::holding(term, leads.then(text)))
    }

    fn note(&self, note: &Note, context: &NoteContext<Self>) -> NoteText {
        notes::text(self, *note, context)
    }

    fn remark(&self, on: Remarked<Self>, naming: Naming) -> Option<Remark> {
        let Remarked::Finding(finding @ Finding::Committed(entries)) = on else { return None };
        // A no-op follows every election, and would replace the note about that.
        let is_news = entries.last()?.content != Content::Noop;
        is_news.then(|| RemarkKind::Outcome.says(self.finding(finding, naming)))
    }

    fn finding(&self, finding: &Finding, _: Naming) -> LocalizedText {
        words::finding(finding)
    }

    fn goal_text(&self, _: &dyn WorldView<Raft>, goal: Goal, _: Naming) -> LocalizedText {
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

impl ClientView for Raft {
    fn clients(&self) -> Clients {
        Clients::Nodes
    }

    fn replication_scheme(&self) -> Option<ReplicationScheme> {
        Some(ReplicationScheme {
            name: StaticText::same("Raft"),
            order: StaticText::new("an elected leader and a majority", "选出的领导者和多数派"),
        })
    }

    fn session<'a>(&self, state: &'a State) -> Option<&'a Session> {
        shared::session(state)
    }
}

impl LogView for Raft {
    fn logs(&self, world: &dyn WorldView<Raft>, committed: Option<&Finding>) -> Option<Logs> {
        let committed = match committed {
            Some(Finding::Committed(entries)) => entries.clone(),
            _ => Entries::default(),
        };
        Some(logs::logs(self, world, &committed))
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
            Message::AppendEntries(append) => LogMessage::OfTerm(append.term),
            Message::RequestVote { term, .. }
            | Message::Vote { term, .. }
            | Message::Appended { term, .. }
            | Message::InstallSnapshot { term, .. }
            | Message::Fetch { term, .. }
            | Message::Fetched { term, .. }
            | Message::TimeoutNow { term } => LogMessage::OfTerm(*term),
        }
    }

    fn holding_stamp(&self, state: &State) -> Option<u64> {
        let server = state.server()?;
        Some(fingerprint::of(&(server.term, matches!(server.role, Role::Leader(_)))))
    }
}

/// The name of a timer in Chinese.
fn timer_name(timer: &Timer) -> String {
    match timer {
        Timer::Election => String::from("选举超时"),
        Timer::Heartbeat => String::from("心跳"),
        Timer::Retry => String::from("重试"),
    }
}
