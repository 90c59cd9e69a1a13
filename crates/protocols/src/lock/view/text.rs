//! Texts of distributed locks.

use splitbrain_base::lang::{LocalizedText, StaticText};
use splitbrain_presentation::request_form::{Entry, RequestField, RequestForm};

#[doc(hidden)]
#[expect(deprecated, reason = "the released path")]
pub use crate::deprecated::texts::lock_note_en as note_en;
#[doc(hidden)]
#[expect(deprecated, reason = "the released path")]
pub use crate::deprecated::texts::lock_note_zh as note_zh;
pub use crate::facts::lock::{CAVEATS, PROPERTIES, PROTOCOL, STATE_LABELS, param};
use crate::lock::Note;

pub const CLIENT: StaticText = splitbrain_presentation::internal::names::CLIENT;
pub const LOCK_SERVICE: StaticText = StaticText::new("lock service", "锁服务");
pub const LOCK_NODE: StaticText = StaticText::new("lock node", "锁节点");
pub const STORAGE: StaticText = StaticText::new("storage", "存储");

/// What a client is asked for: one piece of work that needs the lock.
pub fn forms() -> Vec<RequestForm> {
    let value = RequestField {
        name: StaticText::new("Value to write", "要写入的值"),
        entry: Entry::Word,
    };
    vec![RequestForm {
        sentence: StaticText::new("to lock, write {0} and release", "加锁、写入 {0}、释放"),
        verb: StaticText::default(),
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
