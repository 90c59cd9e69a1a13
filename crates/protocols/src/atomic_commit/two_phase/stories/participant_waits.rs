//! Two-phase commit when a participant misses the decision and has to ask for it.

use splitbrain_base::lang::StaticText;
use splitbrain_scenario::gallery::build::{
    SWITCH_OFF, crash, faults, message, requests, restart, story,
};
use splitbrain_scenario::gallery::{Entry, Experiment, Lesson, Outcome};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::fault::Fault;
use splitbrain_sim::time::Time;

use crate::atomic_commit::shared::{ATOMICITY, DURABILITY};
use crate::atomic_commit::two_phase::stories::{C1, entry, params, plain, r, set};

pub const RECOVER: Entry = entry("commit.recover", recover)
    .about(Lesson {
        rule: Some("fprep"),
        property: Some(DURABILITY),
        experiment: Some(Experiment {
            button: SWITCH_OFF,
            change: |scenario| set(scenario, "fprep", "lazy"),
            shows: Outcome::Breaks(DURABILITY),
        }),
        chapter: "commit#what-crashes-do",
    })
    .answered(
        "R2 voted Yes, crashed, and has forgotten it. R1 has paid, and the money never arrived.",
        "R2 投了 Yes 票，崩溃后却忘了。R1 付了款，钱却没有到账。",
    );

fn recover() -> Scenario {
    Scenario {
        base: Some("commit.recover"),
        faults: faults(&[(25, crash(r(2))), (200, restart(r(2)))]),
        until: Time::from_ms(300),
        story: story(
            ("A participant dies after its yes", "参与者投赞成票后崩溃"),
            (
                "R2 votes yes and crashes. Its log keeps the promise for it.",
                "R2 投赞成票后崩溃。日志替它记住了承诺。",
            ),
            ("What if R2 voted before its disk was done?", "如果 R2 不等写盘完成就投票呢？"),
            &[
                (
                    25,
                    "30 are to move from R1 to R2. R2 wrote its promise to disk, voted Yes, and crashes.",
                    "要从 R1 转 30 到 R2。R2 把承诺写入磁盘，投了 Yes 票，然后崩溃。",
                ),
                (
                    31,
                    "C1 has the Yes of R1 and R2. That is all it needs: it decides to commit.",
                    "C1 有了 R1 和 R2 的 Yes 票。这就够了：它决定提交。",
                ),
                (
                    95,
                    "R1 has committed, but R2 does not answer. C1 may not forget, and tells R2 again.",
                    "R1 已提交，但 R2 没有答复。C1 不能忘掉这件事，再次通知 R2。",
                ),
                (
                    200,
                    "R2 is back. Its log says that it promised, but not how it ended. R2 asks C1.",
                    "R2 恢复了。日志里有它的承诺，却没有结果。R2 询问 C1。",
                ),
                (
                    223,
                    "C1 still knows: commit. R2 does what it promised, and no money is lost.",
                    "C1 还记得：提交。R2 兑现了承诺，钱一分不少。",
                ),
            ],
        ),
        ..plain()
    }
}

pub const PRESUMED: Entry = entry("commit.presumed", presumed).about(Lesson {
    rule: None,
    property: Some(ATOMICITY),
    experiment: Some(Experiment {
        button: StaticText::new("Keep every decision and play", "保留每个决定再播放"),
        change: |scenario| set(scenario, "presume", "nothing"),
        shows: Outcome::Succeeds,
    }),
    chapter: "commit#what-may-be-forgotten",
})
.answered(
    "C1 had to remember its decision until R2 had confirmed it. The end is the same, with more work.",
    "C1 得记住自己的决定，直到 R2 确认。结局一样，只是更费事。",
);

fn presumed() -> Scenario {
    Scenario {
        base: Some("commit.presumed"),
        params: params(&[("presume", "abort")]),
        requests: requests(&[(5, C1, "t1a2b150")]),
        faults: faults(&[(30, Fault::Drop { message: message(C1, r(2), 2) })]),
        until: Time::from_ms(250),
        story: story(
            ("No record means abort", "没有记录就是中止"),
            (
                "C1 forgets an abort at once, and its message is lost. R2 still gets the right answer.",
                "C1 中止后立即忘掉，消息又丢失了。R2 仍能得到正确的答复。",
            ),
            (
                "What if C1 kept its decision until all have confirmed it?",
                "如果 C1 把决定保留到全部确认为止呢？",
            ),
            &[
                (
                    24,
                    "R1 has too little money and votes No. C1 aborts the transfer, and forgets it at once.",
                    "R1 余额不足，投 No 票。C1 中止转账，并立即忘掉它。",
                ),
                (
                    30,
                    "The Yes of R2 comes late. C1 answers Abort, but that message is lost.",
                    "R2 的 Yes 来晚了。C1 答复 Abort，但这条消息丢失了。",
                ),
                (
                    151,
                    "R2 has heard nothing, and its account is still locked. It asks C1 how it ended.",
                    "R2 没有消息，账户还锁着。它询问 C1 结果如何。",
                ),
                (
                    159,
                    "C1 finds no record of the transfer. A commit would have left one, so it answers Abort.",
                    "C1 找不到这笔转账的记录。如果提交过，就会留下记录，所以它答复 Abort。",
                ),
                (
                    169,
                    "R2 aborts and unlocks its account. C1 had to keep nothing for that.",
                    "R2 中止并解锁账户。为此 C1 什么都不必保留。",
                ),
            ],
        ),
        ..plain()
    }
}
