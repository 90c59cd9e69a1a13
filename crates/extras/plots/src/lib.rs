//! The plots of an experiment, and the curves of a script's table. [`mod@layout`] has their
//! geometry. A plot fills the width of its container and picks its own height.
//!
//! For keyboards and screen readers it is a slider over the ranks of the runs, followed by a table
//! of its numbers.

mod curves;
mod file;
pub mod layout;
mod shapes;
mod table;

use std::rc::Rc;

pub use curves::curves;
pub use file::PlotFigure;
use splitbrain_base::lang::{Lang, StaticText};
use splitbrain_draw::memo::memo;
use splitbrain_draw::surface::{SurfaceHandle, use_size};
use splitbrain_draw::svg::{is_press, px};
use splitbrain_experiment::plot::{Mark, PlotData, PlotKind, Step};
use splitbrain_experiment::statistics::Statistic;
use splitbrain_layout::Point;
use yew::prelude::*;

use crate::layout::{PlotSpec, Scene, Target, layout};

/// Part of this code rather than of the page's style sheet, which every visitor downloads.
const STYLES: &str = include_str!("../../../../www/styles/plots.css");
/// The width until the container is measured, in px.
const FIRST_WIDTH: f64 = 640.0;
const WIDTH_MIN: f64 = 200.0;

const HINT: StaticText = StaticText::new(
    "Select a point to see its run. Select it again to open the run.",
    "选中一个点可查看对应的运行，再点一次即可打开。",
);
const KEYS: StaticText = StaticText::new(
    "Left and right arrows change the rank, up and down arrows the setting. Enter opens the run.",
    "左右方向键切换名次，上下方向键切换配置，回车键打开该次运行。",
);

#[derive(Properties, Clone, PartialEq)]
pub struct PlotProps {
    pub surface: SurfaceHandle,
    pub lang: Lang,
    pub data: Rc<PlotData>,
    pub kind: PlotKind,
    /// What the line plot and the heat map show.
    pub statistic: Statistic,
    #[prop_or_default]
    pub selected: Option<Mark>,
    /// A click on a mark, an arrow key, or Enter without a selection.
    #[prop_or_default]
    pub on_select: Callback<Mark>,
    /// Enter, or a click on the selected mark.
    #[prop_or_default]
    pub on_open: Callback<Mark>,
}

#[component]
pub fn Plot(props: &PlotProps) -> Html {
    let PlotProps { lang, kind, statistic, selected, .. } = *props;
    let (container, picture) = (use_node_ref(), use_node_ref());
    let width = use_size(&props.surface, &container, (FIRST_WIDTH, 0.0)).0.max(WIDTH_MIN);

    let inputs = (props.data.clone(), kind, statistic, selected, width, lang);
    let scene = use_memo(inputs, |(data, ..)| {
        layout(&PlotSpec { data, kind, statistic, selected, width, lang })
    });

    let pointer = use_state_eq(|| None::<Point>);
    let hovered = pointer.and_then(|point| scene.target_at(point)).copied();

    let locate = {
        let (surface, picture) = (props.surface.clone(), picture.clone());
        move |event: &MouseEvent| {
            let local = surface.local(&picture, event);
            Point::new(local.x, local.y)
        }
    };
    let onclick = clicks(props, scene.clone(), locate.clone());
    let (moved, left, typed) = (pointer.setter(), pointer.setter(), pointer.setter());
    let onpointermove = move |event: PointerEvent| {
        moved.set((event.pointer_type() == "mouse").then(|| locate(&event)));
    };
    let onkeydown = keys(props).reform(move |event| {
        typed.set(None);
        event
    });

    let describe = |mark: Mark| props.data.describe(mark, lang);
    let description = selected.and_then(describe);
    let readout = hovered.and_then(|target| describe(target.mark)).or(description.clone());
    let rank = selected.and_then(|mark| props.data.find(mark)).map_or(0, |(index, _)| index + 1);
    let runs = props.data.samples.iter().map(|sample| sample.len()).max().unwrap_or(0);

    html! {
        <div class={classes!("plot", kind.key())} ref={container}>
            <style>{ STYLES }</style>
            <div
                class="plot-area" role="slider" tabindex="0" {onkeydown}
                aria-label={scene.title.clone()} aria-description={KEYS.get(lang)}
                aria-valuemin="0" aria-valuemax={runs.to_string()} aria-valuenow={rank.to_string()}
                aria-valuetext={description.unwrap_or_else(|| KEYS.get(lang).to_string())}
            >
                <svg
                    ref={picture} class={classes!(hovered.is_some().then_some("pointing"))}
                    width={px(scene.size.width)} height={px(scene.size.height)} aria-hidden="true"
                    {onclick} {onpointermove} onpointerleave={move |_| left.set(None)}
                >
                    { memo(|scene: &Rc<Scene>| shapes::scene(scene), scene.clone()) }
                    { for hovered.map(|Target { cursor, .. }| shapes::cursor(cursor, "hovered")) }
                </svg>
            </div>
            <p class="readout" aria-hidden="true">
                { readout.as_deref().unwrap_or(HINT.get(lang)) }
            </p>
            { memo(table::table, (props.data.clone(), kind, statistic, lang)) }
        </div>
    }
}

fn clicks(
    props: &PlotProps,
    scene: Rc<Scene>,
    locate: impl Fn(&MouseEvent) -> Point + 'static,
) -> Callback<MouseEvent> {
    let PlotProps { selected, on_select, on_open, .. } = props.clone();
    Callback::from(move |event: MouseEvent| {
        let point = locate(&event);
        // Runs can be less than a pixel apart, so the whole ring around the selected one counts.
        let is_on_cursor = scene.cursor.is_some_and(|cursor| cursor.contains(point));
        let mark = scene.target_at(point).map(|target| target.mark);
        match selected.filter(|selected| is_on_cursor || mark == Some(*selected)) {
            Some(selected) => on_open.emit(selected),
            None => mark.into_iter().for_each(|mark| on_select.emit(mark)),
        }
    })
}

fn keys(props: &PlotProps) -> Callback<KeyboardEvent> {
    let PlotProps { data, statistic, selected, on_select, on_open, .. } = props.clone();
    Callback::from(move |event: KeyboardEvent| {
        if event.alt_key() || event.ctrl_key() || event.meta_key() {
            return;
        }
        let selected = selected.filter(|mark| data.find(*mark).is_some());
        let step = Step::of_key(&event.key(), event.shift_key());
        if step.is_some() {
            event.prevent_default();
            event.stop_propagation();
        } else if !is_press(&event) {
            return;
        }
        let next = match (selected, step) {
            (Some(mark), None) => return on_open.emit(mark),
            (Some(mark), Some(step)) => data.step(mark, step),
            (None, _) => data.mark(0, statistic),
        };
        next.into_iter().for_each(|mark| on_select.emit(mark));
    })
}
