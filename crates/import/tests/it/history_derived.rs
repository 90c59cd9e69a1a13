//! Small histories derived from the definitions of the levels: what holds of each, which answer
//! breaks the rest, and what is said about it in both languages.

use splitbrain_import::history::read::read;
use splitbrain_import::history::view::{Choices, ImportedHistory, Status};

struct Case {
    /// As in Jepsen's log, without the colons of keywords.
    events: &'static str,
    /// The levels from the strongest: those that hold, and those that don't.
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
            "Line 1 was before line 2: it found y without the 20 of line 2.",
            "Line 2 was before line 4: line 4 found its 20 in y.",
            "Line 4 was before line 1: it found x without the 11 of line 1.",
        ],
        zh: &[
            "第 1 行先于第 2 行：它读 y 时还没有第 2 行的 20。",
            "第 2 行先于第 4 行：第 4 行在 y 中读到了它的 20。",
            "第 4 行先于第 1 行：它读 x 时还没有第 1 行的 11。",
        ],
    },
    // A client does not find what it wrote itself: nothing that keeps the order of sessions holds.
    Case {
        events: "1 invoke txn [[:w x 1]]\n1 ok txn [[:w x 1]]\n\
                 1 invoke txn [[:r x nil]]\n1 ok txn [[:r x nil]]",
        holds: "✗✗✗✗✓",
        line: Some(4),
        en: &[
            "Line 3 was before line 1: it found x without the 1 of line 1.",
            "Line 1 was before line 3: the same process asked for it first.",
        ],
        zh: &[
            "第 3 行先于第 1 行：它读 x 时还没有第 1 行的 1。",
            "第 1 行先于第 3 行：同一进程先请求了它。",
        ],
    },
    // Half of a transaction that was never answered is seen.
    Case {
        events: "1 invoke txn [[:w x 1] [:w y 1]]\n\
                 2 invoke txn [[:r x nil] [:r y nil]]\n2 ok txn [[:r x 1] [:r y nil]]",
        holds: "✗✗✗✗✓",
        line: Some(3),
        en: &[
            "Line 1 was before line 2: line 2 found its 1 in x.",
            "Line 2 was before line 1: it found y without the 1 of line 1.",
        ],
        zh: &[
            "第 1 行先于第 2 行：第 2 行在 x 中读到了它的 1。",
            "第 2 行先于第 1 行：它读 y 时还没有第 1 行的 1。",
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
            "Line 1 was before line 2: line 2 found its 1 in x.",
            "Line 2 was before line 4: it had its answer when line 4 was asked for.",
            "Line 4 was before line 1: it found x without the 1 of line 1.",
        ],
        zh: &[
            "第 1 行先于第 2 行：第 2 行在 x 中读到了它的 1。",
            "第 2 行先于第 4 行：第 4 行被请求时，它已得到答复。",
            "第 4 行先于第 1 行：它读 x 时还没有第 1 行的 1。",
        ],
    },
    // A lost update, although nobody can tell which of the two came first.
    Case {
        events: "1 invoke txn [[:r x nil] [:w x 1]]\n2 invoke txn [[:r x nil] [:w x 2]]\n\
                 1 ok txn [[:r x nil] [:w x 1]]\n2 ok txn [[:r x nil] [:w x 2]]",
        holds: "✗✗✗✓✓",
        line: Some(4),
        en: &[
            "Line 1 and line 2 found the same in x, and both changed it. Whichever was first, the \
               other one had to find its change.",
        ],
        zh: &[
            "第 1 行和第 2 行在 x 中读到同样的内容，又都修改了它。无论谁先，另一个都应读到对方的修改。",
        ],
    },
    // The answer without an explanation is that of the reader, and not the failure behind it.
    Case {
        events: "1 invoke txn [[:append x 1]]\n\
                 2 invoke txn [[:r x nil]]\n2 ok txn [[:r x [1]]]\n1 fail txn [[:append x 1]]",
        holds: "✗✗✗✗✗",
        line: Some(3),
        en: &["Line 2 found 1 in x, which line 1 wrote, and that has failed."],
        zh: &["第 2 行在 x 中读到 1，它由已失败的第 1 行写入。"],
    },
    // Only who reads the list tells in which order it was written, and that this was the wrong one.
    Case {
        events: "1 invoke txn [[:append x 1]]\n1 ok txn [[:append x 1]]\n\
                 2 invoke txn [[:append x 2]]\n2 ok txn [[:append x 2]]\n\
                 3 invoke txn [[:r x nil]]\n3 ok txn [[:r x [2 1]]]",
        holds: "✗✓✓✓✓",
        line: Some(6),
        en: &[
            "Line 1 was before line 3: it had its answer when line 3 was asked for.",
            "Line 3 was before line 1: in x its 2 came before 1.",
        ],
        zh: &[
            "第 1 行先于第 3 行：第 3 行被请求时，它已得到答复。",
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
            "Line 1 was before line 2: line 5 had seen both and found 2 in y.",
            "Line 2 was before line 1: line 5 had seen both and found 1 in x.",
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
            "1 was there before 2: process 2 had written 1 (line 3) when process 3 asked (line 4) \
             and was told 2.",
            "2 was there before 1: process 3 had been told 2 (line 5) when process 2 asked (line 6) \
             and was told 1.",
        ],
        zh: &[
            "1 先于 2：process 2 已写入 1（line 3），之后 process 3 提问并得到 2（line 4）。",
            "2 先于 1：process 3 已得到 2（line 5），之后 process 2 提问并得到 1（line 6）。",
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
            "1 was there before 2: process 2 had written 1 (line 3) when process 3 asked (line 6) \
             and was told 2.",
            "2 was there before 1: process 3 had been told 2 (line 7) when process 3 asked (line 8) \
             and was told 1.",
        ],
        zh: &[
            "1 先于 2：process 2 已写入 1（line 3），之后 process 3 提问并得到 2（line 6）。",
            "2 先于 1：process 3 已得到 2（line 7），之后 process 3 提问并得到 1（line 8）。",
        ],
    },
    // What was read had been asked for, but the write has failed.
    Case {
        events: "1 invoke write 1\n2 invoke read nil\n2 ok read 1\n1 fail write 1",
        holds: "✗✗✗✗✗",
        line: Some(3),
        en: &["process 2 was told 1, but process 1 has failed to write it (line 1)."],
        zh: &["process 2 得到 1，而 process 1 写入它时失败了（line 1）。"],
    },
    // An effect without its cause, along a chain with a write that was never answered.
    Case {
        events: "1 invoke write [x 1]\n1 ok write [x 1]\n2 invoke read [x nil]\n2 ok read [x 1]\n\
                 2 invoke write [y 5]\n3 invoke read [y nil]\n3 ok read [y 5]\n\
                 3 invoke read [x nil]\n3 ok read [x nil]",
        holds: "✗✗✗✓✓",
        line: Some(9),
        en: &[
            "nil was there before 1: it was there at first.",
            "1 was there before nil: process 1 had written 1 (line 2) when process 3 asked (line 8) \
             and was told nil.",
        ],
        zh: &[
            "nil 先于 1：它一开始就在。",
            "1 先于 nil：process 1 已写入 1（line 2），之后 process 3 提问并得到 nil（line 8）。",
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
        en: &["process 2 got the lock (line 6) while process 1 held it, who had got it before \
               (line 2)."],
        zh: &["process 2 得到锁（line 6）时，process 1 还持有它（line 2 得到）。"],
    },
    Case {
        events: "1 invoke acquire nil\n1 ok acquire nil\n1 invoke acquire nil\n1 ok acquire nil",
        holds: "✗",
        line: Some(4),
        en: &["process 1 got the lock (line 4) without having released it since it last got it \
               (line 2)."],
        zh: &["process 1 又得到锁（line 4），而上次得到（line 2）之后并未释放。"],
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
            levels => levels.iter().map(|level| sign(&level.standing)).collect(),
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
