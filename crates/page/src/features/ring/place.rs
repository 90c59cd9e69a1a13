//! A form for a request to a member of the ring.

use splitbrain_base::lang::StaticText;
use splitbrain_draw::memo::memo;
use splitbrain_presentation::player::ClusterInfo;
use splitbrain_presentation::topics::ring_data::RingPicture;
use splitbrain_sim::protocol::NodeId;
use yew::prelude::*;

use crate::features::ring::strings as words;
use crate::state::msg::Msg;
use crate::state::ring::{KEY_LEN_MAX, RingAct, RingMsg, WEIGHT_MAX};
use crate::ui::context::UiContext;
use crate::ui::strings;
use crate::ui::strings::faults::node_name;

pub fn title(act: RingAct) -> StaticText {
    match act {
        RingAct::Join => words::JOIN,
        RingAct::Weight => words::WEIGHT_TOOL,
        RingAct::Put => words::ADD_KEY,
    }
}

/// Draws the form for a join, weight or put request to one of the `offered` nodes. The browser
/// validates the fields.
pub fn place(
    ui: &UiContext,
    cluster: &ClusterInfo,
    picture: &RingPicture,
    act: RingAct,
    (node, offered): (NodeId, Vec<NodeId>),
) -> Html {
    let form = NodeRef::default();
    let submit = {
        let ui = ui.clone();
        let form = form.clone();
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            let node = ui.platform.field(&form, "node").parse().ok().map(NodeId);
            let word = act.word(&ui.platform.field(&form, "entered"));
            if let (Some(node), Some(word)) = (node, word) {
                ui.send.emit(Msg::Ring(RingMsg::RequestMade { node, word }));
            }
        })
    };

    let nodes = offered.iter().map(|each| {
        html! {
            <option key={each.0} value={each.0.to_string()} selected={*each == node}>
                { node_name(cluster, *each) }
            </option>
        }
    });

    let member = picture.members.iter().find(|member| member.node == node);
    let weight = member.map_or(1, |member| member.weight);
    let entry = match act {
        RingAct::Join => Html::default(),
        RingAct::Weight => memo(weight_field, WeightProps { ui: ui.clone(), weight }),
        RingAct::Put => html! {
            <label class="field">
                <span>{ ui.t(words::KEY_NAME) }</span>
                <input
                    name="entered" type="text" pattern="[a-z0-9:]*[a-z0-9]" required={true}
                    maxlength={KEY_LEN_MAX.to_string()} autofocus={true} autocomplete="off"
                    title={ui.t(words::KEY_RULE)}
                />
            </label>
        },
    };

    html! {
        <form ref={form} onsubmit={submit} class="form">
            <label class="field">
                <span>{ ui.t(strings::NODE) }</span>
                <select name="node">{ for nodes }</select>
            </label>
            { entry }
            <div class="buttons">
                <button type="submit" class="primary">{ ui.t(strings::APPLY) }</button>
                <button type="button" onclick={ui.on_click(Msg::DialogClosed)}>
                    { ui.t(strings::CANCEL) }
                </button>
            </div>
        </form>
    }
}

struct WeightProps {
    ui: UiContext,
    /// The value with which the field opens.
    weight: u32,
}

/// Each render resets what has been typed, so nothing that the run changes may cause one.
impl PartialEq for WeightProps {
    fn eq(&self, other: &WeightProps) -> bool {
        self.ui.lang == other.ui.lang
    }
}

fn weight_field(WeightProps { ui, weight }: &WeightProps) -> Html {
    html! {
        <label class="field">
            <span>{ ui.t(words::WEIGHT) }</span>
            <input
                name="entered" type="number" min="1" max={WEIGHT_MAX.to_string()}
                required={true} autofocus={true} value={weight.to_string()}
            />
        </label>
    }
}
