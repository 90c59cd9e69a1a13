//! Opening modules, recordings and links.

use std::rc::Rc;

use splitbrain_code::link::{self, TestLink};
use splitbrain_import::{BinaryKind, binary_kind};
use splitbrain_page::features::notices::problems::sentence;
use splitbrain_page::features::open::{fail, show_runs};
use splitbrain_page::state::model::{Model, Place};
use splitbrain_page::state::msg::Cmd;
use splitbrain_page::tool::InputFile;
use splitbrain_runner::worker::Job;
use splitbrain_sim::time::Time;

use crate::code::address::{ADDRESS, EXAMPLE, is_test};
use crate::code::state::{Note, Playhead, Stage, State, TestRun};
use crate::code::strings::{self as words, both};
use crate::code::work::{Build, Channel, Command, Failure, Module, Task};
use crate::code::{INFO, PLACE, example, has_test, runs};

/// Switches to the test page with no run. Of the previous test, only the options form is kept.
fn enter(model: &mut Model) -> Vec<Cmd> {
    let state = State::of(model).map_or_else(State::default, |before| State {
        form: before.form.clone(),
        lacks_jspi: before.lacks_jspi,
        ..State::default()
    });
    model.tool_states.insert(state);
    model.show_screen(&INFO);
    model.edits = Default::default();
    model.story.reset(None);
    show_runs(model, Vec::new(), Time::ZERO);
    vec![Command::CancelAll.into(), Command::Probe.into(), Cmd::ApplyTheme, Cmd::ScrollToTop]
}

/// Calls [`enter`] and adds an entry to the browser's history, so that Back returns to what was
/// open.
fn visit(model: &mut Model) -> Vec<Cmd> {
    let push = model.place != PLACE;
    let mut cmds = enter(model);
    cmds.push(Cmd::ShowPayload { payload: ADDRESS.into(), push });
    cmds
}

fn is_test_shown(model: &Model) -> bool {
    model.place == PLACE || model.place == Place::Run && has_test(model)
}

pub fn address(model: &mut Model, text: &str, is_pasted: bool) -> Vec<Cmd> {
    if !is_test(text) {
        let mut cmds = if is_pasted { visit(model) } else { enter(model) };
        if let Some(state) = State::of_mut(model)
            && text.ends_with(EXAMPLE)
        {
            cmds.extend(example(state, Build::Buggy));
        }
        return cmds;
    }
    let state = State::of(model);
    let is_shown = |state: &State| state.sharing.link.as_deref() == Ok(text.trim_matches('#'));
    // Back from the gallery. The run may have an environment, which its link lacks.
    if has_test(model) && model.place != Place::Run && state.is_some_and(is_shown) {
        model.place = Place::Run;
        return vec![Cmd::ApplyTheme];
    }
    let known = state.and_then(|state| state.module.clone());
    let test = match link::decode(text) {
        Ok(test) => test,
        Err(why) => return fail(model, sentence(&why), None, text),
    };
    let mut cmds = enter(model);
    if is_pasted && let Ok(payload) = link::encode(&test) {
        cmds.push(Cmd::ShowPayload { payload, push: true });
    }
    cmds.extend(test_link(model, test, known));
    cmds
}

fn test_link(model: &mut Model, mut test: TestLink, known: Option<Module>) -> Vec<Cmd> {
    let Some(state) = State::of_mut(model) else { return Vec::new() };
    if let Some(recording) = test.recording.take() {
        return replay(state, recording.into());
    }
    let job = test.job.clone();
    let hash = test.job.program.module_hash.clone().unwrap_or_default();
    state.awaited = Some(test);
    match known.filter(|module| module.hash == hash) {
        Some(module) => runs::start_on(model, module, job, Playhead::ToOpening),
        None => recall(state, hash),
    }
}

/// Looks for a module in the browser's storage.
pub fn recall(state: &mut State, hash: String) -> Vec<Cmd> {
    state.begin(Stage::Recalling { hash: hash.clone() });
    vec![Command::Recall { hash }.into()]
}

/// Handles the result of [`recall`]: loads `file` if storage had the module with the hash `found`.
/// A stale result is ignored.
pub fn recalled(model: &mut Model, found: &str, file: Option<(String, Rc<[u8]>)>) -> Vec<Cmd> {
    let Some(state) = State::of_mut(model) else { return Vec::new() };
    let stage = state.work.as_ref().map(|work| &work.stage);
    if !matches!(stage, Some(Stage::Recalling { hash }) if hash == found) {
        return Vec::new();
    }
    state.work = None;
    if state.lacks_jspi {
        return Vec::new();
    }
    let Some((name, bytes)) = file else {
        // The recipient of a link to the example has no file to drop, so download it.
        let build = state.awaited.as_ref().and_then(|test| Build::of(&test.job.program));
        return build.map_or_else(|| vec![Command::Probe.into()], |build| example(state, build));
    };
    let job = current_job(state);
    state.begin(Stage::Loading { name: name.clone(), job: job.map(Box::new), is_recalled: true });
    vec![Command::Start(Channel::Main, Task::Load { name, bytes }).into()]
}

fn current_job(state: &State) -> Option<Job> {
    state.job().or(state.awaited.as_ref().map(|test| &test.job)).cloned()
}

fn file(model: &mut Model, name: String, bytes: Vec<u8>) -> Vec<Cmd> {
    let mut cmds = if is_test_shown(model) { Vec::new() } else { visit(model) };
    model.dialog = None;
    model.notices.problem = None;
    let Some(state) = State::of_mut(model) else { return cmds };
    cmds.extend(match binary_kind(&bytes) {
        Some(BinaryKind::Recording) => replay(state, bytes.into()),
        _ => {
            let job = current_job(state);
            load(state, name, bytes.into(), job)
        }
    });
    cmds
}

/// Opens the one module or recording among `files`. Several are refused, because a test has one
/// module, and so is a program for an operating system.
pub fn files(model: &mut Model, files: &[InputFile]) -> Vec<Cmd> {
    let binaries = Vec::from_iter(files.iter().filter(|(_, bytes)| binary_kind(bytes).is_some()));
    match binaries[..] {
        [] => fail(model, both(words::NOT_A_MODULE), None, ""),
        [&(name, bytes)] => file(model, name.into(), bytes.into()),
        _ => fail(model, both(words::ONE_AT_A_TIME), None, ""),
    }
}

/// Runs a build of the example on the current job, or on the example's default job if there is
/// none.
pub fn example(state: &mut State, build: Build) -> Vec<Cmd> {
    if state.lacks_jspi {
        return replay(state, example::RECORDING.into());
    }
    let job = Box::new(current_job(state).unwrap_or_else(example::job));
    state.begin(Stage::Downloading { build, job });
    vec![Command::Cancel(Channel::Main).into(), Command::FetchExample(build).into()]
}

pub fn downloaded(model: &mut Model, fetched: Build, bytes: Result<Rc<[u8]>, Failure>) -> Vec<Cmd> {
    let Some(state) = State::of_mut(model) else { return Vec::new() };
    let job = match state.work.as_ref().map(|work| &work.stage) {
        Some(Stage::Downloading { build, job }) if *build == fetched => Job::clone(job),
        _ => return Vec::new(),
    };
    state.work = None;
    match bytes {
        // The example's address starts the download before JSPI support is known.
        _ if state.lacks_jspi => example(state, fetched),
        Ok(bytes) => load(state, fetched.file_name().into(), bytes, Some(job)),
        Err(failure) => runs::complain(model, both(example::NOT_DOWNLOADED), &failure),
    }
}

fn load(state: &mut State, name: String, bytes: Rc<[u8]>, job: Option<Job>) -> Vec<Cmd> {
    state.begin(Stage::Loading { name: name.clone(), job: job.map(Box::new), is_recalled: false });
    vec![Command::Start(Channel::Main, Task::Load { name, bytes }).into()]
}

fn replay(state: &mut State, recording: Rc<[u8]>) -> Vec<Cmd> {
    state.begin(Stage::Replaying { recording: recording.clone() });
    vec![Command::Start(Channel::Main, Task::Replay(recording)).into()]
}

/// Handles a compiled module: runs the job that waited for it. Without a job, the page asks for
/// options.
pub fn loaded(model: &mut Model, module: Module, job: Option<Job>) -> Vec<Cmd> {
    let Some(state) = State::of_mut(model) else { return Vec::new() };
    let Some(mut job) = job else {
        state.module = Some(module);
        return Vec::new();
    };
    let has_run = |shown: &&Rc<TestRun>| {
        shown.job == job && job.program.module_hash.as_ref() == Some(&module.hash)
    };
    if let Some(shown) = state.shown.as_ref().filter(has_run) {
        // This build already ran this job. Either a recording has just got its module, or the user
        // forgot to rebuild.
        if state.module.replace(module).is_some() {
            let job = shown.job.clone();
            let trace = shown.trace.clone();
            let plan = shown.plan.clone();
            let note = Some(Note::SameBuild);
            state.shown = Some(Rc::new(TestRun::new(job, plan, trace, note)));
            model.notices.announcement = words::SAME_BUILD.get(model.settings.lang).into();
        }
        return Vec::new();
    }
    if !job.program.is_repeatable() {
        // The arguments of a process are often those of an interpreter.
        job.program.args.clear();
    }
    let playhead = if state.shown.is_some() { Playhead::Stays } else { Playhead::ToOpening };
    runs::start_on(model, module, job, playhead)
}
