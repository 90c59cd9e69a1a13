//! The scenarios of Paxos Commit: what it costs, and what that buys.

use splitbrain_base::lang::StaticText;
use splitbrain_scenario::gallery::build::{add_fault, crash, faults, requests, restart, story};
use splitbrain_scenario::gallery::{Entry, Experiment, Gallery, Lesson, Outcome, Topic};
use splitbrain_scenario::scenario::{Scenario, Story};
use splitbrain_sim::time::Time;

use crate::atomic_commit::paxos_commit::PaxosCommit;
use crate::atomic_commit::shared::{ATOMICITY, PROGRESS};
use crate::atomic_commit::two_phase::stories as two_phase;

impl Gallery for PaxosCommit {
    const ID: &'static str = "paxoscommit";
    const ENTRIES: &'static [&'static [Entry]] = &[ENTRIES];
    const TOPIC: Topic = Topic {
        question: StaticText::new("Commit without a single coordinator", "不依赖单个协调者的提交"),
        answer: StaticText::new(
            "Several acceptors remember the votes, so one crash stops nobody.",
            "多个接受者记住投票，一次崩溃不会让任何人停下。",
        ),
        names: &["Paxos 提交"],
        path: &["paxoscommit.clean", "paxoscommit.dead"],
    };

    fn plain() -> Scenario {
        plain()
    }
}

/// The easy ones come first.
const ENTRIES: &[Entry] = &[CLEAN, DEAD];

/// The coordinator comes first, then R1, R2, R3, then the acceptors A2 and A3.
const C1: u16 = two_phase::C1;
const A2: u16 = 4;
const A3: u16 = 5;

/// A coordinator, three participants, two acceptors more, a client that moves 30 from R1 to R2.
pub fn plain() -> Scenario {
    Scenario { protocol: "paxoscommit", story: Story::default(), ..two_phase::plain() }
}

const CLEAN: Entry = Entry::story("paxoscommit.clean", "paxoscommit", clean)
    .about(Lesson {
        rule: Some("choose"),
        property: Some(ATOMICITY),
        experiment: Some(Experiment {
            button: StaticText::new("Crash A3 and play", "让 A3 崩溃再播放"),
            change: |scenario| add_fault(scenario, 10, crash(A3)),
            shows: Outcome::Succeeds,
        }),
        chapter: "paxos#paxos-commit",
    })
    .answered(
        "C1 and A2 are still a majority, so nobody had to wait for A3.",
        "C1 和 A2 仍是多数派，所以不用等 A3。",
    );

fn clean() -> Scenario {
    Scenario {
        base: Some("paxoscommit.clean"),
        requests: requests(&[(5, C1, "t1a2b3a20")]),
        until: Time::from_ms(80),
        story: story(
            ("Paxos Commit without faults", "无故障时的 Paxos Commit"),
            (
                "The votes go to three nodes instead of one. Two of them are enough.",
                "投票交给三个节点保存，而不只是一个。其中两个就够了。",
            ),
            ("What if A3 were down?", "如果 A3 宕机呢？"),
            &[
                (
                    20,
                    "R1, R2 and R3 are ready to do their part of a transfer. They tell C1, and A2 as well.",
                    "R1、R2、R3 都准备好执行自己那部分转账。它们告诉 C1，也告诉 A2。",
                ),
                (
                    33,
                    "A2 has all three votes, and keeps them on disk. It confirms that to C1.",
                    "A2 收齐了三票，存到磁盘上，并向 C1 确认。",
                ),
                (
                    47,
                    "C1 and A2 are a majority of C1, A2 and A3. So nothing can get lost, and C1 commits.",
                    "在 C1、A2、A3 中，C1 和 A2 是多数派。投票不会再丢失，C1 决定提交。",
                ),
                (
                    61,
                    "R1, R2 and R3 have committed. It took one message longer than two-phase commit.",
                    "R1、R2、R3 都已提交。比两阶段提交多等了一条消息。",
                ),
            ],
        ),
        ..plain()
    }
}

const DEAD: Entry = Entry::story("paxoscommit.dead", "paxoscommit", dead).about(Lesson {
    rule: Some("adopt"),
    property: Some(PROGRESS),
    experiment: Some(Experiment {
        button: StaticText::new("Crash A2, too, and play", "让 A2 也崩溃再播放"),
        change: |scenario| scenario.faults = faults(&[(36, crash(C1)), (150, crash(A2))]),
        shows: Outcome::Stalls,
    }),
    chapter: "paxos#paxos-commit",
})
.answered(
    "Only A3 is left, and one of three is no majority. R1, R2 and R3 wait until another is back.",
    "只剩 A3，三个中的一个不是多数派。R1、R2、R3 要等到又有一个恢复。",
);

fn dead() -> Scenario {
    Scenario {
        base: Some("paxoscommit.dead"),
        requests: requests(&[(5, C1, "t1a2b3a20")]),
        faults: faults(&[(36, crash(C1)), (400, restart(C1))]),
        until: Time::from_ms(460),
        story: story(
            ("Paxos Commit: the coordinator dies", "协调者宕机时的 Paxos Commit"),
            (
                "C1 crashes before it can tell the outcome. A2 knows the votes, and finishes.",
                "C1 还没公布结果就崩溃。A2 保存着投票，由它完成。",
            ),
            ("What if A2 crashed as well?", "如果 A2 也崩溃呢？"),
            &[
                (
                    36,
                    "C1 and A2 both have the votes of R1, R2 and R3 on disk. C1 crashes before it tells anybody.",
                    "C1 和 A2 的磁盘上都有 R1、R2、R3 的投票。C1 还没通知任何人就崩溃了。",
                ),
                (
                    151,
                    "R1, R2 and R3 hear nothing. They don't only ask C1, but also A2 and A3.",
                    "R1、R2、R3 没有消息。它们不只询问 C1，也询问 A2 和 A3。",
                ),
                (
                    197,
                    "A2 takes over. It opens a new round, and asks A3 to follow it.",
                    "A2 接手。它开始新的一轮，请 A3 跟随。",
                ),
                (
                    221,
                    "A2 and A3 are a majority. A2 still has the votes, all yes, so it must propose to commit.",
                    "A2 和 A3 是多数派。A2 还保存着投票，全是赞成，所以它只能提议提交。",
                ),
                (
                    258,
                    "R1, R2 and R3 have committed, while C1 is still down.",
                    "R1、R2、R3 都已提交，而 C1 还没有恢复。",
                ),
            ],
        ),
        ..plain()
    }
}
