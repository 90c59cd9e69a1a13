//! The earlier runs of a visit: keeping them as drafts, and telling the user.

use std::rc::Rc;

use yew::prelude::*;

use crate::features::drafts::storage::{self, AUTOMATIC_MAX, Work};
use crate::features::drafts::strings as words;
use crate::state::drafts::{DraftMsg, LeftRun, Reason};
use crate::state::model::Model;
use crate::ui::context::RenderContext;
use crate::ui::controls::icon::{Icon, picture};
use crate::ui::platform::Platform;
use crate::ui::strings;

/// Stores a run that the user has left, and puts it first among the earlier runs of the visit.
pub fn keep(model: &mut Model, platform: &dyn Platform, left: LeftRun) {
    let Some(mut work) = Work::read(&left.draft) else { return };
    // The page has made this one, so the user loses nothing of their own.
    if work.is_automatic && left.reason == Reason::Changed {
        return;
    }
    work.set_playhead(left.playhead);

    // The run may have a draft that no later edit overwrites: its own, or one that was kept before.
    let mut earlier = storage::refreshed(platform, &model.edits.earlier);
    let is_first = earlier.is_empty();
    let is_open = model.drafts.open.as_ref().is_some_and(|open| open.key == left.draft.key);
    let has_own = (work.is_copy || !is_open) && storage::stored(platform, &left.draft).is_some();
    let same = earlier.iter().position(|(item, known)| {
        if has_own {
            item.key == left.draft.key
        } else {
            known.is_same_as(&work) && item.steps == left.draft.steps
        }
    });
    let same = same.map(|index| earlier.remove(index));

    work.is_copy = left.reason == Reason::Asked;
    work.is_automatic = !work.is_copy;
    let steps = &left.draft.steps;
    let draft = match same {
        _ if has_own => {
            storage::save_screen(platform, &left.draft, None, left.playhead);
            storage::get(platform, &left.draft.key).unwrap_or_else(|| Rc::new(left.draft))
        }
        Some((item, known)) if !item.key.is_empty() && (known.is_copy || !work.is_copy) => item,
        // Trying a fault in somebody's figure is no work to store.
        _ if model.options.embed && !work.is_written => Rc::new(work.unsaved(steps)),
        same => {
            let saved =
                storage::save(platform, same.as_ref().map(|(item, _)| &**item), work, steps);
            Rc::new(saved.unwrap_or_else(|unsaved| unsaved))
        }
    };

    let others = earlier.into_iter().map(|(item, _)| item).take(AUTOMATIC_MAX - 1);
    model.edits.earlier = std::iter::once(draft).chain(others).collect();

    // Somebody who moves one fault after another needs to hear it only once.
    let is_told = match left.reason {
        Reason::Discarded | Reason::Asked => true,
        Reason::Changed => is_first,
        Reason::Switched => false,
    };
    if is_told {
        model.drafts.notice = Some(model.generation);
    }
}

/// Draws the notice that the latest earlier run is kept, until the next edit.
pub fn notice(context: &RenderContext) -> Html {
    let RenderContext { ui, model, .. } = *context;
    let is_due = model.drafts.notice == Some(model.generation) && !model.story.is_presented;
    let (true, Some(draft)) = (is_due, model.edits.earlier.first()) else { return Html::default() };
    let text =
        if draft.key.is_empty() { words::EARLIER_IS_UNSAVED } else { words::EARLIER_IS_KEPT };
    html! {
        <div class="kept-notice" role="status">
            <span>{ ui.t(text) }</span>
            <button type="button" onclick={ui.on_click(DraftMsg::Opened(draft.clone()))}>
                { ui.t(words::OPEN_IT) }
            </button>
            <button
                type="button" class="tiny" aria-label={ui.t(strings::CLOSE)}
                onclick={ui.on_click(DraftMsg::NoticeClosed)}
            >
                { picture(Icon::Close) }
            </button>
        </div>
    }
}
