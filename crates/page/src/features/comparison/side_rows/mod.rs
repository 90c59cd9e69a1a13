//! Compared runs as rows on one time axis: client latencies, leaders, consistency guarantees and
//! costs. It is loaded with the protocols that have client histories.

mod captions;

use std::rc::Rc;

use splitbrain_draw::cluster::Pressed;
use splitbrain_draw::memo::memo_with_hooks;
use splitbrain_draw::side_row::{RowLanes, lanes, ticks};
use splitbrain_draw::surface::use_size;
use splitbrain_layout::axes::{Axes, View};
use splitbrain_layout::side_row::least_height;
use splitbrain_layout::{Point, Size};
use splitbrain_presentation::comparison::side_row::SideRow;
use splitbrain_presentation::events::lanes::verdict::JudgedLanes;
use splitbrain_presentation::player::{ClusterInfo, Moment};
use splitbrain_render::rows::{are_distinct, row_name};
use splitbrain_render::words::SideTitle;
use splitbrain_scenario::comparison::SIDES_MAX;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;
use yew::functional::Hook;
use yew::prelude::*;

use crate::features::comparison::sides::title_of;
use crate::features::comparison::strings as words;
use crate::state::comparison::SideMsg;
use crate::state::msg::Msg;
use crate::state::panels::{PanelMsg, TimelineView};
use crate::state::playback::PlaybackMsg;
use crate::state::selection::{Selection, Tool};
use crate::ui::context::{RenderContext, UiContext};
use crate::ui::controls::icon::{Icon, picture};
use crate::ui::strings::sentences;

/// The size of a row's drawing until it is measured.
const SIZE: (f64, f64) = (420.0, 138.0);

/// Whether the sides are shown as rows: always if they are too many for pictures.
pub fn are_shown(contexts: &[RenderContext]) -> bool {
    let Some(RenderContext { model, .. }) = contexts.first() else { return false };
    let are_wanted =
        contexts.len() > SIDES_MAX || model.panels.timeline_view == TimelineView::Comparison;
    let has_row = |context: &RenderContext| context.derived.lanes.row.is_some();
    are_wanted && contexts.len() > 1 && contexts.iter().all(has_row)
}

pub fn rows(contexts: &[RenderContext]) -> Html {
    let Some(RenderContext { ui, model, run, .. }) = contexts.first() else {
        return Html::default();
    };
    let faults = run.edited().faults.iter().map(|timed| timed.at);
    let sides: Vec<Side> = contexts.iter().filter_map(side).collect();
    let manners: Vec<_> = sides.iter().map(|side| side.row.manner).collect();
    let props = RowsProps {
        ui: (*ui).clone(),
        has_manners: are_distinct(&manners),
        sides,
        until: run.until(),
        now: run.playhead.time,
        hides_future: model.story.hides_future(),
        faults: faults.collect(),
        selected: model.selection.current.node(),
        has_tool: ui.editable && model.selection.tool != Tool::Select,
    };
    memo_with_hooks("side-rows".into(), |props, ctx| use_rows(props).run(ctx), props)
}

/// The switch from pictures to rows, for sides that can be shown either way.
pub fn switch(context: &RenderContext) -> Html {
    let RenderContext { ui, model, derived, .. } = *context;
    if model.runs.len() < 2 || !context.has_focus() || derived.lanes.row.is_none() {
        return Html::default();
    }
    let view = TimelineView::Comparison;
    html! {
        <button
            type="button" class="quiet level"
            onclick={ui.on_click(PanelMsg::TimelineViewPicked { view })}
        >
            { ui.t(words::ROWS) }
        </button>
    }
}

#[derive(PartialEq)]
struct RowsProps {
    ui: UiContext,
    has_manners: bool,
    sides: Vec<Side>,
    until: Time,
    now: Time,
    hides_future: bool,
    faults: Vec<Time>,
    selected: Option<NodeId>,
    /// Whether a fault tool is active, so that a click on a lane applies it to that node.
    has_tool: bool,
}

/// What the row of one side is drawn from.
struct Side {
    index: usize,
    title: SideTitle,
    has_focus: bool,
    cluster: Rc<ClusterInfo>,
    judged: Rc<JudgedLanes>,
    row: Rc<SideRow>,
    at: Moment,
    selected_event: Option<u32>,
    on_node: Callback<(NodeId, Pressed)>,
    on_event: Callback<u32>,
}

impl PartialEq for Side {
    fn eq(&self, other: &Side) -> bool {
        Rc::ptr_eq(&self.cluster, &other.cluster)
            && Rc::ptr_eq(&self.judged, &other.judged)
            && Rc::ptr_eq(&self.row, &other.row)
            && (self.index, &self.title, self.has_focus)
                == (other.index, &other.title, other.has_focus)
            && (self.at, self.selected_event) == (other.at, other.selected_event)
    }
}

fn side(context: &RenderContext) -> Option<Side> {
    let RenderContext { ui, model, run, side, derived, callbacks, .. } = *context;
    Some(Side {
        index: side,
        title: title_of(run, model, ui.lang),
        has_focus: context.has_focus(),
        cluster: run.cluster.clone(),
        judged: derived.lanes.judged.clone()?,
        row: derived.lanes.row.clone()?,
        at: run.playhead,
        selected_event: match model.selection.current {
            Selection::Event(event) if context.has_focus() => Some(event),
            _ => None,
        },
        on_node: callbacks.on_node.clone(),
        on_event: callbacks.on_event.clone(),
    })
}

#[hook]
fn use_rows(props: &RowsProps) -> Html {
    let element = use_node_ref();
    let axis = use_node_ref();
    let size = use_size(&props.ui.surface, &element, SIZE);
    let mut names: Vec<&str> = Vec::new();
    for Side { cluster, row, .. } in &props.sides {
        let nodes = row.clients.iter().chain(&row.servers);
        names.extend(nodes.filter_map(|node| Some(cluster.nodes.get(node.index())?.name.as_str())));
    }
    let axes = Axes::new(&names, Size::new(size.0, 0.0), false, View::all(props.until));
    let axes = Axes { size: Size::new(size.0, size.1), ..axes };
    let rows = props.sides.iter().map(|side| {
        let measured = if side.index == 0 { element.clone() } else { NodeRef::default() };
        row(props, side, &axes, measured)
    });
    html! {
        <div class={classes!("side-rows", props.has_tool.then_some("acting"))}>
            { head(props, &axes, axis) }
            <div class="row-list">{ for rows }</div>
        </div>
    }
}

/// Draws the header above the rows: the legend, the time axis with its faults, and the switch to
/// pictures.
fn head(props: &RowsProps, axes: &Axes, axis: NodeRef) -> Html {
    let ui = &props.ui;
    let surface = ui.surface.clone();
    let send = ui.send.clone();
    let there = axis.clone();
    let clicked = axes.clone();
    let onclick = Callback::from(move |event: MouseEvent| {
        let at = Point::new(surface.local(&there, &event).x, 0.0);
        send.emit(Msg::Playback(PlaybackMsg::SoughtTo { time: clicked.time_at(at) }));
    });

    let view = TimelineView::Diagram;
    html! {
        <div class="row-grid row-axis">
            <p class="row-signs">
                <span><i class="serves" />{ ui.t(words::IN_CHARGE) }</span>
                <span><i class="waited" />{ ui.t(words::WAITED) }</span>
            </p>
            <div ref={axis} class="spacetime drawing" {onclick}>
                { ticks(axes, &props.faults) }
            </div>
            <p class="row-what">
                if props.sides.len() > SIDES_MAX {
                    { ui.t(words::WHAT) }
                } else {
                    <button
                        type="button" class="quiet small" title={ui.t(words::PICTURES_WHY)}
                        onclick={ui.on_click(PanelMsg::TimelineViewPicked { view })}
                    >
                        { ui.t(words::PICTURES) }
                    </button>
                }
            </p>
        </div>
    }
}

fn row(props: &RowsProps, side: &Side, axes: &Axes, measured: NodeRef) -> Html {
    let ui = &props.ui;
    let index = side.index;
    let least = least_height(side.row.clients.len(), side.row.servers.len());
    let manner = if props.has_manners { side.row.manner } else { None };
    let (name, more) = row_name(manner, &side.title, ui.lang);

    let alone = ui.send.reform(move |()| Msg::Side(SideMsg::Kept { side: index }));
    let on_enter = alone.clone();
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        if event.key() == "Enter" {
            event.prevent_default();
            on_enter.emit(());
        }
    });

    let send = ui.send.clone();
    let on_remove = Callback::from(move |event: MouseEvent| {
        // Otherwise the click would also focus the row that moves up into this place.
        event.stop_propagation();
        send.emit(Msg::Side(SideMsg::Removed { side: index }));
    });

    let remove = sentences::act_on(ui.t(words::SIDE_REMOVE), &side.title.whole(), ui.lang);
    let class = classes!("row-grid", "side-row", side.has_focus.then_some("focused"));

    html! {
        <section
            key={index} {class}
            aria-label={side.title.whole()}
            onclick={ui.on_click(SideMsg::Picked { side: index })}
            ondblclick={alone.reform(|_: MouseEvent| ())}
        >
            <div class="row-name">
                <h2 class="side-title">
                    <button
                        type="button" class="quiet" aria-pressed={side.has_focus.to_string()}
                        title={ui.t(words::ALONE)} {onkeydown}
                    >
                        { name }
                    </button>
                </h2>
                if ui.editable {
                    <button
                        type="button" class="quiet tiny" aria-label={remove}
                        title={ui.t(words::SIDE_REMOVE)} onclick={on_remove}
                    >
                        { picture(Icon::Close) }
                    </button>
                }
                <p>{ more }</p>
            </div>
            <div
                ref={measured} class="spacetime drawing row-lanes"
                style={format!("min-height:{least}px")}
            >
                { lanes(&row_lanes(props, side), axes) }
            </div>
            { captions::words(ui, side) }
        </section>
    }
}

fn row_lanes<'a>(props: &RowsProps, side: &'a Side) -> RowLanes<'a> {
    let RowsProps { now, until, hides_future, selected, has_tool, .. } = *props;
    let Side { cluster, judged, row, on_node, on_event, .. } = side;
    RowLanes {
        cluster,
        judged,
        row,
        at: side.at,
        now,
        until,
        hides_future,
        selected,
        selected_event: side.selected_event,
        has_tool,
        on_node,
        on_event,
    }
}
