//! The last note of a run: its outcome, the step that decided it, what would have happened
//! otherwise, and the moment at which it is read.

use splitbrain_base::lang::{Lang, LocalizedText, StaticText};
use splitbrain_base::localized;
use splitbrain_sim::time::Time;

use crate::final_state::FinalState;
use crate::narration::consequence::{Consequence, Difference};
use crate::narration::ending::Change;
use crate::narration::ending_text::{cannot_serve, in_words};
use crate::narration::highlights::Highlight;
use crate::narration::news::before_aftermath;
use crate::narration::noticed::noticed_violation;
use crate::narration::outcome::{Outcome, Purpose, choose};
use crate::narration::words::{joined, ms, property_name, spaced};
use crate::narration::{Narration, Note};
use crate::player::{Moment, Player};
use crate::settling::{EndState, Settling};

/// The least simulated time between the previous note and the ending: 4 s at the usual speed.
const GAP_US: u64 = 40_000;

/// The refusal that an ending names.
#[derive(Clone, Debug, PartialEq)]
pub struct KeyStep {
    pub highlight: Highlight,
    /// The index of the invariant that the same scenario violates with the refusal's rule off.
    pub prevents: Option<usize>,
}

/// What is known of a run besides its events.
#[derive(Clone, Copy, Default)]
pub struct EndingContext<'a> {
    pub change: Option<&'a Change>,
    /// The point of the lesson's step that the run is.
    pub point: Option<StaticText>,
    pub consequence: Option<&'a Consequence>,
    pub key_step: Option<&'a KeyStep>,
    /// Whether a further request would succeed, if a rerun has tested that.
    pub is_available: Option<bool>,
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
    let end = &before_aftermath(player, end, state.has_waiting() || state.lacks_leader());
    let is_available = context.is_available == Some(true);
    let outcome = choose(player, &state, end, Purpose { point, rule, is_available });
    let mut text = in_words(player, &outcome);
    if let Some(nth) = context.side.filter(|_| point.is_none()).map(|side| side + 1) {
        let protocol = player.cluster().protocol;
        text = localized!("Run {nth} ({}): {}", "第 {nth} 个运行（{}）：{}", protocol, text);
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
    let mut time = true_from(player, &state, end, told, is_available);
    let is_unavailable = context.is_available == Some(false)
        && (outcome.is_at_rest() || matches!(outcome, Outcome::Harmless(_)));
    if is_unavailable {
        text = joined(&text, &cannot_serve(player));
    }
    // These outcomes give their own reasons.
    let key_step = match outcome {
        Outcome::Authored(_) | Outcome::Violated { .. } | Outcome::Blocked { .. } => None,
        _ if outcome.is_failure() => context.key_step.filter(|step| step.prevents.is_some()),
        _ => context.key_step,
    };
    if let Some(step) = key_step {
        text = joined(&text, &step.in_words(player));
    }
    let is_bare = outcome.is_at_rest() && key_step.is_none() && !is_unavailable;
    if let Some(consequence) = context.consequence
        && key_step.is_none_or(|step| step.prevents.is_none())
        && adds_to(&outcome, &consequence.difference, is_bare)
    {
        text = joined(&text, &consequence.text);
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

impl KeyStep {
    fn in_words(&self, player: &dyn Player) -> LocalizedText {
        let at = ms(self.highlight.at.time.us());
        let step = localized!(
            "The key step is at {at} ms: {}.",
            "关键一步在 {at} ms：{}。",
            self.highlight.title
        );
        let Some(property) = self.prevents else { return step };
        localized!(
            "{} Without that rule, {} would have been violated.",
            "{}没有这条规则，就会违反{}。",
            step,
            spaced(&property_name(player.cluster(), property))
        )
    }
}

/// Whether a difference is worth telling after an outcome. A delay is, if the ending `is_bare`.
fn adds_to(outcome: &Outcome, difference: &Difference, is_bare: bool) -> bool {
    match (outcome, difference) {
        (_, Difference::Shifted { .. }) => is_bare,
        // What the fault does to the goal is yet to be seen.
        (Outcome::CutShort { operations, goal: Some(_), .. }, _) => !operations.is_empty(),
        _ => true,
    }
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
