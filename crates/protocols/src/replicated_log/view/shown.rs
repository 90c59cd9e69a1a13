//! What the protocols with a replicated log show alike. Shared code adds the logs themselves.

use splitbrain_base::label::Label;
use splitbrain_base::lang::{LocalizedText, StaticText};
use splitbrain_presentation::shown::{Count, Shown, ShownMessage, Slot, Slots, Tint};
use splitbrain_sim::protocol::NodeId;

use crate::register_clients::view::shown::client;
use crate::replicated_log::{ClientMessage, Node, ReplicatedLog, ServerId};
use crate::view::roles::request_payload;
use crate::view::shown::SERVER_COUNT;

/// The slots of a client, or those of a server whose counts need up to `needed` replies.
pub(crate) fn slots(protocol: &impl ReplicatedLog, me: NodeId, log: Slot, needed: usize) -> Slots {
    if me.0 < protocol.clients() {
        return Slots::default().on_left();
    }
    Slots::new(&[log, SERVER_COUNT.needing(needed)]).on_right()
}

/// A node, given what a server counts.
pub(crate) fn node<S>(state: Option<&Node<S>>, count: impl Fn(&S) -> Option<Count>) -> Shown {
    let mut shown = Shown::default();
    match state {
        Some(Node::Client(it)) => return client(&it.workload.session),
        Some(Node::Server(server)) => {
            if let Some(count) = count(server) {
                shown.put(SERVER_COUNT, count);
            }
        }
        None => {}
    }
    shown
}

/// A count among all servers, in the colour of a term.
pub(crate) fn count(
    protocol: &impl ReplicatedLog,
    (noun, needed): (StaticText, usize),
    term: u32,
    has_replied: &dyn Fn(ServerId) -> bool,
) -> Count {
    let asked = protocol.server_ids().map(|server| protocol.node_of(server)).collect();
    let count = Count::new(noun, needed, asked).tinted(Tint::Term(term));
    count.counting(&|node| has_replied(protocol.server_of(node)))
}

pub(crate) fn client_message(label: Label, message: &ClientMessage) -> ShownMessage {
    let shown = ShownMessage::labelled(label);
    match message {
        ClientMessage::Ask { access, .. } => {
            shown.shortened_to(LocalizedText::same(request_payload(*access)))
        }
        _ => shown,
    }
}

/// The message with the value that it carries, if it has one.
pub(crate) fn carrying(shown: ShownMessage, value: Option<String>) -> ShownMessage {
    match value {
        Some(value) => shown.carrying(LocalizedText::same(value)),
        None => shown,
    }
}
