//! What the narration tells of locks.

use splitbrain_presentation::localized;
use splitbrain_presentation::naming::Naming;
use splitbrain_presentation::protocol_view::ProtocolView;
use splitbrain_presentation::remark::RemarkKind::{self, Loss, Outcome, Step};
use splitbrain_presentation::remark::{Remark, Remarked};

use crate::lock::{Answer, DistributedLock, Note};

pub fn remark(
    lock: &DistributedLock,
    on: Remarked<DistributedLock>,
    naming: Naming,
) -> Option<Remark> {
    let note = match on {
        Remarked::Note(note) => note,
        Remarked::Response(Answer::Written(value)) => {
            let text = localized!("learns that “{value}” is written", "得知 “{value}” 已写入");
            return Some(RemarkKind::Answer.says(text));
        }
        Remarked::Response(Answer::Refused(value)) => {
            let text = localized!("learns that “{value}” was rejected", "得知 “{value}” 被拒绝");
            return Some(RemarkKind::Answer.says(text));
        }
        Remarked::Finding(_) => return None,
    };
    Some(match *note {
        Note::Gets(_) => RemarkKind::Lock.says(lock.note(note, naming)),
        Note::Ends(..) | Note::Closes(..) | Note::TooLate(_) => Loss.says(lock.note(note, naming)),
        Note::FindsNoTime(_) => Loss
            .says(localized!("finds that its lease has expired", "发现租约已到期"))
            .because("It has to reacquire the lock before it writes", "它必须重新获得锁才能写入"),
        Note::Stores(..) => Outcome.says(lock.note(note, naming)),
        Note::Refuses { token, highest } => Remark {
            why: localized!("It has already seen token {highest}", "它已见过令牌 {highest}"),
            ..Loss
                .says(localized!("rejects the write with token {token}", "拒绝令牌 {token} 的写入"))
        },
        Note::GivesUp => Step.says(lock.note(note, naming)),
        Note::Gives(..) | Note::FindsTime(_) => return None,
    })
}
