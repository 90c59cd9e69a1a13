//! Two proposers that get in each other's way.

use splitbrain_scenario::gallery::build::{SWITCH_OFF, SWITCH_ON, requests, story};
use splitbrain_scenario::gallery::{Entry, Experiment, Lesson, Outcome};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::params::Params;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;
use splitbrain_sim::world::network::{LinkConfig, Network};

use crate::paxos::observer::PROGRESS;
use crate::paxos::stories::{P1, P2, a, entry, params, plain, set};

/// A2 is near to both proposers, the others are far: a refusal comes back long before a quorum of
/// the rival's promises does, so that each is always in time to overtake the other.
fn duel_network() -> Network {
    let near = [P1, P2].map(|p| [(NodeId(p), NodeId(a(2))), (NodeId(a(2)), NodeId(p))]);
    let links = near.into_iter().flatten().map(|pair| (pair, LinkConfig::fixed(1_000))).collect();
    Network { default: LinkConfig::fixed(10_000), links }
}

pub const DUEL: Entry = entry("paxos.duel", duel)
    .about(Lesson {
        rule: Some("backoff"),
        property: Some(PROGRESS),
        experiment: Some(Experiment {
            button: SWITCH_ON,
            change: |scenario| set(scenario, "backoff", "random"),
            shows: Outcome::Succeeds,
        }),
        chapter: "paxos#duels",
    })
    .answered(
        "P2 waited a little longer than P1, and that was enough: “blue” is chosen.",
        "P2 比 P1 多等了一会儿，这就够了：“blue” 被选定。",
    );

fn duel() -> Scenario {
    Scenario {
        base: Some("paxos.duel"),
        params: params(&[("backoff", "fixed")]),
        network: duel_network(),
        requests: requests(&[(5, P1, "blue"), (22, P2, "green")]),
        until: Time::from_ms(1_000),
        story: story(
            ("Two proposers, and no end", "两个提议者互相抢占（活锁）"),
            (
                "P1 and P2 overtake each other for ever. Nothing goes wrong, and nothing gets chosen.",
                "P1 和 P2 没完没了地互相抢先。没有出错，也什么都选不出来。",
            ),
            ("What if each of them waited for a random time?", "如果它们各自随机等待一段时间呢？"),
            &[
                (
                    17,
                    "P1 wants “blue”. A1, A2 and A3 promise to follow its round.",
                    "P1 想要 “blue”。A1、A2、A3 承诺跟随它这一轮。",
                ),
                (
                    25,
                    "P2 wants “green” and opens a newer round. A2, which is nearest, promises to follow that one.",
                    "P2 想要 “green”，开始更新的一轮。离得最近的 A2 承诺跟随这一轮。",
                ),
                (
                    28,
                    "P1 proposes “blue”, but A2 refuses: its newer promise is to P2.",
                    "P1 提出 “blue”，但 A2 拒绝：它较新的承诺给了 P2。",
                ),
                (
                    42,
                    "P1 opens a still newer round, and A2 promises to follow it.",
                    "P1 又开始更新的一轮，A2 承诺跟随。",
                ),
                (
                    45,
                    "Now P2 proposes “green”, and A2 refuses that, for the same reason.",
                    "现在 P2 提出 “green”，A2 也拒绝了，原因一样。",
                ),
                (
                    97,
                    "P1 has given up three times, P2 twice. All nodes are up, and still nothing is chosen.",
                    "P1 已放弃三次，P2 两次。所有节点都正常，却仍然什么也没选定。",
                ),
            ],
        ),
        ..plain()
    }
}

pub const BACKOFF: Entry = entry("paxos.backoff", backoff)
    .about(Lesson {
        rule: Some("backoff"),
        property: Some(PROGRESS),
        experiment: Some(Experiment {
            button: SWITCH_OFF,
            change: |scenario| set(scenario, "backoff", "fixed"),
            shows: Outcome::Stalls,
        }),
        chapter: "paxos#duels",
    })
    .answered(
        "P1 and P2 overtake each other for ever, and nothing is chosen.",
        "P1 和 P2 没完没了地互相抢先，什么也选不出来。",
    );

fn backoff() -> Scenario {
    Scenario {
        base: Some("paxos.backoff"),
        params: Params::default(),
        until: Time::from_ms(400),
        story: story(
            ("A random wait lets one win", "随机退避解除活锁"),
            (
                "Two proposers again, but each waits for a random time. Sooner or later one is undisturbed.",
                "还是两个提议者，但各自随机等待一段时间。迟早有一个不被打断。",
            ),
            ("What if both always waited equally long?", "如果双方总是等待同样长的时间呢？"),
            &[
                (
                    29,
                    "P1 wants “blue”, P2 wants “green”. A2 has refused “blue”, so P1 waits for a random time.",
                    "P1 想要 “blue”，P2 想要 “green”。A2 拒绝了 “blue”，P1 随机等待一段时间。",
                ),
                (
                    46,
                    "P1 has tried again, and now A2 refuses “green”. P2 waits, too.",
                    "P1 已重新尝试，这次 A2 拒绝了 “green”。P2 也要等待。",
                ),
                (
                    75,
                    "P2 waited a little longer. That was enough: A1, A2 and A3 have accepted “blue”.",
                    "P2 多等了一会儿。这就够了：A1、A2、A3 都接受了 “blue”。",
                ),
                (
                    86,
                    "P2 comes back and hears of “blue”. It gives up “green”, and the quarrel is over.",
                    "P2 回来时得知了 “blue”。它放弃 “green”，争抢结束。",
                ),
            ],
        ),
        ..duel()
    }
}
