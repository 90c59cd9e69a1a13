//! The disk array on the page: its nodes, messages, requests, costs and measures.

pub(crate) mod events;
mod notes;
mod remarks;
mod shown;
mod stripe;
mod text;

use splitbrain_base::lang::{Lang, StaticText};
use splitbrain_presentation::clients::history::{Completion, Edn, Operation, Outcome};
use splitbrain_presentation::cluster::roles::{MessageClass, NodeRole, RoleStyle};
use splitbrain_presentation::measures::Measure;
use splitbrain_presentation::naming::Naming;
use splitbrain_presentation::note_text::{NoteContext, NoteText};
use splitbrain_presentation::player::{
    ClusterInfo, ClusterNode, Glyph, Hue, LocalizedText, MessageKind,
};
use splitbrain_presentation::protocol_view::ProtocolView;
use splitbrain_presentation::remark::{Remark, Remarked};
use splitbrain_presentation::request_form::{Entry, RequestField, RequestForm, Requester};
use splitbrain_presentation::shown::{Observed, Shown, ShownMark, ShownMessage, Slots};
use splitbrain_presentation::text::notation::StatePart;
use splitbrain_presentation::topics::costs::{Attribution, Written};
use splitbrain_presentation::verdict::checks::{SoFar, unless};
use splitbrain_presentation::views::{ClientView, CostView, MeasureView, RunEnd, StripeView};
use splitbrain_presentation::{localized, message_kinds};
use splitbrain_sim::protocol::{Configured, Goal, NodeId, Property, Protocol, StateRows};
use splitbrain_sim::world_view::WorldView;

use crate::disks::check::Reading;
use crate::disks::code::CodeKind;
use crate::disks::{
    Block, CONTROLLER, DURABLE, DiskId, Disks, Durable, Finding, INTACT, Io, Job, JobId, Message,
    Note, Observer, Request, Response, State, Timer,
};
use crate::view::phrases::Phrases;
use crate::view::state;

message_kinds! {
    enum Kind {
        Read = MessageKind::new("Read", Hue::Blue, Glyph::Disc)
            .saying("Asks a disk for its shard", "向磁盘请求它的分片"),
        Data = MessageKind::new("Data", Hue::Green, Glyph::Square)
            .saying("The shard, after the disk has checked it", "经磁盘校验后的分片"),
        Error = MessageKind::new("Error", Hue::Red, Glyph::Ring)
            .saying("The shard is unreadable, or the disk is empty", "分片无法读取，或磁盘是空的"),
        Write = MessageKind::new("Write", Hue::Orange, Glyph::Square)
            .saying("A new or repaired shard", "新的或修复后的分片"),
        Ack = MessageKind::new("Ack", Hue::Orange, Glyph::Ring)
            .saying("The shard is on the disk", "分片已落盘"),
        Scrub = MessageKind::new("Scrub", Hue::Ink, Glyph::Disc)
            .saying("A periodic read, or a reply that finds no error", "定期巡检的读取，或未发现错误的响应")
            .background(),
        Empty = MessageKind::new("Empty", Hue::Pink, Glyph::Diamond)
            .saying("A replacement disk asks to be rebuilt", "新换的空盘请求重建"),
        Probe = MessageKind::new("Probe", Hue::Sky, Glyph::Disc)
            .saying("Asks a stale disk whether it is back", "询问过期的磁盘是否已恢复")
            .background(),
        Online = MessageKind::new("Online", Hue::Sky, Glyph::Ring)
            .saying("The stale disk is back", "过期的磁盘已恢复"),
    }
}

fn kind(message: &Message) -> Kind {
    match message {
        Message::Io {
            job: Job::Scrub, io: Io::Read | Io::Data(Some(Reading::Clean(_))), ..
        } => Kind::Scrub,
        Message::Io { io, .. } => match io {
            Io::Read => Kind::Read,
            Io::Data(None | Some(Reading::Unreadable)) => Kind::Error,
            Io::Data(Some(_)) => Kind::Data,
            Io::Write(_) => Kind::Write,
            Io::Ack => Kind::Ack,
        },
        Message::Empty => Kind::Empty,
        Message::Probe => Kind::Probe,
        Message::Online => Kind::Online,
    }
}

impl Disks {
    fn cluster_node(&self, id: NodeId) -> ClusterNode {
        let (role, hue) = match DiskId::of(id) {
            None => (text::CONTROLLER, Hue::Orange),
            Some(_) => (text::DISK, Hue::Blue),
        };
        ClusterNode::new(id, self.name(id), role, hue)
    }

    fn request_forms(&self) -> Vec<RequestForm> {
        let names = (0..self.code.block_count()).map(|index| Block(index).to_string());
        let block = RequestField {
            name: StaticText::new("Block", "数据块"),
            entry: Entry::Choice(names.map(|it| (it.clone(), LocalizedText::same(it))).collect()),
        };
        let value = StaticText::new("Value to write", "写入的值");
        vec![
            RequestForm {
                requester: Requester::Client,
                sentence: StaticText::new("{verb} {0}", "{verb} {0}"),
                verb: StaticText::new("read", "读"),
                text: "r{0}",
                fields: vec![block.clone()],
                hint: StaticText::default(),
                offers: vec!["ra"],
            },
            RequestForm {
                requester: Requester::Client,
                sentence: StaticText::new("{verb} {0} = {1}", "{verb} {0} = {1}"),
                verb: StaticText::new("write", "写"),
                text: "w{0}{1}",
                fields: vec![block, RequestField { name: value, entry: Entry::Number }],
                hint: StaticText::new(
                    "A block is one byte: at most 255.",
                    "数据块只有一个字节，最大为 255。",
                ),
                offers: vec!["wa5", "wa42", "wa200"],
            },
        ]
    }

    /// What a disk is for, such as `block a` or `parity 1`.
    fn shard_name(&self, DiskId(index): DiskId) -> LocalizedText {
        let (block, number) = (Block(index), index + 1);
        match self.code.kind {
            CodeKind::Replicas => localized!("replica {number}", "副本 {number}"),
            CodeKind::Shamir => localized!("share {number}", "份额 {number}"),
            _ if index < self.code.k => localized!("block {block}", "数据块 {block}"),
            _ if self.code.m == 1 => localized!("parity", "校验块"),
            _ => {
                let number = number - self.code.k;
                localized!("parity {number}", "校验块 {number}")
            }
        }
    }
}

impl ProtocolView for Disks {
    fn cluster(&self) -> ClusterInfo {
        ClusterInfo {
            nodes: (0..self.nodes()).map(|id| self.cluster_node(NodeId(id))).collect(),
            links: self.disks().iter().map(|disk| (CONTROLLER, disk.node())).collect(),
            message_kinds: Kind::ALL.to_vec(),
            askable: vec![CONTROLLER],
            requests: self.request_forms(),
            ..crate::facts::disks::cluster(Disks::PARAMS)
        }
    }

    fn message_kind(&self, message: &Message) -> u8 {
        kind(message) as u8
    }

    fn slots(&self, me: NodeId, requests: &[&Self::Request]) -> Slots {
        shown::slots(self, me, requests)
    }

    fn show_node(&self, me: NodeId, state: Option<&State>, disk: &Durable) -> Shown {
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
        Some(match (kind(message), message) {
            (Kind::Scrub, Message::Io { io: Io::Data(_), .. }) => MessageClass::HeartbeatReply,
            (Kind::Scrub | Kind::Probe, _) => MessageClass::Heartbeat,
            (Kind::Read | Kind::Empty, _) => MessageClass::Request,
            (Kind::Data | Kind::Write, _) => MessageClass::Data,
            (Kind::Error | Kind::Ack | Kind::Online, _) => MessageClass::Reply,
        })
    }

    fn node_role(&self, _: NodeId, state: &State) -> Option<NodeRole> {
        Some(match state {
            State::Controller(_) => NodeRole::new(RoleStyle::Service, "Controller", "控制器"),
            State::Disk(_) => NodeRole::new(RoleStyle::Member, "Disk", "磁盘"),
        })
    }

    fn note(&self, note: &Note, _: &NoteContext<Self>) -> NoteText {
        notes::text(*note)
    }

    fn finding(&self, finding: &Finding, _: Naming) -> LocalizedText {
        remarks::finding(finding)
    }

    fn remark(&self, on: Remarked<Self>, _: Naming) -> Option<Remark> {
        remarks::remark(on)
    }

    fn why_unchecked(
        &self,
        property: Property,
        so_far: &SoFar,
        _: Option<&Observer>,
    ) -> Option<StaticText> {
        let why = match property {
            INTACT => StaticText::new("no read has returned a value yet", "尚无读操作返回值"),
            DURABLE => {
                StaticText::new("no shard has been damaged or lost yet", "尚无分片损坏或丢失")
            }
            _ if self.code.kind == CodeKind::Shamir => {
                StaticText::new("no new secret has been shared yet", "尚未共享新的秘密")
            }
            _ => StaticText::new("only secret sharing hides the data", "只有秘密共享才会隐藏数据"),
        };
        unless(so_far.has_evidence_for(property), why.en, why.zh)
    }

    fn goal_text(&self, world: &dyn WorldView<Disks>, goal: Goal, _: Naming) -> LocalizedText {
        remarks::goal_text(world, goal)
    }

    fn measure_view(&self) -> &dyn MeasureView<Disks> {
        self
    }

    fn cost_view(&self) -> &dyn CostView<Disks> {
        self
    }

    fn client_view(&self) -> &dyn ClientView<Disks> {
        self
    }

    fn stripe_view(&self) -> &dyn StripeView<Disks> {
        self
    }
}

/// Each job is a unit of work, so the table of costs shows the traffic of a repair.
impl CostView for Disks {
    fn work(&self, of: Attribution<Disks>) -> Option<String> {
        let (JobId { epoch, number }, job) = match of {
            Attribution::Message(Message::Io { id, job, .. }) => (*id, *job),
            Attribution::Response(response) => (response.id, Job::Client(response.request)),
            _ => return None,
        };
        Some(if job == Job::Scrub { job.to_string() } else { format!("{epoch}.{number} {job}") })
    }

    fn written(&self, _: &Durable, after: &Durable, _: Naming) -> Option<Written> {
        let name = record_name(after);
        let name = LocalizedText::new(name, Phrases::chinese(text::STATE_LABELS).word(name));
        Some(Written { name, work: None })
    }
}

impl ClientView for Disks {
    fn operation(&self, request: &Request) -> Operation {
        match *request {
            Request::Read(block) => Operation { f: "read", value: pair(block, None) },
            Request::Write(block, value) => {
                Operation { f: "write", value: pair(block, Some(value)) }
            }
        }
    }

    fn completion(&self, response: &Response) -> Completion {
        let value = match (response.request, response.result) {
            (Request::Read(block), Ok(value)) => Some(pair(block, Some(value))),
            _ => None,
        };
        let outcome = if response.result.is_ok() { Outcome::Ok } else { Outcome::Fail };
        Completion { outcome, value }
    }
}

fn pair(block: Block, value: Option<u8>) -> Edn {
    Edn::Vector(vec![Edn::text(block), value.map_or(Edn::Nil, |value| Edn::Whole(value.into()))])
}

impl MeasureView for Disks {
    fn measures(&self) -> Vec<Measure> {
        vec![Measure::Lost]
    }

    fn value(&self, measure: Measure, end: &RunEnd<Disks>) -> Option<u64> {
        let is_lost = end.findings.iter().any(|(_, it)| matches!(it, Finding::Lost { .. }));
        (measure == Measure::Lost).then_some(is_lost.into())
    }
}

/// The name of a timer in Chinese.
fn timer_name(timer: &Timer) -> String {
    match timer {
        Timer::Retry => String::from("重试"),
        Timer::Rebuild(disk) => format!("重建 {disk}"),
        Timer::Scrub => String::from("巡检"),
        Timer::Poll => String::from("轮询"),
    }
}

fn record_name(record: &Durable) -> &'static str {
    if matches!(record, Durable::Disk(_)) { "shard" } else { "metadata" }
}
