//! Texts of primary–backup replication.

use splitbrain_base::lang::{LocalizedText, StaticText};
use splitbrain_presentation::topics::replication_scheme::ReplicationScheme;

use crate::backup::{Acknowledge, Finding};
use crate::register_clients::view::value_word;
use crate::register_clients::{key_name, view as clients};

pub use crate::facts::backup::{PROPERTIES, STATE_LABELS};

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
