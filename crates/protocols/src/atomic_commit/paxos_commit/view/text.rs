//! Texts of Paxos Commit.

use splitbrain_base::lang::StaticText;
use splitbrain_presentation::protocol_view::{NODES_ONLY_STOP, ParamWords};

use crate::atomic_commit::shared::view::text as shared;

pub const PROTOCOL: StaticText = StaticText::new("Paxos Commit", "Paxos Commit");
pub const ACCEPTOR: StaticText = StaticText::new("acceptor", "接受者");

pub const CAVEATS: [StaticText; 8] = [
    StaticText::new(
        "A transaction's acceptors are its coordinator and 2F nodes of their own. With one \
         acceptor it is two-phase commit without acknowledgements.",
        "事务的接受者是它的协调者和另外 2F 个节点。只有一个接受者时，它就是没有确认的两阶段提交。",
    ),
    StaticText::new(
        "Leaders are elected by time-outs and ranks. Two at once cost time, never safety.",
        "领导者由超时和次序选出。同时有两个只会费时间，不会出错。",
    ),
    StaticText::new(
        "The client begins at the coordinator, which asks all participants; in the paper the \
         participant that begins is not asked.",
        "客户端从协调者开始，由它询问所有参与者；在论文中，发起的参与者不再被询问。",
    ),
    StaticText::new(
        "Acceptors tell the leader, and the leader the participants: Faster Paxos Commit, where \
         acceptors tell the participants themselves, is left out.",
        "接受者告知领导者，领导者再告知参与者：由接受者直接告知参与者的 Faster Paxos Commit 不在此列。",
    ),
    StaticText::new(
        "Decisions are not acknowledged, so logs are never cut short and nothing is forgotten.",
        "决定不需确认，所以日志从不截断，什么都不忘记。",
    ),
    StaticText::new(
        "A client whose coordinator crashes is not answered. A lost disk is not survived.",
        "协调者崩溃时，客户端得不到答复。磁盘丢失无法幸免。",
    ),
    shared::TOLD_WITH_THE_ANSWER,
    NODES_ONLY_STOP,
];

const TOLERATE: ParamWords = (
    StaticText::new("F, acceptors that may fail", "F，可失败的接受者"),
    StaticText::new(
        "Of 2F + 1; with 0 it is two-phase commit",
        "共 2F + 1 个；为 0 时就是两阶段提交",
    ),
    &[],
);

const FORCE_ACCEPTANCE: ParamWords = (
    StaticText::new("Force what is accepted", "强制写所接受的"),
    StaticText::new("Acceptors answer when it is on disk", "接受者先落盘再答复"),
    &[
        ("forced", StaticText::new("on disk before the answer", "先落盘再答复")),
        ("lazy", StaticText::new("off: answers before the disk is done", "关闭：落盘之前就答复")),
    ],
);

const ADOPT: ParamWords = (
    StaticText::new("Adopt what was accepted", "沿用已接受的值"),
    StaticText::new(
        "A new leader takes over what acceptors have accepted",
        "新领导者沿用接受者已接受的值",
    ),
    &[
        ("highest", StaticText::new("of the highest ballot", "编号最高的")),
        ("ignore", StaticText::new("off: proposes aborted", "关闭：一律提议中止")),
    ],
);

const PROMISE: ParamWords = (
    StaticText::new("Keep promises", "遵守承诺"),
    StaticText::new("Nothing below the promised ballot is accepted", "不接受低于所承诺编号的"),
    &[
        ("keep", StaticText::new("refuses lower ballots", "拒绝更低的编号")),
        ("break", StaticText::new("off: accepts anything", "关闭：什么都接受")),
    ],
);

const CHOOSE: ParamWords = (
    StaticText::new("A quorum chooses", "由法定多数选定"),
    StaticText::new("F + 1 acceptors promise, and accept", "F + 1 个接受者承诺并接受"),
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
