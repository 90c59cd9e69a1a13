//! What the narration tells of the hash ring.

use splitbrain_presentation::localized;
use splitbrain_presentation::naming::Naming;
use splitbrain_presentation::protocol_view::ProtocolView;
use splitbrain_presentation::remark::RemarkKind::{self, Loss, Outcome, Step};
use splitbrain_presentation::remark::{Remark, Remarked};

use crate::hash_ring::{Answer, Finding, HashRing, Note, name};

pub fn remark(ring: &HashRing, on: Remarked<HashRing>, naming: Naming) -> Option<Remark> {
    Some(match on {
        Remarked::Note(note @ Note::Suspects(_)) => Step.says(ring.note(note, naming)),
        Remarked::Note(note @ Note::Refutes) => Outcome.says(ring.note(note, naming)),
        Remarked::Note(note @ Note::Waits { .. }) => Step.says(ring.note(note, naming)),
        // The reports tell declarations and moves, once for the whole cluster.
        Remarked::Finding(Finding::Moves { .. } | Finding::Acknowledged { .. })
        | Remarked::Note(_) => return None,
        Remarked::Finding(finding) => Loss.says(ring.finding(finding, naming)),
        // An answer is short enough for a chip of the timeline.
        Remarked::Response(answer) => RemarkKind::Answer.says(match answer {
            Answer::Stored { ask, version } => {
                let key = ask.key;
                localized!("acknowledges “{key}” as {version}", "确认 “{key}” 已写为 {version}")
            }
            Answer::Found { ask, version } => {
                let key = ask.key;
                match version {
                    Some(version) => {
                        localized!("returns {version} of “{key}”", "返回 “{key}” 的 {version}")
                    }
                    None => localized!("reports “{key}” not found", "回复 “{key}” 不存在"),
                }
            }
            Answer::Unavailable { key } => {
                localized!("reports “{key}” unavailable", "回复 “{key}” 不可用")
            }
        }),
    })
}

/// The remark on a note for several nodes.
pub fn plural(note: &Note) -> Option<String> {
    match *note {
        Note::Suspects(node) => Some(format!("suspect {}", name(node))),
        _ => None,
    }
}
