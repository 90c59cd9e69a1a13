//! Quorums that meet, and quorums that don't.

use splitbrain_base::lang::StaticText;
use splitbrain_scenario::gallery::build::{add_fault, crash, faults, message, requests, story};
use splitbrain_scenario::gallery::{Entry, Experiment, Gallery, Lesson, Outcome};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::fault::Fault;
use splitbrain_sim::time::Time;

use crate::register::stories::{entry, even_network, params, set};
use crate::register_clients::{FRESH, LINEARIZABLE};

pub const FIRST: Entry = entry("register.first", first)
    .about(Lesson {
        rule: Some("w"),
        property: Some(LINEARIZABLE),
        experiment: Some(Experiment {
            button: StaticText::new("Crash S1 and play", "让 S1 崩溃再播放"),
            // With two clients S1 is the third node.
            change: |scenario| add_fault(scenario, 50, crash(2)),
            shows: Outcome::Succeeds,
        }),
        chapter: "replication#any-two-of-three",
    })
    .answered(
        "S1 is down, but S2 and S3 still know x = 1, so C2 finds it.",
        "S1 崩溃了，但 S2 和 S3 还记得 x = 1，所以 C2 读得到。",
    );

fn first() -> Scenario {
    Scenario {
        base: Some("register.first"),
        network: even_network(),
        until: Time::from_ms(100),
        story: story(
            ("Any two of three copies are enough", "三个副本中任意两个就够"),
            (
                "Three replicas hold a number. Two of them are enough to write it, and two to read it.",
                "三个副本保存一个数字。写它有两个就够，读它也是。",
            ),
            ("What if a replica crashes after the write?", "如果写入之后有一个副本崩溃呢？"),
            &[
                (
                    5,
                    "C1 wants to write 1 to x. S1, S2 and S3 each hold a copy of x. C1 asks them what they have.",
                    "C1 想把 1 写入 x。S1、S2、S3 各有 x 的一个副本。C1 先问它们保存着什么。",
                ),
                (
                    25,
                    "Nothing is there yet. C1 sends the value to all three.",
                    "还什么都没有。C1 把值发给三个副本。",
                ),
                (
                    46,
                    "All three have it on disk now. Two of them would have been enough: x = 1 is written.",
                    "三个副本都已写入磁盘。其实有两个就够了：x = 1 写入成功。",
                ),
                (
                    60,
                    "Now C2 reads x. It asks all three and waits for two.",
                    "现在 C2 读 x。它询问三个副本，等两个答复。",
                ),
                (
                    80,
                    "S1 and S2 answer first, and both say 1. Whichever two had answered, one of them would have known the write.",
                    "S1 和 S2 先答复，都说是 1。不管先答复的是哪两个，其中总有一个知道这次写入。",
                ),
            ],
        ),
        ..super::QuorumRegister::plain()
    }
}

pub const SMALL: Entry = entry("register.small", small).about(Lesson {
    rule: Some("r"),
    property: Some(FRESH),
    experiment: Some(Experiment {
        button: StaticText::new("Wait for a majority and play", "等待多数派再播放"),
        change: |scenario| {
            set(scenario, "r", "majority");
            set(scenario, "w", "majority");
        },
        shows: Outcome::Succeeds,
    }),
    chapter: "replication#quorums-that-do-not-meet",
})
.answered(
    "C1 had to wait until two replicas had the value. No read that begins after that can miss it.",
    "C1 得等到两个副本保存了这个值。在那之后开始的读取都不会漏掉它。",
);

fn small() -> Scenario {
    let delay = |to| Fault::Delay { message: message(0, to, 2), by_us: 60_000 };
    Scenario {
        base: Some("register.small"),
        params: params(&[("r", "1"), ("w", "1")]),
        network: even_network(),
        until: Time::from_ms(180),
        requests: requests(&[(5, 0, "wx1"), (50, 1, "rx")]),
        faults: faults(&[(26, delay(2)), (26, delay(3))]),
        story: story(
            ("One answer is not enough", "一个答复不够"),
            (
                "Here a write ends when one replica has it, and a read when one has answered.",
                "这里有一个副本保存就算写入成功，有一个副本答复就算读完。",
            ),
            ("What if both waited for two of the three?", "如果读和写都等三个中的两个呢？"),
            &[
                (
                    26,
                    "C1 writes 1. The messages to S1 and S2 are slow.",
                    "C1 写入 1。发给 S1 和 S2 的消息慢了。",
                ),
                (
                    46,
                    "S3 has it, and one is enough here: C1 is told that 1 is written.",
                    "S3 保存了它，这里一个就够：C1 被告知 1 已写入。",
                ),
                (
                    70,
                    "C2 reads x. S1 answers first, and has never heard of it. C2 finds nothing.",
                    "C2 读 x。S1 最先答复，而它从未听说过。C2 什么也没读到。",
                ),
            ],
        ),
        ..super::QuorumRegister::plain()
    }
}
