//! The ways on from an exercise: to its script until it is solved, and then to what follows it.

use splitbrain_base::words;
use yew::prelude::*;

use crate::features::story::next_story;
use crate::state::gallery::{EXERCISES, section_address};
use crate::state::model::Model;
use crate::state::panels::{PanelMsg, Sheet};
use crate::state::settings::Layout;
use crate::state::story_index::next_of_path;
use crate::ui::context::RenderContext;

words! {
    FIX_SCRIPT: "Edit the script to fix it", "修改脚本来修复";
    ALL_EXERCISES: "All exercises", "全部练习";
}

/// Whether an exercise of the gallery is open that the reader has yet to solve.
fn is_unsolved(model: &Model) -> bool {
    let id = model.run().and_then(|run| run.edited().base);
    model.telling.facts().is_exercise && id.is_some_and(|id| !model.gallery.seen.has(id))
}

/// The button that leads to the script, where that is on a sheet of its own.
pub fn script_button(RenderContext { ui, model, .. }: &RenderContext) -> Option<Html> {
    let is_due = ui.editable && model.settings.layout != Layout::Wide && is_unsolved(model);
    is_due.then(|| {
        let onclick = ui.on_click(PanelMsg::SheetPicked { sheet: Sheet::Source });
        html! { <button type="button" class="to-script" {onclick}>{ ui.t(FIX_SCRIPT) }</button> }
    })
}

/// The link to what follows a story. A topic that ends with an exercise is over only once that is
/// solved.
pub fn onward(context: &RenderContext, class: &'static str) -> Option<Html> {
    let RenderContext { ui, model, run, .. } = *context;
    if is_unsolved(model) && run.edited().base.and_then(next_of_path).is_none() {
        return Some(
            html! { <a {class} href={section_address(EXERCISES)}>{ ui.t(ALL_EXERCISES) }</a> },
        );
    }
    next_story::link(context, class)
}
