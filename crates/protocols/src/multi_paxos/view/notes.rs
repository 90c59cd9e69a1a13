//! The words for the notes and explanations of Multi-Paxos.

use splitbrain_base::localized;
use splitbrain_presentation::note_text::{NoteContext, NoteText};
use splitbrain_presentation::refusal::Rule;
use splitbrain_presentation::remark::RemarkKind::{Campaign, Loss, Outcome, Step};

use crate::multi_paxos::{Message, MultiPaxos, Note};
use crate::replicated_log::view::notes as clients;
use crate::view::translated;

pub fn text(note: Note, context: &NoteContext<MultiPaxos>) -> NoteText {
    let from = context.from;
    match note {
        Note::Client(note) => clients::text(note, from),

        // Acceptors and learners
        Note::Promises(ballot) => translated!(note, "承诺 {ballot}"),
        Note::Refuses { ballot, promised } => {
            let refusal = match context.received {
                Some(Message::Prepare { .. }) => Rule::fixed("Ballot order", "编号顺序")
                    .minor(
                        localized!("rejects Prepare {ballot}", "拒绝 Prepare {ballot}"),
                        localized!("it has promised {promised}", "已承诺更高的编号 {promised}"),
                    )
                    .briefly("rejects", "拒绝"),
                _ => Rule::fixed("Honor promises", "遵守承诺")
                    .major(
                        localized!("rejects {from} as leader", "不再承认 {from} 是领导者"),
                        localized!(
                            "it has promised the higher ballot {promised}",
                            "已承诺更高的编号 {promised}"
                        ),
                    )
                    .briefly("rejects old leader", "不认旧领导者"),
            };
            translated!(note, "拒绝 {ballot}，已承诺 {promised}").refusing(refusal)
        }
        Note::Learns { slot } => translated!(note, "得知截至槽位 {slot} 的选定值"),
        Note::Lacks { slot } => translated!(note, "缺少槽位 {slot} 的选定值").told_as(
            Step,
            localized!("lacks the chosen value of slot {slot}", "缺少槽位 {slot} 的选定值"),
        ),

        // Leaders
        Note::RunsWith(ballot) => translated!(note, "以编号 {ballot} 开始第一阶段").told_as(
            Campaign,
            localized!("starts phase 1 with ballot {ballot}", "以提案编号 {ballot} 开始第一阶段"),
        ),
        Note::Leads(ballot) => translated!(note, "以编号 {ballot} 成为领导者"),
        Note::Adopts { slot, ballot } => {
            translated!(note, "在槽位 {slot} 沿用提案 {ballot} 的值").told(Outcome).refusing(
                Rule::switch("adopt", "ignore")
                    .major(
                        localized!(
                            "must keep the value of ballot {ballot} in slot {slot}",
                            "必须在槽位 {slot} 沿用编号 {ballot} 的值"
                        ),
                        localized!("it may already be chosen", "它可能已被选定"),
                    )
                    .briefly("must adopt", "必须沿用"),
            )
        }
        Note::Fills { slot } => translated!(note, "用空操作填补槽位 {slot}").told(Outcome),
        Note::GivesUp { promised } => translated!(note, "被 {promised} 抢占，退为跟随者").told_as(
            Loss,
            localized!(
                "is preempted by the higher ballot {promised}",
                "被更高的提案编号 {promised} 抢占"
            ),
        ),
        Note::Waits => translated!(note, "窗口已满，命令排队").refusing(
            Rule::fixed("Pipeline window", "流水线窗口")
                .minor(
                    localized!("holds {from}’s request", "暂不处理 {from} 的请求"),
                    localized!("too many slots are still open", "未选定的槽位太多"),
                )
                .briefly("holds the request", "暂不处理"),
        ),
    }
}
