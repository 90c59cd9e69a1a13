//! Texts of SWIM.

use splitbrain_base::lang::{LocalizedText, StaticText};

use crate::swim::{Finding, Name, Spread, Status};

pub use crate::facts::swim::STATE_LABELS;

pub const MEMBER: StaticText = StaticText::new("member", "成员");

pub fn status_word(status: Status) -> StaticText {
    match status {
        Status::Alive => StaticText::new("alive", "存活"),
        Status::Suspect => StaticText::new("suspect", "可疑"),
        Status::Dead => StaticText::new("dead", "死亡"),
    }
}

pub(crate) fn finding(finding: Finding) -> LocalizedText {
    let zh = match finding {
        Finding::Crash { member, spread } => {
            let member = Name(member);
            match spread {
                Spread::OneSuspects => format!("{member} 的崩溃首次被检测到"),
                Spread::AllSuspect => format!("已没有运行中的节点认为 {member} 存活"),
                Spread::OneDeclared => format!("第一个节点宣告 {member} 死亡"),
                Spread::AllDeclared => format!("每个运行中的节点都已宣告 {member} 死亡"),
            }
        }
        Finding::FalseSuspicion { member, by } => {
            format!("{} 怀疑并未崩溃的 {}", Name(by), Name(member))
        }
        Finding::FalsePositive { member, by, .. } => {
            format!("{} 认为 {} 已死亡，但它并没有崩溃", Name(by), Name(member))
        }
        Finding::Cleared { member } => format!("每个运行中的节点都认为 {} 存活", Name(member)),
        Finding::Revived { member, by } => {
            format!("一条过期的更新使 {} 把已死亡的 {} 复活了", Name(by), Name(member))
        }
    };
    LocalizedText::new(finding.to_string(), zh)
}
