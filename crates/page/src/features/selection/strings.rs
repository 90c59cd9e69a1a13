//! Texts of the tools and menus.

use splitbrain_base::lang::Lang;
use splitbrain_base::{text, words};

words! {
    RESTART: "Restart", "重启";
    RESUME: "Resume", "继续运行";
    PAUSE_NODE: "Pause", "暂停节点";
    PARTITION: "Partition", "网络分区";
    DROP: "Drop", "丢弃";
    DELAY: "Delay", "延迟";
    DUPLICATE: "Duplicate", "重复";
    CORRUPT: "Corrupt", "损坏";
    SKEW: "Clock skew", "时钟偏移";
    SLOW: "Slow", "放慢";
    LOSE_DISK: "Wipe disk", "清空磁盘";
    TWIN: "Byzantine twin", "拜占庭孪生";
    DONE: "Done", "完成";
    ASK: "Request", "请求";
    HEAL_ALL: "Heal all", "全部恢复";
    TOOL_HINT_MESSAGE: "Click a message. Play goes on to the next ones.",
        "点击一条消息。继续播放会停在下一批消息处。";
    TOOL_HINT_QUIET: "No more messages will come. Click an arrow in the timeline.",
        "不会再有新消息了。请点击时间线中的箭头。";
    TOOL_HINT_HIT: "Click more messages, or press Play.",
        "继续点击其他消息，或播放以查看后果。";
    NONE_IN_FLIGHT: "No message is in flight.", "没有在途消息。";
    TOOL_HINT_CUT: "Draw a line between rows, click the nodes of one side, or click a link.",
        "在两行之间画线，依次点击同一侧的节点，或点击一条链路。";
    TOOL_HINT_LINK_CUT: "Click the cut to make it one-way, or click another link.",
        "点击切断处可以改为单向切断，也可以继续点击其他链路。";
    TOOL_HINT_SLOW: "Click a node, or a message to slow its link.",
        "点击节点，或点击消息以放慢其链路。";
    TOOL_HINT_TWIN: "Click a node to make it Byzantine: it gets a twin with the same identity.",
        "点击一个节点，使其成为拜占庭节点：它会得到一个身份相同的孪生节点。";
    TOOL_HINT_SIDE: "Click the nodes that talk to {} instead of the original.",
        "点击要改与 {} 通信的节点。";
    TOOL_HINT_SAME_SIDE: "Click the other nodes of this side.", "点击同一侧的其他节点。";
    BEFORE_SENDING: "Before sending", "发送前";
    AFTER_SENDING: "After sending", "发送后";
    ACT_CUT_OFF: "Cut off", "隔离";
    ACT_HEAL: "Heal partitions", "恢复网络分区";
    ACT_EDIT_FAULT: "Edit its fault…", "修改它的故障…";
    ACT_MORE: "More…", "更多…";
    ACT_CRASH_BEFORE_SENDING: "Crash before it sends", "在发送前崩溃";
    ACT_TWIN: "Create a twin…", "创建孪生节点…";
    ACT_TWIN_SIDE: "Change the twin’s side…", "更改孪生节点的通信对象…";
    ACT_LIE: "Lie: ", "说谎：";
    ACT_ASK: "Send request…", "发送请求…";
}

/// The announcement that playback waits for a tool, with `count` messages in flight.
pub fn held(count: usize, lang: Lang) -> String {
    let s = if count == 1 { "" } else { "s" };
    text!(
        lang,
        "Paused with {count} message{s} in flight. M selects one, and Enter applies the tool.",
        "已暂停，有 {count} 条在途消息。按 M 选择，按 Enter 使用工具。"
    )
}

pub fn when_to_crash(name: &str, kind: &str, lang: Lang) -> String {
    text!(
        lang,
        "Crash {name} before or after sending {kind}?",
        "让 {name} 在发送 {kind} 之前还是之后崩溃？"
    )
}
