//! SWIM on the page: its nodes and messages, and what each node believes about the others.

pub(crate) mod events;
mod measures;
mod notes;
mod remarks;
mod shown;
mod text;

use splitbrain_base::lang::{Lang, StaticText};
use splitbrain_presentation::cluster::membership::{Belief, Health};
use splitbrain_presentation::cluster::roles::{MessageClass, NodeRole};
use splitbrain_presentation::message_kinds;
use splitbrain_presentation::naming::Naming;
use splitbrain_presentation::note_text::{NoteContext, NoteText};
use splitbrain_presentation::player::{
    ClusterInfo, ClusterNode, Glyph, Hue, LocalizedText, MessageKind,
};
use splitbrain_presentation::protocol_view::ProtocolView;
use splitbrain_presentation::remark::{Remark, Remarked};
use splitbrain_presentation::request_form::{RequestForm, Requester};
use splitbrain_presentation::shown::{Observed, Shown, ShownMark, ShownMessage, Slots};
use splitbrain_presentation::text::notation::StatePart;
use splitbrain_presentation::verdict::checks::{SoFar, unless};
use splitbrain_presentation::views::{MeasureView, MembershipView};
use splitbrain_sim::protocol::{Configured, Goal, NodeId, Property, StateRows};
use splitbrain_sim::world_view::WorldView;

use crate::swim::{
    ACCURATE, Body, Entry, Finding, Message, Name, Note, Observer, State, Status, Swim, Timer,
};
use crate::view::links::pairs;
use crate::view::roles::MEMBER;
use crate::view::state;

message_kinds! {
    enum Kind {
        Ping = MessageKind::new("Ping", Hue::Ink, Glyph::Disc)
            .saying("A probe: is the receiver alive?", "探测：接收方是否存活？")
            .background(),
        Ack = MessageKind::new("Ack", Hue::Ink, Glyph::Ring)
            .saying("The reply to a ping", "对 Ping 的响应")
            .background(),
        Gossip = MessageKind::new("Gossip", Hue::Orange, Glyph::Square)
            .saying("A ping or ack with piggybacked updates", "捎带了成员状态更新的 Ping 或 Ack"),
        PingReq = MessageKind::new("PingReq", Hue::Blue, Glyph::Diamond)
            .saying("Asks a relay to ping the target", "请中继节点代为探测目标"),
        Nack = MessageKind::new("Nack", Hue::Pink, Glyph::Ring)
            .saying("The relay got no ack from the target either", "中继节点也没有收到目标的 Ack"),
        Reconnect = MessageKind::new("Reconnect", Hue::Sky, Glyph::Disc)
            .saying("Tells a member that it was declared dead", "告知某个成员它已被宣告死亡")
            .background(),
        Rejoin = MessageKind::new("Rejoin", Hue::Green, Glyph::Square)
            .saying("That member is alive, with a higher incarnation", "该成员存活，且化身号更高"),
    }
}

fn kind(message: &Message) -> Kind {
    match message.body {
        Body::Ping { .. } | Body::Ack { .. } if !message.updates.is_empty() => Kind::Gossip,
        Body::Ping { .. } => Kind::Ping,
        Body::Ack { .. } => Kind::Ack,
        Body::PingReq { .. } => Kind::PingReq,
        Body::Nack { .. } => Kind::Nack,
        Body::Reconnect => Kind::Reconnect,
        Body::Rejoin => Kind::Rejoin,
    }
}

impl ProtocolView for Swim {
    fn cluster(&self) -> ClusterInfo {
        let ids = (0..self.count).map(NodeId);
        let node = |id: NodeId| ClusterNode {
            id,
            name: Name(id).to_string(),
            role: text::MEMBER,
            hue: Hue::Blue,
            is_client: false,
        };
        let list_members = RequestForm {
            requester: Requester::Client,
            sentence: StaticText::new("{verb}", "{verb}"),
            verb: StaticText::new("list the members", "列出成员"),
            text: "members",
            fields: Vec::new(),
            hint: StaticText::default(),
            offers: vec!["members"],
        };
        ClusterInfo {
            nodes: ids.clone().map(node).collect(),
            links: pairs(self.count),
            message_kinds: Kind::ALL.to_vec(),
            askable: ids.collect(),
            requests: vec![list_members],
            detection_us: self.suspicion_us[0].max(2 * self.period_us),
            ..crate::facts::swim::cluster(Swim::PARAMS)
        }
    }

    fn message_kind(&self, message: &Message) -> u8 {
        kind(message) as u8
    }

    fn slots(&self, me: NodeId, requests: &[&Self::Request]) -> Slots {
        shown::slots(self, me, requests)
    }

    fn show_node(&self, me: NodeId, state: Option<&State>, disk: &Option<u32>) -> Shown {
        shown::node(self, me, state, disk)
    }

    fn show_marks(&self, observed: &Observed<Self>) -> Vec<ShownMark> {
        shown::marks(self, observed)
    }

    fn show_message(&self, message: &Message, _: Naming) -> ShownMessage {
        shown::message(self, message)
    }

    fn rows(&self, part: StatePart<Self>, lang: Lang) -> StateRows {
        state::rows(self, part, lang, text::STATE_LABELS, timer_name)
    }

    fn message_class(&self, message: &Message) -> Option<MessageClass> {
        Some(match kind(message) {
            Kind::Ping | Kind::Reconnect => MessageClass::Heartbeat,
            Kind::Ack => MessageClass::HeartbeatReply,
            Kind::Gossip | Kind::Rejoin => MessageClass::Data,
            Kind::PingReq => MessageClass::Vote,
            Kind::Nack => MessageClass::Reply,
        })
    }

    fn node_role(&self, _: NodeId, _: &State) -> Option<NodeRole> {
        Some(MEMBER)
    }

    fn note(&self, note: &Note, context: &NoteContext<Self>) -> NoteText {
        notes::text(self, *note, context.from)
    }

    fn finding(&self, finding: &Finding, _: Naming) -> LocalizedText {
        text::finding(*finding)
    }

    fn remark(&self, on: Remarked<Swim>, naming: Naming) -> Option<Remark> {
        remarks::remark(self, on, naming)
    }

    fn why_unchecked(
        &self,
        property: Property,
        so_far: &SoFar,
        _: Option<&Observer>,
    ) -> Option<StaticText> {
        let has_evidence = so_far.has_evidence_for(property);
        match property {
            ACCURATE => unless(has_evidence, "no node has been suspected yet", "尚无节点被怀疑"),
            _ => unless(has_evidence, "no node has been declared dead yet", "尚无节点被宣告死亡"),
        }
    }

    fn goal_text(&self, world: &dyn WorldView<Swim>, goal: Goal, _: Naming) -> LocalizedText {
        remarks::goal_text(world, goal)
    }

    fn measure_view(&self) -> &dyn MeasureView<Swim> {
        self
    }

    fn membership_view(&self) -> &dyn MembershipView<Swim> {
        self
    }
}

impl MembershipView for Swim {
    fn has_beliefs(&self) -> bool {
        true
    }

    fn beliefs(&self, _: NodeId, state: &State) -> Vec<(NodeId, Belief)> {
        let belief = |Entry { incarnation, status }| {
            let health = match status {
                Status::Alive => Health::Alive,
                Status::Suspect => Health::Suspect,
                Status::Dead => Health::Dead,
            };
            Belief { health, incarnation }
        };
        state.members.entries().map(|(member, entry)| (member, belief(entry))).collect()
    }

    fn beliefs_stamp(&self, state: &State) -> Option<u64> {
        Some(state.members.checksum())
    }
}

/// The name of a timer in Chinese.
fn timer_name(timer: &Timer) -> String {
    match *timer {
        Timer::Period => String::from("探测周期"),
        Timer::Ack => String::from("等待确认"),
        Timer::Nack { origin, seq } => format!("等待中继探测 {seq} 来自 {}", Name(origin)),
        Timer::Suspicion(member) => format!("怀疑 {}", Name(member)),
    }
}
