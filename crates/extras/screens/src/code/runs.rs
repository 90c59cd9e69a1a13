//! Starting a job in the worker, and showing its run when it arrives.

use std::rc::Rc;

use splitbrain_base::lang::{Lang, LocalizedText};
use splitbrain_code::TestPlayer;
use splitbrain_maelstrom::{Plan, Trace};
use splitbrain_page::features::notices::problems;
use splitbrain_page::features::open::{reset_session, show_runs};
use splitbrain_page::features::playback;
use splitbrain_page::state::model::{Model, Run, RunSource};
use splitbrain_page::state::msg::Cmd;
use splitbrain_page::state::notices::Problem;
use splitbrain_page::state::panels::{Tab, TimelineView};
use splitbrain_page::state::selection::Selection;
use splitbrain_page::state::tools::FaultMarks;
use splitbrain_runner::worker::Job;
use splitbrain_sim::time::Time;

use crate::code::diagram::fault_marks;
use crate::code::form::Form;
use crate::code::state::{History, Note, Pending, Playhead, Sharing, Stage, State, TestRun};
use crate::code::strings::{self as words, both};
use crate::code::work::{Channel, Command, Failure, Module, Outcome, Task};
use crate::code::{INFO, has_test, open, share};

/// The file name stem of a test's saved pictures and exports.
const FILE_STEM: &str = "test";
const UNDO_MAX: usize = 100;

impl TestRun {
    pub fn new(job: Job, mut plan: Plan, trace: Rc<Trace>, note: Option<Note>) -> TestRun {
        let mut stderr_events: Vec<_> = trace.stderr().map(|line| (line.0, line.1)).collect();
        stderr_events.dedup();
        let is_edited = Plan::new(&job.options, job.seed) != job.to_plan();
        if !std::mem::take(&mut plan.aimed).is_empty() {
            plan.faults.clone_from(&trace.faults);
            plan.faults.sort_by_key(|fault| fault.from_ms);
        }
        TestRun { job, plan, is_edited, trace, stderr_events, note }
    }
}

/// Replaces the current run with `job` on `module`. This is not an edit, so it adds no undo step.
pub fn start_on(model: &mut Model, module: Module, job: Job, playhead: Playhead) -> Vec<Cmd> {
    let Some(state) = State::of_mut(model) else { return Vec::new() };
    let history = state.latest_history().clone();
    start(state, Pending { module, job, history, playhead })
}

/// Runs an edited job, and pushes the current one on the undo stack.
pub fn edit(model: &mut Model, job: Job, playhead: Playhead) -> Vec<Cmd> {
    run_from_history(model, playhead, |history, present| {
        let excess = (history.undo.len() + 1).saturating_sub(UNDO_MAX);
        history.undo.drain(..excess);
        history.undo.extend(present);
        history.redo.clear();
        Some(job)
    })
}

/// Runs another plan, such as that of another seed or a shrunk one.
pub fn open_plan(model: &mut Model, plan: &Plan) -> Vec<Cmd> {
    let Some(present) = State::of(model).and_then(State::job) else { return Vec::new() };
    edit(model, Job::new(present.program.clone(), plan), Playhead::ToOpening)
}

pub fn undo(model: &mut Model) -> Vec<Cmd> {
    run_from_history(model, Playhead::Stays, |history, present| {
        history.redo.extend(present);
        history.undo.pop()
    })
}

pub fn redo(model: &mut Model) -> Vec<Cmd> {
    run_from_history(model, Playhead::Stays, |history, present| {
        history.undo.extend(present);
        history.redo.pop()
    })
}

/// Runs the job that `step` returns, given a copy of the undo history and the current job. The
/// changed history takes effect only if the run finishes.
fn run_from_history(
    model: &mut Model,
    playhead: Playhead,
    step: impl FnOnce(&mut History, Option<Job>) -> Option<Job>,
) -> Vec<Cmd> {
    let Some(state) = State::of_mut(model) else { return Vec::new() };
    let mut history = state.latest_history().clone();
    match (state.latest_module().cloned(), step(&mut history, state.job().cloned())) {
        (Some(module), Some(job)) => start(state, Pending { module, job, history, playhead }),
        _ => Vec::new(),
    }
}

fn start(state: &mut State, mut pending: Pending) -> Vec<Cmd> {
    pending.job.program.path = pending.module.name.clone();
    pending.job.program.module_hash = Some(pending.module.hash.clone());
    let task = Task::Run(pending.module.clone(), pending.job.clone());
    state.fault_draft = None;
    state.begin(Stage::Running(Box::new(pending)));
    vec![Command::Start(Channel::Main, task).into()]
}

/// Handles the result of the task on [`Channel::Main`]: a loaded module, a run or a replay.
pub fn finished(model: &mut Model, result: Result<Outcome, Failure>) -> Vec<Cmd> {
    let work = State::of_mut(model).and_then(|state| state.work.take());
    match (work.map(|work| work.stage), result) {
        (Some(Stage::Loading { job, .. }), Ok(Outcome::Loaded(module))) => {
            open::loaded(model, module, job.map(|job| *job))
        }
        (Some(Stage::Running(pending)), Ok(Outcome::Ran { job, trace })) => {
            ran(model, *pending, job, trace)
        }
        (Some(Stage::Replaying { recording }), Ok(Outcome::Ran { job, trace })) => {
            replayed(model, recording, job, trace)
        }
        // The user did not ask for this module, and the recording plays without it.
        (Some(Stage::Loading { is_recalled: true, .. }), Err(_)) if has_test(model) => Vec::new(),
        (Some(stage), Err(failure)) => report(model, &stage, &failure),
        _ => Vec::new(),
    }
}

/// Reports a failed task under a title that fits its stage. The previous run stays on screen.
fn report(model: &mut Model, stage: &Stage, failure: &Failure) -> Vec<Cmd> {
    let title = match (stage, failure) {
        (Stage::Running(_), Failure::Crashed(_) | Failure::Unresponsive) => both(words::STOPPED),
        (Stage::Running(_), _) => both(words::NOT_RUN),
        (Stage::Loading { name, .. }, _) => words::not_loaded(name),
        _ => problems::not_opened(),
    };
    complain(model, title, failure)
}

pub fn complain(model: &mut Model, title: LocalizedText, failure: &Failure) -> Vec<Cmd> {
    let text = failure.text();
    model.playback.pause();
    model.notices.problem = Some(Problem::of_edit(title, text));
    Vec::new()
}

fn ran(model: &mut Model, pending: Pending, job: Job, trace: Rc<Trace>) -> Vec<Cmd> {
    let (Some(state), Ok(plan)) = (State::of_mut(model), job.to_plan()) else { return Vec::new() };
    let note = compare(state, &job, &trace);
    let is_link = state.awaited.take().is_some();
    state.module = Some(pending.module);
    state.history = pending.history;
    state.sharing = Sharing::default();
    let mut cmds = show(model, TestRun::new(job, plan, trace, note.clone()), pending.playhead);
    // A link stays as it arrived, with the time at which it starts.
    if !is_link || note.is_some() {
        cmds.push(Cmd::ShowLink);
    }
    cmds
}

/// Returns a note if a new run used another build than the shown run or the link, or if its trace
/// hash differs from the link's.
fn compare(state: &State, job: &Job, trace: &Trace) -> Option<Note> {
    let (before, verdict, run_hash) = match (&state.shown, &state.awaited) {
        (Some(shown), _) => (&shown.job, Some(&shown.trace.report.verdict), None),
        (None, Some(link)) => (&link.job, None, link.run_hash),
        (None, None) => return None,
    };
    if before.program.module_hash != job.program.module_hash {
        // An edit while the new build was running has made the verdicts incomparable.
        let verdict = match verdict {
            Some(verdict) if before.to_plan() == job.to_plan() => Some(verdict.clone()),
            _ => None,
        };
        return Some(Note::OtherBuild { before: before.program.clone(), verdict });
    }
    run_hash.is_some_and(|hash| hash != trace.report.hash).then_some(Note::OtherRun)
}

fn replayed(model: &mut Model, recording: Rc<[u8]>, job: Job, trace: Rc<Trace>) -> Vec<Cmd> {
    let (Some(state), Ok(plan)) = (State::of_mut(model), job.to_plan()) else { return Vec::new() };
    let hash = job.program.module_hash.clone();
    let module = state.module.take().filter(|module| hash.as_ref() == Some(&module.hash));
    let sharing =
        Sharing { recording: Some(recording), links_recording: true, ..Sharing::default() };
    *state = State { module, sharing, lacks_jspi: state.lacks_jspi, ..State::default() };
    let mut cmds = vec![Command::CancelAll.into(), Command::Probe.into()];
    if let Some(hash) = hash
        && state.module.is_none()
    {
        cmds.extend(open::recall(state, hash));
    }
    cmds.extend(show(model, TestRun::new(job, plan, trace, None), Playhead::ToOpening));
    cmds.push(Cmd::ShowLink);
    cmds
}

fn show(model: &mut Model, shown: TestRun, playhead: Playhead) -> Vec<Cmd> {
    let Some(state) = State::of_mut(model) else { return Vec::new() };
    let shown = Rc::new(shown);
    let before = state.shown.replace(shown.clone());
    if before.as_ref().is_none_or(|before| Form::of(&before.job) != Form::of(&shown.job)) {
        state.form = Rc::new(Form::of(&shown.job));
    }
    state.stderr_node = state.stderr_node.filter(|node| *node < shown.job.options.node_count);
    share::refresh_link(state);

    let player = TestPlayer::new(shown.trace.clone());
    let opening = player.first_moment();
    let was_at = model.run().map(|run| run.playhead.time).unwrap_or_default();
    let until = Time(shown.trace.events.last().map_or(0, |event| event.time_us).max(1_000));
    let mut run = Run::imported(
        RunSource::Tool(&INFO),
        Box::new(player),
        FILE_STEM,
        &shown.job.program.path,
        until,
    );
    // Figures and paper have no panel, and show the verdict as the run's summary.
    let [en, zh] =
        [Lang::En, Lang::Zh].map(|lang| words::summary(&shown.trace.report.verdict, lang));
    Rc::make_mut(&mut run.scenario).story.summary = LocalizedText { en, zh };
    let dialog = model.dialog.take();
    show_runs(model, vec![run], was_at.min(until));
    model.run_states.insert(FaultMarks(fault_marks));
    let has_start = before.is_none() && model.options.start.is_some();
    let mut cmds = vec![Command::Cancel(Channel::Record).into(), Cmd::ApplyTheme];
    match before {
        Some(before) => {
            model.dialog = dialog;
            model.notices.banner = None;
            model.selection.current =
                retained_selection(model.selection.current, &before.trace, &shown.trace);
            cmds.push(Cmd::FollowEdit);
        }
        None => {
            model.panels.timeline_view = TimelineView::Diagram;
            cmds.extend(reset_session(model, None));
            // A test has no notes, so its events come first.
            model.panels.tab = Tab::Events;
        }
    }
    match playhead {
        Playhead::ToFault(ms) => {
            playback::update::seek(model, shown.trace.time_us(ms).map_or(was_at, Time));
        }
        Playhead::ToOpening if !has_start && !model.playback.is_playing() => {
            model.move_playhead(opening);
        }
        Playhead::ToOpening | Playhead::Stays => {}
    }
    model.notices.announcement = words::headline(&shown.trace.report.verdict, model.settings.lang);
    cmds
}

/// Keeps the selection if the new trace has the same item at that index, and clears it otherwise.
fn retained_selection(selection: Selection, before: &Trace, after: &Trace) -> Selection {
    fn is_same<T: PartialEq>(before: &[T], after: &[T], index: usize) -> bool {
        after.get(index).is_some_and(|item| before.get(index) == Some(item))
    }
    let is_kept = match selection {
        Selection::Nothing => true,
        Selection::Node(node) => is_same(&before.nodes, &after.nodes, node.index()),
        Selection::Event(event) => is_same(&before.events, &after.events, event as usize),
        Selection::Message(id) => is_same(&before.messages, &after.messages, id as usize),
    };
    if is_kept { selection } else { Selection::Nothing }
}
