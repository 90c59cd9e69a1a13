//! Exercises: a path from a lost message to Paxos. Each script has a mistake, which its own run
//! shows, and whatever judges the solution stands below its line `exercise`.

use splitbrain_base::lang::StaticText;
use splitbrain_scenario::gallery::build::{crash, faults, message, restart, story};
use splitbrain_scenario::gallery::{Entry, Lesson};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::fault::Fault;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::world::network::LinkConfig;

use crate::own::stories::gallery::told;

pub const ENTRIES: &[Entry] = &[
    exercise("own.again", again),
    exercise("own.twice", twice),
    exercise("own.late", late),
    exercise("own.vote", vote),
    exercise("own.doubt", doubt),
    exercise("own.count", count),
    exercise("own.quorum", quorum),
    exercise("own.adopt", adopt),
];

const fn exercise(id: &'static str, make: fn() -> Scenario) -> Entry {
    let lesson = Lesson { chapter: "own-protocols#exercises", ..Lesson::NONE };
    Entry::exercise(id, "own", make).about(lesson)
}

/// An exercise with what its run shows at the end.
fn mistaken(
    id: &'static str,
    script: &str,
    until_ms: u64,
    list: &[(u64, Fault)],
    title: StaticText,
    summary: StaticText,
    shown: (u64, &'static str, &'static str),
) -> Scenario {
    let story = story((title.en, title.zh), (summary.en, summary.zh), ("", ""), &[shown]);
    told(id, script, until_ms, faults(list), story)
}

/// With this seed the first two messages from C get lost, whenever they are sent: whoever says it
/// only once more is not heard.
const LOSES_TWO: u64 = 6;

fn again() -> Scenario {
    let mut scenario = mistaken(
        "own.again",
        include_str!("../scripts/ask_again.sb"),
        400,
        &[],
        StaticText::new("Exercise 1: Say it again", "练习 1：再说一遍"),
        StaticText::new(
            "A message is lost, and nobody sends it again.",
            "一条消息丢失了，没有人重发。",
        ),
        (10, "The message is lost. C waits for ever.", "消息丢失了。C 会永远等下去。"),
    );
    let lossy = LinkConfig { loss_ppm: 600_000, ..scenario.network.default };
    scenario.network.links.insert((NodeId(0), NodeId(1)), lossy);
    Scenario { seed: LOSES_TWO, ..scenario }
}

fn twice() -> Scenario {
    mistaken(
        "own.twice",
        include_str!("../scripts/pay_once.sb"),
        200,
        &[(18, Fault::Drop { message: message(2, 0, 1) })],
        StaticText::new("Exercise 2: Heard twice, done once", "练习 2：听到两次，只做一次"),
        StaticText::new(
            "Whoever hears no answer asks again. The request may have been carried out all the same.",
            "没有得到答复就会再问一次，而请求可能早已执行。",
        ),
        (
            60,
            "C1 has heard no thanks and paid again: B has 30 instead of 20.",
            "C1 没有听到答谢，又付了一次：B 有 30，而不是 20。",
        ),
    )
}

fn late() -> Scenario {
    mistaken(
        "own.late",
        include_str!("../scripts/too_late.sb"),
        200,
        &[(42, Fault::Delay { message: message(1, 3, 1), by_us: 100_000 })],
        StaticText::new("Exercise 3: Too late to write", "练习 3：写得太晚"),
        StaticText::new(
            "A lock ends by its time, and its holder does not notice.",
            "锁按时间结束，而持有者没有察觉。",
        ),
        (
            149,
            "The write of C1 arrives after that of C2, and S takes it.",
            "C1 的写入在 C2 之后才到达，S 接受了它。",
        ),
    )
}

fn vote() -> Scenario {
    mistaken(
        "own.vote",
        include_str!("../scripts/vote_once.sb"),
        180,
        &[(118, crash(2)), (121, restart(2))],
        StaticText::new("Exercise 4: One vote a term", "练习 4：每个任期一票"),
        StaticText::new(
            "A voter crashes, and has forgotten that it voted.",
            "投票者崩溃后，忘了自己投过票。",
        ),
        (
            140,
            "N3 has voted for N2, and then for N1. Both lead in the same term.",
            "N3 先投给 N2，又投给 N1。两者在同一个任期里都成了领导者。",
        ),
    )
}

/// Cuts the link between two nodes.
fn cut(a: u16, b: u16) -> Fault {
    Fault::Cut { a: NodeId(a), b: NodeId(b) }
}

fn doubt() -> Scenario {
    mistaken(
        "own.doubt",
        include_str!("../scripts/in_doubt.sb"),
        300,
        &[(30, cut(0, 2)), (130, Fault::HealCuts)],
        StaticText::new("Exercise 5: In doubt", "练习 5：处于疑问之中"),
        StaticText::new(
            "A participant has agreed, and hears nothing more.",
            "参与者同意之后，再也没有听到消息。",
        ),
        (
            116,
            "P2 has heard nothing for 100 ms and aborts. P1 has committed.",
            "P2 有 100 毫秒没有听到消息，于是中止。P1 已经提交。",
        ),
    )
}

fn count() -> Scenario {
    mistaken(
        "own.count",
        include_str!("../scripts/count_once.sb"),
        200,
        &[],
        StaticText::new("Exercise 6: Merge, don’t add", "练习 6：合并，而不是相加"),
        StaticText::new(
            "Three nodes tell each other what they have counted, again and again.",
            "三个节点反复互相告知各自的计数。",
        ),
        (62, "Four were counted in all. N1 already says five.", "总共计了四次，N1 却已经说是五。"),
    )
}

fn quorum() -> Scenario {
    let late = |message, by_us| Fault::Delay { message, by_us };
    mistaken(
        "own.quorum",
        include_str!("../scripts/meeting_quorums.sb"),
        180,
        &[
            (20, crash(4)),
            (26, late(message(0, 2, 2), 60_000)),
            (62, late(message(1, 3, 1), 30_000)),
        ],
        StaticText::new("Exercise 7: Quorums that meet", "练习 7：相交的法定人数"),
        StaticText::new(
            "Three replicas hold a number, and one is down. How many have to be asked?",
            "三个副本保存一个数，其中一个停机了。需要问几个？",
        ),
        (
            105,
            "C1 has written 1 to R2 alone. C2 has asked another replica, and finds nothing.",
            "C1 只把 1 写到了 R2。C2 问的是另一个副本，什么也没读到。",
        ),
    )
}

fn adopt() -> Scenario {
    let lost = |message| Fault::Drop { message };
    mistaken(
        "own.adopt",
        include_str!("../scripts/keep_value.sb"),
        200,
        &[
            (27, lost(message(0, 3, 2))),
            (27, lost(message(0, 4, 2))),
            (70, lost(message(1, 2, 2))),
            (81, crash(4)),
        ],
        StaticText::new("Exercise 8: Which value in Paxos?", "练习 8：Paxos 里该提议哪个值？"),
        StaticText::new(
            "A proposer sticks to its own value, although another may be chosen.",
            "提议者坚持自己的值，而另一个值可能已被选定。",
        ),
        (130, "“green” was chosen. Now “blue” is.", "先前选定的是 “green”，现在却是 “blue”。"),
    )
}
