//! The server: stores versions, as a home or in place of one.

use litemap::LiteMap;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Span;

use crate::dynamo::{Dynamo, Fx, Key, Message, Note, Record, ServerId, Siblings, Task, Timer};

const HANDOFF: Span = Span::exactly(100_000);

/// Versions by the home that they are for, and by key.
pub type Copies = LiteMap<(ServerId, Key), Siblings>;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Server {
    pub id: ServerId,
    pub copies: Copies,
    /// The calls that it coordinates, sorted.
    pub tasks: Vec<Task>,
}

impl Server {
    pub fn start(dynamo: &Dynamo, id: ServerId, disk: &Record, fx: &mut Fx) -> Server {
        let server = Server { id, copies: disk.copies.clone(), tasks: Vec::new() };
        server.plan_handoff(dynamo, fx);
        server
    }

    pub fn on_message(&mut self, dynamo: &Dynamo, from: NodeId, message: &Message, fx: &mut Fx) {
        match (message, dynamo.server_of(from)) {
            (Message::Get(call), _) => self.coordinate(dynamo, *call, fx),
            (Message::Put(call, context, data), _) => {
                self.add_version(dynamo, *call, *context, *data, fx);
                self.coordinate(dynamo, *call, fx);
            }
            (Message::Query(call), _) => {
                fx.send(from, Message::Versions(*call, self.versions(dynamo, call.key)));
            }
            (Message::Store(call, home, siblings), _) => {
                self.store(dynamo, (*home, call.key), siblings, fx);
                fx.send(from, Message::Stored(*call));
            }
            (Message::Versions(call, siblings), Some(server)) => {
                self.on_answer(dynamo, *call, server, siblings.clone(), fx);
            }
            (Message::Stored(call), Some(server)) => {
                self.on_answer(dynamo, *call, server, Siblings::default(), fx);
            }
            (Message::Repair(key, siblings), _) => {
                self.store(dynamo, (self.id, *key), siblings, fx)
            }
            (Message::Handoff(key, siblings), _) => {
                self.store(dynamo, (self.id, *key), siblings, fx);
                fx.send(from, Message::Taken(*key, siblings.clone()));
            }
            (Message::Taken(key, siblings), Some(home)) => self.on_taken(home, *key, siblings, fx),
            _ => {}
        }
    }

    /// All that the server has of a key, for whichever home.
    pub fn versions(&self, dynamo: &Dynamo, key: Key) -> Siblings {
        let mut all = Siblings::default();
        for (_, siblings) in self.copies.iter().filter(|((_, known), _)| *known == key) {
            all.add_all(dynamo, siblings);
        }
        all
    }

    pub(super) fn store(
        &mut self,
        dynamo: &Dynamo,
        (home, key): (ServerId, Key),
        new: &Siblings,
        fx: &mut Fx,
    ) {
        let before = self.copies.get(&(home, key)).cloned().unwrap_or_default();
        explain_lost_update(dynamo, &before, new, fx);
        let mut after = before.clone();
        after.add_all(dynamo, new);
        if after == before {
            return;
        }
        let is_first = self.copies.is_empty();
        self.copies.insert((home, key), after.clone());
        fx.note(if home == self.id { Note::Keeps(after) } else { Note::KeepsFor(home, after) });
        self.write(fx);
        if is_first {
            self.plan_handoff(dynamo, fx);
        }
    }

    fn write(&self, fx: &mut Fx) {
        fx.write_forced(Record { starts: 0, copies: self.copies.clone() });
    }

    fn plan_handoff(&self, dynamo: &Dynamo, fx: &mut Fx) {
        if dynamo.hands_off && self.id.0 >= dynamo.homes && !self.copies.is_empty() {
            fx.set_timer(Timer::Handoff, HANDOFF);
        }
    }

    /// Rule 3: a spare server offers each home what it keeps for it, until the home has taken it.
    pub(crate) fn hand_off(&self, dynamo: &Dynamo, fx: &mut Fx) {
        for ((home, key), siblings) in &self.copies {
            fx.send(dynamo.node_of(*home), Message::Handoff(*key, siblings.clone()));
        }
        self.plan_handoff(dynamo, fx);
    }

    /// What has changed since it was sent is kept, and sent again.
    fn on_taken(&mut self, home: ServerId, key: Key, taken: &Siblings, fx: &mut Fx) {
        if self.copies.get(&(home, key)) != Some(taken) {
            return;
        }
        self.copies.remove(&(home, key));
        fx.note(Note::HasHandedOff(home));
        if self.copies.is_empty() {
            fx.cancel_timer(Timer::Handoff);
        }
        self.write(fx);
    }
}

/// Explains that a timestamp is about to decide between two concurrent versions.
fn explain_lost_update(dynamo: &Dynamo, held: &Siblings, new: &Siblings, fx: &mut Fx) {
    let (Some(held), Some(new)) = (held.iter().next(), new.iter().next()) else { return };
    let (kept, lost) = (held.max(new), held.min(new));
    if !dynamo.keeps_siblings && kept.change.data != lost.change.data && !kept.replaces(lost) {
        fx.explain(Note::LastWriteWins { kept: kept.change.data, lost: lost.change.data });
    }
}
