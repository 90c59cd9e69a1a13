//! How a run ends: whether it has settled or is stuck, and the one sentence that sums it up.

use splitbrain_base::lang::{LocalizedText, StaticText};
use splitbrain_presentation::notes::Note;
use splitbrain_presentation::player::Player;
use splitbrain_presentation::verdict::settling::{EndState, Settling, settling_with_state};
use splitbrain_sim::time::Time;

use crate::Narration;
use crate::ending_text::in_words;
use crate::last_note::{EndingContext, last_note};
use crate::outcome::{Purpose, choose};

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
    /// The outcome in one sentence, true of the final state.
    pub text: LocalizedText,
}

impl Ending {
    /// The ending of a run that is simulated to its end; `None` for an imported trace.
    pub fn of(player: &dyn Player) -> Option<Ending> {
        let (settling, last) = settling_with_state(player)?;
        let text = in_words(player, &choose(player, &last, &settling, Purpose::default()));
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
        let context = EndingContext { change, side, all_sides, ..EndingContext::default() };
        last_note(player, &self.settling, narration, context)
    }
}

/// The time of the last request, answer, fault or change of the liveness goal.
pub fn time_of_last_news(player: &dyn Player) -> Time {
    let last = player.simulation().activity().map_or(Time::ZERO, |activity| activity.last_progress);
    last.min(player.progress().simulated)
}
