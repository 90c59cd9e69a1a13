//! The sizes of a script's states, messages and findings, by which runs and searches know how much
//! they hold.

use std::any::Any;
use std::hash::Hash;

use splitbrain_script::value::{Item, Value};
use splitbrain_sim::fingerprint::hashed_bytes;

use crate::own::{Choice, Finding, Memory, Message, Note, State};

/// The memory of one of the types of the protocol, counted in plain values such as numbers.
pub fn values_in(part: &dyn Any) -> u32 {
    if let Some(message) = part.downcast_ref::<Message>() {
        total_weight(&message.values)
    } else if let Some(State { variables, backlog, answers, client, .. }) = part.downcast_ref() {
        let backlog = backlog.as_ref().map_or(0, |backlog| total_weight(&backlog.values()));
        total_weight(variables).saturating_add(backlog)
            + total_weight(answers)
            + client.as_ref().map_or(0, hashed_values)
    } else if let Some(record) = part.downcast_ref::<Vec<Value>>() {
        total_weight(record)
    } else if let Some(Note::Said(value)) = part.downcast_ref() {
        value.weight()
    } else if let Some(answer) = part.downcast_ref::<Value>() {
        answer.weight()
    } else if let Some(choice) = part.downcast_ref::<Choice>() {
        total_weight(&choice.open.locals)
    } else if let Some(Finding::Changes { first, then }) = part.downcast_ref() {
        first.weight() + then.weight()
    } else {
        part.downcast_ref().map_or(0, Memory::values)
    }
}

pub fn total_weight(values: &[Value]) -> u32 {
    values.iter().map(Item::weight).fold(0, u32::saturating_add)
}

/// The number of values that something counts as which consists of numbers.
pub fn hashed_values(part: &impl Hash) -> u32 {
    (hashed_bytes(part) / size_of::<u64>()) as u32
}
