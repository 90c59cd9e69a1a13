//! The steps at which the rules of every commit protocol make a node refuse.

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_presentation::naming::Naming;
use splitbrain_presentation::refusal::{Refusal, Rule};

use crate::atomic_commit::shared::transaction::{Id, Members};
use crate::atomic_commit::shared::view::labels::{members, name, transaction};
use crate::atomic_commit::shared::{Note, Outcome};

/// The rule of locking in the protocols that cannot turn it off.
pub const LOCKING: Rule = Rule::fixed("Strict two-phase locking", "严格两阶段锁");
/// The rule for a participant in doubt, where no setting turns it off.
pub const NOT_ALONE: Rule = Rule::fixed("No unilateral decisions", "禁止单方面决定");

/// The refusal in a note, given the protocol's rules for doubt and for locks.
pub fn of_note(note: &Note, doubt: Rule, locking: Rule, naming: Naming) -> Option<Refusal> {
    Some(match *note {
        Note::InDoubt(id) => {
            let asks = match name(id, naming) {
                Some(id) => localized!(
                    "asks for the outcome of {id} and waits",
                    "询问 {id} 的结果并继续等待"
                ),
                None => localized!("asks for the outcome and waits", "询问结果并继续等待"),
            };
            doubt
                .major(asks, localized!("it voted yes", "已投赞成票"))
                .briefly("asks for the outcome", "询问结果")
                .waiting()
        }
        Note::FoundPrepared(id) => restart_in_doubt(id, NOT_ALONE, naming),
        Note::Presumes(id, Outcome::Abort) => {
            let why = match name(id, naming) {
                Some(id) => localized!("it has no record of {id}", "没有 {id} 的记录"),
                None => localized!("it has no record of the transaction", "没有该事务的记录"),
            };
            Rule::fixed("No record means abort", "没有记录即中止")
                .major(localized!("presumes abort", "推定中止"), why)
        }
        Note::WaitsFor { id, holder } => {
            let (id, holder) = (transaction(id), transaction(holder));
            locking.minor(
                localized!("makes {id} wait", "让 {id} 等待"),
                localized!("{holder} holds the lock", "锁在 {holder} 手里"),
            )
        }
        Note::Dies { id, holder } => {
            let (id, holder) = (transaction(id), transaction(holder));
            locking.major(
                localized!("votes no on {id}", "对 {id} 投反对票"),
                localized!("the older {holder} holds the lock", "锁在较早的 {holder} 手里"),
            )
        }
        _ => return None,
    })
}

/// A participant that restarts with a prepared transaction, and does not roll it back.
pub fn restart_in_doubt(id: Id, rule: Rule, naming: Naming) -> Refusal {
    let asks = match name(id, naming) {
        Some(id) => localized!(
            "does not roll {id} back and asks for the outcome",
            "不回滚 {id}，而是询问结果"
        ),
        None => localized!("does not roll back and asks for the outcome", "不回滚，而是询问结果"),
    };
    rule.major(asks, localized!("its log has its yes vote", "从日志得知自己投过赞成票"))
        .briefly("asks for the outcome", "询问结果")
        .waiting()
}

/// A participant's answer to a Prepare that arrives after the abort.
pub fn late_prepare(id: Id, naming: Naming) -> Refusal {
    let rule = Rule::fixed("Decisions are final", "决定不可撤销");
    match name(id, naming) {
        Some(id) => rule.major(
            localized!("votes no on {id}", "对 {id} 投反对票"),
            localized!("it has already aborted it", "已经中止了它"),
        ),
        None => rule.major(
            localized!("votes no", "投反对票"),
            localized!("it has already aborted", "已经中止了事务"),
        ),
    }
}

/// A coordinator's reaction to a vote against a transaction.
pub fn veto(id: Id, voter: &str, naming: Naming) -> Refusal {
    let why = localized!("{voter} voted no", "{voter} 投了反对票");
    Rule::switch("all", "some").major(cannot_commit(id, naming), why)
}

/// A coordinator's reaction to votes that do not arrive in time.
pub fn missing_votes(id: Id, voters: Members, naming: Naming) -> Refusal {
    Rule::switch("all", "some")
        .major(
            localized!("times out and {}", "超时，{}", cannot_commit(id, naming)),
            localized!("it has no vote from {}", "没有收到 {} 的投票", members(voters)),
        )
        .briefly("times out", "超时")
}

fn cannot_commit(id: Id, naming: Naming) -> LocalizedText {
    match name(id, naming) {
        Some(id) => localized!("cannot commit {id}", "不能提交 {id}"),
        None => localized!("cannot commit", "不能提交"),
    }
}
