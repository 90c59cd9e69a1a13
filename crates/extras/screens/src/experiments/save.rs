//! Saves the table as CSV, and plots as SVG.

use splitbrain_base::localized;
use splitbrain_draw::figure::WIDTH;
use splitbrain_experiment::csv;
use splitbrain_experiment::experiment::Experiment;
use splitbrain_experiment::plot::PlotKind;
use splitbrain_page::features::sharing::exports::refuse;
use splitbrain_page::state::model::Model;
use splitbrain_page::state::msg::Cmd;
use splitbrain_plots::PlotFigure;
use splitbrain_scenario::link::comments::without_comments;

use crate::experiments::state::State;

pub fn table(state: &State) -> Vec<Cmd> {
    let job = state.job.borrow();
    let text = csv::write(&job.experiment, job.sweep.table());
    vec![Cmd::Download { name: format!("{}.csv", file_stem(&job.experiment)), text }]
}

/// Refuses the table of an experiment that has stopped early, which would pass for the whole.
pub fn refuse_table(model: &mut Model) -> Vec<Cmd> {
    let Some(link) = State::of(model).map(|state| state.job.borrow().link.clone()) else {
        return Vec::new();
    };
    let command = format!("splitbrain sweep '{link}' --csv runs.csv");
    let why = localized!(
        "The experiment has stopped before its last run. Continue it, or use this command: {command}",
        "实验在最后一次运行之前已停止。请继续实验，或使用以下命令：{command}"
    );
    refuse(model, why)
}

/// Saves a plot of the runs so far, in the page's theme and language.
pub fn plot(model: &Model, kind: PlotKind) -> Vec<Cmd> {
    let Some(state) = State::of(model) else { return Vec::new() };
    let job = state.job.borrow();
    let lang = model.settings.lang;
    let figure = PlotFigure {
        data: &state.plot,
        kind,
        statistic: state.statistic,
        selected: state.selected,
        width: WIDTH,
        lang,
        theme: model.settings.shown_theme(),
        title: state.story().map_or("", |story| story.texts.title.get(lang)),
        payload: &without_comments(&job.link),
    };
    let name = format!("{}-{}.svg", file_stem(&job.experiment), kind.key());
    vec![Cmd::Download { name, text: figure.svg() }]
}

fn file_stem(Experiment { scenario, measure, .. }: &Experiment) -> String {
    format!("{}-{}", scenario.base.unwrap_or(scenario.protocol), measure.key())
}
