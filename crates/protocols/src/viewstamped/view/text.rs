//! Texts of Viewstamped Replication.

use splitbrain_base::lang::StaticText;
use splitbrain_presentation::internal::names;
use splitbrain_presentation::player::PropertyText;
use splitbrain_presentation::protocol_view::{NODES_ONLY_STOP, ParamWords};

use crate::register_clients::view::LIMITS_OF_JUDGING;
use crate::replicated_log::view::timeouts;
use crate::replicated_log::view::{self as shared, EXACTLY_ONCE_TEXT, STATE_MACHINES_TEXT, Words};
use crate::viewstamped::{ClientNote, Finding, HONEST, KEPT, Note};

pub const WORDS: Words = Words {
    protocol: names::VIEWSTAMPED,
    server: StaticText::new("replica", "副本"),
    properties: &PROPERTIES,
    caveats: &CAVEATS,
    param,
    state_labels: STATE_LABELS,
};

/// What the replicas promise, besides what clients are promised.
pub const PROPERTIES: [PropertyText; 4] = [
    PropertyText {
        property: KEPT,
        text: StaticText::new(
            "Durability — a primary’s log contains every committed operation",
            "持久性 — 主节点的日志包含所有已提交的操作",
        ),
    },
    PropertyText {
        property: HONEST,
        text: StaticText::new(
            "Commit safety — no replica’s commit-number exceeds what is committed",
            "提交安全性 — 副本的提交编号不超过实际已提交的位置",
        ),
    },
    STATE_MACHINES_TEXT,
    EXACTLY_ONCE_TEXT,
];

/// The labels of the state's rows.
pub const STATE_LABELS: &[StaticText] = &[
    StaticText::new("operation", "操作"),
    StaticText::new("asks", "请求对象"),
    StaticText::new("answer", "响应"),
    StaticText::new("to do", "待办"),
    StaticText::new("starts", "启动次数"),
    StaticText::new("status", "状态"),
    StaticText::new("normal", "正常"),
    StaticText::new("view-change", "视图变更"),
    StaticText::new("recovering", "恢复中"),
    StaticText::new("others", "其他副本"),
    StaticText::new("logs of", "已收到日志"),
    StaticText::new("answers", "已响应"),
    StaticText::new("view-number", "视图编号"),
    StaticText::new("last normal view", "最近的正常视图"),
    StaticText::new("crash vector", "崩溃向量"),
    StaticText::new("commit-number", "提交编号"),
    StaticText::new("log", "日志"),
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
    StaticText::new("timer commit", "心跳"),
    StaticText::new("timer retry", "重试"),
    StaticText::new("timer view change", "视图变更"),
];

pub const CAVEATS: [StaticText; 6] = [
    StaticText::new(
        "There is no reconfiguration, and there are no checkpoints.",
        "不支持成员变更，也没有检查点。",
    ),
    StaticText::new(
        "A restart counter on disk serves as recovery nonce and incarnation number. It survives a lost disk here; a real system would need a clock or an operator for that.",
        "磁盘上的启动计数器用作恢复的 nonce 和实例编号。这里它在磁盘丢失后依然保留；真实系统需要借助时钟或运维人员。",
    ),
    StaticText::new("Reads go through the log, like writes.", "读请求和写请求一样经过日志。"),
    StaticText::new(
        "If more than f replicas are down or recovering at once, the group may stop forever.",
        "如果同时宕机或处于恢复中的副本超过 f 个，集群可能永久停止服务。",
    ),
    LIMITS_OF_JUDGING,
    NODES_ONLY_STOP,
];

const ON: StaticText = StaticText::new("on", "开启");

const SVC: ParamWords = (
    StaticText::new("Wait for a StartViewChange quorum", "等待 StartViewChange 达到法定人数"),
    StaticText::new(
        "A replica sends DoViewChange only after f others have announced the same view",
        "另有 f 个副本宣布同一视图之后，副本才发送 DoViewChange",
    ),
    &[("on", ON), ("off", StaticText::new("off: sends it immediately", "关闭：立即发送"))],
);

const LOG: ParamWords = (
    StaticText::new("Pick the log from the latest view", "采用最新视图的日志"),
    StaticText::new(
        "The new primary ranks logs by their last normal view, and only then by length",
        "新的主节点先按最近的正常视图比较日志，相同时再比较长度",
    ),
    &[("latest", ON), ("longest", StaticText::new("off: the longest log", "关闭：采用最长的日志"))],
);

const RECOVERY: ParamWords = (
    StaticText::new("Recover before rejoining", "先恢复，再加入"),
    StaticText::new(
        "A restarted replica fetches its state from a majority before it participates",
        "重启的副本先从多数派获取状态，再参与协议",
    ),
    &[
        ("on", ON),
        ("off", StaticText::new("off: rejoins with an empty log", "关闭：带着空日志直接加入")),
    ],
);

const TRANSFER: ParamWords = (
    StaticText::new("Keep the log during state transfer", "状态传输期间保留日志"),
    StaticText::new(
        "A replica that learns of a later view keeps its log until the new one arrives",
        "副本得知更新的视图后，在新日志到达之前保留原有日志",
    ),
    &[
        ("keep", ON),
        (
            "paper",
            StaticText::new(
                "off: truncates it first, as in section 5.2",
                "关闭：按论文 5.2 节，先截断日志",
            ),
        ),
    ],
);

const SESSIONS: ParamWords = (
    StaticText::new("Client table", "客户端表"),
    StaticText::new(
        "Replicas record each client’s last request, so a retry is not executed twice",
        "副本记录每个客户端的最后一个请求，重试不会被重复执行",
    ),
    &[("on", ON), ("off", StaticText::new("off: executes retries again", "关闭：重试会再次执行"))],
);

const VECTORS: ParamWords = (
    StaticText::new("Crash vectors", "崩溃向量"),
    StaticText::new(
        "A StartViewChange no longer counts once its sender is known to have restarted",
        "一旦得知发送者已经重启，它此前的 StartViewChange 就不再计入法定人数",
    ),
    &[("on", ON), ("off", StaticText::new("off: as in the paper", "关闭：按论文原文"))],
);

/// Title, meaning and values of a parameter.
pub fn param(key: &str) -> Option<ParamWords> {
    let words = match key {
        "clients" => (
            StaticText::new("Clients", "客户端数"),
            StaticText::new("Nodes that read and write", "读写数据的节点"),
            &[] as &[_],
        ),
        "n" => (
            StaticText::new("Replicas", "副本数"),
            StaticText::new("2f + 1 replicas tolerate f failures", "2f + 1 个副本可容忍 f 个故障"),
            &[] as &[_],
        ),
        "election" => (
            StaticText::new("View change timeout (ms)", "视图变更超时（毫秒）"),
            StaticText::new(
                "How long a backup waits to hear from the primary before it starts a view change",
                "备份这么久收不到主节点的消息就发起视图变更",
            ),
            &[] as &[_],
        ),
        "svc" => SVC,
        "log" => LOG,
        "recovery" => RECOVERY,
        "transfer" => TRANSFER,
        "sessions" => SESSIONS,
        "vectors" => VECTORS,
        _ => return timeouts::param(key),
    };
    Some(words)
}

pub fn note_zh(note: Note) -> String {
    match note {
        Note::Client(ClientNote::IsNoLeader) => String::from("不是主节点"),
        Note::Client(note) => shared::note_zh(note),
        Note::MissesPrimary(primary) => format!("等待 {primary} 超时"),
        Note::ChangesTo { view } => format!("发起视图变更，转向视图 {view}"),
        Note::OffersLog { view } => format!("把日志发给视图 {view} 的主节点"),
        Note::Begins { view, log_of } => format!("采用 {log_of} 的日志，作为主节点启动视图 {view}"),
        Note::Follows(primary) => format!("成为 {primary} 的备份"),
        Note::Lacks { op } => format!("缺少操作 {op}"),
        Note::HearsOf { view } => format!("得知视图 {view} 已经启动"),
        Note::CutsFrom { op } => format!("从操作 {op} 起截断日志"),
        Note::Commits { op } => format!("提交到操作 {op}"),
        Note::LostMemory => String::from("状态已丢失，开始恢复"),
        Note::Recovers { view } => format!("在视图 {view} 完成恢复"),
        Note::IgnoresOldIncarnation(sender) => format!("忽略这条消息，因为 {sender} 此后重启过"),
    }
}

/// What the replicas did wrong. Wrong answers have texts of their own.
pub fn finding_zh(finding: &Finding) -> String {
    match finding {
        Finding::Answer(_) => String::new(),
        Finding::Committed(log) => format!("操作 {} 已提交", log.length()),
        Finding::Forgotten { primary, view, op } => {
            format!("已提交的操作 {op} 丢失：视图 {view} 的主节点 {primary} 没有它")
        }
        Finding::NotCommitted { replica, op } => {
            format!("{replica} 把未提交的操作 {op} 当作已提交")
        }
        Finding::Apart { replica, op } => {
            format!("状态机出现分歧：截至操作 {op}，{replica} 执行的操作与其他副本不同")
        }
        Finding::Twice { replica, op } => {
            format!("{replica} 重复执行了一个请求，第二次是操作 {op}")
        }
    }
}
