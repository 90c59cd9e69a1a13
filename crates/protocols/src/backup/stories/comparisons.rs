//! The same partition under several ways to replicate.

use splitbrain_base::lang::StaticText;
use splitbrain_scenario::comparison::Variant;
use splitbrain_scenario::gallery::build::{faults, partition, requests, story};
use splitbrain_scenario::gallery::{Entry, Experiment, Lesson, Outcome};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::fault::Fault;
use splitbrain_sim::params::Params;
use splitbrain_sim::time::Time;
use splitbrain_sim::world::network::{LinkConfig, Network};

use crate::backup::stories::{C1, C2, S1, S2, entry, params, plain, set};
use crate::register_clients::LINEARIZABLE;

pub const PARTITION: Entry = entry("backup.partition", one_partition).about(Lesson {
    rule: Some("lease"),
    property: Some(LINEARIZABLE),
    experiment: Some(Experiment {
        button: StaticText::new("Give it a lease and play", "给它租约再播放"),
        change: give_leases,
        shows: Outcome::Succeeds,
    }),
    chapter: "replication#what-it-costs",
})
.answered(
    "S1 stops by itself before S2 takes over. Nobody is told anything false, and C1 waits in every row.",
    "S2 接任之前，S1 已自行停止。没有人得到错误的答复，而 C1 在每一行都要等待。",
);

/// Without a lease the first two ways have two primaries for a while.
const ANSWERS_FIRST: [(&str, &str); 2] = [("ack", "1"), ("lease", "off")];
const COPIES_FIRST: [(&str, &str); 2] = [("ack", "majority"), ("lease", "off")];

fn give_leases(scenario: &mut Scenario) {
    set(scenario, "lease", "on");
    for side in scenario.compared_with.iter_mut().filter(|side| side.protocol == "backup") {
        side.params = params(&COPIES_FIRST[..1]);
    }
}

fn one_partition() -> Scenario {
    Scenario {
        base: Some("backup.partition"),
        params: params(&ANSWERS_FIRST),
        network: Network { default: LinkConfig::fixed(10_000), ..Network::default() },
        requests: requests(&[
            // Only Raft understands this: S1 leads from the start, as it does elsewhere.
            (5, S1, "timeout"),
            (70, C1, "wx1"),
            (130, C2, "rx"),
            (160, C1, "ry"),
            (210, C2, "wy1"),
            // Raft’s larger side elects a leader about when the other ways replace theirs.
            (335, S2, "timeout"),
            (440, C1, "ry"),
            (480, C1, "wx2"),
            (640, C1, "rx"),
            (690, C2, "rx"),
        ]),
        faults: faults(&[(200, partition(&[C1, S1])), (560, Fault::HealCuts)]),
        until: Time::from_ms(820),
        story: story(
            ("One partition, five ways to replicate", "一次网络分区，五种复制方式"),
            (
                "S1 and C1 are cut off for a while. Who may go on, who must wait, and who is told something false?",
                "S1 和 C1 被断开了一阵。谁能继续，谁必须等待，谁会得到错误的答复？",
            ),
            (
                "What if an old primary stopped by itself when it hears nothing?",
                "如果旧的主节点在听不到消息时自行停止呢？",
            ),
            &[
                (
                    180,
                    "C1 writes x, and both clients read. All is well everywhere, at different prices.",
                    "C1 写入 x，两个客户端都来读。处处都正常，只是代价不同。",
                ),
                (
                    210,
                    "S1 and C1 are cut off, and C2 writes y. Whoever relied on S1 has to replace it first.",
                    "S1 和 C1 被断开，C2 写入 y。依赖 S1 的方式必须先替换它。",
                ),
                (
                    460,
                    "C1 reads y on its small side. Where an old primary answers without asking anybody, it is wrong.",
                    "C1 在较小的一侧读 y。旧的主节点不问别人就答复，因而出错。",
                ),
                (
                    501,
                    "Only who answers before it copies says that x = 2 is written. Everywhere else C1 has to wait.",
                    "只有先答复后复制的方式说 x = 2 已写入。在其他方式中，C1 都要等待。",
                ),
                (
                    680,
                    "The line is back. One way has forgotten a write that was finished.",
                    "连接恢复了。有一种方式忘掉了已经完成的写入。",
                ),
            ],
        ),
        compared_with: vec![
            Variant { protocol: "backup", params: params(&COPIES_FIRST) },
            Variant { protocol: "chain", params: Params::default() },
            Variant { protocol: "register", params: Params::default() },
            Variant { protocol: "raft", params: Params::default() },
        ],
        ..plain()
    }
}
