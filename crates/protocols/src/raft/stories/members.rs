//! How leadership is handed over, and how members change.

use splitbrain_base::lang::StaticText;
use splitbrain_scenario::gallery::build::{
    SWITCH_ON, add_fault, crash, faults, partition, requests, restart, story,
};
use splitbrain_scenario::gallery::{Entry, Experiment, Lesson, Outcome};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::fault::Fault;
use splitbrain_sim::time::Time;

use crate::raft::COMPLETENESS;
use crate::raft::stories::{C1, C2, S1, S2, S3, S4, S5, entry, params, plain, set};
use crate::register_clients::PROGRESS;

pub const HANDOVER: Entry = entry("raft.handover", hand_over)
    .about(Lesson {
        rule: Some("transfer"),
        property: Some(PROGRESS),
        experiment: Some(Experiment {
            button: StaticText::new("Crash S1 instead and play", "改让 S1 崩溃再播放"),
            change: |scenario| {
                scenario.requests.retain(|request| request.word.as_str() != "leads3");
                add_fault(scenario, 130, crash(S1));
                scenario.until = Time::from_ms(900);
            },
            shows: Outcome::Succeeds,
        }),
        chapter: "raft#a-leader-hands-over",
    })
    .answered(
        "A new leader comes only after an election time-out. Until then C1 and C2 wait.",
        "要等选举超时之后才有新的领导者。在那之前，C1 和 C2 只能等待。",
    );

fn hand_over() -> Scenario {
    Scenario {
        base: Some("raft.handover"),
        requests: requests(&[
            (5, S1, "timeout"),
            (60, C1, "wx1"),
            (130, S1, "leads3"),
            (135, C1, "wx2"),
            (260, C2, "rx"),
        ]),
        until: Time::from_ms(420),
        story: story(
            ("A leader hands over", "领导者移交领导权"),
            (
                "A leader that is to be restarted need not crash first. It tells another server to run.",
                "需要重启的领导者不必先崩溃。它让另一个服务器去竞选。",
            ),
            ("What if S1 simply crashed?", "如果 S1 直接崩溃呢？"),
            &[
                (
                    130,
                    "S1 leads, and its machine needs a restart. Somebody asks it to let S3 lead.",
                    "S1 是领导者，而它的机器需要重启。有人请它让 S3 来领导。",
                ),
                (
                    140,
                    "S3 has all that S1 has, so it can win. It runs at once.",
                    "S1 有的 S3 都有，所以 S3 能获胜。它立即竞选。",
                ),
                (
                    149,
                    "S1 has led until now, and votes for S3 all the same: it wanted this itself.",
                    "S1 刚才还是领导者，却投票给 S3：这是它自己的意思。",
                ),
                (
                    161,
                    "S3 leads term 2, some 30 ms later. Nobody had to wait for a time-out.",
                    "约 30 毫秒之后，S3 领导任期 2。没有人需要等待超时。",
                ),
                (
                    309,
                    "C1 had asked S1 at that very moment, and has tried again. Now x = 2 is written.",
                    "C1 正好在那一刻询问了 S1，后来又试了一次。现在 x = 2 已写入。",
                ),
            ],
        ),
        ..plain()
    }
}

pub const REPLACE: Entry = entry("raft.replace", replace_a_server).about(Lesson {
    rule: Some("catchup"),
    property: Some(PROGRESS),
    experiment: Some(Experiment {
        button: StaticText::new("Let it count at once and play", "让它立即计票再播放"),
        change: |scenario| {
            set(scenario, "catchup", "off");
            scenario.faults.retain(|timed| timed.fault != restart(S4));
        },
        shows: Outcome::Stalls,
    }),
    chapter: "raft#members-change",
})
.answered(
    "S1 and S2 are two of four members, and three are needed. Nobody can lead, and the clients wait.",
    "四个成员中只剩 S1 和 S2，而需要三个。没有谁能领导，客户端只能等待。",
);

fn replace_a_server() -> Scenario {
    Scenario {
        base: Some("raft.replace"),
        params: params(&[("n", "4"), ("members", "3")]),
        requests: requests(&[
            (5, S1, "timeout"),
            (60, C1, "wx1"),
            (130, S1, "adds4"),
            (160, C1, "wx2"),
            (360, S1, "removes3"),
            (440, C2, "rx"),
        ]),
        faults: faults(&[(20, crash(S4)), (110, crash(S3)), (240, restart(S4))]),
        until: Time::from_ms(560),
        story: story(
            ("A broken server is replaced", "替换坏掉的服务器"),
            (
                "Who decides stands in the log, too. The last entry of this kind counts, even before it is committed.",
                "由谁决定，也写在日志里。以最后一个这类条目为准，即使它还没有提交。",
            ),
            (
                "What if S4 counted at once, and never came up?",
                "如果 S4 立即计票，却一直没有启动呢？",
            ),
            &[
                (
                    110,
                    "S1, S2 and S3 are the members. S3 crashes for good.",
                    "成员是 S1、S2、S3。S3 彻底坏了。",
                ),
                (
                    130,
                    "S4 shall take its place. It gets the log first, and does not count yet.",
                    "S4 将接替它。它先得到日志，还不计票。",
                ),
                (
                    208,
                    "S4 is not even up. That does no harm: S1 and S2 are a majority, and x = 2 is written.",
                    "S4 甚至还没有启动。这没有妨碍：S1 和 S2 构成多数派，x = 2 已写入。",
                ),
                (
                    288,
                    "S4 has the whole log now. From here on it counts: three of four are needed.",
                    "S4 现在有了完整的日志。从这里起它参与计票：四个中需要三个。",
                ),
                (
                    360,
                    "S3 is removed. Two of three are enough again.",
                    "S3 被移除。三个中有两个就又够了。",
                ),
                (
                    507,
                    "C2 finds x = 2. From now on S1, S2 or S4 may fail.",
                    "C2 读到 x = 2。从现在起，S1、S2、S4 中可以有一个出故障。",
                ),
            ],
        ),
        ..plain()
    }
}

pub const REMOVALS: Entry = entry("raft.removals", two_removals)
    .about(Lesson {
        rule: Some("change"),
        property: Some(COMPLETENESS),
        experiment: Some(Experiment {
            button: SWITCH_ON,
            change: |scenario| set(scenario, "change", "safe"),
            shows: Outcome::Succeeds,
        }),
        chapter: "raft#two-removals",
    })
    .answered(
        "Neither removal was carried out, and nothing is lost.",
        "两次移除都没有进行，什么也没有丢失。",
    );

const REMOVALS_NOTES: &[(u64, &str, &str)] = &[
    (
        70,
        "S1 leads, and is cut off with C1. Asked to remove S4, it goes by S1, S2 and S3.",
        "S1 是领导者，和 C1 一起被隔离了。它被要求移除 S4，于是它认定成员是 S1、S2、S3。",
    ),
    (
        265,
        "The others know nothing of this. S2, S3 and S4 elect S2 for term 2.",
        "其他服务器对此一无所知。S2、S3、S4 选出 S2 领导任期 2。",
    ),
    (
        294,
        "S2 is asked to remove S3. Of S1, S2 and S4 two have that entry, so it is committed.",
        "S2 被要求移除 S3。S1、S2、S4 中有两个拥有该条目，所以它已提交。",
    ),
    (
        371,
        "C2 is told that x = 2 is written. S2 and S4 have it.",
        "C2 被告知 x = 2 已写入。S2 和 S4 有它。",
    ),
    (
        577,
        "S1 reaches S3 again. Of S1, S2 and S3 that is a majority, so S1 leads term 3, without x = 2.",
        "S1 又能联系到 S3。在 S1、S2、S3 中这是多数，所以 S1 领导任期 3，却没有 x = 2。",
    ),
    (
        650,
        "C1 is told that x = 1 is written, at the index where S2 has x = 2.",
        "C1 被告知 x = 1 已写入，而 S2 在同一索引处是 x = 2。",
    ),
    (
        788,
        "The network has healed, and S2 removes x = 2. It was committed, and is lost.",
        "网络恢复了，S2 删除了 x = 2。它已经提交过，却丢失了。",
    ),
];

fn two_removals() -> Scenario {
    Scenario {
        base: Some("raft.removals"),
        params: params(&[("n", "4"), ("noop", "off"), ("change", "2015")]),
        requests: requests(&[
            (5, S1, "timeout"),
            (70, S1, "removes4"),
            (230, S2, "timeout"),
            (280, S2, "removes3"),
            (330, C2, "wx2"),
            (460, S1, "timeout"),
            (530, S1, "timeout"),
            (600, C1, "wx1"),
            (900, C2, "rx"),
        ]),
        faults: faults(&[
            (60, partition(&[C1, S1])),
            (300, Fault::HealCuts),
            (301, partition(&[C1, S1, S3])),
            (700, Fault::HealCuts),
        ]),
        until: Time::from_ms(1_200),
        story: story(
            ("Two removals, and two majorities", "两次移除，两个多数派"),
            (
                "Raft’s rules for changing members had a gap until July 2015. Libraries mended it one by one: Copycat in issue 23.",
                "Raft 的成员变更规则在 2015 年 7 月之前有一个漏洞。各个库陆续修补：Copycat 在 issue 23 中。",
            ),
            (
                "What if a leader first had to commit an entry of its own term?",
                "如果领导者必须先提交一个本任期的条目呢？",
            ),
            REMOVALS_NOTES,
        ),
        ..plain()
    }
}

pub const JOINT: Entry = entry("raft.joint", three_for_three).about(Lesson {
    rule: Some("joint"),
    property: Some(COMPLETENESS),
    experiment: Some(Experiment {
        button: StaticText::new(
            "Crash S5 and S6 at the start and play",
            "让 S5 和 S6 一开始就崩溃再播放",
        ),
        change: |scenario| {
            add_fault(scenario, 1, crash(S5));
            add_fault(scenario, 1, crash(S5 + 1));
        },
        shows: Outcome::Succeeds,
    }),
    chapter: "raft#several-servers-at-once",
})
.answered(
    "S5 and S6 never get the log, so the change does not begin. S1, S2 and S3 go on as members.",
    "S5 和 S6 得不到日志，所以变更没有开始。S1、S2、S3 继续担任成员。",
);

fn three_for_three() -> Scenario {
    Scenario {
        base: Some("raft.joint"),
        params: params(&[("n", "6"), ("members", "3")]),
        requests: requests(&[
            (5, S1, "timeout"),
            (60, C1, "wx1"),
            (130, S1, "set456"),
            (380, S4, "timeout"),
            (440, C1, "wx2"),
        ]),
        until: Time::from_ms(560),
        story: story(
            ("Three servers make way for three others", "三个服务器让位给另外三个"),
            (
                "Old and new members must never decide apart. So for a while both groups have to agree.",
                "新旧成员绝不能各自做决定。所以有一段时间，两组都必须同意。",
            ),
            ("What if S5 and S6 were down?", "如果 S5 和 S6 停机呢？"),
            &[
                (
                    130,
                    "S1, S2 and S3 are the members. S4, S5 and S6 shall replace them, all at once.",
                    "成员是 S1、S2、S3。S4、S5、S6 将一次全部替换它们。",
                ),
                (
                    178,
                    "The new servers have the log. Now each decision needs two of the old servers, and two of the new ones.",
                    "新服务器有了日志。现在每个决定都需要两个旧服务器和两个新服务器同意。",
                ),
                (
                    201,
                    "Both groups have agreed. The next entry leaves the decisions to S4, S5 and S6.",
                    "两组都同意了。下一个条目把决定权交给 S4、S5、S6。",
                ),
                (
                    224,
                    "S1 has led until that was committed. It is no member any more, and steps down.",
                    "S1 一直领导到该条目提交。它已不是成员，于是退位。",
                ),
                (
                    420,
                    "S4 leads term 2. The old servers can be switched off.",
                    "S4 领导任期 2。旧服务器可以关掉了。",
                ),
            ],
        ),
        ..plain()
    }
}
