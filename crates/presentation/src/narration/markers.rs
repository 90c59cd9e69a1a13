//! What the texts of users' stories, scripts and protocols signal. These literals are part of
//! released formats and can't change.

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::words;
pub use splitbrain_scenario::note_marks::is_question;
use splitbrain_scenario::scenario::Story;

words! {
    COUNTEREXAMPLE: "Counterexample: ", "反例：";
    FOUND: "Found by model checking, then shrunk to a minimal run.",
        "由模型检查找到，并已精简到最小。";
    LOOP_BEGINS:
        "The loop begins: from now on the same steps repeat forever, and the goal is never reached.",
        "循环开始：此后相同的步骤永远重复，目标始终无法达成。";
}

/// Whether a story note contains the word “here”, which marks it as true only while the story's
/// rule is broken.
pub fn needs_broken_rule(note: &LocalizedText) -> bool {
    let mut words = note.en.split(|letter: char| !letter.is_alphabetic());
    words.any(|word| word.eq_ignore_ascii_case("here")) || note.zh.contains("这里")
}

pub fn begins_loop(note: &LocalizedText) -> bool {
    note.en == LOOP_BEGINS.en
}

/// The English name of the property, if the story is that of a counterexample.
pub fn refuted_property(story: &Story) -> Option<&str> {
    story.title.en.strip_prefix(COUNTEREXAMPLE.en)
}

/// Whether the model checker wrote the story.
pub fn is_found(story: &Story) -> bool {
    refuted_property(story).is_some() || story.summary.en == FOUND.en
}
