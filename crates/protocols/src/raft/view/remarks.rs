//! What the narration tells of Raft.

use splitbrain_presentation::localized;
use splitbrain_presentation::naming::Naming;
use splitbrain_presentation::protocol_view::ProtocolView;
use splitbrain_presentation::remark::RemarkKind::{Campaign, Loss, Outcome, Step};
use splitbrain_presentation::remark::{Remark, Remarked};

use crate::raft::{Content, Finding, Note, Position, Raft};
use crate::replicated_log::ClientNote;

pub fn remark(raft: &Raft, on: Remarked<Raft>, naming: Naming) -> Option<Remark> {
    match on {
        Remarked::Note(note) => of_note(raft, note, naming),
        Remarked::Finding(finding @ Finding::Committed(entries)) => {
            // A no-op follows every election, and would replace the note about that.
            (entries.last()?.content != Content::Noop)
                .then(|| Outcome.says(raft.finding(finding, naming)))
        }
        Remarked::Finding(_) | Remarked::Response(_) => None,
    }
}

fn of_note(raft: &Raft, note: &Note, naming: Naming) -> Option<Remark> {
    Some(match *note {
        Note::AsksFirst { term } => Campaign
            .says(localized!("starts a PreVote for term {term}", "为任期 {term} 发起预投票")),
        Note::RunsFor { term } => Campaign
            .says(localized!("becomes a candidate for term {term}", "成为任期 {term} 的候选人")),
        Note::StepsDown { term } => Remark {
            why: localized!("It has seen a higher term, {term}", "它发现了更高的任期 {term}"),
            ..Loss.says(localized!("steps down", "退位"))
        },
        Note::LosesMajority => Loss.says(localized!("steps down", "退位")).because(
            "No majority has responded within an election timeout",
            "它在一个选举超时内没有收到多数派的响应",
        ),
        Note::Leaves => Loss
            .says(localized!("steps down", "退位"))
            .because("It is no longer a member", "它已不是集群成员"),
        Note::Removes(Position { index, .. }) => Loss
            .says(localized!("truncates its log from entry {index}", "从条目 {index} 起截断日志"))
            .because("Those entries conflict with the leader’s", "这些条目与领导者的冲突"),
        Note::Installs(Position { index, .. }) => Outcome.says(localized!(
            "installs a snapshot up to entry {index}",
            "安装到条目 {index} 为止的快照"
        )),
        Note::HandsOver(to) => Outcome
            .says(localized!("starts to transfer leadership to {to}", "开始把领导权转移给 {to}")),
        Note::KeepsLeading => Outcome
            .says(localized!("abandons the leadership transfer", "放弃转移领导权"))
            .because("It has not heard from a successor in time", "它没有及时收到继任者的消息"),
        Note::Client(ClientNote::KnowsCommand) => Step
            .says(localized!("recognizes a duplicate request", "识别出重复的请求"))
            .because("A command is applied only once", "一条命令只执行一次"),
        Note::HasLease => Step.says(localized!(
            "answers the read alone, because its clock shows that its lease is valid",
            "按自己的时钟租约仍然有效，于是直接响应读取"
        )),
        Note::Teaches(_) | Note::TakesNoWrites(_) => Step.says(raft.note(note, naming)),
        _ => return of_recovery(note),
    })
}

fn of_recovery(note: &Note) -> Option<Remark> {
    Some(match *note {
        Note::FindsCorrupt(Position { index, .. }) => Outcome
            .says(localized!("finds that entry {index} is corrupt", "发现条目 {index} 已损坏"))
            .because("It keeps the entry’s term and index", "它保留该条目的任期和索引"),
        Note::TruncatesCorrupt(Position { index, .. }) => Loss
            .says(localized!("truncates its log from entry {index}", "从条目 {index} 起截断日志"))
            .because("That entry fails its checksum", "该条目未通过校验"),
        Note::Halts(Position { index, .. }) => {
            Loss.says(localized!("halts at corrupt entry {index}", "因条目 {index} 损坏而停机"))
        }
        Note::Repairs { entry: Position { index, .. }, from } => Outcome.says(localized!(
            "repairs entry {index} from {from}",
            "用 {from} 的副本修复条目 {index}"
        )),
        Note::DiscardsCorrupt(Position { index, .. }) => Loss
            .says(localized!("discards corrupt entry {index}", "丢弃损坏的条目 {index}"))
            .because("It concludes that the entry is uncommitted", "它断定该条目尚未提交"),
        Note::RecoveryTimesOut => Loss.says(localized!("steps down", "退位")).because(
            "It can neither repair nor safely discard a corrupt entry",
            "它既无法修复损坏的条目，也不能安全地丢弃它",
        ),
        _ => return None,
    })
}
