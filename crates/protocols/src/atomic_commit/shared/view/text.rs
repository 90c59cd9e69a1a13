//! The words that the commit protocols share, and Chinese for their notes and findings.

use splitbrain_base::lang::{Lang, LocalizedText, StaticText};
use splitbrain_base::{localized, text};
use splitbrain_presentation::reader_view::Naming;

use crate::atomic_commit::shared::transaction::{Id, Operation, Transaction};
use crate::atomic_commit::shared::view::{labels, without_id};
use crate::atomic_commit::shared::{Finding, Note, Outcome, Values};
pub use crate::facts::atomic_commit::caveats::TOLD_WITH_THE_ANSWER;
pub use crate::facts::atomic_commit::{PROPERTIES, STATE_LABELS, param};

pub const COORDINATOR: StaticText = StaticText::new("coordinator", "协调者");
pub const PARTICIPANT: StaticText = StaticText::new("participant", "参与者");

pub(super) fn verb(outcome: &Outcome) -> StaticText {
    match outcome {
        Outcome::Commit => StaticText::new("commit", "提交"),
        Outcome::Abort => StaticText::new("abort", "中止"),
    }
}

pub(super) fn votes(values: &Values) -> LocalizedText {
    let sets = [(values.prepared, "已准备"), (values.aborted, "已中止")];
    let sets = sets.into_iter().filter(|(members, _)| !members.is_empty());
    let sets: Vec<String> = sets.map(|(members, what)| format!("{members} {what}")).collect();
    LocalizedText::new(values.to_string(), sets.join("，"))
}

/// The text of a note. A transaction is told account by account:
/// `begins T1: Checking −30, Savings +30`.
pub fn note(note: &Note) -> LocalizedText {
    let name = labels::transaction;
    let id = name(note.transaction());
    let en = match note {
        Note::Begins(begun) => {
            format!("begins {id}: {}", accesses(begun, Lang::En))
        }
        Note::LacksFunds { account, .. } => {
            format!("votes no on {id}: insufficient funds in {}", labels::account(*account).en)
        }
        _ => note.in_english(name),
    };
    LocalizedText { en, zh: note_in_chinese(note) }
}

/// [`note`], as the pictures and sentences of a run with this naming have it.
pub(crate) fn note_for_readers(of: &Note, naming: Naming) -> LocalizedText {
    if naming == Naming::WithId { note(of) } else { without_id::note(of) }
}

fn note_in_chinese(note: &Note) -> String {
    let name = labels::transaction;
    let (transaction, id) = (note.transaction(), name(note.transaction()));
    match note {
        Note::Begins(begun) => {
            format!("开始 {id}：{}", accesses(begun, Lang::Zh))
        }
        Note::Decides(_, outcome) => format!("决定{} {id}", verb(outcome).zh),
        Note::VotesMissing(_, members) => {
            format!("等待 {members} 对 {id} 的投票超时")
        }
        Note::AcksMissing(_, members) => {
            format!("等待 {members} 对 {id} 的确认超时")
        }
        Note::Forgets(_) => format!("忘掉 {id}"),
        Note::Presumes(_, outcome) => {
            format!("没有 {id} 的记录，推定{}", verb(outcome).zh)
        }
        Note::FoundDecided(_, outcome) => {
            format!("在日志中找到对 {id} 的决定：{}", verb(outcome).zh)
        }
        Note::FoundUndecided(_) => format!("在日志中发现 {id} 尚未决定"),
        Note::WaitsFor { holder, .. } => {
            format!("让 {id} 等待 {holder} 持有的锁", holder = name(*holder))
        }
        Note::Prepares(_) => format!("准备 {id} 并加锁"),
        Note::OnlyReads(_) => format!("对 {id} 投只读票"),
        Note::LacksFunds { account, .. } => {
            format!("对 {id} 投反对票：{}余额不足", labels::account(*account).zh)
        }
        Note::WaitedTooLong(_) => format!("对 {id} 投反对票：等锁超时"),
        Note::Dies { holder, .. } => {
            format!("对 {id} 投反对票：较早的 {holder} 持有锁", holder = name(*holder))
        }
        Note::Ends(_, outcome) => format!("{} {id}", verb(outcome).zh),
        Note::InDoubt(_) => format!("询问 {id} 的结果"),
        Note::FoundPrepared(_) => format!("在日志中发现 {id} 已准备"),
        Note::AbortsUnvoted(_) => format!("尚未投票，因此中止 {id}"),
        Note::DecidesAlone(_, outcome) => {
            format!("单方面决定{} {id}", verb(outcome).zh)
        }
        Note::Precommits(_) => format!("预提交 {id}"),
        Note::Retreats(_) => format!("把 {id} 退回已准备状态"),
        Note::Polls(_) => format!("等待 {id} 超时，启动终止协议"),
        Note::TakesOver(_) => format!("成为 {id} 的后备协调者"),
        Note::Learns(_, outcome) => {
            format!("得知 {id} 的结果：{}", verb(outcome).zh)
        }
        Note::NobodyDecided(_, outcome) => {
            format!("发现没有节点对 {id} 作出过决定，于是决定{}", verb(outcome).zh)
        }
        Note::Leads(_, ballot) => {
            format!("发起 {id} 的提案 {}", ballot.number(transaction))
        }
        Note::Accepts(_, ballot) => {
            format!("接受 {id} 的提案 {}", ballot.number(transaction))
        }
        Note::Proposes(_, values) => format!("为 {id} 提议：{}", votes(values).zh),
        Note::GivesUp(_, ballot) => {
            format!("放弃 {id} 的提案 {}", ballot.number(transaction))
        }
        Note::KnowsNothing(_) => format!("在日志中找不到 {id}"),
        Note::PresumesForgotten(_, outcome) => {
            format!("已忘掉 {id}，推定{}", verb(outcome).zh)
        }
        Note::QuorumMissing(_) => format!("等待多数派接受 {id} 超时"),
    }
}

pub(super) fn accesses(transaction: &Transaction, lang: Lang) -> String {
    let access = |operation: Operation| {
        let account = labels::account(operation.account);
        let account = account.get(lang);
        let sign = if operation.change < 0 { "−" } else { "+" };
        let change = operation.change.unsigned_abs();
        if operation.writes() {
            format!("{account} {sign}{change}")
        } else {
            text!(lang, "reads {account}", "读取 {account}")
        }
    };
    let accesses: Vec<String> = transaction.operations().into_iter().map(access).collect();
    accesses.join(if lang == Lang::En { ", " } else { "，" })
}

/// The text of a finding with the trace's names of transactions, which programs read.
pub(crate) fn finding(finding: &Finding) -> LocalizedText {
    finding_with(finding, |id| id.to_string())
}

/// The text of a finding in the pictures' terms: with their names of transactions, and without a
/// total that includes accounts which they leave out.
pub(crate) fn finding_for_readers(finding: &Finding, naming: Naming) -> LocalizedText {
    if let Finding::AddsUpTo { total, expected } = finding {
        let difference = total.abs_diff(*expected);
        return if total > expected {
            localized!(
                "the total balance has grown by ${difference}",
                "账户总额多出了 {difference} 元"
            )
        } else {
            localized!(
                "the total balance has shrunk by ${difference}",
                "账户总额少了 {difference} 元"
            )
        };
    }
    if naming == Naming::WithoutId
        && let Some(text) = without_id::finding(finding)
    {
        return text;
    }
    finding_with(finding, labels::transaction)
}

fn finding_with(finding: &Finding, name: fn(Id) -> String) -> LocalizedText {
    let zh = match finding {
        Finding::Ends { who, id, outcome } => {
            format!("{who} {} {id}", verb(outcome).zh, id = name(*id))
        }
        Finding::Split { id, committed, aborted } => {
            format!("{committed} 提交了 {id}，{aborted} 却中止了它", id = name(*id))
        }
        Finding::HalfDone { id, committed, missing } => {
            format!("{committed} 提交了 {id}，{missing} 却没有它的记录", id = name(*id))
        }
        Finding::NotAllVotedYes { id, missing } => {
            format!("{id} 已提交，但 {missing} 从未投赞成票", id = name(*id))
        }
        Finding::Undone { who, id } => format!("{who} 推翻了自己对 {id} 的决定", id = name(*id)),
        Finding::DecisionLost { who, id, decided, doubts } => {
            let decided = verb(decided).zh;
            format!(
                "{who} 曾决定{decided} {id}，现在却会把相反的结果告诉仍在等待的 {doubts}",
                id = name(*id)
            )
        }
        Finding::WorkLost { who, id } => {
            format!("{id} 已提交，但投过赞成票的 {who} 丢失了它的写入", id = name(*id))
        }
        Finding::AddsUpTo { total, expected } => format!("账户总额为 {total}，应为 {expected}"),
        Finding::Dirty { who, id, writer } => {
            format!(
                "{id} 在 {who} 上读到了 {writer} 未提交的写入",
                id = name(*id),
                writer = name(*writer)
            )
        }
    };
    LocalizedText::new(finding.in_english(name), zh)
}
