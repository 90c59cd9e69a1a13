//! Figures 7 and 8 of the paper: logs that differ, and an entry that is on a majority and not safe.

use splitbrain_base::lang::StaticText;
use splitbrain_scenario::gallery::build::{
    SWITCH_ON, crash, faults, partition, requests, restart, story,
};
use splitbrain_scenario::gallery::{Entry, Experiment, Lesson, Outcome};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::fault::Fault;
use splitbrain_sim::time::Time;

use crate::raft::stories::{C1, C2, S1, S2, S5, entry, params, plain, set};
use crate::raft::{LOG_MATCHING, STATE_MACHINES};

pub const FIGURE_7: Entry = entry("raft.figure7", figure_7)
    .about(Lesson {
        rule: Some("match"),
        property: Some(LOG_MATCHING),
        experiment: Some(Experiment {
            button: StaticText::new("Let followers give a hint and play", "让跟随者给出提示再播放"),
            change: |scenario| set(scenario, "hints", "on"),
            shows: Outcome::Succeeds,
        }),
        chapter: "raft#logs-that-differ",
    })
    .answered(
        "The followers said where their logs may agree, so S1 had to ask far less often.",
        "跟随者说明了日志可能在哪里一致，所以 S1 少问了很多次。",
    );

fn figure_7() -> Scenario {
    Scenario {
        base: Some("raft.figure7"),
        params: params(&[("n", "7"), ("logs", "figure7"), ("hints", "off")]),
        requests: requests(&[(5, S1, "timeout"), (250, C1, "wx1")]),
        until: Time::from_ms(320),
        story: story(
            ("Seven logs, and one leader", "七份日志，一个领导者"),
            (
                "This is Figure 7 of the Raft paper. Old leaders have left logs behind that lack entries, or have too many.",
                "这是 Raft 论文的图 7。以前的领导者留下的日志，有的缺少条目，有的多出条目。",
            ),
            (
                "What if a follower said where its log may agree?",
                "如果跟随者告知自己的日志可能从何处一致呢？",
            ),
            &[
                (
                    5,
                    "S1 runs for leader of term 8. No two of the seven logs are the same.",
                    "S1 竞选任期 8 的领导者。七份日志各不相同。",
                ),
                (
                    57,
                    "S4 and S5 refused: their logs are newer. The others make a majority, and S1 leads.",
                    "S4 和 S5 拒绝了：它们的日志更新。其余的构成多数派，S1 成为领导者。",
                ),
                (
                    69,
                    "S1 sends a new entry and says what stands before it. S5 has that, and removes two entries of its own behind it.",
                    "S1 发送新条目，并说明它前面是什么。S5 有前一个条目，于是删除其后自己的两个条目。",
                ),
                (
                    81,
                    "S2, S3, S6 and S7 lack the entry before, and refuse. S1 tries again, one entry earlier.",
                    "S2、S3、S6、S7 没有前一个条目，于是拒绝。S1 往前退一个条目再试。",
                ),
                (
                    179,
                    "S6 has refused five times. Now the two logs meet, and it takes over the rest.",
                    "S6 拒绝了五次。现在两份日志接上了，它接受其余的条目。",
                ),
                (
                    219,
                    "S7 took longest: it has removed eight entries. All seven logs are the same.",
                    "S7 用时最长：它删除了八个条目。七份日志都相同了。",
                ),
            ],
        ),
        ..plain()
    }
}

pub const FIGURE_8: Entry = entry("raft.figure8", figure_8).about(Lesson {
    rule: Some("commit"),
    property: Some(STATE_MACHINES),
    experiment: Some(Experiment {
        button: SWITCH_ON,
        change: |scenario| set(scenario, "commit", "own"),
        shows: Outcome::Succeeds,
    }),
    chapter: "raft#on-a-majority-and-not-safe",
})
.answered(
    "S1 waited for an entry of its own term. Once a majority had that, S5 could not win any more.",
    "S1 等待本任期的条目。多数派有了它，S5 就再也赢不了。",
);

const FIGURE_8_NOTES: &[(u64, &str, &str)] = &[
    (
        145,
        "S1 leads term 1. It was cut off with S2, and only these two have x = 2. Then S1 crashes.",
        "S1 领导任期 1。它和 S2 被隔离，只有这两个有 x = 2。随后 S1 崩溃了。",
    ),
    (
        340,
        "S5 was elected for term 2 and took y = 3. Nobody else has it. Then S5 crashes.",
        "S5 当选任期 2，接受了 y = 3。别人都没有它。随后 S5 崩溃了。",
    ),
    (
        486,
        "S1 is back, and leads term 3. It goes on to copy x = 2, an entry of term 1.",
        "S1 回来了，领导任期 3。它继续复制 x = 2，那是任期 1 的条目。",
    ),
    (
        529,
        "A majority has x = 2, so S1 commits it. That is the mistake: the entry is not of term 3.",
        "多数派都有 x = 2，于是 S1 提交它。错就错在这里：这个条目不属于任期 3。",
    ),
    (
        605,
        "C1 is told that x = 2 is written. Then S1 crashes, and S5 is back.",
        "C1 被告知 x = 2 已写入。随后 S1 崩溃，S5 回来了。",
    ),
    (
        800,
        "S5 wins term 4. Its last entry is of term 2, which is newer than term 1, so all vote for it.",
        "S5 赢得任期 4。它的最后一个条目属于任期 2，比任期 1 新，所以大家都投给它。",
    ),
    (
        834,
        "S5 replaces x = 2 everywhere by its own y = 3. State machines have executed different commands.",
        "S5 用自己的 y = 3 到处替换 x = 2。各状态机执行了不同的命令。",
    ),
    (
        1_006,
        "C1 reads x and finds 1. What it had written is gone.",
        "C1 读取 x，得到 1。它写入的值不见了。",
    ),
];

/// LogCabin, the implementation of Raft's own author, committed like this until its issue 44.
fn figure_8() -> Scenario {
    Scenario {
        base: Some("raft.figure8"),
        params: params(&[("n", "5"), ("commit", "counted"), ("noop", "off")]),
        requests: requests(&[
            (5, S1, "timeout"),
            (50, C1, "wx1"),
            (112, C1, "wx2"),
            (228, S5, "timeout"),
            (290, C2, "wy3"),
            (441, S1, "timeout"),
            (752, S5, "timeout"),
            (790, C1, "wy4"),
            (791, C1, "rx"),
        ]),
        faults: faults(&[
            (110, partition(&[C1, S1, S2])),
            (145, crash(S1)),
            (150, Fault::HealCuts),
            (270, restart(S1)),
            (326, partition(&[C2, S5])),
            (335, crash(C2)),
            (340, crash(S5)),
            (345, Fault::HealCuts),
            (588, restart(S5)),
            (604, crash(S1)),
        ]),
        until: Time::from_ms(1_050),
        story: story(
            ("On a majority, and still not safe", "在多数派上，仍不安全"),
            (
                "This is Figure 8 of the Raft paper. LogCabin, by Raft’s own author, had this bug, too: issue 44.",
                "这是 Raft 论文的图 8。Raft 作者自己的 LogCabin 也有过这个错误：issue 44。",
            ),
            (
                "What if a leader counted only entries of its own term?",
                "如果领导者只为本任期的条目计数呢？",
            ),
            FIGURE_8_NOTES,
        ),
        ..plain()
    }
}
