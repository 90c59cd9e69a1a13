//! Explaining and corrupting an entry of a server's log.

use splitbrain_draw::cluster::cells::CellClick;
use splitbrain_presentation::player::ClusterInfo;
use splitbrain_presentation::topics::logs::Logs;
use splitbrain_presentation::topics::logs::explanation::CellId;
use splitbrain_sim::fault::Fault;
use yew::prelude::*;

use crate::features::logs::strings as words;
use crate::state::faults::FaultMsg;
use crate::state::model::Model;
use crate::state::selection::{SelectionMsg, Tool, Value};
use crate::ui::context::RenderContext;
use crate::ui::strings::CLOSE;

/// The key of the rule that governs how a server handles a corrupt entry. Only protocols with this
/// rule model bit rot.
const ROT_RULE: &str = "rot";

/// Picks an entry to be explained, or returns the edit that the Corrupt tool makes of the click.
pub fn click(model: &mut Model, entry: CellId) -> Option<FaultMsg> {
    let run = model.run()?;
    if model.selection.tool == Tool::Corrupt
        && model.editable()
        && let Some(edit) = rot(&run.cluster, &run.player.borrow().log().logs(run.playhead)?, entry)
    {
        return Some(edit);
    }
    let picked = &mut model.selection.logs.picked;
    *picked = (*picked != Some(entry)).then_some(entry);
    None
}

/// The faults that corrupt an entry on disk, if the protocol models bit rot. A server reads its log
/// only at startup, so a running one is crashed first and restarted at once.
fn rot(cluster: &ClusterInfo, logs: &Logs, (node, index): CellId) -> Option<FaultMsg> {
    cluster.params.iter().find(|param| param.spec.key == ROT_RULE)?;
    let server = logs.servers.iter().find(|server| server.node == node)?;
    server.entry(index).filter(|entry| entry.is_on_disk)?;
    let rot = Fault::Rot { node, place: index.checked_sub(server.compacted + 1)? };
    let faults = if server.is_up {
        vec![Fault::Crash { node }, rot, Fault::Restart { node }]
    } else {
        vec![rot]
    };
    Some(FaultMsg::CutDrawn { faults })
}

/// The buttons in the explanation of the picked entry, which go to its arrival in the log, corrupt
/// it, and close the explanation.
pub fn buttons(context: &RenderContext) -> Html {
    let RenderContext { ui, model, run, derived, .. } = *context;
    let (Some(cells), Some((node, index))) = (&derived.logs.logs, model.selection.logs.picked)
    else {
        return Html::default();
    };
    let close = SelectionMsg::CellClicked { click: CellClick::Entry(node, index) };
    let server = cells.table.logs.servers.iter().find(|server| server.node == node);
    let origin = SelectionMsg::ValueClicked { node, value: Value::InLog(index) };
    html! {
        <>
            if server.is_some_and(|server| server.entry(index).is_some()) {
                { button(ui.t(words::ORIGIN_OF_ENTRY), ui.on_click(origin)) }{ " ·" }
            }
            if ui.editable && let Some(edit) = rot(&run.cluster, &cells.table.logs, (node, index)) {
                { button(ui.t(words::CORRUPT_ENTRY), ui.on_click(edit)) }{ " ·" }
            }
            { button(ui.t(CLOSE), ui.on_click(close)) }
        </>
    }
}

/// The button that returns to the latest entries.
pub fn to_latest(context: &RenderContext) -> Html {
    let RenderContext { ui, model, .. } = *context;
    if model.selection.logs.back == 0 || !context.has_focus() {
        return Html::default();
    }
    button(
        ui.t(words::LATEST),
        ui.on_click(SelectionMsg::CellClicked { click: CellClick::Back(0) }),
    )
}

fn button(name: &'static str, onclick: Callback<MouseEvent>) -> Html {
    html! { <>{ " " }<button type="button" class="link" {onclick}>{ name }</button></> }
}
