//! Small histories derived from the definitions of the levels: what holds of each, which answer
//! breaks the rest, and what is said about it in both languages.

use splitbrain_import::history::read::read;
use splitbrain_import::history::view::levels::Level;
use splitbrain_import::history::view::{Choices, ImportedHistory, Status};
use splitbrain_presentation::events::lanes::isolation::SHOWN;

struct Case {
    /// As in Jepsen's log, without the colons of keywords.
    events: &'static str,
    /// The levels from the strongest: those that hold, and those that don't. Of transactions, the
    /// five that a simulated run shows.
    holds: &'static str,
    /// The line of the answer without an explanation.
    line: Option<u32>,
    en: &'static [&'static str],
    zh: &'static [&'static str],
}

const HOLDS: Case = Case { events: "", holds: "", line: None, en: &[], zh: &[] };

const TRANSACTIONS: [Case; 9] = [
    // Fekete, O'Neil and O'Neil, "A Read-Only Transaction Anomaly Under Snapshot Isolation", 2004.
    Case {
        events: "2 invoke txn [[:r x nil] [:r y nil] [:w x 11]]\n\
                 1 invoke txn [[:r y nil] [:w y 20]]\n\
                 1 ok txn [[:r y nil] [:w y 20]]\n\
                 3 invoke txn [[:r x nil] [:r y nil]]\n\
                 3 ok txn [[:r x nil] [:r y 20]]\n\
                 2 ok txn [[:r x nil] [:r y nil] [:w x 11]]",
        holds: "✗✗✓✓✓",
        line: Some(6),
        en: &[
            "Line 1 precedes line 2: it read y without seeing line 2’s write 20.",
            "Line 2 precedes line 4: line 4 read its write 20 from y.",
            "Line 4 precedes line 1: it read x without seeing line 1’s write 11.",
        ],
        zh: &[
            "第 1 行先于第 2 行：它读 y 时没有看到第 2 行写入的 20。",
            "第 2 行先于第 4 行：第 4 行在 y 中读到了它的 20。",
            "第 4 行先于第 1 行：它读 x 时没有看到第 1 行写入的 11。",
        ],
    },
    // A client does not find what it wrote itself: nothing that keeps the order of sessions holds.
    Case {
        events: "1 invoke txn [[:w x 1]]\n1 ok txn [[:w x 1]]\n\
                 1 invoke txn [[:r x nil]]\n1 ok txn [[:r x nil]]",
        holds: "✗✗✗✗✓",
        line: Some(4),
        en: &[
            "Line 3 precedes line 1: it read x without seeing line 1’s write 1.",
            "Line 1 precedes line 3: the same process ran it first.",
        ],
        zh: &[
            "第 3 行先于第 1 行：它读 x 时没有看到第 1 行写入的 1。",
            "第 1 行先于第 3 行：同一进程先执行了它。",
        ],
    },
    // Half of a transaction that was never answered is seen.
    Case {
        events: "1 invoke txn [[:w x 1] [:w y 1]]\n\
                 2 invoke txn [[:r x nil] [:r y nil]]\n2 ok txn [[:r x 1] [:r y nil]]",
        holds: "✗✗✗✗✓",
        line: Some(3),
        en: &[
            "Line 1 precedes line 2: line 2 read its write 1 from x. This is read skew.",
            "Line 2 precedes line 1: it read y without seeing line 1’s write 1.",
        ],
        zh: &[
            "第 1 行先于第 2 行：第 2 行在 x 中读到了它的 1。这是读偏斜。",
            "第 2 行先于第 1 行：它读 y 时没有看到第 1 行写入的 1。",
        ],
    },
    // It may also happen late.
    Case {
        events: "1 invoke txn [[:w x 1] [:w y 1]]\n\
                 2 invoke txn [[:r x nil] [:r y nil]]\n2 ok txn [[:r x nil] [:r y nil]]\n\
                 3 invoke txn [[:r x nil] [:r y nil]]\n3 ok txn [[:r x 1] [:r y 1]]",
        holds: "✓✓✓✓✓",
        ..HOLDS
    },
    // But not be undone for another client who asks later, unless the clock does not count.
    Case {
        events: "1 invoke txn [[:w x 1]]\n\
                 2 invoke txn [[:r x nil]]\n2 ok txn [[:r x 1]]\n\
                 3 invoke txn [[:r x nil]]\n3 ok txn [[:r x nil]]",
        holds: "✗✓✓✓✓",
        line: Some(5),
        en: &[
            "Line 1 precedes line 2: line 2 read its write 1 from x.",
            "Line 2 precedes line 4: it completed before line 4 started.",
            "Line 4 precedes line 1: it read x without seeing line 1’s write 1.",
        ],
        zh: &[
            "第 1 行先于第 2 行：第 2 行在 x 中读到了它的 1。",
            "第 2 行先于第 4 行：它在第 4 行开始之前已经完成。",
            "第 4 行先于第 1 行：它读 x 时没有看到第 1 行写入的 1。",
        ],
    },
    // A lost update, although nobody can tell which of the two came first.
    Case {
        events: "1 invoke txn [[:r x nil] [:w x 1]]\n2 invoke txn [[:r x nil] [:w x 2]]\n\
                 1 ok txn [[:r x nil] [:w x 1]]\n2 ok txn [[:r x nil] [:w x 2]]",
        holds: "✗✗✗✓✓",
        line: Some(4),
        en: &[
            "Lost update: line 1 and line 2 read the same version of x, and both updated it. One of them should have seen the other’s write.",
        ],
        zh: &[
            "更新丢失：第 1 行和第 2 行读到 x 的同一个版本，又都修改了它。其中一个本应看到另一个的写入。",
        ],
    },
    // The answer without an explanation is that of the reader, and not the failure behind it.
    Case {
        events: "1 invoke txn [[:append x 1]]\n\
                 2 invoke txn [[:r x nil]]\n2 ok txn [[:r x [1]]]\n1 fail txn [[:append x 1]]",
        holds: "✗✗✗✗✗",
        line: Some(3),
        en: &["Line 2 read 1 from x, written by line 1, which aborted."],
        zh: &["第 2 行在 x 中读到 1，它由已中止的第 1 行写入。"],
    },
    // Only who reads the list tells in which order it was written, and that this was the wrong one.
    Case {
        events: "1 invoke txn [[:append x 1]]\n1 ok txn [[:append x 1]]\n\
                 2 invoke txn [[:append x 2]]\n2 ok txn [[:append x 2]]\n\
                 3 invoke txn [[:r x nil]]\n3 ok txn [[:r x [2 1]]]",
        holds: "✗✓✓✓✓",
        line: Some(6),
        en: &[
            "Line 1 precedes line 3: it completed before line 3 started.",
            "Line 3 precedes line 1: in x, its write 2 comes before 1.",
        ],
        zh: &[
            "第 1 行先于第 3 行：它在第 3 行开始之前已经完成。",
            "第 3 行先于第 1 行：在 x 中，它的 2 先于 1。",
        ],
    },
    // One reader has seen both transactions, and each of them replaced the other somewhere.
    Case {
        events: "1 invoke txn [[:w x 1] [:w y 1]]\n2 invoke txn [[:w x 2] [:w y 2]]\n\
                 1 ok txn [[:w x 1] [:w y 1]]\n2 ok txn [[:w x 2] [:w y 2]]\n\
                 3 invoke txn [[:r x nil] [:r y nil]]\n3 ok txn [[:r x 1] [:r y 2]]",
        holds: "✗✗✗✗✓",
        line: Some(6),
        en: &[
            "Line 1 precedes line 2: line 5 saw both and read 2 from y.",
            "Line 2 precedes line 1: line 5 saw both and read 1 from x.",
        ],
        zh: &[
            "第 1 行先于第 2 行：第 5 行看到了两者，并在 y 中读到 2。",
            "第 2 行先于第 1 行：第 5 行看到了两者，并在 x 中读到 1。",
        ],
    },
];

const REGISTERS: [Case; 6] = [
    // A write that was never answered takes effect after all others.
    Case {
        events: "1 invoke write 2\n2 invoke write 1\n2 ok write 1\n\
                 3 invoke read nil\n3 ok read 1\n3 invoke read nil\n3 ok read 2",
        holds: "✓✓✓✓✓",
        ..HOLDS
    },
    // It can't be seen and then be gone, but two clients may see two things in two orders of time.
    Case {
        events: "1 invoke write 2\n2 invoke write 1\n2 ok write 1\n\
                 3 invoke read nil\n3 ok read 2\n2 invoke read nil\n2 ok read 1",
        holds: "✗✓✓✓✓",
        line: Some(7),
        en: &[
            "1 precedes 2: process 3 read 2 (line 4) after process 2 had already written 1 (line 3).",
            "2 precedes 1: process 2 read 1 (line 6) after process 3 had already read 2 (line 5).",
        ],
        zh: &[
            "1 先于 2：process 2 已写入 1（line 3），之后 process 3 读到 2（line 4）。",
            "2 先于 1：process 3 已读到 2（line 5），之后 process 2 读到 1（line 6）。",
        ],
    },
    // Who comes back after a write without an answer is a new session, and need not find it.
    Case {
        events: "1 invoke write 1\n1 info write 1\n1 invoke read nil\n1 ok read nil\n\
                 2 invoke read nil\n2 ok read 1",
        holds: "✓✓✓✓✓",
        ..HOLDS
    },
    // Forth, back and forth again.
    Case {
        events: "1 invoke write 2\n2 invoke write 1\n2 ok write 1\n3 invoke read nil\n3 ok read 1\n\
                 3 invoke read nil\n3 ok read 2\n3 invoke read nil\n3 ok read 1",
        holds: "✗✗✗✓✗",
        line: Some(9),
        en: &[
            "1 precedes 2: process 3 read 2 (line 6) after process 2 had already written 1 (line 3).",
            "2 precedes 1: process 3 read 1 (line 8) after process 3 had already read 2 (line 7).",
        ],
        zh: &[
            "1 先于 2：process 2 已写入 1（line 3），之后 process 3 读到 2（line 6）。",
            "2 先于 1：process 3 已读到 2（line 7），之后 process 3 读到 1（line 8）。",
        ],
    },
    // What was read had been asked for, but the write has failed.
    Case {
        events: "1 invoke write 1\n2 invoke read nil\n2 ok read 1\n1 fail write 1",
        holds: "✗✗✗✗✗",
        line: Some(3),
        en: &["process 2 read 1, but process 1’s write of it (line 1) failed."],
        zh: &["process 2 读到 1，但 process 1 对它的写入（line 1）失败了。"],
    },
    // An effect without its cause, along a chain with a write that was never answered.
    Case {
        events: "1 invoke write [x 1]\n1 ok write [x 1]\n2 invoke read [x nil]\n2 ok read [x 1]\n\
                 2 invoke write [y 5]\n3 invoke read [y nil]\n3 ok read [y 5]\n\
                 3 invoke read [x nil]\n3 ok read [x nil]",
        holds: "✗✗✗✓✓",
        line: Some(9),
        en: &[
            "nil precedes 1: it is the initial value.",
            "1 precedes nil: process 3 read nil (line 8) after process 1 had already written 1 (line 2).",
        ],
        zh: &[
            "nil 先于 1：它是初始值。",
            "1 先于 nil：process 1 已写入 1（line 2），之后 process 3 读到 nil（line 8）。",
        ],
    },
];

const LOCKS: [Case; 4] = [
    // Who was never told that it has the lock holds nobody up.
    Case {
        events: "1 invoke acquire nil\n1 info acquire nil\n2 invoke acquire nil\n2 ok acquire nil\n\
                 2 invoke release nil\n2 ok release nil\n3 invoke acquire nil\n3 ok acquire nil",
        holds: "✓",
        ..HOLDS
    },
    // A release without an answer may have happened as soon as it was asked for.
    Case {
        events: "1 invoke acquire nil\n1 ok acquire nil\n2 invoke acquire nil\n\
                 1 invoke release nil\n2 ok acquire nil\n1 info release nil",
        holds: "✓",
        ..HOLDS
    },
    // One that failed has not.
    Case {
        events: "1 invoke acquire nil\n1 ok acquire nil\n1 invoke release nil\n\
                 1 fail release nil\n2 invoke acquire nil\n2 ok acquire nil",
        holds: "✗",
        line: Some(6),
        en: &["process 2 acquired the lock (line 6) while process 1 still held it (since line 2)."],
        zh: &["process 2 获得锁（line 6）时，process 1 仍持有它（line 2 获得）。"],
    },
    Case {
        events: "1 invoke acquire nil\n1 ok acquire nil\n1 invoke acquire nil\n1 ok acquire nil",
        holds: "✗",
        line: Some(4),
        en: &["process 1 acquired the lock again (line 4) without releasing it first \
               (held since line 2)."],
        zh: &["process 1 再次获得锁（line 4），但上次获得（line 2）之后并未释放。"],
    },
];

#[test]
fn derived_histories_have_their_verdicts_and_their_sentences() {
    for case in TRANSACTIONS.iter().chain(&REGISTERS).chain(&LOCKS) {
        let keyword = |line: &str| {
            let words: Vec<&str> = line.splitn(4, ' ').collect();
            format!("{} :{} :{} {}", words[0], words[1], words[2], words[3])
        };
        let text = case.events.lines().map(keyword).collect::<Vec<_>>().join("\n");
        let history = read(&text, None).expect("a history");
        let judged = ImportedHistory::new(history, &Choices::default()).expect("a model");
        let sign = |standing: &Status| if *standing == Status::Holds { '✓' } else { '✗' };
        let holds: String = match &judged.levels[..] {
            [] => sign(judged.status()).into(),
            levels if levels.len() == 5 => levels.iter().map(|it| sign(&it.standing)).collect(),
            _ => SHOWN
                .iter()
                .filter_map(|(level, ..)| judged.verdict(Level::Isolation(*level)))
                .map(|(status, _)| sign(status))
                .collect(),
        };
        assert_eq!(holds, case.holds, "{text}");
        let proof = judged.status().proof();
        let line = proof.and_then(|proof| judged.answered(proof)).map(|at| at.line);
        assert_eq!(line, case.line, "{text}");
        let sentences = proof.map_or(&[][..], |proof| &proof.sentences);
        // A cycle may begin anywhere.
        let sorted = |mut sentences: Vec<&'static str>| {
            sentences.sort_unstable();
            sentences
        };
        let mut said: Vec<(&str, &str)> =
            sentences.iter().map(|one| (one.en.as_str(), one.zh.as_str())).collect();
        said.sort_unstable();
        let en: Vec<&str> = said.iter().map(|(en, _)| *en).collect();
        assert_eq!(en, sorted(case.en.to_vec()), "{text}");
        said.sort_unstable_by_key(|(_, zh)| *zh);
        let zh: Vec<&str> = said.iter().map(|(_, zh)| *zh).collect();
        assert_eq!(zh, sorted(case.zh.to_vec()), "{text}");
    }
}
