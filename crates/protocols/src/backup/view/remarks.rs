//! What the narration tells of primary-backup replication.

use splitbrain_presentation::localized;
use splitbrain_presentation::naming::Naming;
use splitbrain_presentation::protocol_view::ProtocolView;
use splitbrain_presentation::remark::RemarkKind::{Loss, Outcome, Step, Timeout};
use splitbrain_presentation::remark::{Remark, Remarked};

use crate::backup::{Note, PrimaryBackup};
use crate::register_clients::{key_name, value_text};

pub fn remark(
    protocol: &PrimaryBackup,
    on: Remarked<PrimaryBackup>,
    naming: Naming,
) -> Option<Remark> {
    let Remarked::Note(note) = on else { return None };
    Some(match *note {
        Note::Suspects(_) => Timeout
            .says(protocol.note(note, naming))
            .because("Its timeout for that server has expired", "它对该服务器的超时已到期"),
        Note::StepsDown { term } => Remark {
            why: localized!("It has learned of term {term}", "它得知了任期 {term}"),
            ..Loss.says(localized!("steps down", "退位"))
        },
        Note::Forgets { key, value } => {
            let (key, value) = (key_name(key), value_text(value));
            Loss.says(localized!("discards {key} = {value}", "丢弃 {key} = {value}"))
                .because("The primary’s log does not have that write", "主节点的日志中没有这次写入")
        }
        Note::LosesLease => Loss.says(protocol.note(note, naming)),
        Note::LeavesOut(_) => Loss.says(protocol.note(note, naming)),
        Note::TakesIn(_) => Outcome.says(protocol.note(note, naming)),
        Note::Refuses { .. } | Note::HasNoLease => Step.says(protocol.note(note, naming)),
        _ => return None,
    })
}
