//! Two-phase commit when the coordinator crashes: before its decision, and after telling one.

use splitbrain_base::lang::StaticText;
use splitbrain_scenario::gallery::build::{
    SWITCH_OFF, crash, faults, message, requests, restart, story,
};
use splitbrain_scenario::gallery::{Entry, Experiment, Lesson, Outcome};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::fault::Fault;
use splitbrain_sim::time::Time;

use crate::atomic_commit::shared::{ATOMICITY, PROGRESS};
use crate::atomic_commit::two_phase::stories::{C1, entry, params, plain, r, set};

pub const BLOCKED: Entry = entry("commit.blocked", blocked).about(Lesson {
    rule: Some("alone"),
    property: Some(PROGRESS),
    experiment: Some(Experiment {
        button: StaticText::new("Leave C1 down and play", "不让 C1 恢复再播放"),
        change: |scenario| scenario.faults.retain(|timed| timed.fault != restart(C1)),
        shows: Outcome::Stalls,
    }),
    chapter: "commit#what-crashes-do",
})
.answered(
    "R1 and R2 stay blocked, and their accounts stay locked. Only C1 could tell them how it ended.",
    "R1 和 R2 一直阻塞，账户一直锁着。只有 C1 能告诉它们结果。",
);

fn blocked() -> Scenario {
    Scenario {
        base: Some("commit.blocked"),
        params: params(&[("coord", "2")]),
        requests: requests(&[(5, C1, "t1a2b30"), (300, C1 + 1, "t1a3a10")]),
        faults: faults(&[(27, crash(C1)), (800, restart(C1))]),
        until: Time::from_ms(1_200),
        story: story(
            ("2PC: the coordinator dies undecided", "2PC：协调者未作决定就崩溃"),
            (
                "All have voted yes, and nobody knows how it ends. The accounts stay locked until C1 is back.",
                "大家都投了赞成票，却没有谁知道结果。账户一直锁着，直到 C1 恢复。",
            ),
            ("What if C1 never came back?", "如果 C1 再也不恢复呢？"),
            &[
                (
                    20,
                    "30 are to move from R1 to R2. Both have locked their accounts and voted Yes.",
                    "要从 R1 转 30 到 R2。双方都锁住了账户，投了 Yes 票。",
                ),
                (
                    27,
                    "C1, the coordinator, crashes before the votes arrive. It has decided nothing yet.",
                    "投票还没送到，协调者 C1 就崩溃了。它还没有作出任何决定。",
                ),
                (
                    151,
                    "R1 and R2 have heard nothing for long. They ask C1, and get no answer.",
                    "R1 和 R2 很久没有消息。它们询问 C1，没有答复。",
                ),
                (
                    291,
                    "R1 and R2 ask each other. Neither knows more, and neither may guess: they are blocked.",
                    "R1 和 R2 互相询问。谁也不知道更多，谁也不许猜：它们被阻塞了。",
                ),
                (
                    383,
                    "Another client wants 10 from R1, through C2. The account is locked, so R1 refuses.",
                    "另一个客户端通过 C2 想从 R1 转出 10。账户锁着，R1 只好拒绝。",
                ),
                (
                    966,
                    "C1 is back. Its log holds no decision, so it answers Abort. R1 and R2 are free at last.",
                    "C1 恢复了。它的日志里没有决定，所以答复 Abort。R1 和 R2 终于解脱。",
                ),
            ],
        ),
        ..plain()
    }
}

pub const TOLD: Entry = entry("commit.told", told)
    .about(Lesson {
        rule: Some("alone"),
        property: Some(ATOMICITY),
        experiment: Some(Experiment {
            button: SWITCH_OFF,
            change: |scenario| set(scenario, "alone", "abort"),
            shows: Outcome::Breaks(ATOMICITY),
        }),
        chapter: "commit#in-doubt",
    })
    .answered(
        "R2 and R3 gave up, but R1 had already paid. Who has voted Yes may not decide alone.",
        "R2 和 R3 放弃了，可是 R1 已经付款。投了 Yes 票，就不能擅自决定。",
    );

fn told() -> Scenario {
    Scenario {
        base: Some("commit.told"),
        requests: requests(&[(5, C1, "t1a2b3a20")]),
        faults: faults(&[
            (35, Fault::Drop { message: message(C1, r(2), 2) }),
            (35, Fault::Drop { message: message(C1, r(3), 2) }),
            (36, crash(C1)),
            (600, restart(C1)),
        ]),
        until: Time::from_ms(760),
        story: story(
            ("2PC: the coordinator dies after telling one", "2PC：协调者只通知了一个就崩溃"),
            (
                "C1 decides to commit, tells R1, and crashes. May the others give up?",
                "C1 决定提交，只通知了 R1 就崩溃。其他参与者可以放弃吗？",
            ),
            ("What if R2 and R3 gave up after a while?", "如果 R2 和 R3 等一会儿就放弃呢？"),
            &[
                (
                    35,
                    "R1, R2 and R3 have voted Yes. C1 sends Commit to all, but R2 and R3 won't get it.",
                    "R1、R2、R3 都投了 Yes 票。C1 向大家发送 Commit，但发给 R2 和 R3 的丢失了。",
                ),
                (
                    48,
                    "C1 has crashed. R1 got its message, and commits: its money is gone.",
                    "C1 已经崩溃。R1 收到了消息并提交：钱已经付出。",
                ),
                (
                    151,
                    "R2 and R3 hear nothing, and their accounts are locked. May they give up?",
                    "R2 和 R3 没有消息，账户还锁着。它们可以放弃吗？",
                ),
                (
                    151,
                    "They may not. C1 may have told somebody to commit, and so it has. They have to ask.",
                    "不可以。C1 可能已通知别人提交，事实正是如此。它们只能询问。",
                ),
                (
                    292,
                    "R1 knows the decision and tells R2 and R3. Now they commit, too.",
                    "R1 知道决定，告诉了 R2 和 R3。现在它们也提交了。",
                ),
                (
                    625,
                    "C1 is back and finds its decision on disk. All agree with it.",
                    "C1 恢复，在磁盘上找到了自己的决定。大家都与它一致。",
                ),
            ],
        ),
        ..plain()
    }
}
