//! The load of the ring: a bar for each member against the mean and the bound, and cards for the
//! selected member and key.

use std::rc::Rc;

use splitbrain_draw::memo::memo;
use splitbrain_draw::ring_labels::{self, name};
use splitbrain_draw::svg::owner_class;
use splitbrain_presentation::player::ClusterInfo;
use splitbrain_presentation::topics::ring_data::{KeyPath, MemberLook, RingPicture};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::sort::sort_by_number;
use yew::prelude::*;

use crate::features::ring::strings as words;
use crate::state::msg::Msg;
use crate::state::ring::{RingMsg, Slider, WEIGHT_MAX};
use crate::state::selection::{SelectionMsg, Tool};
use crate::ui::context::UiContext;

/// The most members that are all listed. Beyond it, only the fullest, the emptiest and the selected
/// one are.
const ROWS_MAX: usize = 16;
const FULLEST: usize = 10;
const EMPTIEST: usize = 4;

/// The data of the panel.
pub struct Load<'a> {
    pub ui: &'a UiContext,
    pub cluster: &'a Rc<ClusterInfo>,
    pub picture: &'a RingPicture,
    /// Whether the picture is the selected node's own, and not the one that is drawn.
    pub is_own_view: bool,
    pub path: Option<&'a KeyPath>,
    pub selected: Option<NodeId>,
    pub tool: Tool,
}

pub fn load(load: &Load) -> Html {
    let Load { ui, picture, .. } = *load;
    let scale = Scale::of(picture);

    let mut order: Vec<&MemberLook> = picture.members.iter().collect();
    let many = order.len() > ROWS_MAX;
    if many {
        sort_by_number(&mut order, |member| u128::from(u64::MAX - member.keys));
    }

    let unit = if scale.serves { words::KEYS_AND_SERVED } else { words::KEYS_OVER_MEAN };
    let left_out = if many { order.len() - FULLEST - EMPTIEST } else { 0 };
    let rows = order.iter().enumerate().filter(|(index, member)| {
        let outer = *index < FULLEST || *index >= order.len() - EMPTIEST;
        !many || outer || load.selected == Some(member.node)
    });
    let rows = rows.map(|(_, member)| row(load, &scale, member));

    html! {
        <section class="load" data-scroll="y" aria-labelledby="load-title">
            if load.is_own_view {
                <p class="foot">{ words::own_view(name(load.cluster, picture.viewer), ui.lang) }</p>
            }
            { selected_card(load) }
            <h2 id="load-title">
                { ui.t(words::LOAD) }
                <span class="aside">{ ui.t(unit) }</span>
            </h2>
            <ul class={classes!("bars", scale.serves.then_some("serves"))}>{ for rows }</ul>
            <p class="foot">{ foot(load, left_out) }</p>
            { follow(load) }
        </section>
    }
}

/// The scale of the bars.
struct Scale {
    mean_permille: u64,
    most_permille: u64,
    bound_permille: Option<u64>,
    /// Whether clients have made requests.
    serves: bool,
}

impl Scale {
    fn of(picture: &RingPicture) -> Scale {
        let keys: u64 = picture.members.iter().map(|member| member.keys).sum();
        let count = picture.members.iter().filter(|member| member.up || member.keys > 0).count();
        let mean_permille = (keys * 1_000 / (count.max(1) as u64)).max(1);
        let over_mean = |keys: u64| keys * 1_000_000 / mean_permille;
        let peak = picture.members.iter().map(|member| member.keys).max().unwrap_or(0);
        let bound_permille = picture.bound_keys.map(over_mean);
        let most = over_mean(peak).max(bound_permille.unwrap_or(0)).max(1_500);
        let serves = picture.members.iter().any(|member| member.served > 0);
        Scale { mean_permille, most_permille: most + most / 20, bound_permille, serves }
    }

    fn over_mean(&self, keys: u64) -> u64 {
        keys * 1_000_000 / self.mean_permille
    }

    fn percent(&self, permille: u64) -> String {
        let tenths = permille * 1_000 / self.most_permille;
        format!("{}.{}%", tenths / 10, tenths % 10)
    }
}

fn row(load: &Load, scale: &Scale, member: &MemberLook) -> Html {
    let Load { ui, cluster, .. } = *load;
    let node = member.node;
    let ratio = scale.over_mean(member.keys);
    let over = scale.bound_permille.is_some_and(|bound| ratio > bound * u64::from(member.weight));
    let selected = load.selected == Some(node);

    let class = classes!(
        "bar",
        owner_class(node),
        (!member.up).then_some("down"),
        selected.then_some("sel"),
        over.then_some("over")
    );

    let weighing = load.tool == Tool::Weight && ui.editable;
    let send = ui.send.clone();
    let on_click = move |event: MouseEvent| {
        let at = (f64::from(event.client_x()), f64::from(event.client_y()));
        // A key press has no position on the screen.
        let at = (event.detail() > 0).then_some(at);
        send.emit(Msg::Selection(SelectionMsg::NodeClicked { node, at }));
    };

    html! {
        <li key={node.0} {class}>
            <button
                type="button" class="quiet mono" aria-pressed={selected.to_string()}
                onclick={on_click}
            >
                { name(cluster, node) }
            </button>
            if weighing {
                { weight(load, member) }
            } else {
                <span class="t" aria-hidden="true">
                    <i style={format!("width:{}", scale.percent(ratio))} />
                    <em style={format!("left:{}", scale.percent(1_000))} />
                    if let Some(bound) = scale.bound_permille {
                        <em class="bound" style={format!("left:{}", scale.percent(bound))} />
                    }
                </span>
                <span class="mono number">{ ring_labels::times(ratio) }</span>
            }
            if scale.serves {
                <span class="mono served">{ member.served }</span>
            }
        </li>
    }
}

/// The slider for the weight of a member. It is memoised, because each render resets a drag.
fn weight(load: &Load, member: &MemberLook) -> Html {
    let name = name(load.cluster, member.node).to_string();
    memo(slider, (load.ui.clone(), member.node, name, member.weight))
}

fn slider((ui, node, name, weight): &(UiContext, NodeId, String, u32)) -> Html {
    let node = *node;
    let on_change = ui.on_value(move |entered| {
        let value = entered.parse().ok()?;
        Some(Msg::Ring(RingMsg::SliderMoved { slider: Slider::Weight(node), value }))
    });
    let release = ui.send.reform(|()| Msg::Ring(RingMsg::SliderReleased));
    html! {
        <>
            <input
                type="range" min="1" max={WEIGHT_MAX.to_string()} value={weight.to_string()}
                aria-label={words::weight_of(name, ui.lang)} onchange={on_change}
                onpointerdown={release.reform(|_| ())} onclick={release.reform(|_| ())}
                onblur={release.reform(|_| ())}
            />
            <span class="mono number">{ format!("w {weight}") }</span>
        </>
    }
}

fn foot(load: &Load, left_out: usize) -> String {
    let lang = load.ui.lang;
    let mut parts = Vec::new();
    if left_out > 0 {
        parts.push(words::left_out(left_out, lang));
    }
    if let Some(change) = &load.picture.change {
        parts.push(words::least_moved(&ring_labels::percent(change.ideal_ppm), lang));
    }
    if let Some(bound) = load.picture.bound_keys {
        parts.push(words::bound(bound, lang));
    }
    parts.join(" ")
}

fn fact(label: impl Into<AttrValue>, value: String) -> Html {
    let label = label.into();
    html! { <tr><th scope="row">{ label }</th><td>{ value }</td></tr> }
}

/// The selected member: its keys, and the members that the latest change took keys from.
fn selected_card(load: &Load) -> Html {
    let Load { ui, cluster, picture, .. } = *load;
    let node = load.selected;
    let Some(member) = picture.members.iter().find(|member| Some(member.node) == node) else {
        return Html::default();
    };

    let flows = picture.change.iter().flat_map(|change| &change.flows);
    let gained = flows.clone().filter(|(_, to, _)| *to == member.node);
    let gained = gained.map(|(from, _, keys)| {
        fact(words::from(name(cluster, *from), ui.lang), ring_labels::grouped(*keys))
    });
    let lost = flows.filter(|(from, _, _)| *from == member.node);
    let lost = lost.map(|(_, to, keys)| {
        fact(words::to(name(cluster, *to), ui.lang), ring_labels::grouped(*keys))
    });

    html! {
        <div class="card">
            <h3 aria-level="2">
                <span class={classes!("dot", owner_class(member.node))} />
                { " " }<b>{ name(cluster, member.node) }</b>
                if !member.up {
                    <span class="tag alarm">{ ring_labels::DOWN.get(ui.lang) }</span>
                }
            </h3>
            <table class="kv mono">
                <tbody>
                    { fact(ui.t(words::KEYS), ring_labels::grouped(member.keys)) }
                    { fact(ui.t(words::SERVED), member.served.to_string()) }
                    { fact(ui.t(words::ARC_SHARE), ring_labels::percent(member.arc_ppm)) }
                    { fact(ui.t(words::POINTS), member.points.to_string()) }
                    if ui.editable && member.up {
                        <tr>
                            <th scope="row">{ ui.t(words::WEIGHT) }</th>
                            <td class="weigh">{ weight(load, member) }</td>
                        </tr>
                    } else {
                        { fact(ui.t(words::WEIGHT), member.weight.to_string()) }
                    }
                    { fact(ui.t(words::RACK), (member.rack + 1).to_string()) }
                    { for gained }
                    { for lost }
                </tbody>
            </table>
        </div>
    }
}

/// Draws the steps of the lookup of the reader's key, down to its replicas.
fn follow(load: &Load) -> Html {
    let Load { ui, cluster, .. } = *load;
    let followed = load.path.map(|path| {
        let steps = path.steps.iter().map(|(label, value)| {
            html! { <tr><th scope="row">{ ui.localized(label) }</th><td>{ value }</td></tr> }
        });
        let replicas: Vec<&str> = path.replicas.iter().map(|node| name(cluster, *node)).collect();
        html! {
            <table class="kv mono">
                <caption class="hidden">{ &path.name }</caption>
                <tbody>
                    { for steps }
                    { fact(ui.t(words::REPLICAS), replicas.join(" → ")) }
                </tbody>
            </table>
        }
    });
    html! {
        if let Some(followed) = followed {
            <div class="follow"><h2>{ ui.t(words::FOLLOW) }</h2>{ followed }</div>
        }
    }
}
