//! Texts of PBFT.

use splitbrain_base::lang::LocalizedText;

use crate::pbft::{Digest, Finding, Note};
use crate::register_clients::view as clients;
use crate::replicated_log::view::{self as shared};

pub(crate) fn note(note: Note) -> LocalizedText {
    let zh = match note {
        Note::Client(note) => shared::note(note).zh,
        Note::AsksAll => String::from("超时，向所有副本发送请求"),
        Note::RepliesDiffer(replica) => format!("收到 {replica} 的响应，与之前的不一致"),
        Note::Prepared { sequence, digest } => format!("序号 {sequence} 上的 {digest} 已准备"),
        Note::Executes { sequence, digest } => format!("执行序号 {sequence} 上的 {digest}"),
        Note::RejectsForgedRequest => String::from("拒绝没有客户端签名的请求"),
        Note::RejectsConflict { sequence } => format!("拒绝序号 {sequence} 上的第二个请求"),
        Note::RejectsViewChange(replica) => format!("拒绝 {replica} 发来的无效 ViewChange"),
        Note::RejectsNewView { view } => format!("拒绝视图 {view} 的无效 NewView"),
        Note::TimesOut { view } => format!("超时，请求进入视图 {view}"),
        Note::Joins { view } => format!("加入转向视图 {view} 的视图变更"),
        Note::Enters { view } => format!("进入视图 {view}"),
    };
    LocalizedText::new(note.to_string(), zh)
}

pub fn finding(finding: &Finding) -> LocalizedText {
    let zh = match finding {
        Finding::Answer(broken) => return clients::finding(*broken),
        Finding::Committed(log) => {
            format!("序号 {}（{}）已提交", log.length(), log.last().unwrap_or(&Digest::Null))
        }
        Finding::Diverged { replica, sequence, own, other } => format!(
            "诚实副本出现分歧：{replica} 在序号 {sequence} 执行 {own}，而那里已经执行过 {other}"
        ),
        Finding::Twice { replica, sequence } => {
            format!("{replica} 重复执行了一个请求，第二次在序号 {sequence}")
        }
        Finding::Forged { replica, digest } => {
            format!("{replica} 执行了 {digest}，但没有客户端发出过这个请求")
        }
    };
    LocalizedText { en: finding.to_string(), zh }
}
