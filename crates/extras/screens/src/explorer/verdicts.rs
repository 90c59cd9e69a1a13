//! The model checker's verdict on each property, its bounds and its warnings. The dialog and the
//! editor both show them.

use splitbrain_base::lang::{StaticText, name_and_meaning};
use splitbrain_check::model_check::counterexample::Counterexample;
use splitbrain_check::model_check::details::Caution;
use splitbrain_check::model_check::report::{Expectation, PropertyResult, Verdict};
use splitbrain_draw::memo::memo;
use splitbrain_page::features::editor::mistakes::line_link;
use splitbrain_page::features::editor::strings::at_line;
use splitbrain_page::features::panels::checks::{class_and_word, icon};
use splitbrain_page::state::model::Model;
use splitbrain_page::ui::context::UiContext;
use splitbrain_page::ui::strings::codes::Codes;
use splitbrain_page::ui::strings::sentences;
use splitbrain_presentation::verdict::checks::Check;
use yew::prelude::*;

use crate::explorer::state::{ExplorerMsg, Task, search};
use crate::explorer::strings as words;

/// The verdicts below a script, under a line that sums them up.
pub fn below_script(ui: &UiContext, model: &Model) -> Html {
    search(model).map_or_default(|task| memo(draw_below_script, (ui.clone(), task.clone())))
}

fn draw_below_script((ui, task): &(UiContext, Task)) -> Html {
    html! {
        <div
            class={classes!("outcome", class_of(task))} data-scroll="y" tabindex="0" role="group"
            aria-label={ui.t(words::VERDICTS)}
        >
            <p class="summary" role="status">{ words::summary(task, ui.lang) }</p>
            { verdicts(ui, task, &Codes::default(), true) }
        </div>
    }
}

/// The CSS class of a whole search. It is green only if every property was checked, with all
/// rules on.
pub fn class_of(task: &Task) -> &'static str {
    let report = &task.report;
    if report.check.is_violated() || task.has_failed() {
        "bad"
    } else if report.outcome.is_over() && report.check.holds() && report.check.rules_off.is_empty()
    {
        "ok"
    } else {
        ""
    }
}

/// One row for each property, violations first. With `has_editor`, line numbers are links.
pub fn verdicts(ui: &UiContext, task: &Task, codes: &Codes, has_editor: bool) -> Html {
    if task.has_failed() {
        return Html::default();
    }
    let check = &task.report.check;
    let warnings = check.cautions();
    let rows = |violated: bool| {
        let all = check.properties.iter().enumerate();
        let rows = all.filter(move |(_, result)| (result.verdict == Verdict::Violated) == violated);
        rows.map(|(position, result)| row(ui, task, codes, position, result))
    };
    html! {
        <>
            <ul class="property-verdicts">{ for rows(true).chain(rows(false)) }</ul>
            if !warnings.is_empty() {
                <ul class="warnings" aria-label={ui.t(words::WARNINGS)}>
                    { for warnings.iter().map(|one| warning(ui, task, one, has_editor)) }
                </ul>
            }
            <div class="hint bounds">
                for line in words::bounds(task, ui.lang) {
                    <div>{ line }</div>
                }
            </div>
        </>
    }
}

fn row(
    ui: &UiContext,
    task: &Task,
    codes: &Codes,
    position: usize,
    result: &PropertyResult,
) -> Html {
    let explanation = &result.explanation;
    let check = match result.verdict {
        Verdict::Holds if !words::is_inconclusive(task, result) => Check::Holds,
        Verdict::Violated => Check::Violated,
        Verdict::Holds | Verdict::NotChecked(_) => Check::NotChecked(StaticText::default()),
    };

    let title = result.title.get(ui.lang);
    let (name, _) = name_and_meaning(title);

    let play = ui.t(match result.expectation {
        Expectation::Sometimes => words::PLAY_EXAMPLE,
        _ if explanation.longest_miss.is_some() => words::PLAY_LONGEST_MISS,
        _ => words::PLAY_COUNTEREXAMPLE,
    });
    let unplayable = result.run.as_ref().filter(|run| run.link.is_none() && !run.steps.is_empty());

    html! {
        <li key={position} class={class_and_word(check).0}>
            { icon(check) }
            <div>
                <b title={title.to_string()}>{ name }</b>{ " " }
                <span>{ words::result(task, result, explanation, ui.lang) }</span>
                if let Some(found) = explanation.run() {
                    { counterexample(ui, codes, found) }
                } else if let Some(run) = unplayable {
                    <details>
                        <summary>{ ui.t(words::STEPS) }</summary>
                        <ol class="steps mono">
                            for step in &run.steps {
                                <li>{ codes.spell(step) }</li>
                            }
                        </ol>
                    </details>
                }
            </div>
            if result.run.as_ref().is_some_and(|run| run.link.is_some()) {
                <button
                    type="button" class="small" aria-label={sentences::act_on(play, name, ui.lang)}
                    onclick={ui.on_click(ExplorerMsg::Played { position })}
                >
                    { ui.t(words::PLAY) }
                </button>
            }
        </li>
    }
}

/// Draws a counterexample: why the property is false, and the steps that lead there.
fn counterexample(ui: &UiContext, codes: &Codes, found: &Counterexample) -> Html {
    let steps = found.steps.iter().map(|step| {
        html! {
            <li>
                <time>{ step.time() }</time>
                <div>
                    { codes.spell(step.text.get(ui.lang)) }
                    { for step.changes.iter().map(|change| html! {
                        <code>{ codes.spell(&change.text()) }</code>
                    }) }
                </div>
            </li>
        }
    });
    html! {
        <>
            { for found.explanation.iter().map(|why| html! { <p>{ why.0.get(ui.lang) }</p> }) }
            <details hidden={found.steps.is_empty()}>
                <summary>{ ui.t(words::STEPS) }</summary>
                <ol class="timed-steps mono">{ for steps }</ol>
            </details>
        </>
    }
}

fn warning(ui: &UiContext, task: &Task, warning: &Caution, has_editor: bool) -> Html {
    let line = warning.line.map(|line| {
        if has_editor {
            line_link(ui, line)
        } else {
            html! { at_line(line, ui.lang) }
        }
    });
    let text = words::warning(task, warning, ui.lang);
    html! { <li><span aria-hidden="true">{ "!" }</span><div>{ for line }{ text }</div></li> }
}
