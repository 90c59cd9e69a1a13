//! Export as a Mermaid sequence diagram: an arrow for a delivery, a cross for a loss, a note for an
//! event at a node, and a note on red ground for a violation.

use std::fmt::Write;

use splitbrain_sim::protocol::NodeId;

use crate::export::arrows::{self, Line};
use crate::export::{Events, ExportedEvent, violation_line};
use crate::player::{ClusterNode, EventCategory, EventView, Player};

/// The length of a diagram that Mermaid draws, in UTF-16 units: the default of `maxTextSize`.
pub const LENGTH_MAX: usize = 50_000;
/// The ground of a violation's note, legible in light and in dark pages.
const RED: &str = "rgb(229, 115, 115)";

pub fn write(player: &dyn Player, events: Events) -> String {
    let cluster = player.cluster();
    let participants: Vec<String> = cluster.nodes.iter().map(participant).collect();
    let mut text = String::from("sequenceDiagram\n");
    for (node, participant) in cluster.nodes.iter().zip(&participants) {
        let _ = match node.name == *participant {
            true => writeln!(text, "    participant {participant}"),
            false => writeln!(text, "    participant {participant} as {}", escaped(&node.name)),
        };
    }
    let all = match participants.as_slice() {
        [first, .., last] => format!("{first},{last}"),
        few => few.concat(),
    };
    let events: Vec<ExportedEvent> = events.collect();
    let notes: Vec<Option<String>> = events.iter().map(|event| note(&event.view)).collect();
    let violates = |event: &ExportedEvent| !event.violations.is_empty();
    let has_notes: Vec<bool> =
        events.iter().zip(&notes).map(|(event, note)| note.is_some() || violates(event)).collect();
    for line in arrows::in_order(player, &events, &has_notes) {
        let event = match line {
            Line::Arrow { event, is_late } => {
                let arrow = arrow(player, &participants, &events[event].view).unwrap_or_default();
                let remark = if is_late { " (sent earlier)" } else { "" };
                let _ = writeln!(text, "    {arrow}{remark}");
                continue;
            }
            Line::Notes { event } => event,
        };
        if let Some(note) = &notes[event] {
            let node = events[event].view.node.and_then(|node| participants.get(node.index()));
            let _ = writeln!(text, "    Note over {}: {}", node.unwrap_or(&all), escaped(note));
        }
        for violation in &events[event].violations {
            let note = escaped(&violation_line(cluster, violation));
            let _ = writeln!(text, "    rect {RED}\n    Note over {all}: {note}\n    end");
        }
    }
    text
}

/// The name of a node within the diagram. Mermaid reads many names as keywords or as parts of
/// arrows; names such as `P1` are safe.
fn participant(node: &ClusterNode) -> String {
    let mut letters = node.name.chars();
    let is_safe = letters.next().is_some_and(|first| first.is_ascii_uppercase())
        && letters.all(|letter| letter.is_ascii_digit());
    if is_safe { node.name.clone() } else { format!("p{}", node.id.index()) }
}

fn arrow(player: &dyn Player, participants: &[String], event: &EventView) -> Option<String> {
    let is_lost = event.kind == EventCategory::Lost;
    if !is_lost && event.kind != EventCategory::Deliver {
        return None;
    }
    let message = player.message(event.message?)?;
    let name = |node: NodeId| participants.get(node.index());
    let (from, to) = (name(message.name.from)?, name(message.name.to)?);
    let head = if is_lost { "-x" } else { "->>" };
    Some(format!("{from}{head}{to}: {}", escaped(&message.label)))
}

/// The note for an event: the protocol's notes, preceded by the event's text unless the diagram
/// shows it anyway.
fn note(event: &EventView) -> Option<String> {
    let speaks_for_itself = matches!(
        event.kind,
        EventCategory::Start
            | EventCategory::Deliver
            | EventCategory::Lost
            | EventCategory::Timer
            | EventCategory::Synced
            | EventCategory::Missed
    );
    let happened = (!speaks_for_itself).then_some(&event.text);
    let said: Vec<&str> = happened.into_iter().chain(&event.notes).map(String::as_str).collect();
    (!said.is_empty()).then(|| said.join(" · "))
}

/// Escapes `;`, which ends a statement in Mermaid, and `#`, which begins an escape.
fn escaped(text: &str) -> String {
    let mut escaped = String::new();
    for c in text.chars() {
        match c {
            '#' => escaped.push_str("#35;"),
            ';' => escaped.push_str("#59;"),
            '\n' => escaped.push_str("<br/>"),
            _ => escaped.push(c),
        }
    }
    escaped
}
