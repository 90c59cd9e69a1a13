//! Paxos when nothing fails.

use splitbrain_base::lang::StaticText;
use splitbrain_scenario::gallery::build::{add_fault, crash, story};
use splitbrain_scenario::gallery::{Entry, Experiment, Lesson, Outcome};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::time::Time;

use crate::paxos::observer::{AGREEMENT, PROGRESS};
use crate::paxos::stories::{a, entry, params, plain};

/// The figure of the front page.
pub const FIRST: Entry = entry("paxos.first", first)
    .about(Lesson {
        rule: Some("q2"),
        property: Some(AGREEMENT),
        experiment: Some(Experiment {
            button: StaticText::new("Crash A3 and play", "让 A3 崩溃再播放"),
            // With one proposer A3 is the fourth node.
            change: |scenario| add_fault(scenario, 10, crash(3)),
            shows: Outcome::Succeeds,
        }),
        chapter: "paxos#one-value-in-peace",
    })
    .answered(
        "“blue” is chosen even though A3 stays down, because two of three acceptors are a majority.",
        "A3 一直宕机，“blue” 仍被选定，因为三个接受者中的两个就是多数派。",
    );

fn first() -> Scenario {
    Scenario {
        base: Some("paxos.first"),
        params: params(&[("p", "1")]),
        until: Time::from_ms(100),
        story: story(
            ("Paxos: consensus on one value", "Paxos：就一个值达成共识"),
            (
                "One proposer gets three acceptors to agree on a value in two phases. Nothing fails.",
                "一个提议者通过两个阶段，让三个接受者就一个值达成共识。全程没有故障。",
            ),
            ("What if one of the three acceptors crashes?", "如果三个接受者中有一个崩溃呢？"),
            &[
                (
                    5,
                    "A client asks P1, the proposer, to propose “blue”. The acceptors A1, A2 and A3 must agree on one value.",
                    "客户端请提议者 P1 提议 “blue”。接受者 A1、A2、A3 需要就一个值达成共识。",
                ),
                (
                    6,
                    "Phase 1: P1 picks a unique, increasing number, its ballot (1·P1), and sends Prepare to the acceptors.",
                    "第一阶段：P1 选取一个唯一且递增的提案编号（1·P1），向接受者发送 Prepare。",
                ),
                (
                    21,
                    "A1, A2 and A3 each promise to reject any proposal with a lower ballot.",
                    "A1、A2、A3 各自承诺：拒绝编号更低的提案。",
                ),
                (
                    31,
                    "Phase 2: P1 has promises from two of three acceptors, a majority, so it asks them to accept “blue”.",
                    "第二阶段：P1 收到三个接受者中两个的承诺，达到多数派，于是请它们接受 “blue”。",
                ),
                (
                    43,
                    "A1 and A3 accept “blue”. Once a majority accepts the same proposal, its value is chosen and never changes.",
                    "A1 和 A3 接受 “blue”。多数派一旦接受同一个提案，它的值就被选定，不再改变。",
                ),
                (
                    52,
                    "P1 hears back from A1 and A3, and tells its client that “blue” is chosen.",
                    "P1 收到 A1 和 A3 的响应，告知客户端 “blue” 已被选定。",
                ),
            ],
        ),
        ..plain()
    }
}

pub const PEACE: Entry = entry("paxos.peace", peace)
    .about(Lesson {
        rule: Some("q2"),
        property: Some(PROGRESS),
        experiment: Some(Experiment {
            button: StaticText::new("Crash A1 and A2 and play", "让 A1 和 A2 崩溃再播放"),
            change: |scenario| {
                add_fault(scenario, 10, crash(a(1)));
                add_fault(scenario, 10, crash(a(2)));
            },
            shows: Outcome::Stalls,
        }),
        chapter: "paxos#one-value-in-peace",
    })
    .answered(
        "A3 alone is not a majority, so nothing is chosen. P1 times out and retries with a higher ballot.",
        "只剩 A3，不构成多数派，因此没有值被选定。P1 超时后用更高的提案编号重试。",
    );

fn peace() -> Scenario {
    Scenario {
        base: Some("paxos.peace"),
        params: params(&[("l", "1")]),
        until: Time::from_ms(100),
        story: story(
            ("Proposers, acceptors and learners", "提议者、接受者与学习者"),
            (
                "The full message flow of Paxos: two phases choose a value, and then the other nodes learn it.",
                "Paxos 的完整消息流程：两个阶段选定一个值，随后其他节点得知结果。",
            ),
            ("What if two of the three acceptors crash?", "如果三个接受者中有两个崩溃呢？"),
            &[
                (
                    6,
                    "A client asks P1 to propose “blue”. P1 starts phase 1 by sending Prepare to A1, A2 and A3.",
                    "客户端请 P1 提议 “blue”。P1 向 A1、A2、A3 发送 Prepare，开始第一阶段。",
                ),
                (
                    21,
                    "A1, A2 and A3 persist their promises before they reply to P1.",
                    "A1、A2、A3 先把承诺持久化，再响应 P1。",
                ),
                (
                    32,
                    "The promises of A1 and A3 make a majority. P1 starts phase 2 by sending Accept with “blue”.",
                    "A1 和 A3 的承诺构成多数派。P1 发送携带 “blue” 的 Accept，开始第二阶段。",
                ),
                (
                    45,
                    "A2 and A3 accept “blue”. The value is now chosen, although no node knows it yet.",
                    "A2 和 A3 接受 “blue”。此刻该值已被选定，只是还没有节点知道。",
                ),
                (
                    55,
                    "P1 has acknowledgments from a majority. It replies to its client and sends Learned to P2 and L1.",
                    "P1 收到多数派的确认。它响应客户端，并向 P2 和 L1 发送 Learned。",
                ),
                (
                    64,
                    "P2 and the learner L1 learn that “blue” is chosen.",
                    "P2 和学习者 L1 得知 “blue” 已被选定。",
                ),
            ],
        ),
        ..plain()
    }
}
