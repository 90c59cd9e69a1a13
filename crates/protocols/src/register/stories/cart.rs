//! A shopping cart that can always be changed, and what that costs.

use splitbrain_base::lang::StaticText;
use splitbrain_scenario::gallery::build::{faults, partition, requests, story};
use splitbrain_scenario::gallery::{Entry, Experiment, Gallery, Lesson, Outcome};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::fault::Fault;
use splitbrain_sim::time::Time;

use crate::register::stories::{entry, even_network, params, set};
use crate::register_clients::FRESH;

pub const CART: Entry = entry("register.cart", cart).about(Lesson {
    rule: Some("w"),
    property: Some(FRESH),
    experiment: Some(Experiment {
        button: StaticText::new("Wait for a majority and play", "等待多数派再播放"),
        change: |scenario| {
            set(scenario, "r", "majority");
            set(scenario, "w", "majority");
        },
        shows: Outcome::Succeeds,
    }),
    chapter: "replication#the-shopping-cart",
})
.answered(
    "C1, the phone, had to wait until the network was whole again. That is slower, but nobody read anything old.",
    "手机 C1 得等到网络恢复。这样慢一些，但没有谁读到旧的内容。",
);

/// C1 and S3 are cut off from C2, S1 and S2.
fn cart() -> Scenario {
    Scenario {
        base: Some("register.cart"),
        params: params(&[("r", "1"), ("w", "1")]),
        network: even_network(),
        until: Time::from_ms(360),
        requests: requests(&[
            (5, 0, "wx1"),
            (65, 0, "wx2"),
            (115, 1, "rx"),
            (140, 1, "wx3"),
            (205, 0, "rx"),
        ]),
        faults: faults(&[(60, partition(&[0, 4])), (195, Fault::HealCuts)]),
        story: story(
            ("A cart that never waits", "从不等待的购物车"),
            (
                "Amazon's customers can always change their cart, even if replicas can't reach each other. So removed items may come back, says the paper on Dynamo.",
                "亚马逊的顾客随时可以修改购物车，即使副本之间互相联系不上。因此删掉的商品可能会回来，Dynamo 的论文如是说。",
            ),
            ("What if each change waited for a majority?", "如果每次修改都等多数派写完呢？"),
            &[
                (
                    46,
                    "C1 and C2 are a customer's phone and laptop. Cart 1 has a book in it.",
                    "C1 和 C2 是一位顾客的手机和笔记本电脑。购物车 1 里有一本书。",
                ),
                (
                    60,
                    "The network splits. C1 can reach only S3, and C2 only S1 and S2.",
                    "网络断成两半。C1 只能联系 S3，C2 只能联系 S1 和 S2。",
                ),
                (
                    106,
                    "On the phone the customer removes the book. That is cart 2, and S3 has it.",
                    "顾客在手机上删掉了书。这是购物车 2，由 S3 保存。",
                ),
                (
                    135,
                    "The laptop still finds cart 1, with the book.",
                    "笔记本电脑读到的仍是购物车 1，书还在里面。",
                ),
                (
                    181,
                    "There the customer adds a pen. So cart 3 has the book and the pen.",
                    "顾客在那里加了一支笔。于是购物车 3 里有书和笔。",
                ),
                (
                    225,
                    "The network is whole again. The phone finds cart 3: the book is back.",
                    "网络恢复了。手机读到购物车 3：书又回来了。",
                ),
            ],
        ),
        ..super::QuorumRegister::plain()
    }
}
