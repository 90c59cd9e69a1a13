//! Sharing a test: its link, its recording, and the command that repeats it.

use splitbrain_base::lang::LocalizedText;
use splitbrain_code::link::{self, TestLink};
use splitbrain_page::features::sharing::embeds::{Copyable, copyable};
use splitbrain_page::state::model::Model;
use splitbrain_page::state::msg::Cmd;
use splitbrain_page::state::sharing::ExportMsg;
use splitbrain_page::ui::context::UiContext;
use splitbrain_runner::command_line;
use splitbrain_runner::worker::Job;
use splitbrain_scenario::link::PAYLOAD_BYTES_MAX;
use yew::prelude::*;

use crate::code::msg::CodeMsg;
use crate::code::runs;
use crate::code::state::{State, TestRun};
use crate::code::strings::{self as words, both};
use crate::code::work::{Channel, Command, Failure, Outcome, Task};

/// The payload of the link to the shown run, or to the test that waits for its module.
pub fn link(model: &Model) -> Result<String, LocalizedText> {
    let Some(state) = State::of(model) else { return Ok(String::new()) };
    match &state.awaited {
        Some(test) => link::encode(test),
        None => state.sharing.link.clone(),
    }
}

/// Returns the shown run's job, omitting the plan if the seed generates it anyway.
fn shortest_job(shown: &TestRun) -> Job {
    let plan = if shown.is_edited { shown.job.plan.clone() } else { None };
    Job { plan, ..shown.job.clone() }
}

/// Re-encodes the share link. The recording is left out if it would make the link too long.
pub fn refresh_link(state: &mut State) {
    let Some(shown) = &state.shown else { return };
    let run_hash = Some(shown.trace.report.hash);
    let encode =
        |recording| link::encode(&TestLink { job: shortest_job(shown), run_hash, recording });
    let recording =
        if state.sharing.links_recording { state.sharing.recording.as_ref() } else { None };
    let fitting = recording.filter(|bytes| bytes.len() <= PAYLOAD_BYTES_MAX);
    let whole = fitting.and_then(|bytes| encode(Some(bytes.to_vec())).ok());
    state.sharing.is_too_long = recording.is_some() && whole.is_none();
    state.sharing.link = match whole {
        Some(payload) => Ok(payload),
        None if shown.job.program.is_repeatable() => encode(None).map_err(|_| both(words::NO_LINK)),
        None => Err(both(words::NO_LINK)),
    };
}

pub fn switch_link(model: &mut Model) -> Vec<Cmd> {
    model.copied = None;
    let Some(state) = State::of_mut(model) else { return Vec::new() };
    state.sharing.links_recording = !state.sharing.links_recording;
    deliver(state)
}

pub fn save(model: &mut Model) -> Vec<Cmd> {
    let Some(state) = State::of_mut(model) else { return Vec::new() };
    state.sharing.saves = true;
    deliver(state)
}

pub fn recorded(model: &mut Model, result: Result<Outcome, Failure>) -> Vec<Cmd> {
    let Some(state) = State::of_mut(model) else { return Vec::new() };
    state.sharing.is_recording = false;
    match result {
        Ok(Outcome::Recorded(bytes)) => {
            state.sharing.recording = Some(bytes);
            deliver(state)
        }
        Ok(_) => Vec::new(),
        Err(failure) => {
            state.sharing.saves = false;
            state.sharing.links_recording = false;
            runs::complain(model, both(words::NOT_RECORDED), &failure)
        }
    }
}

/// Saves the recording or adds it to the link, as the user asked. If there is none yet, reruns the
/// test to record it.
fn deliver(state: &mut State) -> Vec<Cmd> {
    refresh_link(state);
    let Some(shown) = &state.shown else { return Vec::new() };
    let sharing = &mut state.sharing;
    let mut cmds = vec![Cmd::ShowLink];
    let is_wanted = sharing.saves || sharing.links_recording;
    match (&sharing.recording, &state.module) {
        (Some(bytes), _) if sharing.saves => {
            let file = shown.job.program.path.rsplit(['/', '\\']).next().unwrap_or_default();
            let name = format!("{}-{}.sbrec", file.trim_end_matches(".wasm"), shown.job.seed);
            cmds.push(Command::Save { name, bytes: bytes.clone() }.into());
            sharing.saves = false;
        }
        (None, Some(module)) if is_wanted && !sharing.is_recording => {
            let task = Task::Record(module.clone(), shown.job.clone());
            cmds.push(Command::Start(Channel::Record, task).into());
            sharing.is_recording = true;
        }
        _ => {}
    }
    cmds
}

/// Draws the test's section of the Share dialog, below the link.
pub fn section(ui: &UiContext, model: &Model) -> Html {
    let Some(state) = State::of(model) else { return Html::default() };
    let Some(shown) = &state.shown else { return Html::default() };

    let sharing = &state.sharing;
    let job = shortest_job(shown);
    let is_repeatable = job.program.is_repeatable();
    let command = command_line(&job.program, &job.options, job.seed, job.plan.as_deref());

    let hint = if sharing.is_recording {
        words::RECORDING
    } else if !sharing.links_recording {
        words::LINK_NEEDS_MODULE
    } else if sharing.is_too_long {
        words::TOO_LONG
    } else {
        words::LINK_WITH_RECORDING
    };
    let field = Copyable { ui, label: words::COMMAND, rows: 2, copied: model.copied };

    html! {
        <fieldset class="test-share">
            <legend>{ ui.t(words::TEST) }</legend>
            if is_repeatable {
                <label class="check">
                    <input
                        type="checkbox" checked={sharing.links_recording}
                        onchange={ui.on_value(|_| Some(CodeMsg::LinkSwitched.into()))}
                    />
                    { ui.t(words::INCLUDE_RECORDING) }
                </label>
            }
            if sharing.link.is_ok() {
                <p class="hint" role="status">{ ui.t(hint) }</p>
            }
            if !job.program.env.is_empty() {
                <p class="hint">{ ui.t(words::ENV_LEFT_OUT) }</p>
            }
            <div class="copyable">
                <button type="button" onclick={ui.on_click(ExportMsg::SaveAsked)}>
                    { ui.t(words::SAVE_RECORDING) }
                </button>
            </div>
            if is_repeatable {
                { copyable(&field, &command) }
            }
        </fieldset>
    }
}
