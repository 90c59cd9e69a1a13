//! Texts of Viewstamped Replication.

use splitbrain_base::lang::LocalizedText;

use crate::register_clients::view as clients;
use crate::viewstamped::Finding;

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
