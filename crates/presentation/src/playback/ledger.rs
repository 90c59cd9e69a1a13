//! Enters the events of a run in its ledger of requests.

use splitbrain_judge::session::SessionStep;
use splitbrain_sim::event::{Event, EventKind};
use splitbrain_sim::protocol::{Effect, NodeId};

use crate::clients::ledger::Ledger;
use crate::events::lanes::At;
use crate::protocol_view::ProtocolView;
use crate::topics::costs::Attribution;

impl Ledger {
    /// Enters an event of a node. Only a client node has the `steps` of a session.
    pub(super) fn watch<P: ProtocolView>(
        &mut self,
        protocol: &P,
        event: &Event<P>,
        (node, at): (NodeId, At),
        steps: Option<&[SessionStep]>,
    ) {
        let first = event.sent.iter().find(|sent| !sent.is_copy).map(|sent| &sent.message);
        if matches!(event.kind, EventKind::Asked { .. } | EventKind::Refused { .. }) {
            self.begin(
                node,
                at,
                first.and_then(|it| protocol.cost_view().work(Attribution::Message(it))),
            );
        }

        if matches!(event.kind, EventKind::Crashed { .. } | EventKind::Refused { .. }) {
            while self.end(node, None, (at, false)) {}
        }

        let mut is_answered = false;
        for step in steps.unwrap_or_default() {
            if let SessionStep::Answered(access) = *step {
                self.set_access(node, at, access);
                is_answered = self.end(node, None, (at, true));
            }
        }
        // A session's answer comes with a reply to the same request.
        if !is_answered {
            for effect in &event.effects {
                if let Effect::Reply(response) = effect {
                    let work = protocol.cost_view().work(Attribution::Response(response));
                    self.end(node, work.as_deref(), (at, true));
                }
            }
        }

        let Some(steps) = steps else { return };
        if let Some(SessionStep::Begun(access)) = steps.last() {
            self.set_access(node, at, *access);
        }
        if let Some(message) = first {
            self.send(node, protocol.message_kind(message), at.event);
        }
    }
}
