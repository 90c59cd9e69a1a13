//! The layout of the Experiments view: the form, the plots and the selected run in three columns or
//! in one, or a single plot as a figure.

use splitbrain_draw::memo::{memo, memo_with_hooks};
use splitbrain_draw::surface::use_size;
use splitbrain_experiment::limits::{RUNS_MAX, TOTAL_RUNS_MAX};
use splitbrain_experiment::tuner::Tuner;
use splitbrain_page::features::notices::banner::banner;
use splitbrain_page::features::open::GALLERY;
use splitbrain_page::features::panels::header;
use splitbrain_page::state::model::{Dialog, Model};
use splitbrain_page::state::msg::Msg;
use splitbrain_page::state::options::Layer;
use splitbrain_page::state::settings::Layout;
use splitbrain_page::ui::context::UiContext;
use splitbrain_page::ui::platform::ROOT;
use splitbrain_page::ui::strings;
use yew::functional::Hook;
use yew::prelude::*;

use crate::experiments::form_view::{FormProps, form};
use crate::experiments::job::{Job, Stage, Status};
use crate::experiments::msg::{Exit, ExperimentMsg, Field};
use crate::experiments::plots::{FIRST_PLOT, all_plots, band, one_plot};
use crate::experiments::run_panel::{failed_runs, open_button, selected_run, summary};
use crate::experiments::state::{State, shown};
use crate::experiments::tuner_panel::tuner_panel;
use crate::experiments::way_back::styles;
use crate::experiments::{INFO, strings as words};

/// The pixels that a figure needs for its borders, and because measured sizes are rounded down.
const FIGURE_SLACK: u32 = 4;

#[derive(PartialEq)]
struct ArrivalProps {
    ui: UiContext,
    /// Whether the reader comes back from one of the runs.
    is_return: bool,
}

#[derive(PartialEq)]
struct FigureProps {
    ui: UiContext,
    body: Html,
    controls: Html,
}

pub fn page(ui: &UiContext, model: &Model) -> Html {
    let Some(state) = State::of(model) else { return Html::default() };
    let arrival = ArrivalProps { ui: ui.clone(), is_return: state.point.is_some() };
    html! {
        <>
            { styles() }
            if model.layer() == Layer::Full {
                { top(ui, model, state) }
                { banner(ui, model) }
                { columns(ui, model, state) }
                { footer(ui, model, state) }
            } else {
                { figure(ui, model, state) }
            }
            { memo_with_hooks("arrival".into(), |props, ctx| use_arrival(props).run(ctx), arrival) }
        </>
    }
}

/// Reports when the view scrolls into sight, which starts an embedded figure. Also refocuses the
/// plot on return from a run.
#[hook]
fn use_arrival(props: &ArrivalProps) -> Html {
    let ui = props.ui.clone();
    let is_return = props.is_return;
    use_effect_with((), move |()| {
        if is_return {
            ui.platform.focus(FIRST_PLOT);
        }
        let send = ui.send.clone();
        let report = Callback::from(move |is_in_view| {
            if is_in_view {
                send.emit(ExperimentMsg::Seen.into());
            }
        });
        let watch = ui.platform.watch_in_view(ROOT, report);
        move || drop(watch)
    });
    Html::default()
}

fn top(ui: &UiContext, model: &Model, state: &State) -> Html {
    let title = html! {
        <div class="crumb">
            <a class="protocol" href={format!("#{GALLERY}")}>{ ui.t(state.form.protocol) }</a>
            <span class="chevron" aria-hidden="true">{ "›" }</span>
            <b>{ ui.localized(&shown(model).title) }</b>
        </div>
    };
    let controls = html! {
        if model.settings.layout != Layout::Narrow {
            <div class="modes">{ header::modes(ui, header::Mode::Tool(INFO.id)) }</div>
        }
    };
    let action = header::share(ui, model.settings.layout);
    header::top(
        ui,
        model.settings.layout,
        header::Parts { title, controls, action, ..Default::default() },
    )
}

fn columns(ui: &UiContext, model: &Model, state: &State) -> Html {
    let is_wide = model.settings.layout == Layout::Wide;
    let props = FormProps { ui: ui.clone(), form: state.form.clone(), statistic: state.statistic };

    let setup = html! {
        <aside class="left" data-scroll="y" aria-label={ui.t(words::SETUP)}>
            if is_wide {
                { intro(ui, model, state) }
            }
            { try_this(ui, state) }
            { memo(form, props) }
            { scenario(ui, state) }
        </aside>
    };

    let plots = html! {
        <div class={classes!("center", state.form.mistake.is_some().then_some("outdated"))}>
            if !is_wide {
                <div class="intro">{ intro(ui, model, state) }</div>
            }
            { all_plots(ui, state) }
        </div>
    };
    let results = html! {
        <aside class="right" data-scroll="y" aria-label={ui.t(words::RESULTS)}>
            { selected_run(ui, state) }
            { tuner_panel(ui, state) }
            { summary(ui, state) }
        </aside>
    };

    html! {
        <main>
            if is_wide {
                { setup }{ plots }{ results }
            } else {
                { plots }{ results }{ setup }
            }
        </main>
    }
}

fn intro(ui: &UiContext, model: &Model, state: &State) -> Html {
    let text = state.story().map_or(words::INTRO, |story| {
        story
            .variation_in(&state.experiment())
            .map_or(story.texts.text, |variation| variation.question)
    });
    html! {
        <>
            <h1>{ ui.localized(&shown(model).title) }</h1>
            <p>{ ui.t(text) }</p>
        </>
    }
}

/// Draws the "Try this" offer of the story's variation or, within the variation, a link back to the
/// original.
fn try_this(ui: &UiContext, state: &State) -> Html {
    let Some(story) = state.story() else { return Html::default() };
    let (Some(variation), Some(link)) = (story.texts.variation, story.texts.variation_link())
    else {
        return Html::default();
    };
    if story.variation_in(&state.experiment()).is_some() {
        let href = format!("#{}", story.texts.link());
        return html! { <a class="button original" {href}>{ ui.t(words::ORIGINAL) }</a> };
    }
    html! {
        <section class="try-this" aria-labelledby="try-this">
            <h2 id="try-this" class="cap">{ ui.t(words::TRY_THIS) }</h2>
            <p>{ ui.t(variation.question) }</p>
            <a class="button" href={format!("#{link}")}>{ ui.t(variation.button) }</a>
        </section>
    }
}

/// Draws the summary of the scenario that all runs share, with a button to edit it.
fn scenario(ui: &UiContext, state: &State) -> Html {
    html! {
        <section class="common" aria-labelledby="common">
            <h2 id="common" class="cap">{ ui.t(words::SCENARIO) }</h2>
            <p class="hint">{ words::scenario(&state.form.draft, ui.lang) }</p>
            if ui.editable {
                <button
                    type="button" class="small"
                    onclick={ui.on_click(ExperimentMsg::Left { to: Exit::Scenario })}
                >
                    { ui.t(words::EDIT_SCENARIO) }
                </button>
            }
        </section>
    }
}

fn footer(ui: &UiContext, model: &Model, state: &State) -> Html {
    let job = state.job.borrow();
    html! {
        <footer class="transport">
            { control(ui, &job) }
            { progress(ui, &job) }
            <button type="button" onclick={ui.on_click(ExperimentMsg::SaveAsked { plot: None })}>
                { ui.t(if state.saves_table { words::SAVING_CSV } else { words::SAVE_CSV }) }
            </button>
            if model.options.embed {
                { open_full(ui, model) }
            } else if model.settings.layout != Layout::Narrow {
                <button
                    type="button" aria-haspopup="dialog"
                    onclick={ui.on_click(Msg::DialogOpened { dialog: Dialog::Share })}
                >
                    { ui.t(words::EMBED) }
                </button>
            }
        </footer>
    }
}

/// Draws the button that cancels, continues or doubles the runs. It is one element, so that it
/// keeps the focus.
fn control(ui: &UiContext, job: &Job) -> Html {
    let runs = u64::from(job.experiment.runs);
    let settings = job.experiment.settings().len() as u64;
    let more = (2 * runs).min(RUNS_MAX.into()).min(TOTAL_RUNS_MAX / settings);
    let (label, msg) = match job.status {
        Status::Running => (strings::CANCEL, ExperimentMsg::Canceled),
        Status::Canceled | Status::Failed(_) => (words::CONTINUE, ExperimentMsg::Continued),
        Status::Done => {
            (words::RUN_MORE, ExperimentMsg::Edited { field: Field::Runs, text: more.to_string() })
        }
    };
    let disabled = job.status == Status::Done && (more <= runs || !ui.editable);
    html! {
        <button type="button" class="control" {disabled} onclick={ui.on_click(msg)}>
            { ui.t(label) }
        </button>
    }
}

fn progress(ui: &UiContext, job: &Job) -> Html {
    let progress = job.progress();
    let stage = match job.stage() {
        Stage::Plotting => "",
        Stage::Tuning => ui.t(words::TUNING),
        Stage::Checking => ui.t(words::CHECKING),
    };
    let text = words::progress(progress.done, progress.total, ui.lang);
    html! {
        <div class="progress">
            <progress
                max={progress.total.to_string()} value={progress.done.to_string()}
                aria-label={ui.t(words::PROGRESS)} aria-valuetext={text.clone()}
            />
            <span>{ stage }{ text }</span>
        </div>
    }
}

/// Draws the embedded figure: one plot, plus its findings in the player layer.
fn figure(ui: &UiContext, model: &Model, state: &State) -> Html {
    let job = state.job.borrow();
    let is_player = model.layer() == Layer::Player;
    let report = job.tuner.as_ref().and_then(Tuner::report);

    let body = html! {
        <>
            <h1 class="hidden">{ ui.localized(&shown(model).title) }</h1>
            { one_plot(ui, state, is_player) }
            if is_player {
                { band(ui, state) }
                if let Some(report) = report {
                    <p class="tuned">
                        <b>{ report.headline().get(ui.lang).to_string() }</b>
                        for sentence in report.sentences() {
                            { " " }{ sentence.get(ui.lang).to_string() }
                        }
                    </p>
                }
                { failed_runs(ui, state) }
            }
        </>
    };

    let controls = html! {
        <>
            if job.status == Status::Done {
                { open_button(ui, state) }
                <span class="grow" />
            } else {
                { control(ui, &job) }
                { progress(ui, &job) }
            }
            { open_full(ui, model) }
        </>
    };

    let parts = FigureProps { ui: ui.clone(), body, controls };
    memo_with_hooks("measured".into(), |props, ctx| use_measured(props).run(ctx), parts)
}

/// Draws the parts of a figure and reports their height, which depends on how the text wraps.
#[hook]
fn use_measured(props: &FigureProps) -> Html {
    let body = use_node_ref();
    let foot = use_node_ref();
    let body_size = use_size(&props.ui.surface, &body, (0.0, 0.0));
    let foot_size = use_size(&props.ui.surface, &foot, (0.0, 0.0));
    let measured = (body_size.1 + foot_size.1) as u32;
    let send = props.ui.send.clone();
    use_effect_with(measured, move |_| {
        if measured > 0 {
            send.emit(ExperimentMsg::Measured { height: measured + FIGURE_SLACK }.into());
        }
    });
    html! {
        <>
            <main><div ref={body} class="figure-body">{ props.body.clone() }</div></main>
            <footer ref={foot} class="transport">{ props.controls.clone() }</footer>
        </>
    }
}

fn open_full(ui: &UiContext, model: &Model) -> Html {
    let href = format!("{}#{}", ui.platform.address(), shown(model).link);
    html! {
        <a class="open-full" {href} target="_blank" rel="noopener">{ ui.t(strings::OPEN_FULL) }</a>
    }
}
