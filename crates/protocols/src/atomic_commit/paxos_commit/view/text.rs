//! Texts of Paxos Commit.

use splitbrain_base::lang::StaticText;
use splitbrain_presentation::internal::names;
use splitbrain_presentation::protocol_view::{NODES_ONLY_STOP, ParamWords};

use crate::atomic_commit::shared::view::text as shared;

pub const PROTOCOL: StaticText = names::PAXOS_COMMIT;
pub const ACCEPTOR: StaticText = StaticText::new("acceptor", "接受者");

pub const CAVEATS: [StaticText; 8] = [
    StaticText::new(
        "A transaction’s acceptors are its coordinator and 2F dedicated nodes. With F = 0, the protocol is two-phase commit without acknowledgments.",
        "事务的接受者包括它的协调者和 2F 个专用节点。F = 0 时，协议就是不带确认的两阶段提交。",
    ),
    StaticText::new(
        "Acceptors take over as leader in a fixed order, after timeouts. Two concurrent leaders can delay a decision but can’t violate safety.",
        "接受者在超时后按固定顺序接任领导者。同时出现两个领导者只会推迟决定，不影响安全性。",
    ),
    StaticText::new(
        "The client contacts the coordinator, which sends Prepare to every participant. In the paper, one participant starts the commit and needs no Prepare.",
        "客户端联系协调者，由它向所有参与者发送 Prepare。论文中由一个参与者发起提交，它不需要 Prepare。",
    ),
    StaticText::new(
        "Acceptors report to the leader, which tells the participants. Faster Paxos Commit, where acceptors notify the participants directly, isn’t modeled.",
        "接受者向领导者报告，再由领导者通知参与者。没有模拟由接受者直接通知参与者的 Faster Paxos Commit。",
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

const TOLERATE: ParamWords = (
    StaticText::new("Tolerated failures (F)", "可容忍的故障数（F）"),
    StaticText::new(
        "There are 2F + 1 acceptors. F = 0 is two-phase commit",
        "共 2F + 1 个接受者。F = 0 时就是两阶段提交",
    ),
    &[],
);

const FORCE_ACCEPTANCE: ParamWords = (
    StaticText::new("Persist acceptor state", "持久化接受者状态"),
    StaticText::new(
        "An acceptor persists its state before it replies",
        "接受者先持久化状态，再响应",
    ),
    &[
        ("forced", StaticText::new("persists first", "先持久化")),
        ("lazy", StaticText::new("off: replies before it persists", "关闭：先响应，后持久化")),
    ],
);

const ADOPT: ParamWords = (
    StaticText::new("Adopt accepted votes", "沿用已接受的投票"),
    StaticText::new(
        "A new leader proposes the votes that acceptors have already accepted",
        "新领导者提议接受者已经接受的投票",
    ),
    &[
        ("highest", StaticText::new("from the highest ballot", "取提案编号最高的")),
        ("ignore", StaticText::new("off: always proposes abort", "关闭：一律提议中止")),
    ],
);

const PROMISE: ParamWords = (
    StaticText::new("Keep promises", "遵守承诺"),
    StaticText::new(
        "An acceptor rejects any ballot lower than the one it promised",
        "接受者拒绝低于已承诺编号的提案",
    ),
    &[
        ("keep", StaticText::new("rejects lower ballots", "拒绝更低的编号")),
        ("break", StaticText::new("off: accepts any ballot", "关闭：接受任何编号")),
    ],
);

const CHOOSE: ParamWords = (
    StaticText::new("Majority quorum", "多数派法定人数"),
    StaticText::new(
        "Each phase of a ballot needs F + 1 acceptors",
        "每个阶段都需要 F + 1 个接受者",
    ),
    &[
        ("quorum", StaticText::new("F + 1 acceptors", "F + 1 个接受者")),
        ("one", StaticText::new("off: one is enough", "关闭：一个就够")),
    ],
);

/// Title, meaning and values of a parameter.
pub fn param(key: &str) -> Option<ParamWords> {
    match key {
        "tolerate" => Some(TOLERATE),
        "facc" => Some(FORCE_ACCEPTANCE),
        "adopt" => Some(ADOPT),
        "promise" => Some(PROMISE),
        "choose" => Some(CHOOSE),
        _ => shared::param(key),
    }
}

#[cfg(test)]
mod tests {
    use super::param;
    use crate::atomic_commit::paxos_commit::PaxosCommit;

    #[test]
    fn every_parameter_has_words_and_its_default_is_offered() {
        for spec in <PaxosCommit as splitbrain_sim::protocol::Configured>::PARAMS {
            let (_, _, values) = param(spec.key).expect("words");
            let offered = values.iter().any(|(value, _)| *value == spec.default);
            assert!(values.is_empty() || offered, "{}", spec.key);
            assert!(values.iter().all(|(value, _)| spec.check(value).is_ok()), "{}", spec.key);
        }
    }
}
