//! The phone's picture of a replicated log: groups stacked, each server beside its last entries.

use std::rc::Rc;

use splitbrain_draw::cluster::Pressed;
use splitbrain_draw::glide::Glide;
use splitbrain_draw::memo::{memo, memo_with_hooks};
use splitbrain_draw::surface::use_size;
use splitbrain_draw::svg::{is_press, px, screen};
use splitbrain_layout::Size;
use splitbrain_layout::cluster::CaptionStyle;
use splitbrain_layout::log_rows::{INDEXES, LOG_LEFT, LogRows};
use splitbrain_layout::stage::node_text::{NodeText, node_texts};
use splitbrain_presentation::cluster_view::ClusterView;
use splitbrain_presentation::groups::Group;
use splitbrain_presentation::logs::ServerLog;
use splitbrain_presentation::logs::explanation::{CellId, explain};
use splitbrain_presentation::player::{Picture, Status};
use splitbrain_presentation::roles::RoleStyle;
use splitbrain_sim::fault::Fault;
use splitbrain_sim::protocol::NodeId;
use yew::functional::Hook;
use yew::prelude::*;

use crate::features::logs::cells::{LogsProps, Picking};
use crate::features::logs::{row_areas, row_messages, strings as words};
use crate::state::selection::{Selection, Tool};
use crate::ui::context::RenderContext;

/// The number of indexes that a row shows.
const COLUMNS: u32 = 4;

#[derive(Clone, PartialEq)]
pub struct RowsProps {
    pub logs: LogsProps,
    pub picture: Rc<Picture>,
    pub view: Rc<ClusterView>,
    /// The nodes that the note names.
    pub named: Rc<Vec<NodeId>>,
    pub selection: Selection,
    pub is_cutting: bool,
    /// Reduced motion: whole arrows instead of moving messages.
    pub is_still: bool,
    /// Set while the compositor moves the messages.
    pub glide: Option<Rc<Glide>>,
    pub on_node: Callback<(NodeId, Pressed)>,
    pub on_message: Callback<(u32, Pressed)>,
    pub on_cut: Callback<Vec<Fault>>,
    pub on_ground: Callback<()>,
}

pub fn rows(context: &RenderContext, picture: &Rc<Picture>) -> Html {
    let RenderContext { ui, model, run, callbacks, .. } = *context;
    let Some(logs) = LogsProps::of(context) else { return Html::default() };
    let view =
        ClusterView::new(&**run.player.borrow(), picture, model.story.revealed(run.playhead));
    let props = RowsProps {
        logs,
        picture: picture.clone(),
        view: Rc::new(view),
        named: model.story.named.clone(),
        selection: model.selection.current,
        is_cutting: model.selection.tool == Tool::Cut && (ui.editable || model.has_test()),
        is_still: model.reduced_motion(),
        glide: context.glide(),
        on_node: callbacks.on_node.clone(),
        on_message: callbacks.on_message.clone(),
        on_cut: callbacks.on_cut.clone(),
        on_ground: callbacks.on_ground.clone(),
    };
    memo_with_hooks("log-rows".into(), |props, ctx| use_rows(props).run(ctx), props)
}

#[hook]
fn use_rows(props: &RowsProps) -> Html {
    let logs = &props.logs;
    let element = use_node_ref();
    let picked = use_state(|| None);
    let (width, height) = use_size(&logs.ui.surface, &element, (360.0, 346.0));
    let table = &logs.scene.table;
    let groups = &logs.scene.groups;
    let is_server = |node| table.server(node).is_some();
    let layout = Rc::new(LogRows::new(Size::new(width, height), groups, &is_server));
    let explanation = explain(table, &logs.cluster, table.window(COLUMNS, 0), *picked);
    let explained = explanation.as_ref().and_then(|explanation| explanation.cell);
    let nodes = node_texts(&logs.cluster, &props.picture, &props.view, logs.ui.lang);
    let rot = logs.rot_button(*picked);
    let troubles = nodes.iter().map(trouble).collect();
    let texts =
        TextsProps { logs: logs.clone(), layout: layout.clone(), troubles, picked, explained };
    let width = px(width);
    let height = px(layout.size.height);
    let ids = groups.iter().flat_map(|group| &group.nodes);
    let class = classes!("log-rows", props.is_cutting.then_some("cutting"));
    let (messages, gliding) = row_messages::messages(props, &layout);
    html! {
        <div {class}>
            <div class="scroller" ref={element}>
                <svg
                    width={width.clone()} height={height.clone()} aria-hidden="true"
                    onclick={props.on_ground.reform(|_| ())}
                >
                    { row_areas::areas(&layout, groups, &props.picture.cuts, &table.byzantine) }
                </svg>
                { memo(rows_and_labels, texts) }
                { for nodes.iter().map(|text| request(&layout, text)) }
                <svg class="above" {width} height={height.clone()}>
                    { messages }
                    <g>{ for ids.map(|id| node(props, &layout, &nodes[id.index()])) }</g>
                    if props.is_cutting {
                        { row_areas::cut_lines(props, &layout) }
                    }
                </svg>
                <div class="marks" style={format!("height:{height}px")}>{ gliding }</div>
            </div>
            { logs.why(explanation.as_ref(), true, rot) }
        </div>
    }
}

#[derive(PartialEq)]
struct TextsProps {
    logs: LogsProps,
    layout: Rc<LogRows>,
    /// The trouble caption of each node, by node index; see [`trouble`].
    troubles: Vec<Option<String>>,
    picked: UseStateHandle<Option<CellId>>,
    explained: Option<CellId>,
}

/// Draws the log rows and group labels. They are memoised, because they don't change while messages
/// move.
fn rows_and_labels(props: &TextsProps) -> Html {
    let TextsProps { logs, layout, .. } = props;
    let ui = &logs.ui;
    let table = &logs.scene.table;
    let groups = logs.scene.groups.iter().zip(&layout.areas).map(|(group, area)| {
        let servers = group.nodes.iter().filter_map(|node| table.server(*node));
        html! {
            <>
                { area.label_y.map(|y| group_label(logs, group, y)) }
                { for servers.map(|server| row(props, server)) }
            </>
        }
    });
    let servers = layout.places.iter().filter(|place| place.exit_y.is_none());
    let first = servers.map(|place| place.at.y).fold(f64::MAX, f64::min);
    let top = first + (layout.row_height / 2.0).min(28.0);
    let indexes = table.window(COLUMNS, 0).zip(0..).map(|(index, nth)| {
        html! { <span>{ (nth == 0).then(|| ui.t(words::INDEX_BEFORE)) }{ index }</span> }
    });
    html! {
        <div role="group" aria-label={ui.t(words::LOGS)}>
            { for groups }
            <p class="indexes" aria-hidden="true" style={placed(top, INDEXES)}>{ for indexes }</p>
        </div>
    }
}

fn placed(top: f64, height: f64) -> String {
    format!("left:{}px;top:{}px;height:{}px", px(LOG_LEFT), px(top), px(height))
}

/// A dot for each voter, filled for those in the group, and the same in words.
fn group_label(logs: &LogsProps, group: &Group, y: f64) -> Html {
    let class = classes!("group-label", row_areas::verdict(group));
    let dots =
        (0..group.voters).map(|nth| html! { <i class={(nth < group.running).then_some("on")} /> });
    html! {
        <p {class} style={format!("top:{}px", px(y))}>
            if group.voters <= 5 {
                { for dots }
            }
            <b>{ group.label(logs.ui.lang) }</b>
        </p>
    }
}

fn row(props: &TextsProps, server: &ServerLog) -> Html {
    let TextsProps { logs, layout, troubles, picked, explained } = props;
    let table = &logs.scene.table;
    let node = server.node;
    let picking = Picking { picked, explained: *explained };
    let (role, status) = logs.scene.nodes[node.index()];
    let (name, more) = logs.role(node);
    let more = logs.byzantine(node).or(troubles[node.index()].clone()).or(more);
    let tone = match (status, role.style) {
        _ if table.byzantine.contains(node) => Some("wrong"),
        (Status::Crashed | Status::Paused, _) => Some("wrong"),
        (_, RoleStyle::Leader | RoleStyle::Candidate) => Some("termed"),
        _ => None,
    };
    let height = layout.row_height.min(54.0);
    let style = placed(layout.place(node).at.y - height / 2.0, height);
    let is_wrong = table.is_wrong(server);
    html! {
        <div
            key={node.0} class={classes!("log-row", role.colour_class())} {style} role="group"
            aria-label={logs.name(node).to_string()}
        >
            <p>
                <span><b class={tone}>{ name }</b>{ more.map(|more| format!(" · {more}")) }</span>
                if let Some(index) = server.commit_index {
                    <span class={is_wrong.then_some("wrong")}>
                        { logs.ui.t(words::COMMIT) }{ " " }{ index }{ is_wrong.then_some(" ✗") }
                    </span>
                }
            </p>
            { for table.window(COLUMNS, 0).map(|index| logs.cell(server, index, &picking)) }
        </div>
    }
}

/// Draws a client's label: its name and the state of its request. Empty for a server.
fn request(layout: &LogRows, text: &NodeText) -> Html {
    let place = layout.place(text.id);
    if place.exit_y.is_none() {
        return Html::default();
    }
    let style = format!("left:{}px;top:{}px", px(place.at.x + 23.0), px(place.at.y));
    html! {
        <p class="request" {style} aria-hidden="true">
            <b>{ &text.title }</b><span>{ text.lines.first().map(|(line, _)| line) }</span>
        </p>
    }
}

/// Returns the caption of a node that is slow or has a skewed clock.
fn trouble(text: &NodeText) -> Option<String> {
    let line = text.lines.iter().find(|(_, style)| *style == CaptionStyle::Trouble);
    line.filter(|_| text.slow || text.clock_off).map(|(line, _)| line.clone())
}

/// A node's avatar as a button, inside the ring of its timer.
fn node(props: &RowsProps, layout: &LogRows, text: &NodeText) -> Html {
    let NodeText { id, role, .. } = *text;
    let place = layout.place(id);
    let look = &props.picture.nodes[id.index()];
    let is_client = place.exit_y.is_some();
    let radius = if is_client { 17.0 } else { layout.radius };
    let circle = |class: &'static str, radius: f64| {
        html! { <circle {class} cx={px(place.at.x)} cy={px(place.at.y)} r={px(radius)} /> }
    };
    let times_out = !is_client && !role.style.has_crown() && look.status != Status::Crashed;
    let timer = look.timer.filter(|_| times_out).map(|left| {
        let x = px(place.at.x);
        let y = px(place.at.y - radius - 3.0);
        let r = px(radius + 3.0);
        html! {
            <path
                class="timer" d={format!("M{x} {y}a{r} {r} 0 1 1-.01 0")} pathLength="100"
                stroke-dasharray={format!("{} 100", px(f64::from(left) * 100.0))}
            />
        }
    });
    let is_selected = props.selection == Selection::Node(id);
    let on_key = props.on_node.clone();
    html! {
        <g
            key={id.0} class={classes!("node", role.colour_class())} role="button" tabindex="0"
            aria-label={text.description.clone()} aria-pressed={is_selected.to_string()}
            onclick={props.on_node.reform(move |event: MouseEvent| (id, Some(screen(&event))))}
            onkeydown={move |event: KeyboardEvent| {
                if is_press(&event) {
                    on_key.emit((id, None));
                }
            }}
        >
            { circle("hit", (radius + 4.0).max(22.0)) }
            { props.named.contains(&id).then(|| circle("halo", radius + 6.0)) }
            { timer }
            { props.logs.avatar(id, place.at, radius) }
            { circle("focus", radius + 6.0) }
        </g>
    }
}
