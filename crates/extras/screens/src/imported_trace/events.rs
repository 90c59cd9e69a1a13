//! The events of an imported trace, one row each, in step with the diagram above them.

use std::rc::Rc;

use splitbrain_draw::memo::memo_in_list;
use splitbrain_import::trace::read::axis::{Axis, TimeUnit};
use splitbrain_page::features::panels::log::list;
use splitbrain_page::features::panels::strings::LOG_FUTURE;
use splitbrain_page::state::selection::{Selection, SelectionMsg};
use splitbrain_page::ui::context::{RenderContext, UiContext};
use splitbrain_page::ui::controls::reveal::reveal;
use splitbrain_presentation::player::EventView;
use splitbrain_presentation::text::fault_words::node_name;
use splitbrain_sim::time::Time;
use yew::prelude::*;

use crate::imported_trace::state::ImportedTrace;
use crate::imported_trace::strings as words;

/// The CSS ships in this chunk to keep it out of the first download.
const STYLES: &str = include_str!("../../../../../www/styles/trace.css");
/// The most characters that the column of hosts has room for.
const HOST_CHARS_MAX: usize = 18;
/// The most characters in a row that is not selected. No screen shows more.
const ROW_CHARS_MAX: usize = 500;

pub fn events(context: &RenderContext) -> Html {
    let RenderContext { ui, model, run, derived, .. } = *context;
    let Some(opened) = ImportedTrace::of(model) else { return Html::default() };
    let applied = run.playhead.applied;

    let rows = derived.log.rows.iter().map(|event| {
        let index = event.index;
        let props = RowProps {
            ui: ui.clone(),
            event: event.clone(),
            time: time(opened, event),
            host: event.node.map(|node| node_name(&run.cluster, node)).unwrap_or_default(),
            is_ahead: index >= applied,
            is_now: index + 1 == applied,
            is_selected: model.selection.current == Selection::Event(index),
            is_found: opened.search.found.binary_search(&index).is_ok(),
        };
        ui.draw_queue.draw(memo_in_list(index, row, props))
    });

    let hosts = &opened.shown.hosts;
    let host_chars = hosts.iter().map(|host| host.chars().count()).max().unwrap_or_default();
    // All rows get the same columns, and the diagram the height that its lanes need.
    let sizes = format!(
        ".run {{ --lanes: {}; --host: {}ch; --time: {}ch; }}",
        hosts.len(),
        host_chars.min(HOST_CHARS_MAX),
        derived.log.rows.last().map_or(0, |event| time(opened, event).chars().count()),
    );

    html! {
        <div class="trace-events">
            <style>{ STYLES }</style>
            <style>{ sizes }</style>
            { list(ui, &derived.log, applied, rows.collect()) }
        </div>
    }
}

/// An event's step, or its time since the first event. The axis spreads equal times apart, so the
/// time is taken from the report.
fn time(opened: &ImportedTrace, event: &EventView) -> String {
    let (unit_ns, unit) = match opened.shown.axis {
        Axis::Steps => return event.time.to_string(),
        Axis::Time { unit: TimeUnit::Us, .. } => (1_000, "µs"),
        Axis::Time { unit: TimeUnit::Ms, .. } => (1_000_000, "ms"),
        Axis::Time { unit: TimeUnit::S, .. } => (1_000_000_000, "s"),
    };
    let number = opened.shown.events.get(event.index as usize).map(|event| event.number as usize);
    let exact_ns = number.and_then(|number| opened.report.times_ns.get(number));
    let Time(thousandths) = exact_ns.map_or(event.time, |ns| Time(ns / (unit_ns / 1_000)));
    format!("{}.{:03} {unit}", thousandths / 1_000, thousandths % 1_000)
}

#[derive(PartialEq)]
struct RowProps {
    ui: UiContext,
    event: Rc<EventView>,
    time: String,
    host: String,
    is_ahead: bool,
    is_now: bool,
    is_selected: bool,
    is_found: bool,
}

/// An event's first line. A selected row has the whole text, and the fields below it.
fn row(props: &RowProps) -> Html {
    let RowProps { ui, event, is_selected, .. } = props;
    let frame = NodeRef::default();
    let class = classes!(
        props.is_ahead.then_some("ahead"),
        props.is_now.then_some("now"),
        is_selected.then_some("sel"),
        props.is_found.then_some("found")
    );

    let mut lines = event.text.lines();
    let first: String = lines.next().unwrap_or_default().chars().take(ROW_CHARS_MAX).collect();
    let more = if *is_selected { 0 } else { lines.count() };

    let select = ui.on_click(SelectionMsg::EventClicked { event: event.index });
    html! {
        <li ref={frame.clone()} {class} aria-current={props.is_now.then_some("step")}>
            <button type="button" class="mono" onclick={select}>
                <span class="at">{ &props.time }</span>
                <b title={props.host.clone()}>{ &props.host }</b>
                <span class="what">
                    { if *is_selected { event.text.clone() } else { first } }
                    if !is_selected && !event.notes.is_empty() {
                        <em>{ " · " }{ event.notes.join(", ") }</em>
                    }
                </span>
                if more > 0 {
                    <span class="more">{ words::more_lines(more, ui.lang) }</span>
                }
                if props.is_ahead {
                    <span class="hidden">{ ", " }{ ui.t(LOG_FUTURE) }</span>
                }
            </button>
            if *is_selected && !event.details.is_empty() {
                <ul class="details mono">
                    { for event.details.iter().map(|detail| html! { <li>{ detail }</li> }) }
                </ul>
            }
            if props.is_now || *is_selected {
                { reveal(ui, &frame) }
            }
        </li>
    }
}
