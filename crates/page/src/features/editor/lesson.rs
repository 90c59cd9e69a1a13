//! A script with a table is a lesson: it looks like a built-in protocol, with its text on request.

use splitbrain_catalog::own_scripts::Rule;
use splitbrain_catalog::scripts::SCRIPTS;
use splitbrain_draw::memo::memo;
use yew::prelude::*;

use crate::features::editor::column::{draft, running};
use crate::features::editor::strings as words;
use crate::state::editor::EditorMsg;
use crate::state::msg::Msg;
use crate::ui::context::{RenderContext, UiContext};
use crate::ui::controls::rule_row::{RuleRow, rule_row};
use crate::ui::strings;

/// Whether the script may be hidden: it is a lesson, and the reader has no draft of it.
fn can_hide(RenderContext { model, run, .. }: &RenderContext) -> bool {
    let is_lesson = SCRIPTS.get().is_some_and(|scripts| (scripts.is_lesson)(running(run)));
    is_lesson && draft(model, run).is_none()
}

pub(crate) fn is_hidden(context: &RenderContext) -> bool {
    !context.model.editor.shows_lessons && can_hide(context)
}

pub fn toggle(context: &RenderContext) -> Html {
    let draw = |(ui, is_hidden): &(UiContext, bool)| {
        let onclick = ui.on_click(EditorMsg::ScriptToggled);
        html! {
            <button type="button" class="quiet small" {onclick}>
                { ui.t(if *is_hidden { words::SHOW_SCRIPT } else { words::HIDE_SCRIPT }) }
            </button>
        }
    };
    if can_hide(context) {
        memo(draw, (context.ui.clone(), is_hidden(context)))
    } else {
        Html::default()
    }
}

pub fn rules(context: &RenderContext) -> Html {
    let draw = |(ui, script): &(UiContext, String)| {
        let rules = SCRIPTS.get().map(|scripts| (scripts.rules)(script)).unwrap_or_default();
        html! {
            <section class="rules" aria-labelledby="rules-title" id="rules">
                <h2 id="rules-title">{ ui.t(strings::RULES) }</h2>
                if rules.is_empty() {
                    <p class="hint">{ ui.t(words::NO_RULES) }</p>
                }
                <div>{ for rules.iter().map(|declared| rule(ui, declared)) }</div>
            </section>
        }
    };
    memo(draw, (context.ui.clone(), running(context.run).to_string()))
}

fn rule(ui: &UiContext, rule: &Rule) -> Html {
    let name = rule.name.clone();
    let switched = move |value| Msg::Editor(EditorMsg::RuleSwitched { name: name.clone(), value });
    // As for a built-in protocol, switching off picks the first way to break the rule.
    let listed = rule.values.get(usize::from(rule.is_on));
    let flipped = listed.map_or_else(|| (!rule.is_on).to_string(), |value| value.en.clone());
    let on_flip = ui.on_click(switched(flipped));
    let options = rule.values.iter().map(|value| {
        let selected = *value == rule.value;
        html! { <option value={value.en.clone()} {selected}>{ ui.localized(value) }</option> }
    });
    let onchange = ui.on_value(move |value| Some(switched(value)));
    let label = rule.title.get(ui.lang).to_string();
    rule_row(RuleRow {
        key: &rule.name,
        is_kept: rule.is_on,
        is_disabled: !ui.editable,
        on_flip,
        title: html! { { ui.localized(&rule.title) } },
        meaning: html! { { ui.localized(&rule.meaning) } },
        below: html! {
            if !rule.values.is_empty() {
                <select aria-label={label} disabled={!ui.editable} {onchange}>
                    { for options }
                </select>
            }
        },
        ..RuleRow::default()
    })
}
