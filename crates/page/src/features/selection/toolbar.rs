//! The toolbar: tools that inject a fault where the next click lands, and those that repair.

use splitbrain_base::lang::StaticText;
use yew::prelude::*;

use crate::features::selection::strings as words;
use crate::state::faults::FaultMsg;
use crate::state::panels::Dropdown;
use crate::state::selection::{SelectionMsg, Tool};
use crate::ui::context::UiContext;
use crate::ui::controls::dropdown::dropdown;
use crate::ui::controls::icon::{Icon, picture};
use crate::ui::strings;

type Entry = (Tool, Icon, StaticText);

const HARMLESS: [Entry; 2] =
    [(Tool::Select, Icon::Select, strings::SELECT), (Tool::Ask, Icon::Request, words::ASK)];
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
    pub shows_more: bool,
    pub protocol: &'static str,
    /// The name of the twin whose side is being picked.
    pub twin: Option<String>,
}

/// The faults that matter most to a protocol. The others are under "More".
fn leading(protocol: &str) -> &'static [Tool] {
    use Tool::{Clock, Corrupt, Crash, Cut, Delay, Drop, LoseDisk, Pause, Slow, Twin};
    match protocol {
        "disks" => &[LoseDisk, Crash, Corrupt],
        "lock" => &[Pause, Clock, Crash, Cut],
        "pbft" => &[Twin, Crash, Cut, Drop],
        "swim" => &[Cut, Pause, Slow, Crash],
        _ => &[Crash, Pause, Cut, Drop, Delay],
    }
}

pub fn palette(props: &PaletteProps) -> Html {
    let PaletteProps { ui, tool, shows_more, twin, protocol } = props;
    let first = leading(protocol);
    let shown: Vec<Entry> =
        first.iter().filter_map(|tool| FAULTS.into_iter().find(|it| it.0 == *tool)).collect();
    let others: Vec<Entry> = FAULTS.into_iter().filter(|it| !first.contains(&it.0)).collect();
    let buttons = |entries: &[Entry], class| -> Html {
        entries.iter().map(|entry| button(ui, *entry, class, *tool)).collect()
    };
    // "More" gives way to the name of its picked tool.
    let picked = others.iter().find(|entry| entry.0 == *tool);
    let label = html! { { ui.t(picked.map_or(strings::MORE, |entry| entry.2)) } };
    let class = classes!(picked.map(|_| "hurts on"));
    let more = shows_more.then(|| buttons(&others, "hurts"));
    html! {
        <div class="palette">
            <div class="tools" role="toolbar" aria-label={ui.t(strings::TOOLS)}>
                { buttons(&HARMLESS, "") }
                <span class="gap" />
                { buttons(&shown, "hurts") }
                { dropdown(ui, Dropdown::Tools, class, label, more) }
                <span class="gap" />
                { button(ui, (Tool::Restart, Icon::Restart, words::RESTART), "heals", *tool) }
                { heal_all(ui) }
            </div>
            if let Some(twin) = twin {
                <p class="hint" role="status">
                    { ui.t(words::TOOL_HINT_SIDE).replace("{}", twin) }{ " " }
                    <button
                        type="button" class="link" onclick={ui.on_click(SelectionMsg::TwinFinished)}
                    >
                        { ui.t(words::DONE) }
                    </button>
                </p>
            } else if let Some(hint) = hint(*tool) {
                <p class="hint" role="status">{ ui.t(hint) }</p>
            }
        </div>
    }
}

pub fn button(
    ui: &UiContext,
    (tool, icon, label): Entry,
    class: &'static str,
    picked: Tool,
) -> Html {
    let is_on = tool == picked;
    html! {
        <button
            type="button" class={classes!(class, is_on.then_some("on"))}
            aria-pressed={is_on.to_string()}
            onclick={ui.on_click(SelectionMsg::ToolPicked { tool })}
        >
            { picture(icon) }{ ui.t(label) }
        </button>
    }
}

pub fn heal_all(ui: &UiContext) -> Html {
    html! {
        <button type="button" class="heals" onclick={ui.on_click(FaultMsg::AllHealed)}>
            { picture(Icon::Heal) }{ ui.t(words::HEAL_ALL) }
        </button>
    }
}

fn hint(tool: Tool) -> Option<StaticText> {
    match tool {
        Tool::Select | Tool::Leave | Tool::Weight => None,
        Tool::Cut => Some(words::TOOL_HINT_CUT),
        Tool::Twin => Some(words::TOOL_HINT_TWIN),
        Tool::Slow => Some(words::TOOL_HINT_SLOW),
        Tool::Drop | Tool::Delay | Tool::Duplicate | Tool::Corrupt => {
            Some(words::TOOL_HINT_MESSAGE)
        }
        Tool::Crash | Tool::Restart | Tool::Pause | Tool::Clock | Tool::LoseDisk | Tool::Ask => {
            Some(strings::TOOL_HINT_NODE)
        }
    }
}
