//! Whether the page has given away the answer to a lesson's question. A later pick is then no
//! prediction.

use splitbrain_catalog as catalog;
use splitbrain_presentation::comparison::identity::fingerprint;
use splitbrain_presentation::player::Player;
use splitbrain_sim::time::Time;

use crate::state::model::{Model, Run};
use crate::state::panels::{Sheet, Tab, TimelineView};
use crate::state::ring::RingAct;

/// Whether the page shows what the lesson's question asks for, in its own run or in a changed one.
pub fn shows_answer(model: &Model) -> bool {
    let (story, panels) = (&model.story, &model.panels);
    let Some((run, asked_at)) = model.run().and_then(|run| Some((run, question_time(run)?))) else {
        return false;
    };

    // A note may be shown on the way to its moment.
    let note = model.shown_note();
    let is_told = note.is_some_and(|note| note.has_author() && note.moment.time > asked_at);
    let reached = note.map_or(run.playhead, |note| note.moment.max(run.playhead));
    let is_played = model.telling.cues.giveaway.is_some_and(|event| event < reached.applied);

    // The list of events has those after the playhead too.
    let shows_details = panels.has_details_open() || panels.sheet == Some(Sheet::Details);
    let lists_events =
        panels.timeline_view == TimelineView::Log || shows_details && panels.tab == Tab::Events;

    // A question may ask where a key is going to be stored.
    let put = model.ring.key.as_deref().and_then(|key| RingAct::Put.word(key));
    let is_looked_up =
        run.scenario.requests.iter().any(|it| it.at > asked_at && Some(it.word) == put);

    is_told || is_played || is_looked_up || lists_events || !story.hides_future()
}

/// The first event of the open lesson that may give its answer away: the first one after its
/// question that is no fault, unless a change has made something happen earlier that belongs
/// there.
pub fn first_event(model: &Model) -> Option<u32> {
    let (lesson, run) = (model.lesson()?, model.run()?);
    let (asked_at, player) = (question_time(run)?, run.player.borrow());
    let is_fault = |event: &u32| player.outline(*event).is_some_and(|it| it.is_fault);
    let after_question = (player.events_until(asked_at)..).find(|event| !is_fault(event))?;

    let mut original = catalog::open(&(catalog::entry(lesson.id)?.make)()).ok()?;
    original.advance(u32::MAX);
    let (all, asked) = (facts(&*original, original.event_count()), original.events_until(asked_at));
    let is_later = |fact: u64| {
        let first = all.iter().filter(|(_, known)| *known == fact).map(|(event, _)| *event).min();
        first.is_some_and(|event| event >= asked)
    };
    let early = facts(&**player, after_question).into_iter().filter(|(_, fact)| is_later(*fact));
    Some(early.map(|(event, _)| event).fold(after_question, u32::min))
}

/// The messages that are sent and the findings that are made in the first events of a run, each
/// with its event. Their fingerprints don't depend on the time.
fn facts(player: &dyn Player, events: u32) -> Vec<(u32, u64)> {
    let mut facts = player.words().finding_identities();
    facts.retain(|(event, _)| *event < events);
    let sent = (0..events).flat_map(|event| player.event_messages(event).1);
    for message in sent.filter_map(|id| player.message(id)) {
        facts.push((message.sent_by, fingerprint(&(message.name.from, message.label))));
    }
    facts
}

/// The time of a run's first question with choices.
pub fn question_time(run: &Run) -> Option<Time> {
    run.edited().story.notes.iter().find(|note| note.prediction.is_some()).map(|note| note.at)
}
