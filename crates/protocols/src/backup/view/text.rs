//! Texts of primary–backup replication.

use splitbrain_base::lang::StaticText;
use splitbrain_presentation::internal::names;
use splitbrain_presentation::player::PropertyText;
use splitbrain_presentation::protocol_view::{NODES_ONLY_STOP, ParamWords};
use splitbrain_presentation::replication_scheme::ReplicationScheme;

use crate::backup::{Acknowledge, DURABLE, Finding, Note, ONE_PRIMARY, PREFIX};
use crate::register_clients::key_name;
use crate::register_clients::view::{DISKS_AND_LEASES, LIMITS_OF_JUDGING, value_zh};

pub const PROTOCOL: StaticText = names::BACKUP;
pub const SERVER: StaticText = StaticText::new("server", "服务器");
pub const MONITOR: StaticText = StaticText::new("monitor", "监视器");

/// What the servers promise, besides what clients are promised.
pub const PROPERTIES: [PropertyText; 3] = [
    PropertyText {
        property: DURABLE,
        text: StaticText::new(
            "Durability — the primary has every acknowledged write",
            "持久性 — 主节点拥有每一次已确认的写入",
        ),
    },
    PropertyText {
        property: ONE_PRIMARY,
        text: StaticText::new(
            "Single primary — a deposed primary serves no requests",
            "单一主节点 — 被取代的主节点不再处理请求",
        ),
    },
    PropertyText {
        property: PREFIX,
        text: StaticText::new(
            "Log prefix — a backup’s log is a prefix of its primary’s",
            "日志前缀 — 备份节点的日志是主节点日志的前缀",
        ),
    },
];

/// The labels of the state's rows.
pub const STATE_LABELS: &[StaticText] = &[
    StaticText::new("operation", "操作"),
    StaticText::new("primary", "主节点"),
    StaticText::new("reads from", "读取自"),
    StaticText::new("has seen", "已看到"),
    StaticText::new("answer", "响应"),
    StaticText::new("to do", "排队中"),
    StaticText::new("read", "读取"),
    StaticText::new("write", "写入"),
    StaticText::new("is written", "已写入"),
    StaticText::new("is null", "为空"),
    StaticText::new("is", "为"),
    StaticText::new("in term", "任期"),
    StaticText::new("starts", "启动次数"),
    StaticText::new("term", "任期"),
    StaticText::new("log", "日志"),
    StaticText::new("acknowledged", "已确认"),
    StaticText::new("in sync", "同步副本"),
    StaticText::new("lease until", "租约到期"),
    StaticText::new("last primary", "最近的主节点"),
    StaticText::new("reports", "报告"),
    StaticText::new("{} write", "{} 次写入"),
    StaticText::new("{} writes", "{} 次写入"),
    StaticText::new("empty", "空"),
    StaticText::new("of", "属于"),
    StaticText::new("timer heartbeat", "心跳"),
    StaticText::new("timer lease", "租约"),
    StaticText::new("timer failover", "故障转移"),
    StaticText::new("timer retry", "重试"),
];

pub const CAVEATS: [StaticText; 7] = [
    StaticText::new(
        "The papers assume that the monitor never fails. Here you can crash it. The primary’s lease then expires, and the cluster stops serving requests.",
        "论文假设监视器永不失效。这里可以让它崩溃：主节点的租约随后到期，集群不再处理请求。",
    ),
    StaticText::new(
        "Leases assume bounded clock drift. A clock that jumps, or runs 25% slow, can leave two primaries active.",
        "租约假设时钟漂移是有界的。时钟跳变或慢 25%，就可能同时出现两个主节点。",
    ),
    StaticText::new(
        "Clocks don’t advance during model checking, so a lease ends only when its holder gives it up.",
        "模型检查时时钟不走动，所以租约只在持有者主动放弃时才结束。",
    ),
    StaticText::new(
        "The primary sends its entire log every time. Real systems send only the missing entries.",
        "主节点每次都发送整份日志。真实系统只发送缺少的条目。",
    ),
    DISKS_AND_LEASES,
    LIMITS_OF_JUDGING,
    NODES_ONLY_STOP,
];

const ACK: ParamWords = (
    StaticText::new("Synchronous replication", "同步复制"),
    StaticText::new(
        "Which servers must persist a write before it is acknowledged",
        "确认写入之前，哪些服务器必须先把它落盘",
    ),
    &[
        ("all", StaticText::new("on: all in-sync replicas", "开启：所有同步副本")),
        ("majority", StaticText::new("on: a majority", "开启：多数派")),
        ("1", StaticText::new("off: only the primary (asynchronous)", "关闭：只有主节点（异步）")),
    ],
);

const READS: ParamWords = (
    StaticText::new("Committed reads from the primary", "从主节点读已提交的值"),
    StaticText::new(
        "Which server serves reads, and whether they can see uncommitted writes",
        "由哪台服务器处理读请求，以及能否读到未提交的写入",
    ),
    &[
        ("primary", StaticText::new("the primary, committed writes", "主节点，只读已提交的写入")),
        ("newest", StaticText::new("off: the primary, any write", "关闭：主节点，任何写入")),
        ("any", StaticText::new("off: any server, any write", "关闭：任何服务器，任何写入")),
    ],
);

const FENCE: ParamWords = (
    StaticText::new("Reject stale terms", "拒绝旧任期"),
    StaticText::new(
        "A server rejects replication from a deposed primary",
        "服务器拒绝已被取代的主节点发来的日志",
    ),
    &[
        ("on", StaticText::new("on", "开启")),
        ("off", StaticText::new("off: accepts any primary’s log", "关闭：接受任何主节点的日志")),
    ],
);

const PROMOTE: ParamWords = (
    StaticText::new("Promote only an in-sync replica", "只提升同步副本"),
    StaticText::new(
        "The new primary must have every acknowledged write",
        "新的主节点必须拥有全部已确认的写入",
    ),
    &[
        ("longest", StaticText::new("on", "开启")),
        (
            "any",
            StaticText::new(
                "off: the first to respond (unclean)",
                "关闭：最先响应的服务器（不干净的选举）",
            ),
        ),
    ],
);

const LEASE: ParamWords = (
    StaticText::new("Primary lease", "主节点租约"),
    StaticText::new(
        "A primary stops serving requests unless the monitor renews its lease",
        "监视器不续约，主节点就停止处理请求",
    ),
    &[
        ("on", StaticText::new("on", "开启")),
        (
            "off",
            StaticText::new("off: serves until it is told to stop", "关闭：一直服务到被通知为止"),
        ),
    ],
);

const SESSION: ParamWords = (
    StaticText::new("Session guarantees", "会话保证"),
    StaticText::new(
        "A client sends the log position it has seen, and the server catches up before it responds",
        "客户端带上自己见过的日志位置，服务器追上之后才响应",
    ),
    &[("off", StaticText::new("off", "关闭")), ("on", StaticText::new("on", "开启"))],
);

/// How the copies are kept, which is decided by who has to have them before a client is answered.
pub const fn manner(acknowledge: Acknowledge) -> ReplicationScheme {
    let (name, order) = match acknowledge {
        Acknowledge::All => (
            StaticText::new("Primary–backup", "主备"),
            StaticText::new("replicates to all, then acknowledges", "复制到全部副本后确认"),
        ),
        Acknowledge::Majority => (
            StaticText::new("Majority backup", "多数派主备"),
            StaticText::new("replicates to a majority, then acknowledges", "复制到多数派后确认"),
        ),
        Acknowledge::Primary => (
            StaticText::new("Asynchronous backup", "异步主备"),
            StaticText::new("acknowledges, then replicates", "先确认，后复制"),
        ),
    };
    ReplicationScheme { name, order }
}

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
            StaticText::new("One primary and its backups", "一个主节点及其备份节点"),
            &[] as &[_],
        ),
        "ack" => ACK,
        "reads" => READS,
        "fence" => FENCE,
        "promote" => PROMOTE,
        "lease" => LEASE,
        "session" => SESSION,
        _ => return None,
    };
    Some(words)
}

pub fn note_zh(note: Note) -> String {
    match note {
        Note::Suspects(server) => format!("怀疑 {server} 已失效"),
        Note::Promotes(server) => format!("把 {server} 提升为主节点"),
        Note::TakesOver { term } => format!("成为任期 {term} 的主节点"),
        Note::StepsDown { term } => format!("得知任期 {term}，退位"),
        Note::Refuses { term } => format!("拒绝旧任期 {term} 的日志"),
        Note::Forgets { key, value } => format!("丢弃 {} = {}", key_name(key), value_zh(value)),
        Note::LeavesOut(server) => format!("把 {server} 移出同步副本集"),
        Note::TakesIn(server) => format!("把 {server} 加入同步副本集"),
        Note::IsNoPrimary => String::from("不是主节点"),
        Note::LosesLease => String::from("租约到期"),
        Note::HasNoLease => String::from("没有租约，不处理请求"),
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
        Finding::Lost { key, value, primary } => {
            let (key, value) = (key_name(key), value_zh(value));
            format!("写入丢失：{key} = {value} 已确认，但 {primary} 没有这次写入")
        }
        Finding::TwoPrimaries { old, new } => {
            format!("脑裂：{new} 已经接任，{old} 却仍以主节点身份响应")
        }
        Finding::Apart { backup, primary } => {
            format!("日志分叉：{backup} 的日志不是主节点 {primary} 日志的前缀")
        }
    }
}
