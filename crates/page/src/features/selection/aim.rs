//! Holds playback while messages are in flight, so that a tool for messages can hit them.

use std::ops::Range;

use splitbrain_presentation::player::Picture;

use crate::features::selection::strings as words;
use crate::state::model::Model;
use crate::state::selection::Tool;

/// The part of its way after which a message is clear of its sender.
const CLEAR: f32 = 0.35;
/// The parts of their way in which [`spread`] draws messages that have come less far: single ones,
/// and those of a broadcast.
const SINGLE: Range<f32> = 0.3..0.45;
const BROADCAST: Range<f32> = 0.6..0.75;

/// Pauses once a message that has not been waited for is clear of its sender. Play goes on to the
/// next ones, or after a hit puts the tool away, so that the consequence is shown.
pub fn follow(model: &mut Model) {
    let Some(run) = model.runs.get(model.side) else { return };
    let is_still = model.reduced_motion();
    let selection = &mut model.selection;
    if run.playhead.applied < selection.waited_at {
        selection.waited_at = 0;
    }
    if !model.playback.is_playing() || !selection.tool.is_for_messages() {
        return;
    }
    if selection.has_hit {
        selection.tool = Tool::Select;
        return;
    }
    let player = run.player.borrow();
    let first = selection.waited_at.checked_sub(1).map_or(0, |it| player.event_messages(it).1.end);
    let mut flying = player.picture(run.playhead).flying;
    flying.retain(|it| !it.lost);
    // With reduced motion, the playhead would jump to the first arrival.
    if flying.iter().any(|it| it.message >= first && (is_still || it.fraction >= CLEAR)) {
        selection.waited_at = run.playhead.applied;
        model.playback.hold();
        model.notices.announcement = words::held(flying.len(), model.settings.lang);
    }
}

/// Moves the messages that have just left towards their receivers. At the sender, those of a
/// broadcast cover each other. They keep their order.
pub fn spread(picture: &Picture) -> Picture {
    let mut sent = vec![0; picture.nodes.len()];
    picture.flying.iter().for_each(|message| sent[message.from.index()] += 1);
    let mut picture = picture.clone();
    for message in &mut picture.flying {
        let Range { start, end } = match sent[message.from.index()] {
            1 => SINGLE,
            _ => BROADCAST,
        };
        message.fraction = message.fraction.max(start + message.fraction * (end - start) / end);
    }
    picture
}
