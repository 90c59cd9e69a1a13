//! Selecting, opening menus and dialogs, and the effect of a click with the picked tool.

use splitbrain_presentation::player::{MessageEnd, Status};
use splitbrain_scenario::fault_table::{CLOCK_JUMP_US, DELAY_US, SLOW_STEP_US};
use splitbrain_sim::fault::{Fault, TimedFault};
use splitbrain_sim::protocol::NodeId;

use crate::comparison::update::pick_side;
use crate::edits;
use crate::lanes::next_break::next_break;
use crate::model::{Dialog, LowerPane, Menu, Model, Selection, Tab, Tool};
use crate::msg::{Cmd, Msg, Point};
use crate::playback;
use crate::ring::{self, RingAct, RingMsg};

pub fn update(model: &mut Model, msg: Msg) -> Vec<Cmd> {
    match msg {
        Msg::NodeSelected { node } => {
            model.selection = Selection::Node(node);
            model.menu = None;
        }
        Msg::NodeClicked { node, at } => return click_node(model, node, at),
        Msg::MessageClicked { message, at } => return click_message(model, message, at),
        Msg::ArrowClicked { message, at } => return click_arrow(model, message, at),
        Msg::EventClicked { event } => {
            model.selection = Selection::Event(event);
            playback::update::seek_event(model, event);
        }
        Msg::Deselected => {
            model.selection = Selection::Nothing;
            model.ring.key = None;
            model.violation_shown = None;
            model.menu = None;
        }
        Msg::SidePicked { side } => pick_side(model, side),
        Msg::SideSwitched => pick_side(model, (model.side + 1) % model.runs.len().max(1)),
        Msg::MenuClosed => model.menu = None,
        Msg::ViolationShown { property } => show_violation(model, property),
        Msg::PromisePicked { promise, event } => {
            model.promise_chosen = Some(promise);
            if let Some(event) = event {
                playback::update::seek_event(model, event);
            }
        }
        Msg::OrderSwitched => model.shows_order = !model.shows_order,
        Msg::BreakSought => {
            if let Some((promise, event)) = model.run().and_then(next_break) {
                return update(model, Msg::PromisePicked { promise, event: Some(event) });
            }
        }
        Msg::RuleShown { key } => {
            model.rule_shown = Some(key);
            model.tab = Tab::Rules;
        }
        Msg::ToolPicked { tool } => {
            model.tool = if model.tool == tool { Tool::Select } else { tool };
            model.menu = None;
        }
        Msg::TabPicked { sheet } => model.tab = sheet,
        Msg::LowerPanePicked { pane } => model.lower_pane = pane,
        Msg::Ring(msg) => change_ring_options(model, msg),
        Msg::DialogOpened { dialog } => {
            model.playing = false;
            model.menu = None;
            model.copied = None;
            model.problem = model.problem.take().filter(|_| model.runs.is_empty());
            model.dialog = Some(dialog);
        }
        Msg::FaultFormOpened { index } => open_fault_form(model, index),
        Msg::DialogClosed => {
            model.dialog = None;
            model.copied = None;
        }
        _ => {}
    }
    Vec::new()
}

fn click_node(model: &mut Model, node: NodeId, at: Option<Point>) -> Vec<Cmd> {
    let Some(run) = model.run() else { return Vec::new() };
    let tool = if model.editable() { model.tool } else { Tool::Select };
    let status = run.player.borrow().node(node, run.playhead).status;
    let askable = run.cluster.askable.contains(&node);
    let fault = match tool {
        Tool::Crash if status == Status::Crashed => Fault::Restart { node },
        Tool::Crash => Fault::Crash { node },
        Tool::Restart => Fault::Restart { node },
        Tool::Pause if status == Status::Paused => Fault::Resume { node },
        Tool::Pause => Fault::Pause { node },
        Tool::Cut => Fault::Partition { side: vec![node] },
        Tool::Clock => Fault::JumpClock { node, by_us: CLOCK_JUMP_US },
        Tool::Slow => Fault::SlowNode { node, step_us: SLOW_STEP_US },
        Tool::LoseDisk => return edits::update::lose_disk(model, node),
        Tool::Ask if askable => {
            model.dialog = Some(Dialog::Ask { node });
            return Vec::new();
        }
        Tool::Leave => {
            let Some(word) = ring::leave_word() else { return Vec::new() };
            model.selection = Selection::Node(node);
            return ring::update::request(model, node, word);
        }
        Tool::Weight => {
            model.selection = Selection::Node(node);
            model.dialog = Some(Dialog::Place { act: RingAct::Weight, node });
            return Vec::new();
        }
        Tool::Select | Tool::Drop | Tool::Delay | Tool::Duplicate | Tool::Corrupt | Tool::Ask => {
            return select_with_menu(model, Selection::Node(node), at);
        }
    };
    model.selection = Selection::Node(node);
    edits::update::inject(model, fault)
}

fn change_ring_options(model: &mut Model, msg: RingMsg) {
    match msg {
        RingMsg::Shown { ring } => model.ring.shows_cluster = !ring,
        RingMsg::ViewerPicked { viewer } => model.ring.viewer = viewer,
        RingMsg::KeyPicked { name } => {
            model.ring.key = name.filter(|name| !name.is_empty());
            model.selection = Selection::Nothing;
            model.menu = None;
        }
    }
}

fn click_message(model: &mut Model, message: u32, at: Option<Point>) -> Vec<Cmd> {
    let Some(run) = model.run() else { return Vec::new() };
    let Some(name) = run.player.borrow().message(message).map(|message| message.name) else {
        return Vec::new();
    };
    let fault = match if model.editable() { model.tool } else { Tool::Select } {
        Tool::Drop => Fault::Drop { message: name },
        Tool::Delay => Fault::Delay { message: name, by_us: DELAY_US },
        Tool::Duplicate => Fault::Duplicate { message: name },
        Tool::Corrupt => Fault::Corrupt { message: name },
        Tool::Cut => Fault::Cut { a: name.from, b: name.to },
        Tool::Slow => Fault::SlowLink { from: name.from, to: name.to, extra_us: DELAY_US },
        _ => return select_with_menu(model, Selection::Message(message), at),
    };
    edits::update::inject(model, fault)
}

/// Acting on a message needs it in flight: if it is not, the playhead moves to the middle of its
/// way.
fn click_arrow(model: &mut Model, message: u32, at: Option<Point>) -> Vec<Cmd> {
    let Some(run) = model.run() else { return Vec::new() };
    let Some(view) = run.player.borrow().message(message) else { return Vec::new() };
    let now = run.playhead.time;
    let end = match view.end {
        MessageEnd::InFlight { due } => due,
        MessageEnd::Delivered { at, .. } | MessageEnd::Lost { at, .. } => at,
    };
    if now < view.sent_at || now >= end {
        playback::update::seek(model, view.sent_at + end.since(view.sent_at) / 2);
    }
    click_message(model, message, at)
}

/// Selects and opens the menu, which pauses the run.
fn select_with_menu(model: &mut Model, selection: Selection, at: Option<Point>) -> Vec<Cmd> {
    model.selection = selection;
    model.menu = model.editable().then_some(Menu { of: selection, at });
    if model.menu.is_some() {
        model.playing = false;
    }
    Vec::new()
}

pub fn show_violation(model: &mut Model, property: usize) {
    let Some(run) = model.run() else { return };
    let violations = run.player.borrow().violations(model.lang);
    let Some(violation) = violations.iter().find(|v| v.property == property) else { return };
    model.selection = Selection::Event(violation.event);
    model.violation_shown = Some(property);
    model.rule_shown = None;
    model.lower_pane = LowerPane::Diagram;
    playback::update::seek_event(model, violation.event);
    model.announcement = violation.text.clone();
}

fn open_fault_form(model: &mut Model, index: Option<usize>) {
    let Some(run) = model.run() else { return };
    let first = run.cluster.nodes.first().map_or(NodeId(0), |node| node.id);
    let start = index.and_then(|index| run.scenario.faults.get(index).cloned());
    let node = model.selection.node().unwrap_or(first);
    let fresh = TimedFault { at: run.playhead.time, fault: Fault::Crash { node } };
    model.playing = false;
    model.menu = None;
    model.dialog = Some(Dialog::Fault { index, start: start.unwrap_or(fresh) });
}
