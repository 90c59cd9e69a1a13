//! The words for the notes and explanations of chain replication.

use splitbrain_base::localized;
use splitbrain_presentation::note_text::NoteText;
use splitbrain_presentation::refusal::Rule;
use splitbrain_presentation::remark::RemarkKind::{Loss, Outcome, Step, Timeout};

use crate::chain::Note;
use crate::register_clients::key_name;
use crate::register_clients::view::value_word;
use crate::view::translated;

const ORDER: Rule = Rule::fixed("Chain order", "链的顺序");

pub fn text(note: Note, from: &str) -> NoteText {
    match note {
        // The master
        Note::Suspects(server) => translated!(note, "判定 {server} 已失效")
            .told(Timeout)
            .because("Its timeout for that server has expired", "它对该服务器的超时已到期"),
        Note::TakesIn(server) => translated!(note, "把 {server} 接到链尾").told(Outcome),

        // Servers
        Note::IsHead => translated!(note, "成为链首"),
        Note::IsTail => translated!(note, "成为链尾").told(Outcome),
        Note::IsLeftOut => translated!(note, "得知自己已被移出链").told(Loss),
        Note::Refuses(sender) => {
            translated!(note, "拒绝 {sender} 的写入，因为它不是前驱").told(Step).refusing(
                ORDER
                    .major(
                        localized!("rejects {sender}’s updates", "拒绝 {sender} 的更新"),
                        localized!(
                            "they belong to another version of the chain",
                            "双方所知的链不是同一个版本"
                        ),
                    )
                    .briefly("rejects", "拒绝"),
            )
        }
        Note::IsNotHead => translated!(note, "不是链首").refusing(
            ORDER
                .routine(
                    localized!("turns down {from}’s write", "不受理 {from} 的写入"),
                    localized!("it is not the head", "不是链首"),
                )
                .briefly("turns it down", "不受理"),
        ),
        Note::IsNotTail => translated!(note, "不是链尾").refusing(
            ORDER
                .routine(
                    localized!("turns down {from}’s read", "不受理 {from} 的读取"),
                    localized!("it is not the tail", "不是链尾"),
                )
                .briefly("turns it down", "不受理"),
        ),
        Note::HasNoLease => translated!(note, "没有租约，不处理请求").told(Step).refusing(
            Rule::switch("lease", "off").major(
                localized!("does not answer {from}", "不响应 {from}"),
                localized!("it has no valid lease", "没有有效的租约"),
            ),
        ),
        Note::IsNotReady => translated!(note, "仍在追赶进度")
            .told_as(Step, localized!("has yet to catch up", "尚未追上"))
            .refusing(Rule::fixed("Catch up before serving", "先追上再服务").major(
                localized!("does not answer {from}", "不响应 {from}"),
                localized!("it may lack committed writes", "可能缺少已提交的写入"),
            )),
        Note::AsksTail => NoteText::from(
            Rule::switch("reads", "any")
                .minor(
                    localized!(
                        "holds {from}’s read and asks the tail",
                        "先询问链尾，再响应 {from}"
                    ),
                    localized!("its value may be uncommitted", "手上的值可能尚未提交"),
                )
                .briefly("holds the read", "暂不响应"),
        ),

        // Clients
        Note::Finds { key, value } => {
            translated!(note, "读到 {} = {}", key_name(key), value_word(value).zh)
        }
        Note::HasWritten { key, value } => {
            translated!(note, "已写入 {} = {}", key_name(key), value_word(value).zh)
        }
    }
}
