//! The replicated log of a playback.

use crate::events::lanes::At;
use crate::playback::Playback;
use crate::player::*;
use crate::protocol_view::ProtocolView;
use crate::run_views::LogRun;
use crate::topics::logs::signatures::Signatures;
use crate::topics::logs::{LogMessage, Logs, Origin};

impl<P: ProtocolView> LogRun for Playback<P> {
    fn logs(&self, at: Moment) -> Option<Logs> {
        let committed = self.last_commitment(at);
        self.run.with_state_at(at.applied, |sim, _| {
            self.protocol().log_view().logs(sim.world(), committed)
        })
    }

    fn signatures(&self, at: Moment) -> Option<Signatures> {
        let view = self.protocol().log_view();
        let committed = self.last_commitment(at);
        self.run.with_state_at(at.applied, |sim, _| view.signatures(sim.world(), committed))
    }

    fn commitment(&self, index: u32) -> Option<(At, Origin)> {
        let trace = self.run.trace();
        trace.observations.iter().find_map(|(event, found)| {
            let origin = self.protocol().log_view().committed_origin(&found.finding, index)?;
            Some((At { event: *event, time: trace.time(*event) }, origin))
        })
    }

    fn message(&self, id: u32) -> Option<LogMessage> {
        Some(
            self.protocol()
                .log_view()
                .log_message(&self.run.trace().messages.get(id as usize)?.message),
        )
    }
}

impl<P: ProtocolView> Playback<P> {
    /// The last finding before a moment that holds the committed entries of a replicated log.
    fn last_commitment(&self, at: Moment) -> Option<&P::Finding> {
        let found = &self.run.trace().observations;
        let until = found.partition_point(|(event, _)| *event < at.applied);
        let mut newest_first = found[..until].iter().rev().map(|(_, found)| &found.finding);
        newest_first.find(|finding| self.protocol().log_view().tells_commitment(finding))
    }
}
