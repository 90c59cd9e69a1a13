//! Computes the identities of a run's events and findings.
//!
//! A protocol's values count in the notation of the run's text, and not in its view's words. Their
//! own hashes would include fields that no reader sees, such as a nonce, and numbers that shift
//! with each edit of a script.

use std::hash::Hasher;
use std::mem::discriminant;

use splitbrain_sim::event::{Event, EventKind, MessageId};
use splitbrain_sim::fingerprint::Fingerprint;
use splitbrain_sim::protocol::{Effect, NodeId};

use crate::comparison::identity::{EventIdentity, fingerprint};
use crate::playback::Playback;
use crate::playback::remarks::FINDINGS_MAX;
use crate::protocol_view::ProtocolView;

impl<P: ProtocolView> Playback<P> {
    pub(super) fn identity_of(&self, index: u32) -> Option<EventIdentity> {
        let record = *self.run.trace().events.get(index as usize)?;
        let event = self.replay_for_text(index)?;
        let notes = self.notes_on(index).iter();
        Some(EventIdentity {
            time: record.time,
            node: record.node,
            cause: self.cause_fingerprint(&event.kind),
            effects: self.effects_fingerprint(&event),
            notes: notes.map(|(_, note)| fingerprint(&note.to_string())).collect(),
        })
    }

    pub(super) fn identities_of_findings(&self) -> Vec<(u32, u64)> {
        let found = self.run.trace().observations.iter().take(FINDINGS_MAX);
        found.map(|(event, found)| (*event, fingerprint(&found.finding.to_string()))).collect()
    }

    fn message_fingerprint(&self, id: MessageId) -> u64 {
        let record = self.run.trace().messages.get(id as usize);
        fingerprint(&record.map(|sent| (sent.from, sent.to, sent.nth, sent.message.to_string())))
    }

    fn cause_fingerprint(&self, kind: &EventKind<P>) -> u64 {
        let message = |id: &MessageId| self.message_fingerprint(*id);
        let details = match kind {
            EventKind::Asked { request, .. } | EventKind::Refused { request, .. } => {
                fingerprint(&request.to_string())
            }
            EventKind::Fired { timer, .. } => fingerprint(&timer.to_string()),
            EventKind::Chose { choice, .. } => fingerprint(&choice.to_string()),
            EventKind::Delivered { id, .. }
            | EventKind::Duplicated { id }
            | EventKind::Corrupted { id }
            | EventKind::Lied { id, .. } => message(id),
            EventKind::Lost { id, reason } => fingerprint(&(message(id), reason)),
            EventKind::Delayed { id, by_us, .. } => fingerprint(&(message(id), by_us)),
            EventKind::Twinned { node, side, is_new, .. } => fingerprint(&(node, side, is_new)),
            EventKind::HealedEverything { .. } => 0,
            without_messages => fingerprint(without_messages),
        };
        fingerprint(&(discriminant(kind), details))
    }

    fn effects_fingerprint(&self, event: &Event<P>) -> u64 {
        let me = self.original(event.kind.node().unwrap_or(NodeId(0)));
        let mut hash = Fingerprint::default();
        for effect in &event.effects {
            hash.add(&discriminant(effect));
            match effect {
                // `event.sent` has the messages, with their numbers on the link and their copies.
                Effect::Send { .. } => {}
                Effect::SetTimer { timer, span } => hash.add(&(timer.to_string(), span)),
                Effect::CancelTimer { timer } => hash.add(&timer.to_string()),
                Effect::Persist(record) | Effect::Write(record) => {
                    hash.add(&self.protocol().disk(me, record));
                }
                Effect::Choose(choices) => {
                    choices.iter().for_each(|choice| hash.add(&choice.to_string()));
                }
                Effect::Reply(response) => hash.add(&response.to_string()),
                Effect::Note(note) => hash.add(&note.to_string()),
            }
        }
        for sent in &event.sent {
            hash.add(&(sent.to, sent.nth, sent.is_copy, sent.message.to_string()));
        }
        hash.finish()
    }
}
