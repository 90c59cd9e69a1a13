//! Navigation into and out of the Experiments view: by link, by the header's switch, and by a
//! plot's points.

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_catalog as catalog;
use splitbrain_experiment::error::ExperimentError;
use splitbrain_experiment::experiment::Experiment;
use splitbrain_experiment::findings::forces_timeout;
use splitbrain_experiment::link::is_experiment;
use splitbrain_experiment::plot::Mark;
use splitbrain_experiment::valid::ValidExperiment;
use splitbrain_experiment::{one_run, tied};
use splitbrain_experiment_runs::{
    ExperimentDecoding, Repetition, decode_experiment, experiment_of, read_experiment,
    resolve_roles, run_measurement, validate_experiment,
};
use splitbrain_page::features::edits::run_length;
use splitbrain_page::features::notices::problems;
use splitbrain_page::features::open::{fail, open_fresh, show_runs};
use splitbrain_page::features::playback;
use splitbrain_page::state::document::Document;
use splitbrain_page::state::model::{Model, Place};
use splitbrain_page::state::msg::{Cmd, Outcome, PageCmd};
use splitbrain_page::state::notices::Problem;
use splitbrain_presentation::measures::{Period, Unit};
use splitbrain_scenario::link;
use splitbrain_scenario::scenario::Scenario;
use splitbrain_scenario::text::Diagnostic;
use splitbrain_scenario::typed::link_fixes_length;
use splitbrain_scenario::validate::ValidScenario;
use splitbrain_sim::time::Time;

use crate::experiments::msg::{Exit, RunExperiment};
use crate::experiments::state::State;
use crate::experiments::{INFO, PLACE};

/// The page waits while a point's run is measured again, so it gives up on a very long one.
const REMEASURED_SLICES_MAX: u32 = 200;
const EVENTS_PER_SLICE: u32 = 1_000;

/// The number of runs of a new experiment whose runs are slow.
const SLOW_RUNS: u32 = 100;

/// Opens the link of an experiment, or of a run whose faults name roles.
pub fn link(model: &mut Model, payload: &str) -> Outcome {
    if !is_experiment(payload) {
        return run_with_roles(model, payload);
    }
    let experiment = match decode_experiment(payload) {
        Ok(ExperimentDecoding::Done(experiment)) => experiment,
        Ok(ExperimentDecoding::NeedsChunk(file)) => return Err(file),
        Err(error) => return Ok(fail(model, problems::sentence(&error.message()), None, payload)),
    };
    if let Some(state) = State::of_mut(model).filter(|state| state.experiment() != experiment) {
        (state.origin, state.written) = (None, None);
    }
    Ok(show(model, experiment))
}

fn run_with_roles(model: &mut Model, payload: &str) -> Outcome {
    let read = one_run::read(payload, &catalog::protocols());
    match read.and_then(|(scenario, aimed)| resolve_roles(scenario, &aimed)) {
        Ok(scenario) => {
            model.show_run(false);
            let cmds = open_fresh(model, scenario, None);
            run_length::reach_inputs(model, link_fixes_length(payload));
            Ok(cmds)
        }
        Err(error) => match error.unknown.as_deref().and_then(catalog::absent) {
            Some(file) => Err(file),
            None => Ok(fail(model, problems::sentence(&error.message()), None, payload)),
        },
    }
}

/// Shows an experiment in place of the present run or experiment.
pub fn show(model: &mut Model, experiment: ValidExperiment) -> Vec<Cmd> {
    let state = match model.tool_states.take::<State>() {
        Some(mut state) => {
            state.switch_to(experiment);
            state
        }
        None => State::new(experiment, !model.options.embed),
    };
    model.tool_states.insert(state.shown());
    model.tool_states.insert(state);

    let mut cmds = vec![Cmd::ApplyTheme, RunExperiment.into()];
    if model.place != PLACE {
        cmds.push(Cmd::ScrollToTop);
    }
    model.show_screen(&INFO);
    model.edits = Default::default();
    model.story.reset(None);
    show_runs(model, Vec::new(), Time::ZERO);
    cmds
}

/// Opens an experiment, and adds its link to the browser's history so that Back leaves it.
pub fn visit(model: &mut Model, experiment: ValidExperiment) -> Vec<Cmd> {
    let payload = experiment.link().to_string();
    let mut cmds = show(model, experiment);
    cmds.push(Cmd::ShowPayload { payload, push: true });
    cmds.push(Cmd::Page(PageCmd::ShowPace { waits_at_notes: false }));
    cmds
}

/// Goes from the open run to the experiment that it came from, the one that its story leads to, or
/// a new one. `written` is the link that repeats the run's text, if somebody wrote one.
pub fn enter(model: &mut Model, written: Option<String>) -> Vec<Cmd> {
    let Some(whole) = model.run().and_then(|run| run.whole.clone()) else { return Vec::new() };

    let state = State::of(model);
    let is_unchanged = |state: &&State| {
        // “crash leader” and “crash S3” may give the same run, but not the same experiment.
        [&state.point, &state.left_for].into_iter().flatten().any(|known| *known == whole)
            && (written.is_none() || written == state.written)
    };
    if let Some(state) = state.filter(is_unchanged) {
        if state.point.as_ref() == Some(&whole) || state.story().is_some() && model.is_authors_run()
        {
            return visit(model, state.experiment());
        }
        return visit_from(model, state.experiment(), model.document());
    }

    let story = whole.base.and_then(catalog::experiment_story);
    let story = story.filter(|story| catalog::built_in(story.story).as_ref() == Some(&whole));
    let edited =
        state.filter(|state| state.left_for.is_some() && state.left_for == model.story.opened);
    let experiment = match (story, &written) {
        (Some(story), _) => read_experiment(&story.link()),
        (None, Some(link)) => written_experiment(link),
        (None, None) => edited
            .and_then(|state| carried_over(state, &whole))
            .map_or_else(|| first_experiment(&whole), Ok),
    };
    let experiment = match experiment {
        Ok(experiment) => experiment,
        Err(error) => return refuse(model, &error.message()),
    };

    let cmds = visit_from(model, experiment, if story.is_none() { model.document() } else { None });
    if let Some(state) = State::of_mut(model) {
        state.written = written;
    }
    cmds
}

/// Goes from a written scenario to its experiment, or names the step that stands in the way.
pub fn enter_written(model: &mut Model, repetition: Result<Repetition, Diagnostic>) -> Vec<Cmd> {
    let Repetition { link, notes } = match repetition {
        Ok(repetition) => repetition,
        Err(Diagnostic { line, message, .. }) => {
            return show_problem(model, localized!("Line {line}: {}", "第 {line} 行：{}", message));
        }
    };
    let cmds = enter(model, Some(link));
    if model.place == PLACE {
        model.notices.banner =
            notes.into_iter().reduce(|all, note| all.and(note.message)).map(|it| it.message);
    }
    cmds
}

/// Shows an experiment, from which leaving returns to `document`.
fn visit_from(
    model: &mut Model,
    experiment: ValidExperiment,
    document: Option<Document>,
) -> Vec<Cmd> {
    let origin = document.map(|document| (document, std::mem::take(&mut model.edits)));
    let cmds = visit(model, experiment);
    if let Some(state) = State::of_mut(model) {
        state.origin = origin;
    }
    cmds
}

/// Returns the last experiment with `scenario` as its scenario, unless that is invalid or has
/// faults or requests after the experiment's end.
fn carried_over(state: &State, scenario: &ValidScenario) -> Option<ValidExperiment> {
    let before = state.experiment().to_experiment().written_like(scenario, &catalog::protocols());
    // Keep the experiment's duration. The edited run ended when it settled, which says nothing
    // about other seeds.
    let mut scenario = Scenario { until: before.scenario.until, ..scenario.to_scenario() };
    // Omit the timeout that was scripted only for the sandbox.
    let left = &state.left_for.as_ref()?.requests;
    scenario.requests.retain(|request| {
        !forces_timeout(request)
            || !left.contains(request)
            || before.scenario.requests.contains(request)
    });
    let ends_early = |time: Time| time > scenario.until;
    let is_cut = scenario.faults.iter().any(|timed| ends_early(timed.at))
        || scenario.requests.iter().any(|request| ends_early(request.at));
    if is_cut {
        return None;
    }
    // A spread that was set in the run counts.
    let ties_spread =
        before.ties_spread && tied::has_usual_spread(&scenario, &catalog::protocols());
    checked(Experiment { scenario, ties_spread, ..before })
}

fn first_experiment(scenario: &ValidScenario) -> Result<ValidExperiment, ExperimentError> {
    let experiment = experiment_of(scenario)?;
    let ties_spread = scenario.base.is_none()
        && scenario.params.changed().any(|(key, _)| key == tied::ELECTION)
        && tied::has_usual_spread(scenario, &catalog::protocols());
    let draft = with_first_runs(&experiment).written_like(scenario, &catalog::protocols());
    Ok(checked(Experiment { ties_spread, ..draft }).unwrap_or(experiment))
}

fn written_experiment(link: &str) -> Result<ValidExperiment, ExperimentError> {
    let experiment = read_experiment(link)?;
    Ok(checked(with_first_runs(&experiment)).unwrap_or(experiment))
}

/// Returns a new experiment with fewer runs if they are slow.
fn with_first_runs(experiment: &ValidExperiment) -> Experiment {
    let runs = if experiment.batch_runs() == 1 { SLOW_RUNS } else { experiment.runs };
    Experiment { runs, ..experiment.to_experiment() }
}

fn checked(experiment: Experiment) -> Option<ValidExperiment> {
    match validate_experiment(experiment) {
        Ok(ExperimentDecoding::Done(experiment)) => Some(experiment),
        _ => None,
    }
}

/// Opens the experiment's scenario, or the single run of its story.
pub fn leave(model: &mut Model, to: Exit) -> Vec<Cmd> {
    let Some(state) = State::of_mut(model) else { return Vec::new() };
    let story = if to == Exit::Run && state.origin.is_none() { state.story() } else { None };
    let story_run = story.and_then(|story| catalog::built_in(story.texts.story));
    let origin = state.origin.take();
    let known = story_run.or(origin.as_ref().and_then(|(document, _)| document.scenario.clone()));
    let experiment = state.experiment();
    let own = || experiment.named(experiment.scenario.clone(), &catalog::protocols());
    let scenario = match known.map_or_else(own, Ok) {
        Ok(scenario) => scenario,
        Err(error) => return refuse(model, &error.message()),
    };
    state.left_for = Some(scenario.clone());
    state.point = None;
    let draft = model.drafts.open.take();
    model.show_run(to == Exit::Run && scenario.story.directs());
    model.editor.shows_write = to == Exit::Write;
    let mut cmds = open_run(model, scenario);
    if let Some((document, edits)) = origin {
        model.restore(document);
        model.edits = edits;
        model.drafts.open = draft;
        cmds.push(Cmd::ShowLink);
    }
    cmds
}

/// Opens the run behind a point of a plot, at the moment at which its time was taken.
pub fn point(model: &mut Model, mark: Mark) -> Vec<Cmd> {
    let Some(state) = State::of_mut(model) else { return Vec::new() };
    let experiment = state.experiment();
    let run = experiment.scenario(mark.setting, mark.seed);
    let scenario = match experiment.named(run, &catalog::protocols()) {
        Ok(scenario) => scenario,
        Err(error) => return refuse(model, &error.message()),
    };
    let period = measured_period(&experiment, mark);

    // The tuner's fresh seeds are in no plot.
    state.selected = state.plot.find(mark).map(|_| mark).or(state.selected);
    state.point = Some(scenario.clone());
    state.period = period;
    state.left_for = None;
    model.show_run(false);
    let cmds = open_run(model, scenario);
    if let Some(Period { from, to }) = period {
        playback::update::seek(model, to.unwrap_or(from));
    }
    cmds
}

/// Measures a run again, because its row has the length of a period but not its place.
fn measured_period(experiment: &ValidExperiment, mark: Mark) -> Option<Period> {
    let measure = experiment.measure;
    if measure.unit() != Unit::Micros {
        return None;
    }
    let mut run = run_measurement(experiment, mark.setting, mark.seed, &[measure]).ok()?;
    let is_done = (0..REMEASURED_SLICES_MAX).any(|_| !run.advance(EVENTS_PER_SLICE));
    if is_done { run.finish_period(measure) } else { None }
}

fn open_run(model: &mut Model, scenario: ValidScenario) -> Vec<Cmd> {
    // The address names no scenario when no link can hold this one.
    let payload = link::encode(&scenario, None, &catalog::protocols()).unwrap_or_default();
    let mut cmds = open_fresh(model, scenario, None);
    if model.place == Place::Run {
        cmds.extend([Cmd::ShowPayload { payload, push: true }, RunExperiment.into()]);
    }
    cmds
}

fn refuse(model: &mut Model, why: &LocalizedText) -> Vec<Cmd> {
    show_problem(model, problems::sentence(why))
}

fn show_problem(model: &mut Model, text: LocalizedText) -> Vec<Cmd> {
    model.notices.problem = Some(Problem::of_edit(problems::not_possible(), text));
    Vec::new()
}
