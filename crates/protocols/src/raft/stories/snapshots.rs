//! Snapshots: a server that was away for long, and two bugs of real systems.

use splitbrain_base::lang::StaticText;
use splitbrain_scenario::gallery::build::{
    SWITCH_ON, crash, faults, message, partition, requests, restart, story,
};
use splitbrain_scenario::gallery::{Entry, Experiment, Lesson, Outcome};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::fault::Fault;
use splitbrain_sim::time::Time;

use crate::raft::stories::{C1, C2, S1, S2, S3, entry, params, plain, set};
use crate::raft::{DURABLE, STATE_MACHINES};
use crate::register_clients::PROGRESS;

pub const SNAPSHOT: Entry = entry("raft.snapshot", away_for_long).about(Lesson {
    rule: Some("snapshot"),
    property: Some(STATE_MACHINES),
    experiment: Some(Experiment {
        button: StaticText::new("Never compact the log and play", "从不压缩日志再播放"),
        change: |scenario| set(scenario, "compact", "0"),
        shows: Outcome::Succeeds,
    }),
    chapter: "raft#snapshots",
})
.answered(
    "S3 gets all five entries instead, and ends with the same state. But the logs grow for ever.",
    "S3 得到全部五个条目，最后状态相同。只是日志会无限增长。",
);

fn away_for_long() -> Scenario {
    Scenario {
        base: Some("raft.snapshot"),
        params: params(&[("compact", "3")]),
        requests: requests(&[
            (5, S1, "timeout"),
            (60, C1, "wx1"),
            (100, C1, "wx2"),
            (140, C1, "wx3"),
            (180, C1, "wx4"),
            (330, C2, "rx"),
        ]),
        faults: faults(&[(50, crash(S3)), (230, restart(S3))]),
        until: Time::from_ms(420),
        story: story(
            ("A log that does not grow for ever", "不会无限增长的日志"),
            (
                "Servers replace old entries by the state that they lead to. Who lacks these entries gets that state.",
                "服务器用旧条目得出的状态代替这些条目。缺少这些条目的服务器会得到该状态。",
            ),
            ("What if the servers kept all entries?", "如果服务器保留所有条目呢？"),
            &[
                (
                    50,
                    "S1 leads. S3 crashes before it has got a single entry.",
                    "S1 是领导者。S3 在收到任何条目之前就崩溃了。",
                ),
                (
                    167,
                    "S1 has more than three entries. It keeps the state that they lead to, x = 2, and throws the first three away.",
                    "S1 的条目超过三个。它留下这些条目得出的状态 x = 2，丢掉前三个条目。",
                ),
                (
                    258,
                    "S3 is back, and has none of the five entries.",
                    "S3 回来了，五个条目一个也没有。",
                ),
                (
                    268,
                    "S1 can’t send the first three any more. It sends its snapshot instead.",
                    "S1 已经无法发送前三个条目，于是改发快照。",
                ),
                (
                    278,
                    "S3 begins with x = 2, as if it had executed the three entries itself.",
                    "S3 从 x = 2 开始，就像自己执行过那三个条目一样。",
                ),
                (
                    299,
                    "The entries behind the snapshot follow as usual. S3 has everything again.",
                    "快照之后的条目照常送来。S3 又拥有了一切。",
                ),
            ],
        ),
        ..plain()
    }
}

pub const ZEEBE: Entry = entry("raft.zeebe", late_snapshot)
    .about(Lesson {
        rule: Some("install"),
        property: Some(DURABLE),
        experiment: Some(Experiment {
            button: SWITCH_ON,
            change: |scenario| set(scenario, "install", "conflict"),
            shows: Outcome::Succeeds,
        }),
        chapter: "raft#a-snapshot-that-comes-late",
    })
    .answered(
        "S3 keeps its log, and with it x = 5. S2 lacks that, so S3 is elected, and C2 finds 5.",
        "S3 保留了日志，x = 5 也还在。S2 没有它，所以当选的是 S3，C2 读到 5。",
    );

fn late_snapshot() -> Scenario {
    let first_snapshot = message(S1, S3, 12);
    Scenario {
        base: Some("raft.zeebe"),
        params: params(&[("compact", "3"), ("install", "always")]),
        requests: requests(&[
            (5, S1, "timeout"),
            (60, C1, "wx1"),
            (100, C1, "wx2"),
            (140, C1, "wx3"),
            (180, C1, "wx4"),
            (340, C1, "wx5"),
            (620, S2, "timeout"),
            (690, C2, "rx"),
        ]),
        faults: faults(&[
            (50, crash(S3)),
            (230, restart(S3)),
            (268, Fault::Delay { message: first_snapshot, by_us: 170_000 }),
            (338, crash(S2)),
            (460, crash(S1)),
            (465, restart(S2)),
        ]),
        until: Time::from_ms(820),
        story: story(
            ("Zeebe: an old snapshot takes entries away", "Zeebe：旧快照带走了条目"),
            (
                "In Camunda’s Zeebe a snapshot that came late could remove newer entries from a log: issue 6092.",
                "在 Camunda 的 Zeebe 中，迟到的快照可能删除日志中更新的条目：issue 6092。",
            ),
            (
                "What if S3 kept a log that has all of the snapshot already?",
                "如果 S3 的日志已包含快照的全部内容，就保留日志呢？",
            ),
            &[
                (
                    268,
                    "S3 was away, so S1 sends its snapshot. This message is slow: it takes 170 ms more.",
                    "S3 曾经离开，所以 S1 发送快照。这条消息很慢：多花 170 毫秒。",
                ),
                (
                    330,
                    "S1 has sent the snapshot again, and S3 has taken it over.",
                    "S1 又发了一次快照，S3 接受了它。",
                ),
                (
                    390,
                    "S2 has crashed. C1 is told that x = 5 is written, for S1 and S3 are a majority.",
                    "S2 崩溃了。C1 被告知 x = 5 已写入，因为 S1 和 S3 构成多数派。",
                ),
                (
                    448,
                    "The slow snapshot arrives. S3 replaces its whole log by it, and loses x = 5.",
                    "那个慢快照到了。S3 用它替换整个日志，丢掉了 x = 5。",
                ),
                (
                    663,
                    "S1 has crashed, and S2 is back. S3 votes for S2, and neither has x = 5.",
                    "S1 崩溃了，S2 回来了。S3 投票给 S2，而两者都没有 x = 5。",
                ),
                (
                    745,
                    "C2 reads x and finds 4. What C1 had written is gone.",
                    "C2 读取 x，得到 4。C1 写入的值不见了。",
                ),
            ],
        ),
        ..plain()
    }
}

pub const HASHICORP: Entry = entry("raft.hashicorp", same_snapshot).about(Lesson {
    rule: Some("install"),
    property: Some(PROGRESS),
    experiment: Some(Experiment {
        button: SWITCH_ON,
        change: |scenario| set(scenario, "install", "conflict"),
        shows: Outcome::Succeeds,
    }),
    chapter: "raft#the-same-snapshot-again",
})
.answered(
    "S3 gives up its log and takes over the snapshot. What S2 sends next fits, and x = 3 is written.",
    "S3 放弃自己的日志，接受快照。S2 接下来发送的条目接得上，x = 3 已写入。",
);

const HASHICORP_NOTES: &[(u64, &str, &str)] = &[
    (
        186,
        "S3 leads, but it is cut off with C2 and C3. It takes y = 2 and z = 2 into its log.",
        "S3 是领导者，但它和 C2、C3 一起被隔离了。它把 y = 2 和 z = 2 放进日志。",
    ),
    (380, "S1 and S2 elect S2 for term 2.", "S1 和 S2 选出 S2 领导任期 2。"),
    (
        477,
        "S2 compacts its log. The snapshot ends with an entry of its own, where S3 has y = 2.",
        "S2 压缩日志。快照的最后一个条目是它自己的，而 S3 在同一位置是 y = 2。",
    ),
    (
        553,
        "The network has healed. S3 lacks an entry that only the snapshot of S2 has, so it gets that.",
        "网络恢复了。S3 缺少的条目只在 S2 的快照里，于是它得到快照。",
    ),
    (
        566,
        "S3 keeps its log, which goes further than the snapshot. But y = 2 is in it, and what S2 sends next won’t fit.",
        "S3 的日志比快照更长，所以它保留日志。但其中有 y = 2，S2 接下来发送的条目接不上。",
    ),
    (
        617,
        "S1 has crashed, so S2 needs S3. It sends the snapshot again, and again in vain.",
        "S1 崩溃了，所以 S2 需要 S3。它又发了一次快照，还是白费。",
    ),
    (
        853,
        "That goes on for ever, and C1 waits for x = 3.",
        "这会永远继续下去，而 C1 等待着 x = 3。",
    ),
];

fn same_snapshot() -> Scenario {
    /// With three clients the servers have other numbers.
    const C3: u16 = S1;
    const S1_OF_THREE: u16 = S2;
    const S2_OF_THREE: u16 = S3;
    const S3_OF_THREE: u16 = S3 + 1;
    Scenario {
        base: Some("raft.hashicorp"),
        params: params(&[("clients", "3"), ("compact", "1"), ("install", "shorter")]),
        requests: requests(&[
            (5, S3_OF_THREE, "timeout"),
            (70, C1, "wx1"),
            (72, C2, "wy1"),
            (171, C2, "wy2"),
            (172, C3, "wz2"),
            (335, S2_OF_THREE, "timeout"),
            (345, C1, "wx2"),
            (620, C1, "wx3"),
        ]),
        faults: faults(&[
            (170, partition(&[C2, C3, S3_OF_THREE])),
            (520, Fault::HealCuts),
            (565, crash(S1_OF_THREE)),
        ]),
        until: Time::from_ms(900),
        story: story(
            ("HashiCorp: the same snapshot, again and again", "HashiCorp：同一个快照，一遍又一遍"),
            (
                "In HashiCorp’s library a server kept a log that conflicts with the snapshot, and never caught up: issue 697.",
                "在 HashiCorp 的库中，服务器保留了与快照冲突的日志，于是永远跟不上：issue 697。",
            ),
            ("What if S3 gave up a log that conflicts?", "如果 S3 放弃冲突的日志呢？"),
            HASHICORP_NOTES,
        ),
        ..plain()
    }
}
