//! Paxos when nodes crash and messages come late.

use splitbrain_scenario::gallery::build::{
    SWITCH_OFF, SWITCH_ON, crash as down, faults, message, partition, requests, restart, story,
};
use splitbrain_scenario::gallery::{Entry, Experiment, Lesson, Outcome};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::fault::Fault;
use splitbrain_sim::time::Time;

use crate::paxos::observer::AGREEMENT;
use crate::paxos::stories::{P1, P2, a, entry, params, plain, set};

pub const CRASH: Entry = entry("paxos.crash", crash).about(Lesson {
    rule: Some("adopt"),
    property: Some(AGREEMENT),
    experiment: Some(Experiment {
        button: SWITCH_OFF,
        change: |scenario| set(scenario, "adopt", "ignore"),
        shows: Outcome::Breaks(AGREEMENT),
    }),
    chapter: "paxos#the-rule-that-makes-it-safe",
})
.answered(
    "Whoever had asked earlier would have heard “blue”, and now it is “green”. So a proposer has to take over what it hears of.",
    "早些时候询问会得到 “blue”，现在却得到 “green”。所以提议者必须采用它得知的值。",
);

fn crash() -> Scenario {
    Scenario {
        base: Some("paxos.crash"),
        requests: requests(&[(5, P1, "blue"), (100, P2, "green")]),
        faults: faults(&[
            (38, down(P1)),
            (41, Fault::Drop { message: message(P1, a(3), 2) }),
            (106, partition(&[a(3)])),
        ]),
        until: Time::from_ms(250),
        story: story(
            ("A crash between the phases", "两个阶段之间的崩溃"),
            (
                "P1 gets “blue” chosen and crashes before anyone knows. P2 wants “green”.",
                "P1 让 “blue” 被选定，但在别人得知之前就崩溃了。P2 想要 “green”。",
            ),
            ("What if P2 insisted on “green”?", "如果 P2 坚持要 “green” 呢？"),
            &[
                (
                    32,
                    "P1 wants “blue”. A1 and A3 have promised to follow it, a majority, so it proposes “blue”.",
                    "P1 想要 “blue”。A1 和 A3 承诺跟随它，构成多数派，于是它提出 “blue”。",
                ),
                (
                    41,
                    "P1 crashes, and its message to A3 is lost.",
                    "P1 崩溃，它发给 A3 的消息丢失了。",
                ),
                (
                    47,
                    "A1 and A2 accept “blue”. A majority has it: “blue” is chosen. But P1 can tell nobody.",
                    "A1 和 A2 接受了 “blue”。多数派接受，“blue” 就被选定。但 P1 已无法告诉任何人。",
                ),
                (
                    106,
                    "P2 knows nothing of this. Its client wants “green”, so it asks for promises. A3 is cut off.",
                    "P2 对此一无所知。它的客户端想要 “green”，于是它请求承诺。A3 与大家断开了。",
                ),
                (
                    126,
                    "A1 and A2 promise, and report that they accepted “blue”. What must P2 propose?",
                    "A1 和 A2 作出承诺，并报告已接受 “blue”。P2 该提出哪个值？",
                ),
                (
                    126,
                    "“blue”, for it may be chosen already. P2 gives up “green”.",
                    "“blue”，因为它可能已被选定。P2 放弃 “green”。",
                ),
                (
                    149,
                    "“blue” is chosen once more, now by P2. It can never be anything else.",
                    "“blue” 再次被选定，这次由 P2 完成。结果永远不会变成别的值。",
                ),
            ],
        ),
        ..plain()
    }
}

pub const FORGET: Entry = entry("paxos.forget", forget)
    .about(Lesson {
        rule: Some("store"),
        property: Some(AGREEMENT),
        experiment: Some(Experiment {
            button: SWITCH_ON,
            change: |scenario| set(scenario, "store", "forced"),
            shows: Outcome::Succeeds,
        }),
        chapter: "paxos#first-to-disk-then-speak",
    })
    .answered(
        "A2 found “blue” on its disk and told P2. So P2 gave up “green”, and one value is chosen.",
        "A2 在磁盘上找到 “blue”，并告诉了 P2。于是 P2 放弃 “green”，只选定了一个值。",
    );

fn forget() -> Scenario {
    Scenario {
        base: Some("paxos.forget"),
        params: params(&[("store", "none")]),
        requests: requests(&[(5, P1, "blue"), (100, P2, "green")]),
        faults: faults(&[
            (38, down(P1)),
            (40, Fault::Drop { message: message(P1, a(3), 2) }),
            (60, down(a(2))),
            (70, restart(a(2))),
            (90, partition(&[a(1)])),
        ]),
        until: Time::from_ms(250),
        story: story(
            ("An acceptor forgets", "一个接受者失忆了"),
            (
                "A2 restarts and has forgotten what it accepted. Two values get chosen.",
                "A2 重启后忘了自己接受过什么，结果选定了两个值。",
            ),
            (
                "What if the acceptors wrote to disk before they answer?",
                "如果接受者先写磁盘再答复呢？",
            ),
            &[
                (
                    5,
                    "P1 is asked for “blue”. In this run A1, A2 and A3 write nothing to disk.",
                    "客户端向 P1 请求 “blue”。在这次运行里，A1、A2、A3 什么都不写盘。",
                ),
                (
                    44,
                    "A1 and A2 have accepted “blue”. They are a majority, so it is chosen. P1 has crashed.",
                    "A1 和 A2 接受了 “blue”。它们是多数派，所以 “blue” 被选定。P1 已经崩溃。",
                ),
                (
                    70,
                    "A2 crashes and restarts. It has forgotten “blue”, and only A1 still knows.",
                    "A2 崩溃后重启。它忘了 “blue”，只有 A1 还记得。",
                ),
                (
                    123,
                    "A1 is cut off. A2 and A3 report nothing, so P2 thinks it is free to propose “green”.",
                    "A1 与大家断开。A2 和 A3 没有可报告的值，P2 以为可以提出 “green”。",
                ),
                (
                    132,
                    "A2 and A3 accept “green”. Now two values are chosen, which must never happen.",
                    "A2 和 A3 接受了 “green”。现在选定了两个值，这是绝不允许的。",
                ),
            ],
        ),
        ..plain()
    }
}

pub const LATE: Entry = entry("paxos.late", late).about(Lesson {
    rule: Some("promise"),
    property: Some(AGREEMENT),
    experiment: Some(Experiment {
        button: SWITCH_OFF,
        change: |scenario| set(scenario, "promise", "break"),
        shows: Outcome::Breaks(AGREEMENT),
    }),
    chapter: "paxos#the-rule-that-makes-it-safe",
})
.answered(
    "“green” was chosen, and the late “blue” was accepted all the same. Now two values are chosen.",
    "“green” 已经被选定，迟到的 “blue” 仍然被接受。现在选定了两个值。",
);

fn late() -> Scenario {
    let delay = |number| Fault::Delay { message: message(P1, a(number), 2), by_us: 55_000 };
    Scenario {
        base: Some("paxos.late"),
        requests: requests(&[(5, P1, "blue"), (40, P2, "green")]),
        faults: faults(&[(33, delay(1)), (33, delay(2)), (33, delay(3))]),
        until: Time::from_ms(120),
        story: story(
            ("An old message arrives late", "迟到的旧消息"),
            (
                "P1's messages take so long that P2 overtakes it. Promises keep the late ones out.",
                "P1 的消息迟迟不到，被 P2 抢先。承诺把迟到的消息挡在门外。",
            ),
            ("What if the acceptors broke their promise?", "如果接受者不守承诺呢？"),
            &[
                (
                    33,
                    "A majority has promised to follow P1. It sends “blue” to A1, A2 and A3, but the network is slow.",
                    "多数派承诺跟随 P1。它把 “blue” 发给 A1、A2、A3，可是网络很慢。",
                ),
                (
                    56,
                    "P2 opens a newer round. A1, A2 and A3 promise to accept nothing from older ones.",
                    "P2 开始更新的一轮。A1、A2、A3 承诺不再接受更早轮次的值。",
                ),
                (
                    75,
                    "A2 and A3 have accepted “green” from P2. A majority has it: “green” is chosen.",
                    "A2 和 A3 接受了 P2 的 “green”。多数派接受，“green” 就被选定。",
                ),
                (
                    101,
                    "Only now “blue” arrives. A1, A2 and A3 refuse it, as they have promised.",
                    "“blue” 这时才到。A1、A2、A3 信守承诺，拒绝了它。",
                ),
            ],
        ),
        ..plain()
    }
}
