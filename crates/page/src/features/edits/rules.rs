//! The rules of the protocol as switches: on follows the paper, off breaks the rule.

use splitbrain_draw::memo::memo_with_hooks;
use splitbrain_search::glossary::anchor_of;
use splitbrain_sim::params::ParamKind;
use yew::functional::Hook;
use yew::prelude::*;

use crate::features::edits::param_field::{Setting, Settings, param_field, value_words};
use crate::features::edits::{rule_runs, strings as words};
use crate::state::edits::EditMsg;
use crate::ui::context::UiContext;
use crate::ui::controls::rule_row::{RuleRow, rule_row};
use crate::ui::{glossary, strings};

#[derive(PartialEq)]
pub struct RulesProps {
    pub ui: UiContext,
    pub settings: Settings,
    /// The rule that is highlighted because an explanation links to it.
    pub shown: Option<&'static str>,
}

pub fn rules(props: RulesProps) -> Html {
    memo_with_hooks("rules".into(), |props, ctx| use_rules(props).run(ctx), props)
}

#[hook]
fn use_rules(props: &RulesProps) -> Html {
    let ui = &props.ui;
    let settings = props.settings.list(true);
    let scenario = &props.settings.scenario;
    // Rules that are off come first, but a switch does not move away when it is flipped.
    let off = use_memo((scenario.protocol, scenario.base), |_| {
        let off = settings.iter().filter(|rule| rule.param.is_off(&rule.value));
        off.map(|rule| rule.param.spec.key).collect::<Vec<_>>()
    });
    let (first, rest): (Vec<&Setting>, Vec<&Setting>) =
        settings.iter().partition(|rule| off.contains(&rule.param.spec.key));
    let rules = first.into_iter().chain(rest).map(|setting| {
        let shown = props.shown == Some(setting.param.spec.key);
        rule(RuleProps {
            ui: ui.clone(),
            setting: setting.clone(),
            shown,
            protocol: scenario.protocol,
        })
    });
    html! {
        <section class="rules" aria-labelledby="rules-title" id="rules">
            <h2 id="rules-title">{ ui.t(strings::RULES) }</h2>
            <p class="hint">{ ui.t(words::BREAK_ONE) }</p>
            <div>{ for rules }</div>
        </section>
    }
}

#[derive(PartialEq)]
struct RuleProps {
    ui: UiContext,
    setting: Setting,
    shown: bool,
    protocol: &'static str,
}

fn rule(props: RuleProps) -> Html {
    memo_with_hooks(
        props.setting.param.spec.key.into(),
        |props, ctx| use_rule(props).run(ctx),
        props,
    )
}

#[hook]
fn use_rule(props: &RuleProps) -> Html {
    let ui = &props.ui;
    let setting = &props.setting;
    let Setting { param, value, offered, unused_with } = setting;
    let spec = param.spec;

    let frame = use_node_ref();
    {
        let frame = frame.clone();
        let platform = ui.platform.clone();
        use_effect_with(props.shown, move |shown| {
            if *shown {
                platform.reveal(&frame);
            }
        });
    }
    let title = ui.t(param.title);
    let help = glossary::help(ui, anchor_of(title, ui.lang));

    if param.is_list {
        return html! {
            <div ref={frame} class={classes!("rule", props.shown.then_some("shown"))}>
                <div>
                    { title }{ help }<small>{ ui.t(param.meaning) }</small>
                    { param_field(ui, setting) }{ example(props) }
                </div>
            </div>
        };
    }

    let kept = !param.is_off(value);
    let is_default = *value == spec.default;
    // Switching off picks the first way to break the rule.
    let other = offered.iter().find(|value| param.is_off(value)).cloned();
    let flipped = if kept { other } else { Some(spec.default.to_string()) };
    let flip = flipped.map(|value| ui.on_click(EditMsg::ParamChanged { key: spec.key, value }));

    let meaning = ui.t(param.meaning).to_string();
    let words = match unused_with {
        Some((mode, value)) => {
            words::no_effect(ui.t(mode.title), &value_words(ui.lang, mode, value), ui.lang)
        }
        None if is_default => meaning,
        None => value_words(ui.lang, param, value),
    };
    let is_quorum = matches!(spec.kind, ParamKind::Quorum { .. });

    rule_row(RuleRow {
        key: spec.key,
        is_kept: kept,
        is_shown: props.shown,
        is_disabled: !ui.editable || kept && unused_with.is_some(),
        on_flip: flip.unwrap_or_default(),
        frame,
        title: html! { { title } },
        help,
        meaning: html! { { words } },
        below: html! {
            <>
                if offered.len() > 2 && (!is_default || is_quorum) && unused_with.is_none() {
                    { param_field(ui, setting) }
                }
                { example(props) }
            </>
        },
    })
}

/// Draws the link to a run that shows why the rule is needed, while the rule is off.
fn example(RuleProps { ui, setting, protocol, .. }: &RuleProps) -> Html {
    let run = rule_runs::of(protocol, setting.param.spec.key);
    html! {
        if let Some((link, _)) = run && setting.param.is_off(&setting.value) {
            <a class="matters" href={format!("#{link}")}>{ ui.t(words::WHERE_IT_MATTERS) }</a>
        }
    }
}
