//! Manual fault injection in a test: turns clicks, keys, gestures and the fault form into edits of
//! the plan.

use splitbrain_base::lang::StaticText;
use splitbrain_maelstrom::{FaultKind, Plan};
use splitbrain_page::features::faults::timing::edit_time;
use splitbrain_page::features::notices::update::refuse_edit;
use splitbrain_page::features::selection;
use splitbrain_page::state::faults::FaultMsg;
use splitbrain_page::state::model::Model;
use splitbrain_page::state::msg::Cmd;
use splitbrain_page::state::options::Layer;
use splitbrain_page::state::selection::{Menu, Selection, SelectionMsg, Tool};
use splitbrain_presentation::player::Status;
use splitbrain_runner::worker::Job;
use splitbrain_sim::fault::Fault as SimFault;
use splitbrain_sim::protocol::NodeId;

use crate::code::plan_edit::{self, Act};
use crate::code::runs;
use crate::code::state::{Playhead, State, is_editable};
use crate::code::strings::{self as words, both};

pub const CLOCK_JUMP_MS: i64 = 1_000;
pub const SLOW_STEP_MS: u32 = 20;
pub const SLOW_LINK_MS: u32 = 300;

/// Whether the page offers tools on the picture.
pub fn has_tools(model: &Model) -> bool {
    is_editable(model) && model.layer() == Layer::Full && !model.options.hides("tools")
}

pub fn select(model: &mut Model, msg: SelectionMsg) -> Vec<Cmd> {
    use Tool::{Clock, Crash, Cut, LoseDisk, Pause, Restart, Select, Slow};
    match msg {
        SelectionMsg::ToolPicked { tool } if tool != Select => match tool {
            _ if !has_tools(model) => refuse_edit(model),
            Crash | Restart | Pause | Cut | Clock | Slow | LoseDisk => {
                selection::update::update(model, msg)
            }
            _ => refuse(model, words::NO_SUCH_TOOL),
        },
        _ if has_tools(model) => click(model, msg),
        _ => selection::update::update(model, msg),
    }
}

pub fn inject(model: &mut Model, msg: FaultMsg) -> Vec<Cmd> {
    let faults = match msg {
        _ if !has_tools(model) => return refuse_edit(model),
        FaultMsg::FaultInjected { fault } => vec![fault],
        FaultMsg::CutDrawn { faults } => faults,
        FaultMsg::LinkCut { a, b } => vec![SimFault::Cut { a, b }],
        FaultMsg::AllHealed => vec![SimFault::HealEverything],
        _ => return refuse_edit(model),
    };
    match faults.iter().map(act_of).collect::<Option<Vec<_>>>() {
        Some(acts) => act(model, &acts),
        None => refuse(model, words::NO_SUCH_TOOL),
    }
}

/// Translates a simulator fault, as keys and gestures produce it, into an edit of the plan. Returns
/// `None` if plans have no equivalent.
fn act_of(fault: &SimFault) -> Option<Act> {
    Some(match fault {
        SimFault::Crash { node } => Act::Begin(FaultKind::Kill(node.0)),
        SimFault::Restart { node } => Act::Restart(node.0),
        SimFault::Partition { side } => {
            Act::Begin(FaultKind::Partition(side.iter().map(|node| node.0).collect()))
        }
        SimFault::Cut { a, b } => Act::Begin(FaultKind::Cut(a.0, b.0)),
        SimFault::HealCuts => Act::HealCuts,
        SimFault::HealEverything => Act::HealAll,
        _ => return None,
    })
}

/// Selects the clicked node or message, then applies the active tool to it or opens its menu.
fn click(model: &mut Model, msg: SelectionMsg) -> Vec<Cmd> {
    let at = match msg {
        SelectionMsg::NodeClicked { at, .. }
        | SelectionMsg::MessageClicked { at, .. }
        | SelectionMsg::ArrowClicked { at, .. } => at,
        SelectionMsg::LaneClicked { .. } | SelectionMsg::StepClicked { .. } => None,
        other => return selection::update::update(model, other),
    };
    let mut cmds = selection::update::update(model, msg);
    let selected = model.selection.current;
    let tool_act = match selected {
        Selection::Node(node) => on_node(model, node),
        Selection::Message(message) => on_message(model, message),
        Selection::Nothing | Selection::Event(_) => None,
    };
    if let Some(tool_act) = tool_act {
        model.panels.inspects = false;
        cmds.extend(act(model, &[tool_act]));
    } else if is_among_servers(model, selected) {
        model.selection.menu = Some(Menu::Actions { of: selected, at });
        model.playback.pause();
    }
    cmds
}

fn on_node(model: &Model, node: NodeId) -> Option<Act> {
    let run = model.run()?;
    let status = run.player.borrow().node(node, run.playhead).status;
    let node = node.0;
    Some(match model.selection.tool {
        Tool::Crash if status == Status::Crashed => Act::Restart(node),
        Tool::Crash => Act::Begin(FaultKind::Kill(node)),
        Tool::Restart | Tool::Pause if status == Status::Paused => Act::Resume(node),
        Tool::Restart => Act::Restart(node),
        Tool::Pause => Act::Begin(FaultKind::Pause(node)),
        Tool::Cut => Act::ChangeSide(node),
        Tool::Clock => Act::Begin(FaultKind::ClockJump(node, CLOCK_JUMP_MS)),
        Tool::Slow => Act::Begin(FaultKind::SlowNode(node, SLOW_STEP_MS)),
        Tool::LoseDisk => Act::Begin(FaultKind::DiskLoss(node)),
        _ => return None,
    })
}

fn on_message(model: &Model, message: u32) -> Option<Act> {
    let (from, to) = model.run()?.player.borrow().message_ends(message)?;
    match model.selection.tool {
        Tool::Cut => Some(Act::Begin(FaultKind::Cut(from.0, to.0))),
        Tool::Slow => Some(Act::Begin(FaultKind::SlowLink(from.0, to.0, SLOW_LINK_MS))),
        _ => None,
    }
}

/// Whether the selection can be the target of a fault: a server, or a message between two servers.
fn is_among_servers(model: &Model, selected: Selection) -> bool {
    let servers = State::of(model).and_then(State::job).map_or(0, |job| job.options.node_count);
    match selected {
        Selection::Node(node) => node.0 < servers,
        Selection::Message(id) => {
            let ends = model.run().and_then(|run| run.player.borrow().message_ends(id));
            ends.is_some_and(|(from, to)| from != to && from.0.max(to.0) < servers)
        }
        Selection::Nothing | Selection::Event(_) => false,
    }
}

/// Applies `acts` to the plan at the playhead and reruns the test. A gesture may also touch
/// clients, so the edit is refused only if every act fails.
pub fn act(model: &mut Model, acts: &[Act]) -> Vec<Cmd> {
    model.selection.menu = None;
    let now_us = edit_time(model, None).us();
    let shown = State::of(model).and_then(|state| state.shown.clone());
    let Some(shown) = shown else { return Vec::new() };
    if acts.is_empty() {
        return Vec::new();
    }
    change(model, |plan| {
        shown.trace.begin_us.ok_or(words::NEVER_BEGAN)?;
        let at_ms = shown.trace.plan_ms(now_us);
        let results: Vec<_> = acts.iter().map(|act| plan_edit::apply(plan, act, at_ms)).collect();
        let done = results.iter().flatten().max().copied();
        done.map_or(results[0], Ok).map(Playhead::ToFault)
    })
}

/// Removes the fault at `index` in the shown plan. It is looked up by value in the latest plan,
/// because a pending edit may have shifted the indices.
pub fn remove(model: &mut Model, index: usize) -> Vec<Cmd> {
    let shown = State::of(model).and_then(|state| state.shown.as_ref());
    let Some(fault) = shown.and_then(|shown| shown.plan.faults.get(index)).cloned() else {
        return Vec::new();
    };
    change(model, |plan| {
        if let Some(index) = plan.faults.iter().position(|other| *other == fault) {
            plan.faults.remove(index);
        }
        Ok(Playhead::Stays)
    })
}

/// Submits the fault form: adds or replaces its fault, or shows the validation error in the form.
pub fn submit_draft(model: &mut Model) -> Vec<Cmd> {
    let Some(state) = State::of_mut(model) else { return Vec::new() };
    let (Some(draft), Some(shown)) = (&mut state.fault_draft, &state.shown) else {
        return Vec::new();
    };
    let fault = match draft.fault(&shown.plan) {
        Ok(fault) => fault,
        Err(mistake) => {
            draft.mistake = Some(mistake);
            return Vec::new();
        }
    };
    let replaced = state.fault_draft.take().and_then(|draft| draft.replaces);
    change(model, |plan| {
        let from_ms = fault.from_ms;
        match plan.faults.iter_mut().find(|other| Some(&**other) == replaced.as_ref()) {
            Some(known) => *known = fault,
            None => plan_edit::insert(plan, fault),
        }
        Ok(Playhead::ToFault(from_ms))
    })
}

/// Applies `edit` to the latest plan and reruns the test if the plan changed. An error appears in
/// the banner.
fn change(
    model: &mut Model,
    edit: impl FnOnce(&mut Plan) -> Result<Playhead, StaticText>,
) -> Vec<Cmd> {
    let Some(state) = State::of_mut(model) else { return Vec::new() };
    let Some(job) = state.job() else { return Vec::new() };
    let shown = state.shown.as_ref().filter(|shown| shown.job == *job);
    let Ok(before) = shown.map_or_else(|| job.to_plan(), |shown| Ok(shown.plan.clone())) else {
        return Vec::new();
    };
    let mut plan = before.clone();
    let program = job.program.clone();
    match edit(&mut plan) {
        Ok(_) if plan == before => Vec::new(),
        Ok(playhead) => runs::edit(model, Job::new(program, &plan), playhead),
        Err(why) => refuse(model, why),
    }
}

fn refuse(model: &mut Model, why: StaticText) -> Vec<Cmd> {
    model.notices.banner = Some(both(why));
    Vec::new()
}
