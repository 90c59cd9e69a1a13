//! Selecting, opening menus, and the effect of a click with the picked tool.

use std::ops::RangeInclusive;

use splitbrain_draw::cluster::cells::CellClick;
use splitbrain_presentation::player::{LossReason, MessageEnd};
use splitbrain_scenario::fault_table::DELAY_US;
use splitbrain_sim::fault::{Fault, MessageName, TimedFault};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;

use crate::features::faults::timing::{is_in_flight, mid_flight};
use crate::features::faults::update::{inject, timed};
use crate::features::faults::{idle, lookup};
use crate::features::logs;
use crate::features::selection::click::{self, Effect, Spot};
use crate::features::selection::{in_flight, last_change, twin};
use crate::features::{faults, panels, playback, ring};
use crate::state::faults::FaultMsg;
use crate::state::model::{Dialog, Model, Place};
use crate::state::msg::{Cmd, PageCmd};
use crate::state::playback::PlaybackMsg;
use crate::state::ring::{RingAct, RingMsg, leave_word};
use crate::state::selection::{FaultMenu, Menu, Point, Selection, SelectionMsg, Tool, Value};

pub fn update(model: &mut Model, msg: SelectionMsg) -> Vec<Cmd> {
    let leaving_drawing = |mut cmds: Vec<Cmd>| {
        cmds.push(Cmd::Page(PageCmd::LeaveDrawing));
        cmds
    };
    match msg {
        SelectionMsg::NodeSelected { node } => {
            model.selection.current = Selection::Node(node);
            model.close_menu();
            model.panels.inspects = true;
        }
        SelectionMsg::NodeClicked { node, at } => {
            return leaving_drawing(click_node(model, node, Spot::Node, at));
        }
        // The front page has no menu to open.
        SelectionMsg::MessageClicked { .. }
        | SelectionMsg::FaultsAsked { .. }
        | SelectionMsg::CellClicked { click: CellClick::Cut(..) }
            if model.place == Place::Start => {}
        SelectionMsg::MessageClicked { message, at } => {
            return leaving_drawing(click_message(model, message, at));
        }
        SelectionMsg::CellClicked { click } => return click_cell(model, click),
        SelectionMsg::ArrowClicked { message, at } => {
            return leaving_drawing(click_arrow(model, message, at));
        }
        SelectionMsg::LabelClicked { messages, at } => return click_label(model, &messages, at),
        SelectionMsg::LaneClicked { node, time } => {
            return click_lane(model, node, time, Spot::Lane);
        }
        SelectionMsg::StepClicked { node, time } => {
            return click_lane(model, node, time, Spot::BeforeSending);
        }
        SelectionMsg::ValueClicked { node, value } => last_change::show(model, node, &value),
        SelectionMsg::FaultsAsked { menu } => open_menu(model, Menu::Faults(menu)),
        SelectionMsg::FaultWordsClicked { events, at } => click_words(model, &events, at),
        SelectionMsg::MessageCycled { forward } => {
            in_flight::cycle(model, forward);
            return vec![Cmd::Page(PageCmd::FocusPicture)];
        }
        SelectionMsg::EventClicked { event } => {
            select_event(model, event);
            return leaving_drawing(Vec::new());
        }
        SelectionMsg::TwinBegun { node } if model.editable() => return twin::begin(model, node),
        SelectionMsg::TwinBegun { .. } => {}
        SelectionMsg::SideFinished => return finish_side(model),
        SelectionMsg::Deselected => deselect(model),
        SelectionMsg::MenuAsked { at } => {
            open_menu(model, Menu::Actions { of: model.selection.current, at })
        }
        SelectionMsg::MoreActionsAsked => {
            if let Some(Menu::Actions { of: Selection::Node(node), at }) = model.selection.menu {
                model.selection.menu = Some(Menu::MoreActions { node, at });
            }
        }
        SelectionMsg::MenuClosed => model.close_menu(),
        SelectionMsg::ToolPicked { tool } => return pick_tool(model, tool),
    }
    Vec::new()
}

fn deselect(model: &mut Model) {
    model.selection.current = Selection::Nothing;
    model.ring.key = None;
    model.panels.violation_shown = None;
    model.panels.inspects = false;
    model.close_menu();
}

/// Picks a tool, or puts it away if it is in hand.
fn pick_tool(model: &mut Model, tool: Tool) -> Vec<Cmd> {
    let tool = if model.selection.tool == tool { Tool::Select } else { tool };
    if tool == Tool::Select && model.selection.collected.is_some() {
        return finish_side(model);
    }
    model.close_menu();
    model.selection.tool = tool;
    model.selection.waited_at = 0;
    model.selection.has_hit = false;
    model.selection.collected = None;
    Vec::new()
}

/// Puts the tool away that has picked a side, and plays on as after any other fault.
pub fn finish_side(model: &mut Model) -> Vec<Cmd> {
    model.selection.put_tool_away();
    model.selection.current = Selection::Nothing;
    panels::update::after_edit(model);
    if model.playback.is_held() {
        return Vec::new();
    }
    playback::update::update(model, PlaybackMsg::Played)
}

fn click_cell(model: &mut Model, click: CellClick) -> Vec<Cmd> {
    let edit = match click {
        CellClick::Back(back) => {
            model.selection.logs.back = back;
            None
        }
        CellClick::Item(node, place, _) if model.selection.tool == Tool::Select => {
            last_change::show(model, node, &Value::OnStage(place));
            None
        }
        CellClick::Node(node, at) | CellClick::Item(node, _, at) => {
            return click_node(model, node, Spot::Node, Some(at));
        }
        CellClick::Cut(link, at) => {
            let during = model.run().and_then(|run| lookup::of_cut(run, link));
            open_faults(model, during, Some(at));
            None
        }
        CellClick::Key(name) => {
            return ring::update::update(model, RingMsg::KeyPicked { name: Some(name) });
        }
        CellClick::Entry(node, index) => logs::entries::click(model, (node, index)),
        CellClick::Bit(node, place) => {
            Some(FaultMsg::CutDrawn { faults: vec![Fault::Rot { node, place }] })
        }
    };
    edit.map_or_else(Vec::new, |edit| faults::update::update(model, edit))
}

fn click_words(model: &mut Model, events: &RangeInclusive<u32>, at: Option<Point>) {
    let during = model.run().and_then(|run| lookup::of_events(run, events));
    open_faults(model, during, at);
}

/// Selects an event and moves the playhead right behind it.
pub fn select_event(model: &mut Model, event: u32) {
    model.selection.current = Selection::Event(event);
    playback::update::seek_event(model, event);
}

fn click_lane(model: &mut Model, node: NodeId, time: Time, spot: Spot) -> Vec<Cmd> {
    model.selection.collected = None;
    playback::update::seek(model, time);
    click_node(model, node, spot, None)
}

fn click_node(model: &mut Model, node: NodeId, spot: Spot, at: Option<Point>) -> Vec<Cmd> {
    let Some(run) = model.run() else { return Vec::new() };
    let effect = click::effect(model, run, node, run.playhead, spot);
    // The selected node tells a twin's tool whose side it is changing.
    if effect != Effect::Twin {
        model.selection.current = Selection::Node(node);
    }
    match effect {
        Effect::Inject(fault) => return inject(model, vec![timed(model, fault)]),
        Effect::CrashBeforeSending => return faults::update::crash_before_sending(model, node),
        Effect::MoveAcrossPartition => return faults::update::move_across_partition(model, node),
        Effect::LoseDisk => return faults::update::lose_disk(model, node),
        Effect::Twin => return twin::click(model, node),
        Effect::Leave => {
            let Some(word) = leave_word() else { return Vec::new() };
            return ring::update::request(model, node, word).unwrap_or_default();
        }
        Effect::Weight => model.dialog = Some(Dialog::RingRequest { act: RingAct::Weight, node }),
        Effect::AskWhenToCrash => open_menu(model, Menu::WhenToCrash { node, at }),
        Effect::Select => select_with_menu(model, Selection::Node(node), at),
    }
    Vec::new()
}

/// The list of the faults that these messages have, unless the tool in hand acts on messages. It
/// opens in place of a message's menu, which would add a second fault.
fn faults_of_messages(model: &Model, messages: &[u32], at: Option<Point>) -> Option<Menu> {
    let tool = model.selection.tool;
    let hits_messages = tool.is_for_messages() || matches!(tool, Tool::Cut | Tool::Slow);
    if !model.editable() || hits_messages {
        return None;
    }
    let during = lookup::of_messages(model.run()?, messages)?;
    Some(Menu::Faults(FaultMenu { during: Some(during), at }))
}

fn click_message(model: &mut Model, message: u32, at: Option<Point>) -> Vec<Cmd> {
    if let Some(menu) = faults_of_messages(model, &[message], at) {
        model.selection.current = Selection::Message(message);
        open_menu(model, menu);
        return Vec::new();
    }

    let Some(run) = model.run() else { return Vec::new() };
    let Some(view) = run.player.borrow().message(message) else { return Vec::new() };
    let name = view.name;
    let (from, to) = (name.from, faults::numbering::receiver_now(run, name.to));
    let is_dropped = matches!(view.end, MessageEnd::Lost { reason: LossReason::Dropped, .. });
    let fault = match if model.editable() { model.selection.tool } else { Tool::Select } {
        Tool::Drop if is_dropped && !is_in_flight(&view, run.playhead) => return Vec::new(),
        Tool::Cut => Fault::Cut { a: from, b: to },
        Tool::Slow => Fault::SlowLink { from, to, extra_us: DELAY_US },
        tool => match fault_on(name, tool) {
            Some(fault) => fault,
            None => {
                select_with_menu(model, Selection::Message(message), at);
                return Vec::new();
            }
        },
    };
    if model.selection.tool.is_for_messages() {
        model.selection.has_hit = true;
        // A note keeps its messages in the picture after they have arrived.
        seek_flight(model, message);
    }
    inject(model, vec![timed(model, fault)])
}

/// The fault that a tool for messages makes.
fn fault_on(message: MessageName, tool: Tool) -> Option<Fault> {
    match tool {
        Tool::Drop => Some(Fault::Drop { message }),
        Tool::Delay => Some(Fault::Delay { message, by_us: DELAY_US }),
        Tool::Duplicate => Some(Fault::Duplicate { message }),
        Tool::Corrupt => Some(Fault::Corrupt { message }),
        _ => None,
    }
}

/// Uses the tool on several messages in one edit, on each just after it is sent. Without a tool,
/// it opens their faults.
fn click_label(model: &mut Model, messages: &[u32], at: Option<Point>) -> Vec<Cmd> {
    if let Some(menu) = faults_of_messages(model, messages, at) {
        open_menu(model, menu);
        return Vec::new();
    }
    if !model.editable() {
        return Vec::new();
    }
    let Some(run) = model.run() else { return Vec::new() };
    let mut hits = Vec::new();
    for view in messages.iter().filter_map(|id| run.player.borrow().message(*id)) {
        if !matches!(view.end, MessageEnd::Lost { reason: LossReason::Dropped, .. }) {
            let at = mid_flight(run, &view).time.min(view.sent_at + 1);
            hits.extend(
                fault_on(view.name, model.selection.tool).map(|fault| TimedFault {
                    at,
                    fault: faults::numbering::named_now(run, fault),
                }),
            );
        }
    }
    let Some(last) = hits.iter().map(|hit| hit.at).max() else { return Vec::new() };
    model.selection.has_hit = true;
    playback::update::seek(model, last);
    inject(model, hits)
}

/// Handles a click on a message's arrow in the diagram, as if on the message during its flight.
fn click_arrow(model: &mut Model, message: u32, at: Option<Point>) -> Vec<Cmd> {
    let opens_fault = faults_of_messages(model, &[message], at).is_some();
    if !model.selection.tool.is_for_messages() && !opens_fault {
        seek_flight(model, message);
    }
    // A message that waits at its receiver can be delayed only while it is on its way.
    let name = model.run().and_then(|run| Some(run.player.borrow().message(message)?.name));
    let fault = name.and_then(|name| fault_on(name, model.selection.tool));
    if fault.is_some_and(|it| matches!(it, Fault::Delay { .. }) && idle::is_idle_now(model, &it)) {
        seek_halfway(model, message);
    }
    click_message(model, message, at)
}

/// Moves the playhead to the middle of a message's flight, unless it is in flight already.
fn seek_flight(model: &mut Model, message: u32) {
    let Some(run) = model.run() else { return };
    let view = run.player.borrow().message(message);
    if view.is_some_and(|it| !is_in_flight(&it, run.playhead)) {
        seek_halfway(model, message);
    }
}

fn seek_halfway(model: &mut Model, message: u32) {
    let Some(run) = model.run() else { return };
    let view = run.player.borrow().message(message);
    if let Some(moment) = view.map(|view| mid_flight(run, &view)) {
        playback::update::seek(model, moment.time);
        playback::update::seek_within_instant(model, moment);
    }
}

/// Selects a node or message and opens its menu. A run that can't be edited has no menus, and shows
/// a node's state instead.
fn select_with_menu(model: &mut Model, selection: Selection, at: Option<Point>) {
    model.selection.current = selection;
    model.panels.inspects = selection.node().is_some() && !model.editable();
    if model.editable() {
        open_menu(model, Menu::Actions { of: selection, at });
    } else {
        model.selection.menu = None;
    }
}

/// Opens the faults that a lookup has found, if any.
fn open_faults(model: &mut Model, during: Option<(Time, Time)>, at: Option<Point>) {
    if during.is_some() {
        open_menu(model, Menu::Faults(FaultMenu { during, at }));
    }
}

/// Opens a menu, which pauses the run.
fn open_menu(model: &mut Model, menu: Menu) {
    if model.editable() {
        let selection = &mut model.selection;
        let was_open = selection.menu.replace(menu).is_some();
        selection.has_paused_for_menu =
            model.playback.is_playing() || was_open && selection.has_paused_for_menu;
        model.playback.pause();
    }
}
