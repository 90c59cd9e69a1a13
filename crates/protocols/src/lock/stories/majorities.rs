//! Redlock: a majority of independent nodes gives the lock.

use splitbrain_base::lang::StaticText;
use splitbrain_scenario::gallery::build::{faults, requests, story};
use splitbrain_scenario::gallery::{Entry, Experiment, Gallery, Lesson, Outcome};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::fault::Fault;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;
use splitbrain_sim::world::network::{LinkConfig, Network};

use crate::lock::DistributedLock;
use crate::lock::observer::{NO_STALE_WRITE, ONE_BELIEVER};
use crate::lock::stories::{C1, C2, entry, params, set, steady};

/// The lock nodes come after two clients.
const L2: NodeId = NodeId(3);
const L3: NodeId = NodeId(4);

pub const REDLOCK: Entry = entry("lock.redlock", redlock)
    .about(Lesson {
        rule: Some("clock"),
        property: Some(ONE_BELIEVER),
        experiment: Some(Experiment {
            button: StaticText::new("Use such a clock and play", "改用这种时钟再播放"),
            change: |scenario| set(scenario, "clock", "monotonic"),
            shows: Outcome::Succeeds,
        }),
        chapter: "locks#redlock",
    })
    .answered(
        "The jump changed nothing: C2 had to wait until C1 was done.",
        "时钟跳变没有影响：C2 得等到 C1 完成。",
    );

fn redlock() -> Scenario {
    // C1's question reaches L3 late, so that L3 is free for C2.
    let links = [((NodeId(C1), L3), LinkConfig::fixed(60_000))].into_iter().collect();
    Scenario {
        base: Some("lock.redlock"),
        params: params(&[("kind", "redlock"), ("clock", "wall")]),
        network: Network { links, ..steady() },
        requests: requests(&[(5, C1, "a"), (30, C2, "b")]),
        faults: faults(&[(27, Fault::JumpClock { node: L2, by_us: 100_000 })]),
        until: Time::from_ms(150),
        story: story(
            ("Redlock, and a clock that jumps", "Redlock 与跳变的时钟"),
            (
                "In 2016 Martin Kleppmann objected to Redlock, the lock of Redis: one clock that jumps is enough for two clients to have it.",
                "2016 年，Martin Kleppmann 质疑 Redis 的锁 Redlock：只要一个时钟跳变，就可能有两个客户端同时持有锁。",
            ),
            (
                "What if the lock nodes used a clock that never jumps?",
                "如果锁节点使用不会跳变的时钟呢？",
            ),
            &[
                (
                    14,
                    "Three nodes give the lock, and a majority is enough. L1 and L2 give it to C1 for 100 ms.",
                    "锁由三个节点给出，多数派同意即可。L1 和 L2 把锁给 C1，期限 100 毫秒。",
                ),
                (
                    22,
                    "C1 has heard from both, and has the lock. Its question to L3 is still on the way.",
                    "C1 收到了两者的答复，得到了锁。它发给 L3 的请求还在路上。",
                ),
                (
                    27,
                    "Somebody sets the clock of L2 ahead by 100 ms.",
                    "有人把 L2 的时钟拨快了 100 毫秒。",
                ),
                (
                    39,
                    "C2 asks. By the clock of L2, the last lock is over, so it gives C2 the lock. So does L3.",
                    "C2 请求锁。按 L2 的时钟，上一把锁已经到期，于是它把锁给了 C2。L3 也给了。",
                ),
                (
                    47,
                    "C2 has a majority as well. Now C1 and C2 both believe that they have the lock.",
                    "C2 也得到了多数派。现在 C1 和 C2 都认为自己持有锁。",
                ),
            ],
        ),
        ..DistributedLock::plain()
    }
}

pub const PAUSE: Entry = entry("lock.pause", pause)
    .about(Lesson {
        rule: Some("fence"),
        property: Some(NO_STALE_WRITE),
        experiment: Some(Experiment {
            button: StaticText::new("Use one lock service and play", "改用一个锁服务再播放"),
            change: |scenario| set(scenario, "kind", "lease"),
            shows: Outcome::Succeeds,
        }),
        chapter: "locks#redlock",
    })
    .answered(
        "D could compare the tokens, and refused the late write of C1. “b” is still there.",
        "D 可以比较令牌，于是拒绝了 C1 迟到的写入。“b” 还在。",
    );

fn pause() -> Scenario {
    let c1 = NodeId(C1);
    Scenario {
        base: Some("lock.pause"),
        params: params(&[("kind", "redlock")]),
        network: steady(),
        requests: requests(&[(5, C1, "a"), (30, C2, "b")]),
        faults: faults(&[(43, Fault::Pause { node: c1 }), (190, Fault::Resume { node: c1 })]),
        until: Time::from_ms(230),
        story: story(
            ("Redlock, and a pause", "Redlock 与一次暂停"),
            (
                "The author of Redlock answered: the client looks at the clock after it got the lock. That does not help if it is paused after the look.",
                "Redlock 的作者回应：客户端得到锁之后会查看时钟。但如果它在查看之后才暂停，这就没有用。",
            ),
            (
                "What if one lock service gave tokens that only grow, and the storage compared them?",
                "如果由一个锁服务给出只增不减的令牌，并由存储比较呢？",
            ),
            &[
                (
                    22,
                    "C1 has the lock from a majority. No clock is wrong here.",
                    "C1 从多数派得到了锁。这里没有任何时钟出错。",
                ),
                (
                    43,
                    "C1 looks at its clock: there is time left. Then it is paused.",
                    "C1 查看时钟：还有时间。然后它被暂停了。",
                ),
                (
                    114,
                    "The 100 ms are over, and L1, L2 and L3 are free again.",
                    "100 毫秒到了，L1、L2、L3 又空闲了。",
                ),
                (
                    167,
                    "C2 has got the lock, and has written “b” to the storage D.",
                    "C2 得到了锁，并把 “b” 写入存储 D。",
                ),
                (
                    199,
                    "C1 wakes up and writes “a” over it. The locks’ values are random, so D can’t tell which is older.",
                    "C1 醒来，用 “a” 覆盖了它。锁的值是随机的，D 无法分辨哪个更早。",
                ),
            ],
        ),
        ..DistributedLock::plain()
    }
}
