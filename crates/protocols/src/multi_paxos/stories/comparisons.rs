//! The same faults in Multi-Paxos, Raft and Viewstamped Replication.

use splitbrain_base::lang::StaticText;
use splitbrain_scenario::comparison::Variant;
use splitbrain_scenario::gallery::build::{
    add_fault, crash, faults, partition, requests, restart, story,
};
use splitbrain_scenario::gallery::{Entry, Experiment, Lesson, Outcome};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::fault::Fault;
use splitbrain_sim::params::Params;
use splitbrain_sim::time::Time;

use crate::multi_paxos::stories::{C1, C2, S1, S2, S3, entry, plain};
use crate::register_clients::LINEARIZABLE;

const CHAPTER: &str = "multi-paxos#three-protocols-under-one-script";

/// Multi-Paxos comes first. The others have the same clients and servers.
fn beside(scenario: Scenario) -> Scenario {
    let variant = |protocol| Variant { protocol, params: Params::default() };
    Scenario { compared_with: vec![variant("raft"), variant("vr")], ..scenario }
}

pub const CRASH: Entry = entry("multipaxos.crashes", one_crash)
    .about(Lesson {
        rule: None,
        property: Some(LINEARIZABLE),
        experiment: Some(Experiment {
            button: StaticText::new("Let all three lose power and play", "让三个同时断电再播放"),
            change: |scenario| {
                for server in [S2, S3] {
                    add_fault(scenario, 120, crash(server));
                    add_fault(scenario, 400, restart(server));
                }
                scenario.until = Time::from_ms(1_200);
            },
            shows: Outcome::Stalls,
        }),
        chapter: CHAPTER,
    })
    .answered(
        "The first two go on from their disks. The third had nothing there, and C2 waits for ever.",
        "前两种从磁盘上继续。第三种没有写磁盘，C2 只能一直等待。",
    );

fn one_crash() -> Scenario {
    beside(Scenario {
        base: Some("multipaxos.crashes"),
        requests: requests(&[
            (5, S1, "timeout"),
            (60, C1, "wx1"),
            (265, S2, "timeout"),
            (330, C2, "rx"),
        ]),
        faults: faults(&[(120, crash(S1)), (400, restart(S1))]),
        until: Time::from_ms(480),
        story: story(
            ("One crash, three ways to keep a log", "一次崩溃，三种维护日志的方式"),
            (
                "The leader crashes in Multi-Paxos, in Raft and in Viewstamped Replication. Who leads next, and what does it know?",
                "在 Multi-Paxos、Raft 和 Viewstamped Replication 中，领导者都崩溃了。接下来谁领导？它知道什么？",
            ),
            ("What if all three servers lost power?", "如果三个服务器同时断电呢？"),
            &[
                (
                    102,
                    "C1 has written x = 1 in all three. The first two have it on disk, the third has it in memory alone.",
                    "三次运行中，C1 都写入了 x = 1。前两种存在磁盘上，第三种只在内存中。",
                ),
                (
                    120,
                    "S1 leads everywhere, and crashes everywhere.",
                    "S1 处处是领导者，也处处崩溃。",
                ),
                (
                    281,
                    "Viewstamped Replication is the first to go on: it is the turn of S2, which gets the log of S3.",
                    "Viewstamped Replication 最先继续：轮到 S2，它得到 S3 的日志。",
                ),
                (
                    287,
                    "In Multi-Paxos anybody may lead. S2 asks what was accepted, and proposes x = 1 again.",
                    "在 Multi-Paxos 中谁都可以领导。S2 询问接受过什么，并再次提议 x = 1。",
                ),
                (
                    307,
                    "In Raft S3 had to vote. It did, for the log of S2 is as new as its own.",
                    "在 Raft 中，S3 必须投票。它投了，因为 S2 的日志不比自己的旧。",
                ),
                (372, "C2 finds x = 1 in all three.", "三次运行中，C2 都读到 x = 1。"),
                (
                    468,
                    "S1 is back everywhere. In the third run it had to ask for the whole log, in the others only for the end.",
                    "S1 处处都回来了。第三次运行中它要重新取得整份日志，另外两次只缺末尾。",
                ),
            ],
        ),
        ..plain()
    })
}

pub const PARTITION: Entry = entry("multipaxos.partitions", one_partition)
    .about(Lesson {
        rule: None,
        property: Some(LINEARIZABLE),
        experiment: Some(Experiment {
            button: StaticText::new("Leave it cut and play", "不恢复连接，再播放"),
            change: |scenario| scenario.faults.retain(|timed| timed.fault != Fault::HealCuts),
            shows: Outcome::Stalls,
        }),
        chapter: CHAPTER,
    })
    .answered(
        "C2 can write in all three, for S2 has a majority. C1 waits, together with S1.",
        "三次运行中 C2 都能写入，因为 S2 有多数派。C1 和 S1 一起等待。",
    );

fn one_partition() -> Scenario {
    beside(Scenario {
        base: Some("multipaxos.partitions"),
        requests: requests(&[
            (5, S1, "timeout"),
            (60, C1, "wx1"),
            (135, C1, "wx2"),
            (265, S2, "timeout"),
            (330, C2, "wx3"),
        ]),
        faults: faults(&[(130, partition(&[C1, S1])), (420, Fault::HealCuts)]),
        until: Time::from_ms(640),
        story: story(
            ("One partition, three ways to keep a log", "一次网络分区，三种维护日志的方式"),
            (
                "The leader is cut off in Multi-Paxos, in Raft and in Viewstamped Replication. For a while there are two.",
                "在 Multi-Paxos、Raft 和 Viewstamped Replication 中，领导者都被隔离。一时有两个领导者。",
            ),
            ("What if the network never healed?", "如果网络一直不恢复呢？"),
            &[
                (
                    156,
                    "S1 and C1 are cut off. C1 wants to write x = 2, and S1 can’t do that alone.",
                    "S1 和 C1 被隔离。C1 想写入 x = 2，而 S1 独自做不到。",
                ),
                (
                    307,
                    "Now S2 leads in all three, and S1 doesn’t know it. There are two leaders everywhere.",
                    "现在 S2 处处是领导者，而 S1 不知道。处处都有两个领导者。",
                ),
                (
                    347,
                    "In Raft S1 has noticed that it hears no majority, and steps down. The papers of the others don’t ask for that.",
                    "在 Raft 中，S1 发现自己听不到多数派，于是退位。另外两种的论文没有这个要求。",
                ),
                (
                    372,
                    "C2 has written x = 3 in all three, for S2 has a majority.",
                    "三次运行中，C2 都写入了 x = 3，因为 S2 有多数派。",
                ),
                (
                    488,
                    "The network has healed. Everywhere S1 has dropped its own entry, and has x = 3 there.",
                    "网络恢复了。S1 处处都放弃了自己的条目，那里现在是 x = 3。",
                ),
                (
                    577,
                    "C1 has asked again. Its x = 2 comes after x = 3, once, in all three.",
                    "C1 再次请求。三次运行中，它的 x = 2 都排在 x = 3 之后，并且只写入一次。",
                ),
            ],
        ),
        ..plain()
    })
}
