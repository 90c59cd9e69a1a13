//! The ring's scenarios in which nodes or the network fail.

use splitbrain_base::lang::StaticText;
use splitbrain_scenario::gallery::build::{
    crash as down, faults, partition, requests, restart, story,
};
use splitbrain_scenario::gallery::{Entry, Experiment, Lesson, Outcome};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::fault::Fault;
use splitbrain_sim::time::Time;

use crate::hash_ring::observer::{CONVERGENCE, DURABILITY};
use crate::hash_ring::stories::{A, B, C, D, E, entry, params, plain, set};

pub const CRASH: Entry = entry("ring.crash", crash)
    .about(Lesson {
        rule: None,
        property: Some(DURABILITY),
        experiment: Some(Experiment {
            button: StaticText::new("Keep one copy and play", "只存一份再播放"),
            change: |scenario| {
                set(scenario, "r", "1");
                scenario.faults.retain(|timed| timed.fault != restart(B));
            },
            shows: Outcome::Stalls,
        }),
        chapter: "consistent-hashing#when-a-node-fails",
    })
    .answered(
        "B had the only copy of “key1”. Nobody can read it any more.",
        "“key1” 只有 B 那一份。现在谁也读不到了。",
    );

fn crash() -> Scenario {
    Scenario {
        base: Some("ring.crash"),
        params: params(&[("spare", "0")]),
        requests: requests(&[(1_100, A, "gkey1")]),
        faults: faults(&[(1_000, down(B)), (4_000, restart(B))]),
        until: Time::from_ms(5_200),
        story: story(
            ("A node crashes, and no key is lost", "节点崩溃，键不丢失"),
            (
                "Every key is on two nodes. When B crashes, the others make new copies.",
                "每个键都存在两个节点上。B 崩溃后，其他节点重新复制。",
            ),
            (
                "What if there were one copy only, and B never came back?",
                "如果只有一份，而 B 再也不恢复呢？",
            ),
            &[
                (
                    1_000,
                    "B crashes. Each of its keys is on another node, too, so none is lost.",
                    "B 崩溃。它的每个键在另一个节点上也有一份，所以都没有丢。",
                ),
                (
                    1_145,
                    "One client wants “key1”. B does not answer, so A has asked D, which has the other copy.",
                    "一个客户端要 “key1”。B 没有答复，A 就问了 D，那里有另一份。",
                ),
                (
                    2_527,
                    "B has been silent for long. A, C and D have copied its keys: there are two of each again.",
                    "B 已沉默很久。A、C、D 复制了它的键：每个键又有两份了。",
                ),
                (
                    4_151,
                    "B is back, and its disk still has its keys. It has its old places on the circle again.",
                    "B 恢复了，磁盘上的键还在。它又回到圆上原来的位置。",
                ),
                (
                    4_652,
                    "A, C and D have deleted the copies that nobody needs any more.",
                    "A、C、D 删掉了不再需要的那些副本。",
                ),
            ],
        ),
        ..plain()
    }
}

pub const RACKS: Entry = entry("ring.racks", racks).about(Lesson {
    rule: Some("apart"),
    property: Some(DURABILITY),
    experiment: Some(Experiment {
        button: StaticText::new("Forget the racks and play", "不管机架再播放"),
        change: |scenario| set(scenario, "apart", "nodes"),
        shows: Outcome::Stalls,
    }),
    chapter: "consistent-hashing#when-a-node-fails",
})
.answered(
    "Of some keys both copies were in the rack that failed. Nobody can read them until A or D is back.",
    "有些键的两个副本都在出故障的机架里。A 或 D 恢复之前，谁也读不到它们。",
);

fn racks() -> Scenario {
    let settings = [("n", "6"), ("spare", "0"), ("racks", "3"), ("apart", "racks")];
    Scenario {
        base: Some("ring.racks"),
        params: params(&settings),
        requests: requests(&[(1_050, B, "gkey1"), (1_060, C, "gkey2"), (1_070, E, "gkey3")]),
        faults: faults(&[(1_000, down(A)), (1_000, down(D))]),
        until: Time::from_ms(4_000),
        story: story(
            ("A whole rack fails", "整个机架故障"),
            (
                "A and D are in one rack and go down together. The other copy of each key is elsewhere.",
                "A 和 D 在同一个机架，一起宕机。每个键的另一份都在别处。",
            ),
            (
                "What if both copies of a key could be in one rack?",
                "如果一个键的两份可以在同一个机架呢？",
            ),
            &[
                (
                    1,
                    "Six nodes stand in three racks. The two copies of a key are never in the same rack.",
                    "六个节点分布在三个机架。一个键的两份从不在同一个机架。",
                ),
                (
                    1_000,
                    "The rack of A and D fails. Both are gone at once.",
                    "A 和 D 所在的机架故障。两个节点同时消失。",
                ),
                (
                    1_082,
                    "Clients still get “key1”, “key2” and “key3”. E and B have them.",
                    "客户端仍能读到 “key1”、“key2” 和 “key3”。E 和 B 有它们。",
                ),
                (
                    3_794,
                    "B, C, E and F have copied what A and D kept: there are two copies of each key again.",
                    "B、C、E、F 复制了 A 和 D 保存的键：每个键又有两份了。",
                ),
            ],
        ),
        ..plain()
    }
}

pub const VIEWS: Entry = entry("ring.views", views).about(Lesson {
    rule: None,
    property: Some(CONVERGENCE),
    experiment: Some(Experiment {
        button: StaticText::new("Heal it after a second and play", "一秒后恢复再播放"),
        change: |scenario| {
            scenario.faults = faults(&[(1_000, partition(&[A, B])), (2_000, Fault::HealCuts)]);
        },
        shows: Outcome::Succeeds,
    }),
    chapter: "fault-tolerance#distributed-systems",
});

fn views() -> Scenario {
    Scenario {
        base: Some("ring.views"),
        params: params(&[("spare", "0"), ("gossip", "1000")]),
        requests: requests(&[(5_000, A, "pblue"), (5_100, C, "pblue")]),
        faults: faults(&[(1_000, partition(&[A, B])), (6_500, Fault::HealCuts)]),
        until: Time::from_ms(12_000),
        story: story(
            ("A split network makes two rings", "网络分区产生两个环"),
            (
                "Each side takes the other for dead. Both store the same key, and one write gets lost.",
                "两边都以为对方宕机，都写了同一个键，结果丢了一次写入。",
            ),
            (
                "What if the network healed before anybody gives up?",
                "如果在有谁放弃之前网络就恢复呢？",
            ),
            &[
                (
                    1_000,
                    "The network splits: A and B on one side, C and D on the other.",
                    "网络分区：一边是 A 和 B，另一边是 C 和 D。",
                ),
                (
                    4_752,
                    "A and B have given up on C and D, and share all keys. C does the same on its side.",
                    "A 和 B 不再等 C 和 D，分担了所有的键。C 在另一边也这样做。",
                ),
                (
                    5_024,
                    "One client stores a value under “blue”. A and B have it on disk, and A says: stored.",
                    "一个客户端在 “blue” 下存了一个值。A 和 B 都已写盘，A 答复已存好。",
                ),
                (
                    5_121,
                    "Another client stores “blue” on the other side. C and D know nothing of the first.",
                    "另一个客户端在另一边也存了 “blue”。C 和 D 对前一次一无所知。",
                ),
                (
                    7_553,
                    "The network has healed, and only one “blue” can stay: that of C. The client of A isn't told.",
                    "网络已恢复，“blue” 只能留下一个：C 的那个。A 的客户端并不知情。",
                ),
            ],
        ),
        ..plain()
    }
}
