//! Challenges: runs of Paxos that keep a property until the reader finds out how to break it.

use splitbrain_scenario::challenge::Challenge;
use splitbrain_scenario::gallery::build::{requests, story};
use splitbrain_scenario::gallery::{Entry, Lesson};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::time::Time;
use splitbrain_sim::world::action::FaultBudget;

use super::{P1, P2, params, plain};
use crate::paxos::observer::{AGREEMENT, STABILITY};

const ONE_CRASH: FaultBudget = FaultBudget { crashes: 1, restarts: 1, ..FaultBudget::NO_FAULTS };

pub const ENTRIES: &[Entry] = &[
    Entry::challenge(
        "paxos.dare",
        "paxos",
        one_crash,
        Challenge { property: STABILITY, bounds: ONE_CRASH, timers: 0 },
    )
    .about(Lesson {
        rule: Some("store"),
        property: Some(STABILITY),
        experiment: None,
        chapter: "paxos#first-to-disk-then-speak",
    }),
    Entry::challenge(
        "paxos.calm",
        "paxos",
        delays_alone,
        Challenge { property: AGREEMENT, bounds: FaultBudget::NO_FAULTS, timers: 0 },
    )
    .about(Lesson {
        rule: Some("adopt"),
        property: Some(AGREEMENT),
        experiment: None,
        chapter: "paxos#the-rule-that-makes-it-safe",
    }),
];

fn one_crash() -> Scenario {
    Scenario {
        base: Some("paxos.dare"),
        params: params(&[("store", "lazy")]),
        requests: requests(&[(5, P1, "blue")]),
        until: Time::from_ms(300),
        story: story(
            ("Take back what was chosen", "推翻已选定的值"),
            (
                "One crash and one restart. The acceptors answer before their disks are done. Make one of them forget a chosen value. You may delay messages as you like.",
                "一次崩溃，一次重启。接受者不等写盘完成就答复。让其中一个忘掉已选定的值。消息可以任意延迟。",
            ),
            (
                "When has an acceptor spoken, while its disk knows nothing yet? Two of three choose: keep the third from hearing of it.",
                "什么时候接受者已经答复，磁盘上却还没有？三个中的两个就能选定：别让第三个听到。",
            ),
            &[
                (
                    5,
                    "P1 is asked for “blue”. Here A1, A2 and A3 answer before their disks are done.",
                    "客户端向 P1 请求 “blue”。这里 A1、A2、A3 不等写盘完成就答复。",
                ),
                (
                    42,
                    "A2 and A3 have accepted “blue”, a majority. It is chosen. Now undo that.",
                    "A2 和 A3 接受了 “blue”，构成多数派。它被选定了。请推翻它。",
                ),
            ],
        ),
        ..plain()
    }
}

fn delays_alone() -> Scenario {
    Scenario {
        base: Some("paxos.calm"),
        params: params(&[("adopt", "ignore")]),
        requests: requests(&[(5, P1, "blue"), (6, P2, "green")]),
        until: Time::from_ms(300),
        story: story(
            ("Get two values chosen", "选定两个值"),
            (
                "No fault, delays only. The proposers ignore what acceptors have accepted already. Get both “blue” and “green” chosen.",
                "没有故障，只有延迟。提议者不理会接受者已接受的值。让 “blue” 和 “green” 都被选定。",
            ),
            (
                "Any two majorities have an acceptor in common. It has to accept “blue” before it promises anything to P2.",
                "任意两个多数派都有一个共同的接受者。它要先接受 “blue”，再向 P2 作承诺。",
            ),
            &[
                (
                    6,
                    "Two clients ask at nearly the same time: P1 for “blue”, and P2 for “green”.",
                    "两个客户端几乎同时提出请求：一个向 P1 要 “blue”，一个向 P2 要 “green”。",
                ),
                (
                    41,
                    "A2 and A3 have accepted “green”, a majority. It is chosen. Now get “blue” chosen as well.",
                    "A2 和 A3 接受了 “green”，构成多数派。它被选定了。请让 “blue” 也被选定。",
                ),
            ],
        ),
        ..plain()
    }
}
