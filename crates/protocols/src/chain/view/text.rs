//! Texts of chain replication.

use splitbrain_base::lang::StaticText;
use splitbrain_presentation::internal::names;
use splitbrain_presentation::player::PropertyText;
use splitbrain_presentation::protocol_view::{NODES_ONLY_STOP, ParamWords};
use splitbrain_presentation::replication_scheme::ReplicationScheme;

use crate::chain::{DURABLE, Finding, Note, PROPAGATION};
use crate::register_clients::key_name;
use crate::register_clients::view::{DISKS_AND_LEASES, LIMITS_OF_JUDGING, value_zh};

pub const MANNER: ReplicationScheme = ReplicationScheme {
    name: StaticText::new("Chain", "链式复制"),
    order: StaticText::new(
        "head to tail, then the tail acknowledges",
        "从链首传到链尾，由链尾确认",
    ),
};
pub const PROTOCOL: StaticText = names::CHAIN;
pub const SERVER: StaticText = StaticText::new("server", "服务器");
pub const MASTER: StaticText = StaticText::new("master", "管理者");

/// What the servers promise, besides what clients are promised.
pub const PROPERTIES: [PropertyText; 2] = [
    PropertyText {
        property: DURABLE,
        text: StaticText::new(
            "Durability — every server in the chain has every acknowledged write",
            "持久性 — 链上每台服务器都拥有每一次已确认的写入",
        ),
    },
    PropertyText {
        property: PROPAGATION,
        text: StaticText::new(
            "Update Propagation — a server’s history is a prefix of its predecessor’s",
            "更新传播 — 每台服务器的历史都是其前驱历史的前缀",
        ),
    },
];

/// The labels of the state's rows.
pub const STATE_LABELS: &[StaticText] = &[
    StaticText::new("operation", "操作"),
    StaticText::new("chain", "链"),
    StaticText::new("contacts", "访问"),
    StaticText::new("answer", "响应"),
    StaticText::new("to do", "排队中"),
    StaticText::new("read", "读取"),
    StaticText::new("write", "写入"),
    StaticText::new("is written", "已写入"),
    StaticText::new("is null", "为空"),
    StaticText::new("is", "为"),
    StaticText::new("starts", "启动次数"),
    StaticText::new("history", "历史"),
    StaticText::new("committed", "已提交"),
    StaticText::new("sent", "已发送"),
    StaticText::new("reads served", "已处理的读取"),
    StaticText::new("lease until", "租约到期"),
    StaticText::new("waits for", "等待"),
    StaticText::new("joins", "正在加入"),
    StaticText::new("empty", "空"),
    StaticText::new("version", "版本"),
    StaticText::new("timer heartbeat", "心跳"),
    StaticText::new("timer lease", "租约"),
    StaticText::new("timer suspect", "等待心跳"),
    StaticText::new("timer retry", "重试"),
];

pub const CAVEATS: [StaticText; 7] = [
    StaticText::new(
        "The paper assumes that the master never fails. Here you can crash it. The leases then expire, and the chain stops serving reads.",
        "论文假设管理者永不失效。这里可以让它崩溃：各服务器的租约随后到期，链不再处理读请求。",
    ),
    StaticText::new(
        "The paper assumes perfect failure detection. Here the master waits for an unresponsive server’s lease to expire.",
        "论文假设故障检测不会出错。这里的管理者会等到无响应服务器的租约到期。",
    ),
    StaticText::new(
        "Links can lose and reorder messages, so every message repeats all unacknowledged writes. Servers keep every version. The CRAQ paper deletes old ones, which can leave a read without the version that the tail named.",
        "链路可能丢失消息或打乱顺序，所以每条消息都带上全部尚未确认的写入。服务器保留所有版本；CRAQ 论文会删除旧版本，这可能让读请求找不到链尾指定的那个版本。",
    ),
    StaticText::new(
        "If two neighbors can’t reach each other but the master can reach both, the chain stalls.",
        "如果相邻的两台服务器互不连通，而管理者能连通它们，链就会停滞。",
    ),
    DISKS_AND_LEASES,
    LIMITS_OF_JUDGING,
    NODES_ONLY_STOP,
];

const ACK: ParamWords = (
    StaticText::new("The tail acknowledges", "由链尾确认"),
    StaticText::new(
        "Which server acknowledges a write to the client",
        "由哪台服务器向客户端确认写入",
    ),
    &[
        (
            "tail",
            StaticText::new("the tail, once every server has it", "链尾，此时每台服务器都已保存"),
        ),
        ("head", StaticText::new("off: the head, right away", "关闭：链首立即确认")),
    ],
);

const READS: ParamWords = (
    StaticText::new("Read the latest committed value", "读取最新的已提交值"),
    StaticText::new(
        "Which server serves a read, and which version it returns",
        "由哪台服务器处理读请求，返回哪个版本",
    ),
    &[
        ("tail", StaticText::new("the tail", "链尾")),
        (
            "ask",
            StaticText::new(
                "on: any server, asking the tail if dirty (CRAQ)",
                "开启：任何服务器，版本脏时询问链尾（CRAQ）",
            ),
        ),
        (
            "clean",
            StaticText::new(
                "off: any server, its last clean version",
                "关闭：任何服务器，它最近的干净版本",
            ),
        ),
        (
            "any",
            StaticText::new(
                "off: any server, its latest version",
                "关闭：任何服务器，它最新的版本",
            ),
        ),
    ],
);

const RESEND: ParamWords = (
    StaticText::new("Resend unacknowledged writes", "重发未确认的写入"),
    StaticText::new(
        "A server sends its new successor the writes that it is missing",
        "服务器把新后继缺少的写入重发给它",
    ),
    &[
        ("on", StaticText::new("on", "开启")),
        ("off", StaticText::new("off: forwards only new writes", "关闭：只转发新的写入")),
    ],
);

const LEASE: ParamWords = (
    StaticText::new("Read lease", "读租约"),
    StaticText::new(
        "A server stops serving reads unless the master renews its lease",
        "管理者不续约，服务器就停止处理读请求",
    ),
    &[
        ("on", StaticText::new("on", "开启")),
        (
            "off",
            StaticText::new("off: serves until it is told to stop", "关闭：一直服务到被通知为止"),
        ),
    ],
);

/// Title, meaning and values of a parameter.
pub fn param(key: &str) -> Option<ParamWords> {
    let words = match key {
        "clients" => (
            StaticText::new("Clients", "客户端数"),
            StaticText::new("Nodes that send reads and writes", "发出读写请求的节点"),
            &[] as &[_],
        ),
        "n" => (
            StaticText::new("Servers", "服务器数"),
            StaticText::new("The length of the chain", "链的长度"),
            &[] as &[_],
        ),
        "ack" => ACK,
        "reads" => READS,
        "resend" => RESEND,
        "lease" => LEASE,
        _ => return None,
    };
    Some(words)
}

pub fn note_zh(note: Note) -> String {
    match note {
        Note::Suspects(server) => format!("判定 {server} 已失效"),
        Note::TakesIn(server) => format!("把 {server} 接到链尾"),
        Note::IsHead => String::from("成为链首"),
        Note::IsTail => String::from("成为链尾"),
        Note::IsLeftOut => String::from("得知自己已被移出链"),
        Note::Refuses(server) => format!("拒绝 {server} 的写入，因为它不是前驱"),
        Note::IsNotHead => String::from("不是链首"),
        Note::IsNotTail => String::from("不是链尾"),
        Note::HasNoLease => String::from("没有租约，不处理请求"),
        Note::IsNotReady => String::from("仍在追赶进度"),
        Note::Finds { key, value } => format!("读到 {} = {}", key_name(key), value_zh(value)),
        Note::HasWritten { key, value } => {
            format!("已写入 {} = {}", key_name(key), value_zh(value))
        }
    }
}

/// What the servers did wrong. Wrong answers have texts of their own.
pub fn finding_zh(finding: Finding) -> String {
    match finding {
        Finding::Answer(_) => String::new(),
        Finding::Lost { key, value, server } => {
            let (key, value) = (key_name(key), value_zh(value));
            format!("{key} = {value} 已确认，但 {server} 没有这次写入")
        }
        Finding::Apart { server, predecessor } => {
            format!("历史分叉：{server} 的历史不是前驱 {predecessor} 历史的前缀")
        }
    }
}
