//! Texts of distributed locks.

use splitbrain_base::lang::{LocalizedText, StaticText};
use splitbrain_base::localized;
use splitbrain_presentation::request_form::{Entry, RequestField, RequestForm, Requester};

pub use crate::facts::lock::{PROPERTIES, STATE_LABELS};
use crate::lock::{Finding, Kind, Note, Owner};

pub(crate) const LOCK_SERVICE: StaticText = StaticText::new("lock service", "锁服务");
pub(crate) const LOCK_NODE: StaticText = StaticText::new("lock node", "锁节点");
pub const STORAGE: StaticText = StaticText::new("storage", "存储");

/// What a client is asked for: one piece of work that needs the lock.
pub fn forms() -> Vec<RequestForm> {
    let value = RequestField {
        name: StaticText::new("Value to write", "要写入的值"),
        entry: Entry::Word,
    };
    vec![RequestForm {
        requester: Requester::Client,
        sentence: StaticText::new("lock, write {0} and release", "加锁、写入 {0}、释放"),
        verb: StaticText::new("lock and write", "加锁并写入"),
        text: "{0}",
        fields: vec![value],
        hint: StaticText::new(
            "The client acquires the lock, writes, and releases the lock once the storage responds.",
            "客户端先获得锁，再写入，等存储响应后释放锁。",
        ),
        offers: vec!["a", "b", "d", "e", "f"],
    }]
}

pub(crate) fn note(note: Note) -> LocalizedText {
    let zh = match note {
        Note::Gets(token) => format!("获得锁，令牌为 {token}"),
        Note::TooLate(token) => format!("收到令牌 {token} 时租约已到期"),
        Note::FindsTime(token) => format!("检查租约：令牌 {token} 仍然有效"),
        Note::FindsNoTime(token) => format!("检查租约：令牌 {token} 已过期，重新申请"),
        Note::GivesUp => String::from("没有得到多数派，稍后重试"),
        Note::Gives(client, token) => format!("把锁授予 C{}，令牌为 {token}", client.0 + 1),
        Note::Ends(client, token) => format!("收回 C{} 到期的租约（令牌 {token}）", client.0 + 1),
        Note::Closes(client, token) => {
            format!("收回 C{} 到期的租约（令牌 {token}），进入锁延迟", client.0 + 1)
        }
        Note::Stores(value, token) => format!("凭令牌 {token} 保存 “{value}”"),
        Note::Refuses { token, highest } => format!("拒绝令牌 {token}，因为已见过 {highest}"),
    };
    LocalizedText::new(note.to_string(), zh)
}

/// A note in Redlock, whose random values identify a grant but order nothing, unlike tokens.
pub(crate) fn redlock_note(of: Note) -> LocalizedText {
    match of {
        Note::Gets(_) => localized!("acquires the lock", "获得锁"),
        Note::TooLate(_) => {
            localized!("gets the lock after its lease expired", "拿到锁时租约已到期")
        }
        Note::FindsTime(_) => localized!("finds that its lease is still valid", "确认租约仍然有效"),
        Note::FindsNoTime(_) => localized!("finds that its lease has expired", "发现租约已到期"),
        Note::Gives(client, _) => {
            let client = client.0 + 1;
            localized!("grants C{client} the lock", "把锁授予 C{client}")
        }
        Note::Ends(client, _) => {
            let client = client.0 + 1;
            localized!("expires C{client}’s lease", "收回 C{client} 到期的租约")
        }
        Note::Closes(client, _) => {
            let client = client.0 + 1;
            localized!(
                "expires C{client}’s lease and starts the lock delay",
                "收回 C{client} 到期的租约，进入锁延迟"
            )
        }
        Note::Stores(value, _) => localized!("stores “{value}”", "保存 “{value}”"),
        Note::GivesUp | Note::Refuses { .. } => note(of),
    }
}

pub(crate) fn finding(finding: &Finding, kind: Kind) -> LocalizedText {
    let who = |Owner { client, token, .. }: &Owner| {
        let client = client.0 + 1;
        match kind {
            Kind::Redlock => localized!("C{client}", "C{client} "),
            Kind::Lease | Kind::Queue => {
                localized!("C{client} (token {token})", "C{client}（令牌 {token}）")
            }
        }
    };
    match finding {
        Finding::TwoHolders(first, second) => localized!(
            "The lock is granted to both {} and {}",
            "{}和 {}同时被授予了锁",
            who(first),
            who(second)
        ),
        Finding::TwoBelievers(first, second) => localized!(
            "{} and {} both think they hold the lock",
            "{}和 {}都认为自己持有锁",
            who(first),
            who(second)
        ),
        Finding::StaleWrite { value, late, after } => localized!(
            "Stale write: {} overwrote {} with “{value}”",
            "过期写入：{}用 “{value}” 覆盖了 {}的写入",
            who(late),
            who(after)
        ),
    }
}
