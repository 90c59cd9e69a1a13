//! The outcome of a run in one sentence, and the moment at which it is read.

use splitbrain_base::lang::{Lang, LocalizedText, StaticText};
use splitbrain_base::localized;
use splitbrain_presentation::notes::Note;
use splitbrain_presentation::player::{Moment, Player};
use splitbrain_presentation::verdict::final_state::FinalState;
use splitbrain_presentation::verdict::settling::{EndState, Settling};
use splitbrain_scenario::scenario::Author;
use splitbrain_sim::time::Time;

use crate::Narration;
use crate::ending::Change;
use crate::ending_text::in_words;
use crate::news::before_aftermath;
use crate::noticed::noticed_violation;
use crate::outcome::{Outcome, Purpose, choose};

/// The least simulated time between the previous note and the ending: 4 s at the usual speed.
const GAP_US: u64 = 40_000;

/// What is known of a run besides its events.
#[derive(Clone, Copy, Default)]
pub struct EndingContext<'a> {
    pub change: Option<&'a Change>,
    /// The point of the lesson's step that the run is.
    pub point: Option<StaticText>,
    /// Whether a rerun has shown that a further request would succeed.
    pub is_available: bool,
    /// The run's position, if it is one side of a comparison.
    pub side: Option<usize>,
    /// The time of the last progress on any side.
    pub all_sides: Time,
}

impl EndingContext<'_> {
    /// A sentence about the run, which in a comparison names its side.
    pub(super) fn on_side(&self, player: &dyn Player, text: LocalizedText) -> LocalizedText {
        let Some(nth) = self.side.map(|side| side + 1) else { return text };
        let protocol = player.cluster().protocol;
        localized!("Run {nth} ({}): {}", "第 {nth} 个运行（{}）：{}", protocol, text)
    }
}

/// The note that follows all of `narration`, in a run that is simulated to its end. It has only the
/// outcome, which needs no rerun.
pub fn last_note(
    player: &dyn Player,
    end: &Settling,
    narration: &Narration,
    context: EndingContext,
) -> Note {
    outcome_with_note(player, end, narration, context).1
}

pub(super) fn outcome_with_note(
    player: &dyn Player,
    end: &Settling,
    narration: &Narration,
    context: EndingContext,
) -> (Outcome, Note) {
    let (answer, rule) = match context.change {
        Some(Change::Experiment(answer)) => (Some(*answer).filter(|it| !it.en.is_empty()), None),
        Some(Change::Rule { title, .. }) => (None, Some(*title)),
        None => (None, None),
    };
    let point = if end.state == EndState::Unfinished { answer } else { answer.or(context.point) };
    let state = FinalState::at_end(player, &end.activity);
    let end = &before_aftermath(player, end, state.has_waiting() || state.lacks_leader());
    let is_available = context.is_available;
    let outcome = choose(player, &state, end, Purpose { point, rule, is_available });
    let mut text = in_words(player, &outcome);
    if point.is_none() {
        text = context.on_side(player, text);
    }
    let last = narration.notes.last().map(|note| note.moment.time);
    let broken = narration.violation.as_ref().map(|violation| violation.moment.time);
    let noticed = noticed_violation(player, Lang::En).map(|violation| violation.at);
    let others = context.side.map(|_| context.all_sides);
    let told = last
        .into_iter()
        .chain(broken)
        .chain(noticed)
        .chain(others)
        .fold(end.activity.last_progress, Time::max);
    let time = true_from(player, &state, end, told, is_available);
    let moment = Moment { applied: player.events_until(time), time };
    (outcome, Note { moment, text, author: answer.and(Some(Author::BuiltIn)) })
}

/// Finds an early time after `from` at which the run already has its outcome, so that the reader
/// need not watch the idle time that proves it. The gap doubles with each probe, and the end of the
/// run is the fallback.
fn true_from(
    player: &dyn Player,
    last: &FinalState,
    end: &Settling,
    from: Time,
    is_available: bool,
) -> Time {
    let purpose = Purpose { is_available, ..Purpose::default() };
    let outcome = choose(player, last, end, purpose);
    if matches!(outcome, Outcome::CutShort { .. } | Outcome::MemoryLimit | Outcome::LengthLimit(_))
    {
        return last.at.time;
    }
    let is_true = |time: &Time| {
        let at = Moment { applied: player.events_until(*time), time: *time };
        choose(player, &FinalState::at(player, &end.activity, at), end, purpose) == outcome
    };
    // Each look runs a script again.
    let looks = if player.script().is_some() { 1 } else { u32::BITS };
    let times = (0..looks).map(|doublings| from + (GAP_US << doublings));
    times.take_while(|time| *time < last.at.time).find(is_true).unwrap_or(last.at.time)
}
