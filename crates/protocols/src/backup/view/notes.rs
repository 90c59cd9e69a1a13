//! The words for the notes and explanations of primary-backup replication.

use splitbrain_base::localized;
use splitbrain_presentation::note_text::NoteText;
use splitbrain_presentation::refusal::Rule;
use splitbrain_presentation::remark::RemarkKind::{Loss, Outcome, Step, Timeout};

use crate::backup::{Note, PrimaryBackup};
use crate::register_clients::key_name;
use crate::register_clients::view::value_word;
use crate::view::translated;

pub fn text(backup: &PrimaryBackup, note: Note, from: &str) -> NoteText {
    match note {
        // The monitor
        Note::Suspects(server) => translated!(note, "怀疑 {server} 已失效")
            .told(Timeout)
            .because("Its timeout for that server has expired", "它对该服务器的超时已到期"),
        Note::Promotes(server) => translated!(note, "把 {server} 提升为主节点"),
        Note::LacksSuccessor => NoteText::from(Rule::switch("promote", "any").major(
            localized!("promotes nobody", "不提升任何节点"),
            localized!("a silent server may have newer writes", "未响应的服务器可能有更新的写入"),
        )),

        // Servers
        Note::TakesOver { term } => translated!(note, "成为任期 {term} 的主节点"),
        Note::StepsDown { term } => translated!(note, "得知任期 {term}，退位")
            .told_as(Loss, localized!("steps down", "退位"))
            .because(&format!("It has learned of term {term}"), &format!("它得知了任期 {term}")),
        Note::Refuses { term } => {
            let refusal = Rule::switch("fence", "off").major(
                localized!("rejects {from}’s log", "拒绝 {from} 的日志"),
                localized!("term {term} is over", "任期 {term} 已经结束"),
            );
            translated!(note, "拒绝旧任期 {term} 的日志")
                .told(Step)
                .refusing(backup.has_fences.then_some(refusal))
        }
        Note::Forgets { key, value } => {
            translated!(note, "丢弃 {} = {}", key_name(key), value_word(value).zh)
                .told(Loss)
                .because("The primary’s log does not have that write", "主节点的日志中没有这次写入")
        }
        Note::LeavesOut(server) => translated!(note, "把 {server} 移出同步副本集").told(Loss),
        Note::TakesIn(server) => translated!(note, "把 {server} 加入同步副本集").told(Outcome),
        Note::IsNoPrimary => translated!(note, "不是主节点").refusing(
            Rule::fixed("Single primary", "单一主节点")
                .routine(
                    localized!("turns down {from}’s request", "不受理 {from} 的请求"),
                    localized!("it is not the primary", "不是主节点"),
                )
                .briefly("turns it down", "不受理"),
        ),
        Note::LosesLease => translated!(note, "租约到期").told(Loss).refusing(
            Rule::switch("lease", "off")
                .minor(
                    localized!("stops serving requests", "停止处理请求"),
                    localized!("its lease has expired", "租约已到期"),
                )
                .briefly("stops serving", "停止服务"),
        ),
        Note::HasNoLease => translated!(note, "没有租约，不处理请求").told(Step).refusing(
            Rule::switch("lease", "off").major(
                localized!("does not answer {from}", "不响应 {from}"),
                localized!("it has no valid lease", "没有有效的租约"),
            ),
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
