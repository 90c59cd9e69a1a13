//! What faults have changed, found by comparing a run with the same run without them.

mod difference;
mod fault;
mod observations;

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_presentation::events::lanes::value_word;
use splitbrain_presentation::player::{FaultOutcome, Player};
use splitbrain_presentation::text::words::{clock_ms, property_name, sentence, spaced};

pub use crate::consequence::difference::{Difference, Scanned};
use crate::consequence::fault::{condition, victim};
pub use crate::consequence::observations::{Observation, Observations, Observed};

/// The most answers or findings of a run that are compared. Pairing them takes quadratic time.
const OBSERVATIONS_MAX: usize = 2_000;

/// What faults have changed.
#[derive(Clone, Debug, PartialEq)]
pub struct Consequence {
    pub difference: Difference,
    /// The sentence that tells a reader how the runs with and without the faults differ.
    pub text: LocalizedText,
}

impl Consequence {
    /// Compares a run with the one without `faults`. `None` if there is nothing to tell.
    pub fn of(faults: &[FaultOutcome], with: Scanned, without: Scanned) -> Option<Consequence> {
        let count = |(_, seen): Scanned| seen.answers.len().max(seen.findings.len());
        if count(with).max(count(without)) > OBSERVATIONS_MAX {
            return None;
        }
        let victims: Vec<_> = faults.iter().filter_map(|it| victim(&it.fault)).collect();
        let difference = difference::between(with, without, &victims)?;
        let has_others = !without.0.fault_outcomes().is_empty();
        let (condition, result) =
            (condition(with.0, faults, has_others), otherwise(with.0, &difference));
        let text =
            sentence(&localized!("in a rerun {}, {}", "{}再运行一次，{}", condition, result));
        Some(Consequence { difference, text })
    }
}

/// What happens without the faults.
fn otherwise(player: &dyn Player, difference: &Difference) -> LocalizedText {
    let cluster = player.cluster();
    match difference {
        Difference::Prevented { property, at } => {
            let (property, at) = (spaced(&property_name(cluster, *property)), clock_ms(*at));
            localized!("{} is violated at {at} ms", "会在 {at} ms 违反{}", property)
        }
        Difference::Changed { with, without } => {
            let other = without.text.clone();
            let Observed::Operation { action, .. } = with.kind else { return other };
            let value = value_word(action.result());
            localized!("{} instead of {value}", "{}，而不是 {value}", other)
        }
    }
}
