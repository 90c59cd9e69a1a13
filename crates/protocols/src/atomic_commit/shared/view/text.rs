//! The words that the commit protocols share, and Chinese for their findings.

use splitbrain_base::lang::{Lang, LocalizedText, StaticText};
use splitbrain_base::{localized, text};
use splitbrain_presentation::naming::Naming;

use crate::atomic_commit::shared::deadlock::Wait;
use crate::atomic_commit::shared::sentence::Terms;
use crate::atomic_commit::shared::transaction::{Id, Members, Operation, Transaction};
use crate::atomic_commit::shared::view::labels;
use crate::atomic_commit::shared::{Finding, Outcome, Values};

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

pub(super) fn members_in_chinese(members: Members, terms: &Terms) -> String {
    if terms.listed.is_some() { labels::members(members).zh } else { members.to_string() }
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
    let (id, template) = match finding {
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
        Finding::Deadlock(cycle) => return deadlock(cycle),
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
    LocalizedText::new(finding.in_english(&terms), terms.fill(&template, *id))
}

fn deadlock(cycle: &[Wait]) -> LocalizedText {
    let waits = cycle.iter().map(|wait| {
        let (id, holder) = (labels::transaction(wait.id), labels::transaction(wait.holder));
        let at = wait.at + 1;
        localized!("{id} waits for {holder} at R{at}", "{id} 在 R{at} 上等待 {holder}")
    });
    let waits = waits.reduce(|all, next| localized!("{}, and {}", "{}，{}", all, next));
    let waits = waits.unwrap_or_default();
    localized!("there is a deadlock, in which {}", "出现死锁：{}", waits)
}
