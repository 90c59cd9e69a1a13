//! The scenarios of three-phase commit: what it is for, and what it relies on.

pub mod challenges;

use splitbrain_base::lang::StaticText;
use splitbrain_scenario::gallery::build::{
    add_fault, crash, faults, message, partition, requests, restart, set, story,
};
use splitbrain_scenario::gallery::{Entry, Experiment, Gallery, Lesson, Outcome, Topic};
use splitbrain_scenario::scenario::{Scenario, Story};
use splitbrain_sim::fault::Fault;
use splitbrain_sim::protocol::Configured;
use splitbrain_sim::time::Time;

use crate::atomic_commit::shared::ATOMICITY;
use crate::atomic_commit::three_phase::ThreePhase;
use crate::atomic_commit::two_phase::stories as two_phase;

impl Gallery for ThreePhase {
    const ID: &'static str = "threephase";
    const ENTRIES: &'static [&'static [Entry]] = &[ENTRIES, challenges::ENTRIES];
    const TOPIC: Topic = Topic {
        question: StaticText::new("Commit without waiting", "不必等待的提交"),
        answer: StaticText::new(
            "A third phase lets the others go on when the coordinator crashes.",
            "多一个阶段，协调者崩溃后其他节点也能继续。",
        ),
        names: &["3PC"],
        path: &["threephase.clean", "threephase.survives", "threephase.partition"],
    };

    fn plain() -> Scenario {
        plain()
    }
}

/// The easy ones come first.
const ENTRIES: &[Entry] = &[CLEAN, SURVIVES, PARTITION];

const fn entry(id: &'static str, make: fn() -> Scenario) -> Entry {
    Entry::story(id, "threephase", make)
}

/// The coordinator comes first, then R1, R2, R3.
const C1: u16 = two_phase::C1;

/// A coordinator, three participants, a client that moves 30 from R1 to R2.
pub fn plain() -> Scenario {
    Scenario { protocol: "threephase", story: Story::default(), ..two_phase::plain() }
}

const CLEAN: Entry = entry("threephase.clean", clean)
    .about(Lesson {
        rule: Some("pre"),
        property: Some(ATOMICITY),
        experiment: Some(Experiment {
            button: StaticText::new("Crash C1 and play", "让 C1 崩溃再播放"),
            change: |scenario| {
                add_fault(scenario, 50, crash(C1));
                // The others wait for C1 until 155 ms.
                scenario.until = Time::from_ms(300);
            },
            shows: Outcome::Succeeds,
        }),
        chapter: "commit#three-phases",
    })
    .answered(
        "R1 took over from C1 and committed, and so did R2. Both knew that all had said Yes.",
        "R1 接替 C1 并提交，R2 也提交了。双方都知道全员 Yes。",
    );

fn clean() -> Scenario {
    Scenario {
        base: Some("threephase.clean"),
        until: Time::from_ms(100),
        story: story(
            ("Three phases without faults", "无故障时的三阶段提交"),
            (
                "Before anybody commits, everybody hears that all have voted yes.",
                "在任何人提交之前，大家都先得知全员赞成。",
            ),
            ("What if C1 crashed before it decides?", "如果 C1 在决定之前崩溃呢？"),
            &[
                (
                    20,
                    "30 are to move from R1 to R2. Both lock their accounts and vote Yes.",
                    "要从 R1 转 30 到 R2。双方锁住账户，投 Yes 票。",
                ),
                (
                    31,
                    "C1 has both votes. It doesn't commit yet: first it tells R1 and R2 that all said Yes.",
                    "C1 收到了两票。它还不提交，而是先告诉 R1 和 R2：全员 Yes。",
                ),
                (
                    45,
                    "R1 and R2 know it now, and write it to disk. They could go on without C1.",
                    "R1 和 R2 得知后写入磁盘。没有 C1，它们也能继续。",
                ),
                (
                    54,
                    "Only now C1 decides to commit, and tells R1 and R2.",
                    "C1 这时才决定提交，并通知 R1 和 R2。",
                ),
                (
                    65,
                    "R1 and R2 commit. It took one phase more, which pays off when C1 crashes.",
                    "R1 和 R2 提交。多用了一个阶段，等到 C1 崩溃时就值得了。",
                ),
            ],
        ),
        ..plain()
    }
}

const SURVIVES: Entry = entry("threephase.survives", survives).about(Lesson {
    rule: Some("pre"),
    property: Some(ATOMICITY),
    experiment: Some(Experiment {
        button: StaticText::new("Skip it, crash R1, and play", "跳过它，让 R1 崩溃再播放"),
        change: |scenario| {
            set(scenario, ThreePhase::PARAMS, "pre", "skip");
            add_fault(scenario, 60, crash(1));
            scenario.until = Time::from_ms(420);
        },
        shows: Outcome::Breaks(ATOMICITY),
    }),
    chapter: "commit#three-phases",
})
.answered(
    "R1 had committed before it crashed. R2 could not know that, and aborted. The extra phase is there for this.",
    "R1 崩溃之前已经提交。R2 无从得知，于是中止。多出的那个阶段就是为此而设。",
);

fn survives() -> Scenario {
    Scenario {
        base: Some("threephase.survives"),
        requests: requests(&[(5, C1, "t1a2b3a20")]),
        faults: faults(&[
            (40, Fault::Drop { message: message(C1, 2, 2) }),
            (40, Fault::Drop { message: message(C1, 3, 2) }),
            (40, crash(C1)),
            (300, restart(C1)),
        ]),
        until: Time::from_ms(340),
        story: story(
            ("3PC: the others go on without the coordinator", "3PC：没有协调者也能继续"),
            (
                "C1 crashes while it tells that all have voted yes. R1 takes over.",
                "C1 正在通知全员赞成时崩溃。R1 接手。",
            ),
            (
                "What if C1 skipped Precommit, and R1 crashed as well?",
                "如果 C1 跳过 Precommit，R1 也崩溃呢？",
            ),
            &[
                (
                    35,
                    "R1, R2 and R3 have voted Yes. C1 sends Precommit, which says so to everybody.",
                    "R1、R2、R3 都投了 Yes 票。C1 发送 Precommit，把这一点告诉大家。",
                ),
                (
                    40,
                    "C1 crashes. Its Precommit will reach R1, but not R2 and R3.",
                    "C1 崩溃。它的 Precommit 会到达 R1，但到不了 R2 和 R3。",
                ),
                (
                    158,
                    "R1 has heard nothing for so long that C1 must be down. It takes over, and sends Precommit itself.",
                    "R1 这么久没有消息，C1 一定崩溃了。它接手，自己发送 Precommit。",
                ),
                (
                    184,
                    "R2 and R3 know it now, too. So R1 can decide to commit.",
                    "R2 和 R3 现在也知道了。于是 R1 可以决定提交。",
                ),
                (
                    198,
                    "R2 and R3 commit. All accounts are unlocked, and C1 is still down.",
                    "R2 和 R3 提交。账户都解锁了，而 C1 还没有恢复。",
                ),
                (
                    321,
                    "C1 is back. It does not decide by itself any more: it asks, and commits as well.",
                    "C1 恢复了。它不再自己决定，而是先询问，然后也提交。",
                ),
            ],
        ),
        ..plain()
    }
}

const PARTITION: Entry = entry("threephase.partition", split)
    .about(Lesson {
        rule: None,
        property: Some(ATOMICITY),
        experiment: Some(Experiment {
            button: StaticText::new("Heal it sooner and play", "早些恢复再播放"),
            change: |scenario| add_fault(scenario, 80, Fault::HealCuts),
            shows: Outcome::Succeeds,
        }),
        chapter: "commit#what-it-relies-on",
    })
    .answered(
        "The network healed before anybody lost patience, so R1, R2 and R3 have all committed.",
        "网络在谁失去耐心之前就恢复了，所以 R1、R2、R3 都提交了。",
    );

fn split() -> Scenario {
    Scenario {
        base: Some("threephase.partition"),
        requests: requests(&[(5, C1, "t1a2b3a20")]),
        faults: faults(&[(40, partition(&[C1, 1]))]),
        until: Time::from_ms(380),
        story: story(
            ("3PC: a split network breaks it", "3PC：网络分区会让它出错"),
            (
                "Nobody crashes, but each side takes the other for dead, and they decide differently.",
                "没有节点崩溃，但两边都以为对方宕机，作出了不同的决定。",
            ),
            ("What if the network healed sooner?", "如果网络早些恢复呢？"),
            &[
                (
                    40,
                    "R1, R2 and R3 have voted Yes. The network splits: C1 and R1 on one side, R2 and R3 on the other.",
                    "R1、R2、R3 都投了 Yes 票。网络分区：一边是 C1 和 R1，另一边是 R2 和 R3。",
                ),
                (
                    96,
                    "C1 hears nothing from R2 and R3, so it takes them for dead. It decides to commit.",
                    "C1 没有 R2 和 R3 的消息，就以为它们已宕机。它决定提交。",
                ),
                (
                    106,
                    "R1 hears of it and commits. R2 and R3 don't hear of it.",
                    "R1 得知后提交。R2 和 R3 没有得到消息。",
                ),
                (
                    280,
                    "On the other side, R2 and R3 take C1 and R1 for dead. R2 takes over.",
                    "在另一边，R2 和 R3 以为 C1 和 R1 已宕机。R2 接手。",
                ),
                (
                    341,
                    "R2 knows of nobody who could have committed, so it aborts. But R1 has committed.",
                    "R2 认为不可能有谁提交过，于是中止。可是 R1 已经提交。",
                ),
            ],
        ),
        ..plain()
    }
}
