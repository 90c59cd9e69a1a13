//! Paxos Commit on the page: where its nodes stand, how they look, and what they say.

pub(crate) mod events;
mod roles;
mod shown;
pub mod text;

use splitbrain_base::lang::{Lang, StaticText};
use splitbrain_presentation::cluster::roles::{MessageClass, NodeRole, Quorum};
use splitbrain_presentation::events::lanes::Clients;
use splitbrain_presentation::events::lanes::requests::{Reaction, RequestStep};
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
use splitbrain_presentation::topics::costs::{Attribution, Block, Lock, Written};
use splitbrain_presentation::verdict::checks::SoFar;
use splitbrain_presentation::views::{ClientView, CostView};
use splitbrain_sim::protocol::{Configured, Goal, NodeId, Property, Protocol, StateRows};
use splitbrain_sim::world_view::WorldView;

use crate::atomic_commit::paxos_commit::view::text as words;
use crate::atomic_commit::paxos_commit::{Message, PaxosCommit, State, Timer, blocked};
use crate::atomic_commit::shared::log::Log;
use crate::atomic_commit::shared::view::notes::{LOCKING, NOT_ALONE, Rules};
use crate::atomic_commit::shared::view::{client_history as clients, requests, text as shared};
use crate::atomic_commit::shared::{
    Answer, CommitProtocol, Finding, Note, Outcome, Vote, view as bank,
};

message_kinds! {
    enum Kind {
        Prepare = MessageKind::new("Prepare", Hue::Blue, Glyph::Disc)
            .saying("Asks the participant to vote", "请求参与者投票"),
        Prepared = MessageKind::new("Prepared", Hue::Green, Glyph::Ring)
            .saying("A yes vote, sent to the acceptors", "赞成票，发给接受者"),
        Aborted = MessageKind::new("Aborted", Hue::Orange, Glyph::Triangle)
            .saying("A no vote, sent to the acceptors", "反对票，发给接受者"),
        Accepted = MessageKind::new("Accepted", Hue::Sky, Glyph::Ring)
            .saying(
                "The acceptor has stored the votes (phase 2b)",
                "接受者已保存投票（阶段 2b）",
            ),
        Commit = MessageKind::new("Commit", Hue::Green, Glyph::Square)
            .saying("The decision: apply the transaction", "决定：提交事务"),
        Abort = MessageKind::new("Abort", Hue::Orange, Glyph::Square)
            .saying("The decision: roll the transaction back", "决定：回滚事务"),
        Inquire = MessageKind::new("Inquire", Hue::Pink, Glyph::Diamond)
            .saying("Asks for the outcome", "询问事务结果"),
        NewBallot = MessageKind::new("NewBallot", Hue::Blue, Glyph::Diamond)
            .saying(
                "Asks the acceptors to promise a ballot (phase 1a)",
                "请求接受者承诺一个提案编号（阶段 1a）",
            ),
        Promise = MessageKind::new("Promise", Hue::Sky, Glyph::Diamond)
            .saying(
                "Promises to reject lower ballots, and reports accepted votes (phase 1b)",
                "承诺拒绝更低的编号，并报告已接受的投票（阶段 1b）",
            ),
        Accept = MessageKind::new("Accept", Hue::Pink, Glyph::Disc)
            .saying(
                "Asks the acceptors to accept these votes (phase 2a)",
                "请求接受者接受这些投票（阶段 2a）",
            ),
        Reject = MessageKind::new("Reject", Hue::Orange, Glyph::Diamond)
            .saying("The acceptor has promised a higher ballot", "接受者已承诺更高的编号"),
    }
}

impl ProtocolView for PaxosCommit {
    fn cluster(&self) -> ClusterInfo {
        let ids = (0..self.nodes()).map(NodeId);
        ClusterInfo {
            nodes: ids.map(|id| cast_node(self, id)).collect(),
            links: links(self),
            message_kinds: Kind::ALL.to_vec(),
            properties: shared::PROPERTIES.to_vec(),
            askable: self.roles.coordinator_ids().collect(),
            requests: requests::forms(self.roles),
            state_labels: shared::STATE_LABELS,
            ..crate::facts::paxoscommit::cluster(PaxosCommit::PARAMS)
        }
    }

    fn message_kind(&self, message: &Message) -> u8 {
        let kind = match message {
            Message::Prepare(_) => Kind::Prepare,
            Message::Vote(_, Vote::Yes | Vote::ReadOnly) => Kind::Prepared,
            Message::Vote(_, Vote::No) => Kind::Aborted,
            Message::Accepted(..) => Kind::Accepted,
            Message::Decision(_, Outcome::Commit) => Kind::Commit,
            Message::Decision(_, Outcome::Abort) => Kind::Abort,
            Message::Inquire(_) => Kind::Inquire,
            Message::NewBallot(..) => Kind::NewBallot,
            Message::Promise(..) => Kind::Promise,
            Message::Accept(..) => Kind::Accept,
            Message::Reject(..) => Kind::Reject,
        };
        kind as u8
    }

    fn slots(&self, me: NodeId, requests: &[&Self::Request]) -> Slots {
        shown::slots(self, me, requests)
    }

    fn show_node(&self, me: NodeId, state: Option<&State>, disk: &Log) -> Shown {
        shown::node(self, me, state, disk)
    }

    fn show_marks(&self, observed: &Observed<Self>) -> Vec<ShownMark> {
        shown::marks(self, observed)
    }

    fn show_message(&self, message: &Message, naming: Naming) -> ShownMessage {
        shown::message(message, naming)
    }

    fn rows(&self, part: StatePart<Self>, lang: Lang) -> StateRows {
        bank::state::rows(self, part, lang, timer_name)
    }

    fn message_class(&self, message: &Message) -> Option<MessageClass> {
        Some(roles::class(message))
    }

    fn node_role(&self, me: NodeId, state: &State) -> Option<NodeRole> {
        Some(roles::role(self, me, state))
    }

    fn quorums(&self, _: &dyn WorldView<PaxosCommit>) -> Vec<Quorum> {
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
        bank::why_unchecked(property, so_far)
    }

    fn note(&self, note: &Note, context: &NoteContext<Self>) -> NoteText {
        let rules = Rules {
            locking: LOCKING,
            doubt: Some(NOT_ALONE),
            restart: Some(NOT_ALONE),
            missing_votes: None,
        };
        bank::notes::text(note, &rules, context.naming, context.from)
    }

    fn outcome_text(&self, observed: &Observed<Self>) -> Option<LocalizedText> {
        bank::outcomes::decisions(self, observed, observed.naming)
    }

    fn remark(&self, on: Remarked<Self>, naming: Naming) -> Option<Remark> {
        bank::remarks::remark(bank::Variant::PaxosCommit, on, naming)
    }

    fn finding(&self, finding: &Finding, naming: Naming) -> LocalizedText {
        shared::finding(finding, naming)
    }

    fn goal_text(
        &self,
        world: &dyn WorldView<PaxosCommit>,
        goal: Goal,
        naming: Naming,
    ) -> LocalizedText {
        bank::progress_text(self, world, goal, &blocked(self, world), naming)
    }

    fn cost_view(&self) -> &dyn CostView<Self> {
        self
    }

    fn client_view(&self) -> &dyn ClientView<Self> {
        self
    }
}

impl CostView for PaxosCommit {
    fn work(&self, of: Attribution<PaxosCommit>) -> Option<String> {
        bank::work(of, Message::id)
    }

    fn written(&self, before: &Log, after: &Log, naming: Naming) -> Option<Written> {
        bank::written(before, after, naming)
    }

    fn message_text(&self, message: &Message, naming: Naming, lang: Lang) -> Option<String> {
        Some(match message {
            _ if naming == Naming::ForPrograms => {
                message.label(Some(&bank::labels::exported(message.id()))).to_string()
            }
            Message::Prepare(it) => bank::shown::prepare_in_words(it, naming, lang),
            _ => shown::message(message, naming).label(Lang::En),
        })
    }

    fn response_text(&self, answer: &Answer, naming: Naming) -> String {
        bank::response_text(answer, naming)
    }

    fn locks(&self, me: NodeId, state: Option<&State>, disk: &Log) -> Vec<Lock> {
        if self.is_own_acceptor(me) {
            return Vec::new();
        }
        bank::locks(self, me, state, disk)
    }

    fn blocked(&self, world: &dyn WorldView<PaxosCommit>) -> Vec<Block> {
        bank::blocks(blocked(self, world), |_| LocalizedText {
            en: String::from("a quorum of acceptors"),
            zh: String::from("多数派接受者"),
        })
    }
}

impl ClientView for PaxosCommit {
    fn clients(&self) -> Clients {
        Clients::Transactors
    }

    fn request_steps(&self, of: &Reaction<PaxosCommit>) -> Vec<RequestStep> {
        clients::request_steps(self, of)
    }
}

/// A transaction's coordinator is its first acceptor.
fn cast_node(config: &PaxosCommit, id: NodeId) -> ClusterNode {
    let roles = config.roles();
    if !config.is_own_acceptor(id) {
        return bank::cast_node(roles, id);
    }
    ClusterNode::new(id, config.name(id), words::ACCEPTOR, Hue::Sky)
}

/// Acceptors talk with everybody, participants with acceptors only.
fn links(config: &PaxosCommit) -> Vec<(NodeId, NodeId)> {
    let count = config.nodes();
    let pairs = (0..count).flat_map(|one| (one + 1..count).map(move |other| (one, other)));
    let is_participant =
        |node: u16| !config.roles.is_coordinator(NodeId(node)) && node < config.roles.count();
    let talk = |(one, other): &(u16, u16)| {
        let is_coordinator = |node: u16| config.roles.is_coordinator(NodeId(node));
        let alike = |is: &dyn Fn(u16) -> bool| is(*one) && is(*other);
        !(alike(&is_coordinator) || alike(&is_participant))
    };
    pairs.filter(talk).map(|(one, other)| (NodeId(one), NodeId(other))).collect()
}

/// The name of a timer in Chinese.
fn timer_name(timer: &Timer) -> String {
    match timer {
        Timer::Votes(id) => format!("等待投票 {id}"),
        Timer::Lock(id) => format!("等锁 {id}"),
        Timer::Doubt(id) => format!("等待决定 {id}"),
        Timer::Ballot(id) => format!("新提案编号 {id}"),
    }
}
