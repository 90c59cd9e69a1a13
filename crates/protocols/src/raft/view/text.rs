//! Texts of Raft.

use splitbrain_base::lang::LocalizedText;

use crate::raft::{Entries, Finding, Position};
use crate::register_clients::view as clients;

pub use crate::facts::raft::{PROPERTIES, STATE_LABELS};

/// For instance `2 (x=1)`.
fn last_of(entries: &Entries) -> String {
    let command = entries.last().map_or_default(ToString::to_string);
    format!("{} ({command})", entries.end().index)
}

/// The English is as in the run's text, but the commonest entries have their commands or their
/// terms in words.
pub(crate) fn finding(finding: &Finding) -> LocalizedText {
    let en = match finding {
        Finding::Committed(entries) => format!("entry {} is committed", last_of(entries)),
        Finding::NotCommitted { server, entry: Position { index, term } } => {
            format!("{server} treats entry {index} from term {term} as committed, but it is not")
        }
        Finding::Incomplete { leader, term, entry: Position { index, .. } } => {
            format!(
                "{leader} is leader for term {term} but lacks the committed entry at index {index}"
            )
        }
        Finding::Lost { entry: Position { index, .. }, copies, needed } => {
            format!("committed entry {index} is on {copies} of the {needed} disks required")
        }
        _ => finding.to_string(),
    };
    let zh = match finding {
        Finding::Answer(broken) => return clients::finding(*broken),
        Finding::Committed(entries) => {
            format!("条目 {} 已提交", last_of(entries))
        }
        Finding::TwoLeaders { term, first, second } => {
            format!("{first} 和 {second} 都是任期 {term} 的领导者")
        }
        Finding::Unmatched { a, b, index } => {
            format!("{a} 和 {b} 在索引 {index} 处任期相同，日志却不一致")
        }
        Finding::Incomplete { leader, term, entry } => {
            format!("{leader} 是任期 {term} 的领导者，却缺少索引 {} 处已提交的条目", entry.index)
        }
        Finding::Lost { entry, copies, needed } => {
            format!("已提交的条目 {} 只在 {copies} 个磁盘上，而需要 {needed} 个", entry.index)
        }
        Finding::NotCommitted { server, entry } => {
            format!("{server} 把未提交的条目 {entry} 当作已提交")
        }
        Finding::Apart { server, index } => {
            format!("{server} 的状态机出现分歧：到索引 {index} 为止应用的命令不同")
        }
        Finding::Twice { server, entry } => {
            format!("{server} 在条目 {entry} 重复执行了一个命令")
        }
    };
    LocalizedText::new(en, zh)
}
