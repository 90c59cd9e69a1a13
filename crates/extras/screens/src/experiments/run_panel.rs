//! The selected run, the runs that went wrong, and the summary in words.

use splitbrain_base::lang::{LocalizedText, StaticText};
use splitbrain_base::localized;
use splitbrain_experiment::numbers::{self, capitalized};
use splitbrain_experiment::plot::Mark;
use splitbrain_experiment::summary::{SettingSummary, Share};
use splitbrain_page::features::notices::problems::sentence;
use splitbrain_page::ui::context::UiContext;
use splitbrain_presentation::measures::Unit;
use yew::prelude::*;

use crate::experiments::msg::ExperimentMsg;
use crate::experiments::state::State;
use crate::experiments::strings as words;

pub fn selected_run(ui: &UiContext, state: &State) -> Html {
    html! {
        <section class="selected-run" aria-labelledby="selected-run">
            <h2 id="selected-run" class="cap">{ ui.t(words::SELECTED_RUN) }</h2>
            <div class="box">
                if let Some(facts) = state.mark().and_then(|mark| facts(ui, state, mark)) {
                    { facts }
                } else {
                    <p class="hint">{ ui.t(words::SELECT_HINT) }</p>
                }
                { open_button(ui, state) }
            </div>
            { failed_runs(ui, state) }
        </section>
    }
}

fn facts(ui: &UiContext, state: &State, mark: Mark) -> Option<Html> {
    let plot = &state.plot;
    let job = state.job.borrow();
    let (index, run) = plot.find(mark)?;
    let violated = job.sweep.table().row(mark.setting, mark.seed)?.violated.len();
    let row = |name: &str, value: String| {
        html! { <div><dt>{ name.to_string() }</dt><dd>{ value }</dd></div> }
    };
    let value = numbers::run_value(run.value, plot.measure.unit(), ui.lang);
    let rank = words::rank(index + 1, plot.samples[mark.setting].len());
    Some(html! {
        <dl>
            if plot.grid.settings.len() > 1 {
                { row(ui.t(words::SETTING), plot.grid.settings[mark.setting].label.clone()) }
            }
            { row(ui.t(words::SEED), mark.seed.to_string()) }
            { row(&capitalized(ui.t(plot.measure.title())), value) }
            { row(ui.t(words::RANK), rank) }
            if violated > 0 {
                { row(ui.t(words::VIOLATED), violated.to_string()) }
            }
        </dl>
    })
}

pub fn open_button(ui: &UiContext, state: &State) -> Html {
    let onclick = state.mark().map(|mark| ui.on_click(ExperimentMsg::RunOpened { mark }));
    let disabled = onclick.is_none();
    html! {
        <button type="button" class="open-run" {disabled} {onclick}>
            { ui.t(words::OPEN_RUN) }
        </button>
    }
}

/// Buttons for the first run that violates a property, and the first that did not finish. They
/// prefer the selected setting.
pub fn failed_runs(ui: &UiContext, state: &State) -> Html {
    let settings = &state.summary.settings;
    let button = |label: StaticText, share: fn(&SettingSummary) -> Share| {
        let selected = state.selected.and_then(|mark| settings.get(mark.setting));
        let first = |summary: &SettingSummary| {
            Some(Mark { setting: summary.setting, seed: share(summary).first_seed? })
        };
        let mark = selected.into_iter().chain(settings).find_map(first)?;
        let hits = numbers::count(settings.iter().map(|setting| share(setting).hits).sum());
        Some(html! {
            <button type="button" onclick={ui.on_click(ExperimentMsg::RunOpened { mark })}>
                { ui.t(label) }<small>{ format!(" ({hits})") }</small>
            </button>
        })
    };
    let violation = button(words::OPEN_VIOLATION, |setting| setting.broken);
    let is_flag = state.summary.measure.unit() == Unit::Flag;
    let label = if is_flag { words::OPEN_UNDECIDED } else { words::OPEN_UNFINISHED };
    let unfinished = button(label, |setting| setting.unfinished);
    html! { <div class="failed-runs">{ for violation.into_iter().chain(unfinished) }</div> }
}

/// The main result: that of the selected setting, or else that of the whole experiment.
pub fn headline(state: &State) -> Option<LocalizedText> {
    let settings = &state.summary.settings;
    let selected = if settings.len() > 1 { state.selected } else { None };
    let Some(setting) = selected.and_then(|mark| settings.get(mark.setting)) else {
        return state.summary.sentences().into_iter().next();
    };
    let label = &setting.label;
    let LocalizedText { en, zh } = setting.sentences().into_iter().next()?;
    Some(localized!("{label}. {en}", "{label}。{zh}"))
}

/// The sentences of the summary that [`headline`] leaves out.
pub fn summary(ui: &UiContext, state: &State) -> Html {
    let is_first_in_headline = state.selected.is_none() || state.summary.settings.len() == 1;
    let sentences: Vec<_> =
        state.summary.sentences().into_iter().skip(is_first_in_headline.into()).collect();
    let job = state.job.borrow();
    html! {
        if !sentences.is_empty() || job.is_quick {
            <section class="summary" aria-labelledby="summary">
                <h2 id="summary" class="cap">{ ui.t(words::SUMMARY) }</h2>
                for sentence in sentences {
                    <p>{ sentence.get(ui.lang).to_string() }</p>
                }
                if job.is_quick {
                    <p>{ ui.t(words::UNCHECKED) }</p>
                    <button
                        type="button" class="small" disabled={job.will_be_complete()}
                        onclick={ui.on_click(ExperimentMsg::CheckAsked)}
                    >
                        { ui.t(words::CHECK) }
                    </button>
                }
            </section>
        }
    }
}

/// Draws the experiment's notes: its assumptions and omissions, and other factors that affect its
/// result.
pub fn notes(ui: &UiContext, state: &State) -> Html {
    let note =
        |note| html! { <p class="hint note">{ sentence(note).get(ui.lang).to_string() }</p> };
    state.notes.iter().map(note).collect()
}
