//! A node's view of the members: which update overrides which, suspicion, and refutation.

use std::hash::Hasher;
use std::sync::Arc;

use litemap::LiteMap;
use splitbrain_sim::fingerprint::Fingerprint;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Span;

use crate::swim::timeouts::CONFIRMATIONS;
use crate::swim::{Node, Note, Timer, Update};

/// At the same incarnation, a later variant overrides an earlier one.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Status {
    #[default]
    Alive,
    Suspect,
    Dead,
}

/// What a node believes about one member. A greater entry overrides a lesser one.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Entry {
    pub incarnation: u32,
    pub status: Status,
}

/// A node's view. It stores only the entries that have changed since the node started, and its
/// copies share them.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Members {
    /// Comes first, so that different views compare as such without a look at their entries.
    checksum: u64,
    entries: Arc<LiteMap<NodeId, Entry>>,
}

impl Members {
    pub fn get(&self, member: NodeId) -> Entry {
        self.entries.get(&member).copied().unwrap_or_default()
    }

    /// The entries that have changed, in the order of their members.
    pub fn entries(&self) -> impl Iterator<Item = (NodeId, Entry)> {
        self.entries.iter().map(|(member, entry)| (*member, *entry))
    }

    /// The members that are suspect, or those that are dead.
    pub(super) fn with_status(&self, status: Status) -> impl Iterator<Item = NodeId> {
        self.entries().filter(move |(_, entry)| entry.status == status).map(|(member, _)| member)
    }

    /// A number that changes with the view.
    pub(super) fn checksum(&self) -> u64 {
        self.checksum
    }

    fn set(&mut self, member: NodeId, entry: Entry) {
        let before = Arc::make_mut(&mut self.entries).insert(member, entry);
        for entry in [before.unwrap_or_default(), entry] {
            let mut hash = Fingerprint::default();
            hash.add(&(member, entry));
            self.checksum ^= hash.finish();
        }
    }
}

/// A suspicion in progress. Its timer fires at each of the possible timeouts in turn, so Lifeguard
/// can shorten it without reading a clock.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Suspicion {
    /// The first accuser, and those that have confirmed it. Only Lifeguard has any.
    accusers: [Option<NodeId>; CONFIRMATIONS + 1],
    timeouts_passed: u8,
}

impl Suspicion {
    /// Adds an accuser, and returns whether it is a new one that counts.
    fn confirm(&mut self, accuser: NodeId) -> bool {
        if self.accusers.contains(&Some(accuser)) {
            return false;
        }
        let free = self.accusers.iter_mut().find(|slot| slot.is_none());
        free.map(|slot| *slot = Some(accuser)).is_some()
    }

    fn has_expired(&self, confirmations_expected: usize) -> bool {
        let confirmations = self.accusers[1..].iter().flatten().count();
        usize::from(self.timeouts_passed) > confirmations_expected.saturating_sub(confirmations)
    }
}

impl Node<'_> {
    /// Merges an update from a message into the view.
    pub(super) fn hear(&mut self, update: Update) {
        let known = self.state.members.get(update.member);
        let overrides =
            if self.swim.orders_updates { update.entry > known } else { update.entry != known };
        if update.member == self.me {
            if overrides && update.entry.status != Status::Alive {
                self.refute(update.entry.max(known).incarnation.saturating_add(1));
            }
        } else if overrides {
            self.fx.note(Note::Hears(update.member, update.entry.status));
            self.adopt(update);
        } else if update.entry == known {
            self.confirm(update);
        } else if update.entry.status != known.status {
            self.fx.explain(Note::IgnoresUpdate(update.member));
        }
    }

    /// Draws the conclusion from a probe that has failed.
    pub(super) fn accuse(&mut self, member: NodeId) {
        let known = self.state.members.get(member);
        let entry = Entry { status: Status::Suspect, ..known };
        let update = Update { member, entry, accuser: self.swim.has_lifeguard.then_some(self.me) };
        match known.status {
            Status::Alive if self.swim.suspects_first => {
                self.fx.note(Note::Suspects(member));
                self.adopt(update);
            }
            Status::Alive => self.declare(member),
            Status::Suspect => self.confirm(update),
            Status::Dead => {}
        }
    }

    pub(super) fn suspicion_timeout(&mut self, member: NodeId) {
        let Some(suspicion) = self.state.suspicions.get_mut(&member) else { return };
        suspicion.timeouts_passed += 1;
        if suspicion.has_expired(self.swim.confirmations_expected()) {
            return self.declare(member);
        }
        let (timeouts, next) = (self.swim.suspicion_us, usize::from(suspicion.timeouts_passed));
        let rest = Span::exactly(timeouts[next] - timeouts[next - 1]);
        self.fx.set_timer(Timer::Suspicion(member), rest);
    }

    /// Takes a new incarnation and gossips it. It is on disk before any message reveals it.
    pub(super) fn announce(&mut self, incarnation: u32) {
        let entry = Entry { incarnation, status: Status::Alive };
        self.adopt(Update { member: self.me, entry, accuser: None });
        self.fx.write_forced(Some(incarnation));
    }

    /// The node's own entry for a member, as an update.
    pub(super) fn update_on(&self, member: NodeId) -> Update {
        Update { member, entry: self.state.members.get(member), accuser: None }
    }

    fn refute(&mut self, incarnation: u32) {
        self.fx.note(Note::Refutes(incarnation));
        self.adjust_health(1);
        self.announce(incarnation);
    }

    fn declare(&mut self, member: NodeId) {
        self.fx.note(Note::Declares(member));
        let entry = Entry { status: Status::Dead, ..self.state.members.get(member) };
        self.adopt(Update { member, entry, accuser: None });
    }

    /// Counts another accuser of a suspect, and passes the news on.
    fn confirm(&mut self, update: Update) {
        let suspicion = self.state.suspicions.get_mut(&update.member);
        let Some((suspicion, accuser)) = suspicion.zip(update.accuser) else { return };
        if suspicion.confirm(accuser) {
            self.state.gossip.push(update);
            if suspicion.has_expired(self.swim.confirmations_expected()) {
                self.declare(update.member);
            }
        }
    }

    fn adopt(&mut self, update: Update) {
        let Update { member, entry, accuser } = update;
        self.state.members.set(member, entry);
        self.state.gossip.push(update);
        if entry.status == Status::Suspect {
            let mut suspicion = Suspicion::default();
            suspicion.accusers[0] = accuser;
            self.state.suspicions.insert(member, suspicion);
            self.fx.set_timer(Timer::Suspicion(member), Span::exactly(self.swim.suspicion_us[0]));
        } else if self.state.suspicions.remove(&member).is_some() {
            self.fx.cancel_timer(Timer::Suspicion(member));
        }
    }
}

#[cfg(test)]
mod tests {
    use splitbrain_sim::params::Params;
    use splitbrain_sim::protocol::{Configured, Effect, Effects};

    use super::*;
    use crate::swim::{State, Swim};

    /// When a node declares a suspect dead if it hears of the accusers at these times, in ms.
    fn declared_at(accusations: &[(u64, u16)]) -> u64 {
        let swim = Swim::from_params(&Params::default()).expect("the defaults");
        let (member, entry) = (NodeId(7), Entry { incarnation: 0, status: Status::Suspect });
        let (mut state, mut due, mut left) = (State::default(), u64::MAX, accusations.iter());
        loop {
            let mut fx = Effects::new(0);
            let mut node = Node { swim: &swim, me: NodeId(0), state: &mut state, fx: &mut fx };
            let mut now = due;
            match left.clone().next().filter(|(at, _)| *at < due) {
                Some((at, accuser)) => {
                    (now, _) = (*at, left.next());
                    node.hear(Update { member, entry, accuser: Some(NodeId(*accuser)) });
                }
                None => node.suspicion_timeout(member),
            }
            for effect in fx.take() {
                match effect {
                    Effect::SetTimer { span, .. } => due = now + span.min_us / 1_000,
                    Effect::Note(Note::Declares(_)) => return now,
                    _ => {}
                }
            }
        }
    }

    #[test]
    fn each_of_two_independent_confirmations_shortens_a_suspicion() {
        assert_eq!(declared_at(&[(0, 1)]), 24_000);
        assert_eq!(declared_at(&[(0, 1), (10, 1)]), 24_000);
        assert_eq!(declared_at(&[(0, 1), (10, 2), (20, 2)]), 11_381);
        assert_eq!(declared_at(&[(0, 1), (10, 2), (20, 3), (30, 4)]), 4_000);
        // The shorter timeout has already passed when the confirmation arrives.
        assert_eq!(declared_at(&[(0, 1), (15_000, 2)]), 15_000);
        assert_eq!(declared_at(&[(0, 1), (10, 2), (5_000, 3)]), 5_000);
    }
}
