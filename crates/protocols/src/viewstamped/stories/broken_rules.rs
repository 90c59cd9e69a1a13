//! Three ways to lose an operation that was committed. The last one is in the paper.

use splitbrain_scenario::gallery::build::{
    SWITCH_ON, crash, faults, message, partition, requests, restart, story,
};
use splitbrain_scenario::gallery::{Entry, Experiment, Lesson, Outcome};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::fault::Fault;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;

use crate::viewstamped::KEPT;
use crate::viewstamped::stories::{C1, C2, S1, S2, S3, entry, params, plain, set};

const fn one_way(from: u16, to: u16) -> Fault {
    Fault::CutOneWay { from: NodeId(from), to: NodeId(to) }
}

pub const LATE: Entry = entry("vr.late", old_log_arrives)
    .about(Lesson {
        rule: Some("svc"),
        property: Some(KEPT),
        experiment: Some(Experiment {
            button: SWITCH_ON,
            change: |scenario| set(scenario, "svc", "on"),
            shows: Outcome::Succeeds,
        }),
        chapter: "viewstamped-replication#an-old-message",
    })
    .answered(
        "Nobody else wants view 1, so S3 sends no log before it crashes. C2 finds x = 1.",
        "没有别人想进入视图 1，所以 S3 崩溃之前没有发出日志。C2 读到 x = 1。",
    );

fn old_log_arrives() -> Scenario {
    Scenario {
        base: Some("vr.late"),
        params: params(&[("svc", "off")]),
        requests: requests(&[(20, S3, "timeout"), (110, C1, "wx1"), (240, C2, "rx")]),
        faults: faults(&[
            (21, Fault::Drop { message: message(S3, S1, 1) }),
            (21, Fault::Drop { message: message(S3, S2, 1) }),
            (21, Fault::Delay { message: message(S3, S2, 2), by_us: 150_000 }),
            (40, crash(S3)),
            (60, restart(S3)),
            (105, one_way(S1, S2)),
            (190, Fault::HealCuts),
        ]),
        until: Time::from_ms(560),
        story: story(
            ("A message from before the crash", "崩溃之前的消息"),
            (
                "A replica forgets that it wanted another primary. Its old message does not.",
                "副本忘记了自己曾想更换主节点，而它的旧消息没有忘记。",
            ),
            ("What if the others had to want the new view, too?", "如果还要别人也想进入新视图呢？"),
            &[
                (
                    21,
                    "S3 wants view 1, and sends its empty log to S2 at once. That message is very slow, the others are lost.",
                    "S3 想进入视图 1，立即把自己的空日志发给 S2。这条消息很慢，其他消息都丢了。",
                ),
                (
                    81,
                    "S3 has crashed, and has recovered with the help of S1 and S2. Of view 1 nobody knows anything.",
                    "S3 崩溃之后，靠 S1 和 S2 恢复了。没有人知道视图 1 的事。",
                ),
                (
                    150,
                    "S1 and S3 have x = 1, which is a majority. C1 was told that it is written.",
                    "S1 和 S3 有 x = 1，已是多数派。C1 被告知写入完成。",
                ),
                (
                    180,
                    "The old DoViewChange arrives. Together with its own S2 has two logs, both empty, and begins view 1.",
                    "旧的 DoViewChange 到了。加上自己的，S2 有两份日志，都是空的，于是开始视图 1。",
                ),
                (
                    280,
                    "C2 reads x, and finds nothing. What C1 had written is gone.",
                    "C2 读取 x，什么也没有读到。C1 写入的值不见了。",
                ),
            ],
        ),
        ..plain()
    }
}

pub const LONGEST: Entry = entry("vr.longest", longest_log)
    .about(Lesson {
        rule: Some("log"),
        property: Some(KEPT),
        experiment: Some(Experiment {
            button: SWITCH_ON,
            change: |scenario| set(scenario, "log", "latest"),
            shows: Outcome::Succeeds,
        }),
        chapter: "viewstamped-replication#the-longest-log",
    })
    .answered(
        "S3 takes its own log, which is from view 1. So x = 2 stays, and C1 writes x = 1 after it.",
        "S3 采用自己的日志，它来自视图 1。于是 x = 2 保留下来，C1 的 x = 1 排在它之后。",
    );

fn longest_log() -> Scenario {
    Scenario {
        base: Some("vr.longest"),
        params: params(&[("log", "longest")]),
        requests: requests(&[
            (20, C1, "wx1"),
            (40, S2, "timeout"),
            (70, C2, "wx2"),
            (130, S3, "timeout"),
            (180, C2, "rx"),
        ]),
        faults: faults(&[(15, partition(&[C1, S1])), (120, crash(S2)), (125, Fault::HealCuts)]),
        until: Time::from_ms(450),
        story: story(
            ("The longest log is not the best", "最长的日志未必最好"),
            (
                "A new primary chooses between two logs of the same length. One of them is from an old view.",
                "新的主节点要在两份一样长的日志中选择，其中一份来自旧视图。",
            ),
            ("What if it took the log of the latest view?", "如果它采用最新视图的日志呢？"),
            &[
                (
                    30,
                    "S1 is cut off together with C1, and has x = 1 in its log. Nobody else will get that.",
                    "S1 和 C1 一起被隔离，S1 的日志里有 x = 1。别人都得不到它。",
                ),
                (
                    110,
                    "S2 and S3 have changed to view 1, with S2 as primary. They have committed x = 2 for C2.",
                    "S2 和 S3 已进入视图 1，S2 是主节点。它们为 C2 提交了 x = 2。",
                ),
                (
                    125,
                    "S2 has crashed, and S1 is reached again. Now S1 and S3 have to go on.",
                    "S2 崩溃了，S1 又能联系上了。现在要靠 S1 和 S3 继续。",
                ),
                (
                    150,
                    "S3 has two logs with one operation each. It takes that of S1, and x = 2 is gone.",
                    "S3 有两份日志，各有一个操作。它采用了 S1 的，于是 x = 2 不见了。",
                ),
            ],
        ),
        ..plain()
    }
}

pub const TRANSFER: Entry = entry("vr.transfer", paper_loses)
    .about(Lesson {
        rule: Some("transfer"),
        property: Some(KEPT),
        experiment: Some(Experiment {
            button: SWITCH_ON,
            change: |scenario| set(scenario, "transfer", "keep"),
            shows: Outcome::Succeeds,
        }),
        chapter: "viewstamped-replication#the-papers-own-mistake",
    })
    .answered(
        "The new log never comes, so S3 keeps x = 1. C1 finds it.",
        "新日志一直没有到达，所以 S3 保留了 x = 1。C1 读到了它。",
    );

fn paper_loses() -> Scenario {
    Scenario {
        base: Some("vr.transfer"),
        params: params(&[("transfer", "paper")]),
        requests: requests(&[
            (20, C1, "wx1"),
            (70, S2, "timeout"),
            (165, S3, "timeout"),
            (220, C1, "rx"),
        ]),
        faults: faults(&[
            (15, partition(&[S2])),
            (45, one_way(S1, S3)),
            (65, Fault::HealCuts),
            (65, one_way(S1, S3)),
            (65, one_way(S2, S3)),
            (88, one_way(S2, S1)),
            (105, Fault::HealCuts),
            (105, one_way(S2, S1)),
            (155, crash(S2)),
        ]),
        until: Time::from_ms(520),
        story: story(
            ("The paper’s own mistake", "论文自己的错误"),
            (
                "Section 5.2 lets a replica cut back its log as soon as it hears of a later view. That loses data, and did in Kafka: pull request 2808.",
                "论文 5.2 节让副本一得知更新的视图，就截短自己的日志。这会丢失数据，Kafka 就曾如此：pull request 2808。",
            ),
            (
                "What if it kept its log until the new one has come?",
                "如果新日志到达之前，它保留旧日志呢？",
            ),
            &[
                (
                    60,
                    "S1 and S3 have x = 1, and C1 was told that it is written. S3 doesn’t know that it is committed.",
                    "S1 和 S3 有 x = 1，C1 被告知写入完成。S3 还不知道它已提交。",
                ),
                (
                    90,
                    "S2 is primary of view 1, with the log of S1. Neither S1 nor S3 hears that the view has begun.",
                    "S2 是视图 1 的主节点，采用 S1 的日志。S1 和 S3 都没听到视图已经开始。",
                ),
                (
                    150,
                    "Now S3 hears of it. For all it knows x = 1 is not committed, so it cuts that off, and asks S2.",
                    "现在 S3 得知了。据它所知，x = 1 没有提交，于是它截去这一条，再询问 S2。",
                ),
                (155, "S2 crashes before it can answer S3.", "S2 还没答复 S3 就崩溃了。"),
                (
                    185,
                    "S3 is the next primary. Its empty log is from view 1, that of S1 from view 0. So the empty one wins.",
                    "S3 是下一个主节点。它的空日志来自视图 1，S1 的日志来自视图 0，于是空的胜出。",
                ),
                (280, "C1 reads x, and finds nothing.", "C1 读取 x，什么也没有读到。"),
            ],
        ),
        ..plain()
    }
}
