//! Whether a change replaces a text, and does not edit it. The old text then stays in its draft,
//! and the new one begins another.

use crate::features::editor;
use crate::state::model::Model;
use crate::state::text_scenario::Origin;

/// Fewer bytes than this are quicker to type again than to find among the drafts.
const LOST_BYTES_MIN: usize = 8;

/// A snapshot of the script and the scenario text, to tell later if an edit replaced most of one.
pub struct Texts {
    script: Option<Text>,
    scenario: Option<Text>,
}

struct Text {
    words: String,
    /// Whether somebody has written it, as opposed to the page.
    is_written: bool,
}

impl Texts {
    pub fn of(model: &Model) -> Texts {
        Texts { script: script(model), scenario: scenario(model) }
    }

    /// Whether `after` lacks most of one of these texts.
    pub fn are_replaced_by(&self, after: &Texts) -> bool {
        let is_replaced = |old: &Option<Text>, new: &Option<Text>| match (old, new) {
            (Some(old), Some(new)) => replaces_most(&old.words, &new.words),
            (Some(old), None) => old.is_written,
            (None, _) => false,
        };
        // A scenario's text may name another protocol at any moment, in place of the script.
        let is_written = |texts: &Texts| texts.scenario.as_ref().is_some_and(|it| it.is_written);
        let may_drop_script = self.script.is_some() && !is_written(self) && is_written(after);
        may_drop_script
            || is_replaced(&self.script, &after.script)
            || is_replaced(&self.scenario, &after.scenario)
    }
}

fn script(model: &Model) -> Option<Text> {
    let (scripts, running) = model.run()?.script()?.source()?;
    let draft = editor::update::draft(model);
    let words = draft.map_or_else(|| (scripts.shown)(running), |draft| draft.shown());
    Some(Text { words: words.into(), is_written: true })
}

fn scenario(model: &Model) -> Option<Text> {
    let state = &model.text;
    if let Some(typed) = &state.typed {
        return Some(Text { words: typed.clone(), is_written: true });
    }
    // A text that has yet to get an edit by mouse is still the run's.
    let text = if state.edited_run.is_some() { state.last.as_ref() } else { state.current() }?;
    Some(Text { words: text.text.clone(), is_written: text.origin != Origin::Printed })
}

/// Whether `new` lacks more than half of `old`. It keeps what both begin and end with, or else the
/// lines that it has anywhere, whichever is more.
pub fn replaces_most(old: &str, new: &str) -> bool {
    let is_same = |(one, other): &(u8, u8)| one == other;
    let start = old.bytes().zip(new.bytes()).take_while(is_same).count();
    let end = old.bytes().rev().zip(new.bytes().rev()).take_while(is_same).count();
    let around = (start + end).min(old.len()).min(new.len());
    let is_most = |lost: usize| lost >= LOST_BYTES_MIN && lost > old.len() / 2;
    if !is_most(old.len() - around) {
        return false;
    }

    let is_kept = |line: &&str| new.lines().any(|other| other.trim() == line.trim());
    is_most(old.lines().filter(|line| !is_kept(line)).map(|line| line.len() + 1).sum())
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEXT: &str = "scenario paxos\nP1: propose blue\ncrash A1\nwait 20ms\n";

    #[test]
    fn pasting_over_a_text_or_clearing_it_replaces_it() {
        for new in ["", "s", "scenario raft\ncrash S1\n", "scenario paxos\ncut P2 A3\n"] {
            assert!(replaces_most(TEXT, new), "{new}");
        }
    }

    #[test]
    fn typing_indenting_and_moving_lines_do_not() {
        let indented = String::from_iter(TEXT.lines().map(|line| format!("  {line}\n")));
        let reversed = Vec::from_iter(TEXT.lines().rev()).join("\n");
        for new in [TEXT.replace("blue", "red"), TEXT.repeat(9), indented, reversed] {
            assert!(!replaces_most(TEXT, &new), "{new}");
        }
        assert!(!replaces_most("scen", ""));
    }
}
