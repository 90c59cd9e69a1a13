//! What the narration tells of PBFT.

use splitbrain_presentation::localized;
use splitbrain_presentation::naming::Naming;
use splitbrain_presentation::protocol_view::ProtocolView;
use splitbrain_presentation::remark::RemarkKind::{Outcome, Step, Timeout};
use splitbrain_presentation::remark::{Remark, Remarked};

use crate::pbft::{Finding, Note, Pbft};

pub fn remark(pbft: &Pbft, on: Remarked<Pbft>, naming: Naming) -> Option<Remark> {
    Some(match on {
        Remarked::Note(note @ Note::TimesOut { .. }) => Timeout.says(pbft.note(note, naming)),
        Remarked::Note(note @ (Note::AsksAll | Note::Joins { .. })) => {
            Step.says(pbft.note(note, naming))
        }
        Remarked::Note(Note::Prepared { sequence, digest }) => Step
            .says(localized!(
                "becomes prepared for {digest} at sequence number {sequence}",
                "序号 {sequence} 上的 {digest} 已准备"
            ))
            .because(
                "The pre-prepare and a quorum of prepares fix the order within the view",
                "预准备消息和法定人数的准备消息确定了本视图内的顺序",
            ),
        Remarked::Note(note @ Note::Executes { .. }) => Step.says(pbft.note(note, naming)),
        Remarked::Note(
            note @ (Note::RepliesDiffer(_)
            | Note::RejectsForgedRequest
            | Note::RejectsConflict { .. }
            | Note::RejectsViewChange(_)
            | Note::RejectsNewView { .. }),
        ) => Outcome.says(pbft.note(note, naming)),
        // Without the commit phase, a replica executes what is only prepared.
        Remarked::Finding(Finding::Committed(log)) if !pbft.rules.waits_for_commits => {
            let (sequence, digest) = (log.length(), log.last()?);
            Outcome
                .says(localized!(
                    "entry {sequence} ({digest}) is executed",
                    "条目 {sequence}（{digest}）已执行"
                ))
                .because(
                    "One replica is prepared for it, and does not wait until a quorum is",
                    "一个副本准备好之后就执行了它，没有等待法定人数个副本都准备好",
                )
        }
        Remarked::Finding(finding @ Finding::Committed(_)) => {
            Outcome.says(pbft.finding(finding, naming))
        }
        _ => return None,
    })
}

/// The remark on a note for several replicas, for the steps of every request.
pub fn plural(note: &Note) -> Option<String> {
    match note {
        Note::Prepared { sequence, digest } => {
            Some(format!("become prepared for {digest} at sequence number {sequence}"))
        }
        Note::Executes { sequence, digest } => {
            Some(format!("execute {digest} at sequence number {sequence}"))
        }
        _ => None,
    }
}
