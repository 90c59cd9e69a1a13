//! Texts of PBFT.

use splitbrain_base::lang::LocalizedText;

use crate::pbft::{Digest, Finding};
use crate::register_clients::view as clients;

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
