//! Narration for callers that know more about a run than its events and the texts of its notes.

use splitbrain_presentation::notes::Note;
use splitbrain_presentation::player::Player;
use splitbrain_scenario::scenario::Story;
use splitbrain_sim::protocol::Property;

use crate::highlights::Highlights;
use crate::{self as narration, Compared, Narration};

/// [`narration::tell_run`], which does not look for the word “here”. `needs_broken_rule` is the
/// index of the first note that is true only while a rule is broken.
pub fn tell_run(
    player: &dyn Player,
    highlights: &Highlights,
    story: &Story,
    subject: Option<Property>,
    compared: Compared,
    needs_broken_rule: Option<usize>,
) -> Narration {
    narration::tell_run_with(player, highlights, story, subject, compared, needs_broken_rule)
}

/// Gives an event a note, unless it has one.
pub fn add_note(notes: &mut Vec<Note>, player: &dyn Player, highlights: &Highlights, event: u32) {
    narration::add_note(notes, player, highlights, event);
}
