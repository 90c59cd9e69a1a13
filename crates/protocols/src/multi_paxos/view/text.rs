//! Texts of Multi-Paxos.

use splitbrain_base::lang::StaticText;
use splitbrain_presentation::internal::names;
use splitbrain_presentation::player::PropertyText;
use splitbrain_presentation::protocol_view::{NODES_ONLY_STOP, ParamWords};

use crate::multi_paxos::{AGREEMENT, Finding, INTEGRITY, Note};
use crate::register_clients::view::LIMITS_OF_JUDGING;
use crate::replicated_log::view::timeouts;
use crate::replicated_log::view::{self as shared, EXACTLY_ONCE_TEXT, STATE_MACHINES_TEXT, Words};

pub const WORDS: Words = Words {
    protocol: names::MULTI_PAXOS,
    server: shared::SERVER,
    properties: &PROPERTIES,
    caveats: &CAVEATS,
    param,
    state_labels: STATE_LABELS,
};

/// What the servers promise, besides what clients are promised.
pub const PROPERTIES: [PropertyText; 4] = [
    PropertyText {
        property: AGREEMENT,
        text: StaticText::new(
            "Agreement — at most one value is chosen per slot",
            "一致性（Agreement） — 每个槽位至多选定一个值",
        ),
    },
    PropertyText {
        property: INTEGRITY,
        text: StaticText::new(
            "Integrity — servers learn only chosen values",
            "完整性 — 服务器得知的只能是已选定的值",
        ),
    },
    STATE_MACHINES_TEXT,
    EXACTLY_ONCE_TEXT,
];

/// The labels of the state's rows.
pub const STATE_LABELS: &[StaticText] = &[
    StaticText::new("operation", "操作"),
    StaticText::new("asks", "请求"),
    StaticText::new("answer", "响应"),
    StaticText::new("to do", "待办"),
    StaticText::new("starts", "启动次数"),
    StaticText::new("role", "角色"),
    StaticText::new("leader", "领导者"),
    StaticText::new("follower", "跟随者"),
    StaticText::new("candidate", "候选人"),
    StaticText::new("promises", "承诺"),
    StaticText::new("promised", "已承诺"),
    StaticText::new("accepted", "已接受"),
    StaticText::new("open slots", "未决槽位"),
    StaticText::new("chosen up to", "已选定到"),
    StaticText::new("nothing", "空"),
    StaticText::new("read", "读取"),
    StaticText::new("write", "写入"),
    StaticText::new("is written", "已写入"),
    StaticText::new("is null", "为空"),
    StaticText::new("is", "为"),
    StaticText::new("add", "加"),
    StaticText::new("to", "到"),
    StaticText::new("if it is", "条件是当前值为"),
    StaticText::new("is still", "仍为"),
    StaticText::new("entries, then", "个条目，之后是"),
    StaticText::new("and", "和"),
    StaticText::new("more", "个其他条目"),
    StaticText::new("in", "于"),
    StaticText::new("timer heartbeat", "心跳"),
    StaticText::new("timer retry", "重试"),
    StaticText::new("timer suspect", "故障检测"),
];

pub const CAVEATS: [StaticText; 7] = [
    StaticText::new(
        "There is no reconfiguration, although that is what the window is for: slot i determines the membership for slot i + window.",
        "不支持成员变更，尽管窗口正是为此而设：槽位 i 决定槽位 i + 窗口的成员配置。",
    ),
    StaticText::new(
        "There is no log compaction: accepted proposals stay on disk forever.",
        "没有日志压缩：已接受的提案永远留在磁盘上。",
    ),
    StaticText::new("Reads go through the log, like writes.", "读请求和写请求一样经过日志。"),
    StaticText::new(
        "Leader election uses heartbeats and randomized timeouts. The papers leave the method open.",
        "领导者选举使用心跳和随机超时。论文没有规定具体做法。",
    ),
    StaticText::new(
        "Disks are assumed to survive. A server that loses its disk forgets its promises and accepted proposals, so a second value can be chosen. A client that loses its disk gets a new identity.",
        "模型假设磁盘不会丢失。丢失磁盘的服务器会忘记承诺和已接受的提案，可能导致选定第二个值。丢失磁盘的客户端会获得新的身份。",
    ),
    LIMITS_OF_JUDGING,
    NODES_ONLY_STOP,
];

const ON: StaticText = StaticText::new("on", "开启");

const Q1: ParamWords = (
    StaticText::new("Phase 1 quorum", "第一阶段法定人数"),
    StaticText::new(
        "The number of promises a server needs to become leader",
        "服务器成为领导者所需的承诺数",
    ),
    &[
        ("majority", StaticText::new("a majority", "多数派")),
        ("1", StaticText::new("off: only its own", "关闭：只需自己的承诺")),
    ],
);

const ADOPT: ParamWords = (
    StaticText::new("Adopt accepted values", "沿用已接受的值"),
    StaticText::new(
        "In each slot, a new leader proposes the reported value with the highest ballot",
        "新领导者在每个槽位提议各承诺所报告的、编号最高的值",
    ),
    &[
        ("highest", ON),
        ("ignore", StaticText::new("off: proposes no-ops", "关闭：填入空操作")),
        ("prefix", StaticText::new("off after a gap: proposes no-ops", "空洞之后关闭：填入空操作")),
    ],
);

const APPLY: ParamWords = (
    StaticText::new("Apply in slot order", "按槽位顺序应用"),
    StaticText::new(
        "A chosen command waits until all earlier slots are applied",
        "已选定的命令要等前面的槽位全部应用之后才应用",
    ),
    &[
        ("order", ON),
        ("any", StaticText::new("off: as soon as it is chosen", "关闭：选定后立即应用")),
    ],
);

const SESSIONS: ParamWords = (
    StaticText::new("Request deduplication", "请求去重"),
    StaticText::new(
        "Servers remember each client’s last command, so a retry is not applied twice",
        "服务器记录每个客户端的最后一条命令，重试的请求不会重复应用",
    ),
    &[("on", ON), ("off", StaticText::new("off: applies it again", "关闭：重复应用"))],
);

/// Title, meaning and values of a parameter.
pub fn param(key: &str) -> Option<ParamWords> {
    let words = match key {
        "clients" => (
            StaticText::new("Clients", "客户端数"),
            StaticText::new("Nodes that send reads and writes", "发起读写请求的节点"),
            &[] as &[_],
        ),
        "n" => (
            StaticText::new("Servers", "服务器数"),
            StaticText::new(
                "Each server acts as proposer, acceptor and learner",
                "每台服务器兼任提议者、接受者和学习者",
            ),
            &[] as &[_],
        ),
        "window" => (
            StaticText::new("Window", "窗口"),
            StaticText::new(
                "The maximum number of slots in flight at once",
                "同时处于未决状态的槽位数上限",
            ),
            &[] as &[_],
        ),
        "q1" => Q1,
        "adopt" => ADOPT,
        "apply" => APPLY,
        "sessions" => SESSIONS,
        _ => return timeouts::param(key),
    };
    Some(words)
}

pub fn note_zh(note: Note) -> String {
    match note {
        Note::Client(note) => shared::note_zh(note),
        Note::RunsWith(ballot) => format!("以编号 {ballot} 开始第一阶段"),
        Note::Promises(ballot) => format!("承诺 {ballot}"),
        Note::Refuses { ballot, promised } => format!("拒绝 {ballot}，已承诺 {promised}"),
        Note::Leads(ballot) => format!("以编号 {ballot} 成为领导者"),
        Note::Adopts { slot, ballot } => format!("在槽位 {slot} 沿用提案 {ballot} 的值"),
        Note::Fills { slot } => format!("用空操作填补槽位 {slot}"),
        Note::GivesUp { promised } => format!("被 {promised} 抢占，退为跟随者"),
        Note::Waits => String::from("窗口已满，命令排队"),
        Note::Learns { slot } => format!("得知截至槽位 {slot} 的选定值"),
        Note::Lacks { slot } => format!("缺少槽位 {slot} 的选定值"),
    }
}

/// What the servers did wrong. Wrong answers have texts of their own.
pub fn finding_zh(finding: &Finding) -> String {
    match finding {
        Finding::Answer(_) => String::new(),
        Finding::Chosen(values) => format!("截至槽位 {} 均已选定", values.length()),
        Finding::TwoValues { slot, ballot } => {
            format!("槽位 {slot} 以编号 {ballot} 选定了第二个值")
        }
        Finding::NotChosen { server, slot } => {
            format!("{server} 在槽位 {slot} 得知了一个并未选定的值")
        }
        Finding::Apart { server, slot } => {
            format!("状态机出现分歧：截至槽位 {slot}，{server} 应用的命令序列与其他服务器不同")
        }
        Finding::Twice { server, slot } => {
            format!("{server} 在槽位 {slot} 重复应用了一条命令")
        }
    }
}
