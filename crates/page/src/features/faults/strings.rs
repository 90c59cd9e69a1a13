//! Texts of the editable sentences of faults and requests.

use splitbrain_base::lang::{Lang, LocalizedText, StaticText};
use splitbrain_base::{localized, text, words};
use splitbrain_scenario::fault_table::field::{Field, VARIANT};

words! {
    FAULT_SENTENCE: "At {at} ms: {what}", "{at} ms：{what}";
    OPERATOR_ASKS: "an operator tells {node} to {verb}", "运维人员让 {node} {verb}";
    REQUEST_KIND: "Request type", "请求类型";
    CRASH_BEFORE_SENDING: "crash before it sends", "在发送前崩溃";
    FOUND_NOTHING: "had no effect", "未生效";
    FAULT_KIND: "Fault type", "故障类型";
    SIDE: "Nodes of this side", "这一侧的节点";
    REQUESTS: "Requests", "请求";
    FAULTS_AND_REQUESTS: "Faults and requests", "故障与请求";
    NO_FAULTS: "None yet. Click a node or a message to add one.", "还没有故障。点击节点或消息即可添加。";
    STILL_TO_COME: "still to come", "尚未发生";
    ALL_FAULTS: "All faults and requests", "全部故障与请求";
    NOT_HERE: "skipped: this run has no such node", "已跳过：这个运行没有该节点";
    TIME_MS: "Time (ms)", "时间（毫秒）";
    FROM: "From", "从";
    TO: "To", "到";
    NTH: "Message number on the link", "该链路上的第几条消息";
    BY_MS: "Amount (ms)", "时长（毫秒）";
    LIE_NUMBER: "Which lie in the message’s menu, from 0", "消息菜单中的第几个谎言（从 0 起）";
    ROT_PLACE: "Which bit or log entry, from 0", "第几个比特或日志条目（从 0 起）";
    RATE: "Clock rate (‰)", "时钟速率（‰）";
    BAD_TIME: "Enter a time in milliseconds, such as 38 or 38.5.",
        "请输入毫秒数，例如 38 或 38.5。";
    BAD_NUMBER: "Enter a number in the valid range.", "请输入有效范围内的数字。";
    BAD_WORD: "1 to 12 letters from a to z, or digits.", "1 到 12 个英文字母或数字。";
    BAD_LETTER: "One letter from a to z.", "一个英文字母。";
    TOO_LONG: "The values are too long for one request.", "这些值太长，一个请求放不下。";
}

/// The label of the button that lists a run's faults, after their name.
pub fn count(faults: usize, lang: Lang) -> String {
    text!(lang, " ({faults})", "（{faults}）")
}

/// The label of a lie's variant or of the place of bit rot.
pub fn index(field: Field) -> StaticText {
    if field == VARIANT { LIE_NUMBER } else { ROT_PLACE }
}

/// Says what a fault hits now that its message of the kind `meant` is gone.
pub fn displaced(meant: &str, hit: Option<&str>, lang: Lang) -> String {
    match hit {
        Some(hit) => {
            text!(lang, "now hits {hit} instead of {meant}", "现在作用于 {hit}，而不是 {meant}")
        }
        None => text!(
            lang,
            "now misses its {meant} and has no effect",
            "现在找不到原来的 {meant}，未生效"
        ),
    }
}

pub fn sends_nothing(node: &str) -> LocalizedText {
    localized!(
        "{node} sends no message that a crash could stop in this run.",
        "在这次运行中，{node} 没有发送任何能被崩溃阻止的消息。"
    )
}
