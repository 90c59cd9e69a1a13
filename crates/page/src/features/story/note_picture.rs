//! The picture at a note: its messages stay and stand out.

use std::rc::Rc;

use splitbrain_presentation::notes::scene::{Scene, emphasized};
use splitbrain_presentation::notes::told::keep_delivered;
use splitbrain_presentation::player::MessageView;
use splitbrain_presentation::player::Picture;

use crate::state::model::{Model, Run};
use crate::state::options::Layer;

/// The scene of the band's note on a side, if that is a written note.
pub fn scene_in_band(model: &Model, side: usize) -> Option<&Scene> {
    let story = &model.story;
    if story.writing.is_some() {
        return None;
    }
    model.telling.cues.scenes.get(side)?.iter().find(|scene| Some(scene.note) == story.shown())
}

/// The picture of each side at the current note; `None` if the ordinary pictures apply.
pub fn of_sides(model: &Model) -> Option<Vec<Rc<Picture>>> {
    let story = &model.story;
    let is_lit = is_at_note(model) || story.pointed.is_some() || story.writing.is_some();
    let sides = || model.runs.iter().enumerate();
    let has_scenes = sides().any(|(side, run)| !ended_scenes(model, side, run).is_empty());
    if !has_scenes && (!is_lit || model.telling.lit.messages.is_empty()) {
        return None;
    }
    Some(sides().map(|(side, run)| Rc::new(picture(model, side, run))).collect())
}

fn is_at_note(model: &Model) -> bool {
    let (story, playhead) = (&model.story, model.run().map(|run| run.playhead));
    let is_there = model.note_now().is_some_and(|note| Some(note.moment) == playhead);
    story.waits_at_notes
        && story.progress.approach.is_none()
        && (story.is_at_violation() || is_there)
}

/// The messages that a generated note names, if playback has stopped at it; else none.
fn named_by_generated_note(model: &Model, side: usize) -> &[MessageView] {
    let story = &model.story;
    let is_generated = model.shown_note().is_some_and(|note| !note.has_author());
    let is_in_band = story.pointed.is_none() && !model.shows_violation_band();
    let is_stop = side == model.side && is_at_note(model) && is_generated && is_in_band;
    if is_stop { &model.telling.lit.messages } else { &[] }
}

/// The scenes at whose end playback has stopped. A figure shows a question with its answer.
fn ended_scenes<'a>(model: &'a Model, side: usize, run: &Run) -> Vec<&'a Scene> {
    let story = &model.story;
    let mut scenes = Vec::new();
    if model.layer() != Layer::Full {
        scenes.extend(model.telling.cues.scenes.get(side).into_iter().flatten());
    } else if story.waits_at_notes && story.pointed.is_none() && !model.shows_violation_band() {
        scenes.extend(scene_in_band(model, side));
    }
    scenes.retain(|scene| story.progress.approach.is_none() && scene.ends_at(run.playhead));
    scenes
}

fn picture(model: &Model, side: usize, run: &Run) -> Picture {
    let (story, player) = (&model.story, run.player.borrow());
    let mut picture = player.picture(run.playhead);
    if side == model.side && story.pointed.is_some() {
        keep_delivered(&mut picture, &model.telling.lit.messages, run.playhead);
    }
    keep_delivered(&mut picture, named_by_generated_note(model, side), run.playhead);
    for scene in ended_scenes(model, side, run) {
        scene.keep_in(&mut picture, &**player);
    }
    picture
}

/// The messages that stand out in the cluster of a side, if playback has stopped at a note.
pub fn told_ids(model: &Model, side: usize, run: &Run) -> Option<Vec<u32>> {
    let named = named_by_generated_note(model, side);
    if named.is_empty() {
        return emphasized(&ended_scenes(model, side, run));
    }
    Some(named.iter().rev().map(|message| message.id).collect())
}

/// The same for the timeline, which has room for all of a note's messages.
pub fn told_in_rows(model: &Model, side: usize, run: &Run) -> Option<Vec<u32>> {
    let mut told = told_ids(model, side, run)?;
    for scene in ended_scenes(model, side, run) {
        told.extend(scene.messages.iter().map(|message| message.id));
    }
    Some(told)
}
