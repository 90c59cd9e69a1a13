//! One request without faults.

use splitbrain_base::lang::StaticText;
use splitbrain_scenario::gallery::build::{faults, requests, story};
use splitbrain_scenario::gallery::{Entry, Experiment, Lesson, Outcome};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::fault::Fault;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;

use crate::pbft::stories::{C1, S4, plain};

pub const FIRST: Entry = Entry::story("pbft.first", "pbft", first)
    .about(Lesson {
        rule: None,
        property: None,
        experiment: Some(Experiment {
            button: StaticText::new("Crash S4 and play", "让 S4 崩溃再播放"),
            change: |scenario| scenario.faults = faults(&[(25, Fault::Crash { node: NodeId(S4) })]),
            shows: Outcome::Succeeds,
        }),
        chapter: "pbft#normal-operation",
    })
    .answered(
        "The other three replicas form a quorum, so the write completes without S4.",
        "其余三个副本构成法定人数，没有 S4 写入也能完成。",
    );

fn first() -> Scenario {
    Scenario {
        base: Some("pbft.first"),
        requests: requests(&[(20, C1, "wx1")]),
        until: Time::from_ms(90),
        story: story(
            ("PBFT: pre-prepare, prepare, commit", "PBFT：预准备、准备、提交"),
            (
                "Backups don’t trust the primary, so they compare what it told them before they \
                 execute a request.",
                "备份不信任主节点，所以执行请求之前先互相核对它发来的内容。",
            ),
            ("What if one replica is silent?", "如果有一个副本沉默呢？"),
            &[
                (
                    31,
                    "The primary, S1, gives C1’s write sequence number 1, and sends PrePrepare \
                     to the backups.",
                    "主节点 S1 为 C1 的写入分配序号 1，并向备份发送 PrePrepare。",
                ),
                (
                    42,
                    "Each backup sends Prepare to all other replicas, so that they can check \
                     that S1 told everyone the same.",
                    "每个备份向其他所有副本发送 Prepare，以便核对 S1 对大家说的是否一致。",
                ),
                (
                    53,
                    "With three matching signatures, a replica sends Commit. Only this request \
                     can have that sequence number in this view.",
                    "有了三个一致的签名，副本就发送 Commit。在这个视图中，该序号只能属于这个请求。",
                ),
                (
                    63,
                    "With three Commit messages, a replica executes the write, because every \
                     later view will hear of it.",
                    "有了三条 Commit，副本就执行写入，因为之后的每个视图都会得知它。",
                ),
                (
                    73,
                    "C1 accepts the result after two matching replies, because at least one of \
                     them is honest.",
                    "C1 收到两个一致的响应后接受结果，因为其中至少有一个来自诚实副本。",
                ),
            ],
        ),
        ..plain()
    }
}
