//! The slider of the transport: the playhead, and marks for notes, faults and violations.

use std::cell::RefCell;
use std::rc::Rc;

use splitbrain_base::lang::Lang;
use splitbrain_presentation::notes::schedule::TimeScale;
use splitbrain_presentation::player::Unit;
use splitbrain_sim::time::Time;
use yew::functional::Hook;
use yew::prelude::*;

use crate::glide::{self, Glide, Gliding};
use crate::labels;
use crate::memo::{memo, memo_with_hooks};
use crate::spacetime::aim::Target;
use crate::surface::{Local, SurfaceHandle};
use crate::svg::screen;
use crate::symbols::CROSS;

const SKIP: &str = "M-1 5 3-5M3 5 7-5";
const CRACK: &str = "M2-10-2-3 2 2-2 10";
/// The distance in px within which a click is on a fault's mark, and is no drag.
const ON_MARK: f64 = 8.0;

#[derive(Properties, Clone, PartialEq)]
pub struct ScrubberProps {
    pub surface: SurfaceHandle,
    pub lang: Lang,
    pub until: Time,
    pub time: Time,
    /// Set while the compositor moves the handle.
    #[prop_or_default]
    pub glide: Option<Gliding<DrawHandle>>,
    #[prop_or_default]
    pub unit: Unit,
    /// Stretches without events are drawn short.
    #[prop_or_default]
    pub scale: TimeScale,
    /// The end of the simulated part of the run.
    pub simulated: Time,
    /// The run has no end, so its future is dotted.
    #[prop_or_default]
    pub endless: bool,
    #[prop_or_default]
    pub faults: Rc<Vec<Time>>,
    #[prop_or_default]
    pub notes: Rc<Vec<Time>>,
    #[prop_or_default]
    pub violations: Rc<Vec<Time>>,
    /// Content drawn under the track.
    #[prop_or_default]
    pub strip: Html,
    #[prop_or_default]
    pub on_seek: Callback<Time>,
    /// Called when the mark of faults is clicked, with the place on the screen.
    #[prop_or_default]
    pub on_faults: Option<Callback<(Target, (f64, f64))>>,
}

pub fn scrubber(props: ScrubberProps) -> Html {
    memo_with_hooks("scrubber".into(), |props, ctx| use_scrubber(props).run(ctx), props)
}

#[hook]
fn use_scrubber(props: &ScrubberProps) -> Html {
    let element = use_node_ref();
    let held = use_state(|| false);

    // An endless run grows as the handle nears its end, and the folds of a long run follow the
    // playhead. Neither must move the track under a drag.
    let kept = use_mut_ref(|| (props.until, TimeScale::default()));
    if !*held {
        kept.replace((props.until, props.scale.clone()));
    }
    let (until, scale) = kept.borrow().clone();
    let props = &ScrubberProps { scale, ..props.clone() };

    let seek = {
        let (surface, element) = (props.surface.clone(), element.clone());
        let (on_seek, scale) = (props.on_seek.clone(), props.scale.clone());
        let length = scale.shown(until);
        move |event: &PointerEvent| {
            let local = surface.local(&element, event);
            let share = (local.x / local.width.max(1.0)).clamp(0.0, 1.0);
            on_seek.emit(scale.time(Time((share * length.us() as f64).round() as u64)));
        }
    };

    let pressed = use_mut_ref(|| None);
    let down = {
        let (surface, element) = (props.surface.clone(), element.clone());
        let (pressed, props) = (pressed.clone(), props.clone());
        let (held, seek) = (held.clone(), seek.clone());
        move |event: PointerEvent| {
            if event.button() == 0 {
                surface.capture(&element, &event);
                let faults = faults_at(&props, until, surface.local(&element, &event));
                pressed.replace(faults.map(|faults| (faults, screen(&event))));
                held.set(true);
                seek(&event);
            }
        }
    };
    let moved = (*held).then(|| Callback::from(move |event: PointerEvent| seek(&event)));
    let end = {
        let held = held.clone();
        move |_: PointerEvent| held.set(false)
    };

    let place = |time: Time| percent(props.scale.shown(time), props.scale.shown(until));
    let (now, known) = (place(props.time), place(props.simulated));
    let gliding = props.glide.as_ref().map(|it| (it.draw)(&it.glide, props, until));

    html! {
        <div
            ref={element} class={classes!("scrubber", (*held).then_some("held"))} role="slider"
            tabindex="0" aria-label={labels::POSITION.get(props.lang)} aria-valuemin="0"
            aria-valuemax={milliseconds(props.until)} aria-valuenow={milliseconds(props.time)}
            aria-valuetext={labels::position(props.time, props.until, props.unit, props.lang)}
            onpointerdown={down} onpointermove={moved} onpointerup={end.clone()}
            onpointercancel={end} onkeydown={keys(props)} onclick={click(props, pressed)}
        >
            <svg width="100%" height="26" aria-hidden="true">
                if props.endless {
                    <line class="unending" x1="100%" x2={now.clone()} y1="13" y2="13" />
                } else {
                    <rect class="track" x="0" y="11" width="100%" height="4" rx="2" />
                    <rect class="known" x="0" y="11" width={known} height="4" rx="2" />
                }
                <rect class="done" x="0" y="11" width={now.clone()} height="4" rx="2" />
                { memo(ticks, TicksProps::new(props, until)) }
                { props.strip.clone() }
                if gliding.is_none() {
                    <circle class="handle" cx={now} cy="13" r="7.5" />
                }
            </svg>
            { gliding.unwrap_or_default() }
        </div>
    }
}

/// The faults whose marks are at a point of a track that ends at `until`.
fn faults_at(props: &ScrubberProps, until: Time, point: Local) -> Option<Target> {
    let px_per_us = point.width / props.scale.shown(until).us().max(1) as f64;
    let distance = |time: Time| (props.scale.shown(time).us() as f64 * px_per_us - point.x).abs();
    let mut near = props.faults.iter().filter(|time| distance(**time) <= ON_MARK);
    let first = *near.next()?;
    Some(Target::Faults(first, near.next_back().copied().unwrap_or(first)))
}

/// The faults on which the pointer went down, and where on the screen that was.
type Pressed = Rc<RefCell<Option<(Target, (f64, f64))>>>;

/// Opens the faults that were pressed, unless the press has become a drag.
fn click(props: &ScrubberProps, pressed: Pressed) -> Option<Callback<MouseEvent>> {
    let on_faults = props.on_faults.clone()?;
    Some(Callback::from(move |event: MouseEvent| {
        if let Some((faults, at)) = pressed.take()
            && (screen(&event).0 - at.0).abs() <= ON_MARK
        {
            on_faults.emit((faults, at));
        }
    }))
}

pub type DrawHandle = fn(&Glide, &ScrubberProps, Time) -> Html;

/// The handle on a track that ends at `until`, and the part of the track that it is about to pass.
pub fn gliding_handle(glide: &Glide, props: &ScrubberProps, until: Time) -> Html {
    let [start, end] = [props.time, until].map(|time| props.scale.shown(time));
    let (mut done, mut handle) = (Vec::new(), Vec::new());
    for time in glide.times(props.time) {
        let at = props.scale.shown(time).min(end);
        let passed = percent(Time(at.since(start)), end);
        done.push(format!("translateX({}) scale({passed},1)", percent(start, end)));
        handle.push(format!("translateX({})", percent(at, end)));
    }
    let disc = html! { <svg aria-hidden="true"><circle class="handle" r="7.5" /></svg> };
    glide::layer(vec![
        glide.moved("done".into(), classes!("done"), done, Html::default()),
        glide.moved("handle".into(), Classes::new(), handle, disc),
    ])
}

#[derive(PartialEq)]
struct TicksProps {
    until: Time,
    scale: TimeScale,
    /// The number of notes up to the playhead.
    passed: usize,
    faults: Rc<Vec<Time>>,
    notes: Rc<Vec<Time>>,
    violations: Rc<Vec<Time>>,
}

impl TicksProps {
    fn new(props: &ScrubberProps, until: Time) -> TicksProps {
        TicksProps {
            until,
            scale: props.scale.clone(),
            passed: props.notes.iter().filter(|note| **note <= props.time).count(),
            faults: props.faults.clone(),
            notes: props.notes.clone(),
            violations: props.violations.clone(),
        }
    }
}

/// The marks on the track; they change only when the playhead passes a note.
fn ticks(props: &TicksProps) -> Html {
    let place = |time: Time| percent(props.scale.shown(time), props.scale.shown(props.until));
    let mark = |time: Time, class: &'static str, d: &'static str| {
        html! {
            if time <= props.until {
                <svg {class} x={place(time)} y="13" overflow="visible"><path {d} /></svg>
            }
        }
    };
    // A violation has its own mark. A note's path has no length: its round ends make a dot.
    let notes = props.notes.iter().enumerate().filter(|(_, time)| !props.violations.contains(time));
    let notes = notes.map(|(index, time)| {
        mark(*time, if index < props.passed { "stop passed" } else { "stop" }, "M0 0h0")
    });
    html! {
        <>
            { for props.scale.skips.iter().map(|skip| mark(skip.from, "skip", SKIP)) }
            { for notes }
            { for props.faults.iter().map(|time| mark(*time, "crack-mark", CRACK)) }
            { for props.violations.iter().map(|time| mark(*time, "violation", CROSS)) }
        </>
    }
}

/// Arrow keys move the playhead by a hundredth of the run, Page keys by a tenth.
fn keys(props: &ScrubberProps) -> Callback<KeyboardEvent> {
    let (on_seek, time, until) = (props.on_seek.clone(), props.time.us(), props.until.us());
    Callback::from(move |event: KeyboardEvent| {
        let step = (until / 100).max(1) * if event.shift_key() { 10 } else { 1 };
        let target = match event.key().as_str() {
            "ArrowRight" | "ArrowUp" => time + step,
            "ArrowLeft" | "ArrowDown" => time.saturating_sub(step),
            "PageUp" => time + until / 10,
            "PageDown" => time.saturating_sub(until / 10),
            "Home" => 0,
            "End" => until,
            _ => return,
        };
        event.prevent_default();
        event.stop_propagation();
        on_seek.emit(Time(target.min(until)));
    })
}

pub fn percent(time: Time, until: Time) -> AttrValue {
    let share = time.us() as f64 / until.us().max(1) as f64;
    let thousandths = (share.clamp(0.0, 1.0) * 100_000.0).round() as u64;
    AttrValue::from(format!("{}.{:03}%", thousandths / 1_000, thousandths % 1_000))
}

fn milliseconds(time: Time) -> AttrValue {
    AttrValue::from(time.to_string())
}
