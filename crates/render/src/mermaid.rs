//! A run as a Mermaid diagram with its scenario's title and written notes.

use std::ops::Range;

use splitbrain_base::lang::Lang;
use splitbrain_layout::font::Font;
use splitbrain_narration::Narration;
use splitbrain_narration::story::cues::notes_on_side;
use splitbrain_presentation::export::mermaid;
use splitbrain_presentation::export::mermaid::Prose;
use splitbrain_presentation::player::Player;
use splitbrain_scenario::scenario::Scenario;

/// Mermaid's defaults: the font of a note, and the least distance of two participants in px.
const FONT: Font = Font::regular(16.0);
const GAP: f64 = 200.0;
/// The most gaps that a line of a note spans. Mermaid moves participants apart for a longer one.
const GAPS_MAX: usize = 3;

/// Exports the events in `part` of the run of a side, with the notes of that side's timeline.
pub fn with_notes(
    scenario: &Scenario,
    narration: &Narration,
    side: usize,
    player: &dyn Player,
    part: Range<u32>,
) -> String {
    let mut written = notes_on_side(narration, scenario, side, player);
    // The narration has the notes beyond the end of a shortened run at its last event.
    written.truncate(scenario.story.notes.partition_point(|note| note.at <= scenario.until));

    // Mermaid's own wrapping breaks its entities apart, and hyphenates Chinese.
    let gaps = player.cluster().nodes.len().saturating_sub(1).clamp(1, GAPS_MAX);
    let mut notes = Vec::new();
    for note in written {
        let lines = FONT.wrap(note.text.get(Lang::En), GAP * gaps as f64);
        let lines = Vec::from_iter(lines.iter().map(|line| line.trim_end()));
        notes.push((note.moment.applied, lines.join("\n")));
    }

    mermaid::write(player, part, &Prose { title: scenario.story.title.get(Lang::En), notes })
}
