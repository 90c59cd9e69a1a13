//! Three-phase commit on the page: where its nodes stand, how they look, and what they say.

pub(crate) mod events;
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
use crate::atomic_commit::shared::view::notes::{LOCKING, Rules, UNANIMITY};
use crate::atomic_commit::shared::view::{client_history as clients, requests, text as shared};
use crate::atomic_commit::shared::{Answer, Finding, Note, Outcome, Vote, view as bank};
use crate::atomic_commit::three_phase::{Message, State, ThreePhase, Timer, blocked};

message_kinds! {
    enum Kind {
        Prepare = MessageKind::new("Prepare", Hue::Blue, Glyph::Disc)
            .saying("Asks the participant to vote", "请求参与者投票"),
        Yes = MessageKind::new("Yes", Hue::Green, Glyph::Ring)
            .saying("The participant is prepared and waits", "参与者已准备，等待后续消息"),
        No = MessageKind::new("No", Hue::Orange, Glyph::Triangle)
            .saying(
                "The participant can’t commit, so the transaction aborts",
                "参与者无法提交，事务将中止",
            ),
        Precommit = MessageKind::new("Precommit", Hue::Sky, Glyph::Disc)
            .saying("The vote was unanimous: get ready to commit", "已全票赞成：进入预提交状态"),
        Retreat = MessageKind::new("Retreat", Hue::Orange, Glyph::Disc)
            .saying("Go back to prepared, ahead of an abort", "退回已准备状态，随后中止"),
        Ack = MessageKind::new("Ack", Hue::Ink, Glyph::Ring).saying(
            "Acknowledges the change of state",
            "确认状态已改变",
        ),
        Commit = MessageKind::new("Commit", Hue::Green, Glyph::Square)
            .saying("The decision: apply the transaction", "决定：提交事务"),
        Abort = MessageKind::new("Abort", Hue::Orange, Glyph::Square)
            .saying("The decision: roll the transaction back", "决定：回滚事务"),
        Poll = MessageKind::new("Poll", Hue::Pink, Glyph::Disc)
            .saying(
                "Checks whether a lower-numbered participant is up",
                "探测编号更小的参与者是否在线",
            ),
        Here = MessageKind::new("Here", Hue::Pink, Glyph::Ring).saying(
            "The participant is up",
            "参与者在线",
        ),
        Inquire = MessageKind::new("Inquire", Hue::Pink, Glyph::Diamond)
            .saying("Asks for the outcome", "询问事务结果"),
        Unsure = MessageKind::new("Unsure", Hue::Ink, Glyph::Triangle)
            .saying("The sender has restarted and is in doubt too", "发送方重启过，同样结果未知"),
    }
}

impl ProtocolView for ThreePhase {
    fn cluster(&self) -> ClusterInfo {
        let ids = (0..self.nodes()).map(NodeId);
        ClusterInfo {
            nodes: ids.map(|id| bank::cast_node(self.roles, id)).collect(),
            links: bank::all_pairs(self.roles),
            message_kinds: Kind::ALL.to_vec(),
            properties: shared::PROPERTIES.to_vec(),
            askable: self.roles.coordinator_ids().collect(),
            requests: requests::forms(self.roles),
            state_labels: shared::STATE_LABELS,
            ..crate::facts::threephase::cluster(ThreePhase::PARAMS)
        }
    }

    fn message_kind(&self, message: &Message) -> u8 {
        let kind = match message {
            Message::Prepare(_) => Kind::Prepare,
            Message::Vote(_, Vote::Yes | Vote::ReadOnly) => Kind::Yes,
            Message::Vote(_, Vote::No) => Kind::No,
            Message::Precommit(_) => Kind::Precommit,
            Message::Retreat(_) => Kind::Retreat,
            Message::Ack(_) => Kind::Ack,
            Message::Decision(_, Outcome::Commit) => Kind::Commit,
            Message::Decision(_, Outcome::Abort) => Kind::Abort,
            Message::Poll(_) => Kind::Poll,
            Message::Here(_) => Kind::Here,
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
            locking: LOCKING,
            // Only a node that has restarted asks. That may be the coordinator, with no vote.
            doubt: None,
            restart: self.asks.then_some(Rule::switch("recover", "alone")),
            missing_votes: self.all_must_vote_yes.then_some(UNANIMITY),
        };
        bank::notes::text(note, &rules, context.naming, context.from)
    }

    fn outcome_text(&self, observed: &Observed<Self>) -> Option<LocalizedText> {
        bank::outcomes::decisions(self, observed, observed.naming)
    }

    fn remark(&self, on: Remarked<Self>, naming: Naming) -> Option<Remark> {
        bank::remarks::remark(bank::Variant::ThreePhase, on, naming)
    }

    fn finding(&self, finding: &Finding, naming: Naming) -> LocalizedText {
        shared::finding(finding, naming)
    }

    fn goal_text(
        &self,
        world: &dyn WorldView<ThreePhase>,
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

impl CostView for ThreePhase {
    fn work(&self, of: Attribution<ThreePhase>) -> Option<String> {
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

    fn blocked(&self, world: &dyn WorldView<ThreePhase>) -> Vec<Block> {
        bank::blocks(blocked(self, world), |_| LocalizedText {
            en: String::from("a node that knows the outcome"),
            zh: String::from("知道结果的节点"),
        })
    }
}

impl ClientView for ThreePhase {
    fn clients(&self) -> Clients {
        Clients::Transactors
    }

    fn request_steps(&self, of: &Reaction<ThreePhase>) -> Vec<RequestStep> {
        clients::request_steps(self, of)
    }
}

/// The name of a timer in Chinese.
fn timer_name(timer: &Timer) -> String {
    match timer {
        Timer::Votes(id) => format!("等待投票 {id}"),
        Timer::Lock(id) => format!("等锁 {id}"),
        Timer::Doubt(id) => format!("等待决定 {id}"),
        Timer::Acks(id) => format!("等待确认 {id}"),
        Timer::Silence(id) => format!("等待协调者 {id}"),
        Timer::Poll(id) => format!("询问 {id}"),
    }
}
