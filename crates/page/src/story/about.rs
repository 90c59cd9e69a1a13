//! Beside the note, only what it is about: the nodes that it names, the rule that the story
//! explains, the experiment, and what must always hold. Everything else is one click away.

use std::rc::Rc;

use splitbrain_presentation::narration::node_action::rule_name;
use splitbrain_presentation::narration::reading::named_nodes;
use splitbrain_presentation::player::{Fact, NodeView, ParamText, Status};
use splitbrain_scenario::gallery::Lesson;
use splitbrain_sim::protocol::NodeId;
use yew::prelude::*;

use crate::context::{RenderContext, UiContext};
use crate::controls::switch::{SwitchProps, switch};
use crate::edits::EditMsg;
use crate::edits::rules::value_words;
use crate::msg::Msg;
use crate::panels::properties::verdict_sign;
use crate::panels::{PanelMsg, Tab};
use crate::settings::Layout;
use crate::story::note_list::note_list;
use crate::story::state::{Mode, StoryMsg, WritingMsg};
use crate::story::strings as words;
use crate::story::{challenge, writing};
use crate::strings::rounds::in_words;
use crate::strings::{self, sentences};

/// The number of nodes whose state is shown beside a note.
const NODES_MAX: usize = 4;

pub fn about(context: &RenderContext) -> Html {
    let RenderContext { ui, model, run, .. } = *context;
    if model.story.mode == Mode::Write {
        let is_phone = model.settings.layout == Layout::Narrow;
        return html! {
            <>
                { writing::forms::notes(context) }
                if is_phone {
                    { writing::forms::panel(context) }
                }
            </>
        };
    }
    let lesson = model.story.facts.lesson;
    let is_broken = model.story.is_at_violation();
    let lists_notes = model.story.is_changed() || is_broken;
    let rules = run.cluster.params.iter().filter(|param| param.spec.is_rule).count();
    html! {
        <>
            { challenge::challenge(context) }
            if !lists_notes {
                { who_knows_what(context) }
            }
            // What the reader has switched stays in view above the notes of the run.
            { rule(context, &lesson) }
            if !is_broken {
                { experiment(context, &lesson) }
                { promise(context, &lesson) }
            }
            if lists_notes {
                { own_run(context) }
            }
            <div class="doors-small">
                if ui.editable && is_broken && can_compare(context) {
                    <button type="button" onclick={ui.on_click(EditMsg::RulesCompared)}>
                        { ui.t(words::COMPARE_RULE) }<span>{ "›" }</span>
                    </button>
                }
                if ui.editable {
                    <button
                        type="button" onclick={ui.on_click(WritingMsg::NoteBegun)}
                    >
                        { ui.t(words::WRITE_NOTE) }<kbd>{ "N" }</kbd>
                    </button>
                }
                { read_about(ui, lesson.chapter) }
                { door(ui, words::ALL_NODES, Tab::State, run.cluster.nodes.len()) }
                if rules > 0 {
                    { door(ui, words::ALL_RULES, Tab::Rules, rules) }
                }
                {
                    door(
                        ui, words::FAULTS_AND_REQUESTS, Tab::Faults,
                        run.script().faults.len() + run.script().requests.len(),
                    )
                }
            </div>
        </>
    }
}

/// Whether a run with every rule kept would hold what this one breaks, and has room beside it.
fn can_compare(context: &RenderContext) -> bool {
    let violation = context.model.story.narration.violation.as_ref();
    context.model.runs.len() == 1 && violation.is_some_and(|violation| violation.is_mended_by_rules)
}

/// The run told by itself, and the way back to the author's.
fn own_run(context: &RenderContext) -> Html {
    let RenderContext { ui, model, run, .. } = *context;
    let title = if model.story.is_changed() { words::YOUR_RUN } else { strings::STORY };
    let has_author = !run.scenario.story.notes.is_empty();
    html! {
        <>
            <h2>{ ui.t(title) }</h2>
            { note_list(context) }
            if model.story.is_changed() && has_author {
                <p class="put-aside">
                    { ui.t(words::PUT_ASIDE) }{ " " }
                    <button
                        type="button" class="link" onclick={ui.on_click(EditMsg::OriginalRestored)}
                    >
                        { ui.t(words::BACK_TO_THEIRS) }
                    </button>
                </p>
            }
        </>
    }
}

/// The states of the nodes that the note names. Nodes in the same state share a card.
fn who_knows_what(context: &RenderContext) -> Html {
    let RenderContext { ui, model, run, derived, .. } = *context;
    let notes = [model.story.note_now(), model.story.question_before()].into_iter().flatten();
    let named: Vec<NodeId> =
        notes.flat_map(|note| named_nodes(note.text.get(ui.lang), &run.cluster)).collect();
    let mut cards: Vec<(Vec<NodeId>, Rc<NodeView>)> = Vec::new();
    for (node, view) in derived.nodes.iter().filter(|(node, _)| named.contains(node)) {
        let role = |node: NodeId| run.cluster.nodes[node.index()].role;
        let same = cards.iter_mut().find(|(nodes, other)| {
            role(nodes[0]) == role(*node) && says_same(&facts(other), &facts(view))
        });
        match same {
            Some((nodes, _)) => nodes.push(*node),
            None => cards.push((vec![*node], view.clone())),
        }
    }
    cards.retain(|(_, view)| !facts(view).is_empty());
    if cards.is_empty() {
        return Html::default();
    }
    let cards = cards.iter().take(NODES_MAX).map(|(nodes, view)| card(context, nodes, view));
    html! {
        <>
            <h2>{ ui.t(words::WHO_KNOWS_WHAT) }</h2>
            { for cards }
        </>
    }
}

/// The memory of a node; of a crashed one its disk. What is none is left out.
fn facts(view: &NodeView) -> Vec<&Fact> {
    let facts = if view.status == Status::Crashed { &view.disk } else { &view.memory };
    let is_none = |value: &str| matches!(value, "" | "–" | "0") || value.starts_with("0 ");
    facts.iter().filter(|fact| !is_none(&fact.value)).collect()
}

fn says_same(facts: &[&Fact], others: &[&Fact]) -> bool {
    let values = |facts: &[&Fact]| -> Vec<(String, String)> {
        facts.iter().map(|fact| (fact.label.to_string(), fact.value.clone())).collect()
    };
    values(facts) == values(others)
}

fn card(context: &RenderContext, nodes: &[NodeId], view: &NodeView) -> Html {
    let RenderContext { ui, model, run, .. } = *context;
    let names = nodes.iter().map(|node| run.cluster.nodes[node.index()].name.as_str());
    let names = names.collect::<Vec<_>>().join(", ");
    let role = run.cluster.nodes[nodes[0].index()].role;
    let is_asked = model.story.is_asking(run.playhead);
    let rows = facts(view).into_iter().map(|fact| {
        // What the last event changed is the answer.
        let value = if is_asked && fact.changed { "?" } else { fact.value(ui.lang) };
        let value = in_words(value, ui.lang);
        html! {
            <>
                <dt>{ fact.label(ui.lang).to_string() }</dt>
                <dd>
                    if fact.changed {
                        <mark>{ value }</mark>
                    } else {
                        { value }
                    }
                </dd>
            </>
        }
    });
    html! {
        <section class="who">
            <h3><b>{ names }</b>{ " " }<span>{ ui.t(role) }</span></h3>
            <dl>{ for rows }</dl>
        </section>
    }
}

/// The rule that the story is about, and those that the reader has switched.
fn rule(context: &RenderContext, lesson: &Lesson) -> Html {
    let RenderContext { ui, model, run, .. } = *context;
    let value = |param: &ParamText| run.scenario.params.get(&param.spec).to_string();
    let rules = run.cluster.params.iter().filter(|param| {
        let is_switched = model.story.switched.contains(&param.spec.key);
        is_switched || lesson.rule == Some(param.spec.key)
    });
    let rules: Vec<Html> = rules.map(|param| law(ui, param, &value(param))).collect();
    if rules.is_empty() {
        return Html::default();
    }
    html! {
        <>
            <h2>{ ui.t(words::THE_RULE_HERE) }</h2>
            { for rules }
        </>
    }
}

fn law(ui: &UiContext, param: &ParamText, value: &str) -> Html {
    let spec = param.spec;
    let is_kept = value == spec.default;
    let off = param.values.iter().map(|(value, _)| *value).find(|value| *value != spec.default);
    let flipped = if is_kept { off } else { Some(spec.default) };
    let on_flip = flipped.map(|value| {
        ui.on_click(EditMsg::ParamChanged { key: spec.key, value: value.to_string() })
    });
    // The full name of a quorum has its usual size, which is true only while the rule is kept.
    let full_name = rule_name(param);
    let name = if is_kept { full_name.get(ui.lang) } else { param.title.get(ui.lang) };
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
                <label {id} for={switch_id}>{ name.to_string() }</label>
                <p>
                    if is_kept {
                        { ui.t(param.meaning) }
                    } else {
                        { value_words(ui.lang, param, value) }
                    }
                </p>
            </div>
        </div>
    }
}

fn experiment(context: &RenderContext, lesson: &Lesson) -> Html {
    let RenderContext { ui, model, run, .. } = *context;
    let question = run.scenario.story.try_this.get(ui.lang);
    let is_offered = model.story.is_experiment_open || !model.story.is_changed();
    if question.is_empty() || model.story.is_experiment_made || !is_offered {
        return Html::default();
    }
    html! {
        <div class="experiment" key="experiment">
            <p>{ question }</p>
            if let Some(experiment) = lesson.experiment.filter(|_| ui.editable) {
                <button type="button" onclick={ui.on_click(EditMsg::ExperimentMade)}>
                    { ui.t(experiment.button) }
                </button>
            }
        </div>
    }
}

fn promise(context: &RenderContext, lesson: &Lesson) -> Html {
    let RenderContext { ui, run, derived, .. } = *context;
    let index = lesson.property.and_then(|property| run.cluster.index_of(property));
    let property = index.and_then(|index| derived.properties.iter().find(|p| p.index == index));
    let Some(property) = property else { return Html::default() };
    let (sign, class, word) = verdict_sign(property.verdict, false);
    html! {
        <>
            <h2>{ ui.t(words::MUST_ALWAYS_HOLD) }</h2>
            <div class={classes!("inv", class)}>
                <span class="sign" role="img" aria-label={ui.t(word)}>{ sign }</span>
                <span>
                    <b>{ ui.t(property.name) }</b>
                    if !property.text.is_empty() {
                        <span class="fact">{ &property.text }</span>
                    }
                </span>
            </div>
        </>
    }
}

/// A row that opens the workbench at a panel.
fn door(ui: &UiContext, label: splitbrain_base::lang::StaticText, tab: Tab, count: usize) -> Html {
    let send = ui.send.clone();
    let open = Callback::from(move |_| {
        send.emit(Msg::Panel(PanelMsg::TabPicked { sheet: tab }));
        send.emit(Msg::Story(StoryMsg::ModePicked { mode: Mode::Workbench }));
    });
    html! {
        <button type="button" onclick={open}>
            { ui.t(label) }<span>{ count }{ " ›" }</span>
        </button>
    }
}

/// A link to the chapter of the documentation, if it was published with the page.
fn read_about(ui: &UiContext, chapter: &str) -> Html {
    let Some(docs) = ui.platform.docs().filter(|_| !chapter.is_empty()) else {
        return Html::default();
    };
    let address = sentences::chapter(&docs, chapter, ui.lang);
    html! { <a href={address}>{ ui.t(words::READ_ABOUT_IT) }<span>{ "›" }</span></a> }
}
