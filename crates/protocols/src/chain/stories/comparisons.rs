//! The same crash under several ways to replicate.

use splitbrain_base::lang::StaticText;
use splitbrain_scenario::comparison::Variant;
use splitbrain_scenario::gallery::build::{crash, faults, requests, story};
use splitbrain_scenario::gallery::{Entry, Experiment, Lesson, Outcome};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::params::Params;
use splitbrain_sim::time::Time;
use splitbrain_sim::world::network::{LinkConfig, Network};

use crate::chain::stories::{entry, plain};
use crate::register_clients::PROGRESS;

const C1: u16 = 0;
const C2: u16 = 1;
const S1: u16 = 2;
const S3: u16 = 4;

pub const CRASH: Entry = entry("chain.crash", one_crash)
    .about(Lesson {
        rule: None,
        property: Some(PROGRESS),
        experiment: Some(Experiment {
            button: StaticText::new("Crash S3 instead and play", "改为让 S3 崩溃，再播放"),
            change: |scenario| scenario.faults = faults(&[(60, crash(S3))]),
            shows: Outcome::Succeeds,
        }),
        chapter: "chain-replication#one-crash",
    })
    .answered(
        "The chain has lost its tail: now reads have to wait, too. The primary has lost only a copy.",
        "链失去了链尾：现在读取也要等待。主节点只失去了一个副本。",
    );

fn one_crash() -> Scenario {
    let variant = |protocol| Variant { protocol, params: Params::default() };
    Scenario {
        base: Some("chain.crash"),
        network: Network { default: LinkConfig::fixed(10_000), ..Network::default() },
        requests: requests(&[(5, C1, "wx1"), (75, C2, "rx"), (100, C1, "wx2")]),
        faults: faults(&[(60, crash(S1))]),
        until: Time::from_ms(300),
        story: story(
            ("One crash, three ways to replicate", "一次崩溃，三种复制方式"),
            (
                "S1 crashes. In the first run it is the head of a chain, in the second the primary, in the third one of three equals.",
                "S1 崩溃了。在第一次运行中它是链首，第二次是主节点，第三次是三个平等副本之一。",
            ),
            ("What if S3 crashed instead?", "如果崩溃的是 S3 呢？"),
            &[
                (
                    60,
                    "In all three runs x = 1 is written. Then S1 crashes.",
                    "三次运行都已写入 x = 1。随后 S1 崩溃了。",
                ),
                (
                    95,
                    "C2 reads x. The tail of the chain answers at once, and so do the two equals. Without a primary C2 has to wait.",
                    "C2 读取 x。链尾立即答复，两个平等的副本也是。没有主节点的那次运行，C2 只能等待。",
                ),
                (
                    141,
                    "C1 writes 2. Two equals are enough for that. The other runs wait until somebody has replaced S1.",
                    "C1 写入 2。两个平等的副本就够了。另外两次运行要等到有人接替 S1。",
                ),
                (
                    183,
                    "The chain goes on first: S2 only had to hear that it is the head now.",
                    "链先恢复：S2 只需得知自己现在是链首。",
                ),
                (
                    226,
                    "The next primary was chosen by how much it has, which took longer. Now 2 is written everywhere.",
                    "新的主节点要按数据的多少来选，所以更慢。现在三次运行都写入了 2。",
                ),
            ],
        ),
        compared_with: vec![variant("backup"), variant("register")],
        ..plain()
    }
}
