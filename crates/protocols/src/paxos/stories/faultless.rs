//! Paxos when nothing fails.

use splitbrain_base::lang::StaticText;
use splitbrain_scenario::gallery::build::{add_fault, crash, story};
use splitbrain_scenario::gallery::{Entry, Experiment, Lesson, Outcome};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::time::Time;

use crate::paxos::observer::{AGREEMENT, PROGRESS};
use crate::paxos::stories::{a, entry, params, plain};

/// The figure of the front door.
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
        "A3 was down all the time, and “blue” was chosen all the same: two of three are enough.",
        "A3 一直没有恢复，“blue” 还是被选定了：三个中的两个就够。",
    );

fn first() -> Scenario {
    Scenario {
        base: Some("paxos.first"),
        params: params(&[("p", "1")]),
        until: Time::from_ms(100),
        story: story(
            ("Three nodes agree on one value", "三个节点就一个值达成一致"),
            (
                "One node proposes, three accept. Nothing fails.",
                "一个节点提议，三个节点接受，没有故障。",
            ),
            ("What if one of the three crashes?", "如果三个节点中有一个崩溃呢？"),
            &[
                (
                    5,
                    "A client wants “blue” and asks P1. Now A1, A2 and A3 have to agree on it.",
                    "客户端想要 “blue”，向 P1 提出。现在 A1、A2、A3 要就它达成一致。",
                ),
                (
                    6,
                    "P1 is the proposer. It opens round 1 of P1 (1·P1 for short), and asks the three acceptors to take part.",
                    "P1 是提议者。它开始 P1 的第 1 轮（简写为 1·P1），请三个接受者参加。",
                ),
                (
                    21,
                    "A1, A2 and A3 promise: they will accept nothing from older rounds.",
                    "A1、A2、A3 作出承诺：不再接受更早轮次的值。",
                ),
                (
                    31,
                    "Two promises have reached P1. Two of three are a majority, and that is enough: P1 proposes “blue”.",
                    "P1 收到了两个承诺。三个中的两个是多数派，这就够了：P1 提出 “blue”。",
                ),
                (
                    43,
                    "A1 and A3 have accepted “blue”. A majority has it, so “blue” is chosen, and stays so.",
                    "A1 和 A3 接受了 “blue”。多数派接受，“blue” 就被选定，不会再变。",
                ),
                (
                    52,
                    "P1 hears it from A1 and A3, and tells its client: “blue” it is.",
                    "P1 从 A1 和 A3 那里得知，告诉客户端：结果是 “blue”。",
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
        "A3 alone is no majority, so nothing is chosen. P1 can only go on asking.",
        "只剩 A3，构不成多数派，所以什么也没选定。P1 只能继续询问。",
    );

fn peace() -> Scenario {
    Scenario {
        base: Some("paxos.peace"),
        params: params(&[("l", "1")]),
        until: Time::from_ms(100),
        story: story(
            ("Paxos without faults", "无故障时的 Paxos"),
            (
                "Two phases, one value, and how everybody hears of it.",
                "两个阶段，一个值，以及大家如何得知它。",
            ),
            ("What if two of the three acceptors crashed?", "如果三个接受者中有两个崩溃呢？"),
            &[
                (
                    6,
                    "P1 is asked for “blue”. It sends Prepare to A1, A2 and A3: the first phase begins.",
                    "客户端向 P1 请求 “blue”。P1 向 A1、A2、A3 发送 Prepare：第一阶段开始。",
                ),
                (
                    21,
                    "A1, A2 and A3 write their promises to disk, and only then answer P1.",
                    "A1、A2、A3 先把承诺写到磁盘，然后才答复 P1。",
                ),
                (
                    32,
                    "A1 and A3 have promised, a majority. The second phase begins: P1 sends Accept with “blue”.",
                    "A1 和 A3 已承诺，构成多数派。第二阶段开始：P1 发送带着 “blue” 的 Accept。",
                ),
                (
                    45,
                    "A2 and A3 have accepted “blue”: it is chosen, although nobody knows it yet.",
                    "A2 和 A3 接受了 “blue”：它已被选定，只是还没有谁知道。",
                ),
                (
                    55,
                    "P1 has counted a majority. It answers its client and sends Learned to P2 and L1.",
                    "P1 数到了多数派。它答复客户端，并向 P2 和 L1 发送 Learned。",
                ),
                (
                    64,
                    "P2 and L1 know it, too. All agree on “blue”.",
                    "P2 和 L1 也知道了。大家一致认定 “blue”。",
                ),
            ],
        ),
        ..plain()
    }
}
