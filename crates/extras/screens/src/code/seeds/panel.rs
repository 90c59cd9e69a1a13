//! The controls for shrinking a violation and for trying many seeds.

use splitbrain_draw::memo::memo;
use splitbrain_maelstrom::{Plan, Verdict};
use splitbrain_page::ui::context::UiContext;
use yew::prelude::*;

use crate::code::form_view::on_submit;
use crate::code::msg::CodeMsg;
use crate::code::seeds::batch::Batch;
use crate::code::seeds::grid::{Grid, grid};
use crate::code::seeds::{SEEDS_MAX, Seeds, SeedsMsg, ShrinkStage, strings as words};
use crate::code::strings::both;
use crate::experiments::state::Same;

/// Draws the Shrink button and its progress or result, if the shown run has a violation.
pub fn shrink(ui: &UiContext, seeds: &Seeds, plan: &Plan, verdict: &Verdict) -> Html {
    if !matches!(verdict, Verdict::Violated(_)) {
        return Html::default();
    }

    let stage = seeds.shrinking.as_ref().map(|shrinking| &shrinking.stage);
    let text = match stage {
        Some(ShrinkStage::Running(progress)) => words::shrinking(progress.runs),
        // It takes a moment until the smaller plan is shown.
        Some(ShrinkStage::Shrunk(from)) if **from != *plan => words::shrunk(from, plan),
        Some(ShrinkStage::NoSmallerPlan) => both(words::NO_SMALLER_PLAN),
        Some(ShrinkStage::Failed(failure)) => failure.text(),
        Some(ShrinkStage::Shrunk(_)) | None => both(words::SHRINK_HINT),
    };

    let is_running = matches!(stage, Some(ShrinkStage::Running(_)));
    let (label, msg) = if is_running {
        (words::CANCEL, SeedsMsg::ShrinkCanceled)
    } else {
        (words::SHRINK, SeedsMsg::ShrinkAsked)
    };

    html! {
        <div class="shrink">
            <button type="button" onclick={ui.on_click(CodeMsg::Seeds(msg))}>
                { ui.t(label) }
            </button>
            <p class="hint" role="status" aria-busy={is_running.to_string()}>
                { ui.localized(&text).to_string() }
            </p>
        </div>
    }
}

/// Draws the form for trying seeds, and the results. `plan` is the shown run's, and `is_edited`
/// says that it differs from the plan that its seed generates.
pub fn seeds(ui: &UiContext, seeds: &Seeds, plan: &Plan, is_edited: bool) -> Html {
    let hint = match plan.options.nemeses[..] {
        [] => Some(words::NO_FAULTS),
        _ => is_edited.then_some(words::EDITS_DO_NOT_APPLY),
    };
    let focused = seeds.focused;
    let shown = (!is_edited).then_some(plan.seed);
    html! {
        <section class="seeds" aria-label={ui.t(words::SEEDS)}>
            { form(ui, seeds) }
            if let Some(batch) = seeds.batch.clone().map(Same) {
                { memo(results, Grid { ui: ui.clone(), batch, focused, shown }) }
                if let Some(hint) = hint {
                    <p class="hint">{ ui.t(hint) }</p>
                }
            }
        </section>
    }
}

fn form(ui: &UiContext, seeds: &Seeds) -> Html {
    let running = seeds.batch.as_ref().filter(|batch| batch.is_running).map(|batch| batch.tally());
    let is_running = running.is_some();
    let (label, msg) = if is_running {
        (words::CANCEL, SeedsMsg::Canceled)
    } else {
        (words::TRY_SEEDS, SeedsMsg::Started)
    };
    html! {
        <form onsubmit={on_submit(ui, CodeMsg::Seeds(msg))}>
            { memo(count_field, (ui.clone(), seeds.count, is_running)) }
            <button type="submit" title={ui.t(words::HINT)}>{ ui.t(label) }</button>
            if let Some(tally) = running {
                <progress
                    max={tally.total.to_string()} value={tally.finished().to_string()}
                    aria-label={ui.t(words::PROGRESS)}
                />
            }
        </form>
    }
}

/// Draws the field for the number of seeds. It is memoised, so that playback does not reset what is
/// being typed.
fn count_field((ui, count, is_running): &(UiContext, usize, bool)) -> Html {
    let onchange = ui.on_value(|text| {
        let count = text.parse::<f64>().ok()? as usize;
        Some(CodeMsg::Seeds(SeedsMsg::CountChanged(count)).into())
    });
    html! {
        <input
            type="number" required=true min="1" max={SEEDS_MAX.to_string()}
            value={count.to_string()} readonly={*is_running} {onchange}
            aria-label={ui.t(words::COUNT)} title={ui.t(words::COUNT)}
        />
    }
}

fn results(props: &Grid) -> Html {
    let ui = &props.ui;
    let batch: &Batch = &props.batch;
    let tally = batch.tally();
    let failures =
        batch.seeds().filter_map(|seed| Some((seed, batch.result(seed)?.as_ref().err()?)));
    let notes = [
        batch.before.map(words::before),
        batch
            .statistics()
            .map(|(availability, messages)| words::statistics(availability, messages)),
        failures.map(|(seed, failure)| words::failed(seed, &failure.text())).next(),
        (tally.holds == tally.total).then(|| both(words::NO_PROOF)),
    ];
    html! {
        <>
            { grid(props) }
            <p class="tally">{ ui.localized(&words::tally(tally)).to_string() }</p>
            if let Some(failure) = &batch.failure {
                <p class="failure">{ ui.localized(&failure.text()).to_string() }</p>
            }
            for note in notes.iter().flatten() {
                <p class="hint">{ ui.localized(note).to_string() }</p>
            }
        </>
    }
}
