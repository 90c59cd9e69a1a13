//! The grid with its controls and its legend, and the curve below it.

use std::rc::Rc;

use splitbrain_draw::grid::curve::{self, CurveProps, Plot};
use splitbrain_draw::grid::{self, Aim, GridProps, labels};
use splitbrain_draw::memo::memo;
use splitbrain_draw::svg::hue_class;
use splitbrain_presentation::cluster::grid::GridView;
use splitbrain_presentation::cluster::grid::rumor::Direction;
use splitbrain_presentation::player::{ClusterInfo, Picture, Status};
use splitbrain_presentation::text::writer_names::with_names;
use splitbrain_sim::protocol::NodeId;
use yew::prelude::*;

use crate::features::grid::strings as words;
use crate::state::grid::GridMsg;
use crate::state::options::Layer;
use crate::state::selection::{Selection, SelectionMsg, Tool};
use crate::ui::context::{RenderContext, UiContext};
use crate::ui::controls::choices::{Choice, segmented};

pub fn drawing(context: &RenderContext, picture: &Rc<Picture>, paint: grid::Paint) -> Html {
    let RenderContext { ui, model, run, derived, callbacks, .. } = *context;
    let exists = |node: &NodeId| node.index() < picture.nodes.len();
    let selected = model.grid_choice(run).node;
    let pointed = model.grid.pointed.filter(exists);

    let network = derived.grid.network.clone();
    let spread = derived.grid.spread.clone();
    let player = run.player.borrow();
    let view = GridView::new(&**player, run.playhead, (picture.clone(), network), spread, pointed);

    let aim = match model.selection.tool {
        _ if !ui.editable => Aim::Either,
        Tool::Select | Tool::Leave | Tool::Weight | Tool::Twin => Aim::Either,
        Tool::Drop | Tool::Delay | Tool::Duplicate | Tool::Corrupt => Aim::Messages,
        Tool::Crash | Tool::Restart | Tool::Pause | Tool::Cut => Aim::Areas,
        Tool::Clock | Tool::Slow | Tool::LoseDisk => Aim::Areas,
    };
    let status_text = match pointed.or(focus(context)) {
        _ if aim == Aim::Areas && pointed.is_none() => ui.t(words::AREA_HINT).into(),
        Some(node) if pointed.is_some() || view.hearing.is_some() || view.spread.is_none() => {
            with_names(&labels::cell(&run.cluster, &view, node, ui.lang), &**player)
        }
        _ => ui.t(words::POINT_HINT).into(),
    };
    let legend = legend(context, &view);

    let props = GridProps {
        surface: ui.surface.clone(),
        lang: ui.lang,
        theme: model.settings.shown_theme(),
        cluster: run.cluster.clone(),
        view,
        selected,
        selected_message: match model.selection.current {
            Selection::Message(message) if context.has_focus() => Some(message),
            _ => None,
        },
        pointed,
        named: model.telling.lit.nodes.iter().copied().filter(exists).collect(),
        aim,
        still: model.reduced_motion(),
        on_node: callbacks.on_node.clone(),
        on_message: callbacks.on_message.clone(),
        on_pointed: ui.send.reform(|node| GridMsg::Pointed { node }.into()),
        on_area: ui.send.reform(|nodes| GridMsg::AreaMarked { nodes }.into()),
        on_ground: callbacks.on_ground.clone(),
    };

    let live = if model.playback.is_playing() { "off" } else { "polite" };
    html! {
        <>
            <div class="canvas">{ grid::grid(props, paint) }</div>
            { legend }
            <p class="grid-told" role="status" aria-live={live}>{ status_text }</p>
        </>
    }
}

/// Returns the node whose beliefs, or the beliefs about which, are shown. Without beliefs it is the
/// selected node.
fn focus(context: &RenderContext) -> Option<NodeId> {
    let shown = context.derived.grid.spread.as_ref().map(|spread| spread.focus.node);
    shown.or(context.model.grid_choice(context.run).node)
}

fn legend(context: &RenderContext, view: &GridView) -> Html {
    let RenderContext { ui, run, .. } = *context;
    let entry = |class: &'static str, count: usize, name: &str| {
        html! { <li><i {class} />{ format!("{count} {name}") }</li> }
    };

    let beliefs = labels::HEALTHS.into_iter().map(|health| {
        let name = labels::health(health);
        entry(name.en, view.count(health), ui.t(name))
    });

    let crashed = view.picture.nodes.iter().filter(|node| node.status == Status::Crashed).count();
    let groups = labels::groups(view, ui.lang);

    // Omit the key to message kinds when beliefs are shown, because the few messages then have
    // labels, and when messages take the color of their term.
    let is_explained = view.spread.is_none() && !run.cluster.has_terms();
    let kinds = run.cluster.message_kinds.iter().map(|kind| {
        html! { <li><i class={classes!("kind", hue_class(kind.hue))} />{ kind.name }</li> }
    });

    html! {
        <ul class="grid-legend">
            if let Some(spread) = &view.spread {
                <li class="question">{ labels::question(&run.cluster, spread.focus, ui.lang) }</li>
                { for beliefs }
            }
            { entry("crashed", crashed, ui.t(labels::CRASHED)) }
            if !groups.is_empty() {
                <li class="groups">{ groups }</li>
            }
            if is_explained {
                { for kinds }
            }
        </ul>
    }
}

pub fn bar(context: &RenderContext) -> Html {
    let RenderContext { ui, model, run, derived, .. } = *context;
    if model.layer() != Layer::Full {
        return Html::default();
    }

    let options = &model.grid;
    let node = focus(context);

    let directions = [(words::ABOUT, Direction::About), (words::BY, Direction::By)];
    let directions = directions.map(|(label, direction)| {
        Choice::new(label, direction == options.direction, GridMsg::DirectionPicked { direction })
    });
    let layouts = [(words::GRID, false), (words::GRAPH, true)].map(|(label, shown)| {
        Choice::new(label, shown == options.shows_graph, GridMsg::GraphShown { shown })
    });

    let is_pinned = node.is_some_and(|node| options.pinned.contains(&node));

    html! {
        <div class="grid-bar">
            { memo(picker, PickerProps { ui: ui.clone(), cluster: run.cluster.clone(), node }) }
            if derived.grid.spread.is_some() {
                { segmented(ui, words::DIRECTION, directions.into()) }
            }
            <button
                type="button" class="small" disabled={node.is_none()}
                aria-pressed={is_pinned.to_string()}
                onclick={node.map(|node| ui.on_click(GridMsg::PinToggled { node }))}
            >
                { ui.t(words::PIN) }
            </button>
            if !options.pinned.is_empty() {
                <button
                    type="button" class="quiet small" onclick={ui.on_click(GridMsg::AllUnpinned)}
                >
                    { ui.t(words::UNPIN_ALL) }
                </button>
            }
            { segmented(ui, words::LAYOUT, layouts.into()) }
        </div>
    }
}

struct PickerProps {
    ui: UiContext,
    cluster: Rc<ClusterInfo>,
    node: Option<NodeId>,
}

impl PartialEq for PickerProps {
    fn eq(&self, other: &PickerProps) -> bool {
        Rc::ptr_eq(&self.cluster, &other.cluster)
            && (&self.ui, self.node) == (&other.ui, other.node)
    }
}

/// Draws a drop-down list of all nodes, for picking one by name or on a touch screen, where cells
/// are too small.
fn picker(PickerProps { ui, cluster, node }: &PickerProps) -> Html {
    let onchange = ui.on_value(|entered| {
        let picked =
            entered.parse().map(|index| SelectionMsg::NodeSelected { node: NodeId(index) });
        Some(picked.unwrap_or(SelectionMsg::Deselected).into())
    });
    // `selected` has no effect on an option that was once picked, so the key replaces that option.
    let option = |id: Option<NodeId>, name: &str| {
        let value = id.map(|id| id.0.to_string()).unwrap_or_default();
        let selected = id == *node;
        let key = format!("{value} {selected}");
        html! { <option {key} {value} {selected}>{ name }</option> }
    };
    let nodes = cluster.nodes.iter().map(|one| option(Some(one.id), &one.name));
    html! {
        <select aria-label={ui.t(words::NODE)} {onchange}>
            { for [option(None, "–")].into_iter().chain(nodes) }
        </select>
    }
}

/// Draws the dissemination curve: how many nodes have learned the news, over time.
pub fn curve(context: &RenderContext) -> Html {
    let RenderContext { ui, model, run, derived, callbacks, .. } = *context;
    let Some(spread) = derived.grid.spread.clone() else { return Html::default() };
    let cluster = run.cluster.clone();
    let until = model.end_of(run);
    let simulated = if run.finished { until } else { run.player.borrow().progress().simulated };
    curve::curve(CurveProps {
        surface: ui.surface.clone(),
        plot: Plot { lang: ui.lang, cluster, spread, from: Default::default(), until, simulated },
        playhead: run.playhead,
        hides_future: model.hides_future(),
        on_seek: callbacks.on_seek.clone(),
    })
}
