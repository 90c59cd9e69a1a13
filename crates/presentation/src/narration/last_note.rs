//! The last note of a run: its outcome, at most one sentence on what the reader's fault has
//! changed, and the moment at which it is read.

use splitbrain_base::lang::StaticText;
use splitbrain_base::localized;
use splitbrain_sim::time::Time;

use crate::final_state::FinalState;
use crate::narration::consequence::{Consequence, Difference};
use crate::narration::ending::Change;
use crate::narration::ending_text::in_words;
use crate::narration::outcome::{Outcome, Purpose, choose};
use crate::narration::words::joined;
use crate::narration::{Narration, Note};
use crate::player::{Moment, Player};
use crate::settling::{EndState, Settling};

/// The least simulated time between the previous note and the ending: 4 s at the usual speed.
const GAP_US: u64 = 40_000;

/// What is known of a run besides its events.
#[derive(Clone, Copy, Default)]
pub struct EndingContext<'a> {
    pub change: Option<&'a Change>,
    /// The point of the lesson's step that the run is.
    pub point: Option<StaticText>,
    pub consequence: Option<&'a Consequence>,
    /// The run has no fault, and goes well at the usual latency, which is lower.
    pub is_slower: bool,
    /// The run's position, if it is one side of a comparison.
    pub side: Option<usize>,
    /// The time of the last progress on any side.
    pub all_sides: Time,
}

/// The note that follows all of `narration`, in a run that is simulated to its end.
pub fn last_note(
    player: &dyn Player,
    end: &Settling,
    narration: &Narration,
    context: EndingContext,
) -> Note {
    let (answer, rule) = match context.change {
        Some(Change::Experiment(answer)) => (Some(*answer).filter(|it| !it.en.is_empty()), None),
        Some(Change::Rule { title, .. }) => (None, Some(*title)),
        None => (None, None),
    };
    let point = answer.or(context.point.filter(|_| end.state != EndState::Unfinished));
    let state = FinalState::at_end(player, &end.activity);
    let outcome = choose(player, &state, end, Purpose { point, rule });
    let mut text = in_words(player, &outcome);
    if let Some(nth) = context.side.filter(|_| point.is_none()).map(|side| side + 1) {
        let protocol = player.cluster().protocol;
        text = localized!("Run {nth} ({}): {}", "第 {nth} 个运行（{}）：{}", protocol, text);
    }
    let last = narration.notes.last().map(|note| note.moment.time);
    let broken = narration.violation.as_ref().map(|violation| violation.moment.time);
    let progress = end.activity.last_progress.max(context.all_sides);
    let told = last.into_iter().chain(broken).fold(progress, Time::max);
    let mut time = true_from(player, &state, end, told);
    if let Some(consequence) = context.consequence.filter(|it| adds_to(&outcome, &it.difference)) {
        text = match (&outcome, &consequence.difference) {
            // The outcome is the very finding whose time has changed.
            (Outcome::Described(finding), Difference::Shifted { with, .. })
                if *finding == with.text =>
            {
                consequence.text.clone()
            }
            _ => joined(&text, &consequence.text),
        };
        time = time.max(consequence.difference.time());
    }
    if context.is_slower && outcome.is_failure() {
        let why = localized!(
            "The timeouts are too short for this latency.",
            "对这个延迟来说，超时太短了。"
        );
        text = joined(&text, &why);
    }
    let moment = Moment { applied: player.events_until(time), time };
    Note { moment, text, by_author: answer.is_some() }
}

/// Whether a difference is worth telling after an outcome.
fn adds_to(outcome: &Outcome, difference: &Difference) -> bool {
    match outcome {
        Outcome::Served { .. } | Outcome::Described(_) | Outcome::Reached(_) | Outcome::Settled => {
            true
        }
        // What the fault does to the goal is yet to be seen.
        Outcome::CutShort { operations, goal: Some(_), .. } if operations.is_empty() => false,
        // That would play down what is wrong, or distract from an author's point.
        _ => *difference != Difference::SameAnswers,
    }
}

/// Finds an early time after `from` at which the run already has its outcome, so that the reader
/// need not watch the idle time that proves it. The gap doubles with each probe, and the end of the
/// run is the fallback.
fn true_from(player: &dyn Player, last: &FinalState, end: &Settling, from: Time) -> Time {
    if !matches!(end.state, EndState::Settled | EndState::Stuck) {
        return last.at.time;
    }
    let outcome = choose(player, last, end, Purpose::default());
    let is_true = |time: &Time| {
        let at = Moment { applied: player.events_until(*time), time: *time };
        choose(player, &FinalState::at(player, &end.activity, at), end, Purpose::default())
            == outcome
    };
    // Each look runs a script again.
    let looks = if player.script().is_some() { 1 } else { u32::BITS };
    let times = (0..looks).map(|doublings| from + (GAP_US << doublings));
    times.take_while(|time| *time < last.at.time).find(is_true).unwrap_or(last.at.time)
}
