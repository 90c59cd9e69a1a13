//! Collects the protocol's remarks on an event.

use splitbrain_sim::protocol::Effect;

use crate::playback::Playback;
use crate::protocol_view::ProtocolView;
use crate::remark::{Remark, Remarked};

/// A script may write any number of notes in one event.
const REMARKS_MAX: usize = 8;

impl<P: ProtocolView> Playback<P> {
    pub(super) fn remarks_on(&self, index: u32) -> Vec<Remark> {
        let protocol = self.protocol();
        let trace = self.run.trace();
        let notes = self.notes_on(index).iter().take(REMARKS_MAX);
        let mut remarks: Vec<Remark> =
            notes.filter_map(|(_, note)| protocol.remark(Remarked::Note(note))).collect();
        let first = trace.observations.partition_point(|(event, _)| *event < index);
        let found = trace.observations[first..].iter().take_while(|(event, _)| *event == index);
        for (_, found) in found.filter(|(_, found)| found.violates.is_none()).take(REMARKS_MAX) {
            let remark = protocol.remark(Remarked::Finding(&found.finding));
            remarks.extend(remark.map(|remark| Remark { is_sentence: true, ..remark }));
        }
        // The trace does not keep responses. Those to clients with a session are in the lanes.
        let answers = trace.events.get(index as usize).is_some_and(|event| event.answers);
        if answers
            && !self.cost_tracker.lanes.is_answer(index)
            && let Some(event) = self.run.replay(index)
        {
            let responses = event.effects.iter().filter_map(|effect| match effect {
                Effect::Reply(response) => protocol.remark(Remarked::Response(response)),
                _ => None,
            });
            remarks.extend(responses.take(REMARKS_MAX));
        }
        let length: usize = remarks.iter().map(|remark| remark.text.en.len()).sum();
        self.text_steps.update(|steps| steps + length as u64);
        remarks
    }
}
