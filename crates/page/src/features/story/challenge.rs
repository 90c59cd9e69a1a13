//! A challenge: the property to violate, the faults allowed, the state of the attempt, and the
//! answer.

use splitbrain_catalog as catalog;
use splitbrain_check::search_job::Budget;
use splitbrain_scenario::challenge::{Challenge, ChallengeStatus, judge};
use yew::prelude::*;

use crate::features::gallery::strings::NEXT;
use crate::state::explorer::{Draft, ExplorerMsg};
use crate::state::story_index::next_challenge;
use crate::tools::explorer;
use crate::ui::context::RenderContext;

pub fn challenge(context: &RenderContext) -> Html {
    let RenderContext { ui, model, run, .. } = *context;
    let Some((entry, challenge)) = catalog::challenge_of(run.edited()) else {
        return Html::default();
    };

    let property = run.cluster.index_of(challenge.property);
    let mut violations = context.derived.violations.iter();
    let broken = violations.find(|violation| Some(violation.property) == property);
    let status = judge(challenge, &(entry.make)(), run.edited(), broken.is_some());
    let is_answer = catalog::is_answer(entry, run.edited());

    let (class, word) = match status {
        ChallengeStatus::OtherRules => ("other", explorer::strings::OTHER_RULES),
        ChallengeStatus::TooMuch => ("other", explorer::strings::TOO_MUCH),
        ChallengeStatus::NotYet => ("open", explorer::strings::NOT_YET),
        ChallengeStatus::Met if is_answer => ("other", explorer::strings::ANSWER_SHOWN),
        ChallengeStatus::Met => ("met", explorer::strings::MET),
    };
    let done = if status == ChallengeStatus::Met { broken } else { None };

    let next = if done.is_some() && !is_answer {
        next_challenge(entry.id, &model.gallery.seen)
    } else {
        None
    };
    let name = property.map(|index| ui.t(run.cluster.properties[index].text));

    html! {
        <section class={classes!("challenge", class)} aria-labelledby="challenge-title">
            <h2 id="challenge-title">{ ui.t(explorer::strings::CHALLENGE) }</h2>
            <p>
                { ui.t(explorer::strings::TO_BREAK) }{ " " }<b>{ name }</b>
                { " " }{ explorer::strings::with(challenge.bounds, ui.lang) }
            </p>
            <p class="verdict" role="status">
                { ui.t(word) }
                if let Some(done) = done {
                    { " " }{ &done.text }
                }
            </p>
            if let Some(next) = next {
                <a class="button small" href={format!("#{}", next.id)}>
                    { ui.t(NEXT) }{ " " }{ ui.t(next.title) }
                </a>
            }
            if ui.editable {
                <button
                    type="button" class="small"
                    onclick={ui.on_click(ExplorerMsg::Started {
                        draft: Box::new(answer(challenge, property)),
                    })}
                >
                    { ui.t(explorer::strings::ANSWER) }
                </button>
            }
        </section>
    }
}

/// Returns the model checker's settings that find a challenge's solution.
fn answer(challenge: &Challenge, property: Option<usize>) -> Draft {
    let budget = Budget::new(challenge.bounds, challenge.timers);
    Draft { budget, wanted: property, ..Draft::default() }
}
