//! Texts of Multi-Paxos.

use splitbrain_base::lang::LocalizedText;

use crate::multi_paxos::Finding;
use crate::register_clients::view as clients;

/// What the servers did wrong. Wrong answers have texts of their own.
pub(crate) fn finding(finding: &Finding) -> LocalizedText {
    let zh = match finding {
        Finding::Answer(broken) => return clients::finding(*broken),
        Finding::Chosen(values) => format!("截至槽位 {} 均已选定", values.length()),
        Finding::TwoValues { slot, ballot } => {
            format!("槽位 {slot} 以编号 {ballot} 选定了第二个值")
        }
        Finding::NotChosen { server, slot } => {
            format!("{server} 在槽位 {slot} 得知了一个并未选定的值")
        }
        Finding::Apart { server, slot } => {
            format!("状态机出现分歧：截至槽位 {slot}，{server} 应用的命令序列与其他服务器不同")
        }
        Finding::Twice { server, slot } => {
            format!("{server} 在槽位 {slot} 重复应用了一条命令")
        }
    };
    LocalizedText::new(finding.to_string(), zh)
}
