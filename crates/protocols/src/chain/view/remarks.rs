//! What the narration tells of chain replication.

use splitbrain_presentation::localized;
use splitbrain_presentation::naming::Naming;
use splitbrain_presentation::protocol_view::ProtocolView;
use splitbrain_presentation::remark::RemarkKind::{Loss, Outcome, Step, Timeout};
use splitbrain_presentation::remark::{Remark, Remarked};

use crate::chain::{ChainReplication, Note};

pub fn remark(
    chain: &ChainReplication,
    on: Remarked<ChainReplication>,
    naming: Naming,
) -> Option<Remark> {
    let Remarked::Note(note) = on else { return None };
    Some(match *note {
        Note::Suspects(_) => Timeout
            .says(chain.note(note, naming))
            .because("Its timeout for that server has expired", "它对该服务器的超时已到期"),
        Note::TakesIn(_) | Note::IsTail => Outcome.says(chain.note(note, naming)),
        Note::IsLeftOut => Loss.says(chain.note(note, naming)),
        Note::Refuses(_) | Note::HasNoLease => Step.says(chain.note(note, naming)),
        Note::IsNotReady => Step.says(localized!("has yet to catch up", "尚未追上")),
        _ => return None,
    })
}
