//! What the narration tells of findings and responses, in every commit protocol.

use splitbrain_presentation::localized;
use splitbrain_presentation::naming::Naming;
use splitbrain_presentation::player::LocalizedText;
use splitbrain_presentation::remark::{Remark, RemarkKind, Remarked};
use splitbrain_sim::protocol::Protocol;

use crate::atomic_commit::shared::transaction::Id;
use crate::atomic_commit::shared::view::{Variant, notes, text};
use crate::atomic_commit::shared::{Answer, Finding, Note, Outcome, Who};

pub fn remark<P>(variant: Variant, on: Remarked<P>, naming: Naming) -> Option<Remark>
where
    P: Protocol<Note = Note, Response = Answer, Finding = Finding>,
{
    match on {
        Remarked::Response(answer) => Some(of_answer(answer, naming)),
        Remarked::Finding(Finding::Ends { who, id, outcome }) if who.letter != 'R' => {
            Some(of_decision(variant, *who, *id, *outcome, naming))
        }
        Remarked::Finding(deadlock @ Finding::Deadlock(_)) => {
            Some(RemarkKind::Loss.says(text::finding(deadlock, naming)))
        }
        // The participants' own notes say who commits or aborts.
        Remarked::Finding(_) => None,
    }
}

/// A leader's own note comes before its forced write, which a crash may undo. The observer reports
/// the decision once the write is complete.
fn of_decision(variant: Variant, who: Who, id: Id, outcome: Outcome, naming: Naming) -> Remark {
    let decides = notes::decides(id, outcome, naming);
    let remark = RemarkKind::Outcome.says(localized!("{who} {}", "{who} {}", decides));
    match (variant, outcome) {
        (Variant::TwoPhase { forces_decision: true } | Variant::ThreePhase, Outcome::Commit) => {
            remark.because("The decision is on its disk", "该决定已落盘")
        }
        _ => remark,
    }
}

fn of_answer(Answer { id, outcome, .. }: &Answer, naming: Naming) -> Remark {
    let outcome = match outcome {
        Outcome::Commit => LocalizedText::new("committed", "已提交"),
        Outcome::Abort => LocalizedText::new("aborted", "已中止"),
    };
    let told = localized!(
        "tells the client that [@|the transaction] is {}",
        "告诉客户端[ @ |事务]{}",
        outcome
    );
    RemarkKind::Answer.says(text::about(*id, naming, told))
}
