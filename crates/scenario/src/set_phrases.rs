//! The words by which a stored story says more than it tells. They are read once, where a story is
//! decoded or made, and can't change, because links and files have no other place for these facts.

use splitbrain_base::lang::{LocalizedText, StaticText};

pub const COUNTEREXAMPLE: StaticText = StaticText::new("Counterexample: ", "反例：");
pub const FOUND: StaticText = StaticText::new(
    "Found by model checking, then shrunk to a minimal run.",
    "由模型检查找到，并已精简到最小。",
);
pub const LOOP_BEGINS: StaticText = StaticText::new(
    "The loop begins: from now on the same steps repeat forever, and the goal is never reached.",
    "循环开始：此后相同的步骤永远重复，目标始终无法达成。",
);

/// Whether a note has the word “here”, by which a writer ties it to the story's broken rule.
pub(crate) fn says_here(note: &LocalizedText) -> bool {
    // Unicode's table of letters would be part of the first download.
    let mut words = note.en.as_bytes().split(|byte| !byte.is_ascii_alphabetic());
    words.any(|word| word.eq_ignore_ascii_case(b"here")) || note.zh.contains("这里")
}
