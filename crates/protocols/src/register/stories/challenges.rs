//! A challenge that needs no fault at all.

use splitbrain_scenario::challenge::Challenge;
use splitbrain_scenario::gallery::build::{requests, story};
use splitbrain_scenario::gallery::{Entry, Gallery, Lesson};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::time::Time;
use splitbrain_sim::world::action::FaultBudget;

use crate::register::stories::{even_network, params};
use crate::register_clients::LINEARIZABLE;

pub const ENTRIES: &[Entry] = &[Entry::challenge(
    "register.inversion",
    "register",
    inversion,
    Challenge { property: LINEARIZABLE, bounds: FaultBudget::NO_FAULTS, timers: 0 },
)
.about(Lesson {
    rule: Some("back"),
    property: Some(LINEARIZABLE),
    experiment: None,
    chapter: "replication#leave-what-you-found",
})];

fn inversion() -> Scenario {
    Scenario {
        base: Some("register.inversion"),
        params: params(&[("back", "off")]),
        network: even_network(),
        until: Time::from_ms(180),
        requests: requests(&[(5, 0, "wx1"), (50, 1, "rx"), (80, 1, "rx")]),
        story: story(
            ("Make time run backwards", "让时间倒流"),
            (
                "No fault, delays only. Readers don’t write back what they found. Let C2 find the new value first, and then the old one.",
                "没有故障，只有延迟。读者不写回读到的值。让 C2 先读到新值，再读到旧值。",
            ),
            (
                "While only one replica has the new value, the write is under way. Which two answer C2 first, and which two the second time?",
                "只有一个副本拥有新值时，写入还在进行。C2 第一次得到哪两个的答复，第二次又是哪两个？",
            ),
            &[
                (
                    46,
                    "C1 writes 1. All three replicas have it, and it is written.",
                    "C1 写入 1。三个副本都保存了它，写入成功。",
                ),
                (
                    100,
                    "C2 has read x twice and found 1 both times. Now let the second read find nothing.",
                    "C2 读了两次 x，都读到 1。现在让第二次什么也读不到。",
                ),
            ],
        ),
        ..super::QuorumRegister::plain()
    }
}
