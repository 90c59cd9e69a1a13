//! The toolbar and the menus of a test. They offer the faults that a plan can have.

use splitbrain_base::lang::StaticText;
use splitbrain_draw::memo::{memo, memo_with_hooks};
use splitbrain_maelstrom::FaultKind;
use splitbrain_page::features::edits::undo;
use splitbrain_page::features::selection::strings as tool_words;
use splitbrain_page::features::selection::toolbar::{
    Entry, RESTART, ToolLine, heal_all, hint_line,
};
use splitbrain_page::state::panels::Dropdown;
use splitbrain_page::state::selection::{Menu, Point, Selection, SelectionMsg, Tool};
use splitbrain_page::ui::context::{RenderContext, UiContext};
use splitbrain_page::ui::controls::icon::Icon;
use splitbrain_page::ui::strings;
use yew::functional::Hook;
use yew::prelude::*;

use crate::code::injection::{CLOCK_JUMP_MS, SLOW_LINK_MS, SLOW_STEP_MS, has_tools};
use crate::code::msg::CodeMsg;
use crate::code::plan_edit::{Act, applies_at};
use crate::code::state::State;
use crate::code::strings as words;

const SHOWN: [Entry; 3] = [
    (Tool::Crash, Icon::Crash, strings::CRASH),
    (Tool::Pause, Icon::PauseNode, tool_words::PAUSE_NODE),
    (Tool::Cut, Icon::Partition, tool_words::PARTITION),
];
const OTHERS: [Entry; 4] = [
    RESTART,
    (Tool::Clock, Icon::Clock, tool_words::SKEW),
    (Tool::Slow, Icon::Slow, tool_words::SLOW),
    (Tool::LoseDisk, Icon::Disk, tool_words::LOSE_DISK),
];

#[derive(PartialEq)]
struct ToolbarProps {
    ui: UiContext,
    tool: Tool,
    has_faults: bool,
    can_undo: bool,
    can_redo: bool,
    shows_more: bool,
}

#[derive(PartialEq)]
struct MenuProps {
    ui: UiContext,
    title: String,
    acts: Vec<(StaticText, Act)>,
    at: Option<Point>,
}

pub fn toolbar(context: &RenderContext) -> Html {
    let RenderContext { ui, model, .. } = *context;
    let Some(state) = State::of(model) else { return Html::default() };
    if !has_tools(model) {
        return Html::default();
    }
    let history = state.latest_history();
    let can_undo = !history.undo.is_empty();
    let can_redo = !history.redo.is_empty();
    let shows_more = model.panels.dropdown == Some(Dropdown::Tools);
    let tool = model.selection.tool;
    let has_faults = state.shown.as_ref().is_some_and(|shown| !shown.plan.faults.is_empty());
    memo(palette, ToolbarProps { ui: ui.clone(), tool, has_faults, can_undo, can_redo, shows_more })
}

fn palette(props: &ToolbarProps) -> Html {
    let ui = &props.ui;
    let tool = props.tool;
    let hint = match tool {
        Tool::Select => None,
        Tool::Cut => Some(tool_words::TOOL_HINT_CUT),
        Tool::Slow => Some(tool_words::TOOL_HINT_SLOW),
        _ => Some(strings::TOOL_HINT_NODE),
    };
    let last = html! {
        <button type="button" onclick={ui.on_click(CodeMsg::FaultFormOpened { index: None })}>
            { ui.t(words::OTHER_FAULT) }
        </button>
    };
    let hint = hint_line(ui, hint);
    let line = ToolLine { shown: &SHOWN, others: &OTHERS, last, hint, ..ToolLine::default() };
    let undo = props.can_undo.then(|| ui.t(strings::UNDO).to_string());
    let redo = props.can_redo.then(|| ui.t(strings::REDO).to_string());
    html! {
        <div class="toolbar">
            { line.draw(ui, tool, props.shows_more) }
            { heal_all(ui, props.has_faults) }
            <div class="undo">{ undo::named_buttons(ui, undo, redo) }</div>
        </div>
    }
}

pub fn menu(context: &RenderContext) -> Html {
    let RenderContext { ui, model, run, .. } = *context;
    let shown = State::of(model).and_then(|state| state.shown.as_ref());
    let (Some(Menu::Actions { of, at }), Some(shown)) = (model.selection.menu, shown) else {
        return Html::default();
    };

    let now_ms = shown.trace.plan_ms(run.playhead.time.us());
    let present = shown.plan.faults.iter().filter(|fault| applies_at(fault, now_ms));
    let present: Vec<&FaultKind> = present.map(|fault| &fault.kind).collect();

    let (title, acts) = match of {
        Selection::Node(node) => {
            (format!("n{}", node.0), node_acts(node.0, &present, shown.plan.options.node_count))
        }
        Selection::Message(id) => {
            let Some(message) = shown.trace.messages.get(id as usize) else {
                return Html::default();
            };
            let from = message.from;
            let to = message.to;
            let acts = [
                (words::CUT, FaultKind::Cut(from, to)),
                (words::ONE_WAY, FaultKind::OneWay(from, to)),
                (words::SLOW_LINK, FaultKind::SlowLink(from, to, SLOW_LINK_MS)),
            ];
            (format!("n{from} → n{to}"), acts.map(|(label, kind)| (label, Act::Begin(kind))).into())
        }
        Selection::Nothing | Selection::Event(_) => return Html::default(),
    };

    let props = MenuProps { ui: ui.clone(), title, acts, at };
    memo_with_hooks("test-menu".into(), |props, ctx| use_menu(props).run(ctx), props)
}

/// Returns the entries of a node's menu. Each ends its kind of fault if one is `present`, and
/// begins it otherwise.
fn node_acts(node: u16, present: &[&FaultKind], node_count: u16) -> Vec<(StaticText, Act)> {
    let either = |end: (StaticText, Act), (label, kind)| {
        if present.iter().any(|fault| end.1.ends(fault)) { end } else { (label, Act::Begin(kind)) }
    };
    let is_cut = |kind: &&FaultKind| kind.cut_links(node_count).iter().any(|link| link.0 == node);
    vec![
        either((tool_words::RESTART, Act::Restart(node)), (words::KILL, FaultKind::Kill(node))),
        either((words::RESUME, Act::Resume(node)), (words::PAUSE, FaultKind::Pause(node))),
        if present.iter().any(is_cut) {
            (words::HEAL_CUTS, Act::HealCuts)
        } else {
            (words::ISOLATE, Act::Begin(FaultKind::Partition(vec![node])))
        },
        (words::DISK_LOSS, Act::Begin(FaultKind::DiskLoss(node))),
        (words::CLOCK_AHEAD, Act::Begin(FaultKind::ClockJump(node, CLOCK_JUMP_MS))),
        either(
            (words::FULL_SPEED, Act::FullSpeed(node)),
            (words::SLOW_NODE, FaultKind::SlowNode(node, SLOW_STEP_MS)),
        ),
    ]
}

#[hook]
fn use_menu(props: &MenuProps) -> Html {
    let MenuProps { ui, title, acts, at } = props;
    let frame = use_node_ref();
    {
        let frame = frame.clone();
        let platform = ui.platform.clone();
        let at = *at;
        use_effect_with((title.clone(), at), move |_| platform.float(&frame, at));
    }
    html! {
        <div ref={frame} class="menu" role="group" tabindex="-1" aria-label={title.clone()}>
            <b class="title">{ title }</b>
            <ul>
                for (label, act) in acts {
                    <li>
                        <button type="button" onclick={ui.on_click(CodeMsg::Acted(act.clone()))}>
                            { ui.t(*label) }
                        </button>
                    </li>
                }
            </ul>
            <button
                type="button" class="quiet small" onclick={ui.on_click(SelectionMsg::MenuClosed)}
            >
                { ui.t(strings::CLOSE) }
            </button>
        </div>
    }
}
