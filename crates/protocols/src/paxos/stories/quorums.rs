//! How many acceptors Paxos needs: not all of them, and more than half.

use splitbrain_base::lang::StaticText;
use splitbrain_scenario::gallery::build::{crash, faults, partition, requests, story};
use splitbrain_scenario::gallery::{Entry, Experiment, Lesson, Outcome};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::fault::Fault;
use splitbrain_sim::time::Time;

use crate::paxos::observer::{AGREEMENT, PROGRESS};
use crate::paxos::stories::{P1, P2, a, entry, params, plain, set};

/// Asks for as many promises and acceptances as `size` says.
fn set_quorums(scenario: &mut Scenario, size: &str) {
    set(scenario, "q1", size);
    set(scenario, "q2", size);
}

pub const ALL: Entry = entry("paxos.all", all)
    .about(Lesson {
        rule: Some("q1"),
        property: Some(PROGRESS),
        experiment: Some(Experiment {
            button: StaticText::new("Ask for a majority and play", "改为多数派再播放"),
            change: |scenario| set_quorums(scenario, "majority"),
            shows: Outcome::Succeeds,
        }),
        chapter: "paxos#all-must-decide",
    })
    .answered(
        "A3 is still down, but A1 and A2 were enough: “blue” is chosen.",
        "A3 仍然没有恢复，但 A1 和 A2 就够了：“blue” 被选定。",
    );

fn all() -> Scenario {
    Scenario {
        base: Some("paxos.all"),
        params: params(&[("q1", "all"), ("q2", "all")]),
        faults: faults(&[(10, crash(a(3)))]),
        until: Time::from_ms(800),
        story: story(
            ("If all had to agree", "如果必须全体同意"),
            (
                "Here every acceptor has to answer. One crash, and nothing gets chosen.",
                "这里每个接受者都必须答复。只要一个崩溃，就什么也选不出来。",
            ),
            ("What if a majority were enough?", "如果多数派就够了呢？"),
            &[
                (
                    10,
                    "P1 wants “blue” and asks A1, A2 and A3. Here all three have to promise. A3 crashes.",
                    "P1 想要 “blue”，询问 A1、A2、A3。这里三个都必须作出承诺。A3 崩溃了。",
                ),
                (
                    35,
                    "A1 and A2 promise. P1 goes on waiting for A3.",
                    "A1 和 A2 作出承诺。P1 还在等 A3。",
                ),
                (
                    63,
                    "P1 waits no longer. It begins a new round and asks all three again.",
                    "P1 不再等了。它开始新的一轮，重新询问三个接受者。",
                ),
                (
                    86,
                    "Again A1 and A2 answer, and A3 can't. It will be the same in every round.",
                    "A1 和 A2 又答复了，A3 还是不能。每一轮都会这样。",
                ),
            ],
        ),
        ..plain()
    }
}

pub const GAP: Entry = entry("paxos.gap", gap)
    .about(Lesson {
        rule: Some("q1"),
        property: Some(AGREEMENT),
        experiment: Some(Experiment {
            button: StaticText::new("Ask for three and play", "改为三个再播放"),
            change: |scenario| set_quorums(scenario, "3"),
            shows: Outcome::Stalls,
        }),
        chapter: "paxos#less-than-a-majority",
    })
    .answered(
        "Neither half has three acceptors, so nothing is chosen. Better no answer than two.",
        "哪一半都凑不齐三个接受者，所以什么也没选定。没有答案，好过有两个答案。",
    );

fn gap() -> Scenario {
    Scenario {
        base: Some("paxos.gap"),
        params: params(&[("n", "4"), ("q1", "2"), ("q2", "2")]),
        requests: requests(&[(5, P1, "blue"), (10, P2, "green")]),
        faults: faults(&[(2, partition(&[P1, a(1), a(2)]))]),
        until: Time::from_ms(150),
        story: story(
            ("Two halves that never meet", "互不相交的两半"),
            (
                "Two of four acceptors are enough here. Then each half can choose a value of its own.",
                "这里四个接受者中有两个就够了。于是每一半都能选定自己的值。",
            ),
            ("What if three of four were needed?", "如果需要四个中的三个呢？"),
            &[
                (
                    2,
                    "The network splits in two halves: P1 with A1 and A2, P2 with A3 and A4.",
                    "网络分成两半：一边是 P1、A1、A2，另一边是 P2、A3、A4。",
                ),
                (
                    35,
                    "Here two of four acceptors are enough. P1 proposes “blue”, and P2 proposes “green”.",
                    "这里四个接受者中有两个就够了。P1 提出 “blue”，P2 提出 “green”。",
                ),
                (
                    50,
                    "A1 and A2 have accepted “blue”, A3 and A4 “green”. Two values are chosen.",
                    "A1 和 A2 接受了 “blue”，A3 和 A4 接受了 “green”。选定了两个值。",
                ),
                (
                    59,
                    "P1 and P2 give their clients different answers. Nobody has seen both values, so nobody notices.",
                    "P1 和 P2 给客户端的答复不同。没有谁见过两个值，所以没有谁发觉。",
                ),
            ],
        ),
        ..plain()
    }
}

pub const MINORITY: Entry = entry("paxos.minority", minority)
    .about(Lesson {
        rule: Some("q2"),
        property: Some(AGREEMENT),
        experiment: Some(Experiment {
            button: StaticText::new("Ask for two and play", "改为两个再播放"),
            change: |scenario| set_quorums(scenario, "2"),
            shows: Outcome::Breaks(AGREEMENT),
        }),
        chapter: "paxos#a-minority-waits",
    })
    .answered(
        "Each side found two acceptors. The client of P1 was told “blue”, and that of P2 “green”.",
        "两边都凑齐了两个接受者。P1 的客户端得到 “blue”，P2 的客户端得到 “green”。",
    );

fn minority() -> Scenario {
    Scenario {
        base: Some("paxos.minority"),
        params: params(&[("n", "5")]),
        requests: requests(&[(30, P1, "blue"), (40, P2, "green")]),
        faults: faults(&[(20, partition(&[P1, a(1), a(2)])), (220, Fault::HealCuts)]),
        until: Time::from_ms(450),
        story: story(
            ("A minority is cut off", "少数派被隔离"),
            (
                "P1 is left with two of five acceptors and has to wait. The other side decides.",
                "P1 只剩五个接受者中的两个，只能等待。另一边作出决定。",
            ),
            ("What if two of five were enough?", "如果五个中的两个就够了呢？"),
            &[
                (
                    20,
                    "The network splits. P1 reaches A1 and A2, and P2 reaches A3, A4 and A5.",
                    "网络分区。P1 能联系到 A1 和 A2，P2 能联系到 A3、A4、A5。",
                ),
                (
                    60,
                    "P1 wants “blue”. A1 and A2 promise to follow it, but it needs three of five.",
                    "P1 想要 “blue”。A1 和 A2 承诺跟随它，但它需要五个中的三个。",
                ),
                (
                    80,
                    "P2 wants “green”. A3, A4 and A5 have accepted it, a majority: “green” is chosen.",
                    "P2 想要 “green”。A3、A4、A5 接受了它，构成多数派：“green” 被选定。",
                ),
                (
                    195,
                    "P1 tries round after round. It never hears more than two answers, so it does nothing.",
                    "P1 试了一轮又一轮。它最多只得到两个答复，所以什么也不做。",
                ),
                (
                    308,
                    "The network has healed. A3, A4 and A5 report “green”, and P1 gives up “blue”.",
                    "网络已恢复。A3、A4、A5 报告了 “green”，P1 于是放弃 “blue”。",
                ),
                (
                    331,
                    "P1 tells its client “green”. To wait was slow, but right.",
                    "P1 告诉客户端 “green”。等待虽慢，却是对的。",
                ),
            ],
        ),
        ..plain()
    }
}
