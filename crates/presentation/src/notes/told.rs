//! Finds the messages that a note refers to, by the message kinds and nodes that it names.

use splitbrain_sim::protocol::NodeId;

use crate::events::diagram::hideable::Hideable;
use crate::events::window::LABELLED_MAX;
use crate::notes::reading::{Named, named_nodes, spans};
use crate::player::{
    ClusterInfo, InFlightMessage, MessageEnd, MessageView, Moment, Picture, Player,
};

/// The most messages that are searched for one kind.
const LOOKED_AT: usize = 20_000;
/// The most messages from before the previous note that a note can refer to.
const EARLIER_MAX: usize = 4;
/// The most delivered messages that stay in the picture.
const DELIVERED_MAX: usize = 4;

/// The nodes and message kinds that a text names.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Cast {
    pub nodes: Vec<NodeId>,
    pub kinds: Vec<NamedKind>,
}

/// A kind of messages that a text names.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NamedKind {
    /// An index into the cluster's kinds of messages.
    pub kind: u8,
    /// Whether it may also refer to a message from before the previous note.
    pub is_by_name: bool,
}

impl Cast {
    pub fn of(text: &str, cluster: &ClusterInfo) -> Cast {
        let kinds = spans(text, cluster).into_iter().filter_map(|span| match span.names {
            Named::Message(kind) => Some(NamedKind { kind, is_by_name: true }),
            _ => None,
        });
        Cast { nodes: named_nodes(text, cluster), kinds: kinds.collect() }
    }
}

/// The messages that the note at `at` refers to, oldest first. `from` is the previous note's
/// moment.
pub fn told_messages(
    player: &dyn Player,
    cast: &Cast,
    from: Moment,
    at: Moment,
) -> Vec<MessageView> {
    let mut told: Vec<MessageView> = Vec::new();
    for named in &cast.kinds {
        let is_known = told.iter().any(|message| message.kind == named.kind);
        if !is_known {
            told.extend(of_kind(player, *named, &cast.nodes, (from, at)));
        }
    }
    told.sort_by_key(|message| message.id);
    told
}

/// The messages of a kind that were in flight since the previous note. If there are none, a name
/// refers to the latest earlier ones.
fn of_kind(
    player: &dyn Player,
    named: NamedKind,
    nodes: &[NodeId],
    (from, at): (Moment, Moment),
) -> Vec<MessageView> {
    let since = |from: Moment| {
        let mut messages = in_flight_between(player, from, at);
        messages.retain(|message| message.kind == named.kind);
        labelled(player, between_named(messages, nodes))
    };
    let recent = since(from);
    if !recent.is_empty() || !named.is_by_name || from == Moment::default() {
        return recent;
    }
    let mut earlier = since(Moment::default());
    let last = earlier.last().map(|message| message.label.clone());
    earlier.retain(|message| Some(&message.label) == last.as_ref());
    earlier.split_off(earlier.len().saturating_sub(EARLIER_MAX))
}

/// The messages that were in flight between two notes, without routine traffic.
pub(super) fn news_between(player: &dyn Player, from: Moment, at: Moment) -> Vec<MessageView> {
    let mut messages = in_flight_between(player, from, at);
    messages.retain(|message| Hideable::of(player.message_class(message.id)).is_none());
    labelled(player, messages)
}

fn in_flight_between(player: &dyn Player, from: Moment, at: Moment) -> Vec<MessageView> {
    let mut messages = player.window(from.time, at.time, LOOKED_AT).messages;
    messages.retain(|message| {
        let is_over = ended_by(message).is_some_and(|event| event < from.applied);
        message.sent_by < at.applied && !is_over
    });
    messages
}

/// A large window has no labels. Only the latest messages need them.
fn labelled(player: &dyn Player, mut messages: Vec<MessageView>) -> Vec<MessageView> {
    for message in messages.iter_mut().rev().take(LABELLED_MAX) {
        message.label = player.message(message.id).map_or_default(|view| view.label);
    }
    messages
}

/// The event in which a message arrived or was lost.
fn ended_by(message: &MessageView) -> Option<u32> {
    match message.end {
        MessageEnd::InFlight { .. } => None,
        MessageEnd::Delivered { event, .. } | MessageEnd::Lost { event, .. } => Some(event),
    }
}

/// The messages between named nodes; if there are none, those from or to one; or else all.
fn between_named(messages: Vec<MessageView>, nodes: &[NodeId]) -> Vec<MessageView> {
    let most = messages.iter().map(|message| named_ends(message, nodes)).max().unwrap_or_default();
    messages.into_iter().filter(|message| named_ends(message, nodes) == most).collect()
}

/// How many of a message's two ends are among these nodes.
pub(super) fn named_ends(message: &MessageView, nodes: &[NodeId]) -> usize {
    usize::from(nodes.contains(&message.name.from)) + usize::from(nodes.contains(&message.name.to))
}

/// Keeps delivered messages in the picture as whole arrows, the latest ones if there are many.
/// A message that was sent again is drawn once.
pub fn keep_delivered(picture: &mut Picture, told: &[MessageView], at: Moment) {
    let is_delivered = |message: &&MessageView| match message.end {
        MessageEnd::Delivered { event, .. } => event < at.applied,
        MessageEnd::InFlight { .. } | MessageEnd::Lost { .. } => false,
    };
    let arrow = |message: &MessageView| (message.name.from, message.name.to, message.kind);
    let mut delivered: Vec<&MessageView> = Vec::new();
    for message in told.iter().filter(is_delivered) {
        delivered.retain(|earlier| arrow(earlier) != arrow(message));
        delivered.push(message);
    }
    let first = delivered.len().saturating_sub(DELIVERED_MAX);
    picture.flying.extend(delivered[first..].iter().map(|message| whole_arrow(message)));
}

pub(super) fn whole_arrow(message: &MessageView) -> InFlightMessage {
    InFlightMessage {
        message: message.id,
        from: message.name.from,
        to: message.name.to,
        kind: message.kind,
        term: message.term,
        label: message.label.clone(),
        fraction: 1.0,
        lost: false,
        duplicate: message.duplicate,
        delayed: false,
        corrupt: false,
        waiting: false,
        delivered: true,
    }
}
