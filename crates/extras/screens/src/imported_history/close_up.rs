//! The close-up of a history: one key's operations in a time window, on their clients' lanes, with
//! the proof of any violation.

use std::ops::Range;

use splitbrain_base::lang::StaticText;
use splitbrain_draw::labels;
use splitbrain_draw::lanes::{operation, proof_arrow, textures};
use splitbrain_draw::memo::memo_with_hooks;
use splitbrain_draw::surface::use_size;
use splitbrain_draw::svg::px;
use splitbrain_import::history::layout::TimeAxis;
use splitbrain_import::history::layout::close_up::{CloseUpPicture, HEAD, LaneRow, draw};
use splitbrain_import::history::layout::faults::{FaultMark, marks};
use splitbrain_layout::Rect;
use splitbrain_layout::font::Font;
use splitbrain_layout::lane_bars::OperationBar;
use splitbrain_page::state::msg::Msg;
use splitbrain_page::ui::context::UiContext;
use yew::functional::Hook;
use yew::prelude::*;

use crate::imported_history::msg::HistoryMsg;
use crate::imported_history::opened::View;
use crate::imported_history::strings as words;

const ID: &str = "history";
/// The margins to the left and right of the lanes, in pixels.
const LEFT: f64 = 56.0;
const RIGHT: f64 = 18.0;
const ZOOM_STEP: f64 = 1.5;
const DRAG_PX: f64 = 4.0;

#[derive(Clone, PartialEq)]
pub struct CloseUpProps {
    pub ui: UiContext,
    pub view: View,
}

pub fn close_up(props: CloseUpProps) -> Html {
    memo_with_hooks("history-lanes".into(), |props, ctx| use_close_up(props).run(ctx), props)
}

#[hook]
fn use_close_up(props: &CloseUpProps) -> Html {
    let CloseUpProps { ui, view } = props;
    let element = use_node_ref();
    let (width, _) = use_size(&ui.surface, &element, (820.0, 300.0));
    let held = use_mut_ref(|| None::<(f64, Range<u64>)>);

    let axis = TimeAxis {
        span: view.span.clone(),
        left: LEFT,
        right: (width - RIGHT).max(LEFT + 1.0),
        has_times: view.judged.has_times(),
    };
    let shown = (view.key, view.level, view.levels.is_some(), view.operation);
    let picture = use_memo((view.judged.clone(), axis.clone(), shown), |(judged, axis, _)| {
        let key = judged.keys.get(view.key);
        key.map(|key| draw(judged, key, view.proof(), view.operation, axis)).unwrap_or_default()
    });

    let zoom = Zoom { ui: ui.clone(), axis: axis.clone(), whole: view.judged.span() };
    let down = {
        let surface = ui.surface.clone();
        let element = element.clone();
        let held = held.clone();
        let span = view.span.clone();
        Callback::from(move |event: PointerEvent| {
            if event.button() == 0 {
                *held.borrow_mut() = Some((surface.local(&element, &event).x, span.clone()));
            }
        })
    };

    let moved = {
        let surface = ui.surface.clone();
        let element = element.clone();
        let held = held.clone();
        let zoom = zoom.clone();
        Callback::from(move |event: PointerEvent| {
            let Some((x, span)) = held.borrow().clone() else { return };
            let by = x - surface.local(&element, &event).x;
            if by.abs() >= DRAG_PX {
                surface.capture(&element, &event);
                zoom.pan(&span, by);
            }
        })
    };

    let up = Callback::from(move |_: PointerEvent| *held.borrow_mut() = None);
    let wheel = on_wheel(&zoom, &element);

    html! {
        <div class="spacetime drawing history-lanes">
            <div
                ref={element} class="scroller" data-scroll="y" tabindex="0" role="group"
                aria-label={ui.t(words::CLOSE_UP)} onpointerdown={down} onpointermove={moved}
                onpointerup={up.clone()} onpointercancel={up} onwheel={wheel}
            >
                { lanes(props, &picture, &axis, width) }
                <p class="hint">{ ui.t(words::LEGEND) }</p>
            </div>
            { zoom.buttons() }
        </div>
    }
}

/// Returns the wheel handler. As on all timelines, the wheel zooms only with Control or Command,
/// and otherwise scrolls the page.
fn on_wheel(zoom: &Zoom, element: &NodeRef) -> Callback<WheelEvent> {
    let zoom = zoom.clone();
    let element = element.clone();
    Callback::from(move |event: WheelEvent| {
        if event.ctrl_key() || event.meta_key() {
            event.prevent_default();
            let factor = (-event.delta_y() * 0.002).clamp(-0.5, 0.5).exp();
            zoom.by(factor, zoom.ui.surface.local(&element, &event).x);
        }
    })
}

fn lanes(props: &CloseUpProps, picture: &CloseUpPicture, axis: &TimeAxis, width: f64) -> Html {
    let CloseUpProps { ui, view } = props;
    let height = picture.height;

    let font = Font::regular(12.0);
    let ticks = axis.ticks().into_iter().filter(|(x, text)| x + 3.0 + font.width(text) <= width);
    let ticks = ticks.map(|(x, text)| {
        html! {
            <>
                <path class="tick" d={format!("M{} {HEAD}V{}", px(x), px(height))} />
                <text class="tick-text" x={px(x + 3.0)} y="15">{ text }</text>
            </>
        }
    });

    let faults = marks(view.judged.faults(), axis).into_iter().map(|fault| {
        let FaultMark { from, to, label } = fault;
        html! {
            <>
                <rect
                    class="fault" x={px(from)} y={px(HEAD - 8.0)} width={px((to - from).max(1.5))}
                    height={px(height - HEAD + 8.0)}
                />
                <text class="fault-text" x={px(from + 4.0)} y={px(HEAD + 2.0)}>
                    { label }
                </text>
            </>
        }
    });

    let others = words::other_clients(picture.lanes_in_one, ui.lang);
    html! {
        <svg width={px(width)} height={px(height)}>
            { for faults }
            { for ticks }
            { for picture.lanes.iter().map(|row| lane(row, axis, &others)) }
            <g class="lane-bars">
                { textures(ID) }
                { for picture.bars.iter().map(|bar| bar_of(ui, view, bar)) }
                { for picture.proof.iter().map(proof_arrow) }
            </g>
        </svg>
    }
}

fn lane(row: &LaneRow, axis: &TimeAxis, others: &str) -> Html {
    let name = if row.name.is_empty() { others } else { &row.name };
    let class = if row.is_large { "lane" } else { "lane thin" };
    let rect = |class: &'static str, rect: &Rect| {
        html! {
            <rect
                {class} x={px(rect.left)} y={px(rect.top)} width={px(rect.width())}
                height={px(rect.height())} rx="2"
            />
        }
    };
    let y = px(row.middle);
    html! {
        <g {class}>
            <path d={format!("M{} {y}H{}", px(axis.left), px(axis.right))} />
            <text x={px(axis.left - 12.0)} y={px(row.middle + 4.0)} text-anchor="end">
                { name }
            </text>
            { for row.elsewhere.iter().map(|one| rect("elsewhere", one)) }
            { for row.crowded.iter().map(|one| rect("elsewhere mine", one)) }
        </g>
    }
}

/// Draws an operation's bar. A click selects or deselects it.
fn bar_of(ui: &UiContext, view: &View, bar: &OperationBar) -> Html {
    let is_picked = view.operation == Some(bar.operation);
    let picked = (!is_picked).then_some(bar.operation);
    let msg = Msg::from(HistoryMsg::OperationPicked { operation: picked });
    html! {
        <g class={classes!("pick", is_picked.then_some("picked"))} onclick={ui.on_click(msg)}>
            { operation(ID, bar) }
        </g>
    }
}

/// Zooms and pans the close-up's time window within the `whole` history.
#[derive(Clone)]
struct Zoom {
    ui: UiContext,
    axis: TimeAxis,
    whole: Range<u64>,
}

impl Zoom {
    fn show(&self, start: f64, length: f64) {
        let whole = (self.whole.end - self.whole.start).max(1) as f64;
        let length = length.clamp(whole.min(10.0), whole);
        let first = self.whole.start as f64;
        let start = start.clamp(first, first + whole - length) as u64;
        let span = start..start + length as u64;
        self.ui.send.emit(Msg::from(HistoryMsg::SpanPicked { span }));
    }

    fn length(&self) -> f64 {
        (self.axis.span.end - self.axis.span.start) as f64
    }

    /// Zooms in by `factor`, keeping the time under pixel `x` in place.
    fn by(&self, factor: f64, x: f64) {
        let length = self.length() / factor;
        let at = self.axis.time_at(x) as f64;
        let share = (x - self.axis.left) / (self.axis.right - self.axis.left);
        self.show(at - share.clamp(0.0, 1.0) * length, length);
    }

    fn pan(&self, from: &Range<u64>, by_px: f64) {
        let length = (from.end - from.start) as f64;
        let by = by_px / (self.axis.right - self.axis.left) * length;
        self.show(from.start as f64 + by, length);
    }

    fn buttons(&self) -> Html {
        let ui = &self.ui;
        let middle = (self.axis.left + self.axis.right) / 2.0;
        let button = |label: StaticText, sign: &'static str, act: fn(&Zoom, f64)| {
            let zoom = self.clone();
            let label = ui.t(label);
            let onclick = Callback::from(move |_: MouseEvent| act(&zoom, middle));
            html! {
                <button type="button" aria-label={label} title={label} {onclick}>{ sign }</button>
            }
        };
        html! {
            <div class="zoom">
                { button(labels::ZOOM_OUT, "−", |zoom, at| zoom.by(1.0 / ZOOM_STEP, at)) }
                { button(labels::ZOOM_IN, "+", |zoom, at| zoom.by(ZOOM_STEP, at)) }
                { button(words::ALL_TIME, "⤢", |zoom, _| {
                    zoom.show(zoom.whole.start as f64, f64::MAX);
                }) }
            </div>
        }
    }
}
