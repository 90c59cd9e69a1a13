//! Going from a value to the event that last changed it.

use splitbrain_narration::answer::origin_of_change;
use splitbrain_presentation::player::{Fact, Moment, Player};
use splitbrain_presentation::shown::Item;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;
use yew::prelude::*;

use crate::features::playback;
use crate::features::selection::update::select_event;
use crate::state::model::Model;
use crate::state::selection::{Selection, Value};
use crate::ui::context::RenderContext;

/// The most events of the node that one click looks back through, which bounds its time.
const EVENTS_MAX: usize = 2_000;

/// What a node holds in a [`Value`].
#[derive(PartialEq)]
enum Held {
    Row(String),
    Item(Item),
    /// The term and the command of a log entry.
    Entry(u32, String),
}

enum LastChange {
    At(u32),
    /// The value has not changed since this time.
    NotSince(Time),
}

/// Selects the event that last changed the value. If there is none, it goes back as far as it has
/// looked.
pub fn show(model: &mut Model, node: NodeId, value: &Value) {
    let Some(run) = model.run() else { return };
    let change = last_change(&**run.player.borrow(), node, value, run.playhead);
    match change {
        LastChange::At(event) => {
            select_event(model, event);
            model.selection.last_change = Some(event);
        }
        LastChange::NotSince(time) => playback::update::seek(model, time),
    }
    model.selection.menu = None;
    model.selection.logs.picked = None;
    model.playback.hold();
}

/// Draws the cause of the change that [`show`] has gone to, until the reader moves on.
pub fn origin(context: &RenderContext) -> Html {
    let RenderContext { ui, model, run, .. } = *context;
    let Some(event) = model.selection.last_change else { return Html::default() };
    if model.selection.current != Selection::Event(event) || run.playhead.applied != event + 1 {
        return Html::default();
    }
    html! {
        if let Some(text) = origin_of_change(&**run.player.borrow(), event) {
            <p class="value-origin" role="status">{ text.get(ui.lang) }</p>
        }
    }
}

fn last_change(player: &dyn Player, node: NodeId, value: &Value, now: Moment) -> LastChange {
    let current = held(player, node, value, now);
    let mut examined = 0;
    for event in (0..now.applied).rev() {
        let Some(outline) = player.outline(event) else { continue };
        if outline.node != Some(node) {
            continue;
        }
        if held(player, node, value, Moment { applied: event, time: outline.time }) != current {
            return LastChange::At(event);
        }
        examined += 1;
        if examined == EVENTS_MAX {
            return LastChange::NotSince(outline.time);
        }
    }
    LastChange::NotSince(Time::ZERO)
}

fn held(player: &dyn Player, node: NodeId, value: &Value, at: Moment) -> Option<Held> {
    match value {
        Value::InMemory(label) => row(player.node(node, at).memory, label),
        Value::OnDisk(label) => row(player.node(node, at).disk, label),
        Value::OnStage(place) => {
            let description = player.describe(at);
            let items = &description.nodes.get(node.index())?.items;
            items.iter().find(|it| it.place == *place).map(|it| Held::Item(it.item.clone()))
        }
        Value::InLog(index) => {
            let logs = player.log().logs(at)?;
            let entry = logs.servers.iter().find(|server| server.node == node)?.entry(*index)?;
            Some(Held::Entry(entry.term, entry.command.clone()))
        }
    }
}

fn row(facts: Vec<Fact>, label: &str) -> Option<Held> {
    facts.into_iter().find(|fact| fact.label == label).map(|fact| Held::Row(fact.value))
}
