//! A chip on the stage for each rule that is off, which turns it on again. At the end of a story,
//! the rule that it is about has one too.

use splitbrain_base::lang::Lang;
use splitbrain_base::text;
use splitbrain_presentation::cluster_info::ParamText;
use yew::prelude::*;

use crate::features::edits::param_field::value_words;
use crate::state::comparison::SideMsg;
use crate::state::editor::EditorMsg;
use crate::state::edits::EditMsg;
use crate::state::model::Run;
use crate::state::msg::Msg;
use crate::state::script::Script;
use crate::state::story::Mode;
use crate::ui::context::{RenderContext, UiContext};
use splitbrain_draw::memo::memo;

struct Chip {
    /// The rule and its present value.
    state: String,
    meaning: String,
    is_on: bool,
    action: String,
    msg: Msg,
}

struct ChipsProps {
    ui: UiContext,
    run: Run,
    generation: u32,
    side: usize,
    /// The keys of the rules that have a chip while they are on, too.
    offered: Vec<&'static str>,
}

impl PartialEq for ChipsProps {
    fn eq(&self, other: &ChipsProps) -> bool {
        (&self.ui, self.generation, self.side, &self.offered)
            == (&other.ui, other.generation, other.side, &other.offered)
    }
}

pub fn chips(context: &RenderContext) -> Html {
    let RenderContext { ui, model, run, side, .. } = *context;
    let story = &model.story;
    let mut offered = Vec::new();
    if ui.editable && story.mode == Mode::Story && model.is_at_last_note() && side == 0 {
        offered.extend(story.switched.iter().copied().chain(story.facts.lesson.rule));
    }
    let generation = model.generation;
    memo(draw, ChipsProps { ui: ui.clone(), run: run.clone(), generation, side, offered })
}

/// The buttons that lie over the chips of a figure, which draws their words itself.
pub fn switches(ui: &UiContext, run: &Run) -> Vec<Html> {
    let switch = |Chip { state, action, msg, .. }| {
        let label = format!("{state} · {action}");
        let onclick = ui.on_click(msg);
        html! { <button type="button" aria-label={label.clone()} title={label} {onclick} /> }
    };
    all(run, &[], ui.lang).into_iter().map(switch).collect()
}

fn draw(ChipsProps { ui, run, side, offered, .. }: &ChipsProps) -> Html {
    let chips = all(run, offered, ui.lang).into_iter().map(|chip| button(ui, *side, chip));
    html! { <div class="rule-chips">{ for chips }</div> }
}

fn all(run: &Run, offered: &[&'static str], lang: Lang) -> Vec<Chip> {
    let params = &run.scenario.params;
    let is_shown = |rule: &&ParamText| {
        rule.spec.is_rule && rule.is_off(params.get(&rule.spec)) || offered.contains(&rule.spec.key)
    };
    let rules = run.cluster.params.iter().filter(is_shown);
    rules.filter_map(|rule| of_param(run, rule, lang)).chain(of_script(run, lang)).collect()
}

fn button(ui: &UiContext, side: usize, chip: Chip) -> Html {
    let Chip { state, meaning, is_on, action, msg } = chip;
    let class = classes!("rule-chip", is_on.then_some("on"));
    if !ui.editable {
        return html! { <span {class} title={meaning}>{ state }</span> };
    }
    let send = ui.send.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        send.emit(SideMsg::Picked { side }.into());
        send.emit(msg.clone());
    });
    html! {
        <button type="button" {class} title={meaning} {onclick}>
            { state }{ " · " }<u>{ action }</u>
        </button>
    }
}

/// Returns the chip that toggles a rule, or `None` if the rule is on and no value turns it off.
fn of_param(run: &Run, rule: &ParamText, lang: Lang) -> Option<Chip> {
    let value = run.scenario.params.get(&rule.spec);
    let title = rule.title.get(lang);
    let is_on = !rule.is_off(value);
    let mut values = rule.values.iter().map(|(value, _)| *value);
    let wanted = if is_on { values.find(|value| rule.is_off(value))? } else { rule.spec.default };
    let (state, action) = if rule.is_switch() {
        switch_words(title, is_on, lang)
    } else {
        let [now, wanted] = [value, wanted].map(|value| value_words(lang, rule, value));
        choice_words(title, &now, &wanted, lang)
    };
    let msg = EditMsg::ParamChanged { key: rule.spec.key, value: wanted.to_string() }.into();
    Some(Chip { state, meaning: rule.meaning.get(lang).to_string(), is_on, action, msg })
}

fn of_script(run: &Run, lang: Lang) -> Vec<Chip> {
    let Some((scripts, text)) = run.script().and_then(Script::source) else { return Vec::new() };
    let rules = (scripts.rules)(text);
    let chips = rules.into_iter().filter(|rule| !rule.is_on).map(|rule| {
        let title = rule.title.get(lang);
        let wanted = rule.values.first();
        let (state, action) = match wanted {
            Some(wanted) => choice_words(title, rule.value.get(lang), wanted.get(lang), lang),
            None => switch_words(title, false, lang),
        };
        let value = wanted.map_or("true", |wanted| &wanted.en).to_string();
        let meaning = rule.meaning.get(lang).to_string();
        let msg = EditorMsg::RuleSwitched { name: rule.name, value }.into();
        Chip { state, meaning, is_on: false, action, msg }
    });
    chips.collect()
}

/// Returns the state label and the action label of an on/off rule's chip.
fn switch_words(title: &str, is_on: bool, lang: Lang) -> (String, String) {
    if is_on {
        (text!(lang, "{title} on", "{title} 已开启"), text!(lang, "turn off", "关闭"))
    } else {
        (text!(lang, "{title} off", "{title} 已关闭"), text!(lang, "turn on", "开启"))
    }
}

/// The same for a rule with several values.
fn choice_words(title: &str, now: &str, wanted: &str, lang: Lang) -> (String, String) {
    (
        text!(lang, "{title}: {now}", "{title}：{now}"),
        text!(lang, "set to “{wanted}”", "改为“{wanted}”"),
    )
}
