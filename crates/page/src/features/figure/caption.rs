//! The words that a figure shows with its picture, for the page around it.

use splitbrain_base::lang::Lang;
use splitbrain_narration::Narration;
use splitbrain_narration::story::figure_notes;

use crate::features::figure::hold::next_stop;
use crate::features::figure::rest;
use crate::features::figure::source::{Activity, Source};
use crate::state::figure::Rest;
use crate::state::model::{Model, Run};
use crate::state::options::Layer;
use crate::state::story::Pick;

#[derive(Debug, Default, PartialEq)]
pub struct Caption {
    /// The position of its note among the written ones; `None` if it is no written note.
    pub index: Option<usize>,
    pub text: String,
}

/// The caption when it was last read.
#[derive(Default)]
pub struct LastCaption {
    key: Option<Key>,
    caption: Caption,
}

/// All that a caption depends on. Most frames change none of it.
#[derive(Clone, Copy, PartialEq)]
struct Key {
    generation: u32,
    narration: *const Narration,
    lang: Lang,
    activity: Activity,
    applied: u32,
    notes: [Option<usize>; 2],
    pick: Option<Pick>,
}

impl LastCaption {
    /// Reads the caption again, and returns it if it has changed.
    pub fn update(&mut self, model: &Model, run: &Run) -> Option<&Caption> {
        // Until then, the words are about to be replaced.
        if !rest::is_told(model) || model.figure.rest == Rest::Awaited {
            return None;
        }

        let story = &model.story;
        let key = Some(Key {
            generation: model.generation,
            narration: &raw const model.telling.told.narration,
            lang: model.settings.lang,
            activity: Activity::of(model),
            applied: run.playhead.applied,
            notes: [story.note, story.leading()],
            pick: story.pick,
        });
        if std::mem::replace(&mut self.key, key) == key {
            return None;
        }

        let caption = caption(model, run);
        if caption == self.caption {
            return None;
        }
        self.caption = caption;
        Some(&self.caption)
    }
}

fn caption(model: &Model, run: &Run) -> Caption {
    let story = &model.story;
    let (note, text) = if model.layer() == Layer::Full {
        let text = model.shown_note().map_or_default(|note| note.text.get(model.settings.lang));
        (story.shown(), text.to_string())
    } else {
        let source = Source::new(model);
        let frame = source.playing(|playing| source.frame(playing, run.playhead));
        (note_in_figure(model, run), frame.note)
    };

    let notes = model.telling.notes();
    let note = if text.is_empty() { None } else { note };
    let written = note.filter(|note| notes.get(*note).is_some_and(|note| note.has_author()));
    let index = written.map(|note| notes[..note].iter().filter(|it| it.has_author()).count());
    Caption { index, text }
}

/// The index of the note that a figure shows, among all of the narration.
fn note_in_figure(model: &Model, run: &Run) -> Option<usize> {
    let narration = &model.telling.told.narration;
    let leading = match (Activity::of(model), next_stop(model, run.playhead.time)) {
        (Activity::OnWay, Some(stop)) => figure_notes::leading_note(narration, stop),
        _ => None,
    };
    figure_notes::index_at(narration, leading.unwrap_or(run.playhead))
}
