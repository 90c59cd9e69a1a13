//! Texts of Paxos.

use splitbrain_base::lang::StaticText;
use splitbrain_presentation::internal::names;
use splitbrain_presentation::player::PropertyText;
use splitbrain_presentation::protocol_view::{NODES_ONLY_STOP, ParamWords, QUORUM_VALUES};

use crate::paxos::observer::{AGREEMENT, INTEGRITY, PROGRESS, STABILITY, VALIDITY};

pub const PROTOCOL: StaticText = names::PAXOS;
pub const PROPOSER: StaticText = StaticText::new("proposer", "提议者");
pub const ACCEPTOR: StaticText = StaticText::new("acceptor", "接受者");
pub const LEARNER: StaticText = StaticText::new("learner", "学习者");

/// The labels of the state's rows.
pub const STATE_LABELS: &[StaticText] = &[
    StaticText::new("accepted", "已接受"),
    StaticText::new("backing off", "退避中"),
    StaticText::new("follows", "跟随"),
    StaticText::new("idle", "空闲"),
    StaticText::new("learned", "已得知"),
    StaticText::new("phase", "阶段"),
    StaticText::new("promised", "已承诺"),
    StaticText::new("promises", "承诺"),
    StaticText::new("proposes", "提议"),
    StaticText::new("round", "轮次"),
    StaticText::new("wants", "想要"),
    StaticText::new("{} of {}", "{}/{}"),
    StaticText::new("timer retry", "重试"),
    StaticText::new("timer heartbeat", "心跳"),
];

pub const PROPERTIES: [PropertyText; 5] = [
    PropertyText {
        property: AGREEMENT,
        text: StaticText::new(
            "Agreement — at most one value is chosen",
            "一致性（Agreement） — 至多选定一个值",
        ),
    },
    PropertyText {
        property: VALIDITY,
        text: StaticText::new(
            "Validity — the chosen value came from a client",
            "有效性 — 选定的值来自客户端",
        ),
    },
    PropertyText {
        property: STABILITY,
        text: StaticText::new(
            "Stability — a chosen value stays chosen",
            "稳定性 — 值一经选定就不再改变",
        ),
    },
    PropertyText {
        property: INTEGRITY,
        text: StaticText::new(
            "Integrity — nodes learn only the chosen value",
            "完整性 — 节点得知的只能是已选定的值",
        ),
    },
    PropertyText {
        property: PROGRESS,
        text: StaticText::new("Progress — a value is eventually chosen", "活性 — 最终会选定一个值"),
    },
];

pub const CAVEATS: [StaticText; 7] = [
    StaticText::new(
        "This is single-decree Paxos: it chooses one value. For a log, see Multi-Paxos.",
        "这里是 Basic Paxos，只选定一个值。复制日志见 Multi-Paxos。",
    ),
    StaticText::new(
        "The distinguished proposer is picked by heartbeats and timeouts, not by an election. Two proposers may briefly both claim the role, and one that cannot reach a majority keeps it as long as its heartbeats arrive. This affects liveness, not safety.",
        "主提议者靠心跳和超时确定，不经过选举。两个提议者可能短暂地同时以主自居；联系不到多数派的提议者，只要心跳能送达，也会保有这一角色。这只影响活性，不影响安全性。",
    ),
    StaticText::new(
        "Progress is checked against a majority, whatever the quorum settings. A run that waits for more acceptors than that counts as stalled.",
        "无论法定人数如何设置，活性都按多数派检查。需要等待更多接受者的运行视为停滞。",
    ),
    StaticText::new(
        "A learner that misses every message does not poll for the result. It learns the value from the next ballot.",
        "错过全部消息的学习者不会主动查询，要等下一个提案才能得知结果。",
    ),
    StaticText::new(
        "After a proposer abandons a ballot, it ignores replies to it. It needs another ballot to find out what was chosen.",
        "提议者放弃一个提案后，会忽略该提案的响应，要再发起提案才能得知选定的值。",
    ),
    StaticText::new(
        "Proposers keep pending requests in memory, so a client must retry after its proposer crashes.",
        "提议者只在内存中保存待处理的请求，崩溃后客户端需要重试。",
    ),
    NODES_ONLY_STOP,
];

const PHASE1: ParamWords = (
    StaticText::new("Phase 1 quorum", "第一阶段法定人数"),
    StaticText::new(
        "The number of promises a proposer needs before it proposes",
        "提议者提议之前需要得到的承诺数",
    ),
    QUORUM_VALUES,
);

const PHASE2: ParamWords = (
    StaticText::new("Phase 2 quorum", "第二阶段法定人数"),
    StaticText::new(
        "The number of acceptors that must accept a proposal to choose it",
        "选定一个值需要多少个接受者接受同一提案",
    ),
    QUORUM_VALUES,
);

const ADOPT: ParamWords = (
    StaticText::new("Adopt the accepted value", "沿用已接受的值"),
    StaticText::new(
        "If promises report accepted values, propose the one with the highest ballot",
        "承诺中报告了已接受的值时，提议其中编号最高的那个",
    ),
    &[
        ("highest", StaticText::new("highest ballot", "编号最高的值")),
        ("ignore", StaticText::new("off: proposes its own", "关闭：提议自己的值")),
        ("lowest", StaticText::new("lowest ballot", "编号最低的值")),
    ],
);

const PROMISE: ParamWords = (
    StaticText::new("Honor promises", "遵守承诺"),
    StaticText::new(
        "An acceptor rejects proposals below the ballot it promised",
        "接受者拒绝编号低于其承诺的提案",
    ),
    &[
        ("keep", StaticText::new("rejects lower ballots", "拒绝更低的编号")),
        ("break", StaticText::new("off: accepts any ballot", "关闭：接受任何编号")),
    ],
);

const STORE: ParamWords = (
    StaticText::new("Stable storage", "状态持久化"),
    StaticText::new("A node persists its state before it replies", "节点先持久化状态，再响应"),
    &[
        ("forced", StaticText::new("sync, then reply", "先落盘再响应")),
        ("lazy", StaticText::new("reply, then sync", "先响应再落盘")),
        ("none", StaticText::new("off: memory only", "关闭：只存内存")),
    ],
);

const ONE: ParamWords = (
    StaticText::new("One value per ballot", "每个编号只提议一个值"),
    StaticText::new(
        "A proposer never proposes two values with the same ballot",
        "提议者不会用同一个编号提议两个值",
    ),
    &[
        ("keep", StaticText::new("one", "一个")),
        ("break", StaticText::new("off: one per request", "关闭：每个请求一个")),
    ],
);

const BACKOFF: ParamWords = (
    StaticText::new("Randomized backoff", "随机退避"),
    StaticText::new(
        "Wait a random time before retrying with a higher ballot",
        "随机等待一段时间，再用更高的编号重试",
    ),
    &[
        ("random", StaticText::new("random, exponential", "随机，指数增长")),
        ("fixed", StaticText::new("off: fixed delay", "关闭：固定间隔")),
    ],
);

const LEAD: ParamWords = (
    StaticText::new("Distinguished proposer", "主提议者"),
    StaticText::new(
        "One proposer starts all ballots; the others forward requests to it",
        "提案都由一个提议者发起，其他提议者把请求转发给它",
    ),
    &[
        ("off", StaticText::new("off: all propose", "关闭：都可以提议")),
        ("on", StaticText::new("on", "开启")),
    ],
);

/// Title, meaning and values of a parameter.
pub fn param(key: &str) -> Option<ParamWords> {
    let words = match key {
        "p" => (
            StaticText::new("Proposers", "提议者数"),
            StaticText::new(
                "Nodes that take client requests and propose values",
                "接收客户端请求并提议值的节点",
            ),
            &[] as &[_],
        ),
        "n" => (
            StaticText::new("Acceptors", "接受者数"),
            StaticText::new("Nodes that accept or reject proposals", "接受或拒绝提案的节点"),
            &[] as &[_],
        ),
        "l" => (
            StaticText::new("Learners", "学习者数"),
            StaticText::new(
                "Extra nodes that only learn the chosen value",
                "只获知选定结果的额外节点",
            ),
            &[] as &[_],
        ),
        "q1" => PHASE1,
        "q2" => PHASE2,
        "adopt" => ADOPT,
        "promise" => PROMISE,
        "store" => STORE,
        "one" => ONE,
        "backoff" => BACKOFF,
        "lead" => LEAD,
        _ => return None,
    };
    Some(words)
}

#[cfg(test)]
mod tests {
    use super::param;
    use crate::paxos::Paxos;

    #[test]
    fn every_parameter_has_words_and_its_default_is_offered() {
        for spec in <Paxos as splitbrain_sim::protocol::Configured>::PARAMS {
            let (_, _, values) = param(spec.key).expect("words");
            let offered = values.iter().any(|(value, _)| *value == spec.default);
            assert!(values.is_empty() || offered, "{}", spec.key);
            assert!(values.iter().all(|(value, _)| spec.check(value).is_ok()), "{}", spec.key);
        }
    }
}
