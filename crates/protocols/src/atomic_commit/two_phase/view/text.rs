//! Texts of two-phase commit, and the Chinese texts of its notes and findings.

use splitbrain_base::lang::StaticText;
use splitbrain_presentation::internal::names;
use splitbrain_presentation::protocol_view::{NODES_ONLY_STOP, ParamWords};

use crate::atomic_commit::shared::view::text as shared;

pub const PROTOCOL: StaticText = names::TWO_PHASE;
pub const CAVEATS: [StaticText; 10] = [
    StaticText::new(
        "Prepare carries the transaction’s operations, with no separate execution phase. A participant takes all its locks at once, and holds none for that transaction while it waits.",
        "Prepare 直接携带事务的操作，没有单独的执行阶段。参与者一次取得所需的全部锁，等锁期间不为该事务持有任何锁。",
    ),
    StaticText::new(
        "A read-only participant may release its locks before the others have taken theirs, so a transaction that reads from two participants can see read skew. R* takes all locks before Prepare.",
        "只读参与者可能在其他参与者加锁之前就释放锁，所以跨两个参与者的读事务可能出现读偏斜。R* 在 Prepare 之前就取得全部的锁。",
    ),
    StaticText::new(
        "Under “presumed nothing”, a coordinator that crashes before it decides has no record of the transaction, and replies abort after a restart. The basic protocol of R* does the same.",
        "在“无推定”模式下，协调者若在决定之前崩溃，就没有该事务的记录，重启后回复中止。R* 的基本协议也是如此。",
    ),
    StaticText::new(
        "Logs are never truncated, and a participant remembers every finished transaction. Real systems garbage-collect both.",
        "日志从不截断，参与者记得所有已结束的事务。真实系统会回收这两类数据。",
    ),
    StaticText::new(
        "The coordinator persists a restart counter at startup to keep transaction IDs unique. That write isn’t counted in any transaction’s cost.",
        "协调者启动时持久化一个启动计数，以保证事务 ID 唯一。这次写盘不计入任何事务的开销。",
    ),
    StaticText::new(
        "A client gets no response if its coordinator crashes. A read-only transaction may be reported as committed and later aborted, which is harmless because it wrote nothing.",
        "协调者崩溃时，客户端收不到响应。只读事务可能先被告知已提交、之后又被中止；它没有写入，所以没有影响。",
    ),
    StaticText::new(
        "Disk loss isn’t tolerated: a participant would forget that it voted yes.",
        "不能容忍磁盘丢失：参与者会忘记自己投过赞成票。",
    ),
    StaticText::new(
        "Each transaction has one coordinator. There are no process trees and no transfer of coordination.",
        "每个事务只有一个协调者，没有进程树，也不移交协调权。",
    ),
    shared::TOLD_WITH_THE_ANSWER,
    NODES_ONLY_STOP,
];

const PRESUME: ParamWords = (
    StaticText::new("Presumed outcome", "推定结果"),
    StaticText::new(
        "What the coordinator replies when it has no record. That outcome needs no acknowledgments",
        "协调者没有记录时回复的结果，这种结果不需要确认",
    ),
    &[
        (
            "nothing",
            StaticText::new("nothing: every decision is acked", "无推定：所有决定都要确认"),
        ),
        ("abort", StaticText::new("abort: aborts need no ack", "推定中止：中止无需确认")),
        ("commit", StaticText::new("commit: commits need no ack", "推定提交：提交无需确认")),
    ],
);

const FORCE_DECISION: ParamWords = (
    StaticText::new("Force the decision record", "决定记录强制写盘"),
    StaticText::new(
        "A node persists the decision before it announces or acknowledges it",
        "节点先持久化决定，再通知或确认",
    ),
    &[
        ("forced", StaticText::new("persists first", "先持久化")),
        ("lazy", StaticText::new("off: sends before it persists", "关闭：先发送，后持久化")),
    ],
);

const ALONE: ParamWords = (
    StaticText::new("No unilateral decisions", "禁止单方面决定"),
    StaticText::new(
        "A participant that voted yes waits for the decision",
        "投过赞成票的参与者必须等待决定",
    ),
    &[
        ("wait", StaticText::new("waits and asks", "等待并询问")),
        ("abort", StaticText::new("off: aborts on timeout", "关闭：超时后中止")),
        ("commit", StaticText::new("off: commits on timeout", "关闭：超时后提交")),
    ],
);

const REMEMBER: ParamWords = (
    StaticText::new("Keep decisions until acknowledged", "保留决定直到确认"),
    StaticText::new(
        "The coordinator forgets a transaction only after the required acknowledgments arrive",
        "协调者收齐所需的确认后，才能忘掉事务",
    ),
    &[
        ("keep", StaticText::new("until all acks arrive", "直到收齐确认")),
        ("forget", StaticText::new("off: forgets immediately", "关闭：立即忘掉")),
    ],
);

const STRICT: ParamWords = (
    StaticText::new("Strict two-phase locking", "严格两阶段锁"),
    StaticText::new(
        "A participant holds its locks until the transaction commits or aborts",
        "参与者持有锁，直到事务提交或中止",
    ),
    &[
        ("hold", StaticText::new("until the decision", "直到决定")),
        ("early", StaticText::new("off: releases after the vote", "关闭：投票后即释放")),
    ],
);

const OFF: StaticText = StaticText::new("off", "关闭");
const ON: StaticText = StaticText::new("on", "开启");

/// Title, meaning and values of a parameter.
pub fn param(key: &str) -> Option<ParamWords> {
    let words = match key {
        "presume" => PRESUME,
        "ro" => (
            StaticText::new("Read-only optimization", "只读优化"),
            StaticText::new(
                "A participant with no writes votes read-only and skips phase two",
                "没有写入的参与者投只读票，跳过第二阶段",
            ),
            &[("off", OFF), ("on", ON)] as &[_],
        ),
        "coop" => (
            StaticText::new("Cooperative termination", "协作终止"),
            StaticText::new(
                "An in-doubt participant also asks the other participants",
                "事务未决时，参与者也询问其他参与者",
            ),
            &[("on", ON), ("off", OFF)] as &[_],
        ),
        "fdec" => FORCE_DECISION,
        "alone" => ALONE,
        "remember" => REMEMBER,
        "strict" => STRICT,
        _ => return shared::param(key),
    };
    Some(words)
}

#[cfg(test)]
mod tests {
    use super::param;
    use crate::atomic_commit::two_phase::TwoPhase;

    #[test]
    fn every_parameter_has_words_and_its_default_is_offered() {
        for spec in <TwoPhase as splitbrain_sim::protocol::Configured>::PARAMS {
            let (_, _, values) = param(spec.key).expect("words");
            let offered = values.iter().any(|(value, _)| *value == spec.default);
            assert!(values.is_empty() || offered, "{}", spec.key);
            assert!(values.iter().all(|(value, _)| spec.check(value).is_ok()), "{}", spec.key);
        }
    }
}
