//! Texts about replicated logs.

use splitbrain_base::lang::Lang;
use splitbrain_base::{text, words};
use splitbrain_presentation::events::lanes::{OperationEnd, rounded};
use splitbrain_sim::time::Time;

words! {
    ORIGIN_OF_ENTRY: "Where it came from", "它从哪里来";
    CORRUPT_ENTRY: "Corrupt this entry", "损坏此条目";
    LATEST: "Latest entries", "最新的条目";
    CLIENTS: "What clients saw", "客户端看到的结果";
    NOBODY_ASKED: "No client has sent a request yet.", "还没有客户端发出请求。";
    ASKED: "sent to", "发往";
    WAS_TOLD: "response", "响应";
    HAPPENED: "what happened", "实际情况";
    WAITS: "waiting…", "等待中……";
    NOTHING: "none", "无响应";
    OK: "ok", "成功";
    NOT_LEADER: "“not leader”", "“不是领导者”";
}

pub fn ask(leader: &str, lang: Lang) -> String {
    text!(lang, "“try {leader}”", "“请找 {leader}”")
}

/// The label of a row that replaces `count` omitted attempts.
pub fn more(count: usize, lang: Lang) -> String {
    text!(lang, "{count} more", "另有 {count} 次")
}

/// Describes the status of an operation that was invoked at `asked`.
pub fn end(asked: Time, end: OperationEnd, lang: Lang) -> String {
    let took = |until: Time| rounded(Time(until.since(asked)));
    match end {
        OperationEnd::Open => text!(lang, "waiting since {} ms", "自 {} ms 起等待", rounded(asked)),
        OperationEnd::Answered(at) => text!(lang, "ok after {} ms", "{} ms 后成功", took(at.time)),
        _ => text!(lang, "crashed before a response", "收到响应前已崩溃"),
    }
}
