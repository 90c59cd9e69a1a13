//! The toolbar: tools that inject a fault where the next click lands, and those that repair.

use splitbrain_base::lang::StaticText;
use splitbrain_presentation::player::{ClusterInfo, NodeLook, Status};
use splitbrain_protocols::listing::{FaultTool, TOOLS};
use splitbrain_sim::fault::Fault;
use yew::prelude::*;

use crate::features::selection::{strings as words, twin};
use crate::state::faults::FaultMsg;
use crate::state::model::Model;
use crate::state::panels::Dropdown;
use crate::state::selection::{SelectionMsg, Tool};
use crate::ui::context::{RenderContext, UiContext};
use crate::ui::controls::dropdown::dropdown;
use crate::ui::controls::icon::{Icon, picture};
use crate::ui::controls::idle_unless;
use crate::ui::strings;
use crate::ui::strings::faults::node_name;

pub type Entry = (Tool, Icon, StaticText);

pub const RESTART: Entry = (Tool::Restart, Icon::Restart, words::RESTART);
pub const FAULTS: [Entry; 11] = [
    (Tool::Crash, Icon::Crash, strings::CRASH),
    (Tool::Pause, Icon::PauseNode, words::PAUSE_NODE),
    (Tool::Cut, Icon::Partition, words::PARTITION),
    (Tool::Drop, Icon::Drop, words::DROP),
    (Tool::Delay, Icon::Delay, words::DELAY),
    (Tool::Clock, Icon::Clock, words::SKEW),
    (Tool::Duplicate, Icon::Duplicate, words::DUPLICATE),
    (Tool::Corrupt, Icon::Corrupt, words::CORRUPT),
    (Tool::Slow, Icon::Slow, words::SLOW),
    (Tool::LoseDisk, Icon::Disk, words::LOSE_DISK),
    (Tool::Twin, Icon::Twin, words::TWIN),
];

#[derive(PartialEq)]
pub struct PaletteProps {
    pub ui: UiContext,
    pub tool: Tool,
    /// Whether the tool has hit a message or a link.
    pub has_hit: bool,
    /// Whether no more messages will be sent.
    pub is_quiet: bool,
    pub shows_more: bool,
    pub protocol: &'static str,
    pub picking: Option<PickedSide>,
}

/// The side to which clicks are moving nodes.
#[derive(PartialEq)]
pub enum PickedSide {
    /// That of the twin with this name.
    OfTwin(String),
    OfPartition,
}

pub fn picked_side(model: &Model, cluster: &ClusterInfo) -> Option<PickedSide> {
    match twin::in_progress(model) {
        Some(twin) => Some(PickedSide::OfTwin(node_name(cluster, twin.id))),
        None if model.selection.collected.is_some() => Some(PickedSide::OfPartition),
        None => None,
    }
}

/// The toolbar's hint and its Done button, shown while the reader clicks the nodes that form one
/// side of a partition, or that talk to a Byzantine twin.
pub fn side_hint(ui: &UiContext, side: &PickedSide) -> Html {
    let text = match side {
        PickedSide::OfTwin(twin) => ui.t(words::TOOL_HINT_SIDE).replace("{}", twin),
        PickedSide::OfPartition => ui.t(words::TOOL_HINT_SAME_SIDE).to_string(),
    };
    html! {
        <p class="hint" role="status">
            { text }{ " " }
            <button type="button" onclick={ui.on_click(SelectionMsg::SideFinished)}>
                { ui.t(words::DONE) }
            </button>
        </p>
    }
}

/// The faults that matter most to a protocol. The others are under "More".
fn leading(protocol: &str) -> Vec<Tool> {
    const USUAL: &[FaultTool] =
        &[FaultTool::Crash, FaultTool::Partition, FaultTool::Drop, FaultTool::Delay];
    let tools = TOOLS.iter().find(|(id, _)| *id == protocol).map_or(USUAL, |(_, tools)| tools);
    let tools = tools.iter().map(|tool| match tool {
        FaultTool::Crash => Tool::Crash,
        FaultTool::Pause => Tool::Pause,
        FaultTool::Partition => Tool::Cut,
        FaultTool::Drop => Tool::Drop,
        FaultTool::Delay => Tool::Delay,
        FaultTool::JumpClock => Tool::Clock,
        FaultTool::Duplicate => Tool::Duplicate,
        FaultTool::Corrupt => Tool::Corrupt,
        FaultTool::SlowNode => Tool::Slow,
        FaultTool::LoseDisk => Tool::LoseDisk,
        FaultTool::Twin => Tool::Twin,
    });
    tools.collect()
}

pub fn palette(props: &PaletteProps) -> Html {
    let PaletteProps { ui, tool, has_hit, is_quiet, shows_more, picking, protocol } = props;
    let first = leading(protocol);
    let shown = first.iter().filter_map(|tool| FAULTS.into_iter().find(|entry| entry.0 == *tool));
    let shown: Vec<Entry> = shown.collect();
    let mut others = vec![RESTART];
    others.extend(FAULTS.into_iter().filter(|entry| !first.contains(&entry.0)));
    let hint = match picking {
        Some(side) => side_hint(ui, side),
        None if *is_quiet && tool.is_for_messages() => hint_line(ui, Some(words::TOOL_HINT_QUIET)),
        None if *has_hit && tool.is_for_messages() => hint_line(ui, Some(words::TOOL_HINT_HIT)),
        None if *has_hit && *tool == Tool::Cut => hint_line(ui, Some(words::TOOL_HINT_LINK_CUT)),
        None => hint_line(ui, hint(*tool)),
    };
    let request = html! {
        <button type="button" onclick={ui.on_click(FaultMsg::RequestBegun)}>
            { face(ui, Icon::Request, words::ASK) }
        </button>
    };
    let line =
        ToolLine { first: request, shown: &shown, others: &others, hint, ..ToolLine::default() };
    line.draw(ui, *tool, *shows_more)
}

/// The contents of a tool palette.
#[derive(Default)]
pub struct ToolLine<'a> {
    /// The controls before the tools.
    pub first: Html,
    pub shown: &'a [Entry],
    /// The tools in the "More" menu. `last` follows them there.
    pub others: &'a [Entry],
    pub last: Html,
    pub hint: Html,
}

impl ToolLine<'_> {
    pub fn draw(self, ui: &UiContext, tool: Tool, shows_more: bool) -> Html {
        let buttons = |entries: &[Entry]| -> Html {
            entries.iter().map(|entry| button(ui, *entry, tool)).collect()
        };
        // While a tool from "More" is active, the button shows that tool.
        let picked = self.others.iter().find(|entry| entry.0 == tool);
        let (_, icon, label) = picked.copied().unwrap_or((tool, Icon::More, strings::MORE));
        let label = face(ui, icon, label);
        let class = classes!(picked.map(|_| classes!(effect(tool), "on")));
        let more = shows_more.then(|| html! { <>{ buttons(self.others) }{ self.last }</> });
        html! {
            <div class="palette">
                <div class="tools" role="toolbar" aria-label={ui.t(strings::TOOLS)}>
                    { self.first }
                    { buttons(self.shown) }
                    { dropdown(ui, Dropdown::Tools, class, label, more) }
                </div>
                { self.hint }
            </div>
        }
    }
}

/// Draws "Heal all". While it has nothing to heal, it only keeps its place.
pub fn heal_all(ui: &UiContext, is_useful: bool) -> Html {
    html! {
        <button
            type="button" class={classes!("heals", idle_unless(is_useful))}
            onclick={ui.on_click(FaultMsg::AllHealed)}
        >
            { face(ui, Icon::Heal, words::HEAL_ALL) }
        </button>
    }
}

/// Whether anything is broken at the playhead that "Heal all" repairs.
pub fn has_damage(context: &RenderContext) -> bool {
    let RenderContext { run, derived, .. } = *context;
    let Some(picture) = &derived.picture else { return false };
    let is_hurt =
        |look: &NodeLook| matches!(look.status, Status::Crashed | Status::Paused) || look.slow;
    if !picture.cuts.is_empty() || picture.nodes.iter().any(is_hurt) {
        return true;
    }

    // The picture shows neither slow nor lossy links, and does not tell drift from skew.
    let network = &run.scenario.network;
    let mut links = network.links.values().chain([&network.default]);
    let mut is_damaged = links.any(|link| link.loss_ppm > 0 || link.duplication_ppm > 0);
    for timed in run.scenario.faults.iter().take_while(|timed| timed.at <= run.playhead.time) {
        match timed.fault {
            Fault::SlowLink { .. } | Fault::DriftClock { .. } => is_damaged = true,
            Fault::HealEverything => is_damaged = false,
            _ => {}
        }
    }
    is_damaged
}

/// The icon and the name on a tool's button. A short line shows only one of them.
pub fn face(ui: &UiContext, icon: Icon, label: StaticText) -> Html {
    let label = ui.t(label);
    html! { <span class="face" title={label}>{ picture(icon) }<span>{ label }</span></span> }
}

/// The class that colours a tool's icon.
fn effect(tool: Tool) -> &'static str {
    match tool {
        Tool::Select | Tool::Leave | Tool::Weight => "",
        Tool::Restart => "heals",
        _ => "hurts",
    }
}

pub fn hint_line(ui: &UiContext, hint: Option<StaticText>) -> Html {
    hint.map(|hint| html! { <p class="hint" role="status">{ ui.t(hint) }</p> }).unwrap_or_default()
}

fn button(ui: &UiContext, (tool, icon, label): Entry, picked: Tool) -> Html {
    let is_on = tool == picked;
    html! {
        <button
            type="button" class={classes!(effect(tool), is_on.then_some("on"))}
            aria-pressed={is_on.to_string()}
            onclick={ui.on_click(SelectionMsg::ToolPicked { tool })}
        >
            { face(ui, icon, label) }
        </button>
    }
}

pub fn hint(tool: Tool) -> Option<StaticText> {
    match tool {
        Tool::Select | Tool::Leave | Tool::Weight => None,
        Tool::Cut => Some(words::TOOL_HINT_CUT),
        Tool::Twin => Some(words::TOOL_HINT_TWIN),
        Tool::Slow => Some(words::TOOL_HINT_SLOW),
        Tool::Drop | Tool::Delay | Tool::Duplicate | Tool::Corrupt => {
            Some(words::TOOL_HINT_MESSAGE)
        }
        Tool::Crash | Tool::Restart | Tool::Pause | Tool::Clock | Tool::LoseDisk => {
            Some(strings::TOOL_HINT_NODE)
        }
    }
}
