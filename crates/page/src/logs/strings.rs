//! Texts about replicated logs.

use splitbrain_base::lang::Lang;
use splitbrain_presentation::lanes::{OperationEnd, rounded};
use splitbrain_presentation::logs::Share;
use splitbrain_sim::time::Time;

use crate::strings::words;

words! {
    LOGS: "Logs of the servers", "各服务器的日志";
    COMMIT: "commit", "提交";
    COMMIT_INDEX: "The server knows that the entries up to this index are committed",
        "该服务器知道到此索引为止的条目都已提交";
    COPIES: "stored", "已存储";
    COPIES_OF_OLD: "on old members", "旧成员已存储";
    COPIES_OF_NEW: "on new members", "新成员已存储";
    COPIES_MEANING: "How many servers have stored the entry", "有多少台服务器已存储该条目";
    TRUTH_MEANING: "What is committed, whatever the servers know", "实际已提交的位置，与服务器所知无关";
    SNAPSHOT: "A snapshot stands for these entries", "这些条目已由快照代替";
    VOTE: "points to whom a server voted for", "指向服务器投票给了谁";
    IN_SNAPSHOT: ", now in the snapshot", "，现在快照中";
    NO_MEMBER: "Its copies do not count: it is no member", "它的副本不算数：它不是成员";
    NOTHING_WAITS: "No entry waits to be committed.", "没有等待提交的条目。";
    LOGS_TAB: "Logs", "日志";
    CLIENTS: "Clients", "客户端";
    NOBODY_ASKED: "No client has asked anything yet.", "还没有客户端发出请求。";
    ASKED: "asked", "问了谁";
    WAS_TOLD: "was told", "得到的答复";
    HAPPENED: "what really happened", "实际情况";
    WAITS: "waits…", "等待中……";
    NOTHING: "nothing", "无答复";
    OK: "ok", "成功";
    NOT_LEADER: "“not me”", "“别问我”";
}

pub fn ask(leader: &str, lang: Lang) -> String {
    match lang {
        Lang::En => format!("“ask {leader}”"),
        Lang::Zh => format!("“去问 {leader}”"),
    }
}

/// Stands for attempts that are left out.
pub fn more(count: usize, lang: Lang) -> String {
    match lang {
        Lang::En => format!("{count} more"),
        Lang::Zh => format!("另有 {count} 次"),
    }
}

/// How an operation stands that began at `asked`.
pub fn end(asked: Time, end: OperationEnd, lang: Lang) -> String {
    let took = |until: Time| rounded(Time(until.since(asked)));
    match (end, lang) {
        (OperationEnd::Open, Lang::En) => format!("waiting since {} ms", rounded(asked)),
        (OperationEnd::Open, Lang::Zh) => format!("自 {} ms 起等待", rounded(asked)),
        (OperationEnd::Answered(at), Lang::En) => format!("ok after {} ms", took(at.time)),
        (OperationEnd::Answered(at), Lang::Zh) => format!("{} ms 后成功", took(at.time)),
        (_, Lang::En) => String::from("crashed without an answer"),
        (_, Lang::Zh) => String::from("没等到答复就崩溃了"),
    }
}

pub fn copies(share: Share, lang: Lang) -> String {
    let Share { copies, servers } = share;
    match lang {
        Lang::En => format!("{copies} of {servers}"),
        Lang::Zh => format!("{copies}/{servers}"),
    }
}

pub fn truly(committed: u32, lang: Lang) -> String {
    match lang {
        Lang::En => format!("really {committed}"),
        Lang::Zh => format!("实际 {committed}"),
    }
}

pub fn leads(term: u32, lang: Lang) -> String {
    match lang {
        Lang::En => format!("leads term {term}"),
        Lang::Zh => format!("领导任期 {term}"),
    }
}

pub fn why_not(index: u32, lang: Lang) -> String {
    match lang {
        Lang::En => format!("Why is index {index} not committed?"),
        Lang::Zh => format!("索引 {index} 为何尚未提交？"),
    }
}

pub fn is_committed(index: u32, lang: Lang) -> String {
    match lang {
        Lang::En => format!("Index {index} is committed."),
        Lang::Zh => format!("索引 {index} 已提交。"),
    }
}

pub fn was_committed(index: u32, lang: Lang) -> String {
    match lang {
        Lang::En => format!("Index {index} was committed, and is lost."),
        Lang::Zh => format!("索引 {index} 曾已提交，却丢失了。"),
    }
}

/// The name of an entry, for pointers and screen readers.
pub fn entry(index: u32, term: u32, command: &str, is_on_disk: bool, lang: Lang) -> String {
    let (text, unwritten) = match lang {
        Lang::En => (format!("{command}: index {index}, term {term}"), ", not yet on disk"),
        Lang::Zh => (format!("{command}：索引 {index}，任期 {term}"), "，尚未落盘"),
    };
    if is_on_disk { text } else { text + unwritten }
}
