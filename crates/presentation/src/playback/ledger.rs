//! Enters the events of a run in its ledger of requests.

use splitbrain_judge::session::SessionStep;
use splitbrain_sim::event::{Event, EventKind};
use splitbrain_sim::protocol::{Effect, NodeId};

use crate::clients::ledger::{Addressee, Ledger, Subject};
use crate::events::lanes::requests::{RequestStep, TimedStep};
use crate::events::lanes::{At, Clients};
use crate::protocol_view::ProtocolView;

impl Ledger {
    /// Enters an event of a node. Only a client node has the `steps` of a session, and only a node
    /// with outside clients has `served` them.
    pub(super) fn watch<P: ProtocolView>(
        &mut self,
        protocol: &P,
        event: &Event<P>,
        (node, at): (NodeId, At),
        steps: Option<&[SessionStep]>,
        served: &[TimedStep],
    ) {
        if matches!(event.kind, EventKind::Asked { .. } | EventKind::Refused { .. }) {
            self.begin(node, at, served.iter().find_map(subject));
        }
        if matches!(event.kind, EventKind::Crashed { .. } | EventKind::Refused { .. }) {
            while self.end(node, Addressee::Oldest, (at, false)) {}
        }

        let replies = event.effects.iter().filter(|it| matches!(it, Effect::Reply(_))).count();
        match protocol.client_view().clients() {
            Clients::Readers | Clients::Transactors => self.answer_by_name(served, replies),
            Clients::Nodes | Clients::Others => {
                self.answer_in_order((node, at), steps, replies);
            }
        }

        let Some(steps) = steps else { return };
        if let Some(SessionStep::Begun(access)) = steps.last() {
            self.set_access(node, at, *access);
        }
        if let Some(sent) = event.sent.iter().find(|sent| !sent.is_copy) {
            self.send(node, protocol.message_kind(&sent.message), at.event);
        }
    }

    /// Enters the answers of a node that works on many requests at once. Some of those, such as an
    /// operator's, never get one.
    fn answer_by_name(&mut self, served: &[TimedStep], replies: usize) {
        for TimedStep { node, at, step } in served {
            let addressee = match step {
                RequestStep::Asked { request: None, .. } if replies > 0 => {
                    Addressee::AskedIn(at.event)
                }
                RequestStep::Ended { request, .. } => Addressee::Named(request),
                RequestStep::GaveUp { key } => Addressee::OfKey(key),
                _ => continue,
            };
            self.end(*node, addressee, (*at, true));
        }
    }

    /// Enters the answers of a node that doesn't say which requests they belong to.
    fn answer_in_order(
        &mut self,
        (node, at): (NodeId, At),
        steps: Option<&[SessionStep]>,
        mut replies: usize,
    ) {
        // A session's answer comes with a reply to the same request.
        for step in steps.unwrap_or_default() {
            if let SessionStep::Answered(access) = *step {
                self.set_access(node, at, access);
                self.end(node, Addressee::Oldest, (at, true));
                replies = 0;
            }
        }

        // As in histories, a server's immediate reply belongs to the request that caused it.
        if steps.is_none()
            && replies > 0
            && self.end(node, Addressee::AskedIn(at.event), (at, true))
        {
            replies -= 1;
        }
        for _ in 0..replies {
            self.end(node, Addressee::Oldest, (at, true));
        }
    }
}

/// The subject of the request that a step takes, if it gives that a name.
fn subject(timed: &TimedStep) -> Option<Subject> {
    let RequestStep::Asked { request, accesses } = &timed.step else { return None };
    let keys = accesses.iter().map(|access| access.key.clone()).collect();
    Some(Subject { name: request.clone()?, keys })
}
