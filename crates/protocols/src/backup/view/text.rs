//! Texts of primary–backup replication.

use splitbrain_base::lang::{LocalizedText, StaticText};
use splitbrain_presentation::topics::replication_scheme::ReplicationScheme;

use crate::backup::{Acknowledge, Finding, Note};
pub use crate::facts::backup::{PROPERTIES, STATE_LABELS};
use crate::register_clients::view::value_word;
use crate::register_clients::{key_name, view as clients};

pub const SERVER: StaticText = StaticText::new("server", "服务器");
pub(crate) const MONITOR: StaticText = StaticText::new("monitor", "监视器");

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

pub(crate) fn note(note: Note) -> LocalizedText {
    let zh = match note {
        Note::Suspects(server) => format!("怀疑 {server} 已失效"),
        Note::Promotes(server) => format!("把 {server} 提升为主节点"),
        Note::TakesOver { term } => format!("成为任期 {term} 的主节点"),
        Note::StepsDown { term } => format!("得知任期 {term}，退位"),
        Note::Refuses { term } => format!("拒绝旧任期 {term} 的日志"),
        Note::Forgets { key, value } => {
            format!("丢弃 {} = {}", key_name(key), value_word(value).zh)
        }
        Note::LeavesOut(server) => format!("把 {server} 移出同步副本集"),
        Note::TakesIn(server) => format!("把 {server} 加入同步副本集"),
        Note::IsNoPrimary => String::from("不是主节点"),
        Note::LosesLease => String::from("租约到期"),
        Note::HasNoLease => String::from("没有租约，不处理请求"),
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
        Finding::Lost { key, value, primary } => {
            let (key, value) = (key_name(key), value_word(value).zh);
            format!("写入丢失：{key} = {value} 已确认，但 {primary} 没有这次写入")
        }
        Finding::TwoPrimaries { old, new } => {
            format!("脑裂：{new} 已经接任，{old} 却仍以主节点身份响应")
        }
        Finding::Apart { backup, primary } => {
            format!("日志分叉：{backup} 的日志不是主节点 {primary} 日志的前缀")
        }
    };
    LocalizedText::new(finding.to_string(), zh)
}
