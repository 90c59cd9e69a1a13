//! The undo and redo buttons, named after the edit that they act on.

use splitbrain_base::lang::StaticText;
use splitbrain_scenario::scenario::Scenario;
use yew::prelude::*;

use crate::features::edits::changes::Change;
use crate::state::edits::EditMsg;
use crate::ui::context::RenderContext;
use crate::ui::context::UiContext;
use crate::ui::controls::icon::{Icon, picture};
use crate::ui::strings;
use crate::ui::strings::sentences::act_on;

pub fn buttons(context: &RenderContext) -> Html {
    named_buttons(context.ui, undo(context), redo(context))
}

/// Draws the undo and redo buttons with these labels. `None` disables undo, or hides redo.
/// Before the first edit there is neither.
pub fn named_buttons(ui: &UiContext, undo: Option<String>, redo: Option<String>) -> Html {
    if undo.is_none() && redo.is_none() {
        return Html::default();
    }
    let disabled = undo.is_none();
    let undo = undo.unwrap_or_else(|| ui.t(strings::UNDO).to_string());
    html! {
        <>
            <button
                type="button" class="quiet undoes" aria-label={undo.clone()} title={undo}
                {disabled} onclick={ui.on_click(EditMsg::Undone)}
            >
                { picture(Icon::Undo) }<span class="name">{ ui.t(strings::UNDO) }</span>
            </button>
            if let Some(redo) = redo {
                <button
                    type="button" class="quiet redoes" aria-label={redo.clone()} title={redo}
                    onclick={ui.on_click(EditMsg::Redone)}
                >
                    { picture(Icon::Redo) }<span class="name">{ ui.t(strings::REDO) }</span>
                </button>
            }
        </>
    }
}

/// Returns the undo button's label, such as `Undo: crash A2`, or `None` if there is nothing to
/// undo.
pub fn undo(context: &RenderContext) -> Option<String> {
    let before = context.model.edits.undo.last()?.document.scenario.as_deref();
    Some(name(context, strings::UNDO, before.zip(context.run.whole.as_deref())))
}

/// Returns the redo button's label, such as `Redo: crash A2`, or `None` if there is nothing to
/// redo.
pub fn redo(context: &RenderContext) -> Option<String> {
    let after = context.model.edits.redo.last()?.document.scenario.as_deref();
    Some(name(context, strings::REDO, context.run.whole.as_deref().zip(after)))
}

/// `change` has the scenarios before and after the edit, unless one of them is a diagram.
fn name(
    context: &RenderContext,
    act: StaticText,
    change: Option<(&Scenario, &Scenario)>,
) -> String {
    let Some((before, after)) = change else { return context.ui.t(act).into() };

    let run = context.run;
    let lang = context.ui.lang;
    let (forms, player) = (&run.forms_by_node(), &**run.player.borrow());
    let change = Change { cluster: &run.cluster, forms, before, after, player, lang };
    act_on(act.get(lang), &change.words(), lang)
}
