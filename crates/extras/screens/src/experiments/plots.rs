//! The plots of the open experiment, and the band that says what they show.

use splitbrain_base::lang::StaticText;
use splitbrain_experiment::plot::PlotKind;
use splitbrain_page::ui::context::UiContext;
use splitbrain_page::ui::controls::choices::{Choice, segmented};
use splitbrain_page::ui::strings::sentences::act_on;
use splitbrain_plots::Plot;
use yew::prelude::*;

use crate::experiments::job::Status;
use crate::experiments::msg::ExperimentMsg;
use crate::experiments::run_panel::{headline, notes};
use crate::experiments::state::State;
use crate::experiments::strings as words;

/// The id of the element around the first plot.
pub const FIRST_PLOT: &str = "first-plot";

/// Draws the first plot, the band with the main result, and the other plots side by side.
pub fn all_plots(ui: &UiContext, state: &State) -> Html {
    let saved = |kind: PlotKind| {
        let label = act_on(ui.t(words::SAVE_SVG), ui.t(name(kind)), ui.lang);
        html! {
            <div key={kind.key()} class="saved-plot">
                { plot(ui, state, kind) }
                <button
                    type="button" class="quiet small" aria-label={label}
                    onclick={ui.on_click(ExperimentMsg::SaveAsked { plot: Some(kind) })}
                >
                    { ui.t(words::SAVE_SVG) }
                </button>
            </div>
        }
    };

    let mut kinds = state.kinds();
    // A heat map has no use for the full width.
    if kinds.first() == Some(&PlotKind::HeatMap) {
        kinds.reverse();
    }
    let mut plots = kinds.into_iter().map(saved);
    let first = plots.next();

    html! {
        <>
            <div id={FIRST_PLOT} class="plots" tabindex="-1">{ for first }</div>
            { band(ui, state) }
            <div class="plots others">{ for plots }</div>
        </>
    }
}

/// The only plot of a figure. With `has_switch`, the reader can pick another.
pub fn one_plot(ui: &UiContext, state: &State, has_switch: bool) -> Html {
    let kinds = state.kinds();
    let shown = state.kind.filter(|kind| kinds.contains(kind)).or(kinds.first().copied());
    let choice = |kind: &PlotKind| {
        Choice::new(name(*kind), Some(*kind) == shown, ExperimentMsg::PlotPicked { kind: *kind })
    };
    html! {
        <div id={FIRST_PLOT} class="plots" tabindex="-1">
            if has_switch && kinds.len() > 1 {
                { segmented(ui, words::PLOT, kinds.iter().map(choice).collect()) }
            }
            { for shown.map(|kind| plot(ui, state, kind)) }
        </div>
    }
}

fn name(kind: PlotKind) -> StaticText {
    match kind {
        PlotKind::Cdf => words::CDF,
        PlotKind::Line => words::LINE,
        PlotKind::HeatMap => words::HEAT_MAP,
    }
}

fn plot(ui: &UiContext, state: &State, kind: PlotKind) -> Html {
    html! {
        <Plot
            surface={ui.surface.clone()} lang={ui.lang} data={state.plot.clone()} {kind}
            statistic={state.statistic} selected={state.mark()}
            on_select={ui.send.reform(|mark| ExperimentMsg::RunSelected { mark }.into())}
            on_open={ui.send.reform(|mark| ExperimentMsg::RunOpened { mark }.into())}
        />
    }
}

/// The main result, the story's finding once it is known to hold, and any failure.
pub fn band(ui: &UiContext, state: &State) -> Html {
    let job = state.job.borrow();
    let story = if job.status == Status::Done { state.story() } else { None };
    let finding = story.and_then(|story| story.finding(&job.experiment));
    html! {
        <section class="finding" aria-label={ui.t(words::RESULT)}>
            <p>
                if !job.sweep.is_done() {
                    <b>{ ui.t(words::SO_FAR) }{ " " }</b>
                }
                { headline(state).unwrap_or_default().get(ui.lang).to_string() }
                if let Some(finding) = finding {
                    { " " }<b>{ ui.t(finding) }</b>
                }
            </p>
            if let Status::Failed(why) = &job.status {
                <p class="reason" role="alert">{ ui.localized(why) }</p>
            }
            { notes(ui, state) }
        </section>
    }
}
