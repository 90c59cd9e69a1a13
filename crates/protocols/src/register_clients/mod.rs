//! Clients that read and write registers, for every protocol that keeps copies of them: what they
//! ask for, what they are told, and what is wrong with an answer.

pub mod log;
pub mod requests;
pub(crate) mod roles;
pub mod view;
pub mod workload;

use std::fmt;

use splitbrain_judge::clients::{Broken, IllegalResponse, WatchedClients};
use splitbrain_judge::operation::{Action, Update, Value};
use splitbrain_judge::session::{Access, Session};
use splitbrain_judge::untimed::Contradiction;
use splitbrain_sim::protocol::{NodeId, Observation, Property};

use crate::view::phrases::Phrases;

/// One order of all operations explains every answer, and keeps operations that did not overlap in
/// place.
pub const LINEARIZABLE: Property = Property::safety("Linearizable");
/// A read finds the last value whose write had ended, or a newer one.
pub const FRESH: Property = Property::safety("Fresh");
/// The properties that depend only on what clients saw.
pub(crate) const OF_HISTORIES: [Property; 2] = [LINEARIZABLE, FRESH];
/// The liveness goal: every operation ends.
pub const PROGRESS: Property = Property::liveness("Progress");

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Request(pub Access);

/// A read with what it found, or a write that is done.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Answer(pub Access);

/// Looks at a client after a step and judges its answer, if it got one.
pub(crate) fn judge_answer<F: From<IllegalResponse>>(
    seen: &mut WatchedClients,
    client: NodeId,
    session: Option<&Session>,
    found: &mut Vec<Observation<F>>,
) {
    for broken in seen.look(client.0, session) {
        found.push(Observation::violation(F::from(broken), promise(broken)));
    }
}

/// The property that an answer breaks.
pub fn promise(broken: IllegalResponse) -> Property {
    match broken.why {
        Broken::NoOrder(_) => LINEARIZABLE,
        Broken::Replaced => FRESH,
    }
}

/// A key's name: a small letter.
pub fn key_name(key: u8) -> &'static str {
    const LETTERS: &str = "abcdefghijklmnopqrstuvwxyz";
    let place = usize::from(key.wrapping_sub(b'a'));
    LETTERS.get(place..place + 1).unwrap_or("?")
}

/// A value as people read it; a register that was never written holds null.
pub fn value_text(value: Value) -> String {
    value.map_or_else(|| String::from("null"), |value| value.to_string())
}

impl Request {
    pub(crate) fn phrased(&self, phrases: Phrases) -> String {
        let key = key_name(self.0.key);
        match self.0.action {
            Action::Read(_) => phrases.fill("read {}", &[&key]),
            Action::Write(value) => phrases.fill("write {} = {}", &[&key, &value_text(value)]),
            Action::Update(Update::Add(addend), _) => {
                phrases.fill("add {} to {}", &[&addend, &key])
            }
            Action::Update(Update::Swap { from, to }, _) => {
                phrases.fill("write {} = {} if it is {}", &[&key, &to, &from])
            }
        }
    }
}

impl fmt::Display for Request {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.phrased(Phrases::ENGLISH))
    }
}

impl Answer {
    pub(crate) fn phrased(&self, phrases: Phrases) -> String {
        let key = key_name(self.0.key);
        let value = value_text(self.0.action.result());
        let pattern = match self.0.action {
            Action::Read(None) => "{} is null",
            Action::Read(_) => "{} is {}",
            action if action.changes() => "{} = {} is written",
            _ => "{} is still {}",
        };
        phrases.fill(pattern, &[&key, &value])
    }
}

impl fmt::Display for Answer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.phrased(Phrases::ENGLISH))
    }
}

/// What is wrong with an answer, in English. Clients are called C1, C2 and so on.
pub(crate) fn broken_answer(broken: IllegalResponse) -> String {
    broken_answer_of(&format!("C{}", broken.client + 1), broken)
}

/// The same with the client's own name.
pub(crate) fn broken_answer_of(client: &str, broken: IllegalResponse) -> String {
    let IllegalResponse { access, why, .. } = broken;
    let key = key_name(access.key);
    let value = value_text(access.action.result());
    let told = match access.action.changes() {
        false => format!("{client} read {key} = {value}"),
        true => format!("{client} wrote {key} = {value}"),
    };
    match why {
        Broken::Replaced => {
            format!("Stale read: {told}, which was overwritten before the read began")
        }
        Broken::NoOrder(Contradiction::NeverWritten) => {
            format!("Not linearizable: {told}, which was never written")
        }
        Broken::NoOrder(Contradiction::NoWay) => {
            format!("Not linearizable: {told}, but no order that respects real time gives that")
        }
        Broken::NoOrder(Contradiction::BothBefore(other)) => {
            let other = value_text(other);
            format!("Not linearizable: {told} after {key} = {other} had already replaced it")
        }
    }
}
