//! The controls of the ring: the palette, whose view is drawn, and the switch between ring and
//! cluster.

use std::rc::Rc;

use splitbrain_base::lang::StaticText;
use splitbrain_draw::ring_labels::name;
use splitbrain_draw::svg::hue_class;
use splitbrain_presentation::player::{ClusterInfo, Picture, Status};
use splitbrain_presentation::ring_data::{OWNER_HUES, RingPicture, dress};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::request_text::RequestText;
use yew::prelude::*;

use crate::features::ring::strings as words;
use crate::features::selection::toolbar::{FAULTS, button, heal_all};
use crate::state::model::Dialog;
use crate::state::msg::Msg;
use crate::state::ring::{RingAct, RingMsg};
use crate::state::selection::{SelectionMsg, Tool};
use crate::ui::context::UiContext;
use crate::ui::controls::icon::Icon;
use crate::ui::strings;

const MEMBER_TOOLS: [(Tool, StaticText); 2] =
    [(Tool::Leave, words::LEAVE), (Tool::Weight, words::WEIGHT_TOOL)];

pub fn palette(ui: &UiContext, outside: &[NodeId], picture: &RingPicture, tool: Tool) -> Html {
    let member_tools = MEMBER_TOOLS.map(|(each, label)| {
        let on = each == tool;
        html! {
            <button
                type="button" class={classes!(on.then_some("on"))} aria-pressed={on.to_string()}
                onclick={ui.on_click(SelectionMsg::ToolPicked { tool: each })}
            >
                { ui.t(label) }
            </button>
        }
    });
    let hits_nodes =
        |entry: &&(Tool, _, _)| matches!(entry.0, Tool::Crash | Tool::Pause | Tool::Cut);
    let faults = FAULTS.iter().filter(hits_nodes).map(|entry| button(ui, *entry, "hurts", tool));
    let node = picture.viewer;
    let put = Msg::DialogOpened { dialog: Dialog::Place { act: RingAct::Put, node } };
    html! {
        <div class="palette">
            <div class="tools" role="toolbar" aria-label={ui.t(strings::TOOLS)}>
                { button(ui, (Tool::Select, Icon::Select, strings::SELECT), "", tool) }
                { act(ui, words::JOIN, join(outside)) }
                { for member_tools }
                { act(ui, words::ADD_KEY, Some(put)) }
                <span class="gap" />
                { for faults }
                <span class="gap" />
                { heal_all(ui) }
            </div>
            if let Some(hint) = hint(tool) {
                <p class="hint" role="status">{ ui.t(hint) }</p>
            }
        </div>
    }
}

fn act(ui: &UiContext, label: StaticText, msg: Option<Msg>) -> Html {
    let disabled = msg.is_none();
    let on_click = msg.map(|msg| ui.on_click(msg));
    html! {
        <button type="button" {disabled} onclick={on_click}>{ ui.t(label) }</button>
    }
}

fn hint(tool: Tool) -> Option<StaticText> {
    match tool {
        Tool::Leave | Tool::Crash | Tool::Pause | Tool::Cut => Some(words::HINT_MEMBER),
        Tool::Weight => Some(words::HINT_WEIGHT),
        _ => None,
    }
}

/// What the button "join" does: it adds a node, sends the only candidate, or opens a form to choose
/// one.
fn join(outside: &[NodeId]) -> Option<Msg> {
    match outside {
        [] => Some(Msg::Ring(RingMsg::NodeAdded)),
        [node] => {
            Some(Msg::Ring(RingMsg::RequestMade { node: *node, word: RequestText::new("join")? }))
        }
        [node, ..] => {
            let dialog = Dialog::Place { act: RingAct::Join, node: *node };
            Some(Msg::DialogOpened { dialog })
        }
    }
}

/// Nodes that are up, accept requests, and are not members in the view that is drawn.
pub fn outside(
    cluster: &ClusterInfo,
    picture: &RingPicture,
    cluster_picture: &Picture,
) -> Vec<NodeId> {
    let runs = |node: &NodeId| {
        cluster_picture.nodes.get(node.index()).is_some_and(|look| look.status != Status::Crashed)
    };
    let outside = |node: &NodeId| runs(node) && !is_member(picture, *node);
    cluster.askable.iter().copied().filter(outside).collect()
}

/// Whether the node is a member. A node that has left stays in the list for a while, marked as
/// down.
pub fn is_member(picture: &RingPicture, node: NodeId) -> bool {
    let found = picture.members.binary_search_by_key(&node, |member| member.node);
    found.is_ok_and(|index| picture.members[index].up)
}

pub struct BarProps {
    pub ui: UiContext,
    pub cluster: Rc<ClusterInfo>,
    pub picture: Rc<RingPicture>,
    pub viewer: Option<NodeId>,
    pub shows_cluster: bool,
}

impl PartialEq for BarProps {
    fn eq(&self, other: &BarProps) -> bool {
        self.ui == other.ui
            && Rc::ptr_eq(&self.cluster, &other.cluster)
            && Rc::ptr_eq(&self.picture, &other.picture)
            && (self.viewer, self.shows_cluster) == (other.viewer, other.shows_cluster)
    }
}

/// The switch between ring and cluster, and the choice of the member whose view is drawn.
pub fn bar(props: &BarProps) -> Html {
    let BarProps { ui, shows_cluster, .. } = props;
    let own = if props.picture.has_points { words::RING } else { words::BUCKETS };
    let switch = [(true, own), (false, strings::PICTURE)].map(|(ring, label)| {
        html! {
            <button
                type="button" class="small" aria-pressed={(ring != *shows_cluster).to_string()}
                onclick={ui.on_click(RingMsg::Shown { ring })}
            >
                { ui.t(label) }
            </button>
        }
    });
    html! {
        <div class="ring-bar">
            if !shows_cluster {
                { viewers(props) }
            }
            <div class="segmented" role="group" aria-label={ui.t(strings::VIEWS)}>
                { for switch }
            </div>
        </div>
    }
}

/// A choice among the views of all members. Those that see another ring than the one drawn are
/// marked.
fn viewers(props: &BarProps) -> Html {
    let BarProps { ui, cluster, picture, viewer, .. } = props;
    let on_change = ui.on_value(|entered| {
        let viewer = entered.parse().ok().map(NodeId);
        Some(Msg::Ring(RingMsg::ViewerPicked { viewer }))
    });
    let mut offered: Vec<NodeId> = picture.members.iter().map(|member| member.node).collect();
    if let (Some(viewer), Err(place)) = (viewer, offered.binary_search(&picture.viewer)) {
        // The current viewer may have left, or not have joined in its own view yet.
        offered.insert(place, *viewer);
    }
    let options = offered.into_iter().map(|node| {
        let differs = picture.disagreeing.binary_search(&node).is_ok();
        let label = if differs { "≠ " } else { "" }.to_string() + name(cluster, node);
        let chosen = *viewer == Some(node);
        html! { <option value={node.0.to_string()} selected={chosen}>{ label }</option> }
    });
    let any = words::any_member(name(cluster, picture.viewer), ui.lang);
    html! {
        <>
            <label class="viewer">
                <span>{ ui.t(words::VIEW_OF) }</span>
                <select onchange={on_change}>
                    <option value="" selected={viewer.is_none()}>{ any }</option>
                    { for options }
                </select>
            </label>
        </>
    }
}

pub fn legend(ui: &UiContext, picture: &RingPicture) -> Html {
    let apart = picture.bound_keys.is_some();
    // A moved key has the colour of its new owner.
    let flows = picture.change.as_ref().map_or(&[][..], |change| &change.flows);
    let hues = OWNER_HUES.into_iter().filter(|hue| flows.iter().any(|it| dress(it.1).hue == *hue));
    let moved = hues.map(|hue| html! { <i class={classes!("sign", "moved", hue_class(hue))} /> });
    let sign = |class: &'static str, label: StaticText| {
        html! { <li><i class={classes!("sign", class)} aria-hidden="true" />{ ui.t(label) }</li> }
    };
    html! {
        <ul class="legend ring-legend" aria-label={ui.t(strings::LEGEND)}>
            if picture.has_points {
                { sign("point", words::LEGEND_POINT) }
            }
            { sign("plain", words::LEGEND_KEY) }
            if !flows.is_empty() {
                <li>{ for moved }{ ui.t(words::LEGEND_MOVED) }</li>
            }
            if apart {
                { sign("apart", words::LEGEND_APART) }
            }
            { sign("transfer", words::LEGEND_TRANSFER) }
        </ul>
    }
}
