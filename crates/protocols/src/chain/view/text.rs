//! Texts of chain replication.

use splitbrain_base::lang::{LocalizedText, StaticText};
use splitbrain_presentation::topics::replication_scheme::ReplicationScheme;

use crate::chain::{Finding, Note};
pub use crate::facts::chain::{PROPERTIES, STATE_LABELS};
use crate::register_clients::view::value_word;
use crate::register_clients::{key_name, view as clients};

pub(crate) const MANNER: ReplicationScheme = ReplicationScheme {
    name: StaticText::new("Chain", "链式复制"),
    order: StaticText::new(
        "head to tail, then the tail acknowledges",
        "从链首传到链尾，由链尾确认",
    ),
};
pub const SERVER: StaticText = StaticText::new("server", "服务器");
pub(crate) const MASTER: StaticText = StaticText::new("master", "管理者");

pub(crate) fn note(note: Note) -> LocalizedText {
    let zh = match note {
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
        Note::Finds { key, value } => format!("读到 {} = {}", key_name(key), value_word(value).zh),
        Note::HasWritten { key, value } => {
            format!("已写入 {} = {}", key_name(key), value_word(value).zh)
        }
    };
    LocalizedText::new(note.to_string(), zh)
}

/// What the servers did wrong. Wrong answers have texts of their own.
pub(crate) fn finding(finding: Finding) -> LocalizedText {
    let zh = match finding {
        Finding::Answer(broken) => return clients::finding(broken),
        Finding::Lost { key, value, server } => {
            let (key, value) = (key_name(key), value_word(value).zh);
            format!("{key} = {value} 已确认，但 {server} 没有这次写入")
        }
        Finding::Apart { server, predecessor } => {
            format!("历史分叉：{server} 的历史不是前驱 {predecessor} 历史的前缀")
        }
    };
    LocalizedText::new(finding.to_string(), zh)
}
