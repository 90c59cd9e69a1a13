//! What the nodes wrote to standard error around the playhead, with a row for each event.

use std::rc::Rc;

use splitbrain_draw::memo::memo;
use splitbrain_maelstrom::{Trace, TraceEffect};
use splitbrain_page::state::playback::PlaybackMsg;
use splitbrain_page::state::selection::SelectionMsg;
use splitbrain_page::ui::context::{RenderContext, UiContext};
use splitbrain_page::ui::controls::reveal::reveal;
use splitbrain_page::ui::strings::{self, sentences};
use splitbrain_sim::time::Time;
use yew::prelude::*;

use crate::code::msg::CodeMsg;
use crate::code::state::{State, TestRun};
use crate::code::{strings as words, styles};

/// The most rows listed on each side of the playhead.
const ROWS_AROUND: usize = 30;
/// The most lines in a row. Longer output keeps its last lines.
const LINES_MAX: usize = 200;

#[derive(PartialEq)]
struct StderrProps {
    ui: UiContext,
    shown: Rc<TestRun>,
    node: Option<u16>,
    /// The number of events before the playhead that wrote to standard error.
    written: usize,
}

pub fn stderr(context: &RenderContext) -> Html {
    let RenderContext { ui, model, run, .. } = *context;
    let Some(state) = State::of(model) else { return Html::default() };
    let Some(shown) = state.shown.clone() else { return Html::default() };
    let written = shown.stderr_events.partition_point(|(event, _)| *event < run.playhead.applied);
    memo(list, StderrProps { ui: ui.clone(), shown, node: state.stderr_node, written })
}

fn list(props: &StderrProps) -> Html {
    let StderrProps { ui, shown, node, written } = props;
    let (past, future) = shown.stderr_events.split_at(*written);
    let is_listed = |(_, of): &&(u32, u16)| node.is_none_or(|node| node == *of);
    let mut past = past.iter().rev().filter(is_listed);
    let mut future = future.iter().filter(is_listed);

    let mut rows: Vec<_> = past.by_ref().take(ROWS_AROUND).collect();
    rows.reverse();
    let happened = rows.len();
    rows.extend(future.by_ref().take(ROWS_AROUND));

    let items = rows.iter().zip(1..).map(|(entry, nth)| row(props, **entry, nth, happened));
    let page_button = |label, (event, _): &(u32, u16)| {
        let onclick = ui.on_click(PlaybackMsg::SoughtToEvent { event: *event });
        html! {
            <button type="button" class="quiet small" {onclick}>{ "… " }{ ui.t(label) }</button>
        }
    };

    html! {
        <section class="log test-stderr" aria-labelledby="stderr-title">
            { styles() }
            <h2 class="first">
                <span id="stderr-title">{ ui.t(words::STDERR) }</span>{ filter(props) }
            </h2>
            <div
                class="scroll" data-scroll="y" tabindex="0" role="group"
                aria-labelledby="stderr-title"
            >
                { for past.next().map(|row| page_button(words::EARLIER, row)) }
                <ol>
                    { for items }
                </ol>
                { for future.next().map(|row| page_button(words::LATER, row)) }
                if rows.is_empty() {
                    <p class="hint">{ ui.t(words::NO_STDERR) }</p>
                }
            </div>
        </section>
    }
}

fn filter(StderrProps { ui, shown, node, .. }: &StderrProps) -> Html {
    let pick = ui.on_value(|text| Some(CodeMsg::StderrFiltered { node: text.parse().ok() }.into()));
    html! {
        <select aria-label={ui.t(strings::NODE)} onchange={pick}>
            <option value="" selected={node.is_none()}>{ ui.t(words::ALL_NODES) }</option>
            for number in 0..shown.plan.options.node_count {
                <option value={number.to_string()} selected={*node == Some(number)}>
                    { format!("n{number}") }
                </option>
            }
        </select>
    }
}

/// Draws one event's output. `nth` is its 1-based position in the list, whose first `happened` rows
/// are before the playhead.
fn row(props: &StderrProps, (event, node): (u32, u16), nth: usize, happened: usize) -> Html {
    let ui = &props.ui;
    let trace = &props.shown.trace;
    let frame = NodeRef::default();
    let is_now = nth == happened;
    let class = classes!((nth > happened).then_some("ahead"), is_now.then_some("now"));
    let time = Time(trace.events[event as usize].time_us);
    html! {
        <li key={event} ref={frame.clone()} {class} aria-current={is_now.then_some("step")}>
            <button type="button" onclick={ui.on_click(SelectionMsg::EventClicked { event })}>
                <span class="at mono">{ sentences::ms_short(time) }</span>
                <b>{ &trace.nodes[usize::from(node)].name }</b>
                <span class="what mono">{ lines(trace, event) }</span>
            </button>
            if is_now {
                { reveal(ui, &frame) }
            }
        </li>
    }
}

fn lines(trace: &Trace, event: u32) -> String {
    let lines = trace.effects_of(event).filter_map(|effect| match effect {
        TraceEffect::Stderr(line) => Some(line.as_str()),
        _ => None,
    });
    let mut lines: Vec<&str> = lines.collect();
    if lines.len() > LINES_MAX {
        lines.splice(..lines.len() - LINES_MAX, ["…"]);
    }
    lines.join("\n")
}
