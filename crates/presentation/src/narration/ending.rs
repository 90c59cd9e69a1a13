//! The last note of a changed run: whether it has settled or is stuck, and why. It first answers
//! the question that the story asked, names the violation, or says that a changed rule broke
//! nothing.

use splitbrain_base::lang::{Lang, LocalizedText, StaticText};
use splitbrain_base::localized;
use splitbrain_sim::time::Time;

use crate::final_state::FinalState;
use crate::narration::ending_text::describe;
use crate::narration::words::is_now;
use crate::narration::{Narration, Note};
use crate::player::{Moment, Player};
use crate::settling::{EndState, Settling, settling_with_state};

#[doc(hidden)]
#[expect(deprecated, reason = "the released path")]
pub use crate::deprecated::add_ending;

/// The least simulated time between the previous note and the ending: 4 s at the usual speed.
const GAP_US: u64 = 40_000;

/// How the scenario of a run differs from the author's.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Change {
    /// The story's own experiment, with the author's answer, which may be empty.
    Experiment(StaticText),
    /// The reader has given this rule another value.
    Rule { title: StaticText, value: LocalizedText },
}

/// How a run ends.
#[derive(Clone, Debug, PartialEq)]
pub struct Ending {
    pub settling: Settling,
    /// The verdict with its reasons, true of the final state.
    pub text: LocalizedText,
}

impl Ending {
    /// The ending of a run that is simulated to its end; `None` for an imported trace.
    pub fn of(player: &dyn Player) -> Option<Ending> {
        let (settling, last) = settling_with_state(player)?;
        let text = describe(player, &last, &settling);
        Some(Ending { settling, text })
    }

    /// Whether the run has settled or is stuck.
    pub fn is_decided(&self) -> bool {
        matches!(self.settling.state, EndState::Settled | EndState::Stuck)
    }

    /// The final note, which follows all of `narration`. In a comparison it names its `side`, and
    /// comes after `all_sides`, the time of the last progress on any side.
    pub fn note(
        &self,
        narration: &Narration,
        player: &dyn Player,
        change: Option<&Change>,
        (side, all_sides): (Option<usize>, Time),
    ) -> Note {
        let is_harmless = narration.violation.is_none() && self.settling.state == EndState::Settled;
        let (first, by_author) = match change {
            Some(Change::Experiment(answer)) if !answer.en.is_empty() => {
                (LocalizedText::new(answer.en, answer.zh), true)
            }
            Some(Change::Rule { title, value }) if is_harmless => {
                (nothing_broke(*title, value), false)
            }
            _ => (violated(narration, player), false),
        };
        let protocol = player.cluster().protocol;
        let side = side.map_or_else(LocalizedText::default, |side| {
            let nth = side + 1;
            localized!("Run {nth} ({}): ", "第 {nth} 个运行（{}）：", protocol)
        });
        let mut text = localized!("{} {}{}", "{}{}{}", first, side, self.text);
        text.en = text.en.trim_start().to_string();
        let last = narration.notes.last().map(|note| note.moment.time);
        let broken = narration.violation.as_ref().map(|violation| violation.moment.time);
        let progress = self.settling.activity.last_progress.max(all_sides);
        let told = last.into_iter().chain(broken).fold(progress, Time::max);
        Note { moment: self.true_from(player, told), text, by_author }
    }

    /// Finds an early moment after `from` at which the ending's text is already true, so that the
    /// reader need not watch the idle time that proves it. The gap doubles with each probe, and the
    /// end of the run is the fallback.
    fn true_from(&self, player: &dyn Player, from: Time) -> Moment {
        let end = player.progress().simulated;
        let activity = &self.settling.activity;
        let at = |time: Time| Moment { applied: player.events_until(time), time };
        let is_true = |moment: &Moment| {
            describe(player, &FinalState::at(player, activity, *moment), &self.settling)
                == self.text
        };
        // Each look runs a script again.
        let looks = if player.script().is_some() { 1 } else { u32::BITS };
        let times = (0..looks).map(|doublings| from + (GAP_US << doublings));
        let times = times.take_while(|time| *time < end && self.is_decided());
        times.map(at).find(is_true).unwrap_or(at(end))
    }
}

/// The time of the last request, answer, fault or change of the liveness goal.
pub fn time_of_last_news(player: &dyn Player) -> Time {
    let last = player.activity().map_or(Time::ZERO, |activity| activity.last_progress);
    last.min(player.progress().simulated)
}

/// A sentence that names the violated property, or an empty text. It precedes the ending, because a
/// cluster can settle after a violation too.
fn violated(narration: &Narration, player: &dyn Player) -> LocalizedText {
    let Some(violation) = &narration.violation else { return LocalizedText::default() };
    let text = player.cluster().properties[violation.property].text;
    let name = StaticText::new(text.name(Lang::En), text.name(Lang::Zh));
    localized!("This run violated {}.", "这次运行违反了{}。", name)
}

fn nothing_broke(title: StaticText, value: &LocalizedText) -> LocalizedText {
    let is = is_now(value);
    localized!(
        "“{}” {}. No invariant is violated in this run.",
        "“{}”{}。这次运行没有违反不变式。",
        title,
        is
    )
}
