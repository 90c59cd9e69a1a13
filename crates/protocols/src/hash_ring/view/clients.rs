//! Puts and gets as reads and writes of clients. Who asks a member is its client.

use splitbrain_presentation::clients::history::Outcome;
use splitbrain_presentation::events::lanes::requests::{
    FIRST, KeyAccess, Reaction, RequestStep, Writers,
};

use crate::hash_ring::{Answer, Ask, HashRing, Request, State, Value, Version, name};

pub fn request_steps(ring: &HashRing, of: &Reaction<HashRing>) -> Vec<RequestStep> {
    let asked = of.request.and_then(|request| asked(ring, of, *request));
    if of.state.is_none() && of.request.is_none() {
        return vec![RequestStep::Crashed];
    }
    let mut steps: Vec<RequestStep> = asked.into_iter().collect();
    for answer in &of.answers {
        match answer {
            Answer::Stored { ask, .. } => steps.push(ended(ask)),
            Answer::Found { ask, version } => {
                let value = version.map(|Version { value, .. }| value);
                steps.push(RequestStep::Found {
                    request: named(ask.value()),
                    key: ask.key.to_string(),
                    written_by: Writers::new(move || Vec::from_iter(value.map(named))),
                });
                steps.push(ended(ask));
            }
            // Who refuses a request has no name for it.
            Answer::Unavailable { .. } if of.request.is_some() => {}
            Answer::Unavailable { key } => {
                steps.push(RequestStep::GaveUp { key: key.to_string() });
            }
        }
    }
    steps
}

/// What is said to members about the ring is never answered.
fn asked(ring: &HashRing, of: &Reaction<HashRing>, request: Request) -> Option<RequestStep> {
    let (key, writes) = match request {
        Request::Put(key) => (key, true),
        Request::Get(key) => (key, false),
        Request::Join | Request::Leave | Request::Weight(_) | Request::Move(..) => return None,
    };
    // A get of what the member has is answered at once. Who is no member refuses.
    let at_once = of.answers.first().map(|answer| match answer {
        Answer::Found { ask, .. } | Answer::Stored { ask, .. } => Some(*ask),
        Answer::Unavailable { .. } => None,
    });
    let ask = at_once.unwrap_or_else(|| of.state.and_then(State::latest_ask));
    let access = KeyAccess { key: key.to_string(), writes, is_stored: ring.is_stored(key) };
    Some(RequestStep::Asked { request: ask.map(|ask| named(ask.value())), accesses: vec![access] })
}

fn ended(ask: &Ask) -> RequestStep {
    RequestStep::Ended { request: named(ask.value()), outcome: Outcome::Ok }
}

fn named(value: Value) -> String {
    let put = value.0.map(|(coordinator, serial)| format!("{}{serial}", name(coordinator)));
    put.unwrap_or_else(|| FIRST.to_string())
}
