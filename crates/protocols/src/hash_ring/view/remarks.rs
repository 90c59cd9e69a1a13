//! What the narration tells of the hash ring.

use splitbrain_presentation::localized;
use splitbrain_presentation::naming::Naming;
use splitbrain_presentation::protocol_view::ProtocolView;
use splitbrain_presentation::remark::RemarkKind::Loss;
use splitbrain_presentation::remark::{Remark, RemarkKind, Remarked};

use crate::hash_ring::{Answer, Finding, HashRing};

pub fn remark(ring: &HashRing, on: Remarked<HashRing>, naming: Naming) -> Option<Remark> {
    Some(match on {
        // The reports tell moves, once for the whole cluster.
        Remarked::Finding(Finding::Moves { .. } | Finding::Acknowledged { .. }) => return None,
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
