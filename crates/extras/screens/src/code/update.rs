//! Applies the messages of a test.

use std::rc::Rc;

use splitbrain_page::features::notices::update::refuse_edit;
use splitbrain_page::features::selection;
use splitbrain_page::state::model::Model;
use splitbrain_page::state::msg::Cmd;
use splitbrain_page::state::panels::Tab;
use splitbrain_runner::worker::Job;

use crate::code::fault_draft::FaultDraft;
use crate::code::form::Form;
use crate::code::msg::CodeMsg;
use crate::code::state::{Playhead, State, is_editable};
use crate::code::work::{Channel, Command, Event};
use crate::code::{injection, is_testing, open, runs, seeds, share};

pub fn update(model: &mut Model, msg: &CodeMsg) -> Vec<Cmd> {
    if !is_testing(model) {
        // The user has left the test, but its workers are still running.
        return vec![Command::CancelAll.into()];
    }
    handle_msg(model, msg.clone())
}

pub fn edit(model: &mut Model, change: fn(&mut Model) -> Vec<Cmd>) -> Vec<Cmd> {
    if is_editable(model) { change(model) } else { refuse_edit(model) }
}

fn handle_msg(model: &mut Model, msg: CodeMsg) -> Vec<Cmd> {
    let is_editable = is_editable(model);
    let Some(state) = State::of_mut(model) else { return Vec::new() };
    match msg {
        CodeMsg::Work(event) => return work(model, event),
        CodeMsg::Canceled => {
            state.work = None;
            return vec![Command::Cancel(Channel::Main).into()];
        }
        CodeMsg::StderrFiltered { node } => state.stderr_node = node,
        CodeMsg::LinkSwitched => return share::switch_link(model),
        CodeMsg::EventShown { event } => show_event(model, event),
        CodeMsg::OptionsAsked => show_setup(model),
        CodeMsg::ExampleAsked(build) => return open::example(state, build),
        CodeMsg::ModuleChosen { hash } => return open::recall(state, hash),
        CodeMsg::ModulesForgotten => return vec![Command::Forget.into()],
        _ if !is_editable => return refuse_edit(model),
        CodeMsg::Seeds(msg) => return seeds::route::update(model, msg),
        CodeMsg::OptionTyped { flag, text } => Rc::make_mut(&mut state.form).set(flag, text),
        CodeMsg::CommandTyped { text } => Rc::make_mut(&mut state.form).fill_in(text),
        CodeMsg::OptionsSubmitted => return submit_options(model),
        CodeMsg::Acted(act) => return injection::act(model, &[act]),
        CodeMsg::FaultFormOpened { index } => open_fault_form(model, index),
        CodeMsg::FaultDrafted(draft) => state.fault_draft = draft,
        CodeMsg::FaultSubmitted => return injection::submit_draft(model),
        CodeMsg::FaultRemoved { index } => return injection::remove(model, index),
    }
    Vec::new()
}

fn work(model: &mut Model, event: Event) -> Vec<Cmd> {
    let Some(state) = State::of_mut(model) else { return Vec::new() };
    match event {
        Event::Finished(Channel::Main, result) => {
            let mut cmds = runs::finished(model, result);
            cmds.extend(seeds::route::follow(model));
            return cmds;
        }
        Event::Finished(Channel::Record, result) => return share::recorded(model, result),
        Event::Recalled { hash, file } => return open::recalled(model, &hash, file),
        Event::ExampleFetched(build, bytes) => return open::downloaded(model, build, bytes),
        Event::Listed(modules) => state.remembered = modules,
        Event::Probed { has_jspi } => state.lacks_jspi = !has_jspi,
        Event::Progressed(Channel::Main, progress) => {
            if let Some(work) = &mut state.work {
                work.progress = progress;
            }
        }
        Event::Progressed(..) | Event::Finished(..) => return seeds::route::receive(model, event),
    }
    Vec::new()
}

fn submit_options(model: &mut Model) -> Vec<Cmd> {
    let Some(state) = State::of_mut(model) else { return Vec::new() };
    let mut job = match Form::job(&state.form) {
        Ok(job) => job,
        Err(mistake) => {
            Rc::make_mut(&mut state.form).mistake = Some(mistake);
            return Vec::new();
        }
    };
    // New arguments or variables alone leave the faults as they were edited.
    let is_same = |present: &&Job| (&present.options, present.seed) == (&job.options, job.seed);
    if let Some(present) = state.job().filter(is_same)
        && job.plan.is_none()
    {
        job.plan = present.plan.clone();
    }
    runs::edit(model, job, Playhead::ToOpening)
}

fn open_fault_form(model: &mut Model, index: Option<usize>) {
    let node = model.selection.current.node().map(|node| node.0);
    let now_us = model.run().map_or(0, |run| run.playhead.time.us());
    let Some(state) = State::of_mut(model) else { return };
    let Some(shown) = &state.shown else { return };
    let known = index.and_then(|index| shown.plan.faults.get(index));
    state.fault_draft = Some(match known {
        Some(fault) => FaultDraft::of(fault),
        None => FaultDraft::new(&shown.plan, shown.trace.plan_ms(now_us), node),
    });
    model.playback.pause();
    model.selection.menu = None;
    show_setup(model);
}

fn show_setup(model: &mut Model) {
    model.panels.open_details(Tab::Setup);
}

fn show_event(model: &mut Model, event: u32) {
    selection::update::select_event(model, event);
    model.panels.open_details(Tab::Events);
}
