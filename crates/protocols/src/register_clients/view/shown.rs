//! What the clients of registers show, and the servers that keep a log of their writes.

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_judge::clients::IllegalResponse;
use splitbrain_judge::operation::Value;
use splitbrain_judge::session::Session;
use splitbrain_presentation::shown::{Cell, Place, Shown, ShownMark, Slot, Tint, Tone};
use splitbrain_sim::protocol::NodeId;

use crate::register_clients::log::Log;
use crate::register_clients::view::doing;
use crate::register_clients::{key_name, value_text};

/// The writes that a server lists. Older ones are out of view.
const LATEST: usize = 8;

/// A client with its present or its last operation.
pub fn client(session: &Session) -> Shown {
    doing(session).map_or_default(Shown::with_status)
}

/// A key with its value, as cells and messages write it.
pub fn value(key: u8, value: Value) -> LocalizedText {
    LocalizedText::same(format!("{}={}", key_name(key), value_text(value)))
}

/// Lists the latest writes of a log by their positions, from 1. The first `committed` are solid;
/// with `None`, the server does not know which are. Without a `tint`, each has that of its value.
pub fn list_writes(
    shown: &mut Shown,
    slot: Slot,
    log: &Log,
    committed: Option<usize>,
    tint: Option<Tint>,
) {
    let first = log.len().saturating_sub(LATEST);
    for (index, entry) in (first..).zip(log.after(first)) {
        let tone = match committed {
            Some(count) if index < count => Tone::Decided,
            Some(_) => Tone::Pending,
            None => Tone::Held,
        };
        let cell = Cell::new(value(entry.key, entry.value))
            .tinted(tint.clone().unwrap_or(Tint::of_value(entry.value)));
        shown.list(slot, index as u32 + 1, LocalizedText::default(), cell.toned(tone));
    }
}

/// The mark of an answer that no order of the operations explains.
pub fn wrong_answer(broken: IllegalResponse, items: Vec<(NodeId, Place)>) -> ShownMark {
    let (client, read) =
        (broken.client + 1, value(broken.access.key, broken.access.action.result()));
    let text = if broken.access.action.changes() {
        localized!("C{client}’s {} is not linearizable", "C{client} 的 {} 不满足线性一致性", read)
    } else {
        localized!("C{client} read the stale {}", "C{client} 读到过期的 {}", read)
    };
    ShownMark::violation(text, items)
}

/// The mark of an acknowledged write that a server lacks: on those that have it, and on its place
/// at that server.
pub fn lost_write(
    slot: Slot,
    logs: &[(NodeId, &Log)],
    (key, lost): (u8, Value),
    lacking: NodeId,
) -> ShownMark {
    let mut items = Vec::new();
    for (node, log) in logs {
        if let Some(index) = log.iter().position(|entry| (entry.key, entry.value) == (key, lost)) {
            items.push((*node, slot.at(index as u32 + 1)));
        }
    }
    items.extend(items.first().map(|(_, place)| (lacking, *place)));
    let text =
        localized!("{} was acknowledged, but is lost", "{} 已确认，却丢失了", value(key, lost));
    ShownMark::violation(text, items)
}
