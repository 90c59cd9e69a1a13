//! The picture and the hands on it: the palette above, the legend below, the menu beside a click.

use std::rc::Rc;

use splitbrain_base::lang::StaticText;
use splitbrain_draw::svg::glyph;
use splitbrain_layout::Point;
use splitbrain_presentation::logs::term_class;
use splitbrain_presentation::player::{ClusterInfo, Glyph};
use yew::prelude::*;

use crate::context::UiContext;
use crate::faults::FaultMsg;
use crate::panels::inspector::hue_class;
use crate::selection::strings as words;
use crate::selection::{SelectionMsg, Tool};
use crate::strings;

const TOOLS: [(Tool, StaticText); 13] = [
    (Tool::Select, strings::SELECT),
    (Tool::Crash, strings::CRASH),
    (Tool::Restart, words::RESTART),
    (Tool::Pause, words::PAUSE_NODE),
    (Tool::Cut, words::CUT),
    (Tool::Drop, words::DROP),
    (Tool::Delay, words::DELAY),
    (Tool::Duplicate, words::DUPLICATE),
    (Tool::Corrupt, words::CORRUPT),
    (Tool::Clock, words::SKEW),
    (Tool::Slow, words::SLOW),
    (Tool::LoseDisk, words::LOSE_DISK),
    (Tool::Ask, words::ASK),
];

#[derive(PartialEq)]
pub struct PaletteProps {
    pub ui: UiContext,
    pub tool: Tool,
}

pub fn palette(props: &PaletteProps) -> Html {
    let ui = &props.ui;
    let tools = TOOLS.iter().map(|(tool, label)| {
        let on = *tool == props.tool;
        html! {
            <button
                key={label.en} type="button" class={classes!(on.then_some("on"))}
                aria-pressed={on.to_string()}
                onclick={ui.on_click(SelectionMsg::ToolPicked { tool: *tool })}
            >
                { ui.t(*label) }
            </button>
        }
    });
    html! {
        <div class="palette">
            <div class="tools" role="toolbar" aria-label={ui.t(strings::TOOLS)}>
                { for tools }
                <span class="gap" />
                <button type="button" onclick={ui.on_click(FaultMsg::AllHealed)}>
                    { ui.t(words::HEAL_ALL) }
                </button>
            </div>
            if let Some(hint) = hint(props.tool) {
                <p class="hint" role="status">{ ui.t(hint) }</p>
            }
        </div>
    }
}

fn hint(tool: Tool) -> Option<StaticText> {
    match tool {
        Tool::Select | Tool::Leave | Tool::Weight => None,
        Tool::Cut => Some(words::TOOL_HINT_CUT),
        Tool::Slow => Some(words::TOOL_HINT_SLOW),
        Tool::Drop | Tool::Delay | Tool::Duplicate | Tool::Corrupt => {
            Some(words::TOOL_HINT_MESSAGE)
        }
        Tool::Crash | Tool::Restart | Tool::Pause | Tool::Clock | Tool::LoseDisk | Tool::Ask => {
            Some(strings::TOOL_HINT_NODE)
        }
    }
}

#[derive(PartialEq)]
pub struct LegendProps {
    pub ui: UiContext,
    pub cluster: Rc<ClusterInfo>,
}

/// Where colours stand for terms, types of messages are told by their glyphs.
pub fn legend(props: &LegendProps) -> Html {
    let (ui, kinds) = (&props.ui, &props.cluster.message_kinds);
    let term_word = kinds.iter().find_map(|kind| kind.term_word);
    let kinds = kinds.iter().map(|kind| {
        let (class, d) = match (term_word, kind.glyph) {
            (None, _) => (None, "M0 4h18".to_string()),
            (_, shape) => {
                let class = if shape == Glyph::Ring { "hollow" } else { "filled" };
                (Some(class), glyph(shape, Point::new(13.0, 4.0), 3.2))
            }
        };
        html! {
            <li class={hue_class(kind.hue)} title={ui.t(kind.meaning)}>
                <svg width="18" height="8" aria-hidden="true"><path {class} {d} /></svg>
                { kind.name }
            </li>
        }
    });
    let terms = (1..=6).map(|term| html! { <b class={term_class(term)}>{ term }</b> });
    html! {
        <ul class="legend" aria-label={ui.t(strings::LEGEND)}>
            if let Some(word) = term_word {
                <li class="terms">{ ui.t(*word) }{ for terms }</li>
            }
            { for kinds }
        </ul>
    }
}
