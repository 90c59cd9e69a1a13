//! Two-phase commit on the page: where its nodes stand, how they look, and what they say.

mod roles;
mod shown;
pub mod text;

use splitbrain_base::lang::{Lang, StaticText};
use splitbrain_presentation::cluster::roles::{MessageClass, NodeRole};
use splitbrain_presentation::events::lanes::Clients;
use splitbrain_presentation::events::lanes::requests::{Reaction, RequestStep};
use splitbrain_presentation::message_kinds;
use splitbrain_presentation::naming::Naming;
use splitbrain_presentation::note_text::{NoteContext, NoteText};
use splitbrain_presentation::player::{ClusterInfo, Glyph, Hue, LocalizedText, MessageKind};
use splitbrain_presentation::protocol_view::ProtocolView;
use splitbrain_presentation::refusal::Rule;
use splitbrain_presentation::remark::{Remark, Remarked};
use splitbrain_presentation::shown::{Observed, Shown, ShownMark, ShownMessage, Slots};
use splitbrain_presentation::text::notation::StatePart;
use splitbrain_presentation::topics::costs::{Attribution, Block, Lock, Written};
use splitbrain_presentation::verdict::checks::SoFar;
use splitbrain_presentation::views::{ClientView, CostView};
use splitbrain_sim::protocol::{Configured, Goal, NodeId, Property, Protocol, StateRows};
use splitbrain_sim::world_view::WorldView;

use crate::atomic_commit::shared::log::Log;
use crate::atomic_commit::shared::view::notes::{NOT_ALONE, Rules, UNANIMITY};
use crate::atomic_commit::shared::view::{client_history as clients, requests, text as shared};
use crate::atomic_commit::shared::{Answer, Finding, Note, Outcome, Vote, view as bank};
use crate::atomic_commit::two_phase::{Message, State, Timer, TwoPhase, blocked};

message_kinds! {
    enum Kind {
        Prepare = MessageKind::new("Prepare", Hue::Blue, Glyph::Disc)
            .saying("Asks the participant to vote", "请求参与者投票"),
        Yes = MessageKind::new("Yes", Hue::Green, Glyph::Ring)
            .saying(
                "The participant is prepared and awaits the decision",
                "参与者已准备，等待决定",
            ),
        No = MessageKind::new("No", Hue::Orange, Glyph::Triangle)
            .saying(
                "The participant can’t commit, so the transaction aborts",
                "参与者无法提交，事务将中止",
            ),
        ReadOnly = MessageKind::new("ReadOnly", Hue::Sky, Glyph::Ring)
            .saying(
                "The participant has no writes and skips phase two",
                "参与者没有写入，跳过第二阶段",
            ),
        Commit = MessageKind::new("Commit", Hue::Green, Glyph::Square)
            .saying("The decision: apply the transaction", "决定：提交事务"),
        Abort = MessageKind::new("Abort", Hue::Orange, Glyph::Square)
            .saying("The decision: roll the transaction back", "决定：回滚事务"),
        Ack = MessageKind::new("Ack", Hue::Ink, Glyph::Ring)
            .saying("Acknowledges the decision", "确认收到决定"),
        Inquire = MessageKind::new("Inquire", Hue::Pink, Glyph::Diamond)
            .saying("Asks for the outcome", "询问事务结果"),
        Unsure = MessageKind::new("Unsure", Hue::Ink, Glyph::Triangle)
            .saying("The sender is in doubt too", "发送方也处于结果未知状态"),
    }
}

impl ProtocolView for TwoPhase {
    fn cluster(&self) -> ClusterInfo {
        let ids = (0..self.nodes()).map(NodeId);
        ClusterInfo {
            nodes: ids.map(|id| bank::cast_node(self.roles, id)).collect(),
            links: self.talking_pairs(),
            message_kinds: Kind::ALL.to_vec(),
            properties: shared::PROPERTIES.to_vec(),
            askable: self.roles.coordinator_ids().collect(),
            requests: requests::forms(self.roles),
            state_labels: shared::STATE_LABELS,
            ..crate::facts::commit::cluster(TwoPhase::PARAMS)
        }
    }

    fn message_kind(&self, message: &Message) -> u8 {
        let kind = match message {
            Message::Prepare(_) => Kind::Prepare,
            Message::Vote(_, Vote::Yes) => Kind::Yes,
            Message::Vote(_, Vote::No) => Kind::No,
            Message::Vote(_, Vote::ReadOnly) => Kind::ReadOnly,
            Message::Decision(_, Outcome::Commit) => Kind::Commit,
            Message::Decision(_, Outcome::Abort) => Kind::Abort,
            Message::Ack(_) => Kind::Ack,
            Message::Inquire(_) => Kind::Inquire,
            Message::Unsure(_) => Kind::Unsure,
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

    fn node_role(&self, _: NodeId, state: &State) -> Option<NodeRole> {
        Some(roles::role(state))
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
            locking: Rule::switch("strict", "early"),
            doubt: Some(Rule::switch("alone", "abort")),
            restart: Some(NOT_ALONE),
            missing_votes: self.all_must_vote_yes.then_some(UNANIMITY),
        };
        bank::notes::text(note, &rules, context.naming, context.from)
    }

    fn outcome_text(&self, observed: &Observed<Self>) -> Option<LocalizedText> {
        bank::outcomes::decisions(self, observed, observed.naming)
    }

    fn remark(&self, on: Remarked<Self>, naming: Naming) -> Option<Remark> {
        bank::remarks::remark(self.variant(), on, naming)
    }

    fn finding(&self, finding: &Finding, naming: Naming) -> LocalizedText {
        shared::finding(finding, naming)
    }

    fn goal_text(
        &self,
        world: &dyn WorldView<TwoPhase>,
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

impl CostView for TwoPhase {
    fn work(&self, of: Attribution<TwoPhase>) -> Option<String> {
        bank::work(of, Message::id)
    }

    fn written(&self, before: &Log, after: &Log, naming: Naming) -> Option<Written> {
        bank::written(before, after, naming)
    }

    fn message_text(&self, message: &Message, naming: Naming, lang: Lang) -> Option<String> {
        Some(match message {
            _ if naming == Naming::ForPrograms => {
                message.label(Some(&bank::labels::exported(message.id())))
            }
            Message::Prepare(it) => bank::shown::prepare_in_words(it, naming, lang),
            _ => shown::message(message, naming).label(Lang::En),
        })
    }

    fn response_text(&self, answer: &Answer, naming: Naming) -> String {
        bank::response_text(answer, naming)
    }

    fn locks(&self, me: NodeId, state: Option<&State>, disk: &Log) -> Vec<Lock> {
        bank::locks(self, me, state, disk)
    }

    fn blocked(&self, world: &dyn WorldView<TwoPhase>) -> Vec<Block> {
        bank::blocks(blocked(self, world), |one| {
            let coordinator = self.roles.who(NodeId(one.id.coordinator)).to_string();
            LocalizedText { en: coordinator.clone(), zh: coordinator }
        })
    }

    fn awaited(&self, world: &dyn WorldView<TwoPhase>) -> Vec<(NodeId, NodeId)> {
        blocked(self, world).iter().map(|one| (one.node, NodeId(one.id.coordinator))).collect()
    }
}

impl ClientView for TwoPhase {
    fn clients(&self) -> Clients {
        Clients::Transactors
    }

    fn request_steps(&self, of: &Reaction<TwoPhase>) -> Vec<RequestStep> {
        clients::request_steps(self, of)
    }
}

impl TwoPhase {
    fn variant(&self) -> bank::Variant {
        bank::Variant::TwoPhase { forces_decision: self.forces_decision }
    }

    /// The pairs that ever talk.
    fn talking_pairs(&self) -> Vec<(NodeId, NodeId)> {
        let participants: Vec<NodeId> = self.roles.participant_ids().collect();
        let mut pairs = Vec::new();
        for coordinator in self.roles.coordinator_ids() {
            pairs.extend(participants.iter().map(|participant| (coordinator, *participant)));
        }
        if self.cooperative {
            for (index, one) in participants.iter().enumerate() {
                pairs.extend(participants[index + 1..].iter().map(|other| (*one, *other)));
            }
        }
        pairs
    }
}

/// The name of a timer in Chinese.
fn timer_name(timer: &Timer) -> String {
    match timer {
        Timer::Votes(id) => format!("等待投票 {id}"),
        Timer::Lock(id) => format!("等锁 {id}"),
        Timer::Doubt(id) => format!("等待决定 {id}"),
        Timer::Acks(id) => format!("等待确认 {id}"),
    }
}
