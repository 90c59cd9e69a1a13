//! The list of a run's notes, with its violation among them.

use splitbrain_base::lang::LocalizedText;
use splitbrain_sim::time::Time;
use yew::prelude::*;

use crate::state::model::Model;
use crate::state::msg::Msg;
use crate::state::story::{StoryMsg, ViolationStage};
use crate::ui::context::RenderContext;
use crate::ui::strings::sentences::ms_whole;

/// A line of the list.
pub struct Line<'a> {
    /// The index of the note; `None` for the violation.
    pub note: Option<usize>,
    pub time: Time,
    pub text: &'a LocalizedText,
}

/// Returns the notes and the violation in run order. While future events are hidden, the list ends
/// at the playhead.
pub fn lines(model: &Model) -> Vec<Line<'_>> {
    let story = &model.story;
    let shows_all = !story.hides_future();
    let notes = model.telling.notes().iter().enumerate();
    let mut lines: Vec<Line> = notes
        .filter(|(index, _)| shows_all || Some(*index) <= story.note)
        .map(|(index, note)| Line { note: Some(index), time: note.moment.time, text: &note.text })
        .collect();
    if let Some(violation) = &model.telling.told.narration.violation
        && !model.hides_violation()
        && (shows_all || story.progress.violation != ViolationStage::Ahead)
    {
        let at = violation.moment;
        let place =
            model.telling.notes().iter().take(lines.len()).filter(|note| note.moment <= at).count();
        lines.insert(place, Line { note: None, time: at.time, text: &violation.headline });
    }
    lines
}

/// The list, with the present line marked.
pub fn note_list(context: &RenderContext) -> Html {
    let RenderContext { ui, model, .. } = *context;
    let story = &model.story;
    let is_broken = story.progress.violation == ViolationStage::Shown;
    let lines = lines(model).into_iter().map(|Line { note, time, text }| {
        let (msg, is_now) = match note {
            Some(index) => (StoryMsg::NotePicked { index }, note == story.note && !is_broken),
            None => (StoryMsg::ReasonShown { step: None }, is_broken),
        };
        let words = match note {
            Some(index) => context.run.named_note(&model.telling.notes()[index], ui.lang),
            None => context.named(text),
        };
        let class = classes!(is_now.then_some("here"), note.is_none().then_some("breaks"));
        html! {
            <li key={note.unwrap_or(usize::MAX)} {class}>
                <button
                    type="button" class="quiet" aria-current={is_now.then_some("step")}
                    onclick={ui.on_click(Msg::Story(msg))}
                >
                    <span class="at mono">{ ms_whole(time) }</span>
                    <span>{ words }</span>
                </button>
            </li>
        }
    });
    html! { <ol class="own-run">{ for lines }</ol> }
}
