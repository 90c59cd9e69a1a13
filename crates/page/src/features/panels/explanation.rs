//! The explanation of a violation: the events that it rests on, and the rules that are off.

use splitbrain_catalog as catalog;
use splitbrain_draw::memo::{memo, memo_with_hooks};
use splitbrain_presentation::verdict::caveats::beyond_tolerance;
use yew::functional::Hook;
use yew::prelude::*;

use crate::features::notices::problems::sentence;
use crate::features::panels::strings as words;
use crate::state::edits::EditMsg;
use crate::state::panels::PanelMsg;
use crate::state::playback::PlaybackMsg;
use crate::ui::context::ExplanationProps;
use crate::ui::strings::{self, sentences};

/// The explanation of a violation: a sentence, the events behind it, and the rules of this run that
/// are broken.
fn explanation(props: ExplanationProps) -> Html {
    memo_with_hooks("why".into(), |props, ctx| use_explanation(props).run(ctx), props)
}

#[hook]
fn use_explanation(props: &ExplanationProps) -> Html {
    let ui = &props.ui;
    let frame = use_node_ref();
    {
        let frame = frame.clone();
        let platform = ui.platform.clone();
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

    let broken: Vec<Html> = (props.cluster.rules_off(&props.scenario.params))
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

/// Draws the explanation with a note on any violated fault assumption.
pub fn with_assumptions(props: ExplanationProps) -> Html {
    let note = memo(broken_assumption, props.clone());
    html! { <>{ note }{ explanation(props) }</> }
}

/// Draws a note if, by the time of the violation, more replicas are faulty than the protocol
/// tolerates.
fn broken_assumption(props: &ExplanationProps) -> Html {
    let Ok(mut setup) = catalog::setup_of(&props.scenario) else { return Html::default() };
    setup.until = props.violation.at;
    let Some(note) = beyond_tolerance(&setup) else { return Html::default() };
    html! { <p class="hint">{ sentence(&note).get(props.ui.lang).to_string() }</p> }
}
