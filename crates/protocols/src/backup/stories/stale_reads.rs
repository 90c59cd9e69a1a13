//! Real failures in which no acknowledged write was lost, and clients still read something wrong.

use splitbrain_base::lang::StaticText;
use splitbrain_scenario::gallery::build::{SWITCH_ON, faults, partition, requests, story};
use splitbrain_scenario::gallery::{Entry, Experiment, Lesson, Outcome};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::fault::Fault;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;

use crate::backup::stories::{C1, C2, S1, S2, entry, params, plain, set};
use crate::register_clients::{FRESH, LINEARIZABLE};

pub const MONGODB: Entry = entry("backup.mongodb", mongodb).about(Lesson {
    rule: Some("lease"),
    property: Some(LINEARIZABLE),
    experiment: Some(Experiment {
        button: SWITCH_ON,
        change: |scenario| set(scenario, "lease", "on"),
        shows: Outcome::Stalls,
    }),
    chapter: "primary-backup#a-lease",
})
.answered(
    "Nobody renewed the lease of S1, so it stayed silent. C1 got no answer, which is better than an old one.",
    "没有谁给 S1 续约，所以它保持沉默。C1 没有得到答复，这好过旧的答复。",
);

fn mongodb() -> Scenario {
    Scenario {
        base: Some("backup.mongodb"),
        params: params(&[("ack", "majority"), ("lease", "off")]),
        requests: requests(&[(5, C1, "wx1"), (200, C2, "wx2"), (255, C1, "rx")]),
        faults: faults(&[(60, partition(&[C1, S1]))]),
        until: Time::from_ms(300),
        story: story(
            ("MongoDB, 2015: the old primary answers", "MongoDB，2015 年：旧的主节点还在答复"),
            (
                "A primary that was replaced may not know it yet. Kyle Kingsbury showed in 2015 that MongoDB then answers with old data. etcd had done the same in 2014.",
                "被替换的主节点可能还不知情。Kyle Kingsbury 在 2015 年证明，MongoDB 这时会用旧数据答复。etcd 在 2014 年也是如此。",
            ),
            (
                "What if S1 had a lease, and stopped by itself when nobody renews it?",
                "如果 S1 有租约，无人续租时就自行停止呢？",
            ),
            &[
                (
                    60,
                    "S1, S2 and S3 have x = 1. Then C1 and S1 are cut off from all others.",
                    "S1、S2、S3 都有 x = 1。随后 C1 和 S1 与其他节点断开了。",
                ),
                (
                    183,
                    "M hears nothing from S1, and makes S2 primary. S1 does not know that.",
                    "M 收不到 S1 的消息，于是让 S2 担任主节点。S1 对此并不知情。",
                ),
                (
                    248,
                    "C2 writes x = 2. S2 and S3 have it: that is a majority.",
                    "C2 写入 x = 2。S2 和 S3 都有了，构成多数派。",
                ),
                (
                    269,
                    "C1 reads x. S1 still takes itself for the primary, and answers.",
                    "C1 读取 x。S1 仍然以为自己是主节点，于是答复了。",
                ),
                (
                    277,
                    "C1 finds 1, although x = 2 was written before it asked. No write is lost, but this answer is old.",
                    "C1 读到 1，而 x = 2 在它提问之前就已写入。写入没有丢，但这个答复是旧的。",
                ),
            ],
        ),
        ..plain()
    }
}

pub const DIRTY: Entry = entry("backup.dirty", dirty)
    .about(Lesson {
        rule: Some("reads"),
        property: Some(LINEARIZABLE),
        experiment: Some(Experiment {
            button: SWITCH_ON,
            change: |scenario| set(scenario, "reads", "primary"),
            shows: Outcome::Succeeds,
        }),
        chapter: "primary-backup#dirty-reads",
    })
    .answered(
        "S1 kept back what a majority did not have. So C2 never saw a write that got lost.",
        "多数派没有的写入，S1 不会说出来。所以 C2 从没见过后来丢失的写入。",
    );

fn dirty() -> Scenario {
    Scenario {
        base: Some("backup.dirty"),
        params: params(&[("ack", "majority"), ("reads", "newest")]),
        requests: requests(&[(5, C1, "wx1"), (70, C1, "wx2"), (84, C2, "rx"), (262, C2, "rx")]),
        faults: faults(&[(60, partition(&[C1, C2, S1])), (235, Fault::HealCuts)]),
        until: Time::from_ms(380),
        story: story(
            ("MongoDB, 2015: a read of something undone", "MongoDB，2015 年：读到后来被撤销的写入"),
            (
                "The same test found dirty reads: a client reads a write that is not acknowledged yet, and later it is rolled back.",
                "同一次测试还发现了脏读：客户端读到尚未确认的写入，而它后来被回滚了。",
            ),
            (
                "What if S1 answered only with acknowledged writes?",
                "如果 S1 只用已确认的写入来答复呢？",
            ),
            &[
                (
                    60,
                    "All servers have x = 1. Then C1, C2 and S1 are cut off from the others.",
                    "所有服务器都有 x = 1。随后 C1、C2、S1 与其他节点断开了。",
                ),
                (
                    85,
                    "C1 writes x = 2. S1 has it on disk, but can't reach a majority, so C1 must wait.",
                    "C1 写入 x = 2。S1 已写入磁盘，但联系不到多数派，所以 C1 只能等待。",
                ),
                (
                    108,
                    "C2 reads x. S1 answers with the newest value that it has, and C2 finds 2.",
                    "C2 读取 x。S1 用自己最新的值答复，C2 读到 2。",
                ),
                (
                    183,
                    "On the other side S2 becomes primary. It has only x = 1.",
                    "在另一边，S2 成为主节点。它只有 x = 1。",
                ),
                (
                    275,
                    "The network has healed. S1 takes over the log of S2, and so forgets x = 2.",
                    "网络恢复了。S1 改用 S2 的日志，于是丢掉了 x = 2。",
                ),
                (
                    306,
                    "C2 reads again and finds 1. What it had read before was never acknowledged.",
                    "C2 再次读取，得到 1。它之前读到的值从未被确认。",
                ),
            ],
        ),
        ..plain()
    }
}

pub const ZOOKEEPER: Entry = entry("backup.zookeeper", zookeeper)
    .about(Lesson {
        rule: Some("reads"),
        property: Some(FRESH),
        experiment: Some(Experiment {
            button: StaticText::new("Read at the primary and play", "在主节点读取再播放"),
            change: |scenario| set(scenario, "reads", "primary"),
            shows: Outcome::Succeeds,
        }),
        chapter: "primary-backup#reads-at-a-backup",
    })
    .answered(
        "C2 asked S1, which has every write, and found 1 at once.",
        "C2 询问有全部写入的 S1，马上读到 1。",
    );

fn zookeeper() -> Scenario {
    let slow = Fault::SlowLink { from: NodeId(S1), to: NodeId(S2), extra_us: 60_000 };
    Scenario {
        base: Some("backup.zookeeper"),
        params: params(&[("ack", "majority"), ("reads", "any"), ("session", "on")]),
        requests: requests(&[(5, C1, "wx1"), (55, C2, "rx"), (90, C2, "rx")]),
        faults: faults(&[(0, slow)]),
        until: Time::from_ms(130),
        story: story(
            ("ZooKeeper: a call is faster than a copy", "ZooKeeper：电话比副本更快"),
            (
                "ZooKeeper reads at the nearest server. Its authors warned in 2010: who hears of a write by telephone may still read the old value.",
                "ZooKeeper 在最近的服务器上读取。作者在 2010 年就提醒：从电话里得知一次写入的人，仍可能读到旧值。",
            ),
            (
                "What if C2 read at the primary, or called sync first, as ZooKeeper advises?",
                "如果 C2 在主节点读取，或者像 ZooKeeper 建议的那样先调用 sync 呢？",
            ),
            &[
                (
                    20,
                    "C1 writes x = 1. S1 sends it to S2 and S3, but the link to S2 is slow.",
                    "C1 写入 x = 1。S1 把它发给 S2 和 S3，但到 S2 的连接很慢。",
                ),
                (
                    53,
                    "S1 and S3 have it, a majority, so C1 is told. Its user calls the user of C2.",
                    "S1 和 S3 都有了，构成多数派，于是 C1 得到答复。它的用户打电话给 C2 的用户。",
                ),
                (
                    75,
                    "C2 reads at S2, which is nearest. S2 has not heard of it, and answers: nothing.",
                    "C2 在最近的 S2 读取。S2 还没有收到，于是答复：空。",
                ),
                (
                    113,
                    "The copy has arrived. C2 reads again, and finds 1.",
                    "副本到了。C2 再次读取，得到 1。",
                ),
            ],
        ),
        ..plain()
    }
}
