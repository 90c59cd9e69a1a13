//! What the picture remembers although a node's state has dropped it: finished counts, the order of
//! their replies, and all that a crash took.

use splitbrain_base::lang::StaticText;
use splitbrain_sim::protocol::NodeId;

use crate::player::MessageView;
use crate::shown::{Count, Item, Place, Report, Shown, ShownItem, Slots};

/// The number of events for which a dropped item is remembered. A seek has to replay so many.
pub(crate) const EVENTS_REMEMBERED: u32 = 1_000;
/// The same for a count that was given up, such as the votes of an election that is over.
pub(crate) const EVENTS_GIVEN_UP: u32 = 60;

/// What is remembered of a node after one of its events.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Memory {
    pub items: Vec<Remembered>,
    /// The node's term, if it has one, and its role.
    term: u32,
    role: Option<StaticText>,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Remembered {
    pub shown: ShownItem,
    /// The event in which the state dropped it; `None` for a count that it still has.
    pub dropped: Option<u32>,
    /// Whether a crash took it.
    pub is_lost: bool,
}

/// An event of a running node.
pub(crate) struct NodeEvent<'a> {
    pub node: NodeId,
    pub event: u32,
    /// The node after the event.
    pub shown: Shown,
    pub slots: &'a Slots,
    pub term: u32,
    pub role: Option<StaticText>,
    /// Returns the sender and the report of the event's message, if that is a counted reply.
    pub reply: &'a dyn Fn() -> Option<(NodeId, Report)>,
}

impl Memory {
    /// The memory after a step. A finished count stays until its slot gets another item, an earlier
    /// slot begins a count, or the node enters another term or role. Only the count that has won a
    /// role stays with it.
    pub(crate) fn after_step(&self, step: NodeEvent) -> Memory {
        let position = |place: Place| step.slots.slots.iter().position(|it| it.rank == place.rank);

        let mut items: Vec<Remembered> = Vec::new();
        let mut first_begun = None;
        for mut shown in step.shown.items.iter().cloned() {
            let Item::Count(count) = &mut shown.item else { continue };
            match self.open_count(shown.place).filter(|before| before.is_same(count)) {
                Some(before) => keep_order(count, before),
                None => first_begun = first_begun.or(position(shown.place)),
            }
            items.push(Remembered { shown, dropped: None, is_lost: false });
        }

        for old in self.items.iter().filter(|old| !old.is_lost) {
            let place = old.shown.place;
            let is_outdated = first_begun.is_some_and(|first| Some(first) < position(place))
                || old.dropped.is_some() && step.term > self.term;
            if is_outdated || step.shown.item(place).is_some() {
                continue;
            }
            let mut finished = old.clone();
            if let (None, Item::Count(count)) = (old.dropped, &mut finished.shown.item) {
                complete(count, step.node, step.reply);
                finished.dropped = Some(step.event);
            }
            let has_won_role = old.dropped.is_none()
                && matches!(&finished.shown.item, Item::Count(count) if count.is_met());
            if step.role == self.role || has_won_role {
                items.push(finished);
            }
        }

        Memory { items, term: step.term.max(self.term), role: step.role }
    }

    /// The memory after a crash, given the node just before it and the messages that it never sent.
    pub(crate) fn after_crash(
        &self,
        (node, event): (NodeId, u32),
        before: Shown,
        unsent: &[MessageView],
    ) -> Memory {
        let mut items = self.items.clone();
        items.retain(|item| match &item.shown.item {
            Item::Count(count) if item.dropped.is_none() => !is_unasked(count, node, unsent),
            _ => true,
        });
        for shown in before.items {
            if matches!(shown.item, Item::Cell(_)) {
                items.push(Remembered { shown, dropped: None, is_lost: true });
            }
        }
        for item in &mut items {
            (item.dropped, item.is_lost) = (item.dropped.or(Some(event)), true);
        }
        Memory { items, term: 0, role: None }
    }

    fn open_count(&self, place: Place) -> Option<&Count> {
        let open = self.items.iter().find(|it| it.shown.place == place && it.dropped.is_none())?;
        if let Item::Count(count) = &open.shown.item { Some(count) } else { None }
    }
}

/// Puts the replies that were counted before first, so that a socket keeps its sender.
fn keep_order(count: &mut Count, before: &Count) {
    let mut sorted = 0;
    for (node, _) in &before.counted {
        if let Some(index) = count.counted.iter().position(|(counted, _)| counted == node) {
            count.counted.swap(sorted, index);
            sorted += 1;
        }
    }
}

/// Adds the reply that has ended a dropped count: the last that it needed, or a veto. A counted
/// message from a node that was not asked has made the node count itself.
pub fn complete(count: &mut Count, node: NodeId, reply: &dyn Fn() -> Option<(NodeId, Report)>) {
    let Some((sender, report)) = reply() else { return };
    if count.counted.len() + 1 != count.needed && !report.is_veto {
        return;
    }
    let sender = if count.asked.contains(&sender) { sender } else { node };
    if count.asked.contains(&sender) && !count.has_counted(sender) {
        count.counted.push((sender, report));
    }
}

/// Whether a node that crashes before it sends these messages has asked nobody for a count.
pub fn is_unasked(count: &Count, node: NodeId, unsent: &[MessageView]) -> bool {
    let is_unsent = |asked: &NodeId| unsent.iter().any(|message| message.name.to == *asked);
    !unsent.is_empty() && count.asked.iter().all(|asked| *asked == node || is_unsent(asked))
}
