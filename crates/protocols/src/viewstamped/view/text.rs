//! Texts of Viewstamped Replication.

use splitbrain_base::lang::LocalizedText;

use crate::register_clients::view as clients;
use crate::replicated_log::view::{self as shared};
use crate::viewstamped::{ClientNote, Finding, Note};

pub(crate) fn note(note: Note) -> LocalizedText {
    let zh = match note {
        Note::Client(ClientNote::IsNoLeader) => String::from("不是主节点"),
        Note::Client(note) => shared::note(note).zh,
        Note::MissesPrimary(primary) => format!("等待 {primary} 超时"),
        Note::ChangesTo { view } => format!("发起视图变更，转向视图 {view}"),
        Note::OffersLog { view } => format!("把日志发给视图 {view} 的主节点"),
        Note::Begins { view, log_of } => format!("采用 {log_of} 的日志，作为主节点启动视图 {view}"),
        Note::Follows(primary) => format!("成为 {primary} 的备份"),
        Note::Lacks { op } => format!("缺少操作 {op}"),
        Note::HearsOf { view } => format!("得知视图 {view} 已经启动"),
        Note::CutsFrom { op } => format!("从操作 {op} 起截断日志"),
        Note::Commits { op } => format!("提交到操作 {op}"),
        Note::LostMemory => String::from("状态已丢失，开始恢复"),
        Note::Recovers { view } => format!("在视图 {view} 完成恢复"),
        Note::IgnoresOldIncarnation(sender) => format!("忽略这条消息，因为 {sender} 此后重启过"),
    };
    LocalizedText::new(note.to_string(), zh)
}

/// What the replicas did wrong. Wrong answers have texts of their own.
pub(crate) fn finding(finding: &Finding) -> LocalizedText {
    let zh = match finding {
        Finding::Answer(broken) => return clients::finding(*broken),
        Finding::Committed(log) => format!("操作 {} 已提交", log.length()),
        Finding::Forgotten { primary, view, op } => {
            format!("已提交的操作 {op} 丢失：视图 {view} 的主节点 {primary} 没有它")
        }
        Finding::NotCommitted { replica, op } => {
            format!("{replica} 把未提交的操作 {op} 当作已提交")
        }
        Finding::Apart { replica, op } => {
            format!("状态机出现分歧：截至操作 {op}，{replica} 执行的操作与其他副本不同")
        }
        Finding::Twice { replica, op } => {
            format!("{replica} 重复执行了一个请求，第二次是操作 {op}")
        }
    };
    LocalizedText::new(finding.to_string(), zh)
}
