//! Who answers in a chain: the tail alone, or with CRAQ every server.

use splitbrain_base::lang::StaticText;
use splitbrain_scenario::gallery::build::{SWITCH_OFF, faults, message, requests, story};
use splitbrain_scenario::gallery::{Entry, Experiment, Lesson, Outcome};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::fault::Fault;
use splitbrain_sim::time::Time;

use crate::chain::DURABLE;
use crate::chain::stories::{entry, params, plain, set};
use crate::register_clients::LINEARIZABLE;

pub const FIRST: Entry = entry("chain.first", first)
    .about(Lesson {
        rule: Some("ack"),
        property: Some(DURABLE),
        experiment: Some(Experiment {
            button: SWITCH_OFF,
            change: |scenario| set(scenario, "ack", "head"),
            shows: Outcome::Breaks(DURABLE),
        }),
        chapter: "chain-replication#who-answers",
    })
    .answered(
        "C1 was told that x = 1 is written while only S1 had it. Had S1 crashed then, it would be lost.",
        "C1 得知 x = 1 已写入，而那时只有 S1 有它。如果 S1 当时崩溃，它就丢失了。",
    );

fn first() -> Scenario {
    Scenario {
        base: Some("chain.first"),
        story: story(
            ("Write at the head, read at the tail", "在链首写入，在链尾读取"),
            (
                "S1, S2 and S3 form a chain. Each write passes through all of them, and the last one answers.",
                "S1、S2、S3 组成一条链。每次写入依次经过它们，由最后一个答复。",
            ),
            ("What if S1 answered before it passes the write on?", "如果 S1 不等传递就答复呢？"),
            &[
                (
                    17,
                    "C1 writes x = 1 at S1, the head of the chain. S1 puts it on disk and passes it on to S2.",
                    "C1 在链首 S1 写入 x = 1。S1 写入磁盘，再传给 S2。",
                ),
                (
                    29,
                    "S2 does the same. Its x = 1 has a question mark: S2 can’t know yet whether S3 will have it.",
                    "S2 也这样做。它的 x = 1 带着问号：S2 还不知道 S3 是否会有它。",
                ),
                (
                    41,
                    "S3 is the tail. What it has, all have. So S3 tells C1 that x = 1 is written.",
                    "S3 是链尾。它有的，大家都有。于是 S3 告诉 C1：x = 1 已写入。",
                ),
                (
                    64,
                    "The news goes back up the chain. S2 and S1 know now that x = 1 will stay.",
                    "消息沿着链传回去。现在 S2 和 S1 知道 x = 1 不会丢了。",
                ),
                (
                    93,
                    "C2 reads x at the tail. S3 answers at once, without asking anybody: x = 1.",
                    "C2 在链尾读取 x。S3 不用询问别人，立即答复：x = 1。",
                ),
            ],
        ),
        ..plain()
    }
}

/// Three clients come first, then three servers.
const C1: u16 = 0;
const C2: u16 = 1;
const C3: u16 = 2;
const S2: u16 = 4;
const S3: u16 = 5;

pub const CRAQ: Entry = entry("chain.craq", craq)
    .about(Lesson {
        rule: Some("reads"),
        property: Some(LINEARIZABLE),
        experiment: Some(Experiment {
            button: StaticText::new("Answer without asking and play", "不询问就答复，再播放"),
            change: |scenario| set(scenario, "reads", "any"),
            shows: Outcome::Breaks(LINEARIZABLE),
        }),
        chapter: "chain-replication#reads-at-every-server",
    })
    .answered(
        "S2 told C2 of x = 2 before S3 had it. C3 asked S3 later and found 1: time ran backwards.",
        "S3 还没有 x = 2 时，S2 就告诉了 C2。C3 后来询问 S3，却读到 1：时间倒流了。",
    );

/// S3 gets x = 2 late, so that for a while S2 has more than the tail.
fn craq() -> Scenario {
    let late = Fault::Delay { message: message(S2, S3, 2), by_us: 45_000 };
    Scenario {
        base: Some("chain.craq"),
        params: params(&[("clients", "3"), ("reads", "ask")]),
        requests: requests(&[
            (5, C1, "wx1"),
            (70, C2, "rx"),
            (95, C1, "wx2"),
            (115, C2, "rx"),
            (145, C3, "rx"),
            (205, C2, "rx"),
        ]),
        faults: faults(&[(122, late)]),
        until: Time::from_ms(240),
        story: story(
            ("CRAQ: every server answers reads", "CRAQ：每个服务器都答复读取"),
            (
                "If only the tail answers, the others are idle. In CRAQ each server answers, and asks the tail when it is not sure.",
                "如果只有链尾答复，其他服务器就闲着。在 CRAQ 中每个服务器都答复，不确定时才询问链尾。",
            ),
            (
                "What if S2 answered with its newest value, without asking?",
                "如果 S2 不询问，直接用最新的值答复呢？",
            ),
            &[
                (
                    93,
                    "C2 reads x at S2, which knows that the tail has x = 1. So it answers alone, and S3 has less to do.",
                    "C2 在 S2 读取 x。S2 知道链尾已有 x = 1，于是独自答复，减轻了 S3 的负担。",
                ),
                (
                    122,
                    "C1 writes x = 2. S2 has it and passes it on to S3, but this message is late.",
                    "C1 写入 x = 2。S2 已经有了并传给 S3，但这条消息晚了。",
                ),
                (
                    124,
                    "C2 reads again. S2 does not know whether x = 2 has reached the tail, so it asks S3.",
                    "C2 再次读取。S2 不知道 x = 2 是否已到达链尾，于是询问 S3。",
                ),
                (
                    163,
                    "S3 has one write so far. So S2 answers 1, although it has 2 itself.",
                    "S3 目前只有一次写入。所以 S2 答复 1，尽管它自己有 2。",
                ),
                (
                    170,
                    "C3 reads at S3, and finds 1 as well. Nobody has seen x = 2 yet.",
                    "C3 在 S3 读取，也得到 1。还没有人看到过 x = 2。",
                ),
                (
                    230,
                    "Now S3 has x = 2, and S2 has heard of it. C2 finds 2 at S2.",
                    "现在 S3 有了 x = 2，S2 也得知了。C2 在 S2 读到 2。",
                ),
            ],
        ),
        ..plain()
    }
}
