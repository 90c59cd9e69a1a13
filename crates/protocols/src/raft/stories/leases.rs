//! Reads by a lease, and a clock that is slow.

use splitbrain_base::lang::StaticText;
use splitbrain_scenario::gallery::build::{faults, partition, requests, story};
use splitbrain_scenario::gallery::{Entry, Experiment, Lesson, Outcome};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::fault::Fault;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;

use crate::raft::stories::{C1, C2, S1, S2, entry, params, plain};
use crate::register_clients::LINEARIZABLE;

pub const LEASE: Entry = entry("raft.lease", slow_clock).about(Lesson {
    rule: Some("reads"),
    property: Some(LINEARIZABLE),
    experiment: Some(Experiment {
        button: StaticText::new("Mend the clock and play", "修好时钟再播放"),
        change: |scenario| {
            scenario.faults.retain(|timed| !matches!(timed.fault, Fault::DriftClock { .. }));
        },
        shows: Outcome::Succeeds,
    }),
    chapter: "raft#reads-by-a-lease",
})
.answered(
    "The lease of S1 is over before S2 is elected. C1 waits until the network has healed, and finds x = 2.",
    "S2 当选之前，S1 的租约就已到期。C1 一直等到网络恢复，读到 x = 2。",
);

fn slow_clock() -> Scenario {
    Scenario {
        base: Some("raft.lease"),
        params: params(&[("reads", "lease")]),
        requests: requests(&[
            (5, S1, "timeout"),
            (60, C1, "wx1"),
            (312, S2, "timeout"),
            (362, C2, "wx2"),
            (430, C1, "rx"),
        ]),
        faults: faults(&[
            (100, Fault::DriftClock { node: NodeId(S1), rate_permille: 300 }),
            (175, partition(&[C1, S1])),
            (500, Fault::HealCuts),
        ]),
        until: Time::from_ms(900),
        story: story(
            ("A lease by a slow clock", "慢时钟上的租约"),
            (
                "A leader may answer reads alone for as long as nobody else can be elected. That takes good clocks.",
                "在别人不可能当选的时间里，领导者可以独自答复读取。这需要准确的时钟。",
            ),
            ("What if the clock of S1 were right?", "如果 S1 的时钟是准的呢？"),
            &[
                (
                    100,
                    "S1 leads. From now on its clock is slow: it shows 30 ms when 100 ms have passed.",
                    "S1 是领导者。从现在起它的时钟变慢：过了 100 毫秒，它只走 30 毫秒。",
                ),
                (
                    175,
                    "A majority has answered S1, so it has a lease of 135 ms. Then S1 is cut off with C1.",
                    "多数派答复了 S1，所以它有 135 毫秒的租约。随后 S1 和 C1 一起被隔离。",
                ),
                (
                    357,
                    "S2 and S3 have waited for 150 ms, as they must. Now they elect S2.",
                    "S2 和 S3 按规定等了 150 毫秒。现在它们选出 S2。",
                ),
                (408, "C2 has written x = 2 at S2.", "C2 在 S2 写入了 x = 2。"),
                (
                    455,
                    "By its own clock S1 still has a lease. It asks nobody, and C1 finds x = 1.",
                    "按 S1 自己的时钟，租约仍然有效。它谁也不问，于是 C1 读到 x = 1。",
                ),
            ],
        ),
        ..plain()
    }
}
