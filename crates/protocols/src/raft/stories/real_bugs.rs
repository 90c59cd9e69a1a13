//! Bugs of real systems, each with its issue.

use splitbrain_base::lang::StaticText;
use splitbrain_scenario::gallery::build::{
    SWITCH_ON, crash, faults, message, partition, requests, story,
};
use splitbrain_scenario::gallery::{Entry, Experiment, Lesson, Outcome};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::fault::Fault;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;

use crate::raft::stories::{C1, C2, S1, S2, S3, entry, params, plain, set};
use crate::raft::{EXACTLY_ONCE, ONE_LEADER};
use crate::register_clients::{LINEARIZABLE, PROGRESS};

/// What a story is about in which a command is repeated.
pub const EACH_COMMAND_ONCE: Lesson = Lesson {
    rule: Some("sessions"),
    property: Some(EXACTLY_ONCE),
    experiment: Some(Experiment {
        button: SWITCH_ON,
        change: |scenario| set(scenario, "sessions", "on"),
        shows: Outcome::Succeeds,
    }),
    chapter: "raft#each-command-once",
};

pub const RETRY: Entry = entry("raft.retry", lost_answer).about(EACH_COMMAND_ONCE).answered(
    "The servers knew that x = 1 was done already, and did it only once. The write of C2 stays.",
    "服务器知道 x = 1 已经执行过，只执行了一次。C2 的写入保留下来。",
);

fn lost_answer() -> Scenario {
    Scenario {
        base: Some("raft.retry"),
        params: params(&[("sessions", "off")]),
        requests: requests(&[
            (5, S1, "timeout"),
            (60, C1, "wx1"),
            (240, S2, "timeout"),
            (285, C2, "wx2"),
            (400, C2, "rx"),
        ]),
        faults: faults(&[(93, crash(S1))]),
        until: Time::from_ms(460),
        story: story(
            ("RabbitMQ: a command counts twice", "RabbitMQ：一个命令生效两次"),
            (
                "In RabbitMQ’s store Khepri a command that was sent again could be processed twice: pull request 250.",
                "在 RabbitMQ 的存储 Khepri 中，重发的命令可能被处理两次：pull request 250。",
            ),
            (
                "What if the servers remembered each client’s last command?",
                "如果服务器记住每个客户端的最后一个命令呢？",
            ),
            &[
                (
                    93,
                    "All three servers have x = 1 in their logs. S1 crashes before it can tell C1.",
                    "三个服务器的日志里都有 x = 1。S1 还没来得及告诉 C1 就崩溃了。",
                ),
                (
                    285,
                    "S2 leads now. C2 wants to write x = 2, and C1 still waits for its answer.",
                    "现在 S2 是领导者。C2 想写入 x = 2，而 C1 仍在等待答复。",
                ),
                (
                    300,
                    "C1 has asked again, for it can’t know what became of x = 1. S2 appends it once more, after x = 2.",
                    "C1 再次请求，因为它无法知道 x = 1 的结果。S2 又把它追加了一次，排在 x = 2 之后。",
                ),
                (
                    323,
                    "S2 executes x = 1 a second time, and so undoes x = 2.",
                    "S2 第二次执行 x = 1，于是覆盖了 x = 2。",
                ),
                (
                    446,
                    "C2 reads x and finds 1. One write of C1 has counted twice.",
                    "C2 读取 x，得到 1。C1 的一次写入生效了两次。",
                ),
            ],
        ),
        ..plain()
    }
}

pub const CCF: Entry = entry("raft.ccf", second_vote)
    .about(Lesson {
        rule: Some("vote"),
        property: Some(ONE_LEADER),
        experiment: Some(Experiment {
            button: StaticText::new("Run without asking first and play", "不先询问就竞选，再播放"),
            change: |scenario| set(scenario, "prevote", "off"),
            shows: Outcome::Succeeds,
        }),
        chapter: "raft#harmless-until-a-feature-came",
    })
    .answered(
        "Nobody asked first, so S2 never came to forget its vote. Term 1 has one leader.",
        "没有谁先询问，S2 也就不会忘记自己投过票。任期 1 只有一个领导者。",
    );

const CCF_NOTES: &[(u64, &str, &str)] = &[
    (
        50,
        "S1 and S3 ran at the same time. S2 voted for S1, which leads term 1. The request of S3 is late.",
        "S1 和 S3 同时竞选。S2 投给了 S1，S1 领导任期 1。S3 的请求迟到了。",
    ),
    (
        95,
        "S2 has heard nothing from S1 yet. It asks whether it could win, which should change nothing.",
        "S2 还没有听到 S1。它询问自己能否获胜，这本不该改变任何事。",
    ),
    (
        110,
        "S2 hears S1, and follows again. Here is the bug: it forgets that it has voted.",
        "S2 听到了 S1，于是重新跟随。错误就在这里：它忘记自己投过票。",
    ),
    (
        117,
        "The old request of S3 arrives, and S2 votes a second time in term 1.",
        "S3 的旧请求到了，S2 在任期 1 投了第二票。",
    ),
    (
        131,
        "S3 leads term 1, too. Nothing tells the entries of the two leaders apart.",
        "S3 也领导任期 1。两个领导者的条目无从区分。",
    ),
    (
        274,
        "S3 has written x = 2, and S1 has written x = 1, both at index 2. Both clients were told that all is well.",
        "S3 写入了 x = 2，S1 写入了 x = 1，都在索引 2。两个客户端都被告知一切正常。",
    ),
    (
        329,
        "C3 reads x and finds 2, although 1 was written after it.",
        "C3 读取 x，得到 2，尽管 1 是在它之后写入的。",
    ),
];

fn second_vote() -> Scenario {
    /// With three clients the servers have other numbers.
    const C3: u16 = S1;
    const S1_OF_CCF: u16 = S2;
    const S2_OF_CCF: u16 = S3;
    const S3_OF_CCF: u16 = S3 + 1;
    let cut = Fault::Cut { a: NodeId(S1_OF_CCF), b: NodeId(S3_OF_CCF) };
    let old_request = message(S3_OF_CCF, S2_OF_CCF, 2);
    let first_entry = message(S1_OF_CCF, S2_OF_CCF, 3);
    Scenario {
        base: Some("raft.ccf"),
        params: params(&[("clients", "3"), ("vote", "reset"), ("sticky", "off")]),
        requests: requests(&[
            (5, S1_OF_CCF, "timeout"),
            (6, S3_OF_CCF, "timeout"),
            (95, S2_OF_CCF, "timeout"),
            (165, C3, "wx2"),
            (225, C1, "wx1"),
            (290, C3, "rx"),
        ]),
        faults: faults(&[
            (30, cut),
            (31, Fault::Delay { message: old_request, by_us: 75_000 }),
            (52, Fault::Drop { message: first_entry }),
        ]),
        until: Time::from_ms(350),
        story: story(
            ("CCF: harmless, until a feature came", "CCF：本来无害，直到加了新功能"),
            (
                "In Microsoft’s CCF a candidate that gave up could vote again: issue 5891. That was safe, until pre-vote came: pull request 8094.",
                "在微软的 CCF 中，放弃竞选的候选人可以再投一次票：issue 5891。这本来安全，直到加入预投票：pull request 8094。",
            ),
            (
                "What if servers ran for leader without asking first?",
                "如果服务器不先询问就竞选领导者呢？",
            ),
            CCF_NOTES,
        ),
        ..plain()
    }
}

pub const ETCD: Entry = entry("raft.etcd", old_answer)
    .about(Lesson {
        rule: Some("reads"),
        property: Some(LINEARIZABLE),
        experiment: Some(Experiment {
            button: SWITCH_ON,
            change: |scenario| set(scenario, "reads", "index"),
            shows: Outcome::Succeeds,
        }),
        chapter: "raft#reads-without-the-log",
    })
    .answered(
        "S1 did not count the old answer. So C1 was not told the old value.",
        "S1 没有把旧的答复算进去。所以 C1 没有得到旧值。",
    );

fn old_answer() -> Scenario {
    let slow = |from| Fault::SlowLink { from: NodeId(from), to: NodeId(S1), extra_us: 340_000 };
    Scenario {
        base: Some("raft.etcd"),
        params: params(&[("reads", "old")]),
        requests: requests(&[
            (5, S1, "timeout"),
            (70, C1, "wx1"),
            (308, S2, "timeout"),
            (360, C2, "wx2"),
            (420, C1, "rx"),
        ]),
        faults: faults(&[
            (150, slow(S2)),
            (150, slow(S3)),
            (160, Fault::Pause { node: NodeId(S1) }),
            (415, Fault::Resume { node: NodeId(S1) }),
        ]),
        until: Time::from_ms(620),
        story: story(
            ("etcd, 2025: an old answer to a new question", "etcd，2025 年：旧答复，新问题"),
            (
                "A paused leader answered with old data, in a library that had been used for ten years: etcd issue 20418.",
                "一个暂停过的领导者用旧数据答复，而这个库已经用了十年：etcd issue 20418。",
            ),
            (
                "What if only answers to a new heartbeat counted?",
                "如果只有对新心跳的答复才算数呢？",
            ),
            &[
                (
                    160,
                    "S1 leads and has just sent heartbeats. The answers are slow, and S1 itself is paused.",
                    "S1 是领导者，刚发出心跳。答复很慢，而 S1 自己也暂停了。",
                ),
                (
                    353,
                    "S2 and S3 miss S1, and elect S2 for term 2.",
                    "S2 和 S3 听不到 S1，于是选出 S2 领导任期 2。",
                ),
                (406, "C2 has written x = 2 at S2.", "C2 在 S2 写入了 x = 2。"),
                (
                    434,
                    "S1 wakes up and knows nothing of this. C1 asks it for x, so S1 sends heartbeats to make sure that it leads.",
                    "S1 醒来，对此一无所知。C1 向它读取 x，于是 S1 发出心跳，确认自己仍是领导者。",
                ),
                (
                    505,
                    "An answer arrives from S3. It is to a heartbeat sent before the pause, and S1 takes it for the new one.",
                    "S3 的答复到了。它答复的是暂停之前的心跳，S1 却当成新的。",
                ),
                (
                    513,
                    "C1 finds x = 1, although x = 2 was written before it asked.",
                    "C1 读到 x = 1，而在它提问之前 x = 2 已经写入。",
                ),
            ],
        ),
        ..plain()
    }
}

pub const LEARNER: Entry = entry("raft.learner", unaware_voter).about(Lesson {
    rule: Some("vote"),
    property: Some(PROGRESS),
    experiment: Some(Experiment {
        button: SWITCH_ON,
        change: |scenario| set(scenario, "vote", "once"),
        shows: Outcome::Succeeds,
    }),
    chapter: "raft#a-voter-that-does-not-know-it",
})
.answered(
    "S3 votes for S2, although it does not know yet that it is a member. S2 leads, and x = 2 is written.",
    "S3 投票给 S2，尽管还不知道自己是成员。S2 成为领导者，x = 2 已写入。",
);

fn unaware_voter() -> Scenario {
    Scenario {
        base: Some("raft.learner"),
        params: params(&[("members", "2"), ("vote", "members")]),
        requests: requests(&[
            (5, S1, "timeout"),
            (60, C1, "wx1"),
            (100, S1, "adds3"),
            (400, C2, "wx2"),
        ]),
        faults: faults(&[
            (149, partition(&[C1, C2, S1, S2])),
            (180, crash(S1)),
            (185, Fault::HealCuts),
        ]),
        until: Time::from_ms(760),
        story: story(
            ("etcd: a voter that does not know it", "etcd：不知道自己能投票的服务器"),
            (
                "In etcd a new member did not vote until it had heard that it is one, and nobody could win: pull request 10998.",
                "在 etcd 中，新成员得知自己的身份之前不投票，结果谁也无法获胜：pull request 10998。",
            ),
            (
                "What if a server voted without asking whether it is a member?",
                "如果服务器不问自己是不是成员就投票呢？",
            ),
            &[
                (
                    124,
                    "S1 and S2 are the members. S3 is new, and gets the log before it counts.",
                    "成员是 S1 和 S2。S3 是新来的，先得到日志，然后才计票。",
                ),
                (
                    146,
                    "S3 has the log, so S1 appends an entry: from here on S1, S2 and S3 decide.",
                    "S3 有了日志，于是 S1 追加一个条目：从这里起由 S1、S2、S3 决定。",
                ),
                (
                    172,
                    "That is committed, for S2 has it, too. The message to S3 was lost.",
                    "该条目已提交，因为 S2 也有了它。发给 S3 的消息丢了。",
                ),
                (
                    180,
                    "S1 crashes. Two of three members are left, and S2 needs the vote of S3.",
                    "S1 崩溃了。三个成员还剩两个，S2 需要 S3 的选票。",
                ),
                (
                    410,
                    "S2 asks for it. But S3 takes itself for no member, and does not answer.",
                    "S2 请求投票。但 S3 认为自己不是成员，没有答复。",
                ),
                (
                    709,
                    "S2 has asked again. As long as S1 is down nobody leads, and C2 waits.",
                    "S2 又请求了一次。只要 S1 不恢复，就没有领导者，C2 只能等待。",
                ),
            ],
        ),
        ..plain()
    }
}
