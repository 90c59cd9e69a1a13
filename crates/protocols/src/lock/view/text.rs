//! Texts of distributed locks.

use splitbrain_base::lang::{LocalizedText, StaticText};
use splitbrain_base::localized;
use splitbrain_presentation::request_form::{Entry, RequestField, RequestForm, Requester};

use crate::lock::{Finding, Kind, Owner};

pub use crate::facts::lock::{PROPERTIES, STATE_LABELS};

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
