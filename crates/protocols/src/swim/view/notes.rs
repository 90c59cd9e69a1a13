//! The words for the notes and explanations of SWIM.

use splitbrain_base::localized;
use splitbrain_presentation::note_text::NoteText;
use splitbrain_presentation::refusal::Rule;
use splitbrain_presentation::remark::RemarkKind::{Outcome, Step};

use crate::swim::view::text::status_word;
use crate::swim::{Name, Note, Swim};
use crate::view::translated;

/// In a larger cluster, the steps of single nodes are too many to tell.
const STEPS_TOLD_NODES_MAX: u16 = 25;

pub fn text(swim: &Swim, note: Note, from: &str) -> NoteText {
    let text = match note {
        // Probes
        Note::ProbesIndirectly(target) => translated!(note, "间接探测 {}", Name(target)).told(Step),
        Note::HearsThroughRelay(target) => {
            let target = Name(target);
            NoteText::reaction(localized!(
                "gets {target}’s ack through {from}, so it does not suspect {target}",
                "经 {from} 转发收到 {target} 的确认，因此不怀疑它"
            ))
        }
        Note::ProbeFails(target) => translated!(note, "没有收到 {} 的确认", Name(target)),
        Note::Stretches(factor) => translated!(note, "把健康系数调为 ×{factor}"),

        // Membership
        Note::Suspects(member) => {
            let member = Name(member);
            translated!(note, "怀疑 {member}").refusing(
                Rule::switch("suspect", "off")
                    .minor(
                        localized!("does not declare {member} dead yet", "暂不宣告 {member} 死亡"),
                        localized!("it may only be slow", "它可能只是响应慢"),
                    )
                    .briefly("only suspects", "只是怀疑"),
            )
        }
        Note::Declares(member) => translated!(note, "宣告 {} 死亡", Name(member)),
        Note::Hears(member, status) => {
            translated!(note, "得知 {} {}", Name(member), status_word(status).zh)
        }
        Note::Refutes(incarnation) => {
            translated!(note, "以化身号 {incarnation} 反驳").told(Outcome)
        }
        Note::IgnoresUpdate(member) => {
            let member = Name(member);
            NoteText::from(
                Rule::switch("incarnation", "off")
                    .minor(
                        localized!(
                            "ignores what {from} says of {member}",
                            "忽略 {from} 关于 {member} 的说法"
                        ),
                        localized!("it has newer information", "自己掌握的消息更新"),
                    )
                    .briefly("ignores", "忽略"),
            )
        }
    };
    if swim.count > STEPS_TOLD_NODES_MAX { NoteText::new(text.label) } else { text }
}
