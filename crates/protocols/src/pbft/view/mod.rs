//! PBFT on the page: how its nodes and messages look, and its texts.

pub(crate) mod events;
mod logs;
mod notes;
mod shown;
mod text;

use splitbrain_base::lang::{Lang, StaticText};
use splitbrain_judge::session::Session;
use splitbrain_presentation::cluster::roles::{
    MessageClass, NodeRole, Quorum, RoleStyle, TermKind,
};
use splitbrain_presentation::events::lanes::{Clients, Holding};
use splitbrain_presentation::measures::Measure;
use splitbrain_presentation::naming::Naming;
use splitbrain_presentation::note_text::{NoteContext, NoteText};
use splitbrain_presentation::player::{ClusterInfo, Glyph, Hue, LocalizedText, MessageKind};
use splitbrain_presentation::protocol_view::ProtocolView;
use splitbrain_presentation::remark::{Remark, RemarkKind, Remarked};
use splitbrain_presentation::shown::{Shown, ShownMessage, Slots};
use splitbrain_presentation::text::notation::StatePart;
use splitbrain_presentation::topics::replication_scheme::ReplicationScheme;
use splitbrain_presentation::verdict::checks::SoFar;
use splitbrain_presentation::views::{ClientView, LogView, MeasureView};
use splitbrain_presentation::{localized, message_kinds};
use splitbrain_sim::protocol::{Configured, Goal, NodeId, Property, StateRows};
use splitbrain_sim::world_view::WorldView;

use crate::pbft::observer::has_too_many_byzantine;
use crate::pbft::{Finding, Message, Note, Pbft, Record, State, Timer};
use crate::replicated_log::view as shared;
use crate::view::roles::{BACKUP, CLIENT, PRIMARY};
use crate::view::{state, unchecked};

const VIEW_CHANGE: NodeRole = NodeRole::new(RoleStyle::Candidate, "View change", "视图变更");

message_kinds! {
    enum Kind {
        Request = MessageKind::new("Request", Hue::Ink, Glyph::Disc)
            .saying("A client’s signed request", "客户端签名的请求"),
        PrePrepare = MessageKind::new("PrePrepare", Hue::Blue, Glyph::Square)
            .saying("The primary assigns a sequence number to a request", "主节点为请求分配序号"),
        Prepare = MessageKind::new("Prepare", Hue::Orange, Glyph::Diamond)
            .saying("A backup tells everyone which request it accepted", "备份告知所有副本自己接受了哪个请求"),
        Commit = MessageKind::new("Commit", Hue::Green, Glyph::Triangle)
            .saying("The sender has seen a quorum accept the request", "发送者已看到 Quorum 接受该请求"),
        Reply = MessageKind::new("Reply", Hue::Ink, Glyph::Ring)
            .saying("One replica’s result", "某个副本的执行结果"),
        ViewChange = MessageKind::of_term("ViewChange", TermKind::View, Glyph::Ring)
            .saying(
                "A replica asks for a new primary, and proves what it has prepared",
                "副本请求更换主节点，并出示自己的准备证书",
            ),
        NewView = MessageKind::of_term("NewView", TermKind::View, Glyph::Square)
            .saying(
                "The new primary’s proposals, with the evidence for them",
                "新主节点的提议及其依据",
            ),
        Status = MessageKind::of_term("Status", TermKind::View, Glyph::Ring)
            .saying("A replica asks for the votes that it has missed", "副本请求重传自己错过的投票"),
    }
}

impl ProtocolView for Pbft {
    fn cluster(&self) -> ClusterInfo {
        let cluster = shared::cluster_with(
            self,
            self.clients,
            Kind::ALL.to_vec(),
            StaticText::new("replica", "副本"),
            crate::facts::pbft::cluster(Pbft::PARAMS),
        );
        ClusterInfo { has_byzantine_quorums: true, ..cluster }
    }

    fn message_kind(&self, message: &Message) -> u8 {
        let kind = match message {
            Message::Request(_) => Kind::Request,
            Message::PrePrepare(_) => Kind::PrePrepare,
            Message::Prepare(_) => Kind::Prepare,
            Message::Commit(_) => Kind::Commit,
            Message::Reply { .. } => Kind::Reply,
            Message::ViewChange(_) => Kind::ViewChange,
            Message::NewView(_) => Kind::NewView,
            Message::Status { .. } => Kind::Status,
        };
        kind as u8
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
        state::rows(self, part, lang, crate::facts::pbft::STATE_LABELS, timer_name)
    }

    fn message_class(&self, message: &Message) -> Option<MessageClass> {
        Some(match message {
            Message::Request(_) => MessageClass::Request,
            Message::PrePrepare(_) | Message::NewView(_) => MessageClass::Data,
            Message::Prepare(_) | Message::Commit(_) | Message::ViewChange(_) => MessageClass::Vote,
            Message::Reply { .. } | Message::Status { .. } => MessageClass::Reply,
        })
    }

    fn node_role(&self, _: NodeId, state: &State) -> Option<NodeRole> {
        let Some(replica) = state.replica() else { return Some(CLIENT) };
        let role = match replica.is_active() {
            true if replica.is_primary(self) => PRIMARY,
            true => BACKUP,
            false => VIEW_CHANGE,
        };
        Some(role.in_term(TermKind::View, replica.view()))
    }

    fn quorums(&self, _: &dyn WorldView<Pbft>) -> Vec<Quorum> {
        vec![Quorum { voters: self.replica_ids().collect(), size: self.quorum() }]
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
        let why = unchecked::of_log(property);
        let own = unchecked::without_evidence(property, so_far, why);
        unchecked::of_clients(property, so_far, seen.map(|seen| &seen.clients), own)
    }

    fn holding(&self, _: NodeId, state: Option<&State>, _: &Record) -> Option<Holding> {
        let replica = state?.replica()?;
        let view = replica.view();
        let leads = || localized!("primary of view {view}", "视图 {view} 的主节点");
        Some(shared::holding(view, replica.is_primary(self).then(leads)))
    }

    fn note(&self, note: &Note, context: &NoteContext<Self>) -> NoteText {
        notes::text(*note, context.from)
    }

    fn remark(&self, on: Remarked<Self>, naming: Naming) -> Option<Remark> {
        let Remarked::Finding(finding @ Finding::Committed(log)) = on else { return None };
        if self.rules.waits_for_commits {
            return Some(RemarkKind::Outcome.says(self.finding(finding, naming)));
        }

        // Without the commit phase, a replica executes what is only prepared.
        let (sequence, digest) = (log.length(), log.last()?);
        let text = localized!(
            "entry {sequence} ({digest}) is executed",
            "条目 {sequence}（{digest}）已执行"
        );
        Some(RemarkKind::Outcome.says(text).because(
            "One replica is prepared for it, and does not wait until a quorum is",
            "一个副本准备好之后就执行了它，没有等待法定人数个副本都准备好",
        ))
    }

    fn finding(&self, finding: &Finding, _: Naming) -> LocalizedText {
        text::finding(finding)
    }

    fn goal_text(&self, world: &dyn WorldView<Pbft>, goal: Goal, _: Naming) -> LocalizedText {
        let (f, q) = (self.tolerated(), self.quorum());
        match goal {
            Goal::Idle | Goal::Reached => shared::goal_text(goal),
            Goal::Possible => localized!(
                "a request is pending, and {q} honest replicas are reachable",
                "有请求尚未完成，{q} 个诚实副本可达"
            ),
            Goal::Impossible if has_too_many_byzantine(self, world) => localized!(
                "a request is pending, and there are more Byzantine replicas than f = {f}",
                "有请求尚未完成，而拜占庭副本多于 f = {f}"
            ),
            Goal::Impossible => localized!(
                "a request is pending, but its client can’t reach {q} connected, honest replicas",
                "有请求尚未完成，但客户端联系不到 {q} 个互相连通的诚实副本"
            ),
        }
    }

    fn measure_view(&self) -> &dyn MeasureView<Self> {
        self
    }

    fn client_view(&self) -> &dyn ClientView<Self> {
        self
    }

    fn log_view(&self) -> &dyn LogView<Self> {
        self
    }
}

impl ClientView for Pbft {
    fn clients(&self) -> Clients {
        Clients::Nodes
    }

    fn replication_scheme(&self) -> Option<ReplicationScheme> {
        Some(ReplicationScheme {
            name: StaticText::same("PBFT"),
            order: StaticText::new("two rounds of votes, all to all", "两轮全员互相投票"),
        })
    }

    fn session<'a>(&self, state: &'a State) -> Option<&'a Session> {
        state.client().map(|client| &client.workload.session)
    }
}

impl MeasureView for Pbft {
    fn measures(&self) -> Vec<Measure> {
        vec![Measure::Leader, Measure::Leaderless, Measure::Excess]
    }

    fn byzantine_max(&self) -> Option<u16> {
        Some(self.tolerated())
    }
}

/// The name of a timer in Chinese.
fn timer_name(timer: &Timer) -> String {
    match timer {
        Timer::Retry => String::from("重试"),
        Timer::ViewChange => String::from("视图变更"),
    }
}
