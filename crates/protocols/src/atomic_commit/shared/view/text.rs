//! The words that the commit protocols share, and Chinese for their notes and findings.

use splitbrain_base::lang::{Lang, LocalizedText, StaticText};
use splitbrain_base::{localized, text};
use splitbrain_presentation::naming::Naming;

use crate::atomic_commit::shared::sentence::Terms;
use crate::atomic_commit::shared::transaction::{Id, Members, Operation, Transaction};
use crate::atomic_commit::shared::view::labels;
use crate::atomic_commit::shared::{Finding, Note, Outcome, Values};
pub use crate::facts::atomic_commit::caveats::TOLD_WITH_THE_ANSWER;
pub use crate::facts::atomic_commit::{PROPERTIES, STATE_LABELS};

pub(crate) const COORDINATOR: StaticText = StaticText::new("coordinator", "协调者");
pub(crate) const PARTICIPANT: StaticText = StaticText::new("participant", "参与者");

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

/// The terms of readers. A transaction is told account by account:
/// `begins T1: Checking −30, Savings +30`.
pub(super) fn terms(naming: Naming) -> Terms {
    let has_id = naming != Naming::WithoutId;
    Terms {
        transaction: labels::transaction,
        has_id,
        listed: if has_id { None } else { Some(|it| labels::members(it).en) },
        account: |account| labels::account(account).en,
        work: |transaction| format!(": {}", accesses(transaction, Lang::En)),
    }
}

/// Fills in a [template](Terms::fill) about a transaction, in both languages.
pub(crate) fn about(id: Id, naming: Naming, template: LocalizedText) -> LocalizedText {
    let terms = terms(naming);
    LocalizedText::new(terms.fill(&template.en, id), terms.fill(&template.zh, id))
}

pub fn note(note: &Note, naming: Naming) -> LocalizedText {
    note_in(note, &terms(naming))
}

pub(super) fn note_in(note: &Note, terms: &Terms) -> LocalizedText {
    let zh = terms.fill(&note_in_chinese(note, terms), note.transaction());
    LocalizedText { en: note.in_english(terms), zh }
}

fn members_in_chinese(members: Members, terms: &Terms) -> String {
    if terms.listed.is_some() { labels::members(members).zh } else { members.to_string() }
}

fn note_in_chinese(note: &Note, terms: &Terms) -> String {
    let (id, name) = (note.transaction(), labels::transaction);
    let members = |members: &Members| members_in_chinese(*members, terms);
    let verb = |outcome| verb(outcome).zh;
    match note {
        Note::Begins(begun) => format!("开始[ @|一个事务]：{}", accesses(begun, Lang::Zh)),
        Note::Decides(_, outcome) => format!("决定{}[ @]", verb(outcome)),
        Note::VotesMissing(_, of) => format!("等待 {} [对 @ ]的投票超时", members(of)),
        Note::AcksMissing(_, of) => format!("等待 {} [对 @ ]的确认超时", members(of)),
        Note::Forgets(_) => "忘掉[ @|该事务]".into(),
        Note::Presumes(_, outcome) => format!("没有[ @ |该事务]的记录，推定{}", verb(outcome)),
        Note::FoundDecided(_, outcome) => {
            format!("在日志中找到[对 @ |自己]的决定：{}", verb(outcome))
        }
        Note::FoundUndecided(_) => "在日志中发现[ @ |事务]尚未决定".into(),
        Note::WaitsFor { holder, .. } => format!("让 @ 等待 {} 持有的锁", name(*holder)),
        Note::Prepares(_) => "[准备 @ |完成准备]并加锁".into(),
        Note::OnlyReads(_) => "[对 @ ]投只读票".into(),
        Note::LacksFunds { account, .. } => {
            format!("[对 @ ]投反对票：{}余额不足", labels::account(*account).zh)
        }
        Note::WaitedTooLong(_) => "[对 @ ]投反对票：等锁超时".into(),
        Note::Dies { holder, .. } => format!("对 @ 投反对票：较早的 {} 持有锁", name(*holder)),
        Note::Ends(_, outcome) => format!("{}[ @|事务]", verb(outcome)),
        Note::InDoubt(_) => "询问[ @ 的]结果".into(),
        Note::FoundPrepared(_) => "在日志中发现[ @ |事务]已准备".into(),
        Note::AbortsUnvoted(_) => "尚未投票，因此中止[ @|事务]".into(),
        Note::DecidesAlone(_, outcome) => format!("单方面决定{}[ @]", verb(outcome)),
        Note::Precommits(_) => "预提交[ @|事务]".into(),
        Note::Retreats(_) => "[把 @ ]退回已准备状态".into(),
        Note::Polls(_) => "等待[ @ ]超时，启动终止协议".into(),
        Note::TakesOver(_) => "成为[ @ 的]后备协调者".into(),
        Note::Learns(_, outcome) => format!("得知[ @ 的]结果：{}", verb(outcome)),
        Note::NobodyDecided(_, outcome) => {
            format!("发现没有节点[对 @ ]作出过决定，于是决定{}", verb(outcome))
        }
        Note::Leads(_, ballot) => format!("发起[ @ 的]提案 {}", ballot.number(id)),
        Note::Accepts(_, ballot) => format!("接受[ @ 的]提案 {}", ballot.number(id)),
        Note::Proposes(_, values) => format!("[为 @ ]提议：{}", votes(values).zh),
        Note::GivesUp(_, ballot) => format!("放弃[ @ 的]提案 {}", ballot.number(id)),
        Note::KnowsNothing(_) => "在日志中找不到[ @|该事务]".into(),
        Note::PresumesForgotten(_, outcome) => format!("已忘掉[ @|该事务]，推定{}", verb(outcome)),
        Note::QuorumMissing(_) => "等待多数派接受[ @ ]超时".into(),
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

/// The text of a finding. Programs get the trace's names of transactions. Readers get those of the
/// pictures, and no total that includes accounts which the pictures leave out.
pub(crate) fn finding(finding: &Finding, naming: Naming) -> LocalizedText {
    let terms = if naming == Naming::ForPrograms { Terms::OF_TRACE } else { terms(naming) };
    let (id, zh) = match finding {
        Finding::Ends { who, id, outcome } => (id, format!("{who} {}[ @|事务]", verb(outcome).zh)),
        Finding::Split { id, committed, aborted } => {
            (id, format!("{committed} 提交了[ @|事务]，{aborted} 却中止了它"))
        }
        Finding::HalfDone { id, committed, missing } => {
            (id, format!("{committed} 提交了[ @|事务]，{missing} 却没有它的记录"))
        }
        Finding::NotAllVotedYes { id, missing } => {
            let missing = members_in_chinese(*missing, &terms);
            (id, format!("[@ |事务]已提交，但 {missing} 从未投赞成票"))
        }
        Finding::Undone { who, id } => (id, format!("{who} 推翻了自己[对 @ ]的决定")),
        Finding::DecisionLost { who, id, decided, doubts } => {
            let decided = verb(decided).zh;
            (id, format!("{who} 曾决定{decided}[ @]，现在却会把相反的结果告诉仍在等待的 {doubts}"))
        }
        Finding::WorkLost { who, id } => {
            (id, format!("[@ |事务]已提交，但投过赞成票的 {who} 丢失了它的写入"))
        }
        Finding::Dirty { who, id, writer } => {
            (id, format!("@ 在 {who} 上读到了 {} 未提交的写入", (terms.transaction)(*writer)))
        }
        Finding::AddsUpTo { total, expected } => {
            let difference = total.abs_diff(*expected);
            return match naming {
                Naming::ForPrograms => LocalizedText::new(
                    finding.to_string(),
                    format!("账户总额为 {total}，应为 {expected}"),
                ),
                _ if total > expected => localized!(
                    "the total balance has grown by ${difference}",
                    "账户总额多出了 {difference} 元"
                ),
                _ => localized!(
                    "the total balance has shrunk by ${difference}",
                    "账户总额少了 {difference} 元"
                ),
            };
        }
    };
    LocalizedText::new(finding.in_english(&terms), terms.fill(&zh, *id))
}
