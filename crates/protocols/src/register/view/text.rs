//! Texts of the quorum register.

use splitbrain_base::lang::StaticText;
use splitbrain_presentation::internal::names;
use splitbrain_presentation::protocol_view::{NODES_ONLY_STOP, ParamWords, QUORUM_VALUES};

use crate::register_clients::view::LIMITS_OF_JUDGING;

pub const PROTOCOL: StaticText = names::REGISTER;
pub const REPLICA: StaticText = StaticText::new("replica", "副本");

/// The labels of the state's rows.
pub const STATE_LABELS: &[StaticText] = &[
    StaticText::new("operation", "操作"),
    StaticText::new("responses", "已收到的响应"),
    StaticText::new("values", "收到的值"),
    StaticText::new("storing", "正在写入"),
    StaticText::new("stored", "已保存"),
    StaticText::new("answer", "响应"),
    StaticText::new("to do", "排队中"),
    StaticText::new("read", "读取"),
    StaticText::new("write", "写入"),
    StaticText::new("is written", "已写入"),
    StaticText::new("is null", "为空"),
    StaticText::new("is", "为"),
    StaticText::new("null", "空"),
    StaticText::new("tag", "版本"),
    StaticText::new("{} of {}", "{}/{}"),
    StaticText::new("timer retry", "重试"),
];

pub const CAVEATS: [StaticText; 4] = [
    StaticText::new(
        "A client runs one operation at a time and queues any others.",
        "客户端一次只执行一个操作，其余的排队等待。",
    ),
    StaticText::new(
        "A restarted client abandons its pending operation, and gets a new identity if its disk is empty. ABD assumes that clients don’t restart. Here one may reuse a version tag, so ties are broken by value.",
        "客户端重启后放弃未完成的操作；如果磁盘是空的，还会获得新的身份。ABD 假设客户端不会重启。这里重启的客户端可能重复使用版本标签，所以标签相同时按值决定先后。",
    ),
    LIMITS_OF_JUDGING,
    NODES_ONLY_STOP,
];

const WRITE_BACK: ParamWords = (
    StaticText::new("Write-back on read", "读后写回"),
    StaticText::new(
        "A read stores its value on a write quorum before it returns (ABD)",
        "读取先把值写入写法定人数个副本，然后才返回（ABD）",
    ),
    &[
        ("on", StaticText::new("on", "开启")),
        ("off", StaticText::new("off: reads return right away", "关闭：读取直接返回")),
    ],
);

const TAG: ParamWords = (
    StaticText::new("Versions from a quorum", "从法定人数获取版本号"),
    StaticText::new(
        "A write queries a read quorum and picks the next higher version",
        "写入先查询读法定人数个副本，再选用更高的版本号",
    ),
    &[
        ("ask", StaticText::new("queries a read quorum", "查询读法定人数")),
        ("clock", StaticText::new("off: uses the writer’s clock", "关闭：使用写入方的时钟")),
    ],
);

const KEEP: ParamWords = (
    StaticText::new("Highest version wins", "版本最高者胜出"),
    StaticText::new(
        "A replica ignores a write that is older than its own value",
        "副本忽略比自己的值更旧的写入",
    ),
    &[
        ("highest", StaticText::new("keeps the highest version", "保留版本最高的值")),
        ("latest", StaticText::new("off: keeps the last to arrive", "关闭：保留最后到达的值")),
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
            StaticText::new("Replicas (N)", "副本数（N）"),
            StaticText::new("The replication factor", "复制因子"),
            &[] as &[_],
        ),
        "r" => (
            StaticText::new("Read quorum (R)", "读法定人数（R）"),
            StaticText::new(
                "How many replicas must respond to a read",
                "一次读取需要多少个副本响应",
            ),
            QUORUM_VALUES,
        ),
        "w" => (
            StaticText::new("Write quorum (W)", "写法定人数（W）"),
            StaticText::new("How many replicas must persist a write", "一次写入需要多少个副本落盘"),
            QUORUM_VALUES,
        ),
        "back" => WRITE_BACK,
        "tag" => TAG,
        "keep" => KEEP,
        _ => return None,
    };
    Some(words)
}
