//! What clients see when both sides of a partition go on.

use splitbrain_scenario::gallery::build::{SWITCH_OFF, faults, partition, requests, story};
use splitbrain_scenario::gallery::{Entry, Experiment, Lesson, Outcome};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::fault::Fault;
use splitbrain_sim::time::Time;

use crate::dynamo::NOTHING_FORGOTTEN;
use crate::dynamo::stories::{C1, C2, S1, S4, S5, entry, evenly, set};
use crate::register_clients::PROGRESS;

pub const SLOPPY: Entry = entry("dynamo.sloppy", sloppy)
    .about(Lesson {
        rule: Some("sloppy"),
        property: Some(PROGRESS),
        experiment: Some(Experiment {
            button: SWITCH_OFF,
            change: |scenario| {
                set(scenario, "sloppy", "off");
                scenario.until = Time::from_ms(510);
            },
            shows: Outcome::Succeeds,
        }),
        chapter: "dynamo#sloppy-quorums",
    })
    .answered(
        "C1 had to wait until the network was whole again. C2 found nothing, and rightly so: the write was not done yet.",
        "C1 得等到网络恢复。C2 什么也没读到，但这没有错：那时写入还没有完成。",
    );

fn sloppy() -> Scenario {
    Scenario {
        requests: requests(&[(5, C1, "wx1"), (200, C2, "rx")]),
        faults: faults(&[(10, partition(&[C1, S1, S4, S5])), (250, Fault::HealCuts)]),
        story: story(
            ("Two of three, and they do not meet", "都是三取二，却没有交集"),
            (
                "A write waits for two servers, and so does a read. If spare servers count, they need not share one.",
                "写入等两台服务器，读取也是。如果备用服务器也算数，两者就可能没有交集。",
            ),
            ("What if only S1, S2 and S3 counted?", "如果只有 S1、S2 和 S3 算数呢？"),
            &[
                (
                    10,
                    "C1 writes x, which belongs on S1, S2 and S3. The network splits, and S1 loses the other two.",
                    "C1 写入 x，它应当存在 S1、S2 和 S3 上。网络断成两半，S1 联系不上另外两台。",
                ),
                (
                    187,
                    "S4 and S5 stand in for them. That is enough: C1 is told that 1 is written.",
                    "S4 和 S5 顶替了它们。这就够了：C1 被告知 1 已写入。",
                ),
                (
                    240,
                    "C2 reads later, from S2 and S3, and finds nothing. Dynamo does not promise the newest value.",
                    "C2 随后从 S2 和 S3 读取，什么也没读到。Dynamo 不保证读到最新的值。",
                ),
                (
                    277,
                    "The network is whole again. S4 and S5 bring the value home: it was late, but not lost.",
                    "网络恢复了。S4 和 S5 把值交还回去：它来晚了，但没有丢。",
                ),
            ],
        ),
        ..evenly("dynamo.sloppy", 310)
    }
}

pub const CART: Entry = entry("dynamo.cart", cart).about(Lesson {
    rule: Some("conflict"),
    property: Some(NOTHING_FORGOTTEN),
    experiment: Some(Experiment {
        button: SWITCH_OFF,
        change: |scenario| set(scenario, "conflict", "last"),
        shows: Outcome::Breaks(NOTHING_FORGOTTEN),
    }),
    chapter: "dynamo#the-shopping-cart",
});

fn cart() -> Scenario {
    Scenario {
        requests: requests(&[
            (5, C1, "addbook"),
            (100, C2, "addpen"),
            (190, C1, "removebook"),
            (500, C1, "look"),
        ]),
        faults: faults(&[(95, partition(&[C1, S1, S4])), (410, Fault::HealCuts)]),
        story: story(
            ("Dynamo, 2007: a removed book is back", "Dynamo，2007 年：删掉的书又回来了"),
            (
                "Amazon's customers can change their cart even if servers can't reach each other. Added items are never lost, says the paper, but removed ones may come back.",
                "即使服务器之间联系不上，亚马逊的顾客也能修改购物车。论文说：加入的商品绝不会丢，但删掉的可能会回来。",
            ),
            (
                "What if the servers kept only the later cart?",
                "如果服务器只保留较晚的那个购物车呢？",
            ),
            &[
                (
                    87,
                    "C1 and C2 are a customer's phone and laptop. The cart has a book in it.",
                    "C1 和 C2 是一位顾客的手机和笔记本电脑。购物车里有一本书。",
                ),
                (
                    95,
                    "The network splits. C1, S1 and S4 are cut off from the others.",
                    "网络断成两半。C1、S1 和 S4 与其余节点断开。",
                ),
                (
                    182,
                    "On C2 the customer adds a pen. S2 and S3 have the book and the pen.",
                    "顾客在 C2 上加入一支笔。S2 和 S3 上有书和笔。",
                ),
                (
                    372,
                    "On C1 the customer removes the book. S1 and S4 have an empty cart.",
                    "顾客在 C1 上删掉了书。S1 和 S4 上的购物车是空的。",
                ),
                (
                    472,
                    "The network is whole again. Neither change knew of the other, so S1 and S2 keep both carts.",
                    "网络恢复了。两次修改互不知情，所以 S1 和 S2 把两个购物车都留下。",
                ),
                (
                    540,
                    "C1 gets both, and takes every item that is in either. The pen is safe, and the book is back.",
                    "C1 拿到两个购物车，把其中的商品全部合在一起。笔保住了，书也回来了。",
                ),
            ],
        ),
        ..evenly("dynamo.cart", 560)
    }
}
