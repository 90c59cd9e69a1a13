//! Texts of chain replication.

use splitbrain_base::lang::{LocalizedText, StaticText};
use splitbrain_presentation::topics::replication_scheme::ReplicationScheme;

use crate::chain::Finding;
use crate::register_clients::view::value_word;
use crate::register_clients::{key_name, view as clients};

pub use crate::facts::chain::{PROPERTIES, STATE_LABELS};

pub(crate) const MANNER: ReplicationScheme = ReplicationScheme {
    name: StaticText::new("Chain", "链式复制"),
    order: StaticText::new(
        "head to tail, then the tail acknowledges",
        "从链首传到链尾，由链尾确认",
    ),
};
pub const SERVER: StaticText = StaticText::new("server", "服务器");
pub(crate) const MASTER: StaticText = StaticText::new("master", "管理者");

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
