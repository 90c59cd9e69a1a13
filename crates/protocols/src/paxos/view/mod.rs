//! Paxos on the page: where its nodes stand, how they look, and every word in both languages.

pub(crate) mod events;
mod notes;
pub mod requests;
mod roles;
mod shown;
pub mod text;

use splitbrain_base::lang::{Lang, StaticText};
use splitbrain_base::{localized, text};
use splitbrain_presentation::clients::history::{Edn, Operation};
use splitbrain_presentation::cluster::roles::{MessageClass, NodeRole, Quorum};
use splitbrain_presentation::message_kinds;
use splitbrain_presentation::naming::Naming;
use splitbrain_presentation::note_text::{NoteContext, NoteText};
use splitbrain_presentation::player::{
    ClusterInfo, ClusterNode, Glyph, Hue, LocalizedText, MessageKind,
};
use splitbrain_presentation::protocol_view::ProtocolView;
use splitbrain_presentation::remark::{Remark, RemarkKind, Remarked};
use splitbrain_presentation::shown::{Observed, Shown, ShownMark, ShownMessage, Slots};
use splitbrain_presentation::text::notation::StatePart;
use splitbrain_presentation::verdict::checks::SoFar;
use splitbrain_presentation::views::ClientView;
use splitbrain_sim::protocol::{Configured, Goal, NodeId, Property, Protocol, StateRows};
use splitbrain_sim::request_text::RequestText;
use splitbrain_sim::world_view::WorldView;

use crate::paxos::observer::INTEGRITY;
use crate::paxos::view::text as words;
use crate::paxos::{
    Finding, Message, Note, Paxos, Proposal, Record, Role, State, Timer, best_reach,
};
use crate::view::{state, unchecked};

message_kinds! {
    enum Kind {
        Prepare = MessageKind::new("Prepare", Hue::Blue, Glyph::Disc)
            .saying("Phase 1a: asks acceptors to promise this ballot", "阶段 1a：请接受者承诺这个提案编号"),
        Promise = MessageKind::new("Promise", Hue::Sky, Glyph::Ring)
            .saying(
                "Phase 1b: promises to reject lower ballots, and reports the last accepted proposal",
                "阶段 1b：承诺拒绝更低的编号，并报告最近接受的提案",
            ),
        Accept = MessageKind::new("Accept", Hue::Pink, Glyph::Square)
            .saying("Phase 2a: asks acceptors to accept this value", "阶段 2a：请接受者接受这个值"),
        Accepted = MessageKind::new("Accepted", Hue::Green, Glyph::Diamond)
            .saying("Phase 2b: the acceptor accepted the value", "阶段 2b：接受者已接受这个值"),
        Reject = MessageKind::new("Reject", Hue::Orange, Glyph::Triangle)
            .saying("The acceptor already promised a higher ballot", "接受者已承诺更高的编号"),
        Learned = MessageKind::new("Learned", Hue::Ink, Glyph::Disc)
            .saying("Announces the chosen value", "通告选定的值"),
        Alive = MessageKind::new("Alive", Hue::Ink, Glyph::Ring)
            .background()
            .saying("The distinguished proposer’s heartbeat", "主提议者的心跳"),
        Forward = MessageKind::new("Forward", Hue::Ink, Glyph::Square)
            .saying("Forwards a request to the distinguished proposer", "把请求转发给主提议者"),
    }
}

impl ProtocolView for Paxos {
    fn cluster(&self) -> ClusterInfo {
        let ids = (0..self.nodes()).map(NodeId);
        // The kinds from `Alive` on exist only with a distinguished proposer.
        let kinds = if self.distinguished { Kind::ALL.len() } else { Kind::Alive as usize };
        ClusterInfo {
            nodes: ids.map(|id| self.cast_node(id)).collect(),
            links: self.talking_pairs(),
            message_kinds: Kind::ALL[..kinds].to_vec(),
            askable: self.proposer_ids().collect(),
            requests: requests::forms(),
            ..crate::facts::paxos::cluster(Paxos::PARAMS)
        }
    }

    fn message_kind(&self, message: &Message) -> u8 {
        let kind = match message {
            Message::Prepare(_) => Kind::Prepare,
            Message::Promise(..) => Kind::Promise,
            Message::Accept(_) => Kind::Accept,
            Message::Accepted(_) => Kind::Accepted,
            Message::Reject { .. } => Kind::Reject,
            Message::Learned(_) => Kind::Learned,
            Message::Alive => Kind::Alive,
            Message::Forward(_) => Kind::Forward,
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

    fn quorums(&self, _: &dyn WorldView<Paxos>) -> Vec<Quorum> {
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
        let why = match property {
            INTEGRITY => StaticText::new("no node has learned a value yet", "尚无节点得知任何值"),
            _ => StaticText::new("no value is chosen yet", "尚未选定任何值"),
        };
        unchecked::without_evidence(property, so_far, why)
    }

    fn note(&self, note: &Note, context: &NoteContext<Self>) -> NoteText {
        notes::text(self, note, context)
    }

    fn outcome_text(&self, observed: &Observed<Self>) -> Option<LocalizedText> {
        observed.findings.iter().find_map(|finding| {
            let Finding::Chosen(Proposal { value, .. }) = finding else { return None };
            Some(localized!("“{value}” is chosen", "“{value}” 被选定"))
        })
    }

    fn remark(&self, on: Remarked<Self>, naming: Naming) -> Option<Remark> {
        Some(match on {
            Remarked::Finding(Finding::Chosen(Proposal { ballot, value })) => Remark {
                why: localized!(
                    "A quorum of acceptors accepted it in ballot {ballot}",
                    "达到法定人数的接受者以编号 {ballot} 接受了它"
                ),
                ..RemarkKind::Outcome.says(localized!("“{value}” is chosen", "“{value}” 被选定"))
            },
            Remarked::Finding(duel @ Finding::Duel(..)) => {
                RemarkKind::Loss.says(self.finding(duel, naming))
            }
            Remarked::Finding(_) => return None,
            Remarked::Response(value) => RemarkKind::Answer.says(localized!(
                "tells its client that “{value}” is chosen",
                "告知客户端 “{value}” 已被选定"
            )),
        })
    }

    fn finding(&self, finding: &Finding, _: Naming) -> LocalizedText {
        let zh = match finding {
            Finding::Chosen(Proposal { ballot, value }) => {
                return localized!(
                    "“{value}” is chosen in ballot {ballot}",
                    "“{value}” 以编号 {ballot} 被选定"
                );
            }
            // Acceptors may hold the second one only.
            Finding::TwoChosen { first, second } => {
                return localized!(
                    "two values are chosen, first “{first}” and now “{second}”",
                    "选定了两个值，先是 “{first}”，现在是 “{second}”"
                );
            }
            Finding::NoLongerAlone { first, second } => {
                format!("选定的值从 “{first}” 变成了 “{second}”")
            }
            Finding::NeverAsked(value) => format!("选定了 “{value}”，但没有客户端提出过这个值"),
            Finding::Forgotten { value, holders, needed } => {
                format!(
                    "“{value}” 已被选定，但保存它的接受者只剩 {holders} 个，法定人数是 {needed}"
                )
            }
            Finding::Learned { who, value } => format!("{who} 得知 “{value}”"),
            Finding::LearnedUnchosen { who, value } => {
                format!("{who} 得知 “{value}”，但它并未被选定")
            }
            Finding::LearnedTwo { who, first, second } => {
                format!("{who} 先得知 “{first}”，后又得知 “{second}”")
            }
            Finding::Duel(one, other) => format!("{one} 和 {other} 的提案不断互相抢占"),
        };
        LocalizedText { en: finding.to_string(), zh }
    }

    fn goal_text(&self, world: &dyn WorldView<Paxos>, goal: Goal, _: Naming) -> LocalizedText {
        match goal {
            Goal::Idle => LocalizedText::new("no requests yet", "尚无请求"),
            Goal::Reached => LocalizedText::new("a value is chosen", "已选定一个值"),
            Goal::Possible => LocalizedText::new(
                "a majority is up and connected, but no value is chosen",
                "多数派在线且互通，但尚未选定任何值",
            ),
            Goal::Impossible => match best_reach(self, world) {
                Some(reach) => {
                    let majority = self.majority();
                    localized!(
                        "no value is chosen, because a proposer needs {majority} acceptors and \
                         can reach {reach}",
                        "没有值被选定：提议者需要 {majority} 个接受者，能联系上的却是 {reach} 个"
                    )
                }
                None => LocalizedText::new(
                    "no value is chosen, and no running proposer has a pending request",
                    "尚未选定任何值，运行中的提议者也都没有待处理的请求",
                ),
            },
        }
    }

    fn client_view(&self) -> &dyn ClientView<Self> {
        self
    }
}

impl ClientView for Paxos {
    /// What was chosen is the answer, whoever proposed it.
    fn operation(&self, request: &RequestText) -> Operation {
        Operation { f: "propose", value: Edn::text(request) }
    }
}

impl Paxos {
    fn cast_node(&self, id: NodeId) -> ClusterNode {
        let (role, hue) = match self.role(id) {
            Role::Proposer => (words::PROPOSER, Hue::Green),
            Role::Acceptor => (words::ACCEPTOR, Hue::Blue),
            Role::Learner => (words::LEARNER, Hue::Orange),
        };
        ClusterNode::new(id, self.name(id), role, hue)
    }

    /// The pairs that ever talk.
    fn talking_pairs(&self) -> Vec<(NodeId, NodeId)> {
        let to = |node: NodeId, others: Vec<NodeId>| others.into_iter().map(move |o| (node, o));
        let proposers: Vec<NodeId> = self.proposer_ids().collect();
        let acceptors: Vec<NodeId> = self.acceptor_ids().collect();
        let learners: Vec<NodeId> = self.learner_ids().collect();
        let mut pairs: Vec<(NodeId, NodeId)> =
            proposers.iter().flat_map(|p| to(*p, acceptors.clone())).collect();
        pairs.extend(acceptors.iter().flat_map(|a| to(*a, learners.clone())));
        pairs.extend(proposers.array_windows().map(|&[a, b]| (a, b)));
        pairs
    }
}

/// The name of a timer in Chinese.
fn timer_name(timer: &Timer) -> String {
    match timer {
        Timer::Retry => String::from("重试"),
        Timer::Heartbeat => String::from("心跳"),
        Timer::Suspect => String::from("故障检测"),
    }
}
