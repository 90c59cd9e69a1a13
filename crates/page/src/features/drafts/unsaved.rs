//! Work that the browser's storage has refused, and the warning of it.

use yew::prelude::*;

use crate::features::drafts::storage::Work;
use crate::features::drafts::strings as words;
use crate::state::drafts::{DraftMsg, Item};
use crate::state::options::Options;
use crate::ui::context::RenderContext;
use crate::ui::strings;

/// Whether a draft belongs in the storage, and only this tab's memory has it. Trying a fault in
/// somebody's figure is no work to store.
pub fn is_unsaved(draft: &Item, options: &Options) -> bool {
    draft.key.is_empty() && (!options.embed || Work::read(draft).is_some_and(|it| it.is_written))
}

/// The same for the open run, which is no loss if the page has made all of it, as a lesson's step.
pub fn is_users_unsaved(draft: &Item, options: &Options) -> bool {
    is_unsaved(draft, options)
        && Work::read(draft).is_some_and(|it| it.is_written || !it.is_automatic)
}

/// Draws the warning for as long as the open work is not saved, or until it is closed.
pub fn warning(context: &RenderContext) -> Html {
    let RenderContext { ui, model, .. } = *context;
    let is_due = model.drafts.warning_closed != Some(model.editor.document)
        && model.drafts.unsaved.as_ref().is_some_and(|it| is_users_unsaved(it, &model.options));
    html! {
        if is_due {
            <div class="banner" role="status">
                <p>{ ui.t(words::NOT_SAVED) }</p>
                <button type="button" class="small" onclick={ui.on_click(DraftMsg::WarningClosed)}>
                    { ui.t(strings::CLOSE) }
                </button>
            </div>
        }
    }
}
