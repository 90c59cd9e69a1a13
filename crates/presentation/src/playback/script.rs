//! The words and marks of a script's run. These are not methods of [`Player`], all of which are in
//! the page's first download.

use std::any::Any;

use splitbrain_base::lang::{Lang, LocalizedText};
use splitbrain_base::localized;
use splitbrain_sim::time::Time;
use splitbrain_sim::world::World;

use crate::allowance::Allowance;
use crate::cluster_view::ClusterView;
use crate::dyn_protocol::DynProtocol;
use crate::lanes::At;
use crate::picture::CROWD;
use crate::playback::Playback;
use crate::player::{Moment, Picture, Player};
use crate::protocol_view::ProtocolView;
use crate::script::marks::{MarkedNote, Marks};
use crate::script::view::{MessageWords, RecordedTransaction};

/// The most marks, and the most messages with words, that the diagram of a run has.
const MARKS_MAX: usize = 2_000;

/// The playback behind a player, if it runs a script.
fn of_script(player: &dyn Player) -> Option<&Playback<DynProtocol>> {
    let any: &dyn Any = player;
    any.downcast_ref().filter(|_| player.steps_taken() > 0)
}

impl<P: ProtocolView> Playback<P> {
    /// The text of a message: in its script's words, if it has any.
    pub(super) fn message_text(&self, message: &P::Message, lang: Lang) -> String {
        match self.protocol().script_view().message_words(message, lang) {
            Some(words) => words.label,
            None => message.to_string(),
        }
    }

    fn message_words(&self, id: u32, lang: Lang) -> Option<MessageWords> {
        let record = self.run.trace().messages.get(id as usize)?;
        self.protocol().script_view().message_words(&record.message, lang)
    }

    /// The words on a message's arrow, if they are not just its label.
    fn arrow_words(&self, id: u32) -> Option<LocalizedText> {
        let trace = self.run.trace();
        let record = trace.messages.get(id as usize)?;
        let [en, zh] = [Lang::En, Lang::Zh].map(|lang| self.message_words(id, lang));
        let words = en.zip(zh).map(|(en, zh)| LocalizedText::new(en.payload, zh.payload));
        if !trace.is_retransmitted(record) {
            return words;
        }
        let label = || LocalizedText::same(self.protocol().message_label(&record.message));
        let words = words.unwrap_or_else(label);
        Some(localized!("{} (sent again)", "{}（重传）", words))
    }

    /// The script's `ending`. It is withheld after a violation, which it would gloss over.
    pub(super) fn script_ending(&self, world: &World<P>, at: Moment) -> Option<LocalizedText> {
        let ending = self.protocol().script_view().ending(world, self.goal(at.applied).1)?;
        let mut findings = self.run.trace().observations.iter();
        let is_violated =
            findings.any(|(event, found)| *event < at.applied && found.violates.is_some());
        (!is_violated).then_some(ending)
    }
}

/// The marks of the run so far; none unless it is that of a script.
pub fn marks(player: &dyn Player) -> Marks {
    let Some(playback) = of_script(player) else { return Marks::default() };
    let trace = playback.run.trace();
    let notes = trace.notes.iter().filter_map(|(event, note)| {
        let mark = playback.protocol().script_view().mark(note)?;
        let at = At { event: *event, time: trace.time(*event) };
        Some(MarkedNote { at, node: trace.events[*event as usize].node?, mark })
    });
    let allowance = Allowance::of(player);
    let ids = (0..trace.messages.len() as u32).take_while(|_| allowance.is_left());
    let words = ids.filter_map(|id| Some((id, playback.arrow_words(id)?)));
    Marks {
        is_script: true,
        notes: notes.take(MARKS_MAX).collect(),
        words: words.take(MARKS_MAX).collect(),
    }
}

/// Returns a copy of the picture with a script's messages in Chinese, and translates them in its
/// `view`. `None` if there is nothing to translate.
pub fn worded_picture(
    player: &dyn Player,
    picture: &Picture,
    view: &mut ClusterView,
    lang: Lang,
) -> Option<Picture> {
    let playback =
        of_script(player).filter(|_| lang == Lang::Zh && picture.flying.len() <= CROWD)?;
    let mut picture = picture.clone();
    for (flying, look) in picture.flying.iter_mut().zip(&mut view.messages) {
        if let Some(words) = playback.message_words(flying.message, lang) {
            flying.label = words.label;
            look.payload = Some(words.payload);
        }
    }
    Some(picture)
}

/// The time of each of a script's first events, with the transactions that it has recorded by then.
pub fn recorded_transactions(
    player: &dyn Player,
    count: u32,
) -> impl Iterator<Item = (Time, Vec<RecordedTransaction>)> {
    let playback = of_script(player);
    let mut seen = Default::default();
    (0..count).map_while(move |index| {
        let run = &playback?.run;
        let view = playback?.protocol().script_view();
        let so_far =
            run.with_state_at(index + 1, |sim, _| view.record_transactions(&mut seen, sim.world()));
        Some((run.trace().time(index), so_far))
    })
}

/// What a script says of its run, which has settled by this moment.
pub fn ending(player: &dyn Player, at: Moment) -> Option<LocalizedText> {
    let playback = of_script(player)?;
    playback.run.with_state_at(at.applied, |sim, _| playback.script_ending(sim.world(), at))
}
