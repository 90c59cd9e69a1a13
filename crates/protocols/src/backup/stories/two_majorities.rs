//! A failure in which a server belongs to two majorities at once.

use splitbrain_scenario::gallery::build::{SWITCH_ON, faults, requests, story};
use splitbrain_scenario::gallery::{Entry, Experiment, Lesson, Outcome};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::fault::Fault;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;

use crate::backup::DURABLE;
use crate::backup::stories::{C1, S1, S2, entry, params, plain, set};

/// The monitor.
const M: u16 = 5;

pub const ELASTICSEARCH: Entry = entry("backup.elasticsearch", elasticsearch).about(Lesson {
    rule: Some("fence"),
    property: Some(DURABLE),
    experiment: Some(Experiment {
        button: SWITCH_ON,
        change: |scenario| set(scenario, "fence", "on"),
        shows: Outcome::Succeeds,
    }),
    chapter: "primary-backup#two-majorities",
})
.answered(
    "S3 refused the log of S1, which had been replaced. So S1 had no majority, and promised nothing.",
    "S3 拒绝了 S1 的日志，因为 S1 已被取代。S1 没有多数派，也就没有承诺什么。",
);

/// M asks S2 and S3 who is there. Then S3 helps S1 to a majority, too.
fn elasticsearch() -> Scenario {
    let cut = |other| (60, Fault::Cut { a: NodeId(S1), b: NodeId(other) });
    Scenario {
        base: Some("backup.elasticsearch"),
        params: params(&[("ack", "majority"), ("fence", "off"), ("lease", "off")]),
        requests: requests(&[(5, C1, "wx1"), (145, C1, "wx2"), (215, C1, "rx")]),
        faults: faults(&[cut(S2), cut(M)]),
        until: Time::from_ms(300),
        story: story(
            (
                "Elasticsearch, 2014: one server, two majorities",
                "Elasticsearch，2014 年：一个服务器，两个多数派",
            ),
            (
                "In 2014 Kyle Kingsbury broke links of an Elasticsearch cluster, so that one server still reached both sides. Acknowledged writes were lost.",
                "2014 年，Kyle Kingsbury 断开了一个 Elasticsearch 集群的部分连接，其中一个服务器仍能联系两边。已确认的写入丢失了。",
            ),
            ("What if S3 refused the old primary?", "如果 S3 拒绝旧的主节点呢？"),
            &[
                (
                    60,
                    "S1, S2 and S3 have x = 1. Then S1 loses its links to S2 and M. S3 still reaches everybody.",
                    "S1、S2、S3 都有 x = 1。随后 S1 与 S2、M 断开了。S3 仍能联系所有节点。",
                ),
                (
                    169,
                    "M hears nothing from S1. S2 and S3 are a majority, so M makes S2 primary.",
                    "M 收不到 S1 的消息。S2 和 S3 是多数派，于是 M 让 S2 担任主节点。",
                ),
                (
                    171,
                    "S1 does not know it. C1 writes x = 2 there, and S3 copies it.",
                    "S1 并不知情。C1 在那里写入 x = 2，S3 复制了它。",
                ),
                (
                    187,
                    "S1 and S3 are a majority, too. So C1 is told that x = 2 is written.",
                    "S1 和 S3 也是多数派。于是 C1 被告知 x = 2 已写入。",
                ),
                (
                    192,
                    "Now S3 gets the log of S2, and forgets x = 2.",
                    "现在 S3 收到 S2 的日志，丢弃了 x = 2。",
                ),
                (
                    239,
                    "C1 reads x at S2 and finds 1. Its own write is gone.",
                    "C1 在 S2 读取 x，得到 1。它自己的写入不见了。",
                ),
            ],
        ),
        ..plain()
    }
}
