//! Primary–backup replication as it should be: in peace, and when the primary crashes.

use splitbrain_base::lang::StaticText;
use splitbrain_scenario::gallery::build::{SWITCH_OFF, add_fault, crash, faults, requests, story};
use splitbrain_scenario::gallery::{Entry, Experiment, Lesson, Outcome};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::time::Time;

use crate::backup::DURABLE;
use crate::backup::stories::{C1, C2, S1, S2, entry, plain, set};
use crate::register_clients::LINEARIZABLE;

pub const FIRST: Entry = entry("backup.first", first)
    .about(Lesson {
        rule: Some("ack"),
        property: Some(LINEARIZABLE),
        experiment: Some(Experiment {
            button: SWITCH_OFF,
            change: |scenario| set(scenario, "ack", "1"),
            shows: Outcome::Succeeds,
        }),
        chapter: "primary-backup#in-peace",
    })
    .answered(
        "C1 got its answer sooner. But had S1 crashed right then, x = 1 would have been lost.",
        "C1 更早得到答复。但如果 S1 恰好在那时崩溃，x = 1 就丢失了。",
    );

fn first() -> Scenario {
    Scenario {
        base: Some("backup.first"),
        story: story(
            ("One server answers, two keep copies", "一个服务器答复，两个保存副本"),
            (
                "S1 is the primary. A write counts when its backups have it, too.",
                "S1 是主节点。备份也有了，写入才算完成。",
            ),
            (
                "What if S1 answered before its backups have the write?",
                "如果 S1 不等备份写完就答复呢？",
            ),
            &[
                (
                    5,
                    "C1 wants to write x = 1, and asks S1. S1 is the primary: it answers all clients.",
                    "C1 想写入 x = 1，于是请求 S1。S1 是主节点，由它答复所有客户端。",
                ),
                (
                    20,
                    "S1 has written it to disk, and sends its log to its backups S2 and S3.",
                    "S1 已写入磁盘，并把日志发给备份 S2 和 S3。",
                ),
                (
                    44,
                    "S2 and S3 have it on disk, too. Only now S1 tells C1 that it is written.",
                    "S2 和 S3 也写入了磁盘。这时 S1 才告诉 C1 写入完成。",
                ),
                (
                    84,
                    "C2 reads x. S1 answers at once, without asking anybody: x = 1.",
                    "C2 读取 x。S1 不用询问别人，立即答复：x = 1。",
                ),
            ],
        ),
        ..plain()
    }
}

pub const FAILOVER: Entry = entry("backup.failover", failover)
    .about(Lesson {
        rule: Some("promote"),
        property: Some(DURABLE),
        experiment: Some(Experiment {
            button: StaticText::new("Crash S2 as well and play", "让 S2 也崩溃再播放"),
            change: |scenario| {
                add_fault(scenario, 100, crash(S2));
                scenario.until = Time::from_ms(350);
            },
            shows: Outcome::Succeeds,
        }),
        chapter: "primary-backup#the-primary-crashes",
    })
    .answered(
        "S3 had every write, so it could go on alone. C2 finds x = 1.",
        "S3 有全部写入，所以能独自继续。C2 读到 x = 1。",
    );

fn failover() -> Scenario {
    Scenario {
        base: Some("backup.failover"),
        requests: requests(&[(5, C1, "wx1"), (70, C2, "rx")]),
        faults: faults(&[(50, crash(S1))]),
        until: Time::from_ms(230),
        story: story(
            ("The primary crashes", "主节点崩溃"),
            (
                "A monitor notices that S1 is silent, and makes one of its backups primary.",
                "监视器发现 S1 没有声音，于是让一个备份担任主节点。",
            ),
            ("What if a second server crashed?", "如果又有一个服务器崩溃呢？"),
            &[
                (
                    50,
                    "S1, S2 and S3 have x = 1 on disk. Then S1 crashes. It was the primary.",
                    "S1、S2、S3 的磁盘上都有 x = 1。随后主节点 S1 崩溃了。",
                ),
                (
                    83,
                    "C2 wants to read x and asks S1. It gets no answer.",
                    "C2 想读取 x，请求 S1，但得不到答复。",
                ),
                (
                    140,
                    "The monitor M has waited for a sign of S1 long enough. It takes S1 for dead.",
                    "监视器 M 等了很久，没有收到 S1 的消息。它认为 S1 已经失效。",
                ),
                (
                    165,
                    "M has asked who is there. S3 reports first and has every write, so M chooses S3.",
                    "M 询问谁还在。S3 最先报告，并且拥有所有写入，于是 M 选择 S3。",
                ),
                (
                    179,
                    "S3 is the primary now. It sends its log to S2, and tells C1 and C2.",
                    "S3 现在是主节点。它把日志发给 S2，并通知 C1 和 C2。",
                ),
                (
                    216,
                    "C2 has asked S3 and finds x = 1. Nothing is lost.",
                    "C2 改为请求 S3，读到 x = 1。什么也没有丢。",
                ),
            ],
        ),
        ..plain()
    }
}
