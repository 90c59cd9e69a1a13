//! The colours of messages on the proportional axis and in the grid, whose legends name them.

use splitbrain_presentation::player::{ClusterInfo, Hue};
use splitbrain_presentation::topics::logs::term_hue;

/// The colour of a message of this kind and term.
pub fn hue_of(cluster: &ClusterInfo, kind: u8, term: Option<u32>) -> Hue {
    let Some(kind) = cluster.message_kinds.get(usize::from(kind)) else { return Hue::Ink };
    match term {
        Some(term) if kind.term.is_some() || kind.hue == Hue::Ink => term_hue(term),
        _ => kind.hue,
    }
}
