//! One event in words, and the events that it is causally related to.

use splitbrain_base::lang::Lang;
use splitbrain_base::text;
use splitbrain_sim::event::Event;

use crate::clients::history::ClientAct;
use crate::naming::Naming;
use crate::playback::{Playback, pick};
use crate::player::{Cone, EventView, Player};
use crate::protocol_view::ProtocolView;
use crate::run_views::{ClientRun, RingRun};
use crate::script::words::told;
use crate::text::event_text;

/// The cost of formatting one effect, counted in interpreter steps.
const EFFECT_TEXT_STEPS: u64 = 100;

impl<P: ProtocolView> Playback<P> {
    pub(super) fn event_view(&self, index: u32, lang: Lang) -> Option<EventView> {
        self.event_with(index, lang, &|message| self.message_text(message, lang))
    }

    pub(super) fn event_for_readers(&self, index: u32, lang: Lang) -> Option<EventView> {
        let words = |message: &P::Message| self.message_for_readers(message, Naming::WithId, lang);
        let mut event = self.event_with(index, lang, &words)?;
        if let Some((node, request)) = event.node.zip(self.request_word(index)) {
            let asked = match self.told_request(index) {
                Some(request) => request.sentence.get(lang).to_string(),
                None => told(self, node, request, lang),
            };
            let acts = self.acts(index);
            event.text = if acts.iter().any(|act| matches!(act, ClientAct::Refused(_))) {
                text!(lang, "is down when {asked}", "{asked}，但它已崩溃")
            } else {
                asked
            };
        }
        Some(event)
    }

    pub(super) fn message_for_readers(
        &self,
        message: &P::Message,
        naming: Naming,
        lang: Lang,
    ) -> String {
        let words = self.protocol().cost_view().message_text(message, naming, lang);
        words.unwrap_or_else(|| self.message_text(message, lang))
    }

    fn event_with(
        &self,
        index: u32,
        lang: Lang,
        message_text: &dyn Fn(&P::Message) -> String,
    ) -> Option<EventView> {
        let record = *self.run.trace().events.get(index as usize)?;
        let event = self.replay_for_text(index)?;
        let notes = self.notes_on(index).iter();
        // In English, details show a note in the protocol's own words, as in the run's text.
        let note_text = |note: &P::Note| match lang {
            Lang::En => note.to_string(),
            Lang::Zh => self.note_label(note, Naming::ForPrograms).zh,
        };
        Some(EventView {
            index,
            time: record.time,
            node: record.node,
            kind: record.category,
            fault: record.fault.get(),
            message: record.message.get(),
            sent: self.run.trace().sent(index).collect(),
            text: event_text::summary_with(&self.run, &event, lang, message_text),
            details: event_text::details_with(&self.run, &event, lang, &note_text, message_text),
            notes: notes
                .map(|(_, note)| pick(self.note_label(note, Naming::ForPrograms), lang))
                .collect(),
        })
    }

    /// Replays an event, and counts the cost of formatting its effects.
    pub(super) fn replay_for_text(&self, index: u32) -> Option<Event<P>> {
        let event = self.run.replay(index)?;
        let parts = event.effects.len().max(1) as u64;
        self.text_steps.update(|steps| steps + EFFECT_TEXT_STEPS * parts);
        Some(event)
    }

    pub(super) fn cone_of(&self, event: u32) -> Cone {
        if event >= self.event_count() {
            return Cone::default();
        }
        let trace = self.run.trace();
        Cone { past: trace.past(event), future: trace.future(event) }
    }
}
