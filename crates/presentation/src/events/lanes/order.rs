//! A linearization of a run's client operations.

use splitbrain_judge as judge;
use splitbrain_judge::operation::Outcome;
use splitbrain_judge::verdict::Level;

use crate::events::lanes::verdict::{JudgedLanes, history};

/// Returns a linearization as indices into the operations. If the history is not linearizable, it
/// covers the prefix before the first illegal response.
pub fn order(judged: &JudgedLanes) -> Vec<usize> {
    let (history, first) = history(&judged.lanes);
    let broken = judged.verdicts.broken_by(Level::Linearizable);
    let until = broken.map_or(u32::MAX, |(operation, _)| match history[operation].outcome {
        Outcome::Ok(place) => place,
        Outcome::Failed(_) | Outcome::Unknown => u32::MAX,
    });
    let moments = judge::linearization(&history, &first, until);
    moments.into_iter().map(|moment| moment.operation).collect()
}
