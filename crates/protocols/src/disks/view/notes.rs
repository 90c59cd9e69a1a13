//! The words for the notes and explanations of the disk array.

use splitbrain_base::localized;
use splitbrain_presentation::note_text::NoteText;
use splitbrain_presentation::refusal::Rule;
use splitbrain_presentation::remark::RemarkKind::{Loss, Outcome, Step};

use crate::disks::{DiskSet, Note};
use crate::view::translated;

pub fn text(note: Note) -> NoteText {
    match note {
        Note::Corrects { bit } => translated!(note, "纠正了校正子指向的第 {bit} 位").told(Outcome),
        Note::DetectsError => translated!(note, "检测到无法纠正的错误").told(Outcome).refusing(
            Rule::switch("check", "none").major(
                localized!("withholds its shard", "不返回分片"),
                localized!("it has an error that cannot be corrected", "它有无法纠正的错误"),
            ),
        ),
        Note::Reconstructs { block, from } => {
            translated!(note, "用 {} 恢复出 {block}", listed(from)).told(Step)
        }
        Note::Rebuilds { disk, from } => {
            translated!(note, "用 {} 重建 {disk}", listed(from)).told(Outcome)
        }
        Note::CannotRebuild { disk, readable, needed } => {
            translated!(note, "无法重建 {disk}：需要 {needed} 个分片，只能读到 {readable} 个")
                .told(Loss)
        }
        Note::Scrubs { repairs } => {
            translated!(note, "巡检条带，重写 {}", listed(repairs)).told(Outcome)
        }
        Note::Replays => translated!(note, "重放日志中的写入").told(Outcome),
        Note::Resyncs => translated!(note, "发现有未完成的写入，重新同步条带").told(Outcome),
        Note::MarksStale(disks) => {
            translated!(note, "把错过写入的 {} 标记为过期", listed(disks)).told(Loss)
        }
    }
}

/// Lists disks in Chinese.
fn listed(disks: DiskSet) -> String {
    Vec::from_iter(disks.iter().map(|disk| disk.to_string())).join("、")
}
