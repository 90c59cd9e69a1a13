//! The switches under a story's last note: the rule that the story is about, and those that the
//! reader has switched.

use splitbrain_presentation::narration::node_action::rule_name;
use splitbrain_presentation::player::{ParamControl, ParamText};
use splitbrain_search::glossary::anchor_of;
use yew::prelude::*;

use crate::features::edits::param_field::{Settings, param_field, value_words};
use crate::state::edits::EditMsg;
use crate::ui::context::{RenderContext, UiContext};
use crate::ui::controls::switch::{SwitchProps, switch};
use crate::ui::glossary;

pub fn rules(context: &RenderContext) -> Html {
    let RenderContext { ui, model, run, .. } = *context;
    let value = |param: &ParamText| run.scenario.params.get(&param.spec).to_string();
    let rules = run.cluster.params.iter().filter(|param| {
        let is_switched = model.story.switched.contains(&param.spec.key);
        is_switched || model.story.facts.lesson.rule == Some(param.spec.key)
    });
    let control = |param: &ParamText| match run.player.borrow().param_control(param.spec.key) {
        ParamControl::List => html! {
            <div class="law" key={param.spec.key}>
                { ui.t(param.title) }
                { param_field(ui, &Settings::of(run).setting(param, ParamControl::List)) }
            </div>
        },
        ParamControl::Usual | ParamControl::Unused => rule(ui, param, &value(param)),
    };
    rules.map(control).collect()
}

fn rule(ui: &UiContext, param: &ParamText, value: &str) -> Html {
    let spec = param.spec;
    let is_kept = !param.is_off(value);
    let off = param.values.iter().map(|(value, _)| *value).find(|value| param.is_off(value));
    let flipped = if is_kept { off } else { Some(spec.default) };
    let on_flip = flipped.map(|value| {
        ui.on_click(EditMsg::ParamChanged { key: spec.key, value: value.to_string() })
    });
    // The full name of a quorum has its usual size, which is true only while the rule is kept.
    let full_name = rule_name(param);
    let name = if is_kept { full_name.get(ui.lang) } else { param.title.get(ui.lang) };
    let help = glossary::help(ui, anchor_of(name, ui.lang));
    let (id, switch_id) = (format!("law-{}", spec.key), format!("law-switch-{}", spec.key));
    html! {
        <div class="law" key={spec.key}>
            {
                switch(&SwitchProps {
                    on: is_kept,
                    alarming: true,
                    id: switch_id.clone().into(),
                    labelled_by: id.clone().into(),
                    disabled: !ui.editable || on_flip.is_none(),
                    on_flip: on_flip.unwrap_or_default(),
                })
            }
            <div>
                <label {id} for={switch_id}>{ name }</label>{ help }
                <p>
                    if value == spec.default {
                        { ui.t(param.meaning) }
                    } else {
                        { value_words(ui.lang, param, value) }
                    }
                </p>
            </div>
        </div>
    }
}
