//! The picture at a note: its messages stay and stand out.

use std::rc::Rc;

use splitbrain_presentation::notes::scene::{Scene, emphasized};
use splitbrain_presentation::notes::told::keep_delivered;
use splitbrain_presentation::player::Picture;

use crate::state::model::{Model, Run};
use crate::state::options::Layer;

/// The scene of the band's note on a side, if that is a written note.
pub fn scene_in_band(model: &Model, side: usize) -> Option<&Scene> {
    let story = &model.story;
    if story.writing.is_some() {
        return None;
    }
    story.scenes.get(side)?.iter().find(|scene| Some(scene.note) == story.shown())
}

/// The picture of each side at the current note; `None` if the ordinary pictures apply.
pub fn of_sides(model: &Model) -> Option<Vec<Rc<Picture>>> {
    let (story, playhead) = (&model.story, model.run()?.playhead);
    let is_at_note = story.waits_at_notes
        && story.approach.is_none()
        && (story.is_at_violation() || story.note_now().is_some_and(|it| it.moment == playhead));
    let is_lit = is_at_note || story.pointed.is_some() || story.writing.is_some();
    let sides = || model.runs.iter().enumerate();
    let has_scenes = sides().any(|(side, run)| !ended_scenes(model, side, run).is_empty());
    if !has_scenes && (!is_lit || story.messages.is_empty()) {
        return None;
    }
    Some(sides().map(|(side, run)| Rc::new(picture(model, side, run))).collect())
}

/// The scenes at whose end playback has stopped. A figure shows a question with its answer.
fn ended_scenes<'a>(model: &'a Model, side: usize, run: &Run) -> Vec<&'a Scene> {
    let story = &model.story;
    let mut scenes = Vec::new();
    if model.layer() != Layer::Full {
        scenes.extend(story.scenes.get(side).into_iter().flatten());
    } else if story.waits_at_notes && story.pointed.is_none() && !story.shows_violation_band() {
        scenes.extend(scene_in_band(model, side));
    }
    scenes.retain(|scene| story.approach.is_none() && scene.ends_at(run.playhead));
    scenes
}

fn picture(model: &Model, side: usize, run: &Run) -> Picture {
    let (story, player) = (&model.story, run.player.borrow());
    let mut picture = player.picture(run.playhead);
    if side == model.side && story.pointed.is_some() {
        keep_delivered(&mut picture, &story.messages, run.playhead);
    }
    for scene in ended_scenes(model, side, run) {
        scene.keep_in(&mut picture, &**player);
    }
    picture
}

/// The messages that stand out on a side, if playback has stopped at a note that says which.
pub fn told_ids(model: &Model, side: usize, run: &Run) -> Option<Vec<u32>> {
    emphasized(&ended_scenes(model, side, run))
}
