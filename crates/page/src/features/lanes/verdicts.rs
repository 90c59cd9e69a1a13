//! The verdict on each consistency guarantee up to the playhead, strongest first, and the proof of
//! a violation.

use splitbrain_base::lang::{Lang, LocalizedText};
use splitbrain_judge::operation::Action;
use splitbrain_presentation::events::lanes::explanation::OperationText;
use splitbrain_presentation::events::lanes::verdict::{JudgedLanes, Promise, Status, promise_text};
use splitbrain_presentation::events::lanes::{ClientOperation, rounded, value_word};
use yew::prelude::*;

use crate::features::comparison::side_rows;
use crate::features::lanes::statements::statements;
use crate::features::lanes::strings as words;
use crate::state::lanes::LaneMsg;
use crate::ui::context::RenderContext;

pub fn verdicts(context: &RenderContext) -> Html {
    let RenderContext { ui, model, run, derived, .. } = *context;
    let Some(judged) = derived.lanes.judged.as_deref() else { return Html::default() };
    let promises = judged.promises();
    if promises.is_empty() && model.runs.len() > 1 {
        return statements(context);
    }
    if !derived.lanes.has_verdicts {
        return Html::default();
    }

    let applied = run.playhead.applied;
    let explained = derived.lanes.explained;
    // Clicking a violated guarantee shows its proof; clicking any other shows its definition.
    let asked = model.lanes.promise_chosen.filter(|asked| explained != Some(*asked));
    let asked = asked.filter(|asked| promises.contains(asked));
    let standing = |promise: &Promise| judged.checked_at(*promise, applied);
    let strongest = promises.iter().find(|promise| standing(promise) == Status::Holds).copied();

    let chips = promises.into_iter().map(|promise| {
        let (name, meaning) = promise_text(promise);
        let (class, sign, at) = match standing(&promise) {
            Status::Unasked | Status::NotDecided => ("unknown", "–", None),
            Status::Holds => ("holds", "✓", None),
            Status::Broken(at) => ("broken", "✗", Some(at)),
        };
        let event = at.map(|at| at.event);
        let is_best = strongest == Some(promise);
        let class = classes!("level", class, is_best.then_some("best"));
        html! {
            <button
                type="button" {class} title={ui.t(meaning)}
                aria-pressed={[explained, asked].contains(&Some(promise)).to_string()}
                onclick={ui.on_click(LaneMsg::PromisePicked { promise, event })}
            >
                <span class="sign">{ sign }</span>
                { ui.t(name) }
                if let Some(at) = at {
                    <span class="mono">{ format!("{} ms", rounded(at.time)) }</span>
                }
                if standing(&promise) == Status::NotDecided {
                    <span class="hint">{ ui.t(words::NOT_DECIDED) }</span>
                }
            </button>
        }
    });

    html! {
        <div class="verdicts">
            <div class="levels" role="group" aria-label={ui.t(words::PROMISES)}>
                <span class="so-far">{ ui.t(words::SO_FAR) }</span>
                { for chips }
                if judged.has_order() {
                    <button
                        type="button" class="quiet level order" title={ui.t(words::ORDER)}
                        aria-pressed={model.lanes.shows_order.to_string()}
                        onclick={ui.on_click(LaneMsg::OrderSwitched)}
                    >
                        { ui.t(words::SHOW_ORDER) }
                    </button>
                }
                { side_rows::switch(context) }
            </div>
            if let Some((name, meaning)) = asked.map(promise_text) {
                <p class="hint"><b>{ ui.t(name) }</b>{ ": " }{ ui.t(meaning) }</p>
            }
            { explained.map(|promise| reasons(context, judged, promise)).unwrap_or_default() }
        </div>
    }
}

/// Draws the proof that a guarantee is violated: statements that contradict each other.
fn reasons(context: &RenderContext, judged: &JudgedLanes, promise: Promise) -> Html {
    let lang = context.ui.lang;
    let who = |operation: &ClientOperation| {
        let node = context.run.cluster.nodes.get(operation.client.index());
        let name = node.map(|node| node.name.clone()).unwrap_or_default();
        if judged.lanes.keys.is_empty() {
            name
        } else {
            words::client_of(&name).get(lang).to_string()
        }
    };
    let text = |operation: &ClientOperation| operation_text(operation, who(operation));
    sentences(&judged.reasons(promise, &text), lang)
}

/// The sentences of a proof, with numbers if there are several.
pub fn sentences(sentences: &[LocalizedText], lang: Lang) -> Html {
    let items = sentences.iter().map(|sentence| {
        let sentence = sentence.get(lang);
        // The part before the colon is the step's claim.
        let colon = sentence.char_indices().find(|(_, letter)| matches!(letter, ':' | '：'));
        let (claim, rest) = sentence.split_at(colon.map_or(0, |(at, colon)| at + colon.len_utf8()));
        html! { <li><b>{ claim.to_string() }</b>{ rest.to_string() }</li> }
    });
    let class = classes!("proof-words", (sentences.len() > 1).then_some("numbered"));
    html! { <ol {class}>{ for items }</ol> }
}

fn operation_text(operation: &ClientOperation, who: String) -> OperationText {
    let action = operation.access.action;
    let answered = operation.answered();
    OperationText {
        who,
        value: value_word(action.result()),
        is_read: matches!(action, Action::Read(_)),
        asked: format!("{} ms", rounded(operation.asked.time)),
        answered: answered.map(|at| format!("{} ms", rounded(at.time))).unwrap_or_default(),
    }
}
