//! How one primary follows another, and what is left when all lose their memories.

use splitbrain_base::lang::StaticText;
use splitbrain_scenario::gallery::build::{
    SWITCH_OFF, add_fault, crash, faults, requests, restart, story,
};
use splitbrain_scenario::gallery::{Entry, Experiment, Lesson, Outcome};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::time::Time;

use crate::register_clients::LINEARIZABLE;
use crate::viewstamped::KEPT;
use crate::viewstamped::stories::{C1, C2, S1, S2, S3, entry, plain, set};

pub const FIRST: Entry = entry("vr.first", first)
    .about(Lesson {
        rule: None,
        property: Some(KEPT),
        experiment: Some(Experiment {
            button: StaticText::new("Crash S3 at the start and play", "让 S3 一开始就崩溃再播放"),
            change: |scenario| add_fault(scenario, 5, crash(S3)),
            shows: Outcome::Succeeds,
        }),
        chapter: "viewstamped-replication#without-faults",
    })
    .answered(
        "S1 and S2 are a majority. C2 finds x = 1, as if nothing had happened.",
        "S1 和 S2 就是多数派。C2 读到 x = 1，仿佛什么也没有发生。",
    );

fn first() -> Scenario {
    Scenario {
        base: Some("vr.first"),
        story: story(
            ("One primary, and nothing on disk", "一个主节点，磁盘上什么也没有"),
            (
                "Three replicas keep a log in their memories. Nobody has to be elected: whose turn it is, is known.",
                "三个副本把日志保存在内存中。不需要选举：轮到谁担任主节点，大家都知道。",
            ),
            ("What if one of the three replicas were down?", "如果三个副本中有一个停机呢？"),
            &[
                (
                    20,
                    "S1 is the primary of view 0, the first one. C1 wants to write x = 1.",
                    "S1 是视图 0（第一个视图）的主节点。C1 想写入 x = 1。",
                ),
                (
                    30,
                    "S1 makes this operation 1 of its log, and sends it to its backups S2 and S3.",
                    "S1 把它作为日志的操作 1，并发给备份 S2 和 S3。",
                ),
                (
                    40,
                    "S2 and S3 have it, too. A majority has it in memory: it is committed.",
                    "S2 和 S3 也有了。多数派的内存中都有它：操作已提交。",
                ),
                (
                    60,
                    "S1 has heard of it, and told C1 that x = 1 is written. No disk was in the way.",
                    "S1 得知后，告诉 C1：x = 1 已写入。途中没有等待任何磁盘。",
                ),
                (
                    120,
                    "C2 wants to read x, and has asked S2. That is a backup, and sends C2 on to S1.",
                    "C2 想读取 x，询问了 S2。S2 是备份，让 C2 去找 S1。",
                ),
                (
                    160,
                    "The read went through the log, like the write. C2 finds x = 1.",
                    "读操作和写操作一样经过日志。C2 读到 x = 1。",
                ),
            ],
        ),
        ..plain()
    }
}

pub const CRASH: Entry = entry("vr.crash", primary_crashes)
    .about(Lesson {
        rule: Some("recovery"),
        property: Some(KEPT),
        experiment: Some(Experiment {
            button: StaticText::new("Crash S3 as well and play", "让 S3 也崩溃再播放"),
            change: |scenario| add_fault(scenario, 150, crash(S3)),
            shows: Outcome::Stalls,
        }),
        chapter: "viewstamped-replication#the-primary-crashes",
    })
    .answered(
        "S2 alone is no majority, and S1 has lost its memory. Nobody may go on, and C2 waits.",
        "S2 独自不是多数派，而 S1 失去了记忆。谁也不能继续，C2 只能等待。",
    );

fn primary_crashes() -> Scenario {
    Scenario {
        base: Some("vr.crash"),
        requests: requests(&[(20, C1, "wx1"), (260, C2, "rx")]),
        faults: faults(&[(100, crash(S1)), (305, restart(S1))]),
        until: Time::from_ms(380),
        story: story(
            ("The primary crashes, and forgets", "主节点崩溃，并失去记忆"),
            (
                "The next replica takes over. The old primary comes back with an empty memory, and has to ask the others.",
                "下一个副本接任。旧的主节点回来时内存是空的，只能询问别人。",
            ),
            ("What if a second replica crashed?", "如果又有一个副本崩溃呢？"),
            &[
                (
                    100,
                    "C1 was told that x = 1 is written. Then the primary S1 crashes, and its log is gone.",
                    "C1 已被告知 x = 1 写入完成。随后主节点 S1 崩溃，它的日志没有了。",
                ),
                (
                    211,
                    "S2 and S3 have heard nothing for 150 ms. Both want view 1, and tell each other.",
                    "S2 和 S3 已有 150 毫秒没有听到消息。两者都想进入视图 1，并告诉对方。",
                ),
                (
                    231,
                    "It is the turn of S2. It has two logs, its own and that of S3, and takes the better one.",
                    "轮到 S2 了。它有两份日志，自己的和 S3 的，从中选用较好的一份。",
                ),
                (
                    300,
                    "C2 has asked S2, and finds x = 1. Nothing is lost.",
                    "C2 询问了 S2，读到 x = 1。什么也没有丢。",
                ),
                (
                    306,
                    "S1 is back, and knows that it has lost its memory. It takes no part, and asks S2 and S3.",
                    "S1 回来了，知道自己失去了记忆。它暂不参与，先询问 S2 和 S3。",
                ),
                (
                    326,
                    "Both have answered, and S2 has sent its log. From now on S1 is a backup.",
                    "两者都答复了，S2 还发来了日志。从此 S1 是备份。",
                ),
            ],
        ),
        ..plain()
    }
}

pub const POWER: Entry = entry("vr.power", power_fails)
    .about(Lesson {
        rule: Some("recovery"),
        property: Some(LINEARIZABLE),
        experiment: Some(Experiment {
            button: SWITCH_OFF,
            change: |scenario| set(scenario, "recovery", "off"),
            shows: Outcome::Breaks(LINEARIZABLE),
        }),
        chapter: "viewstamped-replication#the-power-fails",
    })
    .answered(
        "They begin again with empty logs, as if nothing had ever been written. C2 finds nothing.",
        "它们从空日志重新开始，仿佛从未写入过什么。C2 什么也没有读到。",
    );

fn power_fails() -> Scenario {
    Scenario {
        base: Some("vr.power"),
        requests: requests(&[(20, C1, "wx1"), (180, C2, "rx")]),
        faults: faults(&[
            (100, crash(S1)),
            (100, crash(S2)),
            (100, crash(S3)),
            (120, restart(S1)),
            (120, restart(S2)),
            (120, restart(S3)),
        ]),
        until: Time::from_ms(400),
        story: story(
            ("The power fails everywhere", "所有机器同时断电"),
            (
                "With three replicas one may lose its memory. Here all three do, and nothing was on disk.",
                "三个副本中可以有一个失去记忆。这里三个都失去了，而磁盘上什么也没有。",
            ),
            (
                "What if replicas took part at once, without asking first?",
                "如果副本不先询问，立即参与呢？",
            ),
            &[
                (
                    100,
                    "C1 was told that x = 1 is written. Then all replicas lose power, and with it their memories.",
                    "C1 已被告知 x = 1 写入完成。随后所有副本断电，记忆也没有了。",
                ),
                (
                    121,
                    "They are back, and each of them asks the others for the log.",
                    "它们回来了，各自向别人询问日志。",
                ),
                (
                    131,
                    "Nobody may answer who has no memory of its own. So nobody does.",
                    "自己没有记忆的副本不得答复，所以无人答复。",
                ),
                (
                    200,
                    "C2 wants to read x. No replica knows any more what was written, and none says anything false.",
                    "C2 想读取 x。没有副本还知道写入过什么，也没有副本说假话。",
                ),
                (
                    381,
                    "They go on asking for ever. A protocol that writes to disk would go on from there.",
                    "它们会一直问下去。如果协议写磁盘，就能从磁盘上继续。",
                ),
            ],
        ),
        ..plain()
    }
}
