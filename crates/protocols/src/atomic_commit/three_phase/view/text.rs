//! Texts of three-phase commit.

use splitbrain_base::lang::StaticText;
use splitbrain_presentation::internal::names;
use splitbrain_presentation::protocol_view::{NODES_ONLY_STOP, ParamWords};

use crate::atomic_commit::shared::view::text as shared;

pub const PROTOCOL: StaticText = names::THREE_PHASE;

pub const CAVEATS: [StaticText; 7] = [
    StaticText::new(
        "The protocol assumes a synchronous system: messages between live nodes arrive within 20 ms and a forced write takes at most 2 ms, so a timeout proves a crash. A partition, a lost message, a pause or a slow link breaks this assumption and can violate atomicity.",
        "协议假设系统是同步的：存活节点之间的消息在 20 ms 内到达，强制写盘最多 2 ms，因此超时就意味着崩溃。网络分区、消息丢失、进程暂停或慢链路会打破这一假设，可能违反原子性。",
    ),
    StaticText::new(
        "The backup coordinator is elected by number: a participant polls the lower-numbered ones, and takes over if none replies.",
        "后备协调者按编号选出：参与者探测编号更小的参与者，都没有响应就由自己接管。",
    ),
    StaticText::new(
        "After a total failure, the transaction stays in doubt until every node has restarted. Tracking the last node to fail would allow an earlier decision.",
        "所有节点都崩溃后，要等它们全部重启，事务才能结束。如果记录最后崩溃的节点，就可以更早作出决定。",
    ),
    StaticText::new(
        "Decisions aren’t acknowledged, so nodes never forget a transaction or truncate their logs.",
        "决定不需要确认，所以节点从不忘掉事务，也不截断日志。",
    ),
    StaticText::new(
        "A client gets no response if its coordinator crashes. Disk loss isn’t tolerated.",
        "协调者崩溃时，客户端收不到响应。不能容忍磁盘丢失。",
    ),
    shared::TOLD_WITH_THE_ANSWER,
    NODES_ONLY_STOP,
];

const PRE: ParamWords = (
    StaticText::new("Precommit phase", "预提交阶段"),
    StaticText::new(
        "No node commits until every live participant knows that the vote was unanimous",
        "所有存活的参与者都知道已全票赞成后，才能有节点提交",
    ),
    &[
        ("keep", StaticText::new("precommits first", "先预提交")),
        ("skip", StaticText::new("off: commits immediately", "关闭：直接提交")),
    ],
);

const MOVE: ParamWords = (
    StaticText::new("Align states before deciding", "先统一状态再决定"),
    StaticText::new(
        "A backup coordinator first moves every live participant to its own state",
        "后备协调者先让所有存活的参与者进入与自己相同的状态",
    ),
    &[
        ("first", StaticText::new("aligns first", "先统一状态")),
        ("skip", StaticText::new("off: decides immediately", "关闭：直接决定")),
    ],
);

const RECOVER: ParamWords = (
    StaticText::new("No independent recovery", "禁止独立恢复"),
    StaticText::new(
        "A node that restarts in doubt asks the others for the outcome",
        "重启后事务仍未决的节点，要向其他节点询问结果",
    ),
    &[
        ("ask", StaticText::new("asks the others", "询问其他节点")),
        ("alone", StaticText::new("off: decides from its own log", "关闭：按自己的日志决定")),
    ],
);

/// Title, meaning and values of a parameter.
pub fn param(key: &str) -> Option<ParamWords> {
    match key {
        "pre" => Some(PRE),
        "move" => Some(MOVE),
        "recover" => Some(RECOVER),
        _ => shared::param(key),
    }
}

#[cfg(test)]
mod tests {
    use super::param;
    use crate::atomic_commit::three_phase::ThreePhase;

    #[test]
    fn every_parameter_has_words_and_its_default_is_offered() {
        for spec in <ThreePhase as splitbrain_sim::protocol::Configured>::PARAMS {
            let (_, _, values) = param(spec.key).expect("words");
            let offered = values.iter().any(|(value, _)| *value == spec.default);
            assert!(values.is_empty() || offered, "{}", spec.key);
            assert!(values.iter().all(|(value, _)| spec.check(value).is_ok()), "{}", spec.key);
        }
    }
}
