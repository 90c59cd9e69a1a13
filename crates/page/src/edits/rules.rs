//! The rules of the protocol as switches: on follows the paper, off breaks the rule.

use std::rc::Rc;

use splitbrain_base::lang::Lang;
use splitbrain_draw::memo::memo_with_hooks;
use splitbrain_presentation::player::{ClusterInfo, ParamText};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::params::ParamKind;
use yew::functional::Hook;
use yew::prelude::*;

use crate::context::UiContext;
use crate::controls::switch::{SwitchProps, switch};
use crate::edits::EditMsg;
use crate::edits::strings as words;
use crate::msg::Msg;
use crate::strings;

#[derive(PartialEq)]
pub struct RulesProps {
    pub ui: UiContext,
    pub cluster: Rc<ClusterInfo>,
    pub scenario: Rc<Scenario>,
    /// The rule that is highlighted because an explanation links to it.
    pub shown: Option<&'static str>,
}

pub fn rules(props: &RulesProps) -> Html {
    let ui = &props.ui;
    let rules = props.cluster.params.iter().filter(|param| param.spec.is_rule);
    html! {
        <section class="rules" aria-labelledby="rules-title" id="rules">
            <h2 id="rules-title">{ ui.t(strings::RULES) }</h2>
            <p class="hint">{ ui.t(words::BREAK_ONE) }</p>
            { for rules.map(|param| rule(param.spec.key, RuleProps {
                ui: ui.clone(),
                param: param.clone(),
                value: props.scenario.params.get(&param.spec).to_string(),
                shown: props.shown == Some(param.spec.key),
            })) }
        </section>
    }
}

#[derive(PartialEq)]
pub struct RuleProps {
    pub ui: UiContext,
    pub param: ParamText,
    pub value: String,
    pub shown: bool,
}

pub fn rule(key: &'static str, props: RuleProps) -> Html {
    memo_with_hooks(key.into(), |props, ctx| use_rule(props).run(ctx), props)
}

#[hook]
fn use_rule(props: &RuleProps) -> Html {
    let (ui, param, value) = (&props.ui, &props.param, &props.value);
    let spec = param.spec;
    let frame = use_node_ref();
    {
        let (frame, platform) = (frame.clone(), ui.platform.clone());
        use_effect_with(props.shown, move |shown| {
            if *shown {
                platform.reveal(&frame);
            }
        });
    }
    let kept = *value == spec.default;
    let others = other_values(param);
    // Switching off picks the first way to break the rule.
    let flipped = if kept { others.first().cloned() } else { Some(spec.default.to_string()) };
    let flip = flipped.map(|value| Msg::Edit(EditMsg::ParamChanged { key: spec.key, value }));
    let several = others.len() > 1;
    let words = value_words(ui.lang, param, value);
    let class = classes!("rule", (!kept).then_some("is-broken"), props.shown.then_some("shown"));
    html! {
        <div ref={frame} {class}>
            {
                switch(&SwitchProps {
                    on: kept,
                    alarming: true,
                    id: format!("switch-{}", spec.key).into(),
                    labelled_by: format!("rule-{}", spec.key).into(),
                    disabled: !ui.editable,
                    on_flip: flip.map(|msg| ui.on_click(msg)).unwrap_or_default(),
                })
            }
            <div>
                <label for={format!("switch-{}", spec.key)}>
                    <span id={format!("rule-{}", spec.key)}>{ ui.t(param.title) }</span>
                    <small>{ if kept { ui.t(param.meaning).to_string() } else { words } }</small>
                </label>
                if several && (!kept || matches!(spec.kind, ParamKind::Quorum { .. })) {
                    {
                        param_select(&ParamSelectProps {
                            ui: ui.clone(),
                            param: param.clone(),
                            value: value.clone(),
                        })
                    }
                }
            </div>
        </div>
    }
}

/// The widest range of numbers that is listed in full.
const NUMBERS_LISTED_MAX: u32 = 99;

/// The values other than the default, those with a description first.
fn other_values(param: &ParamText) -> Vec<String> {
    all_values(param).into_iter().filter(|value| value != param.spec.default).collect()
}

fn all_values(param: &ParamText) -> Vec<String> {
    let mut values: Vec<String> =
        param.values.iter().map(|(value, _)| (*value).to_string()).collect();
    match param.spec.kind {
        ParamKind::Choice(choices) => values.extend(choices.iter().map(ToString::to_string)),
        // Of a wide range only the described values are listed; links and files may use any number
        // in it.
        ParamKind::Number { min, max } if max - min > NUMBERS_LISTED_MAX => {}
        ParamKind::Number { min, max } => values.extend((min..=max).map(|n| n.to_string())),
        // A text has an editor of its own.
        ParamKind::Text => {}
        ParamKind::Quorum { max } => {
            values.extend(["majority".to_string(), "all".to_string()]);
            values.extend((1..=max).map(|n| n.to_string()));
        }
    }
    let mut seen = Vec::new();
    values.retain(|value| {
        let fresh = !seen.contains(value);
        seen.push(value.clone());
        fresh
    });
    values
}

pub fn value_words(lang: Lang, param: &ParamText, value: &str) -> String {
    let known = param.values.iter().find(|(other, _)| *other == value);
    match (known, value) {
        (Some((_, words)), _) => words.get(lang).to_string(),
        (None, "majority") => words::VALUE_MAJORITY.get(lang).to_string(),
        (None, "all") => words::VALUE_ALL.get(lang).to_string(),
        (None, other) => other.to_string(),
    }
}

#[derive(PartialEq)]
pub struct ParamSelectProps {
    pub ui: UiContext,
    pub param: ParamText,
    pub value: String,
}

pub fn param_select(props: &ParamSelectProps) -> Html {
    let (ui, param) = (&props.ui, &props.param);
    let key = param.spec.key;
    let pick = ui.on_value(move |value| Some(Msg::Edit(EditMsg::ParamChanged { key, value })));
    let options = all_values(param).into_iter().map(|value| {
        let words = value_words(ui.lang, param, &value);
        let selected = value == props.value;
        html! { <option value={value} {selected}>{ words }</option> }
    });
    html! {
        <select aria-label={ui.t(param.title)} disabled={!ui.editable} onchange={pick}>
            { for options }
        </select>
    }
}
