//! Requests, answers and crashes as clients see them, event by event. The history is assembled in
//! `presentation::history`, which is not part of the first download.

use splitbrain_sim::event::EventKind;
use splitbrain_sim::protocol::Effect;

use crate::clients::history::ClientAct;
use crate::playback::Playback;
use crate::protocol_view::ProtocolView;

impl<P: ProtocolView> Playback<P> {
    pub(super) fn responses_and_write_at(&self, index: u32) -> (Vec<String>, bool) {
        let Some(event) = self.run.replay(index) else { return Default::default() };
        let responses = event.effects.iter().filter_map(|effect| match effect {
            Effect::Reply(response) => {
                Some(self.protocol().cost_view().response_text(response, self.naming()))
            }
            _ => None,
        });
        let forces_write = event.effects.iter().any(|effect| matches!(effect, Effect::Persist(_)));
        (responses.collect(), forces_write)
    }

    pub(super) fn client_acts_at(&self, index: u32) -> Vec<ClientAct> {
        let Some(event) = self.run.replay(index) else { return Vec::new() };
        let protocol = self.protocol();
        let asked = match &event.kind {
            EventKind::Asked { request, .. } => {
                Some(ClientAct::Asked(protocol.client_view().operation(request)))
            }
            EventKind::Refused { request, .. } => {
                Some(ClientAct::Refused(protocol.client_view().operation(request)))
            }
            EventKind::Crashed { .. } => Some(ClientAct::Crashed),
            _ => None,
        };
        let answers = event.effects.iter().filter_map(|effect| match effect {
            Effect::Reply(response) => {
                Some(ClientAct::Answered(protocol.client_view().completion(response)))
            }
            _ => None,
        });
        asked.into_iter().chain(answers).collect()
    }
}
