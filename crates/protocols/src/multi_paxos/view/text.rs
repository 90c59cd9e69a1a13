//! Texts of Multi-Paxos.

use splitbrain_base::lang::LocalizedText;

use crate::multi_paxos::{Finding, Note};
use crate::register_clients::view as clients;
use crate::replicated_log::view::{self as shared};

pub(crate) fn note(note: Note) -> LocalizedText {
    let zh = match note {
        Note::Client(note) => shared::note(note).zh,
        Note::RunsWith(ballot) => format!("以编号 {ballot} 开始第一阶段"),
        Note::Promises(ballot) => format!("承诺 {ballot}"),
        Note::Refuses { ballot, promised } => format!("拒绝 {ballot}，已承诺 {promised}"),
        Note::Leads(ballot) => format!("以编号 {ballot} 成为领导者"),
        Note::Adopts { slot, ballot } => format!("在槽位 {slot} 沿用提案 {ballot} 的值"),
        Note::Fills { slot } => format!("用空操作填补槽位 {slot}"),
        Note::GivesUp { promised } => format!("被 {promised} 抢占，退为跟随者"),
        Note::Waits => String::from("窗口已满，命令排队"),
        Note::Learns { slot } => format!("得知截至槽位 {slot} 的选定值"),
        Note::Lacks { slot } => format!("缺少槽位 {slot} 的选定值"),
    };
    LocalizedText::new(note.to_string(), zh)
}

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
