//! Two-phase commit when nothing fails: a transfer that commits, one that can't, and why every
//! participant has a veto.

use splitbrain_base::lang::StaticText;
use splitbrain_scenario::gallery::build::{
    SWITCH_OFF, SWITCH_ON, add_fault, crash, requests, restart, story,
};
use splitbrain_scenario::gallery::{Entry, Experiment, Lesson, Outcome};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::time::Time;

use crate::atomic_commit::shared::ATOMICITY;
use crate::atomic_commit::two_phase::stories::{C1, entry, params, plain, r, set};

pub const TRANSFER: Entry = entry("commit.transfer", transfer).about(Lesson {
    rule: Some("all"),
    property: Some(ATOMICITY),
    experiment: Some(Experiment {
        button: StaticText::new("Crash R2 for a while and play", "让 R2 崩溃一会儿再播放"),
        change: |scenario| {
            add_fault(scenario, 10, crash(r(2)));
            add_fault(scenario, 60, restart(r(2)));
            // C1 waits for the missing vote until 155 ms.
            scenario.until = Time::from_ms(300);
        },
        shows: Outcome::Succeeds,
    }),
    chapter: "commit#two-phases",
})
.answered(
    "C1 got no vote from R2 and decided to abort. The money is where it was, and nobody is left waiting.",
    "C1 没有等到 R2 的投票，决定中止。钱没有动，也没有谁还在等。",
);

fn transfer() -> Scenario {
    Scenario {
        base: Some("commit.transfer"),
        until: Time::from_ms(120),
        story: story(
            ("A transfer commits", "一笔转账成功提交"),
            (
                "30 move from R1 to R2. Both take part, or neither.",
                "从 R1 转 30 到 R2。两边都执行，或者都不执行。",
            ),
            ("What if R2 crashed before it could vote?", "如果 R2 还没投票就崩溃了呢？"),
            &[
                (
                    5,
                    "A client moves 30 from account 1a, at R1, to 2b, at R2. C1, the coordinator, asks both; the third participant has no part.",
                    "客户端要从 R1 的账户 1a 转 30 到 R2 的账户 2b。协调者 C1 询问双方，第三个参与者与此无关。",
                ),
                (
                    20,
                    "R1 and R2 lock their accounts and vote Yes. From now on they have to keep their word.",
                    "R1 和 R2 锁住账户，投 Yes 票。从现在起，它们必须说到做到。",
                ),
                (
                    31,
                    "C1 has a Yes from R1 and R2. It writes its decision to disk: the transfer commits.",
                    "C1 收到了 R1 和 R2 的 Yes 票。它把决定写入磁盘：转账提交。",
                ),
                (
                    45,
                    "R1 and R2 hear Commit. The 30 have moved, and the accounts are free again.",
                    "R1 和 R2 收到 Commit。30 已转过去，账户也解锁了。",
                ),
                (
                    53,
                    "Both have confirmed it to C1. Only now may C1 forget the transfer.",
                    "双方都向 C1 确认了。C1 到这时才可以忘掉这笔转账。",
                ),
            ],
        ),
        ..plain()
    }
}

pub const NO: Entry = entry("commit.no", no)
    .about(Lesson {
        rule: Some("all"),
        property: Some(ATOMICITY),
        experiment: Some(Experiment {
            button: SWITCH_OFF,
            change: |scenario| set(scenario, "all", "some"),
            shows: Outcome::Breaks(ATOMICITY),
        }),
        chapter: "commit#one-no-is-enough",
    })
    .answered(
        "R1 said No, and C1 committed all the same. R2 has 150 that nobody paid.",
        "R1 投了 No 票，C1 仍然提交。R2 入账 150，却没有人付出。",
    );

fn no() -> Scenario {
    Scenario {
        base: Some("commit.no"),
        requests: requests(&[(5, C1, "t1a2b150")]),
        until: Time::from_ms(120),
        story: story(
            ("One votes no", "一个参与者投反对票"),
            (
                "R1 has too little money and votes No. So nobody may do anything.",
                "R1 余额不足，投了反对票。于是谁都不能执行。",
            ),
            ("What if one Yes were enough?", "如果一票 Yes 就够了呢？"),
            &[
                (
                    5,
                    "A client wants to move 150 from account 1a, at R1, to 2b, at R2. But 1a holds only 100.",
                    "客户端要从 R1 的账户 1a 转 150 到 R2 的账户 2b。但 1a 里只有 100。",
                ),
                (16, "R1 can't do it, and votes No.", "R1 做不到，投 No 票。"),
                (
                    20,
                    "R2 knows nothing of that. It could do its part, so it votes Yes.",
                    "R2 对此一无所知。它能完成自己的部分，所以投 Yes 票。",
                ),
                (
                    26,
                    "One No is enough. C1 decides to abort, and tells R2.",
                    "一票 No 就够了。C1 决定中止，并通知 R2。",
                ),
                (
                    41,
                    "R2 aborts, too. Nothing has changed anywhere.",
                    "R2 也中止了。哪里都没有任何变化。",
                ),
            ],
        ),
        ..plain()
    }
}

pub const SOME: Entry = entry("commit.some", some)
    .about(Lesson {
        rule: Some("all"),
        property: Some(ATOMICITY),
        experiment: Some(Experiment {
            button: SWITCH_ON,
            change: |scenario| set(scenario, "all", "every"),
            shows: Outcome::Succeeds,
        }),
        chapter: "commit#some-is-enough",
    })
    .answered(
        "This time one No was enough: C1 aborted, and no money came out of nothing.",
        "这次一票 No 就够了：C1 中止，没有凭空多出钱来。",
    );

fn some() -> Scenario {
    Scenario {
        base: Some("commit.some"),
        params: params(&[("all", "some")]),
        requests: requests(&[(5, C1, "t1a2b150")]),
        until: Time::from_ms(150),
        story: story(
            ("If one yes were enough", "如果一票赞成就够"),
            (
                "Here C1 commits although R1 said No. 150 appear out of nothing.",
                "这里 R1 反对，C1 仍然提交。凭空多出了 150。",
            ),
            ("What if every participant had to agree?", "如果每个参与者都必须同意呢？"),
            &[
                (
                    16,
                    "150 are to move from account 1a, at R1, to 2b, at R2. 1a holds only 100, so R1 votes No.",
                    "要从 R1 的账户 1a 转 150 到 R2 的账户 2b。1a 里只有 100，所以 R1 投 No 票。",
                ),
                (20, "R2 could add 150, and votes Yes.", "R2 可以入账 150，投 Yes 票。"),
                (
                    31,
                    "Here one Yes is enough: C1 decides to commit, and tells R2.",
                    "这里一票 Yes 就够了：C1 决定提交，并通知 R2。",
                ),
                (
                    45,
                    "R2 adds 150 that R1 has never paid. All accounts held 600 together, now it is 750.",
                    "R2 入账 150，而 R1 从未付出。所有账户原来共有 600，现在是 750。",
                ),
            ],
        ),
        ..plain()
    }
}
