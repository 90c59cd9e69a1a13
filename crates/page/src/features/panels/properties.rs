//! The invariants and the liveness goal at the playhead: each holds, is violated or is not checked.

use std::rc::Rc;

use splitbrain_base::lang::{StaticText, name_and_meaning};
use splitbrain_base::prose::capitalised;
use splitbrain_base::text;
use splitbrain_draw::memo::memo_with_hooks;
use splitbrain_presentation::player::{
    ClusterInfo, EventView, PropertyView, Verdict, ViolationView,
};
use splitbrain_presentation::verdict::checks::{BYZANTINE_NODE, Check};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::protocol::PropertyKind;
use yew::functional::Hook;
use yew::prelude::*;

use crate::features::panels::checks::{class_and_word, icon};
use crate::features::panels::strings as words;
use crate::state::model::Dialog;
use crate::state::msg::Msg;
use crate::state::panels::PanelMsg;
use crate::state::script::Script;
use crate::ui::context::{ExplanationProps, UiContext};
use crate::ui::glossary::{self, Glossary};
use crate::ui::strings::{self, sentences};

const OWN_LISTED_MAX: usize = 3;

#[derive(PartialEq)]
pub struct PropertiesProps {
    pub ui: UiContext,
    pub cluster: Rc<ClusterInfo>,
    pub scenario: Rc<Scenario>,
    pub properties: Rc<Vec<PropertyView>>,
    pub checks: Vec<Check>,
    /// The property that the story is about.
    pub of_story: Option<usize>,
    /// The property whose violation is being explained.
    pub shown: Option<usize>,
    pub culprits: Rc<Vec<Rc<EventView>>>,
    pub explanation: Option<Explanation>,
    pub glossary: Option<&'static Glossary>,
    /// Whether to offer the model checker.
    pub may_search: bool,
}

/// The function that draws a violation's explanation, once its chunk has loaded. All values compare
/// equal, because there is no change to detect.
#[derive(Clone, Copy)]
pub struct Explanation(pub fn(ExplanationProps) -> Html);

impl PartialEq for Explanation {
    fn eq(&self, _: &Explanation) -> bool {
        true
    }
}

type Row<'a> = (&'a PropertyView, Check);

pub fn property_list(props: PropertiesProps) -> Html {
    memo_with_hooks("properties".into(), |props, ctx| use_property_list(props).run(ctx), props)
}

#[hook]
fn use_property_list(props: &PropertiesProps) -> Html {
    let ui = &props.ui;
    let lists_all = use_state(|| false);

    let of_kind = |kind| {
        let rows = props.properties.iter().zip(props.checks.iter().copied());
        // A script may have no goal.
        let rows = rows.filter(|(view, _)| !view.name.en.is_empty());
        rows.filter(|(view, _)| props.cluster.properties[view.index].property.kind == kind)
            .collect()
    };
    let safety: Vec<Row> = of_kind(PropertyKind::Safety);
    let liveness: Vec<Row> = of_kind(PropertyKind::Liveness);

    // Other invariants appear only in the tally, but a script's author wants to see each of theirs.
    let is_own = Script::of(&props.scenario).is_some() && safety.len() <= OWN_LISTED_MAX;
    let matters =
        |(view, _): &&Row| is_own || view.violation.is_some() || Some(view.index) == props.of_story;
    let is_long = !safety.iter().all(|row| matters(&row));
    let listed = safety.iter().filter(|row| *lists_all || matters(row));

    let toggle = {
        let lists_all = lists_all.clone();
        Callback::from(move |_: MouseEvent| lists_all.set(!*lists_all))
    };

    html! {
        <section
            class="properties" data-scroll="y" tabindex="0" aria-labelledby="properties-title"
        >
            <h2 id="properties-title">
                { ui.t(words::PROPERTIES) }<small>{ ui.t(words::SO_FAR) }</small>
            </h2>
            <div class="check-card">
                <div class="check-head">
                    <h3>{ ui.t(words::SAFETY) }</h3><small>{ ui.t(words::ALWAYS) }</small>
                    if is_long {
                        <button
                            type="button" class="link" onclick={toggle}
                            aria-expanded={lists_all.to_string()}
                        >
                            { words::all_of(safety.len(), ui.lang) }
                        </button>
                    }
                </div>
                { tally(ui, &safety) }
                <ul>{ for listed.map(|shown| row(props, *shown)) }</ul>
            </div>
            if !liveness.is_empty() {
                <div class="check-card">
                    <div class="check-head">
                        <h3>{ ui.t(words::LIVENESS) }</h3><small>{ ui.t(words::EVENTUALLY) }</small>
                    </div>
                    <ul>{ for liveness.iter().map(|shown| row(props, *shown)) }</ul>
                </div>
            }
            if props.may_search {
                <button
                    type="button" class="model-check"
                    onclick={ui.on_click(Msg::DialogOpened { dialog: Dialog::Explore })}
                >
                    { ui.t(strings::EXPLORE) }
                </button>
            }
        </section>
    }
}

fn tally(ui: &UiContext, rows: &[Row]) -> Html {
    let states = [Check::Holds, Check::Violated, Check::NotChecked(StaticText::default())];
    let counts = states.into_iter().map(|state| {
        let class = class_and_word(state).0;
        let count = rows.iter().filter(|(_, check)| class_and_word(*check).0 == class).count();
        html! {
            <span class={classes!(class, (count == 0).then_some("zero"))}>
                { icon(state) }{ words::tally(state, count, ui.lang) }
            </span>
        }
    });
    html! { <p class="tally">{ for counts }</p> }
}

fn row(props: &PropertiesProps, (property, check): Row) -> Html {
    let ui = &props.ui;
    let (class, word) = class_and_word(check);
    let title = property.name.name(ui.lang);
    let anchor = props.glossary.and_then(|glossary| (glossary.anchor_of)(title, ui.lang));
    let (_, meaning) = name_and_meaning(ui.t(property.name));

    let is_goal = props.cluster.properties[property.index].property.kind == PropertyKind::Liveness;
    let mut fact = match check {
        // The mark says that a goal is reached, and the text why it is not.
        Check::Holds if is_goal => String::new(),
        Check::NotChecked(reason) if is_goal && reason.en.is_empty() => capitalised(&property.text),
        Check::NotChecked(reason) => {
            let reason = if reason.en.is_empty() { &property.text } else { ui.t(reason) };
            sentences::act_on(ui.t(words::NOT_CHECKED_YET), reason, ui.lang)
        }
        Check::Violated if is_goal && !matches!(property.verdict, Verdict::Stalled { .. }) => {
            text!(ui.lang, "It stalled earlier. Now {}", "此前曾经停滞。现在{}", property.text)
        }
        Check::Holds | Check::Violated => property.text.clone(),
    };
    if let Verdict::Waiting { since } | Verdict::Stalled { since } = property.verdict
        && check != Check::NotChecked(BYZANTINE_NODE)
    {
        fact = text!(ui.lang, "{fact} ({})", "{fact}（{}）", sentences::since(since, ui.lang));
    }

    html! {
        <li class={classes!("inv", class)} key={property.index}>
            <span role="img" aria-label={ui.t(word)}>{ icon(check) }</span>
            <div>
                <b>{ glossary::term(ui, title, anchor) }</b>
                if let Some(meaning) = meaning {
                    { " " }<span class="meaning">{ meaning }</span>
                }
                if !fact.is_empty() {
                    <span class="fact">{ fact }</span>
                }
                if !property.blocked.is_empty() {
                    <ul class="blocked">
                        { for property.blocked.iter().map(|view| html! {
                            <li>{ sentences::blocked(&props.cluster, view, ui.lang) }</li>
                        }) }
                    </ul>
                }
                if let Some(found) = &property.violation {
                    { violation(props, (property, check), found) }
                }
            </div>
        </li>
    }
}

/// Draws the time of a property's violation, which may be after the playhead, with a button that
/// shows its explanation.
fn violation(props: &PropertiesProps, (property, check): Row, found: &ViolationView) -> Html {
    let ui = &props.ui;
    let explanation = if props.shown == Some(property.index) { props.explanation } else { None };
    let when = sentences::failed_at(&props.cluster, found, ui.lang);
    let is_ahead = check != Check::Violated
        && props.cluster.properties[property.index].property.kind == PropertyKind::Safety;
    let (class, when) = if is_ahead {
        ("later", sentences::act_on(ui.t(words::LATER), &when, ui.lang))
    } else {
        ("broken", when)
    };

    html! {
        <>
            <span {class}>{ when }{ " " }</span>
            <button
                type="button" class="link"
                aria-label={sentences::act_on(ui.t(words::SHOW), ui.t(property.name), ui.lang)}
                onclick={ui.on_click(PanelMsg::ViolationShown { property: property.index })}
            >
                { ui.t(words::SHOW) }
            </button>
            if let Some(Explanation(explanation)) = explanation {
                {
                    explanation(ExplanationProps {
                        ui: ui.clone(),
                        cluster: props.cluster.clone(),
                        scenario: props.scenario.clone(),
                        violation: found.clone(),
                        culprits: props.culprits.clone(),
                        repeats: property.text.clone(),
                    })
                }
            }
        </>
    }
}
