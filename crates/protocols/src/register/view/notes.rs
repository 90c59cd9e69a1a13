//! The words for the notes and explanations of the quorum register.

use splitbrain_base::localized;
use splitbrain_presentation::note_text::NoteText;
use splitbrain_presentation::refusal::Rule;
use splitbrain_presentation::remark::RemarkKind::Step;

use crate::register::Note;
use crate::register_clients::value_text;
use crate::register_clients::view::value_word;
use crate::view::translated;

pub fn text(note: Note, from: &str) -> NoteText {
    match note {
        // Replicas
        Note::Keeps(None) => translated!(note, "保存 {}", value_word(None).zh),
        Note::Keeps(Some(value)) => {
            translated!(note, "保存 {value}").told(Step).plural(format!("store {value}")).because(
                "A replica does not undo a write, even if the write never completes",
                "即使写入最终没有完成，副本也不会撤销它",
            )
        }
        Note::KeepsNewer(value) => {
            let own = value_text(value);
            translated!(note, "保留版本更高的 {}", value_word(value).zh).refusing(
                Rule::switch("keep", "latest").major(
                    localized!("ignores {from}’s write", "忽略 {from} 的写入"),
                    localized!("its own value, {own}, is newer", "自己保存的值 {own} 更新"),
                ),
            )
        }

        // Clients
        Note::WritesBack(None) => translated!(note, "写回 {}", value_word(None).zh),
        Note::WritesBack(Some(value)) => translated!(note, "写回 {value}")
            .told(Step)
            .because(
                "A read returns only once a write quorum has its value",
                "该值到达写法定人数个副本之后，读取才返回",
            )
            .refusing(Rule::switch("back", "off").routine(
                localized!("writes {value} back", "先写回 {value}"),
                localized!("no later read may miss it", "之后的读取必须能看到它"),
            )),
        Note::Reads(value) => translated!(note, "读到 {}", value_word(value).zh),
        Note::HasWritten(value) => translated!(note, "已写入 {}", value_word(value).zh),
    }
}
