//! A challenge: the property to violate, the faults allowed, the state of the attempt, and the
//! answer.

use splitbrain_base::words;
use splitbrain_catalog as catalog;
use splitbrain_scenario::challenge::{ChallengeStatus, judge};
use yew::prelude::*;

use crate::features::gallery::strings::NEXT;
use crate::state::story_index::next_challenge;
use crate::state::tools::CheckMsg;
use crate::tool::toolbox::checker;
use crate::ui::context::RenderContext;
use crate::ui::strings::budget;

words! {
    CHALLENGE: "Challenge", "挑战";
    TO_BREAK: "Violate:", "目标是违反：";
    OTHER_RULES: "You changed the rules, setup or requests, so this run doesn’t count.",
        "规则、设置或请求已被改动，这次运行不计入挑战。";
    TOO_MUCH: "This run uses more faults than the challenge allows.",
        "这次运行使用的故障超出了挑战的限制。";
    NOT_YET: "Not violated yet.", "尚未违反。";
    MET: "✓ Solved:", "✓ 成功：";
    ANSWER: "Show solution", "查看答案";
    ANSWER_SHOWN: "Solution shown:", "已显示答案：";
}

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
        ChallengeStatus::OtherRules => ("other", OTHER_RULES),
        ChallengeStatus::TooMuch => ("other", TOO_MUCH),
        ChallengeStatus::NotYet => ("open", NOT_YET),
        ChallengeStatus::Met if is_answer => ("other", ANSWER_SHOWN),
        ChallengeStatus::Met => ("met", MET),
    };
    let done = if status == ChallengeStatus::Met { broken } else { None };

    let next = if done.is_some() && !is_answer {
        next_challenge(entry.id, &model.gallery.seen)
    } else {
        None
    };
    let solve =
        CheckMsg::ViolationAsked { property, faults: challenge.bounds, timers: challenge.timers };
    let name = property.map(|index| ui.t(run.cluster.properties[index].text));

    html! {
        <section class={classes!("challenge", class)} aria-labelledby="challenge-title">
            <h2 id="challenge-title">{ ui.t(CHALLENGE) }</h2>
            <p>
                { ui.t(TO_BREAK) }{ " " }<b>{ name }</b>
                { " " }{ budget::of_challenge(challenge.bounds, ui.lang) }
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
            if ui.editable && checker().is_some() {
                <button type="button" class="small" onclick={ui.on_click(solve)}>
                    { ui.t(ANSWER) }
                </button>
            }
        </section>
    }
}
