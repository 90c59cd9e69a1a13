//! Bugs of real systems in which a client gets a wrong answer, each with its issue.

use splitbrain_base::lang::StaticText;
use splitbrain_scenario::gallery::build::{
    SWITCH_ON, crash, faults, partition, requests, restart, story,
};
use splitbrain_scenario::gallery::{Entry, Experiment, Lesson, Outcome};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::fault::Fault;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;

use crate::raft::stories::{C1, C2, S1, S2, S3, entry, params, plain, set};
use crate::register_clients::LINEARIZABLE;

pub const STALE: Entry = entry("raft.stale", old_leader)
    .about(Lesson {
        rule: Some("reads"),
        property: Some(LINEARIZABLE),
        experiment: Some(Experiment {
            button: StaticText::new("Ask the others first and play", "先询问其他服务器，再播放"),
            change: |scenario| set(scenario, "reads", "index"),
            shows: Outcome::Succeeds,
        }),
        chapter: "raft#reads-without-the-log",
    })
    .answered(
        "S1 heard from the others that its term is over, and answered nothing. C1 asked S2, and found x = 2.",
        "S1 从其他服务器得知自己的任期已结束，于是没有答复。C1 去问 S2，读到 x = 2。",
    );

pub const SUCCESSOR: Entry = entry("raft.tikv", lease_after_transfer)
    .about(Lesson {
        rule: Some("transfer"),
        property: Some(LINEARIZABLE),
        experiment: Some(Experiment {
            button: SWITCH_ON,
            change: |scenario| set(scenario, "transfer", "ready"),
            shows: Outcome::Succeeds,
        }),
        chapter: "raft#reads-by-a-lease",
    })
    .answered(
        "S1 had no lease any more, and could not answer alone. C1 asked again, and found x = 2.",
        "S1 已没有租约，不能独自答复。C1 再次询问，读到 x = 2。",
    );

pub const ALONE: Entry = entry("raft.alone", one_server)
    .about(Lesson {
        rule: Some("store"),
        property: Some(LINEARIZABLE),
        experiment: Some(Experiment {
            button: SWITCH_ON,
            change: |scenario| set(scenario, "store", "forced"),
            shows: Outcome::Succeeds,
        }),
        chapter: "raft#the-leader-crashes",
    })
    .answered(
        "x = 1 was on the disk before C1 heard of it. So it was still there after the crash.",
        "C1 得知之前，x = 1 已写入磁盘。所以崩溃之后它还在。",
    );

fn old_leader() -> Scenario {
    Scenario {
        base: Some("raft.stale"),
        params: params(&[("reads", "local"), ("quorum", "off")]),
        requests: requests(&[
            (5, S1, "timeout"),
            (60, C1, "wx1"),
            (262, S2, "timeout"),
            (310, C2, "wx2"),
            (375, C1, "rx"),
        ]),
        faults: faults(&[(130, partition(&[C1, S1])), (374, Fault::HealCuts)]),
        until: Time::from_ms(560),
        story: story(
            ("etcd, 2014: an old leader answers", "etcd，2014 年：旧领导者作了答复"),
            (
                "A leader answered reads alone, and did not notice that it had been replaced: etcd issue 741, Consul issue 54.",
                "领导者独自答复读取，却没有发现自己已被取代：etcd issue 741，Consul issue 54。",
            ),
            (
                "What if S1 asked the others whether it still leads?",
                "如果 S1 先问其他服务器自己是否仍是领导者呢？",
            ),
            &[
                (
                    130,
                    "S1 leads, and C1 has written x = 1. Then both are cut off from the others.",
                    "S1 是领导者，C1 写入了 x = 1。随后这两个节点与其他节点断开了。",
                ),
                (
                    307,
                    "S3 has elected S2. S1 still takes itself for the leader.",
                    "S3 选出了 S2。S1 仍以为自己是领导者。",
                ),
                (356, "C2 has written x = 2 at S2.", "C2 在 S2 写入了 x = 2。"),
                (
                    397,
                    "The network has healed, but S1 has asked nobody. C1 finds x = 1.",
                    "网络已恢复，但 S1 谁也没有问。C1 读到 x = 1。",
                ),
            ],
        ),
        ..plain()
    }
}

fn lease_after_transfer() -> Scenario {
    let cut = |from| Fault::CutOneWay { from: NodeId(from), to: NodeId(S1) };
    Scenario {
        base: Some("raft.tikv"),
        params: params(&[("reads", "lease"), ("transfer", "lease")]),
        requests: requests(&[
            (5, S1, "timeout"),
            (60, C1, "wx1"),
            (150, S1, "leads3"),
            (183, C2, "wx2"),
            (255, C1, "rx"),
        ]),
        faults: faults(&[(151, cut(S3)), (172, cut(S2)), (330, Fault::HealCuts)]),
        until: Time::from_ms(430),
        story: story(
            ("TiKV: a lease after the handover", "TiKV：移交之后的租约"),
            (
                "A leader that handed over went on to answer reads by its lease. But its successor does not wait for that: TiKV issue 1593.",
                "移交之后，领导者仍凭租约答复读取。但继任者不会等租约到期：TiKV issue 1593。",
            ),
            (
                "What if S1 gave up its lease before it hands over?",
                "如果 S1 在移交之前先放弃租约呢？",
            ),
            &[
                (
                    150,
                    "S1 has a lease: nobody else is elected while the others hear it. Now it tells S3 to run.",
                    "S1 持有租约：其他服务器听得到它时，不会选出别人。现在它让 S3 竞选。",
                ),
                (
                    180,
                    "S3 runs for S1, so S2 votes at once. Nothing reaches S1 any more.",
                    "S3 是替 S1 竞选的，所以 S2 立即投票。S1 再也收不到消息。",
                ),
                (250, "C2 has written x = 2 at S3.", "C2 在 S3 写入了 x = 2。"),
                (
                    277,
                    "The lease of S1 still runs. So it asks nobody, and C1 finds x = 1.",
                    "S1 的租约仍未到期。所以它谁也不问，C1 读到 x = 1。",
                ),
            ],
        ),
        ..plain()
    }
}

fn one_server() -> Scenario {
    // The only server stands behind a single client.
    let only = 1;
    Scenario {
        base: Some("raft.alone"),
        params: params(&[("clients", "1"), ("n", "1"), ("store", "lazy")]),
        requests: requests(&[
            (5, only, "timeout"),
            (40, C1, "wx1"),
            (80, only, "timeout"),
            (110, C1, "rx"),
        ]),
        faults: faults(&[(58, crash(only)), (70, restart(only))]),
        until: Time::from_ms(220),
        story: story(
            ("etcd: written, and not on the disk", "etcd：说已写入，却不在磁盘上"),
            (
                "With a single server, etcd told clients that something was written before it was on the disk: issue 14370.",
                "只有一个服务器时，etcd 在数据写入磁盘之前就告诉客户端已写入：issue 14370。",
            ),
            ("What if S1 waited for its disk?", "如果 S1 等磁盘写完呢？"),
            &[
                (
                    55,
                    "S1 is alone, so it is a majority. It answers C1, while its disk is still at work.",
                    "S1 只有自己，所以它就是多数派。它答复了 C1，而磁盘还在写。",
                ),
                (
                    65,
                    "S1 has crashed. C1 hears that x = 1 is written.",
                    "S1 已经崩溃。C1 得知 x = 1 已写入。",
                ),
                (
                    139,
                    "S1 is back with what was on its disk. C1 finds nothing.",
                    "S1 带着磁盘上的内容回来了。C1 什么也没读到。",
                ),
            ],
        ),
        ..plain()
    }
}
