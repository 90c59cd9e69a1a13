//! The scripts of the gallery, with their stories. Each experiment changes the script or a fault.

use splitbrain_base::lang::StaticText;
use splitbrain_scenario::gallery::build::{
    add_fault, crash, faults, message, plain, restart, story,
};
use splitbrain_scenario::gallery::{Entry, Experiment, Lesson, Outcome};
use splitbrain_scenario::scenario::{Scenario, Story};
use splitbrain_sim::fault::{Fault, TimedFault};
use splitbrain_sim::protocol::Property;
use splitbrain_sim::time::Time;

use crate::own::stories::{replace, scenario};

pub const ENTRIES: &[Entry] = &[
    entry(
        "own.ping",
        ping,
        "own-protocols#nodes-and-messages",
        Experiment {
            button: StaticText::new("Delay an answer instead and play", "改为延迟一个答复再播放"),
            change: |scenario| {
                let slow = Fault::Delay { message: message(1, 0, 5), by_us: 30_000 };
                scenario.faults = faults(&[(215, slow)]);
            },
            shows: Outcome::Breaks(Property::safety("who is suspected is down")),
        },
    )
    .answered(
        "S was up all the time, only its answer was late. Silence does not tell a slow node from a dead one.",
        "S 一直在运行，只是答复迟到了。沉默分不出一个节点是慢还是宕机。",
    ),
    entry(
        "own.lease",
        lease,
        "own-protocols#clients-and-timers",
        Experiment {
            button: StaticText::new("Switch fencing on and play", "打开隔离令牌再播放"),
            change: |scenario| replace(scenario, "fencing = false", "fencing = true"),
            shows: Outcome::Succeeds,
        },
    )
    .answered(
        "S had seen 2, so it refused the late 1. The writes are in order.",
        "S 见过 2，所以拒绝了迟到的 1。写入的顺序没有乱。",
    ),
    entry(
        "own.election",
        election,
        "own-protocols#memory-and-disk",
        Experiment {
            button: StaticText::new("Write votes to disk and play", "把选票写入磁盘再播放"),
            change: |scenario| {
                replace(scenario, "let voted = none, votes", "disk voted = none\n  let votes");
            },
            shows: Outcome::Succeeds,
        },
    )
    .answered(
        "N3 still knew that it had voted for N2, so N1 got no second vote. One leader in term 1.",
        "N3 还记得自己投给了 N2，所以 N1 没有得到第二票。任期 1 只有一个领导者。",
    ),
    entry(
        "own.commit",
        commit,
        "own-protocols#choices",
        Experiment {
            button: StaticText::new("Crash C and play", "让 C 崩溃再播放"),
            change: |scenario| add_fault(scenario, 25, crash(0)),
            shows: Outcome::Stalls,
        },
    )
    .answered(
        "P1 and P2 have agreed, and can't know how it ended. They wait until C is back.",
        "P1 和 P2 已经同意，却无从得知结果。它们要等 C 恢复。",
    ),
    entry(
        "own.paxos",
        paxos,
        "own-protocols#properties",
        Experiment {
            button: StaticText::new("Ignore what was accepted and play", "忽略已接受的值再播放"),
            change: |scenario| replace(scenario, "latest ? latest[1] : wish", "wish"),
            shows: Outcome::Breaks(Property::safety("one value is chosen, for ever")),
        },
    )
    .answered(
        "“green” was chosen already, and P1 got “blue” chosen as well. So a proposer has to take over what it hears of.",
        "“green” 已经被选定，P1 又让 “blue” 被选定。所以提议者必须采用它得知的值。",
    ),
    entry(
        "own.counter",
        counter,
        "own-protocols#values",
        Experiment {
            button: StaticText::new("Count in memory and play", "只在内存里计数再播放"),
            change: |scenario| replace(scenario, "disk counts", "let counts"),
            shows: Outcome::Breaks(Property::safety("nothing counted is forgotten")),
        },
    )
    .answered(
        "N1 has forgotten what it had not told anybody: one count is lost for good.",
        "N1 忘了还没告诉别人的计数：有一次计数永远丢失了。",
    ),
];

const fn entry(
    id: &'static str,
    make: fn() -> Scenario,
    chapter: &'static str,
    experiment: Experiment,
) -> Entry {
    let lesson = Lesson { experiment: Some(experiment), chapter, ..Lesson::NONE };
    Entry::story(id, "own", make).about(lesson)
}

/// A script with its story. A test reads every script of the gallery.
pub(super) fn told(
    id: &'static str,
    text: &str,
    until_ms: u64,
    faults: Vec<TimedFault>,
    story: Story,
) -> Scenario {
    let scenario = scenario(text).unwrap_or_else(|_| plain("own", until_ms, &[]));
    Scenario { base: Some(id), until: Time::from_ms(until_ms), faults, story, ..scenario }
}

fn ping() -> Scenario {
    let faults = faults(&[(190, crash(1))]);
    told(
        "own.ping",
        include_str!("../scripts/ping.sb"),
        250,
        faults,
        story(
            ("Dead, or only slow?", "是宕机，还是只是慢？"),
            (
                "A failure detector in ten lines: whoever does not answer in time is taken for dead.",
                "十行代码的故障检测器：没有按时答复的节点就被当作宕机。",
            ),
            ("What if S were only slow?", "如果 S 只是慢呢？"),
            &[
                (
                    40,
                    "Every 40 ms C asks S whether it is there, and waits 30 ms for the answer.",
                    "C 每 40 毫秒询问 S 是否还在，并等待答复 30 毫秒。",
                ),
                (59, "S has answered in time.", "S 按时答复了。"),
                (190, "S crashes.", "S 崩溃了。"),
                (
                    230,
                    "There was no answer for 30 ms. C takes S for dead, and is right.",
                    "30 毫秒没有答复。C 认为 S 宕机了，这次它是对的。",
                ),
            ],
        ),
    )
}

fn lease() -> Scenario {
    let slow = Fault::Delay { message: message(1, 3, 1), by_us: 100_000 };
    told(
        "own.lease",
        include_str!("../scripts/lease.sb"),
        170,
        faults(&[(42, slow)]),
        story(
            ("A lease ends, and its holder writes", "租约已结束，持有者仍在写"),
            (
                "A lock service, two clients and a store in thirty lines. The lock alone does not protect the store.",
                "三十行代码：一个锁服务、两个客户端、一个存储。只有锁保护不了存储。",
            ),
            (
                "What if S refused a number that is lower than one it has seen?",
                "如果 S 拒绝比见过的更低的编号呢？",
            ),
            &[
                (
                    20,
                    "C1 has the lock for 60 ms. With it came the number 1.",
                    "C1 得到锁 60 毫秒，附带编号 1。",
                ),
                (42, "C1 writes to S, but the message is slow.", "C1 向 S 写入，但消息很慢。"),
                (
                    70,
                    "The 60 ms are over. L takes the lock back, and C1 notices nothing.",
                    "60 毫秒到了。L 收回了锁，C1 毫无察觉。",
                ),
                (105, "C2 has the lock now, with the number 2.", "现在 C2 得到了锁，编号 2。"),
                (135, "C2 has written to S.", "C2 已写入 S。"),
                (
                    149,
                    "Only now the write of C1 arrives, and S takes it: 1 after 2.",
                    "C1 的写入此时才到达，S 接受了它：1 排在 2 之后。",
                ),
            ],
        ),
    )
}

fn election() -> Scenario {
    let faults = faults(&[(118, crash(2)), (121, restart(2))]);
    told(
        "own.election",
        include_str!("../scripts/election.sb"),
        180,
        faults,
        story(
            ("Who forgets a vote votes twice", "忘记投过票，就会投两次"),
            (
                "A majority elects a leader. That is safe only if nobody votes twice in a term.",
                "多数派选出领导者。只有每个任期没人投两次票，这才安全。",
            ),
            ("What if votes were written to disk?", "如果把选票写入磁盘呢？"),
            &[
                (
                    103,
                    "N2 has heard of no leader, and asks for votes in term 1.",
                    "N2 没有听说领导者，于是在任期 1 请求选票。",
                ),
                (113, "N1 does the same, a moment later.", "片刻之后，N1 也这样做。"),
                (117, "N3 votes for N2.", "N3 投票给 N2。"),
                (
                    121,
                    "N3 crashes and starts again. Its vote was only in memory.",
                    "N3 崩溃后重新启动。它的选票只在内存里。",
                ),
                (
                    127,
                    "N3 votes once more, this time for N1. And N2 leads, with two votes of three.",
                    "N3 又投了一次票，这次投给 N1。而 N2 凭三票中的两票成为领导者。",
                ),
                (
                    140,
                    "N1 has two votes as well: two leaders in one term.",
                    "N1 也有了两票：一个任期里有两个领导者。",
                ),
            ],
        ),
    )
}

fn commit() -> Scenario {
    told(
        "own.commit",
        include_str!("../scripts/commit.sb"),
        80,
        Vec::new(),
        story(
            ("One objection is enough", "一票反对就够了"),
            (
                "Two-phase commit in thirty lines. Whether a participant agrees is left open by “either … or”.",
                "三十行代码的两阶段提交。参与者是否同意由 “either … or” 决定。",
            ),
            ("What if C crashed before it decides?", "如果 C 在作出决定之前崩溃呢？"),
            &[
                (
                    1,
                    "C asks P1, P2 and P3 whether they can commit.",
                    "C 询问 P1、P2 和 P3 能否提交。",
                ),
                (
                    15,
                    "P1 and P2 agree, and write that to disk before they say so. P3 objects.",
                    "P1 和 P2 同意，并在答复之前把它写入磁盘。P3 反对。",
                ),
                (
                    30,
                    "One objection is enough: C decides to abort, on disk first.",
                    "一票反对就够了：C 决定中止，并先写入磁盘。",
                ),
                (
                    45,
                    "All have heard of it. Nobody is in doubt.",
                    "所有节点都知道了，没有人处于疑问之中。",
                ),
            ],
        ),
    )
}

fn paxos() -> Scenario {
    told(
        "own.paxos",
        include_str!("../scripts/paxos.sb"),
        160,
        Vec::new(),
        story(
            ("Paxos in fifty lines", "五十行代码的 Paxos"),
            (
                "Two proposers want different values. One is chosen, and both are told the same.",
                "两个提议者想要不同的值。只有一个被选定，双方得到相同的答复。",
            ),
            ("What if P1 stuck to its own value?", "如果 P1 坚持自己的值呢？"),
            &[
                (
                    1,
                    "P1 proposes “blue”. First it asks A1, A2 and A3 for a promise.",
                    "P1 提议 “blue”。它先请求 A1、A2 和 A3 作出承诺。",
                ),
                (6, "P2 proposes “green”, with a higher ballot.", "P2 提议 “green”，编号更高。"),
                (
                    20,
                    "A1 and A3 have promised P1 to listen, and then P2, who is higher.",
                    "A1 和 A3 先向 P1 作出承诺，然后又向编号更高的 P2 承诺。",
                ),
                (
                    39,
                    "So A2 refuses “blue”, and accepts “green”.",
                    "因此 A2 拒绝 “blue”，接受 “green”。",
                ),
                (
                    53,
                    "P2 knows of two who have accepted “green”: it is chosen.",
                    "P2 得知有两个接受者接受了 “green”：它被选定了。",
                ),
                (
                    113,
                    "P1 tries again, and hears of “green”. So it proposes “green”, too.",
                    "P1 再次尝试，得知了 “green”，于是也提议 “green”。",
                ),
                (141, "P1 answers “green” as well.", "P1 也答复 “green”。"),
            ],
        ),
    )
}

fn counter() -> Scenario {
    let faults = faults(&[(65, crash(0)), (110, restart(0))]);
    told(
        "own.counter",
        include_str!("../scripts/counter.sb"),
        260,
        faults,
        story(
            ("A counter that never disagrees for long", "分歧不会太久的计数器"),
            (
                "Each node counts for itself and tells the others now and then. No node has to wait for another.",
                "每个节点各自计数，并不时告诉其他节点。没有节点需要等待别人。",
            ),
            ("What if counts were kept in memory only?", "如果计数只保存在内存里呢？"),
            &[
                (21, "N1, N2 and N3 have counted one each.", "N1、N2 和 N3 各自计了一次数。"),
                (
                    57,
                    "They tell each other, and every node keeps the highest number of each.",
                    "它们互相告知，每个节点都保留各方的最大计数。",
                ),
                (
                    65,
                    "N1 has counted once more, and crashes before it can tell anybody.",
                    "N1 又计了一次数，还没来得及告诉别人就崩溃了。",
                ),
                (
                    110,
                    "N1 is back, and finds its two on disk.",
                    "N1 恢复了，并在磁盘上找到自己的两次计数。",
                ),
                (200, "Now all know of four.", "现在所有节点都知道总数是四。"),
            ],
        ),
    )
}
