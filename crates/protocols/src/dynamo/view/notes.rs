//! The words for the notes and explanations of Dynamo.

use splitbrain_base::localized;
use splitbrain_presentation::note_text::NoteText;
use splitbrain_presentation::refusal::Rule;
use splitbrain_presentation::remark::RemarkKind::{Answer, Outcome, Timeout};

use crate::dynamo::view::text::{contents, versions};
use crate::dynamo::{Data, Note};
use crate::view::translated;

pub fn text(note: &Note) -> NoteText {
    match note {
        // Servers
        Note::Keeps(siblings) => {
            let count = siblings.iter().count();
            let refusal = (count > 1).then(|| {
                Rule::switch("conflict", "last")
                    .major(
                        localized!(
                            "keeps {count} versions and overwrites none",
                            "同时保留 {count} 个版本"
                        ),
                        localized!("they are concurrent", "它们是并发写入的，不能互相覆盖"),
                    )
                    .briefly("keeps siblings", "保留并列版本")
            });
            translated!(note, "保存 {}", versions(siblings).zh).refusing(refusal)
        }
        Note::LastWriteWins { kept, lost } => NoteText::reaction(localized!(
            "keeps {} and discards {}, because the later timestamp wins",
            "按时间戳较晚者获胜，保留 {}，丢弃 {}",
            contents(*kept),
            contents(*lost)
        )),
        Note::KeepsFor(home, siblings) => {
            translated!(note, "替 {home} 暂存 {}", versions(siblings).zh).told_as(
                Outcome,
                localized!("stores a hinted write for {home}", "替 {home} 暂存一次写入"),
            )
        }
        Note::AsksSpare { spare, home } => {
            translated!(note, "改用 {spare} 顶替 {home}").told(Timeout)
        }
        Note::Repairs(home) => translated!(note, "对 {home} 进行读修复").told(Outcome),
        Note::HasHandedOff(home) => translated!(note, "完成向 {home} 的提示移交").told(Outcome),

        // Clients. Their reads and writes of registers are told as operations.
        Note::Merges(siblings) => translated!(note, "合并 {}", versions(siblings).zh).told(Outcome),
        Note::Finds(data @ Data::Register(..)) => translated!(note, "读到 {}", contents(*data).zh),
        Note::HasWritten(data @ Data::Register(..)) => {
            translated!(note, "已写入 {}", contents(*data).zh)
        }
        Note::Finds(cart) => translated!(note, "读到 {}", contents(*cart).zh)
            .told_as(Answer, localized!("reads the cart {}", "读到购物车 {}", contents(*cart))),
        Note::HasWritten(cart) => translated!(note, "已写入 {}", contents(*cart).zh)
            .told_as(Answer, localized!("saves the cart {}", "保存购物车 {}", contents(*cart))),
    }
}
