//! Keeps the pace of playback up to date with the run, its notes and the playhead.

use std::rc::Rc;

use splitbrain_narration::pace::{Pace, cues};
use splitbrain_presentation::player::Player;

use crate::state::model::Model;
use crate::state::playback::PaceKey;

pub fn follow(model: &mut Model) {
    let Some(run) = model.run() else { return };
    let now = run.playhead.time;
    let key = PaceKey {
        generation: model.generation,
        is_told: model.telling.is_told(),
        is_endless: model.is_endless(),
        extent: if model.finished() { run.until().us() } else { (run.events | 1).ilog2().into() },
    };
    let (from, to) = model.playback.pace.serves;
    let is_served = (from..=to).contains(&now);
    // A growing run keeps its pace until its new part has been narrated.
    let is_growing = model.telling.was_told() && !key.is_told;
    if is_served && (is_growing || model.playback.paced_for == Some(key)) {
        return;
    }
    let has_notes = key.is_told || is_growing;
    let told = &model.telling.told;
    let cues = if has_notes { cues(&told.narration, &told.highlights) } else { Vec::new() };
    let players: Vec<_> = model.runs.iter().map(|side| side.player.borrow()).collect();
    let sides: Vec<&dyn Player> = players.iter().map(|player| &***player).collect();
    let pace = Pace::new(&sides, &cues, now, key.is_endless);
    drop(players);
    model.playback.pace = Rc::new(pace);
    model.playback.paced_for = Some(key);
}
