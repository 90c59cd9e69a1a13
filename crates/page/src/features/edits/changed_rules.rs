//! The line that says which rules are off, and turns them on again. At the end of a story, it
//! offers the rule that the story is about too. It stands under the stage, or with a ring in the
//! note's band.

use splitbrain_base::lang::Lang;
use splitbrain_base::text;
use splitbrain_draw::memo::memo;
use splitbrain_narration::story::cues::is_unmentioned;
use splitbrain_presentation::cluster::cluster_info::ParamText;
use splitbrain_presentation::cluster::hidden::Sign;
use splitbrain_render::words::{rule_sentence, rule_value};
use yew::prelude::*;

use crate::state::comparison::SideMsg;
use crate::state::editor::EditorMsg;
use crate::state::edits::EditMsg;
use crate::state::model::Run;
use crate::state::msg::Msg;
use crate::state::script::Script;
use crate::ui::context::{RenderContext, UiContext};

struct Changed {
    /// The rule and its present value.
    state: String,
    meaning: String,
    is_on: bool,
    action: String,
    msg: Msg,
}

struct RulesProps {
    ui: UiContext,
    run: Run,
    generation: u32,
    side: usize,
    /// The keys of the rules that are offered while they are on, too.
    offered: Vec<&'static str>,
}

impl PartialEq for RulesProps {
    fn eq(&self, other: &RulesProps) -> bool {
        (&self.ui, self.generation, self.side, &self.offered)
            == (&other.ui, other.generation, other.side, &other.offered)
    }
}

pub fn line(context: &RenderContext) -> Html {
    let RenderContext { ui, model, run, side, .. } = *context;
    if model.hidden().has(Sign::Tools) {
        return Html::default();
    }

    let telling = &model.telling;
    let mut offered = Vec::new();
    if ui.editable && model.has_notes() && model.is_at_last_note() && side == 0 {
        offered.extend(telling.switched().iter().copied().chain(telling.facts().lesson.rule));
    }
    let generation = model.generation;
    memo(draw, RulesProps { ui: ui.clone(), run: run.clone(), generation, side, offered })
}

/// The buttons that lie over the rules of a figure, which draws their words itself.
pub fn switches(ui: &UiContext, run: &Run) -> Vec<Html> {
    let switch = |Changed { state, action, msg, .. }| {
        let label = format!("{state} {action}");
        let onclick = ui.on_click(msg);
        html! { <button type="button" aria-label={label.clone()} title={label} {onclick} /> }
    };
    all(run, &[], ui.lang).into_iter().map(switch).collect()
}

fn draw(RulesProps { ui, run, side, offered, .. }: &RulesProps) -> Html {
    let rules = all(run, offered, ui.lang);
    let (count, is_changed) = (rules.len(), rules.iter().all(|rule| !rule.is_on));
    let sentences = rules.into_iter().map(|rule| sentence(ui, *side, rule));
    if count < 2 {
        return html! { <div class="changed-rules">{ for sentences }</div> };
    }
    let title = match is_changed {
        true => text!(ui.lang, "{count} rules changed", "改动了 {count} 条规则"),
        false => text!(ui.lang, "{count} rules of this story", "本讲解的 {count} 条规则"),
    };
    html! {
        <details class="changed-rules">
            <summary>{ title }</summary>
            <div>{ for sentences }</div>
        </details>
    }
}

fn all(run: &Run, offered: &[&'static str], lang: Lang) -> Vec<Changed> {
    let params = &run.scenario.params;
    let is_shown = |rule: &&ParamText| {
        let is_off = rule.spec.is_rule && rule.is_off(params.get(&rule.spec));
        is_off && !is_unmentioned(&run.scenario, rule.spec.key) || offered.contains(&rule.spec.key)
    };
    let rules = run.cluster.params.iter().filter(is_shown);
    rules.filter_map(|rule| of_param(run, rule, lang)).chain(of_script(run, lang)).collect()
}

fn sentence(ui: &UiContext, side: usize, rule: Changed) -> Html {
    let Changed { state, meaning, is_on, action, msg } = rule;
    let send = ui.send.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        send.emit(SideMsg::Picked { side }.into());
        send.emit(msg.clone());
    });
    html! {
        <p class={classes!("changed-rule", is_on.then_some("on"))} title={meaning}>
            <b>{ state }</b>
            if ui.editable {
                { " " }<button type="button" class="link" {onclick}>{ action }</button>
            }
        </p>
    }
}

/// Returns a rule with its action, or `None` if the rule is on and no value turns it off.
fn of_param(run: &Run, rule: &ParamText, lang: Lang) -> Option<Changed> {
    let value = run.scenario.params.get(&rule.spec);
    let title = rule.title.get(lang);
    let is_on = !rule.is_off(value);
    let mut values = rule.values.iter().map(|(value, _)| *value);
    let wanted = if is_on { values.find(|value| rule.is_off(value))? } else { rule.spec.default };
    let (state, action) = if rule.is_switch() {
        switch_words(title, is_on, lang)
    } else {
        let [now, wanted] = [value, wanted].map(|value| rule_value(lang, rule, value));
        choice_words(title, &now, &wanted, lang)
    };
    let msg = EditMsg::ParamChanged { key: rule.spec.key, value: wanted.to_string() }.into();
    Some(Changed { state, meaning: rule.meaning.get(lang).to_string(), is_on, action, msg })
}

fn of_script(run: &Run, lang: Lang) -> Vec<Changed> {
    let Some((scripts, text)) = run.script().and_then(Script::source) else { return Vec::new() };
    let rules = (scripts.rules)(text);
    let changed = rules.into_iter().filter(|rule| !rule.is_on).map(|rule| {
        let title = rule.title.get(lang);
        let wanted = rule.values.first();
        let (state, action) = match wanted {
            Some(wanted) => choice_words(title, rule.value.get(lang), wanted.get(lang), lang),
            None => switch_words(title, false, lang),
        };
        let value = wanted.map_or("true", |wanted| &wanted.en).to_string();
        let meaning = rule.meaning.get(lang).to_string();
        let msg = EditorMsg::RuleSwitched { name: rule.name, value }.into();
        Changed { state, meaning, is_on: false, action, msg }
    });
    changed.collect()
}

/// Returns the sentence and the action of a rule that is on or off.
fn switch_words(title: &str, is_on: bool, lang: Lang) -> (String, String) {
    let action = if is_on {
        text!(lang, "Turn it off", "关闭")
    } else {
        text!(lang, "Turn it on", "开启")
    };
    (rule_sentence(title, None, is_on, lang), action)
}

/// The same for a rule with several values.
fn choice_words(title: &str, now: &str, wanted: &str, lang: Lang) -> (String, String) {
    let action = text!(lang, "Set it to “{wanted}”", "改为“{wanted}”");
    (rule_sentence(title, Some(now), false, lang), action)
}
