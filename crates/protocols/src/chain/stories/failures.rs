//! Servers that fail, or seem to.

use splitbrain_scenario::gallery::build::{SWITCH_OFF, SWITCH_ON, crash, faults, requests, story};
use splitbrain_scenario::gallery::{Entry, Experiment, Lesson, Outcome};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::fault::Fault;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;

use crate::chain::PROPAGATION;
use crate::chain::stories::{entry, params, plain, set};
use crate::register_clients::LINEARIZABLE;

const C1: u16 = 0;
const C2: u16 = 1;
const S2: u16 = 3;
const S3: u16 = 4;
const M: u16 = 5;

pub const MIDDLE: Entry = entry("chain.middle", middle)
    .about(Lesson {
        rule: Some("resend"),
        property: Some(PROPAGATION),
        experiment: Some(Experiment {
            button: SWITCH_OFF,
            change: |scenario| set(scenario, "resend", "off"),
            shows: Outcome::Breaks(PROPAGATION),
        }),
        chapter: "chain-replication#a-server-fails",
    })
    .answered(
        "S3 never got y = 1, which had died with S2, but it got x = 2. From then on S1 and S3 differ.",
        "y = 1 随 S2 一起消失，S3 一直没有得到它，却得到了 x = 2。从此 S1 和 S3 不一致。",
    );

fn middle() -> Scenario {
    Scenario {
        base: Some("chain.middle"),
        requests: requests(&[(5, C1, "wx1"), (75, C1, "wy1"), (310, C2, "wx2")]),
        faults: faults(&[(103, crash(S2))]),
        until: Time::from_ms(365),
        story: story(
            ("The middle server crashes", "中间的服务器崩溃"),
            (
                "S2 crashes with a write that S3 does not have yet. The master M joins the ends of the chain.",
                "S2 崩溃了，带着一个 S3 还没有的写入。管理者 M 把断开的链接上。",
            ),
            ("What if S1 did not send S3 the rest?", "如果 S1 不把其余的更新补发给 S3 呢？"),
            &[
                (
                    103,
                    "C1 writes y = 1. S2 has just received it when it crashes. S3 has never heard of it.",
                    "C1 写入 y = 1。S2 刚收到它就崩溃了。S3 从没听说过它。",
                ),
                (
                    233,
                    "The master M hears nothing from S2 and takes it for dead. The chain is now S1, S3.",
                    "管理者 M 收不到 S2 的消息，认为它已经失效。现在链是 S1、S3。",
                ),
                (
                    249,
                    "M tells S3 first. S3 says how far it is: it has one write.",
                    "M 先通知 S3。S3 报告自己的进度：它有一次写入。",
                ),
                (
                    274,
                    "Then M tells S1. S1 has kept y = 1, because nobody had acknowledged it, and sends it to S3.",
                    "然后 M 通知 S1。y = 1 还没有得到确认，所以 S1 保留着它，现在补发给 S3。",
                ),
                (
                    300,
                    "S3 has y = 1 and tells C1. Nothing is lost.",
                    "S3 有了 y = 1，并告诉 C1。什么也没有丢。",
                ),
                (
                    347,
                    "The chain goes on with two servers: C2 writes x = 2.",
                    "链靠两个服务器继续工作：C2 写入 x = 2。",
                ),
            ],
        ),
        ..plain()
    }
}

pub const SLOW: Entry = entry("chain.slow", slow)
    .about(Lesson {
        rule: Some("lease"),
        property: Some(LINEARIZABLE),
        experiment: Some(Experiment {
            button: SWITCH_ON,
            change: |scenario| set(scenario, "lease", "on"),
            shows: Outcome::Succeeds,
        }),
        chapter: "chain-replication#slow-or-dead",
    })
    .answered(
        "S3 woke up without a lease and stayed silent. C2 heard of the new chain, asked S2, and found 2.",
        "S3 醒来时没有租约，所以保持沉默。C2 得知新的链后询问 S2，读到 2。",
    );

fn slow() -> Scenario {
    let news = Fault::SlowLink { from: NodeId(M), to: NodeId(C2), extra_us: 150_000 };
    Scenario {
        base: Some("chain.slow"),
        params: params(&[("lease", "off")]),
        requests: requests(&[(5, C1, "wx1"), (210, C1, "wx2"), (262, C2, "rx")]),
        faults: faults(&[
            (0, news),
            (60, Fault::Pause { node: NodeId(S3) }),
            (270, Fault::Resume { node: NodeId(S3) }),
        ]),
        until: Time::from_ms(340),
        story: story(
            ("The tail is slow, and taken for dead", "链尾很慢，被当成失效"),
            (
                "The paper assumes that failures are noticed without mistakes. But silence can also mean that a server is slow.",
                "论文假设能准确无误地发现故障。但沉默也可能只说明服务器很慢。",
            ),
            ("What if S3 needed a lease to answer?", "如果 S3 需要租约才能答复呢？"),
            &[
                (
                    60,
                    "All servers have x = 1. Then the tail S3 stops for a while. It is not dead.",
                    "所有服务器都有 x = 1。随后链尾 S3 停顿了一会儿，但它没有失效。",
                ),
                (
                    155,
                    "M hears nothing from S3 and takes it out of the chain. S2 is the tail now.",
                    "M 收不到 S3 的消息，把它移出了链。现在 S2 是链尾。",
                ),
                (
                    253,
                    "C1 writes x = 2. S1 and S2 have it, so it is written.",
                    "C1 写入 x = 2。S1 和 S2 都有了，写入完成。",
                ),
                (
                    276,
                    "S3 goes on and still takes itself for the tail. C2 has heard of no change, and asks S3.",
                    "S3 恢复工作，仍然以为自己是链尾。C2 没有得知变化，向它提问。",
                ),
                (
                    285,
                    "C2 finds 1, although x = 2 was written before it asked.",
                    "C2 读到 1，而 x = 2 在它提问之前就已写入。",
                ),
            ],
        ),
        ..plain()
    }
}
