//! Questions that Raft's author put to students (Ongaro's dissertation, appendix A), as challenges
//! whose answers the explorer finds.

use splitbrain_scenario::challenge::Challenge;
use splitbrain_scenario::gallery::build::{faults, requests, story};
use splitbrain_scenario::gallery::{Entry, Lesson};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::fault::Fault;
use splitbrain_sim::params::Params;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;
use splitbrain_sim::world::action::FaultBudget;

use crate::raft::stories::{params, plain};
use crate::raft::{COMPLETENESS, HONEST, LOG_MATCHING, ONE_LEADER, STATE_MACHINES};

/// One client comes first, then the servers.
const C1: u16 = 0;
const S1: u16 = 1;
const S2: u16 = 2;
const S3: u16 = 3;

const ONE_RESTART: FaultBudget = FaultBudget { crashes: 1, restarts: 1, ..FaultBudget::NO_FAULTS };
const ONE_DISK: FaultBudget = FaultBudget { lost_disks: 1, ..ONE_RESTART };
const CHAPTER: &str = "raft#the-authors-quiz";

pub const ENTRIES: &[Entry] = &[
    Entry::challenge(
        "raft.votes",
        "raft",
        forgotten_vote,
        Challenge { property: ONE_LEADER, bounds: ONE_RESTART, timers: 0 },
    )
    .about(Lesson {
        rule: Some("vote"),
        property: Some(ONE_LEADER),
        experiment: None,
        chapter: CHAPTER,
    }),
    Entry::challenge(
        "raft.disks",
        "raft",
        lost_log,
        Challenge { property: COMPLETENESS, bounds: ONE_DISK, timers: 0 },
    )
    .about(Lesson {
        rule: Some("store"),
        property: Some(COMPLETENESS),
        experiment: None,
        chapter: CHAPTER,
    }),
    Entry::challenge(
        "raft.safe",
        "raft",
        counted_copies,
        Challenge { property: HONEST, bounds: FaultBudget::NO_FAULTS, timers: 0 },
    )
    .about(Lesson {
        rule: Some("commit"),
        property: Some(HONEST),
        experiment: None,
        chapter: CHAPTER,
    }),
    Entry::challenge(
        "raft.late",
        "raft",
        late_commitment,
        Challenge { property: STATE_MACHINES, bounds: FaultBudget::NO_FAULTS, timers: 0 },
    )
    .about(Lesson {
        rule: Some("acks"),
        property: Some(STATE_MACHINES),
        experiment: None,
        chapter: CHAPTER,
    }),
    Entry::challenge(
        "raft.terms",
        "raft",
        impossible_log,
        Challenge { property: LOG_MATCHING, bounds: FaultBudget::NO_FAULTS, timers: 0 },
    )
    .about(Lesson {
        rule: Some("match"),
        property: Some(LOG_MATCHING),
        experiment: None,
        chapter: CHAPTER,
    }),
];

/// Elections as the paper first has them. What came later only makes the ways longer.
fn plainly(more: &[(&str, &str)]) -> Params {
    let elections = [("clients", "1"), ("prevote", "off"), ("sticky", "off"), ("quorum", "off")];
    params(&[&elections[..], more].concat())
}

fn forgotten_vote() -> Scenario {
    Scenario {
        base: Some("raft.votes"),
        params: plainly(&[("vote", "forget")]),
        requests: requests(&[(5, S1, "timeout"), (90, S2, "timeout")]),
        until: Time::from_ms(220),
        story: story(
            ("Get two leaders in one term", "让一个任期有两个领导者"),
            (
                "One crash and one restart. Here a server’s vote is not on its disk. May it come back? Show what happens.",
                "一次崩溃，一次重启。这里服务器的选票不写入磁盘。它还能回来吗？请展示后果。",
            ),
            (
                "Who votes twice in a term? S2 has to run before it hears of S1, so that both want the same term.",
                "谁会在同一任期投两次票？S2 要在听说 S1 之前竞选，这样两者争夺的是同一任期。",
            ),
            &[
                (
                    16,
                    "S3 votes for S1 in term 1, and would not know it any more after a restart.",
                    "S3 在任期 1 投票给 S1；重启之后它就不记得了。",
                ),
                (
                    114,
                    "S2 leads term 2, the next one. That is allowed. Now let both lead the same term.",
                    "S2 领导下一个任期 2，这是允许的。现在让两者领导同一任期。",
                ),
            ],
        ),
        ..plain()
    }
}

fn lost_log() -> Scenario {
    Scenario {
        base: Some("raft.disks"),
        params: plainly(&[]),
        requests: requests(&[(5, S1, "timeout"), (90, S3, "timeout")]),
        until: Time::from_ms(220),
        story: story(
            ("Elect a leader that lacks something", "选出缺少条目的领导者"),
            (
                "All rules hold. But one server may crash and come back with an empty disk. Lose what was committed.",
                "所有规则都有效。但一个服务器可以崩溃，再带着空磁盘回来。请让已提交的条目丢失。",
            ),
            (
                "Two of three servers have the entry. Keep it from the third, and let that one win.",
                "三个服务器中有两个拥有该条目。别让第三个得到它，再让第三个获胜。",
            ),
            &[
                (
                    38,
                    "S1 and S3 have entry 1, a majority. It is committed.",
                    "S1 和 S3 有条目 1，构成多数派。它已提交。",
                ),
                (
                    114,
                    "S3 leads term 2, and has the entry. Now get somebody elected who lacks it.",
                    "S3 领导任期 2，并且有该条目。现在让缺少它的服务器当选。",
                ),
            ],
        ),
        ..plain()
    }
}

fn counted_copies() -> Scenario {
    // Here are two clients, so that one of them begins with S2.
    let [c2, s1, s2] = [1, 2, 3];
    Scenario {
        base: Some("raft.safe"),
        params: plainly(&[
            ("clients", "2"),
            ("n", "5"),
            ("noop", "off"),
            ("logs", "quiz"),
            ("commit", "counted"),
        ]),
        requests: requests(&[(5, s2, "timeout"), (9, s1, "timeout"), (25, c2, "wx1")]),
        until: Time::from_ms(200),
        story: story(
            ("Which entries are safe?", "哪些条目是安全的？"),
            (
                "Three of five servers have the entries 1 to 5. Here a leader executes whatever a majority has. Make it execute what can still be replaced.",
                "五个服务器中有三个拥有条目 1 到 5。这里，凡是多数派拥有的条目，领导者都会执行。请让它执行仍可能被替换的条目。",
            ),
            (
                "What if S1 wins, and nobody writes? You may delay messages and requests as you like.",
                "如果 S1 当选，而没有人写入呢？消息和请求可以任意延迟。",
            ),
            &[
                (
                    19,
                    "S3 and S5 have the entries 1 to 5, as S1 has. They vote for S2 all the same: its last entry is newer.",
                    "S3 和 S5 与 S1 一样，拥有条目 1 到 5。它们仍然投票给 S2：它的最后一个条目更新。",
                ),
                (
                    87,
                    "S2 leads, and the entries 3 to 5 are gone, although a majority had them. Only 1 and 2 were safe.",
                    "S2 当选后，条目 3 到 5 消失了，尽管多数派曾拥有它们。只有 1 和 2 是安全的。",
                ),
                (
                    103,
                    "x = 1 is an entry of the leader’s own term. It makes all before it safe. Now let somebody execute too early.",
                    "x = 1 属于领导者自己的任期，它让之前的条目都安全了。现在让某个服务器过早执行。",
                ),
            ],
        ),
        ..plain()
    }
}

fn late_commitment() -> Scenario {
    let slow = |from, to| Fault::SlowLink { from: NodeId(from), to: NodeId(to), extra_us: 60_000 };
    Scenario {
        base: Some("raft.late"),
        params: plainly(&[("acks", "any")]),
        requests: requests(&[(5, S1, "timeout"), (40, C1, "wx1"), (70, S2, "timeout")]),
        faults: faults(&[(41, slow(S1, S3)), (41, slow(S2, S1))]),
        until: Time::from_ms(200),
        story: story(
            ("A leader that was replaced commits", "已被取代的领导者提交了条目"),
            (
                "S2 leads the next term, and S1 does not know it. May S1 still commit? Here everybody takes its entries, even then. Do harm by that.",
                "S2 已领导下一个任期，S1 并不知道。S1 还能提交吗？这里，即使如此，大家仍接受它的条目。请由此造成损害。",
            ),
            (
                "S1 needs one more copy of its entry. Who votes for S2, and does not have it yet?",
                "S1 还差一份副本。谁投票给 S2，却还没有该条目？",
            ),
            &[
                (
                    59,
                    "S1 leads term 1. S2 has x = 1, too, but its answer is slow.",
                    "S1 领导任期 1。S2 也有了 x = 1，但它的答复很慢。",
                ),
                (
                    94,
                    "S3 has elected S2 for term 2. Nobody has told S1.",
                    "S3 选出 S2 领导任期 2。没有人告诉 S1。",
                ),
                (
                    130,
                    "S1 hears that S2 has x = 1, and commits it. Rightly: S2 had it when it was elected.",
                    "S1 得知 S2 有 x = 1，便提交了它。这没有错：S2 当选时就有它。",
                ),
                (
                    140,
                    "C1 is told so, and x = 1 stays. Now let S1 commit something that S2 lacks.",
                    "C1 得到了答复，x = 1 也保留下来。现在让 S1 提交 S2 没有的条目。",
                ),
            ],
        ),
        ..plain()
    }
}

fn impossible_log() -> Scenario {
    Scenario {
        base: Some("raft.terms"),
        params: plainly(&[("match", "off")]),
        requests: requests(&[(5, S1, "timeout"), (90, S3, "timeout"), (150, C1, "wx1")]),
        until: Time::from_ms(240),
        story: story(
            ("Make a log that no leader wrote", "造出一份没有领导者写过的日志"),
            (
                "Every log is the beginning of some leader’s log, so its terms never fall. Here followers don’t check the entry before. Mix two logs.",
                "每份日志都是某个领导者日志的开头，所以任期不会下降。这里跟随者不检查前一个条目。请把两份日志混在一起。",
            ),
            (
                "Keep the first leader’s entry from the others. What if that server then gets only the next leader’s second entry?",
                "别让其他服务器得到第一个领导者的条目。如果这个旧领导者随后只收到下一个领导者的第二个条目呢？",
            ),
            &[
                (
                    51,
                    "S1 leads term 1. Every server has its entry at index 1.",
                    "S1 领导任期 1。每个服务器的索引 1 都是它的条目。",
                ),
                (
                    205,
                    "S3 leads term 2, and all logs are equal. Now let two of them end alike and begin differently.",
                    "S3 领导任期 2，所有日志都相同。现在让其中两份结尾相同而开头不同。",
                ),
            ],
        ),
        ..plain()
    }
}
