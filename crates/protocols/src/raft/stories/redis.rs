//! Redis-Raft's leader that removed all other servers while it was cut off (redisraft, issue 17).

use splitbrain_scenario::gallery::build::{SWITCH_ON, faults, partition, requests, story};
use splitbrain_scenario::gallery::{Entry, Experiment, Lesson, Outcome};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::time::Time;

use crate::raft::COMPLETENESS;
use crate::raft::stories::{C1, C2, S1, S2, entry, params, plain, set};

pub const REDIS: Entry = entry("raft.redis", removes_all)
    .about(Lesson {
        rule: Some("change"),
        property: Some(COMPLETENESS),
        experiment: Some(Experiment {
            button: SWITCH_ON,
            change: |scenario| set(scenario, "change", "safe"),
            shows: Outcome::Stalls,
        }),
        chapter: "raft#a-majority-of-one",
    })
    .answered(
        "The first removal needs S2, so the second one never begins. C1 has to wait, and is told nothing false.",
        "第一次移除需要 S2，所以第二次根本不会开始。C1 只能等待，但不会得到错误的答复。",
    );

fn removes_all() -> Scenario {
    Scenario {
        base: Some("raft.redis"),
        params: params(&[("change", "overlap")]),
        requests: requests(&[
            (5, S1, "timeout"),
            (60, C1, "wx1"),
            (121, S1, "removes3"),
            (125, S1, "removes2"),
            (140, C1, "wx2"),
            (290, S2, "timeout"),
            (340, C2, "rx"),
        ]),
        faults: faults(&[(120, partition(&[C1, S1]))]),
        until: Time::from_ms(420),
        story: story(
            ("Redis-Raft, 2020: a majority of one", "Redis-Raft，2020 年：一台服务器的多数派"),
            (
                "A leader is cut off, and is asked to remove the servers that it can't reach. Soon it needs nobody else.",
                "领导者被隔离了，又被要求移除它联系不上的服务器。很快它就谁也不需要了。",
            ),
            ("What if each change waited for the one before?", "如果每次变更都等前一次提交呢？"),
            &[
                (
                    120,
                    "S1 leads, and x = 1 is written. Then S1 and C1 are cut off.",
                    "S1 是领导者，x = 1 已写入。随后 S1 和 C1 被隔离。",
                ),
                (
                    121,
                    "S1 is asked to remove S3. To commit that, it would need S2.",
                    "有人请 S1 移除 S3。要提交这次变更，它需要 S2。",
                ),
                (
                    125,
                    "Here S1 does not wait for that, and removes S2 as well. Now it is a majority by itself.",
                    "这里 S1 没有等待，又移除了 S2。现在它自己就是多数派。",
                ),
                (
                    205,
                    "S1 has committed x = 2 all alone, and C1 is told that it is written.",
                    "S1 独自提交了 x = 2，C1 被告知已写入。",
                ),
                (
                    335,
                    "S2 and S3 never heard that they were removed. They elect S2, which lacks x = 2.",
                    "S2 和 S3 从未听说自己被移除。它们选出了没有 x = 2 的 S2。",
                ),
                (
                    393,
                    "C2 finds x = 1. One cluster has become two.",
                    "C2 读到 x = 1。一个集群变成了两个。",
                ),
            ],
        ),
        ..plain()
    }
}
