//! Why servers have to know which commands they have executed: the plainest case is a counter.

use splitbrain_scenario::gallery::Entry;
use splitbrain_scenario::gallery::build::{crash, faults, requests, story};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::time::Time;

use crate::raft::stories::real_bugs::EACH_COMMAND_ONCE;
use crate::raft::stories::{C1, S1, S2, entry, params, plain};

pub const COUNTER: Entry = entry("raft.counter", counted_twice).about(EACH_COMMAND_ONCE).answered(
    "S2 knew the command, and gave the answer that S1 could not give any more: x is 1.",
    "S2 认得这个命令，给出了 S1 没能给出的答复：x 是 1。",
);

fn counted_twice() -> Scenario {
    Scenario {
        base: Some("raft.counter"),
        params: params(&[("sessions", "off")]),
        requests: requests(&[(5, S1, "timeout"), (60, C1, "ax1"), (240, S2, "timeout")]),
        faults: faults(&[(93, crash(S1))]),
        until: Time::from_ms(360),
        story: story(
            ("A counter counts twice", "计数器多数了一次"),
            (
                "C1 wants to add 1, once. It hears nothing, and what else can it do but ask again?",
                "C1 只想加一次 1。它没有收到答复，除了再问一次还能怎么办？",
            ),
            (
                "What if the servers remembered each client’s last command?",
                "如果服务器记住每个客户端的最后一个命令呢？",
            ),
            &[(93, "x", "x")],
        ),
        ..plain()
    }
}
