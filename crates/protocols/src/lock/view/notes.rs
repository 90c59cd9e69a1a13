//! The words for the notes and explanations of distributed locks.

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_presentation::note_text::NoteText;
use splitbrain_presentation::refusal::Rule;
use splitbrain_presentation::remark::RemarkKind::{Lock, Loss, Outcome, Step};
use splitbrain_sim::protocol::NodeId;

use crate::lock::{Kind, Note};
use crate::view::translated;

#[expect(clippy::too_many_lines, reason = "one arm for each note")]
pub fn text(kind: Kind, note: Note, from: &str) -> NoteText {
    // Redlock's random values identify a grant but order nothing, so its words have no token.
    let by_kind = |with_token: NoteText, redlock: LocalizedText| {
        if kind == Kind::Redlock { NoteText::new(redlock) } else { with_token }
    };
    let name = |client: NodeId| format!("C{}", client.0 + 1);

    match note {
        // Clients
        Note::Gets(token) => by_kind(
            translated!(note, "获得锁，令牌为 {token}"),
            localized!("acquires the lock", "获得锁"),
        )
        .told(Lock),
        Note::TooLate(token) => by_kind(
            translated!(note, "收到令牌 {token} 时租约已到期"),
            localized!("gets the lock after its lease expired", "拿到锁时租约已到期"),
        )
        .told(Loss)
        .refusing(Rule::switch("count", "answer").major(
            localized!("gives the lock back", "把锁退回"),
            localized!("the lease expired before the grant arrived", "拿到锁时租约已经到期"),
        )),
        Note::FindsTime(token) => by_kind(
            translated!(note, "检查租约：令牌 {token} 仍然有效"),
            localized!("finds that its lease is still valid", "确认租约仍然有效"),
        ),
        Note::FindsNoTime(token) => {
            let expired = localized!("finds that its lease has expired", "发现租约已到期");
            by_kind(translated!(note, "检查租约：令牌 {token} 已过期，重新申请"), expired.clone())
                .told_as(Loss, expired)
                .because(
                    "It has to reacquire the lock before it writes",
                    "它必须重新获得锁才能写入",
                )
                .refusing(Rule::switch("check", "once").major(
                    localized!("does not write", "放弃这次写入"),
                    localized!("its lease has expired", "发现租约已到期"),
                ))
        }
        Note::GivesUp => translated!(note, "没有得到多数派，稍后重试").told(Step).refusing(
            Rule::fixed("Majority of lock nodes", "锁节点过半").minor(
                localized!("backs off", "稍后重试"),
                localized!("no majority has granted it the lock", "没有从多数锁节点拿到锁"),
            ),
        ),

        // Lock nodes
        Note::Gives(client, token) => {
            let client = name(client);
            by_kind(
                translated!(note, "把锁授予 {client}，令牌为 {token}"),
                localized!("grants {client} the lock", "把锁授予 {client}"),
            )
        }
        Note::Ends(client, token) => {
            let client = name(client);
            by_kind(
                translated!(note, "收回 {client} 到期的租约（令牌 {token}）"),
                localized!("expires {client}’s lease", "收回 {client} 到期的租约"),
            )
            .told(Loss)
        }
        Note::Closes(client, token) => {
            let client = name(client);
            by_kind(
                translated!(note, "收回 {client} 到期的租约（令牌 {token}），进入锁延迟"),
                localized!(
                    "expires {client}’s lease and starts the lock delay",
                    "收回 {client} 到期的租约，进入锁延迟"
                ),
            )
            .told(Loss)
        }
        Note::DeniesLock => NoteText::from(
            Rule::fixed("Mutual exclusion", "互斥")
                .minor(
                    localized!("denies {from} the lock", "没有把锁交给 {from}"),
                    localized!("it is not free", "锁尚未释放"),
                )
                .briefly("denies the lock", "不给锁"),
        ),
        Note::IgnoresRelease => {
            NoteText::from(Rule::fixed("Only the holder releases", "只有持有者能释放").routine(
                localized!("ignores {from}’s Release", "不理会 {from} 的 Release"),
                localized!("the lock is held for another request", "锁已授予另一个请求"),
            ))
        }

        // The storage
        Note::Stores(value, token) => by_kind(
            translated!(note, "凭令牌 {token} 保存 “{value}”"),
            localized!("stores “{value}”", "保存 “{value}”"),
        )
        .told(Outcome),
        Note::Refuses { token, highest } => {
            translated!(note, "拒绝令牌 {token}，因为已见过 {highest}")
                .told_as(
                    Loss,
                    localized!("rejects the write with token {token}", "拒绝令牌 {token} 的写入"),
                )
                .because(
                    &format!("It has already seen token {highest}"),
                    &format!("它已见过令牌 {highest}"),
                )
                .refusing(
                    Rule::switch("fence", "off")
                        .major(
                            localized!(
                                "rejects {from}’s write with token {token}",
                                "拒绝 {from} 带着令牌 {token} 的写入"
                            ),
                            localized!("it has seen token {highest}", "已见过令牌 {highest}"),
                        )
                        .briefly("rejects old token", "拒绝旧令牌"),
                )
        }
    }
}
