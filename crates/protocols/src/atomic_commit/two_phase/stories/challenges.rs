//! A challenge: a run of two-phase commit that stays atomic until the reader finds out how to break
//! it.

use splitbrain_scenario::challenge::Challenge;
use splitbrain_scenario::gallery::build::{requests, story};
use splitbrain_scenario::gallery::{Entry, Lesson};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::time::Time;
use splitbrain_sim::world::action::FaultBudget;

use super::{C1, params, plain};
use crate::atomic_commit::shared::ATOMICITY;

pub const ENTRIES: &[Entry] = &[Entry::challenge(
    "commit.dare",
    "commit",
    impatient_participants,
    Challenge { property: ATOMICITY, bounds: FaultBudget::NO_FAULTS, timers: 1 },
)
.about(Lesson {
    rule: Some("alone"),
    property: Some(ATOMICITY),
    experiment: None,
    chapter: "commit#in-doubt",
})];

fn impatient_participants() -> Scenario {
    Scenario {
        base: Some("commit.dare"),
        params: params(&[("alone", "abort")]),
        requests: requests(&[(5, C1, "t1a2b30")]),
        until: Time::from_ms(400),
        story: story(
            ("Move half of the money", "只转走一半"),
            (
                "No fault, but one time-out may fire. Here a participant that hears nothing for long aborts on its own. Make one participant commit and another abort.",
                "没有故障，但可以有一次超时。这里的参与者久等无消息就自行中止。让一个参与者提交，另一个中止。",
            ),
            (
                "A participant waits up to 140 ms after its vote. C1 sends Commit, and once more if nobody confirms it: delay both.",
                "参与者投票后最多等 140 ms。C1 发送 Commit，没有得到确认就再发一次：两条都要延迟。",
            ),
            &[
                (
                    20,
                    "30 are to move from R1 to R2. Both have voted Yes, and wait for C1.",
                    "要从 R1 转 30 到 R2。双方都投了 Yes 票，等待 C1。",
                ),
                (
                    45,
                    "R1 and R2 have both committed. Go back, and make one of them lose patience.",
                    "R1 和 R2 都提交了。请回到前面，让其中一个失去耐心。",
                ),
            ],
        ),
        ..plain()
    }
}
