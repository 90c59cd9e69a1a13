//! The overview of a history: all keys over its whole duration. A frame marks the close-up's time
//! window, and can be dragged or resized.

use std::ops::Range;

use splitbrain_draw::memo::memo_with_hooks;
use splitbrain_draw::surface::use_size;
use splitbrain_draw::svg::{circle, px};
use splitbrain_import::history::layout::TimeAxis;
use splitbrain_import::history::layout::overview::{HEAD, ROW, Row, rows, shown_keys};
use splitbrain_import::history::view::Status;
use splitbrain_import::history::view::proof::seconds;
use splitbrain_layout::font::Font;
use splitbrain_layout::{Point, Rect};
use splitbrain_page::state::msg::Msg;
use splitbrain_page::ui::context::UiContext;
use yew::functional::Hook;
use yew::prelude::*;

use crate::imported_history::msg::HistoryMsg;
use crate::imported_history::opened::View;
use crate::imported_history::strings as words;

/// The margins of the bars in pixels. The right one holds the columns of numbers.
const LEFT: f64 = 76.0;
const RIGHT: f64 = 158.0;
const RIGHT_NARROW: f64 = 76.0;
const NARROW: f64 = 560.0;
/// The width of the resize handles, which lie outside the frame so that even a thin frame can be
/// resized.
const EDGE: f64 = 7.0;
const FRAME_MIN: f64 = 4.0;
const TICK_PX: f64 = 11.0;

#[derive(Clone, PartialEq)]
pub struct OverviewProps {
    pub ui: UiContext,
    pub view: View,
}

/// The part of the frame that is being dragged.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Grip {
    Frame,
    Start,
    End,
}

struct Drag {
    grip: Grip,
    /// The history's time under the pointer when the drag began. `span` is the window at that
    /// moment.
    time: u64,
    span: Range<u64>,
}

pub fn overview(props: OverviewProps) -> Html {
    memo_with_hooks("history-keys".into(), |props, ctx| use_overview(props).run(ctx), props)
}

#[hook]
fn use_overview(props: &OverviewProps) -> Html {
    let OverviewProps { ui, view } = props;
    let element = use_node_ref();
    let (width, _) = use_size(&ui.surface, &element, (820.0, 300.0));
    let drag = use_mut_ref(|| None::<Drag>);

    let judged = &view.judged;
    let right = width - if width < NARROW { RIGHT_NARROW } else { RIGHT };
    let axis = TimeAxis {
        span: judged.span(),
        left: LEFT,
        right: right.max(LEFT + 1.0),
        has_times: judged.has_times(),
    };
    let drawn = use_memo((judged.clone(), axis.clone()), |(judged, axis)| {
        let (keys, left_out) = shown_keys(judged);
        let rows = rows(judged, &keys, axis);
        // Memoised because the paths are long, and don't change while the frame moves.
        (keys, rows.iter().map(bars).collect::<Html>(), left_out)
    });

    let hold = |grip: Grip| {
        let surface = ui.surface.clone();
        let element = element.clone();
        let axis = axis.clone();
        let drag = drag.clone();
        let span = view.span.clone();
        Callback::from(move |event: PointerEvent| {
            event.prevent_default();
            surface.capture(&element, &event);
            let time = axis.time_at(surface.local(&element, &event).x);
            *drag.borrow_mut() = Some(Drag { grip, time, span: span.clone() });
        })
    };

    let moved = {
        let surface = ui.surface.clone();
        let element = element.clone();
        let axis = axis.clone();
        let drag = drag.clone();
        let send = ui.send.clone();
        Callback::from(move |event: PointerEvent| {
            let drag = drag.borrow();
            let Some(drag) = &*drag else { return };
            let time = axis.time_at(surface.local(&element, &event).x);
            let span = drag.dragged(time, &axis);
            send.emit(Msg::from(HistoryMsg::SpanPicked { span }));
        })
    };
    let let_go = {
        let drag = drag.clone();
        Callback::from(move |_: PointerEvent| *drag.borrow_mut() = None)
    };

    let (keys, bars, left_out) = &*drawn;
    let is_wide = width >= NARROW;
    html! {
        <div class="overview" data-scroll="y">
            <div
                ref={element.clone()} class="all drawing" onpointermove={moved}
                onpointerup={let_go.clone()} onpointercancel={let_go}
            >
                { column_heads(ui, is_wide) }
                <ol aria-label={ui.t(words::KEYS)}>
                    { for keys.iter().map(|at| key(ui, view, *at, is_wide)) }
                </ol>
                { chart(props, (keys.len(), bars), &axis, width, &hold) }
            </div>
            if *left_out > 0 {
                <p class="hint">{ words::more_keys(*left_out, ui.lang) }</p>
            }
        </div>
    }
}

fn column_heads(ui: &UiContext, is_wide: bool) -> Html {
    html! {
        <div class="key-head" aria-hidden="true">
            <span>{ ui.t(words::KEY) }</span>
            if is_wide {
                <span class="count">{ ui.t(words::OPERATIONS) }</span>
            }
            <span class="until">{ ui.t(words::HOLDS_UNTIL) }</span>
        </div>
    }
}

/// Draws the chart: the prerendered `bars` of `rows` keys, the faults, the ticks, and the frame of
/// the close-up.
fn chart(
    props: &OverviewProps,
    (rows, bars): (usize, &Html),
    axis: &TimeAxis,
    width: f64,
    hold: &dyn Fn(Grip) -> Callback<PointerEvent>,
) -> Html {
    let OverviewProps { ui, view } = props;
    let height = HEAD + rows as f64 * ROW + 4.0;
    let from = axis.x(view.span.start);
    let to = axis.x(view.span.end);
    let frame = Rect::new(from, HEAD - 2.0, (to - from).max(FRAME_MIN), height - HEAD);

    html! {
        <svg width={px(width)} height={px(height)} aria-hidden="true">
            { faults(view, axis, height) }
            { for axis.ticks().into_iter().map(|(x, text)| {
                // Omit a label that would run into the columns to the right of the axis.
                let fits = x + 3.0 + Font::regular(TICK_PX).width(&text) <= axis.right;
                tick(x, if fits { &text } else { "" }, height)
            }) }
            { bars.clone() }
            <rect
                class="frame" x={px(frame.left)} y={px(frame.top)} width={px(frame.width())}
                height={px(frame.height())} onpointerdown={hold(Grip::Frame)}
            >
                <title>{ ui.t(words::WINDOW) }</title>
            </rect>
            { edge(frame.left - EDGE, &frame, hold(Grip::Start)) }
            { edge(frame.right, &frame, hold(Grip::End)) }
        </svg>
    }
}

impl Drag {
    fn dragged(&self, time: u64, axis: &TimeAxis) -> Range<u64> {
        let first = axis.span.start;
        let last = axis.span.end;
        let Range { start, end } = self.span;
        let move_by = |from: u64| (from + time).saturating_sub(self.time).clamp(first, last);
        match self.grip {
            Grip::Start => move_by(start).min(end.saturating_sub(1))..end,
            Grip::End => start..move_by(end).max(start + 1),
            Grip::Frame => {
                let length = end - start;
                let start = move_by(start).min(last.saturating_sub(length)).max(first);
                start..start + length
            }
        }
    }
}

fn key(ui: &UiContext, view: &View, at: usize, has_count: bool) -> Html {
    let judged = &view.judged;
    let key = &judged.keys[at];

    let (class, sign) = match key.standing {
        Status::Holds => ("holds", "✓"),
        Status::NotDecided => ("unknown", "–"),
        Status::Broken(_) => ("broken", "✗"),
    };
    let until = match (judged.holds_until(key), &key.standing) {
        (Some(place), _) if judged.has_times() => seconds(judged.time(place)),
        (Some(place), _) => view.judged.when(place),
        (None, Status::NotDecided) => ui.t(words::NOT_DECIDED).to_string(),
        (None, _) => ui.t(words::THE_END).to_string(),
    };

    let name = key.name.as_ref().map(ToString::to_string).unwrap_or_default();
    let msg = Msg::from(HistoryMsg::KeyPicked { key: at });

    html! {
        <li>
            <button
                type="button" class={classes!("key-row", class)}
                aria-pressed={(at == view.key).to_string()} onclick={ui.on_click(msg)}
            >
                <span class="sign">{ sign }</span>
                <b>{ name }</b>
                if has_count {
                    <span class="count">{ key.operations.len() }</span>
                }
                <span class="until">{ until }</span>
            </button>
        </li>
    }
}

fn tick(x: f64, text: &str, height: f64) -> Html {
    html! {
        <>
            <path class="tick" d={format!("M{} {HEAD}V{}", px(x), px(height))} />
            <text class="tick-text" x={px(x + 3.0)} y="15">{ text }</text>
        </>
    }
}

fn path(rects: &[Rect]) -> String {
    let mut path = String::new();
    for rect in rects {
        path.push_str(&format!(
            "M{} {}h{}v{}h-{}z",
            px(rect.left),
            px(rect.top),
            px(rect.width()),
            px(rect.height()),
            px(rect.width())
        ));
    }
    path
}

fn bars(row: &Row) -> Html {
    let middle = row.top + ROW / 2.0;
    html! {
        <g key={row.key}>
            <path class="dense" d={path(&row.judged)} />
            <path class="dense late" d={path(&row.unjudged)} />
            if let Some(x) = row.broken_at {
                <path class="broke" d={format!("M{} {}v{}", px(x), px(row.top + 1.0), ROW - 2.0)} />
                <path class="broke-at" d={circle(Point::new(x, middle), 3.0)} />
            }
        </g>
    }
}

fn faults(view: &View, axis: &TimeAxis, height: f64) -> Html {
    let faults = view.judged.faults().into_iter().map(|fault| {
        let from = axis.x(fault.span.start);
        let to = axis.x(fault.span.end);
        html! {
            <rect
                class="fault" x={px(from)} y={px(HEAD - 6.0)} width={px((to - from).max(1.5))}
                height={px(height - HEAD + 6.0)}
            />
        }
    });
    faults.collect()
}

fn edge(x: f64, frame: &Rect, hold: Callback<PointerEvent>) -> Html {
    html! {
        <rect
            class="edge" x={px(x)} y={px(frame.top)} width={px(EDGE)} height={px(frame.height())}
            onpointerdown={hold}
        />
    }
}
