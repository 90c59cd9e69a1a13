//! How a cart is stored, and how a server that was down catches up.

use splitbrain_base::lang::StaticText;
use splitbrain_scenario::gallery::build::{SWITCH_OFF, crash, faults, requests, restart, story};
use splitbrain_scenario::gallery::{Entry, Experiment, Lesson, Outcome};
use splitbrain_scenario::scenario::Scenario;

use crate::dynamo::NOTHING_FORGOTTEN;
use crate::dynamo::stories::{C1, C2, S3, entry, evenly, params, set};

pub const FIRST: Entry = entry("dynamo.first", first)
    .about(Lesson {
        rule: Some("conflict"),
        property: Some(NOTHING_FORGOTTEN),
        experiment: Some(Experiment {
            button: StaticText::new("Add both at once and play", "同时加入再播放"),
            change: |scenario| {
                let asked = [(5, C1, "addbook"), (10, C2, "addpen"), (120, C1, "look")];
                scenario.requests = requests(&asked);
            },
            shows: Outcome::Succeeds,
        }),
        chapter: "dynamo#versions",
    })
    .answered(
        "Neither change knew of the other, so the servers kept both carts. C1 merged them, and sees the book and the pen.",
        "两次修改互不知情，所以服务器把两个购物车都留下了。C1 合并它们，看到了书和笔。",
    );

fn first() -> Scenario {
    Scenario {
        params: params(&[("spare", "0")]),
        requests: requests(&[(5, C1, "addbook"), (100, C2, "addpen")]),
        story: story(
            ("One cart on three servers", "三台服务器上的一个购物车"),
            (
                "A customer fills a shopping cart from a phone and a laptop. Each change replaces the cart that it has read.",
                "一位顾客用手机和笔记本电脑往购物车里加东西。每次修改都取代它读到的那个购物车。",
            ),
            ("What if both add something at the same time?", "如果两边同时加入商品呢？"),
            &[
                (
                    5,
                    "C1, the phone, wants to add a book. First it asks S1 for the cart.",
                    "手机 C1 想加入一本书。它先向 S1 索要购物车。",
                ),
                (
                    45,
                    "The cart is empty. C1 puts the book in and sends it back to S1.",
                    "购物车是空的。C1 把书放进去，发回给 S1。",
                ),
                (
                    87,
                    "S1 has passed it on. When two of three servers had it, S1 told C1 that it is done.",
                    "S1 把它转发了出去。三台中有两台保存后，S1 告诉 C1 已完成。",
                ),
                (
                    140,
                    "C2, the laptop, has asked S2: no server leads. It finds the book and adds a pen.",
                    "笔记本电脑 C2 问的是 S2：这里没有领导者。它看到了书，又加入一支笔。",
                ),
                (
                    182,
                    "C2 said which cart it had read. So the servers could drop that one, and keep the new one.",
                    "C2 说明了自己读到的是哪个购物车。所以服务器可以丢掉旧的，只留新的。",
                ),
            ],
        ),
        ..evenly("dynamo.first", 200)
    }
}

pub const REPAIR: Entry = entry("dynamo.repair", repair)
    .about(Lesson {
        rule: Some("repair"),
        property: Some(NOTHING_FORGOTTEN),
        experiment: Some(Experiment {
            button: SWITCH_OFF,
            change: |scenario| set(scenario, "repair", "off"),
            shows: Outcome::Succeeds,
        }),
        chapter: "dynamo#read-repair",
    })
    .answered(
        "C2 still finds the book. But S3 stays empty: there are two copies instead of three.",
        "C2 仍然看得到书。但 S3 一直是空的：副本只有两份，而不是三份。",
    );

fn repair() -> Scenario {
    Scenario {
        params: params(&[("spare", "0")]),
        requests: requests(&[(5, C1, "addbook"), (110, C2, "look")]),
        faults: faults(&[(50, crash(S3)), (100, restart(S3))]),
        story: story(
            ("A read repairs an old copy", "读取顺便修复旧副本"),
            (
                "A server misses a write. The next read notices it, and brings the server up to date.",
                "一台服务器错过了写入。下一次读取发现了这一点，并把它补上。",
            ),
            ("What if reads repaired nothing?", "如果读取不做修复呢？"),
            &[
                (
                    50,
                    "C1 adds a book to the cart. Just then S3 crashes.",
                    "C1 往购物车里加入一本书。就在这时 S3 崩溃了。",
                ),
                (
                    100,
                    "S1 and S2 were enough to store it. S3 is back, and knows nothing of the book.",
                    "有 S1 和 S2 保存就够了。S3 回来了，但不知道有这本书。",
                ),
                (
                    140,
                    "C2 looks at the cart. S2 compares the answers, and notices that S3 has nothing.",
                    "C2 查看购物车。S2 比较各个答复，发现 S3 什么也没有。",
                ),
                (
                    151,
                    "S2 has sent the cart to S3. There are three copies again.",
                    "S2 把购物车发给了 S3。副本又是三份了。",
                ),
            ],
        ),
        ..evenly("dynamo.repair", 170)
    }
}

pub const HANDOFF: Entry = entry("dynamo.handoff", handoff)
    .about(Lesson {
        rule: Some("handoff"),
        property: Some(NOTHING_FORGOTTEN),
        experiment: Some(Experiment {
            button: SWITCH_OFF,
            change: |scenario| set(scenario, "handoff", "off"),
            shows: Outcome::Succeeds,
        }),
        chapter: "dynamo#hinted-handoff",
    })
    .answered(
        "The third copy stays on S4, which nobody asks while all is well. S3 stays empty.",
        "第三份副本留在 S4 上，而一切正常时没有人会问它。S3 一直是空的。",
    );

fn handoff() -> Scenario {
    Scenario {
        params: params(&[("spare", "1")]),
        requests: requests(&[(5, C1, "addbook")]),
        faults: faults(&[(50, crash(S3)), (180, restart(S3))]),
        story: story(
            ("A spare server stands in", "备用服务器来顶替"),
            (
                "While a server is down, another one takes its copy, as a neighbour takes a parcel.",
                "一台服务器宕机时，另一台替它收下副本，就像邻居代收包裹。",
            ),
            ("What if S4 never handed it back?", "如果 S4 一直不交还呢？"),
            &[
                (
                    50,
                    "The cart belongs on S1, S2 and S3. While C1 adds a book, S3 crashes.",
                    "购物车应当存在 S1、S2 和 S3 上。C1 加入一本书时，S3 崩溃了。",
                ),
                (
                    116,
                    "S3 does not answer. So S1 gives the third copy to S4, with a hint: this is for S3.",
                    "S3 没有答复。于是 S1 把第三份副本交给 S4，并附上提示：这是给 S3 的。",
                ),
                (227, "S3 is back, and S4 brings it the cart.", "S3 回来了，S4 把购物车交给它。"),
                (
                    238,
                    "S3 has it on disk. Only now does S4 drop its own copy.",
                    "S3 已把它写入磁盘。这时 S4 才删掉自己那一份。",
                ),
            ],
        ),
        ..evenly("dynamo.handoff", 260)
    }
}
