//! The protocols that a run can be compared with, and the button that offers them at its ending.

use splitbrain_base::text;
use splitbrain_draw::memo::memo;
use splitbrain_presentation::events::lanes::Clients;
use splitbrain_presentation::player::{ClusterInfo, Player};
use splitbrain_protocols::listing::RIVALS;
use splitbrain_sim::fault::Fault;
use yew::prelude::*;

use crate::state::comparison::SideMsg;
use crate::state::model::Dialog;
use crate::state::msg::Msg;
use crate::state::story_index::topics;
use crate::ui::context::{RenderContext, UiContext};
use crate::ui::strings;

/// Whether another protocol has such clients, and a request in common with the cluster.
pub fn takes_same_requests(other: &dyn Player, cluster: &ClusterInfo, clients: Clients) -> bool {
    let mut forms = other.cluster().requests.iter();
    other.clients().kind() == clients
        && forms.any(|form| {
            cluster.requests.iter().any(|own| (own.text, own.verb) == (form.text, form.verb))
        })
}

#[derive(PartialEq)]
struct Props {
    ui: UiContext,
    /// The protocol that the run's own names as its rival.
    rival: Option<&'static str>,
    /// Whether the run's faults are one crash, perhaps with lost messages.
    is_crash: bool,
}

/// Draws the button at the ending of a run with the reader's faults, if it has any rival.
pub fn button(context: &RenderContext) -> Html {
    let RenderContext { ui, model, run, .. } = *context;
    let rival = RIVALS.iter().find(|(id, _)| *id == run.scenario.protocol).map(|(_, id)| *id);
    let has_rivals = rival.is_some() || run.whole.as_ref().is_some_and(|it| it.info().has_clients);
    let is_due = model.shows_answer() && model.runs.len() == 1;
    if !(ui.editable && has_rivals && is_due) || run.scenario.faults.is_empty() {
        return Html::default();
    }
    let mut others =
        run.scenario.faults.iter().filter(|it| !matches!(it.fault, Fault::Drop { .. }));
    let is_crash = matches!(
        (others.next().map(|it| &it.fault), others.next()),
        (Some(Fault::Crash { .. }), None)
    );
    memo(draw, Props { ui: ui.clone(), rival, is_crash })
}

fn draw(Props { ui, rival, is_crash }: &Props) -> Html {
    let (label, msg) = match topics().into_iter().find(|topic| Some(topic.id) == *rival) {
        Some(topic) => {
            let name = ui.t(topic.name);
            let label = if *is_crash {
                text!(ui.lang, "The same crash in {name}", "同样的崩溃：{name}")
            } else {
                text!(ui.lang, "The same faults in {name}", "同样的故障：{name}")
            };
            (label, Msg::Side(SideMsg::Added { protocol: topic.id }))
        }
        None => (ui.t(strings::PUT_BESIDE).into(), Msg::DialogOpened { dialog: Dialog::Compare }),
    };
    html! { <button type="button" class="rival" onclick={ui.on_click(msg)}>{ label }</button> }
}
