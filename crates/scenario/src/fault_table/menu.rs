//! The menus of a node and of a message: which faults they offer, and in which order.

use splitbrain_base::lang::StaticText;
use splitbrain_sim::fault::{Fault, MessageName};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::sort::sort_by_number;

use crate::fault_table::field::Value;
use crate::fault_table::{FAULTS, FaultSpec};

/// An entry in the menu of a node or of a message.
pub struct MenuEntry {
    pub when: When,
    pub label: StaticText,
    /// The duration or rate, for faults that have one.
    pub amount: i64,
}

/// The condition under which a menu offers an entry. Menus have this order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum When {
    NodeCrashed,
    NodePaused,
    NodeWriting,
    /// The node has not crashed.
    NodeUp,
    /// The node has not crashed and is not paused.
    NodeRunning,
    NodeCutOff,
    NodeConnected,
    /// The node has not crashed. These entries come last.
    NodeClock,
    NodeSlow,
    NodeAtFullSpeed,
    MessageInFlight,
    /// Any message; these two act on its link.
    LinkSpeed,
    LinkCut,
}

/// What the menu was opened on.
#[derive(Clone, Copy, Debug)]
pub enum Target {
    Node(NodeId),
    Message(MessageName),
}

/// A menu entry and the kind of fault it injects.
pub type Offer = (&'static FaultSpec, &'static MenuEntry);

/// The entries whose condition holds, in the order of the menu.
pub fn offers(holds: impl Fn(When) -> bool) -> Vec<Offer> {
    let entries = FAULTS.iter().flat_map(|spec| spec.menu.iter().map(move |entry| (spec, entry)));
    let mut offers: Vec<Offer> = entries.filter(|(_, entry)| holds(entry.when)).collect();
    sort_by_number(&mut offers, |(_, entry)| entry.when as u128);
    offers
}

impl FaultSpec {
    /// The fault at a node or a message, with this duration or rate if it has one.
    pub fn build_at(&self, target: Target, amount: i64) -> Fault {
        let number = |value: Value| match (value, target) {
            (Value::Node | Value::Nodes, Target::Node(node)) => node.0.into(),
            (Value::From, Target::Message(message)) => message.from.0.into(),
            (Value::To, Target::Message(message)) => message.to.0.into(),
            (Value::Nth, Target::Message(message)) => message.nth.into(),
            _ => amount.into(),
        };
        let numbers: Vec<i128> = self.fields.iter().map(|field| number(field.value)).collect();
        self.build(&numbers)
    }
}
