//! The steps at which the rules of distributed locks make a node refuse.

use splitbrain_base::localized;
use splitbrain_presentation::internal::refusal::{NodeStep, Refusal, Rule};

use crate::lock::{DistributedLock, Kind, Message, Note, State};

pub fn refusal(lock: &DistributedLock, step: &NodeStep<DistributedLock>) -> Option<Refusal> {
    let from = step.from;
    Some(match (step.note, step.sent) {
        (Some(Note::Refuses { token, highest }), _) => {
            Rule::switch("fence", "off").major(localized!(
                "rejects {from}’s write with token {token}, because it has seen token {highest}",
                "已见过令牌 {highest}，因此拒绝 {from} 带着令牌 {token} 的写入"
            ))
        }
        (Some(Note::FindsNoTime(_)), _) => Rule::switch("check", "once").major(localized!(
            "does not write, because its lease has expired",
            "发现租约已到期，于是放弃这次写入"
        )),
        (Some(Note::TooLate(_)), _) => Rule::switch("count", "answer").major(localized!(
            "gives the lock back, because the lease expired before the grant arrived",
            "拿到锁时租约已经到期，于是把锁退回"
        )),
        (Some(Note::GivesUp), _) => {
            Rule::fixed("Majority of lock nodes", "锁节点过半").minor(localized!(
                "backs off, because no majority has granted it the lock",
                "没有从多数锁节点拿到锁，只好稍后重试"
            ))
        }
        (None, Some(Message::Wait { .. })) if step.received.is_some() => {
            Rule::fixed("Mutual exclusion", "互斥").minor(localized!(
                "denies {from} the lock, because it is not free",
                "没有把锁交给 {from}，因为锁尚未释放"
            ))
        }
        (None, None) if ignores_release(lock, step) => {
            Rule::fixed("Only the holder releases", "只有持有者能释放").routine(localized!(
                "ignores {from}’s Release, because the lock is held for another request",
                "不理会 {from} 的 Release，因为锁已授予另一个请求"
            ))
        }
        _ => return None,
    })
}

/// Whether a lock node ignores a Release, which shows in the lock still being held afterwards.
/// Always false for a queue, where a valid Release also leaves it held, by the next client.
fn ignores_release(lock: &DistributedLock, step: &NodeStep<DistributedLock>) -> bool {
    let Some(Message::Release { token }) = step.received else { return false };
    if lock.kind == Kind::Queue {
        return false;
    }
    let Some(State::LockNode(node)) = (step.state)() else { return false };
    node.places.iter().any(|place| !place.is_closed && place.token != *token)
}
