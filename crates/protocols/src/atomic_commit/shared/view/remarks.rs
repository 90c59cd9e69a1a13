//! What the narration tells of a transaction, in every commit protocol.

use splitbrain_presentation::localized;
use splitbrain_presentation::naming::Naming;
use splitbrain_presentation::player::LocalizedText;
use splitbrain_presentation::remark::RemarkKind::{self, Loss, Step, Timeout};
use splitbrain_presentation::remark::{Remark, Remarked};

use crate::atomic_commit::shared::sentence::Terms;
use crate::atomic_commit::shared::transaction::Id;
use crate::atomic_commit::shared::view::{Variant, labels, text};
use crate::atomic_commit::shared::{Answer, Finding, Note, Outcome, Who};
use splitbrain_sim::protocol::Protocol;

pub fn remark<P>(variant: Variant, on: Remarked<P>, naming: Naming) -> Option<Remark>
where
    P: Protocol<Note = Note, Response = Answer, Finding = Finding>,
{
    match on {
        Remarked::Note(note) => {
            let remark = of_phase(note, naming).or_else(|| of_note(note, naming))?;
            Some(Remark { plural: plural(note, naming), ..remark })
        }
        Remarked::Response(answer) => Some(of_answer(answer, naming)),
        Remarked::Finding(Finding::Ends { who, id, outcome }) if who.letter != 'R' => {
            Some(of_decision(variant, *who, *id, *outcome, naming))
        }
        // The participants' own notes say who commits or aborts.
        Remarked::Finding(_) => None,
    }
}

/// The remark on a note for several nodes, for what participants do together.
fn plural(note: &Note, naming: Naming) -> Option<String> {
    let template = match note {
        Note::Prepares(_) => "prepare[ @] and take their locks".into(),
        Note::Precommits(_) => "precommit[ @]".into(),
        Note::Ends(_, outcome) => format!("{outcome}[ @]"),
        Note::DecidesAlone(_, outcome) => format!("unilaterally decide to {outcome}[ @]"),
        Note::Accepts(id, ballot) => format!("accept ballot {}[ of @]", ballot.number(*id)),
        Note::InDoubt(_) => "remain in doubt[ about @]".into(),
        Note::Polls(_) => "time out[ on @] and start the termination protocol".into(),
        _ => return None,
    };
    Some(text::terms(naming).fill(&template, note.transaction()))
}

/// A leader's own note comes before its forced write, which a crash may undo. The observer reports
/// the decision once the write is complete.
fn of_decision(variant: Variant, who: Who, id: Id, outcome: Outcome, naming: Naming) -> Remark {
    let decides = text::note(&Note::Decides(id, outcome), naming);
    let remark = RemarkKind::Outcome.says(localized!("{who} {}", "{who} {}", decides));
    match (variant, outcome) {
        (Variant::TwoPhase { forces_decision: true } | Variant::ThreePhase, Outcome::Commit) => {
            remark.because("The decision is on its disk", "该决定已落盘")
        }
        _ => remark,
    }
}

/// The steps that make up the phases of a protocol.
fn of_phase(note: &Note, naming: Naming) -> Option<Remark> {
    let step = || Step.says(text::note(note, naming));
    Some(match note {
        Note::Begins(_) => step()
            .because("Each participant is asked to prepare and vote", "每个参与者都要准备并投票"),
        Note::Prepares(_) => step().because(
            "After voting yes, a participant may no longer decide alone",
            "投赞成票之后，参与者不能再单独作出决定",
        ),
        Note::Precommits(_) => step().because(
            "Precommit tells every participant that all have voted yes. Nobody commits yet",
            "预提交告诉每个参与者：大家都投了赞成票。此时还没有节点提交",
        ),
        Note::Accepts(..) => step().because(
            "The acceptors store the votes, so that any of them can finish the transaction",
            "接受者保存投票，因此其中任何一个都能完成事务",
        ),
        _ => return None,
    })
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

fn of_note(note: &Note, naming: Naming) -> Option<Remark> {
    let plain = |kind: RemarkKind| kind.says(text::note(note, naming));
    Some(match note {
        Note::Ends(..)
        | Note::Presumes(..)
        | Note::PresumesForgotten(..)
        | Note::NobodyDecided(..)
        | Note::FoundDecided(..) => plain(RemarkKind::Outcome),
        Note::DecidesAlone(..)
        | Note::AbortsUnvoted(_)
        | Note::LacksFunds { .. }
        | Note::WaitedTooLong(_)
        | Note::Dies { .. } => plain(Loss),
        Note::VotesMissing(..) | Note::AcksMissing(..) => {
            let listed = text::terms(Naming::WithoutId).listed;
            Timeout.says(text::note_in(note, &Terms { listed, ..text::terms(naming) }))
        }
        Note::QuorumMissing(_) | Note::Polls(_) => plain(Timeout),
        Note::InDoubt(id) => {
            let doubt =
                localized!("remains in doubt[ about @]", "[对 @ 仍是结果未知|仍处于结果未知状态]");
            Timeout.says(text::about(*id, naming, doubt)).because(
                "It voted yes, so it has to ask for the outcome",
                "它已投赞成票，只能询问结果",
            )
        }
        Note::Proposes(id, values) if values.aborted.iter().next().is_some() => {
            let proposes =
                text::about(*id, naming, localized!("proposes to abort[ @]", "提议中止[ @]"));
            Loss.says(localized!(
                "{}, because no yes vote from {} has reached a majority",
                "{}，因为 {} 的赞成票没有到达多数派",
                proposes,
                labels::members(values.aborted)
            ))
        }
        Note::WaitsFor { .. }
        | Note::FoundUndecided(_)
        | Note::FoundPrepared(_)
        | Note::TakesOver(_)
        | Note::Proposes(..)
        | Note::Leads(..) => plain(Step),
        _ => return None,
    })
}
