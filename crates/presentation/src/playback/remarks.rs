//! Collects the protocol's remarks on an event, its refusal and its explanations.

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_sim::protocol::{Effect, Protocol};
use splitbrain_sim::recording::trace::{EventRecord, MessageRecord, Trace};

use crate::note_text::{NoteContext, NoteText};
use crate::playback::{Playback, on_event};
use crate::player::{EventCategory, Moment, Player};
use crate::protocol_view::ProtocolView;
use crate::refusal::Refusal;
use crate::remark::{Remark, RemarkKind, Remarked};
use crate::request_form;
use crate::request_form::Requester;
use crate::run_views::{ClientRun, LogRun, RingRun, RunWords};
use crate::topics::logs::Origin;
use crate::topics::logs::commit_word::commit_word;
use crate::topics::ring_report::ToldRequest;

/// A script may write any number of notes in one event.
const REMARKS_MAX: usize = 8;

/// The most findings that `findings` returns.
pub(super) const FINDINGS_MAX: usize = 4_000;

impl<P: ProtocolView> RunWords for Playback<P> {
    fn notes(&self, index: u32) -> Vec<LocalizedText> {
        let notes = self.notes_on(index).iter();
        notes.map(|(_, note)| self.note_label(note, self.naming())).collect()
    }

    fn remarks(&self, index: u32) -> Vec<Remark> {
        let (protocol, naming) = (self.protocol(), self.naming());
        let trace = self.run.trace();
        let notes = self.texts_on(&trace.notes, index);
        let mut remarks = Vec::from_iter(notes.filter_map(|text| text.remark));

        let found = on_event(&trace.observations, index).iter();
        for (_, found) in found.filter(|(_, found)| found.violates.is_none()).take(REMARKS_MAX) {
            let mut remark = protocol.remark(Remarked::Finding(&found.finding), naming);
            if remark.is_none() && protocol.log_view().tells_commitment(&found.finding) {
                remark = self.inherited_commit(index, &found.finding);
            }
            remarks.extend(remark.map(|remark| Remark { is_sentence: true, ..remark }));
        }
        remarks.extend(self.reports(index).into_iter().map(|report| report.remark));

        // The trace does not keep responses. Those to clients with a session are in the lanes.
        let answers = trace.events.get(index as usize).is_some_and(|event| event.answers);
        if answers
            && !self.run_log.lanes.is_answer(index)
            && let Some(event) = self.run.replay(index)
        {
            let responses = event.effects.iter().filter_map(|effect| match effect {
                Effect::Reply(response) => protocol.remark(Remarked::Response(response), naming),
                _ => None,
            });
            remarks.extend(responses.take(REMARKS_MAX));
        }

        let length: usize = remarks.iter().map(|remark| remark.text.en.len()).sum();
        self.text_steps.update(|steps| steps + length as u64);
        remarks
    }

    fn refusal(&self, index: u32) -> Option<Refusal> {
        let trace = self.run.trace();
        let explained = self.texts_on(&trace.explained_notes, index);
        let mut texts = explained.chain(self.texts_on(&trace.notes, index));
        texts.find_map(|text| Some(Refusal { replaces: text.remark, ..text.refusal? }))
    }

    fn explanations(&self, index: u32) -> Vec<Remark> {
        let trace = self.run.trace();
        let texts = self.texts_on(&trace.explained_notes, index).filter(|it| it.refusal.is_none());
        let mut remarks = Vec::from_iter(texts.filter_map(|text| text.remark));

        for (_, finding) in on_event(&trace.explained_findings, index) {
            let remark = self.protocol().remark(Remarked::Finding(finding), self.naming());
            remarks.extend(remark.map(|remark| Remark { is_sentence: true, ..remark }));
        }
        remarks
    }

    fn outcome_text(&self, at: Moment) -> Option<LocalizedText> {
        self.with_observed(at, |observed, _| self.protocol().outcome_text(observed))
    }

    fn findings(&self) -> Vec<(u32, LocalizedText)> {
        let found = self.run.trace().observations.iter().take(FINDINGS_MAX);
        let naming = self.naming();
        found
            .map(|(event, found)| (*event, self.protocol().finding(&found.finding, naming)))
            .collect()
    }

    fn finding_identities(&self) -> Vec<(u32, u64)> {
        self.identities_of_findings()
    }
}

impl<P: ProtocolView> Playback<P> {
    pub(super) fn told_request_at(&self, event: u32) -> Option<ToldRequest> {
        let (node, word) = (self.outline(event)?.node?, self.request_word(event)?);

        // Clients make too many requests to replay the run for each.
        let (form, _) = request_form::read(&self.cluster.requests, word);
        if request_form::requester(&self.cluster, node, &form) != Requester::Operator {
            return None;
        }
        let view = self.protocol().ring_view();
        self.run.with_state_at(event, |sim, _| view.told_request(sim.world(), node, word))
    }

    /// The remark on a client's entry that `event` commits together with a later entry, such as a
    /// new leader's no-op, which is no news itself.
    fn inherited_commit(&self, event: u32, commitment: &P::Finding) -> Option<Remark> {
        let time = self.outline(event)?.time;
        let logs = self.logs(Moment { applied: event + 1, time })?;
        let last = logs.committed;
        let is_of_client = |index: &u32| {
            self.protocol()
                .log_view()
                .committed_origin(commitment, *index)
                .is_some_and(|origin| origin != Origin::Server)
        };
        if is_of_client(&last) {
            return None;
        }
        let before = self.logs(Moment { applied: event, time })?.committed;
        let index = (before + 1..last).rfind(is_of_client)?;
        let (command, later) = (logs.committed_at(index)?, logs.committed_at(last)?);
        Some(RemarkKind::Outcome.says(localized!(
            "entry {index} ({command}) is {}, together with entry {last} ({later})",
            "条目 {index}（{command}）随条目 {last}（{later}）一同{}",
            commit_word(self)
        )))
    }

    /// Words those of `notes` that are on one event.
    fn texts_on(&self, notes: &[(u32, P::Note)], index: u32) -> impl Iterator<Item = NoteText> {
        on_event(notes, index).iter().take(REMARKS_MAX).map(move |(_, note)| {
            let trace = self.run.trace();
            let event = &trace.events[index as usize];
            let received = delivered(trace, event);
            let handled = delivered(trace, start_of_reaction(trace, event));
            let sender = handled.and_then(|it| self.cluster.nodes.get(it.from.index()));
            let context = NoteContext {
                node: event.node,
                naming: self.naming(),
                received: received.map(|it| &it.message),
                from: sender.map_or("", |sender| &sender.name),
            };
            self.protocol().note(note, &context)
        })
    }
}

fn delivered<'a, P: Protocol>(
    trace: &'a Trace<P>,
    event: &EventRecord,
) -> Option<&'a MessageRecord<P>> {
    match (event.category, event.message.get()) {
        (EventCategory::Deliver, Some(id)) => trace.messages.get(id as usize),
        _ => None,
    }
}

/// A reaction goes on after a forced write, in a later event than the one that began it.
fn start_of_reaction<'a, P: Protocol>(
    trace: &'a Trace<P>,
    mut event: &'a EventRecord,
) -> &'a EventRecord {
    use EventCategory::{Lost, Pause, Resume, Synced, Tamper};
    while matches!(event.category, Synced | Pause | Resume | Tamper | Lost)
        && let Some(previous) = event.previous.get()
    {
        event = &trace.events[previous as usize];
    }
    event
}
