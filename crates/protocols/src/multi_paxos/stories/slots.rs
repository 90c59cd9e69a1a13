//! What becomes of single slots: when the leader crashes, when there is a gap, and when they are
//! executed in the wrong order.

use splitbrain_base::lang::StaticText;
use splitbrain_scenario::gallery::build::{
    SWITCH_OFF, SWITCH_ON, add_fault, crash, faults, message, requests, story,
};
use splitbrain_scenario::gallery::{Entry, Experiment, Lesson, Outcome};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::fault::Fault;
use splitbrain_sim::time::Time;

use crate::multi_paxos::stories::{C1, C2, S1, S2, S3, entry, params, plain, set};
use crate::multi_paxos::{AGREEMENT, STATE_MACHINES};

pub const FIRST: Entry = entry("multipaxos.first", first)
    .about(Lesson {
        rule: Some("q1"),
        property: Some(AGREEMENT),
        experiment: Some(Experiment {
            button: StaticText::new("Crash S3 at the start and play", "让 S3 一开始就崩溃再播放"),
            change: |scenario| add_fault(scenario, 1, crash(S3)),
            shows: Outcome::Succeeds,
        }),
        chapter: "multi-paxos#without-faults",
    })
    .answered(
        "S1 and S2 are a majority, and two promises are enough. C2 finds x = 1.",
        "S1 和 S2 就是多数派，两个承诺就够。C2 读到 x = 1。",
    );

fn first() -> Scenario {
    Scenario {
        base: Some("multipaxos.first"),
        story: story(
            ("One promise for the whole log", "一次承诺，管整份日志"),
            (
                "Paxos decides one value. Here it decides one after another, and asks for promises only once.",
                "Paxos 只决定一个值。这里它一个接一个地决定，却只请求一次承诺。",
            ),
            ("What if one of the three servers were down?", "如果三个服务器中有一个停机呢？"),
            &[
                (
                    5,
                    "Nobody leads yet, and S1 wants to. It asks the others for a promise, for all slots that will ever come.",
                    "还没有领导者，S1 想担任。它请求别人作出承诺，对今后的所有槽位都有效。",
                ),
                (
                    27,
                    "S2 and S3 have promised to accept nothing with a lower ballot. S1 leads.",
                    "S2 和 S3 已承诺：不再接受编号更低的提案。S1 成为领导者。",
                ),
                (
                    50,
                    "C1 wants to write x = 1. S1 proposes that for slot 1, and needs no new promises for it.",
                    "C1 想写入 x = 1。S1 为槽位 1 提议它，不需要新的承诺。",
                ),
                (
                    62,
                    "S2 and S3 have accepted it, and have it on disk. What slot 1 holds is chosen, for ever.",
                    "S2 和 S3 已接受，并写入了磁盘。槽位 1 的内容从此选定，永不改变。",
                ),
                (
                    82,
                    "S1 has heard of it, and told C1 that x = 1 is written.",
                    "S1 得知后，告诉 C1：x = 1 已写入。",
                ),
                (
                    192,
                    "C2 wanted to read x. That has taken slot 2, and it finds x = 1.",
                    "C2 想读取 x。这次读取占用了槽位 2，读到 x = 1。",
                ),
            ],
        ),
        ..plain()
    }
}

pub const CRASH: Entry = entry("multipaxos.crash", leader_crashes)
    .about(Lesson {
        rule: Some("adopt"),
        property: Some(AGREEMENT),
        experiment: Some(Experiment {
            button: SWITCH_OFF,
            change: |scenario| set(scenario, "adopt", "ignore"),
            shows: Outcome::Breaks(AGREEMENT),
        }),
        chapter: "multi-paxos#the-leader-crashes",
    })
    .answered(
        "S2 puts a no-op into slot 1, where x = 1 was chosen. Now two values are chosen there.",
        "S2 在槽位 1 填入空操作，而那里已选定 x = 1。现在那里选定了两个值。",
    );

fn leader_crashes() -> Scenario {
    Scenario {
        base: Some("multipaxos.crash"),
        requests: requests(&[
            (5, S1, "timeout"),
            (40, C1, "wx1"),
            (90, S2, "timeout"),
            (200, C2, "rx"),
        ]),
        faults: faults(&[(65, crash(S1))]),
        until: Time::from_ms(290),
        story: story(
            ("Chosen, and nobody knows it", "已经选定，却无人知道"),
            (
                "The leader crashes before it hears that a value is chosen. The next one has to find out.",
                "领导者还没得知某个值已选定就崩溃了。下一个领导者必须自己查明。",
            ),
            (
                "What if the new leader did not care what was accepted before?",
                "如果新领导者不理会以前接受过什么呢？",
            ),
            &[
                (
                    62,
                    "S2 and S3 have accepted x = 1 in slot 1. So it is chosen, but nobody knows that yet.",
                    "S2 和 S3 在槽位 1 接受了 x = 1。它已选定，但还没有人知道。",
                ),
                (65, "S1 was about to hear of it, and crashes.", "S1 正要得知这件事，却崩溃了。"),
                (
                    101,
                    "S2 wants to lead with a higher ballot. S3 promises, and reports what it has accepted.",
                    "S2 想用更高的编号领导。S3 作出承诺，并报告自己接受过什么。",
                ),
                (
                    112,
                    "S2 leads. It can’t know whether x = 1 was chosen, so it proposes the same value again.",
                    "S2 成为领导者。它无法知道 x = 1 是否已选定，于是再次提议同一个值。",
                ),
                (
                    144,
                    "S2 has executed the command, and tells C1 that x = 1 is written. C1 had asked S1.",
                    "S2 执行了这个命令，告诉 C1：x = 1 已写入。当初 C1 问的是 S1。",
                ),
                (242, "C2 finds x = 1.", "C2 读到 x = 1。"),
            ],
        ),
        ..plain()
    }
}

pub const GAP: Entry = entry("multipaxos.gap", gap_in_the_log)
    .about(Lesson {
        rule: Some("adopt"),
        property: Some(AGREEMENT),
        experiment: Some(Experiment {
            button: SWITCH_ON,
            change: |scenario| set(scenario, "adopt", "highest"),
            shows: Outcome::Succeeds,
        }),
        chapter: "multi-paxos#a-gap",
    })
    .answered(
        "S3 reports y = 2 in slot 2, and S2 proposes it again. Only the gap gets a no-op.",
        "S3 报告槽位 2 有 y = 2，S2 再次提议它。只有空缺处填入空操作。",
    );

fn lost_slot() -> [(u64, Fault); 2] {
    [
        (55, Fault::Drop { message: message(S1, S2, 3) }),
        (55, Fault::Drop { message: message(S1, S3, 3) }),
    ]
}

fn gap_in_the_log() -> Scenario {
    let [first, second] = lost_slot();
    Scenario {
        base: Some("multipaxos.gap"),
        params: params(&[("adopt", "prefix")]),
        requests: requests(&[
            (5, S1, "timeout"),
            (40, C1, "wx1"),
            (43, C2, "wy2"),
            (115, S2, "timeout"),
        ]),
        faults: faults(&[first, second, (98, crash(S1))]),
        until: Time::from_ms(300),
        story: story(
            ("A gap in the log", "日志中的空缺"),
            (
                "A leader works on several slots at a time. The second may be chosen before the first.",
                "领导者同时处理多个槽位。第二个可能先于第一个选定。",
            ),
            (
                "What if the new leader also looked behind the gap?",
                "如果新领导者也查看空缺之后的槽位呢？",
            ),
            &[
                (
                    55,
                    "S1 has proposed x = 1 for slot 1. Both messages are lost, so S1 alone has it.",
                    "S1 为槽位 1 提议了 x = 1。两条消息都丢了，只有 S1 有它。",
                ),
                (
                    95,
                    "Slot 2 has gone well: y = 2 is chosen there. It can’t be executed before slot 1 is.",
                    "槽位 2 一切顺利：那里选定了 y = 2。但要等槽位 1 之后才能执行。",
                ),
                (98, "S1 crashes.", "S1 崩溃了。"),
                (
                    137,
                    "S2 leads. Neither S2 nor S3 has voted in slot 1, so S2 puts a no-op there. Behind the gap it does the same.",
                    "S2 成为领导者。S2 和 S3 都没有在槽位 1 投过票，S2 填入空操作。空缺之后它也照样填。",
                ),
                (
                    150,
                    "That was wrong: in slot 2 something was chosen. Now a second value is chosen there.",
                    "这就错了：槽位 2 已选定过一个值。现在那里又选定了第二个。",
                ),
            ],
        ),
        ..plain()
    }
}

pub const ORDER: Entry = entry("multipaxos.order", wrong_order)
    .about(Lesson {
        rule: Some("apply"),
        property: Some(STATE_MACHINES),
        experiment: Some(Experiment {
            button: SWITCH_ON,
            change: |scenario| set(scenario, "apply", "order"),
            shows: Outcome::Succeeds,
        }),
        chapter: "multi-paxos#in-order",
    })
    .answered(
        "S1 waits for slot 1, too. So x = 2 comes last everywhere, and both clients find it.",
        "S1 也等待槽位 1。于是处处都是 x = 2 排在最后，两个客户端都读到它。",
    );

fn wrong_order() -> Scenario {
    let [first, second] = lost_slot();
    Scenario {
        base: Some("multipaxos.order"),
        params: params(&[("apply", "any")]),
        requests: requests(&[
            (5, S1, "timeout"),
            (40, C1, "wx1"),
            (43, C2, "wx2"),
            (200, C1, "rx"),
            (270, S2, "timeout"),
            (300, C2, "rx"),
        ]),
        faults: faults(&[first, second, (260, crash(S1))]),
        until: Time::from_ms(480),
        story: story(
            ("Chosen is not yet executed", "选定之后，还不能执行"),
            (
                "A leader executes commands as soon as they are chosen. Another server goes by the order of the slots.",
                "领导者在命令选定后立即执行，别的服务器则按槽位的顺序执行。",
            ),
            ("What if the leader waited for the slots before?", "如果领导者等待前面的槽位呢？"),
            &[
                (
                    55,
                    "S1 has proposed x = 1 for slot 1. Both messages are lost.",
                    "S1 为槽位 1 提议了 x = 1。两条消息都丢了。",
                ),
                (
                    95,
                    "In slot 2 x = 2 is chosen, and S1 executes it at once.",
                    "槽位 2 选定了 x = 2，S1 立即执行。",
                ),
                (
                    148,
                    "S1 has tried again, and slot 1 is chosen, too. So x = 1 comes last at S1.",
                    "S1 再试了一次，槽位 1 也选定了。于是在 S1 上，x = 1 排在最后。",
                ),
                (
                    187,
                    "S2 and S3 learn both slots and execute them in order. With them x = 2 comes last.",
                    "S2 和 S3 得知两个槽位，按顺序执行。在它们那里，x = 2 排在最后。",
                ),
                (262, "C1 reads x, and finds 1.", "C1 读取 x，得到 1。"),
                (
                    442,
                    "S1 has crashed, and S2 leads. C2 finds x = 2, although nobody has written since.",
                    "S1 崩溃了，S2 成为领导者。C2 读到 x = 2，尽管此后没有人写过。",
                ),
            ],
        ),
        ..plain()
    }
}
