//! A choice of runs to compare with: the same protocol under another rule, or another protocol that
//! takes the same requests.

use std::rc::Rc;

use splitbrain_catalog as catalog;
use splitbrain_presentation::events::lanes::Clients;
use splitbrain_presentation::player::ClusterInfo;
use splitbrain_scenario::registry::ProtocolInfo;
use yew::prelude::*;

use crate::features::comparison::rivals::takes_same_requests;
use crate::features::comparison::strings as words;
use crate::state::comparison::SideMsg;
use crate::ui::context::UiContext;

#[derive(PartialEq)]
pub struct CompareProps {
    pub ui: UiContext,
    /// The protocol of the side with the focus.
    pub protocol: &'static str,
    pub cluster: Rc<ClusterInfo>,
    pub clients: Clients,
    /// Whether another side can be added.
    pub room: bool,
}

pub fn compare(props: &CompareProps) -> Html {
    let ui = &props.ui;
    let (same, others): (Vec<ProtocolInfo>, Vec<ProtocolInfo>) =
        catalog::protocols().into_iter().partition(|info| info.id == props.protocol);
    let offers = same.into_iter().chain(others).filter_map(|info| {
        let other = catalog::open(&(info.plain)()).ok()?;
        let is_rival = takes_same_requests(&*other, &props.cluster, props.clients);
        if info.id != props.protocol && !is_rival {
            return None;
        }
        let name = other.cluster().protocol;
        let what = if info.id == props.protocol { words::BESIDE_SAME } else { words::BESIDE_OTHER };
        Some(html! {
            <li key={info.id}>
                <button
                    type="button"
                    onclick={ui.on_click(SideMsg::Added { protocol: info.id })}
                >
                    <b>{ ui.t(name) }</b>
                    <span>{ ui.t(what) }</span>
                </button>
            </li>
        })
    });

    if !props.room {
        return html! { <p>{ ui.t(words::BESIDE_FULL) }</p> };
    }
    html! {
        <>
            <p>{ ui.t(words::BESIDE_HOW) }</p>
            <ul class="offers">{ for offers }</ul>
        </>
    }
}
