//! The words for the notes and explanations of the clients of every replicated log.

use splitbrain_base::localized;
use splitbrain_presentation::note_text::NoteText;
use splitbrain_presentation::refusal::Rule;

use crate::register_clients::key_name;
use crate::register_clients::view::value_word;
use crate::replicated_log::ClientNote;
use crate::view::translated;

/// `from` is the client that has asked, or empty for an operator's request.
pub fn text(note: ClientNote, from: &str) -> NoteText {
    match note {
        ClientNote::KnowsCommand => translated!(note, "跳过重复的命令").refusing(
            Rule::switch("sessions", "off")
                .minor(
                    localized!("does not apply a retried request", "不再重复执行"),
                    localized!("it has applied it before", "已执行过这个请求"),
                )
                .briefly("applies it only once", "不重复执行"),
        ),
        ClientNote::IsNoLeader => {
            let act = match from {
                "" => localized!("turns down the request", "不受理这个请求"),
                _ => localized!("turns down {from}’s request", "不受理 {from} 的请求"),
            };
            translated!(note, "不是领导者").refusing(
                Rule::fixed("Single leader", "单一领导者")
                    .routine(act, localized!("it does not lead", "不是领导者"))
                    .briefly("turns it down", "不受理"),
            )
        }
        ClientNote::Finds { key, value } => {
            translated!(note, "读到 {} = {}", key_name(key), value_word(value).zh)
        }
        ClientNote::HasWritten { key, value } => {
            translated!(note, "已写入 {} = {}", key_name(key), value_word(value).zh)
        }
    }
}
