//! The state of every node: a card for each, memory and disk apart, changed values marked.

use std::rc::Rc;

use splitbrain_base::lang::StaticText;
use splitbrain_draw::memo::memo_in_list;
use splitbrain_presentation::player::{ClusterInfo, ClusterNode, Fact, Hue, NodeView, Status};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;
use yew::prelude::*;

use crate::features::panels::strings as words;
use crate::state::msg::Msg;
use crate::state::selection::SelectionMsg;
use crate::ui::context::UiContext;
use crate::ui::controls::reveal::reveal;
use crate::ui::strings::rounds::in_words;
use crate::ui::strings::{self, sentences};

/// The number of nodes up to which all cards are open; with more only the selected one is.
const OPEN_CARDS_MAX: usize = 9;
/// The number of rows in a table of a node that is not selected.
const ROWS_MAX: usize = 20;

#[derive(PartialEq)]
pub struct InspectorProps {
    pub ui: UiContext,
    pub cluster: Rc<ClusterInfo>,
    pub nodes: Rc<Vec<(NodeId, Rc<NodeView>)>>,
    pub selected: Option<NodeId>,
    /// A story asks what the last event did, so the values that it changed are withheld.
    pub hides_changes: bool,
}

pub fn inspector(props: &InspectorProps) -> Html {
    let ui = &props.ui;
    let few = props.nodes.len() <= OPEN_CARDS_MAX;
    let shown = props
        .nodes
        .iter()
        .filter_map(|(id, view)| Some((props.cluster.nodes.get(id.index())?, id, view)));
    let cards = shown.map(|(cluster, id, view)| {
        let selected = props.selected == Some(*id);
        ui.draw_queue.draw(memo_in_list(
            u32::from(id.0),
            card,
            CardProps {
                ui: ui.clone(),
                name: cluster.name.clone().into(),
                cluster: cluster.clone(),
                view: view.clone(),
                selected,
                open: selected || few,
                hides_changes: props.hides_changes,
                imported: props.cluster.unit.is_imported(),
            },
        ))
    });
    html! {
        <section class="inspector" aria-labelledby="state-title">
            <h2 id="state-title" class="first">{ ui.t(strings::STATE) }</h2>
            { for cards }
            if props.nodes.is_empty() {
                <p class="hint">{ ui.t(strings::TOOL_HINT_NODE) }</p>
            }
        </section>
    }
}

#[derive(PartialEq)]
pub struct CardProps {
    pub ui: UiContext,
    pub name: AttrValue,
    pub cluster: ClusterNode,
    pub view: Rc<NodeView>,
    pub selected: bool,
    pub open: bool,
    pub hides_changes: bool,
    /// Whether the node is from an imported trace, which knows one kind of state and no clock.
    pub imported: bool,
}

fn card(props: &CardProps) -> Html {
    let (ui, view) = (&props.ui, &props.view);
    let down = view.status == Status::Crashed;
    let frame = NodeRef::default();
    let class = classes!("card", props.selected.then_some("sel"), down.then_some("down"));
    let msg = if props.selected {
        Msg::Selection(SelectionMsg::Deselected)
    } else {
        Msg::Selection(SelectionMsg::NodeSelected { node: props.cluster.id })
    };
    html! {
        <div ref={frame.clone()} {class}>
            <h3>
                <button
                    type="button" aria-pressed={props.selected.to_string()}
                    onclick={ui.on_click(msg)}
                >
                    <span class={classes!("dot", hue_class(props.cluster.hue))} />
                    <b>{ &props.name }</b>
                    <span class="role">{ ui.t(props.cluster.role) }</span>
                    if !props.imported {
                        <span class={classes!("tag", down.then_some("alarm"))}>
                            { ui.localized(&view.status_text) }
                        </span>
                    }
                </button>
            </h3>
            if props.open {
                { body(props) }
            }
            if props.selected {
                { reveal(ui, &frame) }
            }
        </div>
    }
}

/// A running node shows its memory, one that is down or has nothing there its disk, and a selected
/// one both.
fn body(props: &CardProps) -> Html {
    let (ui, view) = (&props.ui, &props.view);
    let down = view.status == Status::Crashed;
    let all = props.selected;
    if props.imported {
        return facts(props, strings::STATE, &view.memory, false);
    }
    html! {
        <>
            if !down {
                { facts(props, words::MEMORY, &view.memory, all) }
            } else if all {
                <p class="hint">{ ui.t(words::MEMORY) }{ ": " }{ ui.t(words::GONE) }</p>
            }
            if all || down || view.memory.is_empty() && !view.disk.is_empty() {
                { facts(props, words::ON_DISK, &view.disk, true) }
            }
            if !view.unsynced.is_empty() {
                { facts(props, words::UNSYNCED, &view.unsynced, true) }
            }
            if all {
                <p class="clock mono">
                    <span>{ ui.t(words::CLOCK) }</span>
                    <span>{ sentences::ms(Time(view.clock_us)) }</span>
                </p>
            }
            if all && !view.timers.is_empty() {
                { facts(props, words::TIMERS, &view.timers, true) }
            }
        </>
    }
}

fn facts(props: &CardProps, caption: StaticText, facts: &[Fact], titled: bool) -> Html {
    let ui = &props.ui;
    if facts.is_empty() && !titled {
        return Html::default();
    }
    let count = if props.selected { facts.len() } else { ROWS_MAX };
    let rows = facts.iter().take(count).map(|fact| {
        let value = if props.hides_changes && fact.changed { "?" } else { fact.value(ui.lang) };
        let value = in_words(value, ui.lang);
        let meaning = value.contains(['▪', '▫']).then(|| ui.t(words::SQUARES));
        html! {
            <tr key={fact.label.to_string()}>
                <th scope="row">{ fact.label(ui.lang).to_string() }</th>
                <td title={meaning}>
                    if fact.changed {
                        <mark title={meaning.unwrap_or(ui.t(words::CHANGED))}>{ value }</mark>
                    } else {
                        { value }
                    }
                </td>
            </tr>
        }
    });
    let hidden = (!titled).then_some("hidden");
    html! {
        <table class="kv mono">
            <caption class={classes!(hidden)}>{ ui.t(caption) }</caption>
            <tbody>
                { for rows }
                if facts.len() > count {
                    <tr><td class="none" colspan="2">{ ui.t(words::MORE_ROWS) }</td></tr>
                } else if facts.is_empty() {
                    <tr><td class="none">{ ui.t(words::NOTHING) }</td></tr>
                }
            </tbody>
        </table>
    }
}

pub fn hue_class(hue: Hue) -> &'static str {
    match hue {
        Hue::Blue => "hue-blue",
        Hue::Sky => "hue-sky",
        Hue::Green => "hue-green",
        Hue::Orange => "hue-orange",
        Hue::Red => "hue-red",
        Hue::Pink => "hue-pink",
        Hue::Ink => "hue-ink",
    }
}
