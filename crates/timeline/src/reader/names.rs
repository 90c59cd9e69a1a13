//! A writer's names in the steps of a timeline, whose lanes don't show ids.

use splitbrain_presentation::player::Player;
use splitbrain_presentation::text::writer_names::with_names;

use crate::step::{Kind, TimelineStep};

/// The step with names in place of the ids in its words. A note has got its names before.
pub(crate) fn named(mut step: TimelineStep, player: &dyn Player) -> TimelineStep {
    if player.names().is_empty() || step.kind == Kind::Note {
        return step;
    }

    let mut texts = Vec::from_iter(step.sends.iter_mut().map(|message| &mut message.label));
    if let Kind::Receive(message) | Kind::Lose(message, _) = &mut step.kind {
        texts.push(&mut message.label);
    }
    for chip in step.chips.iter_mut().chain(&mut step.findings).chain(&mut step.caption) {
        texts.extend([&mut chip.words, &mut chip.why]);
    }

    for text in texts {
        *text = with_names(text, player);
    }
    step
}
