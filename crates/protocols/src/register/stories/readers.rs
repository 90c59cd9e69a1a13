//! Reads that find something old although every quorum meets.

use splitbrain_scenario::gallery::build::{SWITCH_ON, faults, message, requests, story};
use splitbrain_scenario::gallery::{Entry, Experiment, Gallery, Lesson, Outcome};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::fault::Fault;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;

use crate::register::stories::{entry, even_network, params, set};
use crate::register_clients::{FRESH, LINEARIZABLE};

pub const READERS: Entry = entry("register.readers", readers)
    .about(Lesson {
        rule: Some("back"),
        property: Some(LINEARIZABLE),
        experiment: Some(Experiment {
            button: SWITCH_ON,
            change: |scenario| set(scenario, "back", "on"),
            shows: Outcome::Succeeds,
        }),
        chapter: "replication#leave-what-you-found",
    })
    .answered(
        "C2 brought 2 to S2 and S3 before it answered. So C3 finds 2 as well.",
        "C2 在答复之前把 2 带给了 S2 和 S3。所以 C3 读到的也是 2。",
    );

fn readers() -> Scenario {
    let delay = |from, to, nth, by_us| Fault::Delay { message: message(from, to, nth), by_us };
    Scenario {
        base: Some("register.readers"),
        params: params(&[("clients", "3"), ("back", "off")]),
        network: even_network(),
        until: Time::from_ms(180),
        requests: requests(&[(5, 0, "wx1"), (60, 0, "wx2"), (95, 1, "rx"), (120, 2, "rx")]),
        faults: faults(&[
            (81, delay(0, 4, 4, 60_000)),
            (81, delay(0, 5, 4, 60_000)),
            (121, delay(2, 3, 1, 30_000)),
        ]),
        story: story(
            ("Two readers disagree about time", "两个读者对先后看法不一"),
            (
                "Nothing crashes and nothing is lost. Some messages are slow. A read can still go back in time.",
                "没有崩溃，没有丢失，只是有些消息慢。读到的值仍然可能倒退。",
            ),
            ("What if a reader wrote back what it found?", "如果读者把读到的值写回去呢？"),
            &[
                (
                    46,
                    "C1 writes 1. All three replicas have it, so it is written.",
                    "C1 写入 1。三个副本都保存了它，写入成功。",
                ),
                (
                    91,
                    "C1 writes 2. S1 has it at once. To S2 and S3 it is slow.",
                    "C1 写入 2。S1 马上保存了它。发给 S2 和 S3 的消息慢了。",
                ),
                (
                    115,
                    "C2 reads x. S1 says 2, S2 says 1. The newer one counts: C2 finds 2.",
                    "C2 读 x。S1 说是 2，S2 说是 1。以较新的为准：C2 读到 2。",
                ),
                (
                    140,
                    "C3 reads x later. S2 and S3 answer first, and both say 1.",
                    "C3 后来读 x。S2 和 S3 先答复，都说是 1。",
                ),
            ],
        ),
        ..super::QuorumRegister::plain()
    }
}

pub const CLOCK: Entry = entry("register.clock", clock).about(Lesson {
    rule: Some("tag"),
    property: Some(FRESH),
    experiment: Some(Experiment {
        button: SWITCH_ON,
        change: |scenario| set(scenario, "tag", "ask"),
        shows: Outcome::Succeeds,
    }),
    chapter: "replication#clocks",
})
.answered(
    "C2 asked first, so its value got a higher number than that of C1. It finds 2, as it should.",
    "C2 先询问，所以它的值得到了比 C1 更高的编号。它读到 2，这才对。",
);

fn clock() -> Scenario {
    Scenario {
        base: Some("register.clock"),
        params: params(&[("tag", "clock")]),
        network: even_network(),
        until: Time::from_ms(150),
        requests: requests(&[(10, 0, "wx1"), (50, 1, "wx2"), (90, 1, "rx")]),
        faults: faults(&[(5, Fault::JumpClock { node: NodeId(0), by_us: 1_000_000 })]),
        story: story(
            ("A write that nobody finds", "一次没人能读到的写入"),
            (
                "It happened to users of Cassandra and Scylla: a node’s clock was wrong, and finished writes disappeared. No node was down.",
                "Cassandra 和 Scylla 的用户遇到过：一个节点的时钟不准，已完成的写入消失了。没有节点停机。",
            ),
            (
                "What if writers asked for the newest tag instead of trusting their clocks?",
                "如果写入者先询问最新的标签，而不是相信自己的时钟呢？",
            ),
            &[
                (
                    5,
                    "C1’s clock jumps ahead by one second. Here the clock decides which value is newer.",
                    "C1 的时钟向前跳了一秒。这里由时钟决定哪个值较新。",
                ),
                (
                    31,
                    "C1 writes 1, with a time that is still to come.",
                    "C1 写入 1，带着一个还没到的时间。",
                ),
                (
                    70,
                    "C2 writes 2. All replicas keep 1, which looks newer, and say: stored.",
                    "C2 写入 2。所有副本都保留看起来较新的 1，并答复：已保存。",
                ),
                (
                    110,
                    "C2 reads x and finds 1. Its own write is gone.",
                    "C2 读 x，读到 1。它自己的写入不见了。",
                ),
            ],
        ),
        ..super::QuorumRegister::plain()
    }
}
