//! Distributed locks on the page: where their nodes stand, how they look, and their texts.

pub(crate) mod events;
mod notes;
mod roles;
mod shown;
pub mod text;

use splitbrain_base::lang::{Lang, StaticText};
use splitbrain_base::localized;
use splitbrain_presentation::clients::history::{Completion, Edn, Operation, Outcome};
use splitbrain_presentation::cluster::roles::{MessageClass, NodeRole, Quorum};
use splitbrain_presentation::events::lanes::Holding;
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

use crate::lock::observer::{NO_STALE_WRITE, is_held};
use crate::lock::view::text as words;
use crate::lock::{
    Answer, DistributedLock, Finding, LockNode, Message, Note, Record, State, Stored, Timer,
};
use crate::view::{state, unchecked};

message_kinds! {
    enum Kind {
        Acquire = MessageKind::new("Acquire", Hue::Blue, Glyph::Disc)
            .called("请求锁")
            .saying("Requests the lock", "申请锁"),
        Granted = MessageKind::new("Granted", Hue::Green, Glyph::Diamond)
            .called("已授予")
            .saying("Grants the lock, with its token", "授予锁，附带令牌"),
        Wait = MessageKind::new("Wait", Hue::Ink, Glyph::Ring)
            .called("等待")
            .saying("Another client holds the lock", "锁由其他客户端持有"),
        Free = MessageKind::new("Free", Hue::Sky, Glyph::Ring)
            .called("锁空闲")
            .saying("The holder or predecessor has left", "持有者或前驱已离开"),
        Renew = MessageKind::new("Renew", Hue::Sky, Glyph::Disc)
            .called("续约")
            .saying("The holder renews its lease", "持有者续约"),
        Release = MessageKind::new("Release", Hue::Ink, Glyph::Disc)
            .called("释放")
            .saying("The client releases the lock", "客户端释放锁"),
        Write = MessageKind::new("Write", Hue::Pink, Glyph::Square)
            .called("写入")
            .saying("A write to the storage, with the lock’s token", "对存储的写入，附带锁的令牌"),
        Stored = MessageKind::new("Stored", Hue::Green, Glyph::Ring)
            .called("已保存")
            .saying("The storage accepted the write", "存储接受了写入"),
        Refused = MessageKind::new("Refused", Hue::Orange, Glyph::Triangle)
            .called("已拒绝")
            .saying("The storage rejected a stale token", "存储拒绝了过期的令牌"),
    }
}

impl ProtocolView for DistributedLock {
    fn cluster(&self) -> ClusterInfo {
        let lock_nodes = self.lock_node_ids().chain([self.storage_id()]);
        let others: Vec<NodeId> = lock_nodes.collect();
        let links = self.client_ids().flat_map(|client| {
            others.iter().map(move |other| (client, *other)).collect::<Vec<_>>()
        });
        ClusterInfo {
            nodes: (0..self.nodes()).map(|id| self.node(NodeId(id))).collect(),
            links: links.collect(),
            message_kinds: Kind::ALL.to_vec(),
            askable: self.client_ids().collect(),
            requests: words::forms(),
            ..crate::facts::lock::cluster(DistributedLock::PARAMS)
        }
    }

    fn message_kind(&self, message: &Message) -> u8 {
        let kind = match message {
            Message::Acquire { .. } => Kind::Acquire,
            Message::Granted { .. } => Kind::Granted,
            Message::Wait { .. } => Kind::Wait,
            Message::Free => Kind::Free,
            Message::Renew { .. } => Kind::Renew,
            Message::Release { .. } => Kind::Release,
            Message::Write { .. } => Kind::Write,
            Message::Stored { .. } => Kind::Stored,
            Message::Refused { .. } => Kind::Refused,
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
        Some(roles::role(self, state))
    }

    fn quorums(&self, _: &dyn WorldView<DistributedLock>) -> Vec<Quorum> {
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
            NO_STALE_WRITE => {
                StaticText::new("it takes two grants and a write", "需要两次授予和一次写入")
            }
            _ => StaticText::new(
                "no two clients have competed for a granted lock yet",
                "尚无两个客户端争用已授予的锁",
            ),
        };
        unchecked::without_evidence(property, so_far, why)
    }

    fn holding(&self, _: NodeId, state: Option<&State>, disk: &Record) -> Option<Holding> {
        match state {
            Some(State::Client(client)) => {
                let lease = client.lease?;
                let token = lease.token;
                Some(Holding {
                    text: localized!("assumes lock · {token}", "自认持有 · {token}"),
                    value: Some(token.into()),
                    is_belief: true,
                    term: None,
                    until_clock_us: lease.until_us,
                })
            }
            Some(State::LockNode(node)) => held(node),
            Some(State::Storage(storage)) => storage.stored.map(stored_holding),
            None => disk.storage.stored.map(stored_holding),
        }
    }

    fn note(&self, note: &Note, context: &NoteContext<Self>) -> NoteText {
        notes::text(self.kind, *note, context.from)
    }

    fn remark(&self, on: Remarked<Self>, _: Naming) -> Option<Remark> {
        let Remarked::Response(answer) = on else { return None };
        Some(RemarkKind::Answer.says(match answer {
            Answer::Written(value) => {
                localized!("learns that “{value}” is written", "得知 “{value}” 已写入")
            }
            Answer::Refused(value) => {
                localized!("learns that “{value}” was rejected", "得知 “{value}” 被拒绝")
            }
        }))
    }

    fn finding(&self, finding: &Finding, _: Naming) -> LocalizedText {
        words::finding(finding, self.kind)
    }

    fn goal_text(
        &self,
        world: &dyn WorldView<DistributedLock>,
        goal: Goal,
        _: Naming,
    ) -> LocalizedText {
        let text = match goal {
            Goal::Idle => StaticText::new("no requests yet", "尚无请求"),
            Goal::Reached if is_held(self, world) => {
                StaticText::new("a running client holds the lock", "运行中的客户端持有锁")
            }
            Goal::Reached => StaticText::new(
                "no running client is waiting for the lock",
                "没有运行中的客户端在等锁",
            ),
            Goal::Possible => StaticText::new(
                "a client is waiting, and no running client holds the lock",
                "有客户端在等锁，而没有任何运行中的客户端持有锁",
            ),
            Goal::Impossible => StaticText::new(
                "a client is blocked, because it can’t reach the lock service",
                "有客户端被阻塞，因为连不上锁服务",
            ),
        };
        text.into()
    }

    fn client_view(&self) -> &dyn ClientView<Self> {
        self
    }
}

impl ClientView for DistributedLock {
    fn operation(&self, value: &RequestText) -> Operation {
        Operation { f: "write", value: Edn::text(value) }
    }

    fn completion(&self, answer: &Answer) -> Completion {
        let outcome = match answer {
            Answer::Written(_) => Outcome::Ok,
            Answer::Refused(_) => Outcome::Fail,
        };
        Completion { outcome, value: None }
    }
}

impl DistributedLock {
    fn node(&self, id: NodeId) -> ClusterNode {
        let (role, hue) = match id {
            _ if self.is_client(id) => return ClusterNode::client(id, self.name(id)),
            _ if id == self.storage_id() => (words::STORAGE, Hue::Orange),
            _ if self.lock_nodes == 1 => (words::LOCK_SERVICE, Hue::Blue),
            _ => (words::LOCK_NODE, Hue::Blue),
        };
        ClusterNode::new(id, self.name(id), role, hue)
    }
}

fn held(node: &LockNode) -> Option<Holding> {
    let place = node.places.first()?;
    let (client, token) = (place.client.0 + 1, place.token);
    let (text, value) = match place.is_closed {
        true => (LocalizedText::new("closed", "关闭中"), None),
        false => {
            let en = format!("C{client} holds · {token}");
            (LocalizedText::new(en, format!("C{client} 持有 · {token}")), Some(token.into()))
        }
    };
    Some(Holding::of_value(text, value))
}

fn stored_holding(stored: Stored) -> Holding {
    let value = Some(stored.token.into());
    Holding::of_value(stored_text(stored), value)
}

fn stored_text(stored: Stored) -> LocalizedText {
    LocalizedText::same(format!("{} · {}", stored.value, stored.token))
}

/// The name of a timer in Chinese.
fn timer_name(timer: &Timer) -> String {
    match timer {
        Timer::Retry => String::from("重试"),
        Timer::Work => String::from("工作"),
        Timer::Write => String::from("写入"),
        Timer::Renew => String::from("续租"),
        Timer::Expire(token) => format!("租约 {token}"),
    }
}
