//! The properties at the playhead, and the explanation of a violation: when it happened, the events
//! it rests on, and the rule that is broken.

use std::rc::Rc;

use splitbrain_base::lang::StaticText;
use splitbrain_draw::memo::memo_with_hooks;
use splitbrain_presentation::player::{
    ClusterInfo, EventView, PropertyView, Verdict, ViolationView,
};
use splitbrain_scenario::scenario::Scenario;
use yew::functional::Hook;
use yew::prelude::*;

use crate::context::UiContext;
use crate::edits::EditMsg;
use crate::model::Dialog;
use crate::msg::Msg;
use crate::panels::PanelMsg;
use crate::panels::strings as words;
use crate::playback::PlaybackMsg;
use crate::strings::{self, sentences};

#[derive(PartialEq)]
pub struct PropertiesProps {
    pub ui: UiContext,
    pub cluster: Rc<ClusterInfo>,
    pub scenario: Rc<Scenario>,
    pub properties: Rc<Vec<PropertyView>>,
    /// The property whose violation is being explained.
    pub shown: Option<usize>,
    pub culprits: Rc<Vec<Rc<EventView>>>,
    /// The search through every schedule begins here.
    pub may_search: bool,
}

pub fn property_list(props: &PropertiesProps) -> Html {
    let ui = &props.ui;
    let mut last = None;
    // A protocol of one's own may have no goal.
    let shown = props.properties.iter().filter(|property| !property.name.en.is_empty());
    let rows = shown.map(|property| {
        // Properties may share one explanation, which is shown once.
        let fresh = last.replace(&property.text) != Some(&property.text);
        row(props, property, fresh)
    });
    html! {
        <section
            class="properties" data-scroll="y" tabindex="0" aria-labelledby="properties-title"
        >
            <h2 id="properties-title">{ ui.t(words::PROPERTIES) }</h2>
            if props.may_search {
                <button
                    type="button" class="small"
                    onclick={ui.on_click(Msg::DialogOpened { dialog: Dialog::Explore })}
                >
                    { ui.t(strings::EXPLORE) }
                </button>
            }
            <ul>{ for rows }</ul>
        </section>
    }
}

fn row(props: &PropertiesProps, property: &PropertyView, says_more: bool) -> Html {
    let ui = &props.ui;
    let violation = property.violation.as_ref();
    let name = ui.t(property.name);
    let short = property.name.name(ui.lang);
    let rest = &name[short.len()..];
    let (sign, class, word) = verdict_sign(property.verdict, violation.is_some());
    let failed =
        violation.map(|violation| sentences::failed_at(&props.cluster, violation, ui.lang));
    let since = match property.verdict {
        Verdict::Waiting { since } | Verdict::Stalled { since } => {
            Some(sentences::since(since, ui.lang))
        }
        _ => None,
    };
    html! {
        <li class={classes!("inv", class)} key={property.index}>
            <span class="sign" role="img" aria-label={ui.t(word)}>{ sign }</span>
            <div>
                <b>{ short }</b>{ rest }
                if says_more && !property.text.is_empty() {
                    <span class="fact">{ &property.text }</span>
                }
                if let Some(since) = since {
                    <span class="since">{ " " }{ since }</span>
                }
                if !property.blocked.is_empty() {
                    <ul class="blocked">
                        { for property.blocked.iter().map(|view| html! {
                            <li>{ sentences::blocked(&props.cluster, view, ui.lang) }</li>
                        }) }
                    </ul>
                }
                if let Some(violation) = violation {
                    <span class="broken">
                        { " " }{ failed }{ " " }
                    </span>
                    <button
                        type="button" class="link" aria-label={
                            sentences::act_on(ui.t(words::SHOW), ui.t(property.name), ui.lang)
                        }
                        onclick={ui.on_click(PanelMsg::ViolationShown { property: property.index })}
                    >
                        { ui.t(words::SHOW) }
                    </button>
                    if props.shown == Some(property.index) {
                        {
                            explanation(ExplanationProps {
                                ui: ui.clone(),
                                cluster: props.cluster.clone(),
                                scenario: props.scenario.clone(),
                                violation: violation.clone(),
                                culprits: props.culprits.clone(),
                                repeats: property.text.clone(),
                            })
                        }
                    }
                }
            </div>
        </li>
    }
}

/// The sign, CSS class and label of a verdict. `breaks` says whether the run violates the property
/// at any time.
pub fn verdict_sign(verdict: Verdict, breaks: bool) -> (&'static str, &'static str, StaticText) {
    match verdict {
        Verdict::Violated => ("✗", "bad", words::VERDICT_VIOLATED),
        Verdict::Holds if breaks => ("✗", "later", words::VERDICT_LATER),
        Verdict::Holds => ("✓", "ok", words::VERDICT_HOLDS),
        Verdict::Waiting { .. } => ("…", "wait", words::VERDICT_WAITING),
        Verdict::Stalled { .. } => ("!", "stalled", words::VERDICT_STALLED),
        Verdict::Impossible => ("–", "wait", words::VERDICT_IMPOSSIBLE),
    }
}

#[derive(PartialEq)]
pub struct ExplanationProps {
    pub ui: UiContext,
    pub cluster: Rc<ClusterInfo>,
    pub scenario: Rc<Scenario>,
    pub violation: ViolationView,
    pub culprits: Rc<Vec<Rc<EventView>>>,
    /// The sentence just above, which is not repeated.
    pub repeats: String,
}

/// The explanation of a violation: a sentence, the events behind it, and the rules of this run that
/// are broken.
pub fn explanation(props: ExplanationProps) -> Html {
    memo_with_hooks("why".into(), |props, ctx| use_explanation(props).run(ctx), props)
}

#[hook]
fn use_explanation(props: &ExplanationProps) -> Html {
    let ui = &props.ui;
    let frame = use_node_ref();
    {
        let (frame, platform) = (frame.clone(), ui.platform.clone());
        use_effect_with(props.violation.event, move |_| platform.reveal(&frame));
    }
    let culprits = props.culprits.iter().map(|event| {
        let index = event.index;
        html! {
            <li key={index}>
                <button
                    type="button" class="link"
                    onclick={ui.on_click(PlaybackMsg::SoughtToEvent { event: index })}
                >
                    { sentences::ms(event.time) }{ ": " }
                    { sentences::event_with_notes(&props.cluster, event) }
                </button>
            </li>
        }
    });
    let broken = props.cluster.params.iter().filter(|param| {
        param.spec.is_rule && props.scenario.params.get(&param.spec) != param.spec.default
    });
    let broken: Vec<Html> = broken
        .map(|param| {
            let value = param.spec.default.to_string();
            html! {
                <li key={param.spec.key}>
                    { ui.t(param.title) }{ " " }
                    <button
                        type="button" class="link"
                        onclick={ui.on_click(PanelMsg::RuleShown { key: param.spec.key })}
                    >
                        { ui.t(strings::TO_THE_RULE) }
                    </button>
                    { " " }
                    <button
                        type="button" class="link" disabled={!ui.editable}
                        onclick={ui.on_click(EditMsg::ParamChanged { key: param.spec.key, value })}
                    >
                        { ui.t(words::KEEP_IT) }
                    </button>
                </li>
            }
        })
        .collect();
    html! {
        <div ref={frame} class="why">
            if props.violation.text != props.repeats {
                <p>{ &props.violation.text }</p>
            }
            <p>{ ui.t(words::RESTS_ON) }</p>
            <ul class="culprits">{ for culprits }</ul>
            if !broken.is_empty() {
                <p>{ ui.t(words::RULES_BROKEN) }</p>
                <ul>{ for broken }</ul>
            }
        </div>
    }
}
