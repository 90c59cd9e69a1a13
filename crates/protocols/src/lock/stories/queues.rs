//! Clients that wait in a queue, as in ZooKeeper and etcd.

use splitbrain_scenario::gallery::build::{SWITCH_ON, faults, requests, story};
use splitbrain_scenario::gallery::{Entry, Experiment, Gallery, Lesson, Outcome};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::fault::Fault;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;

use crate::lock::DistributedLock;
use crate::lock::observer::ONE_BELIEVER;
use crate::lock::stories::{C1, C2, C3, entry, params, set, steady};

pub const ETCD: Entry = entry("lock.etcd", etcd).about(Lesson {
    rule: Some("recheck"),
    property: Some(ONE_BELIEVER),
    experiment: Some(Experiment {
        button: SWITCH_ON,
        change: |scenario| set(scenario, "recheck", "on"),
        shows: Outcome::Succeeds,
    }),
    chapter: "locks#a-queue",
})
.answered(
    "C2 asked L and heard that it had lost its place. It queued again, and got the lock after C3.",
    "C2 询问 L，得知自己的位置没有了。它重新排队，在 C3 之后得到锁。",
);

fn etcd() -> Scenario {
    let c2 = NodeId(C2);
    Scenario {
        base: Some("lock.etcd"),
        params: params(&[("kind", "queue"), ("recheck", "off"), ("clients", "3"), ("work", "80")]),
        network: steady(),
        requests: requests(&[(5, C1, "a"), (15, C2, "b"), (130, C3, "d")]),
        faults: faults(&[(35, Fault::Pause { node: c2 }), (150, Fault::Resume { node: c2 })]),
        until: Time::from_ms(300),
        story: story(
            ("The lock for one who is no longer in the queue", "锁给了已不在队列中的客户端"),
            (
                "Found by Jepsen in etcd 3.4.3, in January 2020: a client that waits gets the lock although its place in the queue has ended.",
                "Jepsen 于 2020 年 1 月在 etcd 3.4.3 中发现：等待中的客户端得到了锁，尽管它在队列中的位置已经失效。",
            ),
            (
                "What if C2 asked whether it is next, before it believes so?",
                "如果 C2 先问是否轮到自己，再相信呢？",
            ),
            &[
                (
                    24,
                    "C1 has the lock, with the token 33. C2 waits in the queue, with 34.",
                    "C1 持有锁，令牌 33。C2 在排队，令牌 34。",
                ),
                (
                    35,
                    "C2 is paused. It can’t tell L any more that it is still there.",
                    "C2 被暂停了。它无法再告诉 L 自己还在。",
                ),
                (
                    124,
                    "L has not heard of C2 for 100 ms, and strikes 34 off the queue.",
                    "L 已有 100 毫秒没有 C2 的音讯，把 34 从队列中划掉。",
                ),
                (
                    129,
                    "C1 is done and gives the lock back. L tells C2, who had asked for that.",
                    "C1 做完了，归还了锁。L 通知了 C2，因为它曾要求得到通知。",
                ),
                (
                    147,
                    "C3 has come meanwhile. It gets the lock, with 35.",
                    "这时 C3 来了。它得到了锁，令牌 35。",
                ),
                (
                    150,
                    "C2 wakes up, reads that 33 has ended, and takes the lock for its own. C3 has it, too.",
                    "C2 醒来，得知 33 已经结束，就以为锁是自己的。而 C3 也持有锁。",
                ),
                (
                    240,
                    "Both write. The storage D has seen 35 from C3, and refuses 34 from C2: no data are lost.",
                    "两者都写入。存储 D 已见过 C3 的 35，拒绝了 C2 的 34：数据没有丢失。",
                ),
            ],
        ),
        ..DistributedLock::plain()
    }
}
