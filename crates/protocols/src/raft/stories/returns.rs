//! Why a server asks before it runs: one that was cut off comes back.

use splitbrain_scenario::gallery::build::{SWITCH_ON, faults, partition, requests, story};
use splitbrain_scenario::gallery::{Entry, Experiment, Lesson, Outcome};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::fault::Fault;
use splitbrain_sim::time::Time;

use crate::raft::stories::{C1, S1, S3, entry, params, plain, set};
use crate::register_clients::PROGRESS;

pub const RETURNS: Entry = entry("raft.returns", server_returns).about(Lesson {
    rule: Some("prevote"),
    property: Some(PROGRESS),
    experiment: Some(Experiment {
        button: SWITCH_ON,
        change: |scenario| set(scenario, "prevote", "on"),
        shows: Outcome::Succeeds,
    }),
    chapter: "raft#a-server-returns",
})
.answered(
    "S3 asked first, and heard that it can’t win. So S1 went on leading, and C1 did not have to wait.",
    "S3 先询问，得知自己赢不了。所以 S1 继续领导，C1 也不用等。",
);

fn server_returns() -> Scenario {
    Scenario {
        base: Some("raft.returns"),
        params: params(&[("prevote", "off"), ("sticky", "off")]),
        requests: requests(&[(5, S1, "timeout"), (60, C1, "wx1"), (420, C1, "wx2")]),
        faults: faults(&[(110, partition(&[S3])), (415, Fault::HealCuts)]),
        until: Time::from_ms(900),
        story: story(
            ("A server returns, and the leader falls", "一个服务器回来，领导者下台"),
            (
                "S3 was cut off and comes back with a later term. That is enough to depose a leader that works well.",
                "S3 曾被隔离，回来时带着更大的任期。这就足以让一个工作正常的领导者下台。",
            ),
            ("What if S3 asked first whether it could win?", "如果 S3 先询问自己能否获胜呢？"),
            &[
                (
                    110,
                    "S1 leads, and C1 has written x = 1. Then S3 is cut off from all others.",
                    "S1 是领导者，C1 写入了 x = 1。随后 S3 与其他节点断开了。",
                ),
                (
                    372,
                    "S3 hears no leader, and runs for term 2. Nobody hears it, but from now on it is in term 2.",
                    "S3 听不到领导者，于是竞选任期 2。没有人听到它，但从此它处于任期 2。",
                ),
                (
                    421,
                    "The network has healed. S1 still leads term 1, and C1 wants to write x = 2.",
                    "网络恢复了。S1 仍领导任期 1，C1 想写入 x = 2。",
                ),
                (
                    449,
                    "S3 refuses a leader of term 1. S1 hears that term 2 has begun, and has to step down.",
                    "S3 拒绝任期 1 的领导者。S1 得知任期 2 已经开始，只好退位。",
                ),
                (
                    600,
                    "S3 runs again, and can’t win: its log is older than those of the others.",
                    "S3 再次竞选，却无法获胜：它的日志比别人的旧。",
                ),
                (761, "S1 is elected again, for term 4.", "S1 再次当选，领导任期 4。"),
                (
                    875,
                    "C1 has waited for more than 450 ms, although nothing was ever wrong with S1.",
                    "C1 等了 450 多毫秒，尽管 S1 从未出过问题。",
                ),
            ],
        ),
        ..plain()
    }
}
