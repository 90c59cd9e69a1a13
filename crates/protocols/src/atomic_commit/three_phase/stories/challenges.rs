//! A challenge: a run of three-phase commit that stays atomic until the reader finds out how to
//! break it.

use splitbrain_scenario::challenge::Challenge;
use splitbrain_scenario::gallery::build::{requests, story};
use splitbrain_scenario::gallery::{Entry, Lesson};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::time::Time;
use splitbrain_sim::world::action::FaultBudget;

use super::{C1, plain};
use crate::atomic_commit::shared::ATOMICITY;

pub const ENTRIES: &[Entry] = &[Entry::challenge(
    "threephase.dare",
    "threephase",
    slow_network,
    Challenge { property: ATOMICITY, bounds: FaultBudget::NO_FAULTS, timers: 2 },
)
.about(Lesson {
    rule: None,
    property: Some(ATOMICITY),
    experiment: None,
    chapter: "commit#what-it-relies-on",
})];

fn slow_network() -> Scenario {
    Scenario {
        base: Some("threephase.dare"),
        requests: requests(&[(5, C1, "t1a2b30")]),
        until: Time::from_ms(500),
        story: story(
            ("No rule is broken", "没有一条规则被打破"),
            (
                "Three phases, every rule kept, and nobody crashes. Make one participant commit and another abort all the same.",
                "三个阶段，规则全部遵守，也没有节点崩溃。仍然让一个参与者提交，另一个中止。",
            ),
            (
                "Three-phase commit believes that a message that is late enough was never sent. Keep one back for long.",
                "三阶段提交相信：迟到太久的消息就是没有发出。让一条消息迟到很久。",
            ),
            &[
                (
                    45,
                    "30 are to move from R1 to R2. Both have heard that all voted Yes.",
                    "要从 R1 转 30 到 R2。双方都已得知全员投了 Yes 票。",
                ),
                (
                    65,
                    "R1 and R2 have both committed. Now make one of them abort.",
                    "R1 和 R2 都提交了。请让其中一个中止。",
                ),
            ],
        ),
        ..plain()
    }
}
