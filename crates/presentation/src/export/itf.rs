//! Export as an ITF trace: the state of every node after each event, the messages in flight, and
//! the properties violated so far, in the format of model checkers.
//! Informal Systems, "ADR-015: Informal Trace Format in JSON".
//!
//! The fields of a protocol's state are printed by their names, so even the private ones are part
//! of this format.

use std::collections::BTreeSet;
use std::fmt::Write;

use splitbrain_base::lang::Lang;
use splitbrain_scenario::json::Json;

use crate::export::typed_value::{bigint, map, of_debug, set};
use crate::export::{Events, ExportedEvent, events};
use crate::player::{EventCategory, EventView, Moment, Player, Status};

const FORMAT: &str = "https://apalache-mc.org/docs/adr/015adr-trace.html";
const VARS: [&str; 5] = ["time_us", "event", "nodes", "messages", "violated"];

pub fn write(player: &dyn Player, exported: Events) -> String {
    let protocol = player.cluster().protocol.get(Lang::En);
    let meta = Json::object(vec![
        ("format", Json::text("ITF")),
        ("format-description", Json::text(FORMAT)),
        ("description", Json::Text(format!("Splitbrain, {protocol}"))),
    ]);
    let vars = Json::List(VARS.into_iter().map(Json::text).collect());
    // All states as one value would take several times the memory of their text.
    let mut text = format!("{{\"#meta\":{meta},\"vars\":{vars},\"states\":[");
    let mut so_far = SoFar::default();
    for (index, event) in exported.enumerate() {
        if index == 0 {
            // A part of a run begins with the messages that are in flight.
            events(player, 0..event.view.index).for_each(|earlier| so_far.add(player, &earlier));
        }
        so_far.add(player, &event);
        let comma = if index > 0 { "," } else { "" };
        let _ = write!(text, "{comma}{}", state(player, index, &event.view, &so_far));
    }
    text + "]}\n"
}

/// The messages in flight and the violated properties after a prefix of the events.
#[derive(Default)]
struct SoFar {
    in_flight: BTreeSet<u32>,
    violated: Vec<Json>,
}

impl SoFar {
    fn add(&mut self, player: &dyn Player, ExportedEvent { view, violations }: &ExportedEvent) {
        if let Some(message) = view.message
            && matches!(view.kind, EventCategory::Deliver | EventCategory::Lost)
        {
            self.in_flight.remove(&message);
        }
        self.in_flight.extend(&view.sent);
        let violated =
            violations.iter().map(|violation| Json::text(player.property_id(violation.property)));
        self.violated.extend(violated);
    }
}

/// The state after an event.
fn state(player: &dyn Player, index: usize, event: &EventView, so_far: &SoFar) -> Json {
    let at = Moment { applied: event.index + 1, time: event.time };
    let cluster = player.cluster();
    let typed = |text: String| of_debug(&text, cluster);

    let looks = player.picture(at).nodes;
    let nodes = cluster.nodes.iter().zip(&looks).map(|(member, look)| {
        let [memory, disk] = player.simulation().debug_state(member.id, at).map(typed);
        let node = Json::object(vec![
            ("role", Json::text(member.role.get(Lang::En))),
            ("status", Json::text(status(look.status))),
            ("memory", memory),
            ("disk", disk),
        ]);
        [Json::text(&member.name), node]
    });

    let messages = so_far.in_flight.iter().filter_map(|id| {
        let name = player.message(*id)?.name;
        let node = |index: usize| cluster.nodes.get(index).map(|node| Json::text(&node.name));
        Some(Json::object(vec![
            ("sender", node(name.from.index())?),
            ("receiver", node(name.to.index())?),
            ("content", typed(player.simulation().debug_message(*id))),
        ]))
    });

    Json::object(vec![
        ("#meta", Json::object(vec![("index", Json::Whole(index as u64))])),
        (VARS[0], bigint(event.time.us())),
        (VARS[1], Json::text(&event.text)),
        (VARS[2], map(nodes)),
        (VARS[3], Json::List(messages.collect())),
        (VARS[4], set(so_far.violated.clone())),
    ])
}

fn status(status: Status) -> &'static str {
    match status {
        Status::Up => "up",
        Status::Writing => "writing",
        Status::Paused => "paused",
        Status::Crashed => "crashed",
    }
}
