//! Two-phase commit when two transfers need the same accounts.

use splitbrain_base::lang::StaticText;
use splitbrain_scenario::gallery::build::{requests, story};
use splitbrain_scenario::gallery::{Entry, Experiment, Lesson, Outcome};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;
use splitbrain_sim::world::network::{LinkConfig, Network};

use crate::atomic_commit::shared::PROGRESS;
use crate::atomic_commit::two_phase::stories::{C1, entry, params, plain, set};

/// Each coordinator is near to one participant and far from the other.
fn crossed_network() -> Network {
    let near = [(0, 2), (1, 3)].map(|(a, b)| (NodeId(a), NodeId(b)));
    let links = near.into_iter().map(|pair| (pair, LinkConfig::fixed(5_000))).collect();
    Network { default: LinkConfig::fixed(12_000), links }
}

pub const DEADLOCK: Entry = entry("commit.deadlock", deadlock).about(Lesson {
    rule: None,
    property: Some(PROGRESS),
    experiment: Some(Experiment {
        button: StaticText::new("Refuse it at once and play", "立即拒绝再播放"),
        change: |scenario| set(scenario, "lock", "waitdie"),
        shows: Outcome::Succeeds,
    }),
    chapter: "commit#locks-and-deadlock",
})
.answered(
    "The transfer of C2, the later one, was refused at once. Nobody had to wait for a time-out.",
    "C2 的转账较晚，马上被拒绝。没有谁需要等到超时。",
);

fn deadlock() -> Scenario {
    Scenario {
        base: Some("commit.deadlock"),
        params: params(&[("coord", "2")]),
        seed: 5,
        network: crossed_network(),
        requests: requests(&[(5, C1, "t1a2a10"), (6, C1 + 1, "t2a1a20")]),
        until: Time::from_ms(200),
        story: story(
            ("Two transfers wait for each other", "两笔转账互相等待"),
            (
                "Each has locked the account that the other needs. Only a time-out ends it.",
                "双方各锁住了对方需要的账户，只能靠超时打破。",
            ),
            (
                "What if the later transfer never waited for the earlier one?",
                "如果较晚的转账从不等待较早的呢？",
            ),
            &[
                (
                    12,
                    "C1 moves 10 from R1 to R2, and C2 moves 20 from R2 to R1. Each has locked one account.",
                    "C1 从 R1 转 10 到 R2，C2 从 R2 转 20 到 R1。它们各锁住了一个账户。",
                ),
                (
                    18,
                    "Now C1 needs the account at R2, and C2 the one at R1. Both are locked, so both wait.",
                    "现在 C1 需要 R2 的账户，C2 需要 R1 的账户。两个都锁着，双方只能等。",
                ),
                (
                    76,
                    "R2 has waited long enough. It votes No to C1's transfer.",
                    "R2 等得够久了。它对 C1 的转账投 No 票。",
                ),
                (95, "R1 unlocks its account, and C2 can go on.", "R1 解锁账户，C2 可以继续了。"),
                (
                    122,
                    "R1 and R2 have moved the 20 for C2. The client of C1 has to try again.",
                    "R1 和 R2 为 C2 转好了 20。C1 的客户端得重试。",
                ),
            ],
        ),
        ..plain()
    }
}
